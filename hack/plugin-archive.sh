#!/usr/bin/env bash
# Builds an archive of the kubectl plugin for each platform, and prints its path:
#
#	hack/plugin-archive.sh bin v0.7.1 linux/amd64 darwin/arm64
#
# The archives depend only on the commit and the version. The script needs GNU tar.
set -o errexit -o nounset -o pipefail
cd "$(dirname "$0")/.."
MAKE=${MAKE:-make}
# A copy without Git's history has no commit time.
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
# Homebrew installs GNU tar as gtar.
tar=$(command -v gtar || command -v tar)
if [[ $("$tar" --version) != *'GNU tar'* ]]; then
	echo "plugin-archive: $tar is not GNU tar; on macOS, run brew install gnu-tar" >&2
	exit 1
fi

output=$1
version=$2
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir -p "$output"
install -m 644 LICENSE "$scratch"

for platform in "${@:3}"; do
	program=kubectl-autoscaler
	if [[ $platform == windows/* ]]; then program+=.exe; fi
	archive=$output/kubectl-autoscaler_${version}_${platform/\//_}.tar.gz
	"$MAKE" program PROGRAM=kubectl-autoscaler GOOS="${platform%/*}" GOARCH="${platform#*/}" OUTPUT="$scratch/$program" VERSION="$version" >&2
	"$tar" --create --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --mode=go-w \
		--directory="$scratch" LICENSE "$program" | gzip --no-name >"$archive"
	echo "$archive"
done
