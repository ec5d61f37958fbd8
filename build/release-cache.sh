# Keeps what is built from earlier releases by their commits, beside the cached engines. For sh, in the root of the project.

# cached_release COMMIT NAME FUNCTION [ARGUMENT ...]: prints the path of a file or directory of that release. If the cache lacks it,
# the function runs in the sources of the release, and must create NAME there.
cached_release() (
	commit=$(git rev-parse --quiet --verify "$1^{commit}") || { echo "This clone lacks $1. Run git fetch --unshallow." >&2; exit 1; }
	release=$HOME/.cache/dqlite4j/releases/$commit
	name=$2
	shift 2
	mkdir -p "$release"
	exec 8>"$release/lock"
	flock -w 1800 8 || { echo "Another build has been using $release for half an hour. End it." >&2; exit 1; }
	if [ ! -e "$release/$name" ]; then
		rm -rf "$release/source"
		mkdir "$release/source"
		git archive "$commit" | tar -x -C "$release/source"
		(cd "$release/source" && "$@") >&2
		mv "$release/source/$name" "$release"
		rm -rf "$release/source"
	fi
	echo "$release/$name"
)
