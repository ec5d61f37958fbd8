#!/bin/sh
# Writes the signatures that a commit has of the API in docs/api.md into a jar, which the build compares with.
# Run it for each release, and delete the jar and the list of breaks of the one before.
#
# usage: build/api-baseline.sh COMMIT
set -eu
cd "$(dirname "$0")/.."
commit=${1:?usage: build/api-baseline.sh COMMIT}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

git archive -o "$work/source.tar" "$commit"
tar -xf "$work/source.tar" -C "$work"
(cd "$work" && mvn -q compile -pl :dqlite-spring-boot-starter -am)
mvn -q process-test-classes -pl :compatibility-tests -am -Papi-baseline "-Dbaseline.checkout=$work" "-Dbaseline.name=$commit"
