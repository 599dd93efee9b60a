#!/usr/bin/env bash
# The pre-commit hook. It runs validate in the working directory with the given arguments, and leaves out what Git ignores.
set -o errexit -o nounset -o pipefail

checkout=$(cd "$(dirname "$0")/.." && pwd)
# Hashing the sources is much faster than a build that has nothing to do.
binary=$checkout/bin/hook/validate-$("$checkout/hack/validate-binary.sh" key)
binary+=$("$checkout/hack/validate-binary.sh" extension)
[[ -x $binary ]] || "$checkout/hack/validate-binary.sh" build "$binary"

# Only what may be a manifest is passed, which keeps the command line short. Outside a repository, nothing is ignored.
command=("$binary")
shopt -s nocasematch
while IFS= read -r -d '' path; do
	case $path in
	*/ | *.yaml* | *.yml* | *.json* | *.tpl | *kustomization)
		# A name is no pattern.
		path=${path//\[/[[]} && path=${path//\*/[*]} && path=${path//\?/[?]} && path=${path//\\/?}
		command+=("--exclude=./$path")
		;;
	esac
done < <(git ls-files -z --others --ignored --exclude-standard --directory 2>/dev/null)
exec "${command[@]}" "$@"
