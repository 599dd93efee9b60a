#!/usr/bin/env bash
# Prints a version's section of the changelog. Its links lead to the files below the given URL:
#
#	hack/release-notes.sh v0.7.1 https://github.com/OWNER/REPOSITORY/blob/v0.7.1
set -o errexit -o nounset -o pipefail
cd "$(dirname "$0")/.."

version=${1#v}
sources=$2

# changes SECTION prints that section of the changelog.
changes() {
	awk -v section="$1" '/^## / { found = $2 == section || $2 == "[" section "]"; next } found' CHANGELOG.md
}

text=$(changes "$version")
# A release candidate has the notes of the version that it precedes.
final=${version%%-*}
text=${text:-$(changes "$final")}
text=${text:-$(changes Unreleased)}
if [[ -z $text ]]; then
	echo "release: CHANGELOG.md has nothing about $1; describe the changes under the heading \"## $final\"" >&2
	exit 1
fi
# The notes are shown outside the repository and without the other sections, where relative links lead nowhere.
sed -E -e 's|\]\(#|](CHANGELOG.md#|g' -e "s|\]\(([^):]+)\)|]($sources/\1)|g" <<<"$text"
