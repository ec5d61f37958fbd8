#!/bin/sh
# Fills a directory with the driver, node, engine and Hibernate dialect of the previous release.
#
# usage: [PREVIOUS=commit] copy-release.sh DIRECTORY CLASS_PATH_WITH_HIBERNATE
set -eu
mkdir -p "$1"
directory=$(cd "$1" && pwd)
cd "$(dirname "$0")/../../../.."
. build/release-cache.sh

# Maven would build the engine again, for the tests of the dialect.
build_dialect() {
	main=$(find . -path '*/dqlite-hibernate/src/main')
	find "$main/java" -name '*.java' >sources
	cp -R "$main/resources" classes
	javac -proc:none -nowarn -encoding UTF-8 -d classes -cp "$jars/*:$1" @sources
	jar -cf dqlite-hibernate.jar -C classes .
}

jars=$(build/previous-release.sh)
commit=$(basename "$(dirname "$jars")")
dialect=$(cached_release "$commit" dqlite-hibernate.jar build_dialect "$2")
cp "$dialect" "$directory"
for module in jdbc node native versions; do
	cp "$jars/dqlite-$module"-*.jar "$directory/dqlite-$module.jar"
done
