# What the scripts of the engine share. They set $here, the directory of the scripts, and $cache first.
set -eu
umask 022
export LC_ALL=C
own_code=$(cd "$here/../main/c" && pwd)

say() {
	echo "dqlite-native: $*"
}

warn() {
	say "WARNING: $*"
}

fail() {
	echo "$*" >&2
	exit 1
}

has() {
	command -v "$1" >/dev/null
}

# The SHA-256 of the standard input
digest() {
	sha256sum | cut -d ' ' -f 1
}

# The SHA-256 of the names and contents of all files in a directory. Hidden ones belong to a version control system.
content_digest() (
	cd "$1"
	find . -path './.*' -prune -o -type f -print0 | sort -z | xargs -0 sha256sum | digest
)

# Waits for other builds that use the cache, and creates $work, which is removed at the end.
enter_cache() {
	mkdir -p "$cache"
	cache=$(cd "$cache" && pwd)
	exec 9>"$cache/lock"
	flock -n 9 || say "waiting for another build that uses $cache"
	flock -w 1800 9 || fail "Another build has been using $cache for half an hour. End it, or set another -Dengine.cache."
	work="$cache/work"
	rm -rf "$work"
	mkdir "$work"
	trap 'rm -rf "$work"' EXIT
}

. "$here/platforms.sh"
. "$here/debian.sh"
. "$here/tools.sh"
. "$here/sources.sh"
. "$here/libraries.sh"
. "$here/link.sh"
. "$here/compile.sh"
. "$here/compile-commands.sh"
