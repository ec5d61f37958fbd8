# Compiles the engine: dqlite with SQLite, libuv and LZ4 inside, in one shared library that needs only the C library.

# Debian's flags for hardening=+all, with those that it has added since bookworm
hardening="-fstack-protector-strong -fstack-clash-protection -Wformat -Werror=format-security -U_FORTIFY_SOURCE"
hardening_x86_64=-fcf-protection
hardening_aarch64=-mbranch-protection=standard
link_hardening="-Wl,-z,relro -Wl,-z,now -Wl,-z,noexecstack"

# for our files, and for those of the engine that an edit changes
warnings="-Wall -Wextra -Wconversion -Wshadow -Wstrict-prototypes -Werror"

# Checkpoints are the engine's: it switches SQLite's own off when a connection opens, and SQLite switches them on after that.
sqlite_options="-DSQLITE_THREADSAFE=2 -DSQLITE_DEFAULT_MEMSTATUS=0 -DSQLITE_DEFAULT_WAL_AUTOCHECKPOINT=0
	-DSQLITE_OMIT_LOAD_EXTENSION -DSQLITE_ENABLE_COLUMN_METADATA -DSQLITE_ENABLE_DBSTAT_VTAB -DSQLITE_ENABLE_FTS3
	-DSQLITE_ENABLE_FTS3_PARENTHESIS -DSQLITE_ENABLE_FTS5 -DSQLITE_ENABLE_MATH_FUNCTIONS -DSQLITE_ENABLE_RTREE
	-DSQLITE_ENABLE_UPDATE_DELETE_LIMIT -DSQLITE_MAX_VARIABLE_NUMBER=250000 -DSQLITE_SOUNDEX -DSQLITE_TEMP_STORE=2
	-DSQLITE_DEFAULT_SYNCHRONOUS=0 -DSQLITE_DEFAULT_WAL_SYNCHRONOUS=0"

libuv_for_linux="async core dl epoll fs getaddrinfo getnameinfo linux-core linux-inotify linux-syscalls loop loop-watcher pipe
	poll process procfs-exepath proctitle random-devurandom random-getrandom random-sysctl-linux signal stream tcp thread tty udp"

# cc_with_flags ARGUMENT…: runs the compiler of $architecture with the flags of $kind
# shellcheck disable=SC2086
cc_with_flags() {
	case $architecture in
		x86_64) flags=$hardening_x86_64 ;;
		aarch64) flags=$hardening_aarch64 ;;
	esac
	case $kind in
		sanitized) flags="$flags -O1 -g -fno-omit-frame-pointer -fsanitize=address,undefined" ;;
		*) flags="$flags -O2 -D_FORTIFY_SOURCE=2" ;;
	esac
	"$architecture-cc" -std=gnu17 -fPIC -fvisibility=hidden -fno-strict-aliasing -D_GNU_SOURCE $hardening $flags "$@"
}

# objects DIRECTORY ARGUMENT…: compiles files of $work, which is ../../.. from there. No absolute path gets into the library.
objects() (
	mkdir -p "$work/objects/$architecture/$1"
	cd "$work/objects/$architecture/$1"
	shift
	cc_with_flags -c "$@"
)

