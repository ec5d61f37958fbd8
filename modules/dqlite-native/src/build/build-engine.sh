#!/bin/sh
# Builds the engine, or takes it from the cache, where its name changes with every file beside this one and in ../main/c.
# See docs/project/engine-build.md.
#
# usage: build-engine.sh KIND TARGET_DIRECTORY CACHE_DIRECTORY
#
#   own        builds this machine's engine, and lays it out as resources in TARGET/classes, with any others that the cache has.
#              If this machine can't build it, the resource missing.txt says why.
#              TARGET/debug-symbols gets those of each engine, and TARGET/compile_commands.json serves an editor.
#   local      the same for all platforms that this machine has a compiler for. TARGET/lacking.txt says where the jar won't run.
#   tested     the same, but only for this machine unless DQLITE_ENGINE_ARCHITECTURES is set
#   release    as local, but from the pinned sources for all platforms, or fails. TARGET/engine-source gets all sources.
#   sanitized  puts a build with AddressSanitizer and UBSan, and the libraries of these, into TARGET/sanitized
#
# With DQLITE_ENGINE_ARCHITECTURES=own, a local build leaves out the other architecture.
here=$(cd "$(dirname "$0")" && pwd)
kind=$1
target=$2
cache=$3
. "$here/common.sh"

case $kind in
	own | local | tested | release) output="$target/classes/io/github/dqlite4j/native" ;;
	sanitized) output="$target/sanitized" ;;
	*) fail "The kind of the engine is $kind, and must be own, local, tested, release or sanitized." ;;
esac
rm -rf "$target/engine-source" "$target/other-platform" "$target/lacking.txt" "$target/debug-symbols"

empty_output() {
	rm -rf "$output"
	mkdir -p "$output"
}

is_built() {
	[ -n "${built:-}" ] && [ -d "$built/$(folder_of "$1")" ]
}

# Prints a line for each place where a release runs and this build does not.
lacking_platforms() {
	for platform in $all_platforms; do
		if ! is_built "$platform"; then
			case " $wanted " in
				*" $platform "*) echo "  Linux on $(title_of "$platform"): $obstacle" ;;
				*) echo "  Linux on $(title_of "$platform"): $omission" ;;
			esac
		else
			needs=$(cat "$built/$(folder_of "$platform")/needs.txt")
			[ "$needs" = "$(supported_on "$platform")" ] ||
				echo "  Linux on $(title_of "$platform") before ${needs#* }: This machine's compiler can't build for an older one."
		fi
	done
}

lay_out() {
	cp -R "$built" "$work/resources"
	if [ "$kind" != sanitized ]; then
		for folder in "$work"/resources/linux-*; do
			mkdir -p "$target/debug-symbols/${folder##*/}"
			mv "$folder/libdqlite.so.0.debug" "$target/debug-symbols/${folder##*/}"
		done
		write_compile_commands "$work/resources/source" "$target"
		rm -r "$work/resources/source"
	fi
	# Maven takes a new copy for a change, and would compile every module that uses the engine.
	if [ ! -d "$output" ] || [ "$(content_digest "$output")" != "$(content_digest "$work/resources")" ]; then
		empty_output
		cp -R "$work/resources/." "$output"
	fi
	case $kind in local | tested) lacking_platforms >"$target/lacking.txt" ;; esac
	say "$kind build of $(sed 's/, edits: .*/)/' "$output/versions.txt") is ready"
}

# Ends this script because the machine lacks something. A fault of our own sources is never this, but an error.
missing() {
	case $kind in release | sanitized) fail "The engine can't be built. $*" ;; esac
	if is_built "${own:-}"; then
		obstacle=$*
		lay_out
	else
		empty_output
		echo "$*" >"$output/missing.txt"
		echo "  any machine, not even a Linux server: $*" >"$target/lacking.txt"
		warn "The engine can't be built. $*"
	fi
	exit 0
}

built=
if ! find_architectures; then
	touch "$target/other-platform"
	missing "It only runs on Linux, and is built on Linux with glibc, on x86-64 or ARM64. This is $(uname -sm) with" \
		"$(getconf GNU_LIBC_VERSION 2>/dev/null || echo 'another C library'). Build in a Debian container."
