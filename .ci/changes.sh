# Decides which jobs a change does not need. For bash, in the root of the project. CiSelectionTests has examples.

# All other jobs always run.
engine_jobs='engine-suite sanitized-tests sanitized-chaos'
conditional_jobs="$engine_jobs boot-4.0 browser s3 tutorial upgrade"

# jobs_for PATH: prints the conditional jobs that have this input. The first match counts, and an unknown path needs all of them.
jobs_for() {
	case $1 in
		*pom.xml) echo "$conditional_jobs" ;;
		docs/tutorial.md) echo tutorial ;;
		docs/* | README.md | CONTRIBUTING.md | deploy/*) ;;
		modules/dqlite-native/src/test/*) echo engine-suite ;;
		modules/dqlite-native/* | modules/dqlite-node/src/main/*/engine/*) echo "$engine_jobs s3 tutorial upgrade" ;;
		modules/dqlite-jdbc/src/test/* | modules/dqlite-node/src/test/* | modules/dqlite-versions/src/test/*) ;;
		modules/dqlite-jdbc/src/main/java/*/jdbc/*) echo boot-4.0 tutorial upgrade ;;
		modules/dqlite-jdbc/* | modules/dqlite-node/*) echo browser s3 tutorial upgrade ;;
		modules/dqlite-versions/*) echo browser tutorial upgrade ;;
		modules/dqlite-s3/*) echo s3 ;;
		modules/dqlite-tool/* | modules/dqlite-development-node/*) echo s3 tutorial ;;
		modules/dqlite-hibernate/* | modules/dqlite-flyway/*) echo boot-4.0 tutorial ;;
		modules/dqlite-liquibase/* | modules/dqlite-r2dbc/* | tests/reactive-tests/*) echo boot-4.0 ;;
		dqlite-spring-boot-*/*) echo boot-4.0 browser s3 tutorial ;;
		sample-app/*) echo browser ;;
		tests/dqlite-integration-tests/src/test/record/*) ;;
		tests/dqlite-integration-tests/*/upgrade/*) echo upgrade ;;
		tests/dqlite-integration-tests/*/testing/*) echo sanitized-tests sanitized-chaos upgrade ;;
		tests/dqlite-integration-tests/*/alter/* | tests/dqlite-integration-tests/*/answers/*) ;;
		tests/dqlite-integration-tests/*/definitions/* | tests/dqlite-integration-tests/*/types/*) ;;
		tests/dqlite-integration-tests/*) echo sanitized-tests ;;
		tests/chaos/*) echo sanitized-chaos ;;
		tests/benchmarks/* | tests/compatibility-tests/* | tests/library-tests/* | tests/oracle/*) ;;
		*) echo "$conditional_jobs" ;;
	esac
}

# changed_paths [COMMIT]: prints what has changed since the work tree left that commit or its upstream branch. Fails if that is unknown.
changed_paths() {
	local base
	base=$(git merge-base HEAD "${1:-@{upstream\}}" 2>/dev/null) || return 1
	# In a fresh clone, the upstream branch already has the commits that are to be tested.
	[ -n "${1:-}" ] || [ "$base" != "$(git rev-parse HEAD)" ] || return 1
	git diff --name-only --no-renames "$base" -- && git ls-files --others --exclude-standard
}

# unneeded_jobs [COMMIT]: prints the jobs whose inputs are known to be unchanged
unneeded_jobs() {
	local paths path needed name
	if ! paths=$(changed_paths "$@") || [ -z "$paths" ]; then
		echo "It is not known what has changed, so all jobs run." >&2
		return
	fi
	needed=$(while read -r path; do jobs_for "$path"; done <<<"$paths" | paste -sd ' ')
	for name in $conditional_jobs; do
		[[ " $needed " = *" $name "* ]] || echo "$name"
	done
}
