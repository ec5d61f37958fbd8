#!/bin/sh
# Runs SQLite's own tests of queries, which come with its source, on SQLite with our edits and its assertions.
# See docs/project/engine-build.md.
#
# usage: run-suite.sh [DIRECTORY [CACHE_DIRECTORY [PATTERN]]]
#
# DIRECTORY gets the output of each file of tests. PATTERN chooses among the files in "queries".
suite=$(cd "$(dirname "$0")" && pwd)
here=$(cd "$suite/../../build" && pwd)
directory=${1:-$here/../../target/sqlite-suite}
cache=${2:-$HOME/.cache/dqlite4j}
pattern=${3:-.}
. "$suite/../own-work.sh"

has tclsh && has cc || fail "SQLite's tests need Tcl and a compiler. Install the packages tcl-dev and gcc."
find_tools_and_sources
unpack_libraries
leave_cache

cd "$work/sqlite3"
say "compiling SQLite's tests"
# Without -o, make would write the amalgamation anew, and without our part.
{ ./configure --disable-readline --update-limit CFLAGS='-O0 -w -DSQLITE_DEBUG -DSQLITE_ENABLE_STAT4' &&
	make -o sqlite3.c testfixture; } >../testfixture.log 2>&1 ||
	fail "SQLite's tests do not compile:$(printf '\n' && tail -n 20 ../testfixture.log)"

perl "$suite/run-tests.pl" "$suite" "$work/sqlite3" "$pattern" ||
	fail "SQLite's tests have failed. The output of each file is in $work/sqlite3/output."
