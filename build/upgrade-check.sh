#!/bin/sh
# Tests the upgrade from the previous release: builds that one, and runs the checks with instances of both.
#
# usage: [PREVIOUS=commit] build/upgrade-check.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
previous=$(build/previous-release.sh "$@")
exec mvn verify -pl :dqlite-integration-tests -am '-Dtest=*UpgradeCheck' -Dsurefire.failIfNoSpecifiedTests=false \
	"-Ddqlite.test.previous=$previous" "$@"
