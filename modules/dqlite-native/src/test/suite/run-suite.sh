#!/bin/sh
# Runs dqlite's own tests, which come with its source, against the source with our edits. See docs/project/engine-build.md.
#
# usage: run-suite.sh [DIRECTORY [CACHE_DIRECTORY [PATTERN]]]
#
# DIRECTORY keeps what is compiled, and gets the output of each failure. PATTERN chooses tests by their names.
suite=$(cd "$(dirname "$0")" && pwd)
here=$(cd "$suite/../../build" && pwd)
directory=${1:-$here/../../target/suite}
cache=${2:-$HOME/.cache/dqlite4j}
pattern=${3:-.}
. "$suite/../own-work.sh"

has ip || fail "dqlite's tests need the program ip. Install the package iproute2."
unshare --map-root-user --net --mount true || fail "dqlite's tests get a network of their own. Allow user namespaces."
take_from_cache
unpack dqlite "$work/dqlite"
edit "$work/dqlite"
perl "$here/edit.pl" "$work/dqlite" "$suite/edits" >/dev/null

# A file that has not changed keeps its time, and is not compiled again.
cd "$work/dqlite"
find . -type f | while read -r file; do
	if cmp -s "$file" "$directory/source/$file"; then touch -r "$directory/source/$file" "$file"; else touch "$file"; fi
done
cd "$directory"
rm -rf source programs
mv "$work/dqlite" source
say "compiling dqlite's tests; the first time takes a few minutes"
make --silent --file="$suite/suite.mk" ARCHITECTURE="$own"

# The tests use fixed ports and /tmp. They get a network with nothing but the loopback interface, and a /tmp of their own.
rm -rf failures tmp
mkdir -p failures tmp/tmpfs
trap 'chmod -R u+rwx tmp; rm -rf tmp' EXIT
cp "$suite/run-tests.pl" "$suite/left-out" .
unshare --map-root-user --net --mount sh -ec '
	ip link set lo up
	mount --bind tmp /tmp
	mount -t tmpfs -o size=32m tmpfs /tmp/tmpfs
	export RAFT_TMP_TMPFS=/tmp/tmpfs
	[ "$(stat -f -c %T /tmp)" != ext2/ext3 ] || export RAFT_TMP_EXT4=/tmp
	# without the rights of root, since some tests expect that a directory refuses them
	exec unshare --user perl run-tests.pl left-out "$1" programs/*' - "$pattern" ||
	fail "dqlite's tests have failed. The output of each failure is in $directory/failures."
