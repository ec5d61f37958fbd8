#!/bin/sh
# Fuzzes our parsers with libFuzzer, one after the other. See docs/project/engine-tests.md.
#
# usage: fuzz.sh SECONDS [PARSER…]
#
#   SECONDS   for each parser
#   PARSER    snapshot, table, entry, segment or request; by default all
#
# target/fuzz/PARSER keeps the inputs for the next run, and gets each finding.
tests=$(cd "$(dirname "$0")" && pwd)
directory=$tests/../../../target/fuzz cache=$HOME/.cache/dqlite4j
. "$tests/programs.sh"
all="snapshot table entry segment request"
case ${1:-} in '' | 0* | *[!0-9]*) fail "The first argument is '${1:-}', and must be the seconds for each parser." ;; esac
seconds=$1
shift
for parser; do
	case " $all " in *" $parser "*) ;; *) fail "There is no parser $parser. Choose from: $all." ;; esac
done
has clang || fail "The fuzzer needs Clang. On Debian, install the packages clang, libclang-rt-dev and llvm."

clang="clang -w -fsanitize=fuzzer,address,undefined -fno-sanitize-recover=all"

# shellcheck disable=SC2086,SC2046
build() {
	if [ "$parser" = request ]; then
		{
			engine_files "$work/dqlite" | sed "s|^|$work/dqlite/src/|"
			printf '%s\n' "$tests/node/requests.c" "$tests/node/single_node.c" "$tests/parsers/inputs.c"
		} | compile $parser $clang
		linking=
	else
		{ tested_files && find "$tests/support" "$tests/parsers" -name '*.c' ! -name '*tests.c'; } | compile $parser $clang
		# Otherwise the fuzzer's tables would keep the functions that need a node.
		linking="$(wrapped_calls) -Wl,-z,start-stop-gc"
	fi
	echo "$tests/fuzzer.c" | compile $parser $clang "-DPARSER=${parser}_parser"
	link_program $parser $clang $linking
}

lay_out_sources
mkdir "$work/tmp"
for parser in ${*:-$all}; do
	build
	mkdir -p "$directory/$parser/inputs"
	say "fuzzing $parser for $seconds s"
	# A node frees some of its memory only when it stops.
	leaks=$([ "$parser" = request ] && echo 0 || echo 1)
	SAMPLES=$directory/$parser/inputs TMPDIR=$work/tmp ASAN_OPTIONS=detect_leaks=$leaks $fixed_addresses "$work/$parser/program" \
		"-max_total_time=$seconds" -max_len=32768 -timeout=120 -rss_limit_mb=2000 -use_value_profile=1 "-artifact_prefix=$directory/$parser/" \
		"$directory/$parser/inputs" 2>"$directory/$parser/log" ||
		fail "$(tail -n 60 "$directory/$parser/log")" "To repeat this finding, give its file to $work/$parser/program."
	grep DONE "$directory/$parser/log"
done
