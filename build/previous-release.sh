#!/bin/sh
# Builds the previous release once on this machine, and prints the directory with its jars.
#
# usage: [PREVIOUS=commit] build/previous-release.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
. build/release-cache.sh
project=$PWD

build_jars() {
	# Only this machine's engine is run. Releases since 58e546e4 can leave out the others.
	! git -C "$project" merge-base --is-ancestor 58e546e4 "${PREVIOUS:-80178aee}" || set -- -Dengine.kind=own "$@"
	mvn -q package -pl :dqlite-tool -am -Dmaven.test.skip -Dnullaway.skip -Dspring-javaformat.skip "$@"
	jar -xf "$(find . -path '*/target/dqlite-tool-*.jar')" BOOT-INF/lib
	mv BOOT-INF/lib lib
}

cached_release "${PREVIOUS:-80178aee}" lib build_jars "$@"
