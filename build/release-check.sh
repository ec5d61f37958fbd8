#!/bin/sh
# Tests a release: deploys it into a directory, and builds, tests and starts an application that uses it.
#
# usage: build/release-check.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
version=$(sed -n 's:^	<version>\(.*\)</version>:\1:p' modules/dqlite-bom/pom.xml)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mvn deploy -Prelease -DskipTests "-DaltDeploymentRepository=check::file:$work/repository" "$@"
cp -R build/release-check "$work/application"
cd "$work/application"
# a separate local repository, so that no artifacts of this build are used
mvn verify "-Ddqlite.repository=file:$work/repository" "-Ddqlite.version=$version" "-Dmaven.repo.local=$work/local"
java -jar target/shop-1.jar --spring.main.web-application-type=none
