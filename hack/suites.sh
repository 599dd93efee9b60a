#!/usr/bin/env bash
# Defines every suite and benchmark, and the two lists that run the suites. The Makefile calls it:
#
#	hack/suites.sh help
#	hack/suites.sh names release    prints a list
#	hack/suites.sh ci               runs CI's list
#	hack/suites.sh run [NAME...]    runs some suites, by default the release's list
#
# A run goes on after a failure, and ends with one line for each suite.
set -o errexit -o nounset -o pipefail
cd "$(dirname "$0")/.."
GO=${GO:-go}
MAKE=${MAKE:-make}

# CI has two lanes. The first mostly waits for API servers, so the second uses the idle time, at the lowest priority.
ci_waiting=(demo test ownership smoke integration apiserver)
ci_computing=(verify lint days)
release=(operator full rest fairness concurrent numbers image hpa draw twin busy advice upgrade keda gitops node e2e race lifecycle)

# CI runs these with the tag integration. The longest come first.
ci_packages=(./test/suites/{integration,deploytools,compat,chart,guard,docs,alerts,makefile})
# CI leaves these tests of its packages to the suite "rest". They follow the manual, or repeat with Helm what others check.
left_to_rest=(TestUpgrades TestRemoveReplicas TestMetricProfilesWithHelm TestEveryValueReachesATemplate TestPipeline TestTheAPIServerTakesEveryObject)
# These have a suite of their own in the release's list. The suite "rest" finds all other packages with tagged tests.
release_packages=(./test/suites/{operator,fairness,twin,advice,upgrade,keda,gitops,e2e,race,lifecycle} ./test/env/node)

