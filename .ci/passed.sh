# Remembers each job that has passed by the hash of its inputs. For bash, in the root of the project.
. .ci/map.sh
passed=$HOME/.cache/dqlite4j/passed

# By artifact: its directory, and the artifacts that its POM names
declare -A module_of used_by
for module in $(modules); do
	artifact=$(artifact_in "$module")
	module_of[$artifact]=$module
	used_by[$artifact]=$(sed -n 's|^\t\t\t*<artifactId>\([a-z0-9-]*\)</artifactId>|\1|p' "$module/pom.xml")
done

# inputs_of JOB: prints the inputs of the map that affect it
inputs_of() {
	local artifacts artifact
	local -A seen
	artifacts=($(artifacts_of "$1"))
	printf '%s\n' all "job $1"
	for artifact in "${artifacts[@]}"; do
		echo "tests ${module_of[$artifact]:?is no module. Add the job $1 to artifacts_of in .ci/map.sh.}"
		echo "${pages_of[${module_of[$artifact]}]:-}"
	done
	# these modules, and all of ours that they use in any scope
	while [ ${#artifacts[@]} != 0 ]; do
		artifact=${artifacts[0]} artifacts=("${artifacts[@]:1}")
		[ -n "${module_of[$artifact]:-}" ] && [ -z "${seen[$artifact]:-}" ] || continue
		seen[$artifact]=true
		artifacts+=(${used_by[$artifact]})
		echo "code ${module_of[$artifact]}"
	done
}

# Prints a tree of Git with the files of the work tree, also those that are not committed.
work_tree() (
	index=$(git rev-parse --git-path index)
	export GIT_INDEX_FILE=$index.$BASHPID
	trap 'rm -f "$GIT_INDEX_FILE"' EXIT
	cp -p "$index" "$GIT_INDEX_FILE" && git add --all && git write-tree
)

# files_in TREE: prints a line for each file, with its input, a tab, and its mode, hash and path
files_in() {
	local entry input subject
	git ls-tree -rz "$1" | while IFS= read -r -d '' entry; do
		map "${entry#*$'\t'}"
		printf '%s\t%s\n' "$input" "$entry"
	done
}

# Reads the work tree for hash_of: its files, and for each module the pages that its tests name.
read_files() {
	local before=${tree:-} file page
	tree=$(work_tree)
	[ "$tree" != "$before" ] || return 0
	files=$(files_in "$tree")
	declare -gA pages_of=()
	while read -r file page; do
		pages_of[${file%%/src/*}]+="page $page"$'\n'
	done < <(readers_of_pages)
}

machine=$({ uname -m && mvn --batch-mode --version 2>&1 && echo "$DQLITE_ENGINE_ARCHITECTURES ${CC:-}"; } | grep -v '^OS name')

hash_of() {
	local inputs listed=$files
	inputs=$(inputs_of "$1") || return
	# this job tests a clone
	[ "$1" != readme ] || listed=$(files_in HEAD)
	{
		echo "$machine"
		awk -F '\t' 'NR == FNR { wanted[$0]; next }
			{ for (i = split($1, own, ","); i > 0; i--) if (own[i] in wanted) { print; next } }' <(echo "$inputs") - <<<"$listed"
	} | sha256sum | cut -c 1-16
}

# remember JOB HASH: unless an input was edited while the job ran, so that it is not known what has passed
remember() {
	read_files
	[ "$(hash_of "$1")" = "$2" ] || return 0
	mkdir -p "$passed"
	date -u '+%F %R UTC' >"$passed/$1-$2"
}
