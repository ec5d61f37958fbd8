# Finds the compilers and other tools. On Debian they are unpacked into the cache, elsewhere the installed ones are used.

# Its C library is the oldest one with which the engine runs.
tools_release=bookworm

# Sets $own and $other, the two architectures. Fails where the engine does not run.
find_architectures() {
	[ "$(uname -s)" = Linux ] && getconf GNU_LIBC_VERSION >/dev/null 2>&1 || return 1
	case $(uname -m) in
		x86_64) own=x86_64 other=aarch64 other_in_debian=arm64 ;;
		aarch64) own=aarch64 other=x86_64 other_in_debian=amd64 ;;
		*) return 1 ;;
	esac
}

# wrap NAME COMMAND: writes $tools/bin/NAME, which runs an unpacked program with its libraries
wrap() {
	cat >"$tools/bin/$1" <<END
#!/bin/sh
root="\$(cd "\$(dirname "\$0")/.." && pwd)/root"
export PATH="\$root/usr/bin:\$PATH" LD_LIBRARY_PATH="\$root/libraries"
exec $2 "\$@"
END
	chmod +x "$tools/bin/$1"
}

unpack_debian_tools() {
	debian_packages "$tools_release" "$work/packages" make patch xz-utils gcc-12 libc6-dev \
		"gcc-12-$(echo "$other" | tr _ -)-linux-gnu" "libc6-dev-$other_in_debian-cross" || return 1
	tools="$work/tools"
	root="$tools/root"
	mkdir -p "$tools/bin" "$root/libraries"
	for package in "$work"/packages/*.deb; do
		dpkg-deb -x "$package" "$root" || return 1
	done
	# Links and the linker's script name files of the machine that they would be installed on.
	find "$root" -lname '/*' | while read -r link; do
		ln -sfnr "$root$(readlink "$link")" "$link"
	done
	sed -i 's#/usr/[a-z0-9_]*-linux-gnu/lib/##g' "$root/usr/$other-linux-gnu/lib/libc.so"
	# The programs run with the C library of this machine, because no other one fits its loader.
	dpkg-deb -c "$work"/packages/libc6_*.deb >"$work/libc6.txt"
	for library in "$root/lib/$own-linux-gnu"/*.so* "$root/usr/lib/$own-linux-gnu"/*.so*; do
		grep -qF "/${library##*/}" "$work/libc6.txt" || ln -sf "..${library#"$root"}" "$root/libraries/"
	done
	for tool in ar ld make patch xz; do
		wrap "$tool" "\"\$root/usr/bin/$tool\""
	done
	cross="\"\$root/usr/$other-linux-gnu\""
	wrap "$own-cc" "$own-linux-gnu-gcc-12 --sysroot=\"\$root\""
	wrap "$other-cc" "$other-linux-gnu-gcc-12 -B$cross/lib/ -L$cross/lib -isystem $cross/include"
	can_link "$tools/bin/$own-cc" && can_link "$tools/bin/$other-cc" && mv "$tools" "$1"
}

can_link() {
	printf '#include <linux/aio_abi.h>\n#include <math.h>\nint main(void) { return 0; }\n' >"$work/probe.c"
	"$@" -o "$work/probe" "$work/probe.c" -lm
}

# use_installed ARCHITECTURE COMMAND
use_installed() {
	# shellcheck disable=SC2086
	can_link $2 2>/dev/null || return 0
	printf '#!/bin/sh\nexec %s "$@"\n' "$2" >"$tools/bin/$1-cc"
	chmod +x "$tools/bin/$1-cc"
}

# Puts the tools on the PATH, each compiler as ARCHITECTURE-cc. Calls "missing" if one is not there.
find_tools() {
	mirror=$(debian_mirror)
	unpacked="$cache/tools-$(digest <"$here/tools.sh" | cut -c 1-12)"
	note=
	if [ -z "${CC:-}" ] && { [ -d "$unpacked" ] || unpack_debian_tools "$unpacked" >"$work/tools.log" 2>&1; }; then
		tools=$unpacked
	else
		if [ -s "$work/tools.log" ]; then
			note=" Debian's compilers could not be fetched: $(tail -n 1 "$work/tools.log")"
			warn "The installed compiler is used.$note"
		fi
		tools="$work/installed"
		mkdir -p "$tools/bin"
		use_installed "$own" "${CC:-cc}"
		use_installed "$other" "$other-linux-gnu-gcc"
	fi
	PATH="$tools/bin:$PATH"

	lacking=
	has "$own-cc" || lacking=", a C compiler (${CC:-cc}) with the headers of the C library and of Linux"
	for tool in make patch perl tar gzip xz find xargs; do
		has "$tool" || lacking="$lacking, $tool"
	done
	[ -z "$lacking" ] || missing "This machine lacks${lacking#,}.$note" \
		"On Ubuntu and Debian, run: apt-get install gcc libc6-dev make patch xz-utils curl." \
		"On Fedora, run: dnf install gcc make patch perl-interpreter xz tar findutils."
}
