# Runs the tests of built modules side by side. Maven itself starts a module only after the tests of those below it, and
# most tests wait for nodes. For bash, in the root of the project. JOBS is the number that run at once, by default
# one for each core: a job runs several clusters, whose leaders need their share.
. build/local-repository.sh
jobs=$PWD/target/jobs
slots=${JOBS:-$(nproc)}
[[ $slots =~ ^[1-9][0-9]{0,3}$ ]] || {
	echo "JOBS is '$slots'. Set it to the number of jobs that run at once, from 1 to 9999, or unset it for one on each core." >&2
	exit 2
}
# further options for each call of Maven
properties=()
# When SECONDS reaches this, the running jobs are stopped. Those in which no test has failed are then listed in "stopped".
last_second= stopped=()
declare -A names_of_groups=()

# Call this after the build.
begin_jobs() {
	rm -rf "$jobs"
	link_other_artifacts "$jobs/repository"
	add_built_artifacts "$jobs/repository"
	# A job gets a process group of its own. Without one it would ignore SIGINT and SIGQUIT, which tests send.
	set -m
	trap 'for group in $(jobs -p); do kill -- "-$group" 2>/dev/null || :; done' EXIT
	trap 'exit 1' INT TERM
}

# job NAME COMMAND ...: starts a command as soon as a slot is free
job() {
	local job=$1
	shift
	await_slot
	touch "$jobs/$job.unfinished"
	(
		set +e
		began=$SECONDS
		(set -e && "$@") >"$jobs/$job.log" 2>&1 </dev/null
		if [ $? = 0 ]; then
			rm "$jobs/$job.unfinished"
			echo "$job passed in $((SECONDS - began)) s. $(counts "$jobs/$job.log")"
		else
			echo "$job FAILED after $((SECONDS - began)) s. $(counts "$jobs/$job.log")"
		fi
	) &
	names_of_groups[$!]=$job
}

counts() {
	sed -n 's/.*\(Tests run: [0-9]*, Failures: [0-9]*, Errors: [0-9]*, Skipped: [0-9]*\)[^,]*$/\1/p' "$1" | paste -sd ';'
}

# in_module ARTIFACT ARGUMENT ...: runs Maven on one module, with the jars of the others
in_module() {
	mvn --batch-mode "-Dmaven.repo.local=$jobs/repository" -pl ":$1" "${@:2}" "${properties[@]}"
}

# tests ARTIFACT[@EXECUTION] OPTION ...: runs the compiled tests of a module, and fails if there is none
tests() {
	local execution=default-test
	[[ $1 != *@* ]] || execution=${1#*@}
	in_module "${1%@*}" "surefire:test@$execution" -DfailIfNoTests -Dtest.forks=2 "-DtempDir=surefire-$job" \
		"-Dsurefire.reportNameSuffix=$job" "-Dtest.logs=$jobs/$job/$1" "${@:2}"
}

await_slot() {
	await_fewer_than "$slots"
}

await_jobs() {
	await_fewer_than 1
}

await_fewer_than() {
	while [ "$(jobs -pr | wc -l)" -ge "$1" ]; do
		if [ -n "$last_second" ] && [ $SECONDS -ge "$last_second" ]; then stop_jobs; else sleep 0.1; fi
	done
}

stop_jobs() {
	local group name
	for group in $(jobs -pr); do
		name=${names_of_groups[$group]}
		kill -KILL -- "-$group" 2>/dev/null || :
		# otherwise it has ended by itself just before
		wait "$group" 2>/dev/null && continue
		if ! grep -aqE '\[FAILED\] |<<< (FAILURE|ERROR)' "$jobs/$name.log" && ! compgen -G "$jobs/$name/sanitized/report.*"; then
			rm -f "$jobs/$name.unfinished"
			stopped+=("$name")
		fi
	done
}

# failures_in LOG: repeats what has failed, with its log. Tests run side by side, so that is seldom at the end.
failures_in() {
	{ grep -aoE '\[FAILED\] .*' "$1" || grep -a -A 12 -E -- '-- Time elapsed.*<<< ' "$1" ||
		grep -a -B 40 -A 12 'ERROR.*Failed to execute' "$1" || tail -n 40 "$1"; } |
		grep -avE '^\s+at (java|jdk|org)\.|^\[(INFO|TIME)\]' | cut -c 1-400 | sed -n 1,250p
}

# Waits for all jobs, prints the times of the test classes and then what has failed, and fails if a job did.
end_jobs() {
	await_jobs
	! compgen -G "$jobs/*.log" >/dev/null || build/test-times.sh "$jobs"/*.log
	local failed=() unfinished
	for unfinished in "$jobs"/*.unfinished; do
		[ -e "$unfinished" ] || continue
		failed+=("${unfinished%.*}.log")
		printf '\nFAILED, see %s\n' "${unfinished%.*}.log"
		failures_in "${unfinished%.*}.log"
	done
	[ ${#failed[@]} != 0 ] || return 0
	printf '\nTests have FAILED after %s s. The logs are:\n' "$SECONDS"
	printf '%s\n' "${failed[@]}"
	return 1
}
