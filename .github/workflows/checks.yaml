name: Checks
on:
  pull_request:
  workflow_call:
  push:
    branches: [main]
concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: true
permissions:
  contents: read
jobs:
  make:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests build the released commits
          persist-credentials: false
      - uses: ./.github/actions/setup-go
      # The oldest supported Kubernetes is too old to emulate.
      - id: oldest
        uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: oldest
          create-args: --channel conda-forge kubernetes-server=1.30
          init-shell: none
      - run: make test-ci APISERVER=${{ steps.oldest.outputs.environment-path }}/bin/kube-apiserver
