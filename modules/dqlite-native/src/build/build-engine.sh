#!/bin/sh
# Builds the engine for both Linux architectures and lays it out as class path resources: dqlite with SQLite, libuv and LZ4
# inside, one shared library that needs nothing but the C library. Sources and compilers are Debian's packages, which apt
# checks; they are unpacked into a private directory, so that neither root nor an installed compiler is needed. Each machine
# builds an engine once: the result is kept in CACHE_DIRECTORY, under a name that changes with the scripts beside this one.
#
# usage: build-engine.sh OUTPUT_DIRECTORY CACHE_DIRECTORY
set -eu
umask 022

# The first release has the compilers, libuv and LZ4, and decides which C library the engine needs; the second one has dqlite and
# SQLite, and decides how new they are.
tools_release=bookworm
sources_release=forky

here=$(cd "$(dirname "$0")" && pwd)
resources="$1/io/github/dqlite4j/native"
mkdir -p "$resources" "$2"
cache=$(cd "$2" && pwd)
built="$cache/engine-$(cat "$here"/*.* "$here"/edits/* | sha256sum | cut -c 1-12)"

say() {
	echo "dqlite-native: $1"
}

skip() {
	say "$1"
	say "the jar stays empty. Nodes then need a libdqlite 1.18.3 or newer that is installed or named by dqlite.library.path"
	exit 0
}

# apt-get with lists and packages of its own: private_apt NAME ARGUMENT…, where $work/NAME.list has the sources
private_apt() {
	state="$work/$1"
	origins="$work/$1.list"
	shift
	mkdir -p "$state/lists/partial" "$state/archives/partial"
	touch "$state/status"
	apt-get -qq -o Dir::State="$state" -o Dir::State::status="$state/status" -o Dir::Cache="$state" \
		-o Dir::Etc::sourcelist="$origins" -o Dir::Etc::sourceparts=- -o APT::Sandbox::User="" -o Debug::NoLocking=true \
		-o APT::Architectures::=amd64 -o APT::Architectures::=arm64 -o Acquire::Languages=none \
		-o Acquire::Retries=2 -o Acquire::http::Timeout=20 -o Acquire::https::Timeout=20 "$@"
}

fetch_compilers() {
	private_apt tools update || skip "the package lists of Debian $tools_release could not be fetched"
	private_apt tools --yes --no-install-recommends --download-only install make gcc-12 libc6-dev \
		"gcc-12-$(echo "$other_triplet" | tr _ -)" "libc6-dev-$other_architecture-cross" >"$work/tools.log" ||
		skip "the compilers could not be fetched: $(tail -n 1 "$work/tools.log")"
	for archive in "$work"/tools/archives/*.deb; do
		dpkg-deb -x "$archive" "$root"
	done
	# The linker's script names files of the machine that it would be installed on.
	sed -i 's#/usr/[a-z0-9_]*-linux-gnu/lib/##g' "$root/usr/$other_triplet/lib/libc.so"
}

# fetch_sources LIST PACKAGE…
fetch_sources() {
	list=$1
	shift
	for package in "$@"; do
		mkdir "$work/$package"
		(cd "$work/$package" && private_apt "$list" source --download-only "$package" &&
			tar xf "$(find . -name "${package}_*.orig.tar.*" ! -name '*.asc')" --strip-components=1 &&
			tar xf "$(find . -name '*.debian.tar.*')" debian/copyright) ||
			skip "the source package of $package could not be fetched"
	done
}

# Writes the command $work/TRIPLET-cc, which runs the unpacked compiler for an architecture.
write_compiler() {
	sysroot=$([ "$1" = "$own_triplet" ] && echo "--sysroot=$root" || echo "-B$root/usr/$1/lib/ -L$root/usr/$1/lib -isystem $root/usr/$1/include")
	cat >"$work/$1-cc" <<END
#!/bin/sh
export PATH="$root/usr/bin:\$PATH" LD_LIBRARY_PATH="$root/usr/lib/$own_triplet:$root/lib/$own_triplet"
exec "$root/usr/bin/$1-gcc-12" $sysroot "\$@"
END
	chmod +x "$work/$1-cc"
}

# The version of a source package, without Debian's own part
version_of() {
	sed -n 's/^Version: \([^-+]*\).*/\1/p' "$work/$1"/*.dsc
}

# objects NAME ARGUMENT…: compiles sources into a directory beside this one
objects() (
	mkdir "../$1"
	cd "../$1"
	shift
	"$compiler" -O2 -fPIC -fvisibility=hidden -D_GNU_SOURCE -c "$@"
)

