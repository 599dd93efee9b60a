name: Long suites
on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  make:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        targets: [test-twin, test-advice, test-busy, test-race, test-lifecycle, test-upgrade, test-gitops]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests build the released commits
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
          cache-dependency-path: "**/go.sum"
      - if: matrix.targets == 'test-gitops'
        run: |
          sudo apt-get update && sudo apt-get install --yes --no-install-recommends redis-server
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/argocd" --override-channels --channel conda-forge argocd-cli=3.4.3
          echo "$RUNNER_TEMP/argocd/bin" >>"$GITHUB_PATH"
      - run: make ${{ matrix.targets }}
