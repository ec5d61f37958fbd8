#!/bin/sh
# Lays out the source of dqlite as it is compiled, and all that we change in it as patches:
#
#   DIRECTORY/original     the release
#   DIRECTORY/edited       the same with our edits, and our own files in src/dqlite4j. This is a Git repository with a commit
#                          for each edit, in which the tag "original" is the release.
#   DIRECTORY/edits.diff   all changes at once
#
# usage: show-engine.sh [DIRECTORY [CACHE_DIRECTORY]]
here=$(cd "$(dirname "$0")" && pwd)
directory=${1:-$here/../../target/engine}
cache=${2:-$HOME/.cache/dqlite4j}
. "$here/common.sh"

missing() {
	fail "The source can't be laid out. $*"
}

# message_of EDIT: the comment at its top, whose first sentence is the subject, and its tests
message_of() {
	printf '%s: ' "$1"
	sed -n '/^#/!q; s/^# \{0,1\}//p' "$here/edits/$1.pl" |
		perl -0777 -pe 's/\A(.*?)\.\s+/($1 =~ tr{\n}{ }r) . "\n\n"/se' | { read -r subject && printf '%s\n' "$subject" && fmt -w 72; }
	echo
	sed -n "s/^$1  *//p" "$here/edits/series" | tr -s ' ' '\n' | sed 's/^/Test: /'
}

# Commits all files, with the standard input as the message.
commit() {
	git add --all --force
	git -c user.name=dqlite4j -c user.email= -c maintenance.auto=false commit --quiet --file=-
}

# state_of REPOSITORY: changes with each commit, branch, stash and edited file
state_of() {
	git -C "$1" show-ref --head
	git -C "$1" status --porcelain
}

# Applies the edits again, one at a time, and gives that history to the edited source.
commit_edits() (
	cp -R "$work/original" "$work/history"
	cd "$work/history"
	git -c init.defaultBranch=edits init --quiet
	echo "dqlite $(version_of dqlite)" | commit
	git tag original
	cp -R "$own_code" src/dqlite4j
	echo "Add our own files, which the edits call" | commit
	for name in $(echo "$edits" | tr , ' '); do
		perl "$here/edit.pl" . "$here/edits" "$name" >/dev/null
		message_of "$name" | commit
	done
	mv .git "$work/edited"
	git -C "$work/edited" diff --stat --exit-code HEAD || fail "The commits do not add up to the source that is compiled."
	state_of "$work/edited" >"$work/edited/.git/generated-state"
)

find_architectures || missing "This needs Linux with glibc, on x86-64 or ARM64."
mkdir -p "$directory"
directory=$(cd "$directory" && pwd)
[ -f "$directory/edits.diff" ] || [ -z "$(ls -A "$directory")" ] || fail "$directory has other files. Name an empty directory."
if has git; then
	# Neither the user's hooks and signing key, nor the repository of a hook that calls us
	export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
	# shellcheck disable=SC2046
	unset $(git rev-parse --local-env-vars)
	generated=$directory/edited/.git/generated-state
	[ ! -f "$generated" ] || [ "$(state_of "$directory/edited")" = "$(cat "$generated")" ] ||
		fail "$directory/edited has your changes, which would be lost. Name another directory, or delete that one."
fi
enter_cache
find_tools
parts=dqlite
find_sources true
unpack dqlite "$work/original"
cp -R "$work/original" "$work/edited"
edit "$work/edited"
if has git; then
	commit_edits
else
	warn "Install git to get a commit for each edit."
fi

cd "$directory"
rm -rf original edited
mv "$work/original" "$work/edited" .
diff --exclude=.git --recursive --new-file --unified --show-c-function original edited >edits.diff || [ $? -eq 1 ]
say "the edited source is in $directory/edited, and the changes are in $directory/edits.diff"
