# Finds the sources that sources.properties names, checks them, and lays them out with Debian's patches and our edits.

parts="dqlite sqlite3 libuv1 lz4"

# pin PART KEY [WORD]: prints a value of sources.properties, or one of its words
pin() {
	sed -n "s/^$1\\.$2=//p" "$here/sources.properties" | cut -d ' ' -f "${3:-1}"
}

# download URL FILE. For the mirror apt is preferred, because it knows the proxies and mirror lists of the machine.
download() {
	if has apt-get && { ! has curl || [ "$1" != "${1#"$mirror"/pool/}" ]; }; then
		/usr/lib/apt/apt-helper -qq -o APT::Sandbox::User="" -o Acquire::http::Timeout=20 download-file "$1" "$2"
	else
		curl --fail --silent --show-error --location --retry 2 --connect-timeout 20 --max-time 600 --output "$2" "$1"
	fi
}

file_digest() {
	digest <"$1"
}

# Debian repacks some archives, and their makers may compress them anew. So theirs are known by what they contain.
archive_digest() {
	rm -rf "$work/content"
	mkdir "$work/content"
	tar -xf "$1" -C "$work/content" --strip-components=1 2>/dev/null && content_digest "$work/content"
}

# take PLACE NAME DIGEST_FUNCTION DIGEST: sets $found if a file or URL has the expected content, and keeps that in the cache
take() {
	case $1 in
		/*)
			[ -f "$1" ] || return 1
			candidate=$1
			;;
		*)
			candidate="$work/download"
			rm -f "$candidate"
			download "$1" "$candidate" >>"$work/download.log" 2>&1 || return 1
			;;
	esac
	actual=$("$3" "$candidate")
	if [ "$actual" != "$4" ]; then
		warn "$1 is not used: its SHA-256 is ${actual:-unknown}, and must be $4."
		return 1
	fi
	found="$cache/sources/$2"
	[ "$candidate" = "$found" ] || cp "$candidate" "$found"
}

# take_local NAME DIGEST_FUNCTION DIGEST
take_local() {
	take "$cache/sources/$1" "$@" || { [ -n "$local_sources" ] && take "$local_sources/$1" "$@"; }
}

# find_archive PART KEY: sets $found to the part's "source" or "patches", from the nearest place that has it
find_archive() {
	name=$(pin "$1" "$2")
	sha256=$(pin "$1" "$2" 2)
	maker=$([ "$2" = patches ] || pin "$1" maker)
	makers_name="$1-$(pin "$1" version).tar.gz"
	pool=$(echo "$1" | sed -E 's/^((lib)?.).*/\1/')
	take_local "$name" file_digest "$sha256" ||
		{ [ -n "$maker" ] && take_local "$makers_name" archive_digest "$(pin "$1" maker 2)"; } ||
		{ [ -n "$mirror" ] && take "$mirror/pool/main/$pool/$1/$name" "$name" file_digest "$sha256"; } ||
		{ [ -n "$maker" ] && take "$maker" "$makers_name" archive_digest "$(pin "$1" maker 2)"; } ||
		take "https://deb.debian.org/debian/pool/main/$pool/$1/$name" "$name" file_digest "$sha256" ||
		take "https://snapshot.debian.org/file/$(pin "$1" "$2" 3)" "$name" file_digest "$sha256" ||
		take "https://launchpad.net/debian/+archive/primary/+files/$name" "$name" file_digest "$sha256"
}

# record PART VERSION SOURCE PATCHES
record() {
	mkdir -p "$work/archives/$1"
	echo "$2" >"$work/archives/$1/version"
	ln -s "$3" "$work/archives/$1/source"
	ln -s "$4" "$work/archives/$1/patches"
}

find_pinned() {
	find_archive "$1" source && source=$found && find_archive "$1" patches && record "$1" "$(pin "$1" version)" "$source" "$found"
}

find_newer() {
	newer="$work/newer-$1"
	debian_source "$(pin "$1" release)" "$newer" "$1" >>"$work/download.log" 2>&1 || return 1
	version=$(sed -n 's/^Version: //p' "$newer"/*.dsc | head -n 1)
	pinned=$(pin "$1" patches | sed 's/^[^_]*_//; s/\.debian\.tar\..*//')
	dpkg --compare-versions "$version" ge "$pinned" || return 1
	warn "$1 $pinned was found nowhere. This build uses Debian's $version, which has not been tested, and is no release."
	record "$1" "${version%%[-+]*}" "$(find "$newer" -name '*.orig.tar.*' ! -name '*.asc')" \
		"$(find "$newer" -name '*.debian.tar.*')"
	unpinned="$unpinned $1"
}

# find_sources ALLOW_NEWER: fills $work/archives, and sets $unpinned. Calls "missing" if a source is nowhere.
find_sources() {
	mkdir -p "$cache/sources"
	local_sources=
	if [ -n "${DQLITE_ENGINE_SOURCES:-}" ]; then
		local_sources=$(cd "$DQLITE_ENGINE_SOURCES" 2>/dev/null && pwd) ||
			fail "DQLITE_ENGINE_SOURCES is $DQLITE_ENGINE_SOURCES, which is no directory. Give an absolute path, or unset it."
	fi
	unpinned=
	for part in $parts; do
		: >"$work/download.log"
		find_pinned "$part" || { $1 && find_newer "$part"; } ||
			missing "$name (SHA-256 $sha256) is not in a local directory, and could not be downloaded:" \
				"$(grep . "$work/download.log" | tail -n 1 | grep . || echo 'no place has it')." \
				"Connect to the network, set DQLITE_DEBIAN_MIRROR to a mirror of Debian," \
				"or set DQLITE_ENGINE_SOURCES to a directory with the files that sources.properties lists."
	done
}

version_of() {
	cat "$work/archives/$1/version"
}

# unpack PART DIRECTORY: lays out the source with all patches of Debian
unpack() {
	mkdir -p "$2"
	tar -xf "$work/archives/$1/source" -C "$2" --strip-components=1 --no-same-owner
	rm -rf "$2/debian"
	tar -xf "$work/archives/$1/patches" -C "$2" --no-same-owner
	[ -f "$2/debian/patches/series" ] || return 0
	sed 's/#.*//' "$2/debian/patches/series" | while read -r patch _ || [ -n "$patch" ]; do
		[ -z "$patch" ] ||
			patch --directory="$2" --strip=1 --fuzz=0 --batch --forward --silent --no-backup-if-mismatch \
				--input="debian/patches/$patch" >&2 ||
			fail "Debian's patch $patch does not fit the source of $1 $(version_of "$1")."
	done
}

# edit DIRECTORY: adds our files and edits to the source of dqlite, and sets $edits to their names
edit() {
	cp -R "$here/c" "$1/src/dqlite4j"
	edits=$(perl "$here/edit.pl" "$1" "$here/edits") ||
		fail "The engine is not built from dqlite $(version_of dqlite) without all of its edits. Change the edit so that it fits."
	check_own_files "$1"
}

# check_own_files DIRECTORY: what a reader finds in c must be what is compiled
check_own_files() {
	[ "$(content_digest "$here/c")" = "$(content_digest "$1/src/dqlite4j")" ] ||
		fail "An edit changes one of our own files in src/dqlite4j. Make that change in $here/c instead."
}