# compile TRIPLET: builds $work/TRIPLET/libdqlite.so.0 out of everything
compile() {
	compiler="$work/$1-cc"
	rm -rf "${work:?}/$1"
	mkdir -p "$work/$1/library"
	cd "$work/$1/library"
	# Checkpoints are the engine's: it switches SQLite's own off when a connection opens, and SQLite switches them on after that.
	objects sqlite3 -DSQLITE_THREADSAFE=2 -DSQLITE_DEFAULT_MEMSTATUS=0 -DSQLITE_DEFAULT_WAL_AUTOCHECKPOINT=0 -DSQLITE_OMIT_LOAD_EXTENSION \
		-DSQLITE_ENABLE_COLUMN_METADATA -DSQLITE_ENABLE_DBSTAT_VTAB -DSQLITE_ENABLE_FTS3 -DSQLITE_ENABLE_FTS3_PARENTHESIS \
		-DSQLITE_ENABLE_FTS5 -DSQLITE_ENABLE_MATH_FUNCTIONS -DSQLITE_ENABLE_RTREE -DSQLITE_ENABLE_UPDATE_DELETE_LIMIT \
		-DSQLITE_MAX_VARIABLE_NUMBER=250000 -DSQLITE_SOUNDEX -DSQLITE_TEMP_STORE=2 \
		-DSQLITE_DEFAULT_SYNCHRONOUS=0 -DSQLITE_DEFAULT_WAL_SYNCHRONOUS=0 ../../sqlite3/sqlite3.c || return 1
	objects lz4 ../../lz4/lib/lz4.c ../../lz4/lib/lz4hc.c ../../lz4/lib/lz4frame.c ../../lz4/lib/xxhash.c || return 1
	linux=$(printf '../../libuv1/src/unix/%s.c ' async core dl epoll fs getaddrinfo getnameinfo linux-core \
		linux-inotify linux-syscalls loop loop-watcher pipe poll process procfs-exepath proctitle random-devurandom \
		random-getrandom random-sysctl-linux signal stream tcp thread tty udp)
	# shellcheck disable=SC2086
	objects libuv1 -D_FILE_OFFSET_BITS=64 -I../../libuv1/include -I../../libuv1/src $linux ../../libuv1/src/*.c || return 1
	for directory in . lib client raft; do
		objects "dqlite-$directory" -include ../../tag.h -DHAVE_LINUX_AIO_ABI_H -DLZ4_AVAILABLE -DLZ4_ENABLED -DRAFT_API= \
			-I../../dqlite -I../../dqlite/src -I../../dqlite/include -I../../sqlite3 -I../../libuv1/include -I../../lz4/lib \
			"../../dqlite/src/$directory"/*.c || return 1
	done
	echo '{ global: dqlite_*; local: *; };' >exports
	"$compiler" -shared -Wl,-soname,libdqlite4j.so -Wl,--version-script=exports -Wl,-z,defs -o libdqlite.so.0 ../*/*.o -lm
}

# compile_all EDITS: builds the engine for both architectures at once, and says why it can't
compile_all() {
	parts="SQLite $(version_of sqlite3), libuv $(version_of libuv1), LZ4 $(version_of lz4), edits: $1"
	echo "#define DQLITE_VERSION_BUILD_TAG \"$parts\"" >"$work/tag.h"
	compile "$own_triplet" >"$work/$own_triplet.log" 2>&1 &
	own=$!
	failed=
	(compile "$other_triplet" >"$work/$other_triplet.log" 2>&1) || failed="$other_triplet"
	wait "$own" || failed="$own_triplet"
	[ -z "$failed" ] || { tail -n 20 "$work/$failed.log"; return 1; }
}

build() {
	for tool in apt-get dpkg dpkg-deb perl; do
		command -v "$tool" >/dev/null || skip "this machine has no $tool, and the engine is built from Debian's packages"
	done
	own_architecture=$(dpkg --print-architecture)
	case "$own_architecture" in
		amd64) own_triplet=x86_64-linux-gnu other_architecture=arm64 other_triplet=aarch64-linux-gnu ;;
		arm64) own_triplet=aarch64-linux-gnu other_architecture=amd64 other_triplet=x86_64-linux-gnu ;;
		*) skip "no engine can be built on the architecture $own_architecture" ;;
	esac
	repository=$(apt-get indextargets --format '$(REPO_URI) $(ORIGIN)' 'Created-By: Packages' | awk '$2 == "Debian" { print $1; exit }')
	[ -n "$repository" ] || skip "apt knows no repository of Debian"

	say "building the engine, once on this machine; it takes a few minutes"
	work=$(mktemp -d "$cache/work-XXXXXX")
	trap 'rm -rf "$work"' EXIT
	root="$work/root"
	mkdir "$root"
	printf 'deb %s main\ndeb-src %s main\n' "$repository $tools_release" "$repository $tools_release" >"$work/tools.list"
	echo "deb-src $repository $sources_release main" >"$work/sources.list"
	fetch_compilers
	write_compiler "$own_triplet"
	write_compiler "$other_triplet"
	private_apt sources update || skip "the source lists of Debian $sources_release could not be fetched"
	fetch_sources tools libuv1 lz4
	fetch_sources sources dqlite sqlite3
	(cd "$work/sqlite3" && CC="$work/$own_triplet-cc" ./configure --disable-tcl --disable-readline --update-limit &&
		LD_LIBRARY_PATH="$root/usr/lib/$own_triplet" "$root/usr/bin/make" sqlite3.c) >"$work/sqlite3.log" 2>&1 ||
		skip "the source of SQLite could not be prepared: $(tail -n 1 "$work/sqlite3.log")"
	cp -R "$work/dqlite" "$work/dqlite-released"
	if ! compile_all "$(perl "$here/edit.pl" "$work/dqlite" "$here"/edits/*.pl)"; then
		say "WARNING: the engine can't be compiled with the edits of this project, and is built without them"
		rm -rf "$work/dqlite"
		mv "$work/dqlite-released" "$work/dqlite"
		compile_all none || skip "the engine could not be compiled"
	fi

	result="$work/result"
	for triplet in "$own_triplet" "$other_triplet"; do
		platform="$result/linux-$(echo "${triplet%-linux-gnu}" | tr _ -)"
		mkdir -p "$platform"
		mv "$work/$triplet/library/libdqlite.so.0" "$platform/"
	done
	echo "dqlite $(version_of dqlite) ($parts)" >"$result/versions.txt"
	for package in dqlite sqlite3 libuv1 lz4; do
		cp "$work/$package/debian/copyright" "$result/$package.copyright"
	done
	# Of two builds at the same time the first one wins. It is moved into place as a whole: where it is, everything is.
	mv -T "$result" "$built" 2>/dev/null || [ -d "$built" ]
}

[ -d "$built" ] || (build)
[ -d "$built" ] || exit 0
cp -R "$built/." "$resources/"
say "packaged $(cat "$built/versions.txt")"
