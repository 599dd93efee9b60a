#!/usr/bin/env bash
# Publishes the files that hack/release.sh has built and checked in dist/:
#
#	hack/publish.sh v0.7.1
#
# The image goes to the repository that the packaged chart names, the chart to /charts below that, and all files to
# a GitHub release. It needs skopeo, helm and gh, logged in. In a GitHub workflow, it sets the outputs image and digest.
set -o errexit -o nounset -o pipefail
cd "$(dirname "$0")/.."

fail() {
	echo "publish: $*" >&2
	exit 1
}

version=${1:-}
name=autoscale-operator
chart=dist/$name-${version#v}.tgz

for tool in skopeo helm gh; do
	command -v $tool >/dev/null || fail "$tool is not in PATH; install it"
done
[[ -f $chart ]] || fail "$chart does not exist; run make release-dry-run with the same VERSION"
(cd dist && sha256sum --check --quiet SHA256SUMS) || fail "dist/ has changed since it was built; run make release-dry-run again"
repository=$(helm show values "$chart" | sed -n 's/^  repository: //p')
[[ $repository != registry.example.com/* ]] || fail "the chart names the placeholder $repository; run make release-dry-run IMAGE=registry/name"
tagged=$(gh api "repos/{owner}/{repo}/commits/tags/$version" --jq .sha) || fail "the tag $version was not found on GitHub; push it, and check gh auth status"
[[ $tagged == "$(git rev-parse HEAD)" ]] || fail "the tag $version is at another commit; check it out, and run make release-dry-run again"

digest_file=$(mktemp)
trap 'rm -f "$digest_file"' EXIT
skopeo copy --all --digestfile="$digest_file" "oci-archive:dist/${name}_${version}_image.tar" "docker://$repository:$version"
printf 'image=%s\ndigest=%s\n' "$repository" "$(<"$digest_file")" | tee -a "${GITHUB_OUTPUT:-/dev/null}"
helm push "$chart" "oci://$repository/charts"

prerelease=false
if [[ $version == *-* ]]; then prerelease=true; fi
gh release create "$version" --verify-tag --prerelease=$prerelease --title="$version" --notes-file=dist/RELEASE_NOTES.md dist/*
