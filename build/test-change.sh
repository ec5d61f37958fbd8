#!/usr/bin/env bash
# Formats, lints, builds and tests what has changed. .ci/map.sh gives a changed path its subject, and a subject has tests.
# A merge still needs .ci/run.
#
# usage: build/test-change.sh [--list] [COMMIT | PATH ...]
#
#   COMMIT  what the work tree is compared with; by default, the commit at which it left its upstream branch, or else HEAD
#   PATH    test as if only these had changed
#   --list  only print the tests
set -euo pipefail
cd "$(dirname "$0")/.."
. build/jobs.sh
. .ci/map.sh

# Prints lines of a module, "quick" or "all" for the tags, and the patterns of its test classes unless it is all of them.
tests_of() {
	case $1 in
		sql)
			echo 'dqlite-sql quick'
			echo 'dqlite-jdbc quick ArchitectureTests,**/jdbc/*/**/*Tests'
			echo 'dqlite-integration-tests quick **/alter/*Tests,**/definitions/*Tests,**/types/*Tests,**/functions/*Tests'
			echo 'dqlite-integration-tests all AnswerTests,*RecordTests'
			echo 'oracle-tests all Replay*Tests,SignatureTests'
			;;
		jdbc)
			echo 'dqlite-jdbc quick ArchitectureTests,**/jdbc/**/*Tests'
			echo 'dqlite-integration-tests quick **/jdbc/**/*Tests,**/guard/*Tests,**/roundtrip/*Tests,**/sequence/*Tests'
			;;
		transactions)
			echo 'dqlite-jdbc quick ArchitectureTests,**/jdbc/**/*Tests'
			echo 'dqlite-integration-tests all **/transaction/*Tests,**/failover/*Tests'
			;;
		client)
			echo 'dqlite-jdbc quick'
			echo 'dqlite-integration-tests all **/failover/*Tests,**/jdbc/tls/*Tests'
			;;
		engine)
			echo 'dqlite-native all'
			echo 'dqlite-node quick ArchiveTests'
			echo 'dqlite-integration-tests all **/engine/*Tests,**/guard/*Tests,**/functions/*Tests'
			;;
		node) echo 'dqlite-node all' ;;
		spring)
			echo 'dqlite-spring quick'
			echo 'dqlite-spring-boot-autoconfigure quick'
			;;
		development-node)
			echo 'dqlite-integration-tests quick **/development/*Tests'
			echo 'dqlite-integration-tests@development-node all'
			;;
		manual)
			echo 'compatibility-tests quick ManualTests'
			echo 'dqlite-tool quick ToolPageTests'
			tests_of page "$2"
			;;
		page) readers_of_pages | while read -r reader page; do
			[ "$page" = "$2" ] || continue
			if [[ $reader = *Tests.java ]]; then
				tests_of class "$reader"
			else
				echo "$(artifact_in "${reader%%/src/*}") all **/$(basename "${reader%/*}")/*Tests"
			fi
		done ;;
		class)
			[ -e "$2" ] || return 0
			local execution=
			[[ $2 != */dqlite-tool/*JarTests.java ]] || execution=@jar
			! grep -q '^@Tag("alone")' "$2" || execution=@alone
			echo "$(artifact_in "${2%%/src/*}")$execution all $(basename "$2" .java)"
			;;
		module) echo "$(artifact_in "$2") quick" ;;
		everything) git ls-files '*/src/test/*Tests.java' ':!build' | sed 's|/src/.*||' | uniq | while read -r module; do
			tests_of module "$module"
		done ;;
	esac
}

changed_paths() {
	if [ $# != 0 ] && [ -e "$1" ]; then
		realpath --relative-to=. "$@"
	else
		git -c core.quotePath=false diff --name-only --no-renames "${1:-$(git merge-base HEAD '@{upstream}' 2>/dev/null || echo HEAD)}" --
		git -c core.quotePath=false ls-files --others --exclude-standard
	fi
}

list=false
if [ "${1:-}" = --list ]; then
	list=true
	shift
fi
if [ $# != 1 ] || ! git rev-parse --quiet --verify --end-of-options "$1^{commit}" >/dev/null; then
	for path; do
		[ -e "$path" ] && continue
		echo "There is no path or commit '$path'. Usage: build/test-change.sh [--list] [COMMIT | PATH ...]" >&2
		exit 2
	done
fi
paths=$(changed_paths "$@")
[ -n "$paths" ] || { echo "Nothing has changed. Name a commit to compare with, or paths."; exit 1; }
read_pages
chosen=$(while read -r path; do map "$path" && echo "$subject"; done <<<"$paths" | sort -u |
	while read -r subject argument; do tests_of "$subject" "$argument"; done | sort -u |
	awk '{ key = $1 " " $2; if (NF == 2) whole[key] = 1; classes[key] = classes[key] "," $3 }
		END { for (key in classes) print key (whole[key] ? "" : " " substr(classes[key], 2)) }' | sort)
[ -n "$chosen" ] || { echo "No test reads what has changed."; exit 0; }
echo "$chosen"
! $list || exit 0

# Only the modules with changed Java files are formatted and linted.
edited=$(sed -n 's|/src/.*\.java$||p' <<<"$paths" | sed '/^build\//d' | sort -u | paste -sd ,)
[ -z "$edited" ] || mvn --quiet -pl "$edited" spring-javaformat:apply validate -Plint -Denforcer.skip
mvn --quiet package -DskipTests -Dengine.kind=tested -Dspring-javaformat.skip \
	-am -pl "$(sed 's/[ @].*//; s/^/:/' <<<"$chosen" | uniq | paste -sd ,)"
echo "Formatted, linted and built after $SECONDS s."

begin_jobs
while read -r module tags classes; do
	options=(${classes:+"-Dtest=$classes"})
	if [ "$tags" = quick ]; then
		options+=('-Dtest.tags=!slow & !s3')
	else
		options+=('-Dtest.tags=!s3' '-Dexcluded.tags=none()')
	fi
	job "$module-$tags" tests "$module" "${options[@]}"
done <<<"$chosen"
! grep -q '^dqlite-native ' <<<"$chosen" || job tests-in-c sh modules/dqlite-native/src/test/c/run-tests.sh
CLASSES=5 end_jobs
echo "The change has passed after $SECONDS s."