# shellcheck disable=SC2086,SC2046
compile_libraries() {
	top=../../..
	objects sqlite3 $sqlite_options $top/sqlite3/sqlite3.c
	objects lz4 $(printf "$top/lz4/lib/%s.c " lz4 lz4hc lz4frame xxhash)
	objects libuv1 -D_FILE_OFFSET_BITS=64 -I$top/libuv1/include -I$top/libuv1/src \
		$(printf "$top/libuv1/src/unix/%s.c " $libuv_for_linux) $(cd "$work" && printf "$top/%s " libuv1/src/*.c)
}

# shellcheck disable=SC2086
compile_dqlite() {
	top=../../..
	cd "$work/dqlite/src"
	for file in ./*.c lib/*.c client/*.c raft/*.c dqlite4j/*.c; do
		strict=
		[ "$(digest <"$file")" = "$(cat "$work/dqlite-unedited/src/$file" 2>/dev/null | digest)" ] || strict=$warnings
		# The code of a sanitizer causes false warnings.
		[ "$kind" != sanitized ] || strict=
		objects "dqlite-$(dirname "$file")" $strict -include $top/tag.h -DHAVE_LINUX_AIO_ABI_H -DLZ4_AVAILABLE -DLZ4_ENABLED \
			-DRAFT_API= -I$top/dqlite -I$top/dqlite/src -I$top/dqlite/include -isystem $top/libraries/include \
			"$top/dqlite/src/${file#./}"
	done
	cd "$work/objects/$architecture"
	echo '{ global: dqlite_*; local: *; };' >exports
	cc_with_flags -shared $link_hardening -Wl,-soname,libdqlite4j.so -Wl,--version-script=exports -Wl,-z,defs \
		-o libdqlite.so.0 dqlite-*/*.o ../../libraries/"$architecture"/*/*.o -lm -lpthread -ldl
}

# for_each_architecture FUNCTION WHAT: runs it for all $architectures at once
for_each_architecture() {
	processes=
	for architecture in $architectures; do
		("$1" >"$work/$architecture.log" 2>&1; rm "$work/$architecture.log") &
		processes="$processes $!"
	done
	for process in $processes; do
		wait "$process" || :
	done
	for architecture in $architectures; do
		[ ! -f "$work/$architecture.log" ] ||
			fail "$2 does not compile for $architecture:$(printf '\n' && tail -n 20 "$work/$architecture.log")"
	done
}

# Provides $work/libraries with the objects and headers of SQLite, libuv and LZ4. They take most of the time, and do not change
# with an edit, so they are kept in the cache.
build_libraries() {
	key=$({
		cat "$here/compile.sh" "$here/sources.sh"
		[ "$kind" != sanitized ] || echo "$kind"
		for architecture in $architectures; do
			"$architecture-cc" --version
		done
		for part in sqlite3 libuv1 lz4; do
			cat "$work/archives/$part/source" "$work/archives/$part/patches"
		done
	} | digest | cut -c 1-12)
	if [ ! -d "$cache/libraries-$key" ]; then
		for part in sqlite3 libuv1 lz4; do
			unpack "$part" "$work/$part"
		done
		(cd "$work/sqlite3" && CC="$own-cc" CC_FOR_BUILD="$own-cc" ./configure --disable-tcl --disable-readline --update-limit &&
			make sqlite3.c) >"$work/sqlite3.log" 2>&1 ||
			fail "The source of SQLite could not be prepared:$(printf '\n' && tail -n 20 "$work/sqlite3.log")"
		for_each_architecture compile_libraries "SQLite, libuv or LZ4"
		mkdir "$work/objects/include"
		cp -R "$work/sqlite3/sqlite3.h" "$work"/libuv1/include/* "$work"/lz4/lib/*.h "$work/objects/include"
		mv "$work/objects" "$cache/libraries-$key"
	fi
	ln -s "$cache/libraries-$key" "$work/libraries"
}

# compile_engine DIRECTORY: builds the library for $architectures, and puts it there with its versions and copyrights
compile_engine() {
	unpack dqlite "$work/dqlite"
	cp -R "$work/dqlite" "$work/dqlite-unedited"
	edit "$work/dqlite"
	build_libraries
	tag="SQLite $(version_of sqlite3), libuv $(version_of libuv1), LZ4 $(version_of lz4),"
	tag="$tag${unpinned:+ untested sources:$unpinned,} edits: $edits"
	echo "#define DQLITE_VERSION_BUILD_TAG \"$tag\"" >"$work/tag.h"
	for_each_architecture compile_dqlite "dqlite $(version_of dqlite) with our edits"

	for architecture in $architectures; do
		mkdir -p "$1/$(folder_of "$architecture")"
		mv "$work/objects/$architecture/libdqlite.so.0" "$1/$(folder_of "$architecture")"
	done
	echo "dqlite $(version_of dqlite) ($tag)" >"$1/versions.txt"
	for part in $parts; do
		tar -xOf "$work/archives/$part/patches" debian/copyright >"$1/$part.copyright"
	done
}

# The name of an architecture in the jar
folder_of() {
	echo "linux-$1" | tr _ -
}
