#!/bin/sh
# Builds server.c with dqlite, SQLite, libuv and LZ4 as their makers have released them, or takes it from the cache. It has the
# pinned sources and none of our edits. See docs/project/tests.md.
#
# usage: build-server.sh [DIRECTORY [CACHE_DIRECTORY]]
#
# DIRECTORY gets the program dqlite-server.
unedited=$(cd "$(dirname "$0")" && pwd)
here=$(cd "$unedited/../../build" && pwd)
directory=${1:-$here/../../target/unedited}
cache=${2:-$HOME/.cache/dqlite4j}
. "$unedited/../own-work.sh"

# What SQLite's own configure chooses, in place of our options. -O1 halves the time of the compiler.
sqlite_options="-DSQLITE_THREADSAFE=1 -DSQLITE_ENABLE_MATH_FUNCTIONS -O1"

# Takes the place of the directory in the cache, which has the edited libraries.
cached_libraries() {
	echo "$work/libraries"
}

unpack_sources() {
	for part in $parts; do
		unpack "$part" "$work/$part"
	done
	(cd "$work/sqlite3" && CC="$own-cc" CC_FOR_BUILD="$own-cc" ./configure --disable-tcl --disable-readline &&
		make sqlite3.c) >"$work/sqlite3.log" 2>&1 ||
		fail "The source of SQLite could not be prepared:$(printf '\n' && tail -n 20 "$work/sqlite3.log")"
	mkdir "$work/headers"
	cp -R "$work/sqlite3/sqlite3.h" "$work"/libuv1/include/* "$work"/lz4/lib/*.h "$work/headers"
}

# shellcheck disable=SC2046
compile_unedited_dqlite() {
	top=../../..
	give_way
	for folder in . lib client raft; do
		objects "dqlite-$folder" -O1 -DHAVE_LINUX_AIO_ABI_H -DLZ4_AVAILABLE -DLZ4_ENABLED -DRAFT_API= -isystem $top/headers \
			$(cd "$work" && printf "$top/%s " dqlite/src/$folder/*.c)
	done
}

# shellcheck disable=SC2086
build() {
	find_tools_and_sources
	leave_cache
	say "compiling dqlite $(version_of dqlite) and its libraries without our edits, once on this machine"
	unpack_sources
	for_each_platform compile_unedited_dqlite "dqlite $(version_of dqlite)" &
	dqlite=$!
	build_libraries
	wait $dqlite
	$has_pinned_compiler || warnings=
	cd "$work"
	cc_with_flags $warnings -isystem dqlite/include -isystem headers -o dqlite-server "$unedited/server.c" \
		objects/"$own"/dqlite-*/*.o libraries/*/*.o -lm -lpthread -ldl
	# Another run may look into the cache at any time, and must not find a part of the file.
	cp dqlite-server "$built.$$"
	mv "$built.$$" "$built"
}

find_architectures || missing "This needs Linux with glibc, on x86-64 or ARM64."
platform=$own
mkdir -p "$cache" "$directory"
# An edit, or a change of our own C, does not change this name.
built="$(cd "$cache" && pwd)/unedited-server-$own-$(
	{ content_digest "$unedited" && cat "$here/sources.properties" "$here/libraries.sh" && compiler_flags && echo "${CC:-}"; } |
		digest | cut -c 1-12
)"
[ -f "$built" ] || build
mkdir -p "$directory/work"
cp -f "$built" "$directory/dqlite-server"
say "$directory/dqlite-server is ready"
