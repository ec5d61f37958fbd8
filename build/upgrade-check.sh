#!/bin/sh
# Tests the upgrade from the previous version: builds that one, and runs the checks with instances of both.
#
# usage: [PREVIOUS=commit] build/upgrade-check.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
previous=${PREVIOUS:-bc6fa852}
work=$PWD/tests/dqlite-integration-tests/target/version-$previous

if [ ! -d "$work/lib" ]; then
	rm -rf "$work"
	mkdir -p "$work/source"
	git archive "$previous" | tar -x -C "$work/source"
	(cd "$work/source" && mvn -q package -pl :dqlite-tool -am -DskipTests "$@")
	(cd "$work" && jar -xf "$(find source -path '*/target/dqlite-tool-*.jar')" BOOT-INF/lib && mv BOOT-INF/lib lib)
fi
exec mvn verify -pl :dqlite-integration-tests -am '-Dtest=*UpgradeCheck' -Dsurefire.failIfNoSpecifiedTests=false \
	"-Ddqlite.test.previous=$work/lib" "$@"
