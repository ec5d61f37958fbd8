# A platform is an architecture with a C library: x86_64 and aarch64 have glibc, x86_64-musl and aarch64-musl have musl.

all_platforms="x86_64 x86_64-musl aarch64 aarch64-musl"
oldest_glibc=2.28
# the first one with qsort_r
oldest_musl=1.2.3

# Sets $own and $other, the two architectures. Fails where the engine can't be built.
find_architectures() {
	[ "$(uname -s)" = Linux ] && getconf GNU_LIBC_VERSION >/dev/null 2>&1 || return 1
	case $(uname -m) in
		x86_64) own=x86_64 other=aarch64 ;;
		aarch64) own=aarch64 other=x86_64 ;;
		*) return 1 ;;
	esac
}

debian_name_of() {
	echo "$1" | sed 's/x86_64/amd64/; s/aarch64/arm64/'
}

# The name of a platform in the jar
folder_of() {
	echo "linux-$1" | tr _ -
}

# The name of a platform in messages
title_of() {
	echo "$1" | sed '/-musl/!s/$/ with glibc/; s/-musl/ with musl (Alpine)/; s/x86_64/x86-64/; s/aarch64/ARM64/'
}

# The oldest C library that a release supports on a platform
supported_on() {
	case $1 in
		*-musl) echo "musl $oldest_musl" ;;
		*) echo "glibc $oldest_glibc" ;;
	esac
}