# The comments with two hashes are the help.
suite() {
	case $1 in
	##@ CI (make test-ci) runs make demo, test, verify and lint, and these:
	demo | test | verify)
		"$MAKE" "$1" ;;
	lint) # With one thread, the linter uses less CPU. CI gives it only the idle time anyway.
		GOMAXPROCS=1 "$MAKE" lint ;;
	ownership) ## A short run of the races, and a small burst. They have deadlines, so no other test shares this step.
		packages_at_once=1 named_tests 'race fairness' 'TestFC30_.*' TestSmallBurst ;;
	smoke) ## A part of test-operator: changes of leader, scaling by hand in an outage, the watches, audit, and the README.
		named_tests operator 'TestALeaderThatCannotRenew.*' 'TestAStandbyTakesOver.*' TestManualScale \
			TestThePluginShowsWhoOwnsAndWhy TestAuditFindings TestREADME TestEachKindOfObjectWakesItsAutoScaler ;;
	integration) ## The reconciler, admission, the guard, the chart, the Makefile, deploy tools and compatibility.
		go_test integration -p=2 -parallel=4 -run="$(beyond_make_test "${ci_packages[@]}")" "${ci_packages[@]}" ;;
	apiserver) ## Install, claim, guard, scale and deploy on another Kubernetes version. APISERVER=path/to/kube-apiserver
		"${APISERVER:?must be the path of a kube-apiserver; see docs/development/testing.md}" --version
		use_apiserver
		named_tests 'deploytools upgrade integration' TestInstall TestStoredObjects TestEachToolReleasesWhatAnAutoScalerHolds \
			TestGuardOfKinds TestManifestZero 'TestBusyPods/.*can_change_nothing_else.*' ;;
	days) ## The scaling rules in virtual time, against the HPA controller and our own record. DAYS=1-500,731 draws other days.
		cd test/suites/hpa && go_test '' ./days ;;

	##@ A release (make test-release, or SUITES='twin busy' for a part) runs these:
	operator) ## The binaries of the operator and the plugin, and the manual's commands, in real time.
		go_test integration -parallel=4 ./test/suites/operator ;;
	full) ## What CI runs in part: the gate against the last release as it was built, the guard on all versions and kinds, and a day of noise.
		go_test integration,release -parallel=4 ./test/suites/compat
		tags=integration,release named_tests 'guard integration' TestOnAPIServer TestGuardOfKinds 'TestADayOfNoisyLoad.*' ;;
	rest) ## Every tagged test that no other suite has, such as the plugin's on Prometheus and in Chromium.
		rest ;;
	fairness) ## Bursts of a service account's deploy tools, and an API server that is overloaded, slow or restarting.
		long_test ./test/suites/fairness ;;
	concurrent) ## The unit tests of concurrent packages, with the race detector.
		concurrent ;;
	numbers) ## The arithmetic as a 32-bit program, and vetted for arm64.
		numbers ;;
	image) ## The image builder.
		cd hack/image && go_test '' . ;;
	hpa) ## Our policy and our simulated HPA against the code of Kubernetes' controller.
		cd test/suites/hpa && go_test '' . ;;
	draw) ## Many drawn days, with the worse ones and the summary that the manual quotes. DAYS=1-2000
		cd test/suites/hpa && DAYS=${DAYS:-1-2000} long_test -run='^TestDrawnDays$' ./days ;;
	twin) ## The operator alongside Kubernetes' HPA controller, in real time.
		long_test ./test/suites/twin ;;
	busy) ## Random scale-downs remove no busy pod. SCALE_DOWNS=200
		BUSY_SCALE_DOWNS=${SCALE_DOWNS:-200} long_test -run='^TestBusyPods$' ./test/suites/integration ;;
	advice) ## What the advice of recommend does to a simulated fleet. SERVICES=60 SEED=2026
		ADVICE_WORKLOADS=${SERVICES:-60} ADVICE_SEED=${SEED:-2026} long_test ./test/suites/advice ;;
	upgrade) ## The tutorial, an upgrade from the last release, and the rollback.
		long_test ./test/suites/upgrade ;;
	keda) ## The real KEDA and prometheus-adapter.
		build etcd,kube-apiserver,controllers,prometheus,$keda_tools
		long_test -parallel=2 ./test/suites/keda ;;
	gitops) ## Deploys with Argo CD, Flux's library, both Helms, OpenTofu and Argo Rollouts. CELLS=32 run side by side.
		build etcd,kube-apiserver,controllers,kubectl,helm3,helm4,argo-rollouts
		long_test -parallel="${CELLS:-32}" ./test/suites/gitops ;;
	node) ## The real node that e2e uses.
		build $node_tools,certmanager
		long_test ./test/env/node ;;
	e2e) ## Acceptance on a real node.
		build $node_tools,certmanager,metrics-server,prometheus-static,helm4
		long_test -parallel=8 ./test/suites/e2e ;;
	race) ## Races between two operators, with kills and faults. ROUNDS=1000 of each kind, SEED=2026
		RACE_ROUNDS=${ROUNDS:-1000} RACE_SEED=${SEED:-2026} long_test ./test/suites/race ;;
	lifecycle) ## Random scripts of deploys, manual steps and faults. SCRIPTS=1000 SEED=2026; its package comment has more.
		use_apiserver
		LIFECYCLE_SCRIPTS=${SCRIPTS:-1000} LIFECYCLE_SEED=${SEED:-2026} LIFECYCLE_BATCH=${BATCH:-125} LIFECYCLE_REDUCE=${REDUCE:-3} \
			LIFECYCLE_EVENTS=${EVENTS:-} LIFECYCLE_OPERATOR=${OPERATOR:-} LIFECYCLE_REPLICAS=${REPLICAS:-1} long_test ./test/suites/lifecycle ;;

	##@ After a deliberate change of a scaling rule:
	record-days) ## Rewrite the record that test-days compares with. DAYS=731 adds or rewrites only those rows.
		cd test/suites/hpa && go_test '' -run='^TestDrawnDays$' ./days -record ;;

	##@ Benchmarks, for an idle machine:
	bench) ## The Go benchmarks.
		"$GO" test -vet=off -run='^$' -bench=. -benchmem ./... ;;
	bench-admission) ## What admission adds to a create, with up to 10,000 AutoScalers.
		benchmark perf TestAdmissionCost ;;
	bench-guard) ## What the guard adds to writes, with up to 10,000 held Deployments.
		benchmark perf TestGuardCost ;;
	bench-release) ## Admission and the guard, compared with the latest release.
		benchmark perf TestAgainstRelease ;;
	bench-attack) ## The decision lag of other namespaces while one floods the work queue.
		benchmark perf TestAnAttackByEventsDelaysNobodyElse ;;
	bench-fleet) ## The cost of a fleet, even while an endpoint hangs. FLEET=10000 FLEET_POLLS=12
		benchmark perf 'TestFleet|TestTheQuantile.*' ;;
	bench-steady) ## A steady fleet, compared with the latest release. FLEET=10000 FLEET_POLLS=32 FLEET_PASSES=4
		benchmark perf TestSteadyFleetAgainstRelease ;;
	bench-burst) ## The decision lag while many AutoScalers are created at once. BURST=10000
		benchmark perf TestBurst ;;
	bench-deploy) ## A service account's burst, compared with HPAs, with and without retries, and on a starved server. SERVICES=200 ROUNDS=5
		benchmark fairness 'TestDeployCost|TestCostlyBurstDelay|TestClientWithoutRetries|TestStarvedServer|TestExhaustedRetries' ;;
	bench-pods) ## Scaling on CPU, compared with the HPA controller. WORKLOADS=2000, a multiple of 20
		benchmark perf TestPods ;;
	bench-start) ## Memory at a start and at a change of leader. START_WORKLOADS=3200, a multiple of 20; APISERVER=path
		use_apiserver
		benchmark perf TestStart ;;
	bench-recommend) ## recommend on 14 days of history in a real Prometheus. HPAS=15
		benchmark perf TestRecommend ;;
	bench-surge) ## Failed requests in surges under the operator, the HPA and KEDA, on a real node. PHASES=3
		build $node_tools,metrics-server,prometheus-static,helm4,$keda_tools
		SURGE_PHASES=${PHASES:-3} benchmark e2e TestSurge ;;
	bench-busy) ## The work that scale-downs interrupt, compared with the HPA controller.
		benchmark twin 'TestLost.*' ;;
	bench-savings) ## What suggested settings save on recorded loads. TRACES=folder
		"$GO" run ./test/scoreboard --check --traces="${TRACES:-}" ;;
	scoreboard) ## Suggested settings and the forecast against a tuned HPA. TRACES=folder rewrites test/scoreboard/README.md.
		"$GO" run ./test/scoreboard --traces="${TRACES:-}" ;;

	##@ A part of test-integration runs by its folder's name, as in make test-compat. RUN=pattern selects tests.
	*)
		go_test integration -parallel=4 "./test/suites/$1" ;;
	esac
}

