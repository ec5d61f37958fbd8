#!/bin/sh
# Tests both ways to get the libraries, with an application outside this project that stores a row and reads it after a restart:
# from a release, which is deployed into a directory, and after git clone and mvn install. Then tests the engine for ARM64.
#
# usage: build/release-check.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
project=$PWD
version=$(sed -n 's:^	<version>\(.*\)</version>:\1:p' modules/dqlite-bom/pom.xml)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. build/local-repository.sh

# try_application NAME: with the local repository $work/NAME
try_application() (
	cp -R "$project/build/release-check" "$work/$1-application"
	cd "$work/$1-application"
	mvn -B -q verify "-Ddqlite.repository=file:$work/$1-remote" "-Ddqlite.version=$version" "-Dmaven.repo.local=$work/$1"
	for products in 1 2; do
		java -jar target/shop-1.jar --spring.main.web-application-type=none | tee log
		grep -q 'Loaded libdqlite .*, bundled' log
		grep -q "Products in the database: $products\$" log
	done
	echo "release-check: the application works with the $1 artifacts."
)

link_other_artifacts "$work/deploying"
mvn deploy -Prelease -DskipTests "-DaltDeploymentRepository=check::file:$work/released-remote" \
	"-Dmaven.repo.local=$work/deploying" "$@"
jar tf "$work/released-remote/io/github/dqlite4j/dqlite-native/$version"/*-engine-source.jar | grep '^sources/dqlite'
link_other_artifacts "$work/released"
try_application released

git clone --quiet "file://$project" "$work/clone"
link_other_artifacts "$work/installed"
(cd "$work/clone" && mvn install -DskipTests "-Dmaven.repo.local=$work/installed" "$@")
try_application installed

build/arm64-check.sh -Dengine.kind=release "$@"
