name: Validate autoscalers
description: Check the AutoScalers, HPAs and KEDA ScaledObjects in Kubernetes manifests.
inputs:
  paths:
    description: Files, folders and kustomizations to check, one per line.
    default: .
  args:
    description: Flags for kubectl autoscaler validate, separated by white space.
    default: ""
runs:
  using: composite
  steps:
    - id: sources
      shell: bash
      run: |
        key=$("$GITHUB_ACTION_PATH/hack/validate-binary.sh" key)
        extension=$("$GITHUB_ACTION_PATH/hack/validate-binary.sh" extension)
        {
          echo "key=autoscale-validate-$RUNNER_OS-$RUNNER_ARCH-$key"
          echo "binary=$RUNNER_TEMP/autoscale-validate$extension"
          # From 1.21, Go fetches the version that a module needs. An older one does not know this variable.
          echo "fetches-go=$(GOTOOLCHAIN=local go env GOTOOLCHAIN 2>/dev/null)"
          echo "goroot=$(GOTOOLCHAIN=local go env GOROOT 2>/dev/null)"
          echo "gotoolchain=${GOTOOLCHAIN:-}"
        } >>"$GITHUB_OUTPUT"
    - id: cache
      uses: actions/cache/restore@v5
      with:
        key: ${{ steps.sources.outputs.key }}
        path: ${{ steps.sources.outputs.binary }}
    - id: go
      if: steps.cache.outputs.cache-hit != 'true' && steps.sources.outputs.fetches-go == ''
      uses: actions/setup-go@v6
      with:
        go-version-file: ${{ github.action_path }}/go.mod
        cache: false
    - id: build
      if: steps.cache.outputs.cache-hit != 'true'
      shell: bash
      env:
        BINARY: ${{ steps.sources.outputs.binary }}
        # The build neither uses the caller's settings nor fills the caller's caches.
        CGO_ENABLED: "0"
        GOCACHE: ${{ steps.sources.outputs.binary }}-go/build
        GOFLAGS: -modcacherw
        GOMODCACHE: ${{ steps.sources.outputs.binary }}-go/mod
        GOROOT: ""
        GOTOOLCHAIN: auto
      run: |
        "$GITHUB_ACTION_PATH/hack/validate-binary.sh" build "$BINARY"
    # setup-go changes the PATH and GOTOOLCHAIN for the rest of the job.
    - if: always() && steps.go.outcome == 'success'
      shell: bash
      env:
        FORMER_ROOT: ${{ steps.sources.outputs.goroot }}
        FORMER_TOOLCHAIN: ${{ steps.sources.outputs.gotoolchain }}
      run: |
        echo "GOTOOLCHAIN=$FORMER_TOOLCHAIN" >>"$GITHUB_ENV"
        if [[ -n $FORMER_ROOT ]]; then echo "$FORMER_ROOT/bin" >>"$GITHUB_PATH"; fi
    # The binary is saved now, because a finding fails the job.
    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        key: ${{ steps.sources.outputs.key }}
        path: ${{ steps.sources.outputs.binary }}
    - id: validate
      shell: bash
      env:
        BINARY: ${{ steps.sources.outputs.binary }}
        INPUT_PATHS: ${{ inputs.paths }}
        INPUT_ARGS: ${{ inputs.args }}
      run: |
        read -r -d '' -a args <<<"$INPUT_ARGS" || true
        IFS=$'\n' read -r -d '' -a paths <<<"$INPUT_PATHS" || true
        "$BINARY" --output=github "${args[@]}" -- "${paths[@]}"
