# shellcheck shell=bash disable=SC2154
# Runs and lists the suites that suites.sh defines. That script sources this one.

logs=bin/suites

fail() {
	echo "$*" >&2
	exit 1
}

print_help() {
	awk -F '\\) ## ' '
		sub(/^\t##@ /, "") { print "\n" $0 }
		NF == 2 { sub(/^\t/, "", $1); printf "  %-18s%s\n", ($1 ~ /^(bench|scoreboard|e2e|record)/ ? "" : "test-") $1, $2 }' hack/suites.sh
}

# A mistyped name must not show up only after hours.
prepare() {
	local name
	mkdir -p "$logs"
	for name; do
		if ! grep -qE "^	([a-z| ]+ )?$name( [a-z| ]+)?\)" hack/suites.sh && [[ ! -d test/suites/$name ]]; then
			fail "there is no suite \"$name\"; make suites lists them"
		fi
		printf 'FAIL  %-16s did not finish\n' "$name" >"$logs/$name.result"
	done
	gotestsum=$PWD/$logs/gotestsum
	"$GO" build -modfile=hack/generate/go.mod -o "$gotestsum" gotest.tools/gotestsum
}

run_each() {
	local name status count verdict
	for name; do
		printf '\n=== %s\n' "$name"
		# As the condition of an if, a suite would go on after a failed command.
		set +o errexit
		(
			set -o errexit
			events=$PWD/$logs/$name.json
			time suite "$name"
		) 2>&1 | tee "$logs/$name.log"
		status=$?
		set -o errexit
		count=$(sed -n 's/^DONE //p' "$logs/$name.log" | sed 's/ in [0-9.]*s$//' | paste -s -d ';' - | sed 's/;/; /g')
		verdict=ok
		if ((status)); then
			verdict=FAIL
		fi
		printf '%-5s %-16s %s\n' "$verdict" "$name" "$count" >"$logs/$name.result"
	done
}

summarize() {
	local name failed=0
	printf '\n=== Summary; the logs are in %s\n' "$logs"
	for name; do
		cat "$logs/$name.result"
		grep -q '^ok' "$logs/$name.result" || failed=1
	done
	return "$failed"
}

run_ci() {
	# These would make the list smaller, or another one.
	unset RUN DAYS HELM CHART RACE_ROUNDS RACE_SEED BUSY_SCALE_DOWNS AUTOSCALE_OPERATOR_APISERVER
	[[ $("$APISERVER" --version) == *' v1.30.'* ]] || fail "APISERVER must be a kube-apiserver 1.30, the oldest supported version"
	prepare "${ci_waiting[@]}" "${ci_computing[@]}"
	# Job control gives the second lane a process group, which the trap can stop.
	set -o monitor
	nice -n 19 hack/suites.sh run "${ci_computing[@]}" </dev/null >"$logs/computing.log" 2>&1 &
	lane=$!
	set +o monitor
	trap 'kill -- "-$lane" 2>/dev/null || true' EXIT
	run_each "${ci_waiting[@]}"
	wait "$lane" || true # The summary has its results.
	sed '/^=== Summary/,$d' "$logs/computing.log"
	summarize "${ci_waiting[@]}" "${ci_computing[@]}"
}

TIMEFORMAT='%0R s elapsed; CPU: %0U s user, %0S s system'
case $* in
help) print_help ;;
'names release') printf '%s\n' "${release[@]}" ;;
ci) run_ci ;;
run*)
	shift
	if (($# == 0)); then set -- "${release[@]}"; fi
	prepare "$@"
	run_each "$@"
	summarize "$@"
	;;
*)
	echo 'usage: hack/suites.sh help | names release | ci | run [NAME...]' >&2
	exit 2
	;;
esac
