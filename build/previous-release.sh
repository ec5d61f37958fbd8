#!/bin/sh
# Builds the previous release once on this machine, and prints the directory with its jars.
#
# usage: [PREVIOUS=commit] build/previous-release.sh [option of Maven ...]
set -eu
cd "$(dirname "$0")/.."
. build/release-cache.sh

# d49a5745 and earlier releases ignore DQLITE_ENGINE_ARCHITECTURES. Given our compiler as CC, they don't see the cross compiler
# beside it, and download no tools. They then need the other tools from the machine.
hide_cross_compiler() {
	for tool in make patch xz; do
		command -v "$tool" >/dev/null || return 0
	done
	for compiler in "$HOME"/.cache/dqlite4j/tools-*/bin/"$(uname -m)-cc"; do
		[ ! -x "$compiler" ] || export CC="${CC:-$compiler}"
	done
}

build_jars() {
	[ "${DQLITE_ENGINE_ARCHITECTURES:-all}" = all ] || hide_cross_compiler
	mvn -q package -pl :dqlite-tool -am -Dmaven.test.skip -Dnullaway.skip -Dspring-javaformat.skip "$@"
	jar -xf "$(find . -path '*/target/dqlite-tool-*.jar')" BOOT-INF/lib
	mv BOOT-INF/lib lib
}

cached_release "${PREVIOUS:-d49a5745}" lib build_jars "$@"
