#!/bin/sh
# Builds the previous release once on this machine, and prints the directory with its jars.
#
# usage: [PREVIOUS=commit] build/previous-release.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
. build/release-cache.sh

build_jars() {
	# Only this machine's engine is run.
	mvn -q package -pl :dqlite-tool -am -Dengine.kind=own -Dmaven.test.skip -Dnullaway.skip -Dspring-javaformat.skip "$@"
	jar -xf "$(find . -path '*/target/dqlite-tool-*.jar')" BOOT-INF/lib
	mv BOOT-INF/lib lib
}

cached_release "${PREVIOUS:-80178aee}" lib build_jars "$@"