fi
has flock || missing "This machine lacks flock. Install the package util-linux."
has find || missing "This machine lacks find. Install the package findutils."

checks_other=false
case $kind-${DQLITE_ENGINE_ARCHITECTURES:-} in
	own-* | sanitized-*) wanted=$own ;;
	tested-) wanted=$own omission="mvn verify leaves it out, and mvn install adds it." ;;
	local-own | tested-own) wanted="$own $own-musl" checks_other=true omission="DQLITE_ENGINE_ARCHITECTURES=own leaves it out." ;;
	local- | local-all | tested-all | release-*) wanted=$all_platforms ;;
	*) fail "DQLITE_ENGINE_ARCHITECTURES is $DQLITE_ENGINE_ARCHITECTURES, and must be all or own." ;;
esac
enter_cache

# Each platform is a folder in there, so that a build adds to what an earlier one has made. A release is compiled like a local
# build, so it takes the very engines that the tests have run.
built="$cache/engine-$(echo "$kind" | sed -E 's/own|tested|release/local/')-$(
	{ content_digest "$here" && content_digest "$own_code" && echo "${CC:-}"; } | digest | cut -c 1-12
)"

unbuilt_platforms() {
	for platform in $wanted; do
		is_built "$platform" || echo "$platform"
	done
}

# Warnings are errors, and differ between the architectures: char is unsigned on ARM64. So our code is checked for the one that is
# left out, which takes seconds.
# shellcheck disable=SC2086,SC2046
check_other_architecture() (
	platform=$other
	$has_pinned_compiler || warnings=
	cd "$work/dqlite"
	for file in $(engine_files .); do
		cmp -s "src/$file" "../dqlite-unedited/src/$file" ||
			cc_with_flags -fsyntax-only $warnings $(engine_flags ..) "src/$file" || fail "src/$file does not compile for $other."
	done
)

build() {
	say "building the engine for$platforms, once on this machine; it takes a few minutes"
	is_built "$own" || empty_output
	compile_engine "$work/result"
	if [ "$kind" = sanitized ]; then
		for library in libasan.so libubsan.so; do
			cp "$("$own-cc" -print-file-name=$library)" "$work/result"
		done
		mv "$work/result/$(folder_of "$own")/libdqlite.so.0" "$work/result"
	else
		keep_source "$work/result/source"
		if $checks_other && find_compiler "$other"; then check_other_architecture; fi
	fi
	# Directories are moved into place as a whole: where one is, all of its files are.
	if [ -d "$built" ]; then mv "$work"/result/linux-* "$built"; else mv "$work/result" "$built"; fi
}

complete_release() {
	[ -z "$(lacking_platforms)" ] ||
		fail "Delete $built, and release on Debian without CC. This release would not run on:$(printf '\n' && lacking_platforms)"
	mkdir -p "$target/engine-source/sources" "$target/engine-source/main"
	cp -R "$here" "$target/engine-source/build"
	cp -R "$own_code" "$target/engine-source/main/c"
	for archive in "$work"/archives/*/source; do
		cp "$(readlink "$archive")" "$target/engine-source/sources"
	done
}

if [ -n "$(unbuilt_platforms)" ] || [ "$kind" = release ]; then
	find_tools
	find_sources "$([ "$kind" = release ] && echo false || echo true)"
	# An engine from other sources has another name, so that every build looks for the pinned ones again, and warns.
	[ -z "$unpinned" ] || built="$built-$(cat "$work"/archives/*/* | digest | cut -c 1-12)"
	platforms=
	for unbuilt in $(unbuilt_platforms); do
		if find_compiler "$unbuilt"; then
			platforms="$platforms $unbuilt"
		elif [ "$kind" = release ]; then
			fail "A release needs the library for $unbuilt too, and this machine has no compiler for it.$note Release on Debian."
		fi
	done
	obstacle="This machine has no compiler for it.$note"
	[ -z "$platforms" ] || build
fi
[ "$kind" != release ] || complete_release
lay_out
