#!/usr/bin/env bash
# Provides the validate command for the pre-commit hook and the GitHub Action.
#
#   validate-binary.sh key          prints a hash of its sources, and needs neither Go nor Git
#   validate-binary.sh extension    prints what its file name must end with
#   validate-binary.sh build FILE   builds it
set -o errexit -o nounset -o pipefail
cd "$(dirname "$0")/.."

key() {
	local hash=(sha256sum)
	command -v sha256sum >/dev/null || hash=(shasum -a 256)
	# Files of any type count, because some are embedded.
	find . \( -name '.?*' -o -name testdata -o -path ./bin -o -path ./docs -o -path ./test \) -prune -o \
		-type f ! -name '*_test.go' ! -name '*.md' -print0 | LC_ALL=C sort -z | xargs -0 "${hash[@]}" | "${hash[@]}" | cut -c 1-32
}

# The binary starts itself to render charts. On Windows, Go starts only a file that has an extension.
extension() {
	case $OSTYPE in
	msys* | cygwin*) echo .exe ;;
	esac
}

build() {
	if ! command -v go >/dev/null; then
		echo "kubectl-autoscaler is built from source, but go is not in the PATH; install Go" >&2
		exit 2
	fi
	# The caller's Go workspace, target platform and Git variables belong to another repository.
	GOWORK=off GOOS='' GOARCH='' go build -buildvcs=false -tags=kustomize_disable_go_plugin_support \
		-o "$1.$$" ./cmd/kubectl-autoscaler/validate || exit 2
	mv "$1.$$" "$1" # an interrupted build must not pass for a finished one
}

case ${1:-} in
key) key ;;
extension) extension ;;
build) build "$2" ;;
*)
	echo "usage: $0 key | extension | build FILE" >&2
	exit 2
	;;
esac
