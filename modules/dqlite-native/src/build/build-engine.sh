#!/bin/sh
# Builds the engine, or takes it from the cache, where its name changes with every file beside this one. See docs/project/engine-build.md.
#
# usage: build-engine.sh KIND TARGET_DIRECTORY CACHE_DIRECTORY
#
#   local      lays it out as resources in TARGET/classes. If this machine can't build it, the resource missing.txt says why.
#   release    the same from the pinned sources for both architectures, or fails. TARGET/engine-source gets all sources.
#   sanitized  puts a build with AddressSanitizer and UBSan, and the libraries of these, into TARGET/sanitized
#
# With DQLITE_ENGINE_ARCHITECTURES=own, a local build leaves out the other architecture.
here=$(cd "$(dirname "$0")" && pwd)
kind=$1
target=$2
cache=$3
. "$here/common.sh"

case $kind in
	local | release) output="$target/classes/io/github/dqlite4j/native" ;;
	sanitized) output="$target/sanitized" ;;
	*) fail "The kind of the engine is $kind, and must be local, release or sanitized." ;;
esac
rm -rf "$target/engine-source" "$target/other-platform"

empty_output() {
	rm -rf "$output"
	mkdir -p "$output"
}

# Ends this script because the machine lacks something. A fault of our own sources is never this, but an error.
missing() {
	[ "$kind" = local ] || fail "The engine can't be built. $*"
	empty_output
	echo "$*" >"$output/missing.txt"
	warn "The engine can't be built. $*"
	exit 0
}

if ! find_architectures; then
	touch "$target/other-platform"
	missing "It only runs on Linux with glibc, on x86-64 and ARM64. This is $(uname -sm) with" \
		"$(getconf GNU_LIBC_VERSION 2>/dev/null || echo 'another C library'). Build in a Linux container."
fi
has flock || missing "This machine lacks flock. Install the package util-linux."
has find || missing "This machine lacks find. Install the package findutils."
enter_cache

built="$cache/engine-$kind-$({ content_digest "$here" && echo "${CC:-}"; } | digest | cut -c 1-12)"
# A build that wants both architectures must never find an engine that lacks one.
[ "$kind" != local ] || wants_other_architecture || [ -d "$built" ] || built="$built-$own"

# Warnings are errors, and differ between the architectures: char is unsigned on ARM64. So our code is checked for the one that is
# left out, which takes seconds.
# shellcheck disable=SC2086
check_other_architecture() (
	architecture=$other
	cd "$work/dqlite"
	for file in src/*.c src/lib/*.c src/client/*.c src/raft/*.c src/dqlite4j/*.c; do
		cmp -s "$file" "../dqlite-unedited/$file" ||
			cc_with_flags -fsyntax-only $warnings -include ../tag.h -DHAVE_LINUX_AIO_ABI_H -DLZ4_AVAILABLE -DLZ4_ENABLED -DRAFT_API= \
				-I. -Isrc -Iinclude -isystem ../libraries/include "$file" || fail "$file does not compile for $other."
	done
)

build() {
	say "building the engine, once on this machine; it takes a few minutes"
	empty_output
	architectures=$own
	if wants_other_architecture && has "$other-cc"; then
		architectures="$own $other"
	elif [ "$kind" = release ]; then
		fail "A release needs the library for $other too, and this machine has no compiler for it. Release on Debian."
	fi
	compile_engine "$work/result"
	if [ "$kind" = sanitized ]; then
		for library in libasan.so libubsan.so; do
			cp "$("$own-cc" -print-file-name=$library)" "$work/result"
		done
		mv "$work/result/$(folder_of "$own")/libdqlite.so.0" "$work/result"
	elif ! wants_other_architecture && has "$other-cc"; then
		check_other_architecture
	fi
	# It is moved into place as a whole: where it is, everything is.
	mv "$work/result" "$built"
}

complete_release() {
	for architecture in $own $other; do
		library="$output/$(folder_of "$architecture")/libdqlite.so.0"
		[ -s "$library" ] || fail "A release needs the library for $architecture, and $built has none. Delete that directory."
		! grep -aqE 'GLIBC_2\.(3[5-9]|[4-9][0-9])' "$library" ||
			fail "The library for $architecture needs a newer glibc than 2.34. Delete $built, and release on Debian without CC."
	done
	mkdir -p "$target/engine-source/sources"
	cp -R "$here" "$target/engine-source/build"
	for archive in "$work"/archives/*/source "$work"/archives/*/patches; do
		cp "$(readlink "$archive")" "$target/engine-source/sources"
	done
}

if [ ! -d "$built" ] || [ "$kind" = release ]; then
	find_tools
	find_sources "$([ "$kind" = release ] && echo false || echo true)"
	# An engine from other sources has another name, so that every build looks for the pinned ones again, and warns.
	[ -z "$unpinned" ] || built="$built-$(cat "$work"/archives/*/* | digest | cut -c 1-12)"
	[ -d "$built" ] || build
fi
# Maven takes a new copy for a change, and would compile every module that uses the engine.
if [ ! -d "$output" ] || [ "$(content_digest "$output")" != "$(content_digest "$built")" ]; then
	empty_output
	cp -R "$built/." "$output"
fi
[ "$kind" != release ] || complete_release
! wants_other_architecture || [ -d "$output/$(folder_of "$other")" ] || say "no library for $other, because there was no $other-linux-gnu-gcc"
say "$kind build of $(cat "$output/versions.txt")"
