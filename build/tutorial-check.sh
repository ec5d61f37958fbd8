#!/usr/bin/env bash
# Follows docs/tutorial.md: writes its files, runs its commands in one shell, and compares their output with the page.
# In place of its "mvn install", a local repository of its own gets the jars of this work tree. release-check.sh tests that command.
#
# usage: build/tutorial-check.sh, after mvn package
set -euo pipefail
cd "$(dirname "$0")/.."
. build/local-repository.sh
work=$(mktemp -d)
trap 'for process in $(jobs -pr); do kill -9 "$process" || :; done; wait; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
# in a pod of Kubernetes, the application's jar would count as deployed
export SPRING_MAIN_CLOUDPLATFORM=none

fail() {
	tail -n 15 "$work"/shop/*.log 2>/dev/null || :
	printf 'tutorial-check: line %s of the page: %s\n' "$line_number" "$1" >&2
	exit 1
}

run() {
	printf '\n%s' "$1"
	[ "$1" != $'mvn -q install -DskipTests\n' ] || return 0
	local status=0
	eval "$1" >"$work/output" </dev/null || status=$?
	cat "$work/output"
	# 143 is the status of an instance that was asked to stop
	[[ $status = 0 || $status = 143 ]] || fail "The commands have ended with $status."
}

# Runs of spaces count as one, and … is any text within a line.
compare() {
	local pattern
	pattern=$(tr -s ' ' <<<"$1" | sed 's/[][\\.*^$+?(){}|]/\\&/g; s/…/[^[:cntrl:]]*/g')
	[[ $(tr -s ' ' <"$work/output") =~ ^$pattern$ ]] || fail "The output above is not:"$'\n'"$1"
	compared=$((compared + 1))
}

line_number=0 compared=0 language= block= file=
# the commands must not reach a server of somebody else
for port in {8,9}10{1,2,3}; do
	! grep -qs ":$(printf %04X "$port") [0:]* 0A " /proc/net/tcp{,6} || fail "Port $port is in use."
done
mapfile -t page <docs/tutorial.md
link_other_artifacts "$work/repository"
add_built_artifacts "$work/repository"
export MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$work/repository" no_proxy=127.0.0.1
# as for the tests: these JVMs do little more than start
export JAVA_TOOL_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'
mkdir "$work/clone"
ln -s "$PWD"/* "$work/clone"
cd "$work/clone"

for line in "${page[@]}"; do
	line_number=$((line_number + 1))
	if [ -z "$language" ]; then
		case $line in
			'```'*) language=${line:3} language=${language:-none} block= ;;
			'`'*'`:') file=${line:1:-2} ;;
		esac
	elif [ "$line" != '```' ]; then
		block+=$line$'\n'
	else
		case $language in
			sh) run "$block" ;;
			text) compare "$block" ;;
			*) printf %s "$block" >"$file" || fail "The block needs the name of its file." ;;
		esac
		language= file=
	fi
done
[ "$compared" != 0 ] || fail "The page shows no output."
[ -z "$(jobs -pr)" ] || fail "An instance is still running."
echo "tutorial-check: all $compared outputs are as the page says, after $SECONDS s."
