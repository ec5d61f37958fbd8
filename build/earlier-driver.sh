#!/bin/sh
# Builds the driver of the last release that left statements to SQLite once on this machine, and prints the path of its jar.
#
# usage: build/earlier-driver.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
. build/release-cache.sh

build_driver() {
	mvn -q package -pl :dqlite-jdbc -am -Dmaven.test.skip -Dspring-javaformat.skip "$@"
	cp dqlite-jdbc/target/dqlite-jdbc-*-SNAPSHOT.jar driver.jar
}

cached_release 619ad047 driver.jar build_driver "$@"
