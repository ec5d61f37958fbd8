#!/bin/sh
# Tests both ways to get the libraries of the commit HEAD, with an application outside this project that stores a row and reads it
# after a restart. Then tests the engine for ARM64. Nothing is uploaded.
#
# usage: build/release-check.sh [PART] [option of Maven ...]
#
#   bundle  only from the bundle for Maven Central, which is signed with a throwaway key
#   clone   only after git clone and mvn install, and the test of ARM64
set -eu
cd "$(dirname "$0")/.."
. build/local-repository.sh
project=$PWD
snapshot=$(project_version)
# no real release has this version, so its bundle is never replaced
release=${snapshot%-SNAPSHOT}-check
bundle=$project/target/dqlite4j-$release-bundle.zip

fail() {
	echo "release-check: $*" >&2
	exit 1
}

# step COMMAND ...: runs it, and prints how long it took
step() {
	began=$(date +%s)
	"$@"
	echo "release-check: $1 passed in $(($(date +%s) - began)) s."
}

make_bundle() (
	export GNUPGHOME="$work/gnupg"
	mkdir -m 700 "$GNUPGHOME"
	trap 'gpgconf --kill gpg-agent' EXIT
	gpg --quiet --batch --passphrase '' --quick-generate-key throwaway rsa3072 sign 1d
	build/release-bundle.sh "$release" throwaway "$@"
)

use_bundle() {
	mkdir "$work/released-remote"
	(cd "$work/released-remote" && jar -xf "$bundle")
	artifacts=$work/released-remote/io/github/dqlite4j
	native=$artifacts/dqlite-native/$release/dqlite-native-$release
	for entry in sources/dqlite main/c/storage META-INF/LICENSE META-INF/NOTICE; do
		jar -tf "$native-engine-source.jar" | grep -q "^$entry" || fail "The source of the engine lacks $entry."
	done
	[ "$(jar -tf "$native-debug-symbols.jar" | grep -c 'libdqlite.so.0.debug$')" = 4 ] || fail "An engine lacks its debug symbols."
	for library in dqlite sqlite libuv lz4; do
		grep -q "pkg:github/.*/$library@" "$native-cyclonedx.json" || fail "The bill of materials lacks $library."
	done
	tool=$(java -jar "$artifacts/dqlite-tool/$release/dqlite-tool-$release.jar" --version)
	echo "$tool" | grep -q "$release.*$(git rev-parse HEAD | cut -c 1-8)" || fail "The tool does not name $release and HEAD: $tool"
	link_other_artifacts "$work/released"
	try_application released "$release"
}

install_clone() (
	git clone --quiet "file://$project" "$work/clone"
	link_other_artifacts "$work/installed"
	cd "$work/clone"
	mvn --batch-mode install -DskipTests "-Dmaven.repo.local=$work/installed" "$@"
)

use_clone() {
	try_application installed "$snapshot"
}

# The clone has compiled everything, and its engines are those of the bundle, because both come from one cache.
test_arm64() {
	"$work/clone/build/arm64-check.sh" --batch-mode "-Dmaven.repo.local=$work/installed" -Dspring-javaformat.skip -Denforcer.skip "$@"
}

# try_application NAME VERSION: with the local repository $work/NAME, and the remote one $work/NAME-remote
try_application() (
	cp -R "$project/build/release-check" "$work/$1-application"
	cd "$work/$1-application"
	# these JVMs end before the optimizing compiler pays
	export JDK_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 ${JDK_JAVA_OPTIONS:-}"
	mvn --batch-mode -q verify "-Ddqlite.repository=file:$work/$1-remote" "-Ddqlite.version=$2" "-Dmaven.repo.local=$work/$1"
	for products in 1 2; do
		java -jar target/shop-1.jar --spring.main.web-application-type=none --spring.main.cloud-platform=none | tee log
		grep -q 'Loaded libdqlite .*, bundled' log || fail "The application does not run on the bundled engine."
		grep -q "Products in the database: $products\$" log || fail "The application does not find $products product(s)."
	done
)

part=all
case ${1:--} in
	bundle | clone) part=$1 && shift ;;
	-*) ;;
	*) fail "There is no part $1. Name bundle or clone, or nothing for both." ;;
esac
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
if [ "$part" != clone ]; then
	step make_bundle "$@"
	step use_bundle
fi
if [ "$part" != bundle ]; then
	step install_clone "$@"
	step use_clone
	step test_arm64 "$@"
fi
