name: Long suites
on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  newest-go:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          check-latest: true
          cache: false
      - run: make test
  dockerfile:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      matrix:
        include:
          - {architecture: amd64, machine: x86-64}
          - {architecture: arm64, machine: aarch64}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Go cross-compiles, so this needs no emulator.
      - run: docker buildx build --platform=linux/${{ matrix.architecture }} --output=type=tar,dest="$RUNNER_TEMP/files.tar" .
      - run: tar --extract --file="$RUNNER_TEMP/files.tar" manager
      - run: file manager | grep ${{ matrix.machine }}
  list:
    runs-on: ubuntu-latest
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: echo "suites=$(hack/suites.sh names release | jq --raw-input --null-input --compact-output '[inputs]')" >>"$GITHUB_OUTPUT"
  suite:
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests build the released commits
          persist-credentials: false
      - uses: ./.github/actions/setup-go
      - id: tools
        uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: gitops
          create-args: --channel conda-forge argocd-cli=3.4.3 opentofu=1.11.5 terraform-provider-kubernetes=3.1.0
          init-shell: none
      # The runner already has Chrome, jq, containerd, runc and iptables.
      - run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends victoria-metrics redis-server prometheus-redis-exporter containernetworking-plugins
          echo "${{ steps.tools.outputs.environment-path }}/bin" >>"$GITHUB_PATH"
      # A real node needs root.
      - run: sudo --preserve-env env "PATH=$PATH" make test-release SUITES=${{ matrix.suite }}
