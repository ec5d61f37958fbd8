# Compiles SQLite, libuv and LZ4. They take most of the time, and do not change with an edit, so their objects are kept in the cache.

# Checkpoints are the engine's: it switches SQLite's own off when a connection opens, and SQLite switches them on after that.
# All temporary data goes through hooks/statements/temporary_files.h, whatever PRAGMA temp_store says.
sqlite_options="-DSQLITE_THREADSAFE=2 -DSQLITE_DEFAULT_MEMSTATUS=0 -DSQLITE_DEFAULT_WAL_AUTOCHECKPOINT=0
	-DSQLITE_OMIT_LOAD_EXTENSION -DSQLITE_ENABLE_COLUMN_METADATA -DSQLITE_ENABLE_DBSTAT_VTAB -DSQLITE_ENABLE_FTS3
	-DSQLITE_ENABLE_FTS3_PARENTHESIS -DSQLITE_ENABLE_FTS5 -DSQLITE_ENABLE_MATH_FUNCTIONS -DSQLITE_ENABLE_RTREE
	-DSQLITE_ENABLE_STAT4 -DSQLITE_ENABLE_UPDATE_DELETE_LIMIT -DSQLITE_MAX_VARIABLE_NUMBER=250000 -DSQLITE_SOUNDEX -DSQLITE_TEMP_STORE=0
	-DSQLITE_DEFAULT_SYNCHRONOUS=0 -DSQLITE_DEFAULT_WAL_SYNCHRONOUS=0 -DSQLITE_MAX_DEFAULT_PAGE_SIZE=32768"

libuv_for_linux="async core dl epoll fs getaddrinfo getnameinfo linux-core linux-inotify linux-syscalls loop loop-watcher pipe
	poll process procfs-exepath proctitle random-devurandom random-getrandom random-sysctl-linux signal stream tcp thread tty udp"

# Prints the directory of the cache for $platform.
cached_libraries() {
	echo "$cache/libraries-$platform-$({
		cat "$here/libraries.sh" "$here"/libuv-edits/* "$here"/sqlite-edits/* "$own_code"/rows/btree_* "$own_code"/planner/*
		compiler_flags
		"$platform-cc" --version
		for part in sqlite3 libuv1 lz4; do
			cat "$work/archives/$part/source"
		done
	} | digest | cut -c 1-12)"
}

unpack_libraries() {
	say "compiling SQLite, libuv and LZ4, which takes the longest"
	for part in sqlite3 libuv1 lz4; do
		unpack "$part" "$work/$part"
	done
	perl "$here/edit.pl" "$work/libuv1" "$here/libuv-edits" >/dev/null ||
		fail "The engine is not built from libuv $(version_of libuv1) without its edit. Change the edit so that it fits."
	perl "$here/edit.pl" "$work/sqlite3" "$here/sqlite-edits" >/dev/null ||
		fail "The engine is not built from SQLite $(version_of sqlite3) without its edits. Change an edit so that it fits, or remove one that SQLite no longer needs."
	(cd "$work/sqlite3" && CC="$own-cc" CC_FOR_BUILD="$own-cc" ./configure --disable-tcl --disable-readline --update-limit &&
		make sqlite3.c) >"$work/sqlite3.log" 2>&1 ||
		fail "The source of SQLite could not be prepared:$(printf '\n' && tail -n 20 "$work/sqlite3.log")"
	cp "$own_code"/rows/btree_* "$own_code"/planner/* "$work/sqlite3"
	printf '#include "%s"\n' btree_rows_impl.h planner_impl.h >>"$work/sqlite3/sqlite3.c"
	mkdir "$work/headers"
	cp -R "$work/sqlite3/sqlite3.h" "$work"/libuv1/include/* "$work"/lz4/lib/*.h "$work/headers"
}

# Provides the headers in $work/libraries/include, and a link in $work/libraries/PLATFORM to where the objects are or will be.
prepare_libraries() {
	mkdir -p "$work/libraries"
	for platform in $platforms; do
		[ -d "$(cached_libraries)" ] || [ -d "$work/headers" ] || unpack_libraries
		ln -sfn "$(cached_libraries)" "$work/libraries/$platform"
	done
	[ -d "$work/headers" ] || cp -R "$(cached_libraries)/include" "$work/headers"
	ln -sfn ../headers "$work/libraries/include"
}

# shellcheck disable=SC2086,SC2046
compile_libraries() {
	[ ! -d "$(cached_libraries)" ] || return 0
	top=../../..
	objects sqlite3 $sqlite_options $top/sqlite3/sqlite3.c &
	sqlite=$!
	give_way
	objects libuv1 -D_FILE_OFFSET_BITS=64 -I$top/libuv1/include -I$top/libuv1/src \
		$(printf "$top/libuv1/src/unix/%s.c " $libuv_for_linux) $(cd "$work" && printf "$top/%s " libuv1/src/*.c)
	objects lz4 $(printf "$top/lz4/lib/%s.c " lz4 lz4hc lz4frame xxhash)
	wait $sqlite
	cd "$work/objects/$platform"
	mkdir complete
	mv sqlite3 libuv1 lz4 complete
	cp -R "$work/headers" complete/include
	mv complete "$(cached_libraries)"
}

build_libraries() {
	for_each_platform compile_libraries "SQLite, libuv or LZ4"
}
