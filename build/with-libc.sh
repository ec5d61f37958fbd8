#!/usr/bin/env bash
# Runs a command with JAVA_HOME and PATH set to a JDK 25 whose processes have another C library than this machine. For x86-64.
#
# usage: build/with-libc.sh musl|glibc-2.28 COMMAND ...      for example: build/with-libc.sh musl java -jar app.jar
#
# The JDK is conda-forge's, and gets the loader of Debian's musl or of conda-forge's glibc 2.28. It is made once, in the cache.
# That is close to Alpine, but not the same: this JVM was compiled for glibc.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

fail() {
	echo "$*" >&2
	exit 1
}

# The JDK gets what musl lacks under other names: X_strdup for __strdup. So JNA and the engine can't find these functions, and
# fail as they would on Alpine.
add_glibc_functions() {
	local names name
	musl-gcc -fPIC -fno-builtin -c -o functions.o "$here/jvm-on-musl.c"
	names=$(nm --defined-only --extern-only --format=just-symbols functions.o)
	for name in $names; do
		objcopy --redefine-sym "$name=X${name:1}" functions.o
	done
	musl-gcc -shared -o lib/libjvm-on-musl.so functions.o
	# Some libraries ask for glibc's loader by its name.
	ln -s libjvm-on-musl.so lib/ld-linux-x86-64.so.2
	find lib -type f \( -path 'lib/jvm/*.so' -o -name 'libstdc++.so.*' -o -name 'libgcc_s.so.*' \) -print0 |
		NAMES=${names//$'\n'/|} xargs -0 perl -0777 -i -pe 's/\0(?=(?:$ENV{NAMES})\0)./\0X/g'
}

# use_loader LOADER DIRECTORY [LIBRARY]: the directory is searched first, and the library is always loaded
use_loader() {
	local program
	for program in lib/jvm/bin/*; do
		patchelf --set-interpreter "$1" "$program"
		patchelf --force-rpath --set-rpath "$2:$PWD/lib:$PWD/lib/jvm/lib" "$program"
		[ -z "${3:-}" ] || patchelf --add-needed "$3" "$program"
	done
}

make_jdk() (
	packages=(openjdk=25.0.2 libzlib libstdcxx=16 libgcc=16)
	command -v micromamba >/dev/null || fail "Put micromamba on the path."
	command -v patchelf >/dev/null || fail "Install the package patchelf."
	[ "$libc" != musl ] || command -v musl-gcc >/dev/null || fail "Install the package musl-tools."
	[ "$libc" = musl ] || packages+=(sysroot_linux-64=2.28)
	rm -rf "$prefix"
	micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge --no-deps --always-copy "${packages[@]}"
	cd "$prefix"
	if [ "$libc" = musl ]; then
		add_glibc_functions
		use_loader /lib/ld-musl-x86_64.so.1 "$prefix/lib/jvm/lib/server" libjvm-on-musl.so
	else
		glibc=$prefix/x86_64-conda-linux-gnu/sysroot/lib64
		use_loader "$glibc/ld-2.28.so" "$glibc"
	fi
	lib/jvm/bin/java -version
	touch complete
)

[[ $# -ge 2 && $1 =~ ^(musl|glibc-2\.28)$ ]] || fail "usage: $0 musl|glibc-2.28 COMMAND ..."
[ "$(uname -sm)" = "Linux x86_64" ] || fail "This needs Linux on x86-64, and this is $(uname -sm)."
libc=$1
shift
prefix=$HOME/.cache/dqlite4j/jdk-$libc-$(cat "$here/with-libc.sh" "$here/jvm-on-musl.c" | sha256sum | cut -c 1-12)
mkdir -p "$(dirname "$prefix")"
{
	flock -w 1800 9 || fail "Another process has been making $prefix for half an hour. End it."
	[ -f "$prefix/complete" ] || make_jdk >&2
} 9>"$prefix.lock"
DQLITE_TEST_LIBC=$libc JAVA_HOME=$prefix/lib/jvm PATH=$prefix/lib/jvm/bin:$PATH exec "$@"
