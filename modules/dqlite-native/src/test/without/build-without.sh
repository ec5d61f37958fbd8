#!/bin/sh
# Builds the engine as DIRECTORY/all.so, and without each of the given edits as DIRECTORY/without-EDIT.so. See docs/project/benchmarks.md.
#
# usage: build-without.sh DIRECTORY CACHE_DIRECTORY [EDIT…]
#
# By default these are the edits for speed or memory in docs/project/engine.md. An edit is taken out of the series, unless others need
# its hooks. Then a file of its name beside this script switches it off.
switches=$(cd "$(dirname "$0")" && pwd)
here=$(cd "$switches/../../build" && pwd)
directory=$1
cache=$2
shift 2
. "$switches/../own-work.sh"

# shellcheck disable=SC2046
[ $# -gt 0 ] || set -- $(sed -n '/^### Speed or memory/,/^#/s/^| `\([a-z-]*\)` |.*/\1/p' "$here/../../../../docs/project/engine.md")
take_from_cache
mkdir -p "$directory/objects"
rm -f "$directory"/*.so
build=$here
here="$work/build"

# In place of those of the build: the libraries are there, and a file is compiled once for all engines in which it is the same.
build_libraries() {
	:
}

prepare_libraries() {
	headers=$({ "$own-cc" --version && cat "$here/compile.sh" && readlink "$work/libraries/$own" &&
		find "$work/dqlite/src" "$work/dqlite/include" -name '*.h' | sort | xargs cat; } | digest)
}

objects() (
	mkdir -p "$work/objects/$platform/$1"
	cd "$work/objects/$platform/$1"
	shift
	for file; do :; done
	object="$directory/objects/$({ echo "$headers $file" && cat "$file" && ! grep -q BUILD_TAG "$file" || cat "$work/tag.h"; } | digest).o"
	[ -f "$object" ] || { cc_with_flags -c "$@" -o "${file##*/}.new" && mv "${file##*/}.new" "$object"; }
	ln -s "$object" "$(basename "$file" .c).o"
)

# The switches may change our own files.
check_own_files() {
	:
}

leave_out() {
	[ -f "$here/edits/$1.pl" ] || fail "There is no edit $1. The file edits/series names them."
	if [ -f "$switches/$1.pl" ]; then
		cp "$switches/$1.pl" "$here/edits/without-$1.pl"
		echo "without-$1" >>"$here/edits/series"
	else
		rm "$here/edits/$1.pl"
		sed -i "/^$1 /d" "$here/edits/series"
	fi
}

for name in '' "$@"; do
	# It can't be left out while shared-commit stays, which is built on it.
	[ "$name" != private-headers ] || continue
	library=${name:+without-$name}
	library="$directory/${library:-all}.so"
	rm -rf "$here" "$work/dqlite" "$work/dqlite-unedited" "$work/objects"
	cp -R "$build" "$here"
	[ -z "$name" ] || leave_out "$name"
	# The only file of ours that can't be linked without its edit
	[ "$name" != quick-rows ] || rm "$here/c/rows.c"
	compile_engine "$work/result"
	mv "$work/result/$(folder_of "$own")/libdqlite.so.0" "$library"
	say "built $library"
done
