#!/bin/sh
# Compiles and runs our tests in C. See docs/project/engine-tests.md.
#
# usage: run-tests.sh [BUILD [DIRECTORY [CACHE_DIRECTORY]]] [-- ARGUMENT…]
#
#   BUILD      plain, address (with the sanitizers for addresses, leaks and undefined behaviour), thread (only the tests with
#              threads), or coverage. node has the tests that need a whole engine, which it takes from the cache or builds.
#   ARGUMENT   for munit: the beginnings of the names of tests, --seed N (otherwise 1), --iterations N, --no-fork, --list
tests=$(cd "$(dirname "$0")" && pwd)
build=plain directory='' cache=$HOME/.cache/dqlite4j
for variable in build directory cache; do
	[ $# = 0 ] || [ "$1" = -- ] || { eval "$variable=\$1" && shift; }
done
directory=${directory:-$tests/../../../target/c-tests-$build}
. "$tests/programs.sh"
[ $# = 0 ] || { [ "$1" = -- ] && shift; } || fail "$1 is one argument too many. Put -- before those for munit."

# A test that runs away must not fill the machine. The sanitizers reserve too much for a limit of the addresses.
limit=:
export ASAN_OPTIONS=hard_rss_limit_mb=2000 UBSAN_OPTIONS=print_stacktrace=1 TSAN_OPTIONS=hard_rss_limit_mb=2000:halt_on_error=1
case $build in
	plain | node) flags='' limit='ulimit -v 4000000' ;;
	address) flags='-fsanitize=address,undefined -fno-sanitize-recover=all' ;;
	thread) flags='-fsanitize=thread' ;;
	coverage) flags='--coverage -fprofile-update=atomic' limit='ulimit -v 4000000' ;;
	*) fail "The build is $build, and must be plain, address, thread, coverage or node." ;;
esac

print_coverage() {
	gcov=gcov
	! $has_pinned_compiler || gcov=$(dirname "$(command -v "$own-cc")")/../root/usr/bin/gcov-12
	mkdir "$work/lines"
	(cd "$work/lines" && "$gcov" ../objects/*.gcda) | awk -F "[':%]| of " -v ours="$own_code/" '
		/^File/ { file = index($2, ours) == 1 && $2 ~ /\.c$/ ? substr($2, length(ours) + 1) : "" }
		/^Lines/ && file != "" {
			printf "%5.1f %% of %4d lines  %s\n", $2, $4, file
			if (file ~ /^storage/) { lines += $4; covered += $2 * $4 }
			file = ""
		}
		END { printf "%5.1f %% of %4d lines  storage in all\n", covered / lines, lines }'
	say "$work/lines marks the lines that did not run with #####"
}

lay_out_sources
# shellcheck disable=SC2086,SC2046,SC2016
{
	# The code of a sanitizer causes false warnings.
	[ -z "$flags" ] || warnings=
	echo "$work/dqlite/test/lib/munit.c" | compile objects "$own-cc" -w -O0 -DMUNIT_TEST_NAME_LEN=70
	if [ "$build" = node ]; then
		sh "$here/build-engine.sh" own "$work/engine" "$cache"
		cp "$work/engine/classes/io/github/dqlite4j/native/$(folder_of "$own")/libdqlite.so.0" "$work/objects/libdqlite4j.so"
		printf '%s\n' "$tests"/node/*.c "$tests/parsers/inputs.c" "$tests/support/tests.c" | compile objects "$own-cc" $warnings
		(cd "$work/objects" && "$own-cc" -o program ./*.o libdqlite4j.so '-Wl,-rpath,$ORIGIN')
	else
		{ tested_files && find "$tests/support" "$tests/storage" "$tests/parsers" "$tests/rows" "$tests/sqlite" -name '*.c'; } | compile objects "$own-cc" $flags $warnings
		link_program objects "$own-cc" $flags $(wrapped_calls) "-Wl,--disable-new-dtags,-rpath,$(dirname "$("$own-cc" -print-file-name=libasan.so)")"
	fi
}

mkdir "$work/tmp"
[ "$build" != thread ] || set -- threads_ "$@"
# shellcheck disable=SC2086
($limit && TMPDIR=$work/tmp timeout 3000 $fixed_addresses "$work/objects/program" --seed 1 "$@") ||
	fail "The tests in C have failed. Repeat one with: $0 $build -- --seed SEED NAME"
[ "$build" != coverage ] || print_coverage
