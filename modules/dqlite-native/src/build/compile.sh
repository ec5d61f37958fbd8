# Compiles the engine: dqlite with SQLite, libuv and LZ4 inside, in one shared library that needs only the C library.

# Debian's flags for hardening=+all, with those that it has added since bookworm
hardening="-fstack-protector-strong -fstack-clash-protection -Wformat -Werror=format-security -U_FORTIFY_SOURCE"
hardening_x86_64=-fcf-protection
hardening_aarch64=-mbranch-protection=standard

# for our files, and for those of the engine that an edit changes. Only with the pinned compiler, since a newer one finds new warnings.
warnings="-Wall -Wextra -Wconversion -Wshadow -Wstrict-prototypes -Werror"

# Prints the flags for $platform and $kind. ARM64 would fuse a * b + c into one instruction, which rounds differently, so that an
# answer would depend on which node leads. -ffp-contract=off prevents that.
compiler_flags() {
	case $platform in
		x86_64*) flags=$hardening_x86_64 ;;
		aarch64*) flags=$hardening_aarch64 ;;
	esac
	case $kind in
		sanitized) flags="$flags -O1 -g -fno-omit-frame-pointer -fsanitize=address,undefined" ;;
		*) flags="$flags -O2 -g1 -D_FORTIFY_SOURCE=2" ;;
	esac
	echo "-std=gnu17 -fPIC -fvisibility=hidden -fno-strict-aliasing -ffp-contract=off -D_GNU_SOURCE $hardening $flags"
}

# SQLite is one file, which needs a core for longer than all others together. So the compilers of those give way to it.
priority=
give_way() {
	priority=nice
}

# shellcheck disable=SC2046
cc_with_flags() {
	$priority "$platform-cc" $(compiler_flags) "$@"
}

# objects DIRECTORY ARGUMENT…: compiles files of $work, which is ../../.. from there. No absolute path gets into the library
# or its debug symbols.
objects() (
	mkdir -p "$work/objects/$platform/$1"
	cd "$work/objects/$platform/$1"
	shift
	cc_with_flags "-fdebug-prefix-map=$cache=cache" "-fdebug-prefix-map=$PWD=." -ffile-prefix-map=../../../= -c "$@"
)

# engine_files DIRECTORY: lists what is compiled of the edited source of dqlite, from its src on
engine_files() (
	cd "$1/src"
	printf '%s\n' *.c lib/*.c client/*.c raft/*.c
	find dqlite4j/ -name '*.c' | sort
)

# engine_flags WORK_DIRECTORY: prints what those files need besides the flags of the compiler
engine_flags() {
	echo "-include $1/tag.h -DHAVE_LINUX_AIO_ABI_H -DLZ4_AVAILABLE -DLZ4_ENABLED -DRAFT_API=" \
		"-I$1/dqlite -I$1/dqlite/src -I$1/dqlite/include -I$1/dqlite/src/dqlite4j -isystem $1/libraries/include"
	[ "$kind" != sanitized ] || echo -DCHECKED_BUILD
}

# Compiles the files of dqlite that the standard input names.
# shellcheck disable=SC2086,SC2046
compile_files() {
	top=../../..
	while read -r file; do
		strict=
		[ "$(digest <"$file")" = "$(cat "$work/dqlite-unedited/src/$file" 2>/dev/null | digest)" ] || strict=$warnings
		# The code of a sanitizer causes false warnings.
		[ "$kind" != sanitized ] && $has_pinned_compiler || strict=
		objects "dqlite-$(dirname "$file" | tr / -)" $strict $(engine_flags $top) "$top/dqlite/src/$file"
	done
}

# Gives each core its share of the files.
compile_dqlite() {
	cd "$work/dqlite/src"
	give_way
	cores=$(nproc) compilers=
	for core in $(seq "$cores"); do
		engine_files .. | sed -n "$core~${cores}p" | compile_files &
		compilers="$compilers $!"
	done
	compiled=true
	for compiler in $compilers; do
		wait "$compiler" || compiled=false
	done
	$compiled
}

# for_each_platform FUNCTION WHAT: runs it for all $platforms at once
for_each_platform() {
	processes=
	for platform in $platforms; do
		("$1" >"$work/$1-$platform.log" 2>&1; rm "$work/$1-$platform.log") &
		processes="$processes $!"
	done
	for process in $processes; do
		wait "$process" || :
	done
	for platform in $platforms; do
		[ ! -f "$work/$1-$platform.log" ] ||
			fail "$2 does not compile for $platform:$(printf '\n' && tail -n 20 "$work/$1-$platform.log")"
	done
}

# compile_engine DIRECTORY: builds the library for $platforms, and puts it there with its debug symbols, versions and copyrights
compile_engine() {
	unpack dqlite "$work/dqlite"
	cp -R "$work/dqlite" "$work/dqlite-unedited"
	edit "$work/dqlite"
	prepare_libraries
	tag="SQLite $(version_of sqlite3), libuv $(version_of libuv1), LZ4 $(version_of lz4),"
	tag="$tag${unpinned:+ untested sources:$unpinned,} edits: $edits"
	echo "#define DQLITE_VERSION_BUILD_TAG \"$tag\"" >"$work/tag.h"
	say "compiling dqlite $(version_of dqlite) with our edits"
	for_each_platform compile_dqlite "dqlite $(version_of dqlite) with our edits" &
	dqlite=$!
	build_libraries
	wait $dqlite
	for_each_platform link_engine "The whole engine"

	for platform in $platforms; do
		mkdir -p "$1/$(folder_of "$platform")"
		mv "$work/objects/$platform"/libdqlite.so.0* "$work/objects/$platform/needs.txt" "$1/$(folder_of "$platform")"
	done
	echo "dqlite $(version_of dqlite) ($tag)" >"$1/versions.txt"
	for part in $parts; do
		licences_of "$part" >"$1/$part.copyright"
	done
}
