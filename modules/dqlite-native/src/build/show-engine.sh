#!/bin/sh
# Lays out the source of dqlite as it is compiled, and all that we change in it as a diff:
#
#   DIRECTORY/original     the release with Debian's patches
#   DIRECTORY/edited       the same with our edits, and our own files in src/dqlite4j
#   DIRECTORY/edits.diff
#
# usage: show-engine.sh [DIRECTORY [CACHE_DIRECTORY]]
here=$(cd "$(dirname "$0")" && pwd)
directory=${1:-$here/../../target/engine}
cache=${2:-$HOME/.cache/dqlite4j}
. "$here/common.sh"

missing() {
	fail "The source can't be laid out. $*"
}

find_architectures || missing "This needs Linux with glibc, on x86-64 or ARM64."
mkdir -p "$directory"
directory=$(cd "$directory" && pwd)
[ -f "$directory/edits.diff" ] || [ -z "$(ls -A "$directory")" ] || fail "$directory has other files. Name an empty directory."
enter_cache
find_tools
parts=dqlite
find_sources true
unpack dqlite "$work/original"
cp -R "$work/original" "$work/edited"
edit "$work/edited"

cd "$directory"
rm -rf original edited
mv "$work/original" "$work/edited" .
diff --recursive --new-file --unified --show-c-function original edited >edits.diff || [ $? -eq 1 ]
say "the edited source is in $directory/edited, and the changes are in $directory/edits.diff"
