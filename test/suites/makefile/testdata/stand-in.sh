#!/bin/sh
# Stands in for go and helm. It logs each call, and fails one that contains $FAILING or names a missing file.
# A binary consists of its platform, and an image of its binaries.
set -e
call="${0##*/} $*"
case $call in
'go env GOARCH') exec echo "$ARCHITECTURE" ;;
'go env GOOS') exec echo darwin ;;
'go env '*) exit ;;
esac

echo "${GOTOOLCHAIN:+GOTOOLCHAIN=$GOTOOLCHAIN }$call" >>"$CALLS"
case $call in
*"${FAILING:-nothing fails}"*)
	echo FAIL
	exit 1
	;;
'go build '*)
	while [ "$1" != -o ]; do shift; done
	mkdir -p "${2%/*}"
	echo "$GOOS/$GOARCH" >"$2"
	;;
'go run -C hack/image . '*)
	image=$PWD/pushed
	cd "$3"
	shift 4
	for argument; do
		case $argument in
		--output=*) image=${argument#*=} ;;
		--*) ;;
		*) cat "$argument" >>"$image" ;;
		esac
	done
	echo sha256:1234
	;;
*)
	for argument; do
		case $argument in
		--values=?*) test -f "${argument#*=}" ;;
		esac
	done
	echo ok
	;;
esac
