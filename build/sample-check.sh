#!/bin/sh
# Tests the README's first command as it is written, in a clean clone and without our artifacts in the local repository:
# starts the sample, writes a row, stops it, starts it again, and reads the row. Neither run may log a warning.
#
# usage: build/sample-check.sh
set -eu
cd "$(dirname "$0")/.."
work=$(mktemp -d)
maven=
trap 'stop; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM

fail() {
	tail -n 60 "$work/log"
	echo "sample-check: $1" >&2
	exit 1
}

# Starts the command in a process group of its own, and sets $url when the sample is healthy.
start() {
	(cd "$work/clone" && exec setsid mvn spring-boot:run) >"$work/log" 2>&1 </dev/null &
	maven=$!
	deadline=$(($(date +%s) + 900))
	until url="http://127.0.0.1:$(sed -n 's/.*Tomcat started on port \([0-9]*\).*/\1/p' "$work/log")" &&
		[ "$url" != http://127.0.0.1: ] && request /actuator/health 2>/dev/null | grep -q '"status":"UP"'; do
		kill -0 "$maven" 2>/dev/null || fail "mvn spring-boot:run has ended."
		[ "$(date +%s)" -lt "$deadline" ] || fail "The sample is not healthy after 15 minutes."
		sleep 1
	done
	grep -q 'Loaded libdqlite .*, bundled' "$work/log" || fail "The sample does not run on the bundled engine."
}

# Signals all processes of the command, as Ctrl+C does, and waits for their end.
stop() {
	[ -n "$maven" ] || return 0
	kill -TERM "-$maven" 2>/dev/null || :
	wait "$maven" || :
	deadline=$(($(date +%s) + 60))
	while kill -0 "-$maven" 2>/dev/null && [ "$(date +%s)" -lt "$deadline" ]; do
		sleep 1
	done
	kill -KILL "-$maven" 2>/dev/null || :
	maven=
}

# request PATH [option of curl ...]
request() {
	path=$1
	shift
	curl --fail --silent --show-error --noproxy '*' --max-time 30 "$@" "$url$path"
}

# Asks for what the page shows, stops the sample, and reads its log.
stop_without_warning() {
	for page in / /api/teams /api/teams/summary /api/employees /api/versions/branches /api/versions/changes \
		/api/versions/commits /actuator/dqlite; do
		request "$page" >/dev/null || fail "The sample does not serve $page."
	done
	stop
	warnings=$(grep -E ' (WARN|ERROR) ' "$work/log") || return 0
	fail "The healthy sample has logged: $warnings"
}

git clone --quiet . "$work/clone"
. build/local-repository.sh
link_other_artifacts "$work/repository"
export MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$work/repository" SERVER_ADDRESS=127.0.0.1 SERVER_PORT=0

start
request /api/teams --header 'Content-Type: application/json' --data '{"name":"Survivors"}' >/dev/null ||
	fail "The row could not be written."
stop_without_warning
start
request /api/teams | grep -q '"name":"Survivors"' || fail "The row is gone after the restart."
stop_without_warning
echo "sample-check: mvn spring-boot:run started the sample on the engine twice without a warning, and the row survived."
