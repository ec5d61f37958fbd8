#!/bin/sh
# Builds the previous release once, and prints the directory with its jars.
#
# usage: [PREVIOUS=commit] build/previous-release.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
previous=${PREVIOUS:-bc6fa852}
work=$PWD/tests/dqlite-integration-tests/target/version-$previous

if [ ! -d "$work/lib" ]; then
	git cat-file -e "$previous^{commit}" || { echo "This clone lacks $previous. Run git fetch --unshallow." >&2; exit 1; }
	rm -rf "$work"
	mkdir -p "$work/source"
	git archive "$previous" | tar -x -C "$work/source"
	(cd "$work/source" && mvn -q package -pl :dqlite-tool -am -Dmaven.test.skip -Dnullaway.skip -Dspring-javaformat.skip "$@") >&2
	(cd "$work" && jar -xf "$(find source -path '*/target/dqlite-tool-*.jar')" BOOT-INF/lib && mv BOOT-INF/lib lib)
fi
echo "$work/lib"
