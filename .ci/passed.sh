# Tells whether the files of a job have changed, and remembers each job by their hash. For bash, in the root of the project.
. .ci/map.sh
# A job gets an empty file there when it is chosen, and the file gets the time when it has passed.
passed=$HOME/.cache/dqlite4j/passed

# Prints a tree of Git with the files of the work tree, also those that are not committed.
work_tree() (
	index=$(git rev-parse --git-path index)
	export GIT_INDEX_FILE=$index.$BASHPID
	trap 'rm -f "$GIT_INDEX_FILE"' EXIT
	cp -p "$index" "$GIT_INDEX_FILE" && git add --all && git write-tree
)

# files_in TREE: prints a line for each file, with the jobs that it affects, a tab, and its mode, hash and path
files_in() {
	local entry affected subject
	git ls-tree -rz "$1" | while IFS= read -r -d '' entry; do
		map "${entry#*$'\t'}"
		printf ' %s \t%s\n' "$affected" "$entry"
	done
}

# Reads the files of the work tree for hash_of.
read_files() {
	local before=${tree:-}
	tree=$(work_tree) || return
	[ "$tree" != "$before" ] || return 0
	read_pages
	files=$(files_in "$tree")
}

# Prints the commit before the change, or the empty tree. A fresh clone can't know what was pushed, so it takes the last six hours.
base_of_change() {
	local base main=origin/main
	git rev-parse --quiet --verify $main >/dev/null || [ "$(git branch --show-current)" = main ] || main=main
	base=$(git merge-base HEAD $main 2>/dev/null) && [ "$(git rev-parse "$base^{tree}")" != "$tree" ] ||
		base=$(git rev-list -1 --first-parent "--min-age=$(($(git log -1 --format=%ct) - 6 * 3600))" HEAD)
	echo "${base:-$(git hash-object -t tree /dev/null)}"
}

machine=$({ uname -m && mvn --batch-mode --version 2>&1 && echo "$DQLITE_ENGINE_ARCHITECTURES ${CC:-}"; } | grep -v '^OS name')

# hash_of JOB [FILES]: the files are lines of files_in, by default those of the work tree
hash_of() {
	local listed=${2-$files}
	# this job tests a clone
	[ "$1" != readme ] || [ $# = 2 ] || listed=$(files_in HEAD)
	{
		echo "$machine"
		awk -F '\t' -v job=" $1 " 'index($1, job) || index($1, " all ") { print $2, $3 }' <<<"$listed"
	} | sha256sum | cut -c 1-16
}

# was_chosen JOB: whether any earlier run on this machine has chosen it
was_chosen() {
	compgen -G "$passed/$1-????????????????" >/dev/null
}

# remember JOB HASH: unless a file was edited while the job ran, so that it is not known what has passed.
# Git also fails if a file of another job vanishes while it reads the work tree. This job has passed all the same.
remember() {
	read_files || return 0
	[ "$(hash_of "$1")" = "$2" ] || return 0
	date -u '+%F %R UTC' >"$passed/$1-$2"
}