node_tools=etcd,kube-apiserver,kube-controller-manager,kube-scheduler,kubectl,kubelet,kube-proxy,coredns
keda_tools=keda-operator,keda-metrics-server,prometheus-adapter

build() {
	"$GO" run ./test/env/cmd build --tools="$1" >/dev/null
}

use_apiserver() {
	if [[ -n ${APISERVER:-} ]]; then
		AUTOSCALE_OPERATOR_APISERVER=$(realpath "$APISERVER")
		export AUTOSCALE_OPERATOR_APISERVER
	fi
}

# go_test TAGS ARGUMENT... never uses a cached result. gotestsum counts the tests, and names those that were skipped.
go_test() {
	GOGC=${gc_percent:-${GOGC:-300}} "$gotestsum" --format="${format:-pkgname}" --format-icons=text --jsonfile="$events" --raw-command -- \
		"$GO" test -json -vet=off -count=1 -timeout="${timeout:-80m}" -tags="$BUILD_TAGS,$1" "${@:2}" ${RUN:+"-run=$RUN"}
	# go test also passes if a pattern matches nothing, or if every test is skipped.
	require_passed Test
	grep '"Output":"ok ' "$events" | grep -v 'no tests to run' >/dev/null || fail 'no test matches the pattern'
}

require_passed() {
	grep -q "\"Action\":\"pass\".*\"Test\":\"$1" "$events" || fail "no test that matches $1 has passed"
}

