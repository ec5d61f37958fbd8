#!/bin/sh
# Tests the engine for ARM64 on Debian for x86-64: Arm64Check runs a cluster with a node of each kind of processor.
# QEMU's user mode and a JRE for ARM64 are unpacked into the cache. That needs no root, and changes nothing else on the machine.
#
# usage: build/arm64-check.sh [option of Maven ...]
#        build/arm64-check.sh --java      only prints the path of the emulated java
set -eu
cd "$(dirname "$0")/.."
# Debian 12 has no Java 25.
release=trixie
emulation="$HOME/.cache/dqlite4j/arm64-$(sha256sum <build/arm64-check.sh | cut -c 1-12)"
. modules/dqlite-native/src/build/debian.sh

has() {
	command -v "$1" >/dev/null
}

fail() {
	echo "arm64-check: $*" >&2
	exit 1
}

# unpack ARCHITECTURE PACKAGE: unpacks a package, and all that it needs, into $draft/emulation/ARCHITECTURE
unpack() {
	work="$draft/$1"
	root="$draft/emulation/$1"
	mkdir -p "$work" "$root"
	printf 'APT::Architecture "%s";\nAPT::Architectures { "%s"; };\n' "$1" "$1" >"$work/apt.conf"
	(export APT_CONFIG="$work/apt.conf" && debian_packages "$release" "$work/packages" "$2") >&2 ||
		fail "$2 for $1 can't be fetched. Run this on Debian, or name a mirror in DQLITE_DEBIAN_MIRROR."
	for package in "$work"/packages/*.deb; do
		dpkg-deb -x "$package" "$root"
	done
	# Links name files of the machine that they would be installed on.
	find "$root" -lname '/*' | while read -r link; do
		ln -sfnr "$root$(readlink "$link")" "$link"
	done
}

unpack_emulation() (
	mkdir -p "${emulation%/*}"
	draft=$(mktemp -d "$emulation.XXXXXX")
	trap 'rm -rf "$draft"' EXIT
	mirror=$(debian_mirror)
	unpack amd64 qemu-user
	unpack arm64 openjdk-25-jre-headless
	cd "$draft/emulation"
	mv amd64/usr/bin/qemu-aarch64 .
	rm -r amd64
	ln -s usr/lib arm64/lib
	# The processor is that of AWS Graviton 2. QEMU's default has pointer authentication, which is slow to emulate.
	# Without binfmt, Java's helper for starting processes can't be executed, so vfork takes its place.
	cat >java <<-'END'
		#!/bin/sh
		here=$(dirname "$0")
		exec "$here/qemu-aarch64" -cpu neoverse-n1 -L "$here/arm64" \
		"$here/arm64/usr/lib/jvm/java-25-openjdk-arm64/bin/java" -Djdk.lang.Process.launchMechanism=VFORK "$@"
	END
	chmod +x java
	mv -T "$draft/emulation" "$emulation"
)

[ "$(uname -m)" = x86_64 ] || fail "This machine is $(uname -m). Run the check on x86-64."
[ -d "$emulation" ] || unpack_emulation
if [ "${1:-}" = --java ]; then
	echo "$emulation/java"
	exit
fi
DQLITE_ENGINE_ARCHITECTURES=all exec mvn verify -pl :dqlite-integration-tests -am -Pverbose -Dtest=Arm64Check \
	-Dsurefire.failIfNoSpecifiedTests=false "-Ddqlite.test.arm64-java=$emulation/java" "$@"
