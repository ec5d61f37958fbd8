#!/bin/sh
# Builds the driver of the last release that left statements to SQLite once, and prints the path of its jar.
#
# usage: build/earlier-driver.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
release=619ad047
work=$PWD/tests/dqlite-integration-tests/target/driver-$release

if [ ! -f "$work/driver.jar" ]; then
	git cat-file -e "$release^{commit}" || { echo "This clone lacks $release. Run git fetch --unshallow." >&2; exit 1; }
	rm -rf "$work"
	mkdir -p "$work/source"
	git archive "$release" | tar -x -C "$work/source"
	(cd "$work/source" && mvn -q package -pl :dqlite-jdbc -am -Dmaven.test.skip -Dspring-javaformat.skip "$@") >&2
	cp "$work"/source/dqlite-jdbc/target/dqlite-jdbc-*-SNAPSHOT.jar "$work/driver.jar"
fi
echo "$work/driver.jar"