# named_tests 'FOLDER...' PATTERN... fails unless each pattern matches a test, so that a renamed one cannot drop out.
named_tests() {
	local name pattern packages=()
	for name in $1; do packages+=("./test/suites/$name"); done
	shift
	pattern=$(printf '|^%s$' "$@")
	go_test "${tags:-integration}" -p="${packages_at_once:-2}" -parallel=4 -run="${pattern#|}" "${packages[@]}"
	if [[ -z ${RUN:-} ]]; then
		for name; do require_passed "$name"; done
	fi
}

# beyond_make_test PACKAGE... prints a pattern for the tests that make test has not run: the tagged ones, except the core tests
# and left_to_rest.
beyond_make_test() {
	local files='{{range .TestGoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{range .XTestGoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}'
	comm -23 <("$GO" list -find -tags=integration -f "$files" "$@" | sort) <("$GO" list -e -find -tags= -f "$files" "$@" | sort) |
		tr '\n' '\0' | xargs -0 grep -ohE '^func (Test|Fuzz|Example)[A-Za-z0-9_]*' | cut -d ' ' -f 2 |
		grep -vE "$CORE_TESTS" | except "${left_to_rest[@]}" | sed 's/.*/^&$/' | paste -s -d '|'
}

long_test() {
	format=standard-verbose timeout=12h go_test integration,release "$@"
}

# The operator inherits GOGC, and would use twice its usual memory with the tests' value.
benchmark() {
	gc_percent=100 format=standard-verbose timeout=2h go_test integration,release,bench -run="^($2)\$" "./test/suites/$1"
}

# added_by MORE FEWER prints the packages that have more test files with the first tags than with the second.
added_by() {
	local files='{{.Dir}}	{{.TestGoFiles}} {{.XTestGoFiles}}'
	comm -23 <("$GO" list -find -tags="$1" -f "$files" ./... | sort) <("$GO" list -find -tags="$2" -f "$files" ./... | sort) |
		cut -f 1 | sed "s#^$PWD#.#"
}

except() {
	grep -vxF -f <(printf '%s\n' "$@")
}

rest() {
	local name packages
	packages=$({ added_by integration '' | except "${ci_packages[@]}" && added_by integration,release integration; } |
		except "${release_packages[@]}" | sort -u)
	# shellcheck disable=SC2086 # one word for each package
	go_test integration,release -p=2 -parallel=4 $packages
	if [[ -z ${RUN:-} ]]; then
		for name in "${left_to_rest[@]}"; do require_passed "$name\""; done
	fi
}

# These are the operator's packages that start goroutines or synchronize them.
concurrent() {
	local packages
	packages=$(grep -rlE --include='*.go' --exclude='*_test.go' --exclude-dir={bin,test,hack,kubectl-autoscaler} \
		'^[[:space:]]+go [[:alpha:]]|"(golang.org/x/)?sync(/[a-z]+)?"' . | sed 's#/[^/]*$##' | sort -u)
	# shellcheck disable=SC2086 # one word for each package
	go_test '' -race $packages
}

# The results of these packages depend on the size of an int and on the architecture's float conversions.
numbers() {
	local packages=(./scaling ./spec ./api/v1alpha1)
	export GOOS=linux GOARCH=386 CGO_ENABLED=0
	"$GO" build -o bin/ ./test/tools/probe386
	if bin/probe386 2>/dev/null; then
		go_test '' "${packages[@]}"
	else
		"$GO" vet "${packages[@]}"
		echo "DONE only vetted, because this machine runs no 32-bit programs"
	fi
	GOARCH=arm64 "$GO" vet "${packages[@]}"
}

source hack/suites-run.sh
