# Finds the sources that sources.properties names, checks them, and lays them out with our edits.

parts="dqlite sqlite3 libuv1 lz4"

# pin PART KEY [WORDS]: prints the first word of a value in sources.properties, or others as cut names them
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

# find_archive PART: sets $found to the part's source, from the nearest place that has it
find_archive() {
	name=$(pin "$1" source)
	sha256=$(pin "$1" source 2)
	makers_name="$1-$(pin "$1" version).tar.gz"
	pool=$(echo "$1" | sed -E 's/^((lib)?.).*/\1/')
	take_local "$name" file_digest "$sha256" || take_local "$makers_name" archive_digest "$(pin "$1" maker 2)" || {
		say "downloading the source of $1 $(pin "$1" version)"
		{ [ -n "$mirror" ] && take "$mirror/pool/main/$pool/$1/$name" "$name" file_digest "$sha256"; } ||
			take "$(pin "$1" maker)" "$makers_name" archive_digest "$(pin "$1" maker 2)" ||
			take "https://deb.debian.org/debian/pool/main/$pool/$1/$name" "$name" file_digest "$sha256" ||
			take "https://snapshot.debian.org/file/$(pin "$1" source 3)" "$name" file_digest "$sha256" ||
			take "https://launchpad.net/debian/+archive/primary/+files/$name" "$name" file_digest "$sha256"
	}
}

# record PART VERSION ARCHIVE
record() {
	mkdir -p "$work/archives/$1"
	echo "$2" >"$work/archives/$1/version"
	ln -s "$3" "$work/archives/$1/source"
}

find_pinned() {
	find_archive "$1" && record "$1" "$(pin "$1" version)" "$found"
}

find_newer() {
	newer="$work/newer-$1"
	debian_source "$(pin "$1" release)" "$newer" "$1" >>"$work/download.log" 2>&1 || return 1
	version=$(sed -n 's/^Version: \([^-+]*\).*/\1/p' "$newer"/*.dsc | head -n 1)
	dpkg --compare-versions "$version" ge "$(pin "$1" version)" || return 1
	warn "$1 $(pin "$1" version) was found nowhere. This build uses Debian's $version, which has not been tested, and is no release."
	record "$1" "$version" "$(find "$newer" -name '*.orig.tar.*' ! -name '*.asc')"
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

# unpack PART DIRECTORY
unpack() {
	mkdir -p "$2"
	tar -xf "$work/archives/$1/source" -C "$2" --strip-components=1 --no-same-owner
}

# licences_of PART: prints its copyrights and licences
licences_of() {
	for file in $(pin "$1" licences 1-); do
		tar -xOf "$work/archives/$1/source" --wildcards --no-wildcards-match-slash "*/$file" >"$work/licence" ||
			fail "The source of $1 $(version_of "$1") has no $file. Correct $1.licences in sources.properties."
		printf '==> %s <==\n' "$file"
		case $file in
			*.[ch]) sed '\#\*/#q' "$work/licence" ;;
			*) cat "$work/licence" ;;
		esac
		echo
	done
}

# edit DIRECTORY: adds our files and edits to the source of dqlite, and sets $edits to their names
edit() {
	cp -R "$own_code" "$1/src/dqlite4j"
	edits=$(perl "$here/edit.pl" "$1" "$here/edits") ||
		fail "The engine is not built from dqlite $(version_of dqlite) without all of its edits. Change the edit so that it fits."
	check_own_files "$1"
}

# check_own_files DIRECTORY: what a reader finds in src/main/c must be what is compiled
check_own_files() {
	[ "$(content_digest "$own_code")" = "$(content_digest "$1/src/dqlite4j")" ] ||
		fail "An edit changes one of our own files in src/dqlite4j. Make that change in $own_code instead."
}
