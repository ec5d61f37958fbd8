# Finds the compilers and other tools. On Debian they are unpacked into the cache, elsewhere the installed ones are used.

# Only this release is pinned, not its packages. Its GCC 12 is "the pinned compiler", and its musl is the oldest one with which the engine runs.
tools_release=bookworm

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

unpack_packages() {
	for package in "$work"/packages/*.deb; do
		dpkg-deb -x "$package" "$root" || return 1
	done
	# Links name files of the machine that they would be installed on.
	find "$root" -lname '/*' | while read -r link; do
		ln -sfnr "$root$(readlink "$link")" "$link"
	done
}

# unpack_compiler PACKAGE…
unpack_compiler() {
	debian_packages "$tools_release" "$work/packages" "$@" && unpack_packages || return 1
	# The programs run with the C library of this machine, because no other one fits its loader.
	dpkg-deb -c "$work"/packages/libc6_*.deb >"$work/libc6.txt"
	for library in "$root/lib/$own-linux-gnu"/*.so* "$root/usr/lib/$own-linux-gnu"/*.so*; do
		grep -qF "/${library##*/}" "$work/libc6.txt" || ln -sf "..${library#"$root"}" "$root/libraries/"
	done
	wrap "$platform-bare-cc" "$platform-linux-gnu-gcc-12"
}

# unpack_debian_tools DIRECTORY: fetches what $platform needs, and no more
unpack_debian_tools() {
	tools="$work/tools-$platform"
	root="$tools/root"
	rm -rf "$work/packages" "$tools"
	mkdir -p "$tools/bin" "$root/libraries"
	case $platform in
		"$own")
			unpack_compiler make xz-utils gcc-12 libc6-dev || return 1
			for tool in ar ld make readelf xz; do
				wrap "$tool" "\"\$root/usr/bin/$tool\""
			done
			wrap "$own-cc" "$own-linux-gnu-gcc-12 --sysroot=\"\$root\""
			;;
		"$other")
			unpack_compiler "gcc-12-$(echo "$other" | tr _ -)-linux-gnu" "libc6-dev-$(debian_name_of "$other")-cross" || return 1
			sed -i 's#/usr/[a-z0-9_]*-linux-gnu/lib/##g' "$root/usr/$other-linux-gnu/lib/libc.so"
			cross="\"\$root/usr/$other-linux-gnu\""
			wrap "$other-cc" "$other-linux-gnu-gcc-12 -B$cross/lib/ -L$cross/lib -isystem $cross/include"
			;;
		*-musl)
			debian_packages_alone "$tools_release" "$(debian_name_of "${platform%-musl}")" "$work/packages" musl musl-dev &&
				unpack_packages && copy_linux_headers "$root/linux" || return 1
			# The packages count on /lib being /usr/lib.
			cp -R "$root/lib" "$root/usr"
			# These specs turn a compiler for glibc into one for musl.
			sed -E 's#/usr/(lib|include)/[^ ]*-linux-musl[^ ;}]*#%:getenv(MUSL_ROOT &)#g' \
				"$root/usr/lib/${platform%-musl}-linux-musl/musl-gcc.specs" >"$root/specs"
			wrap "$platform-cc" "env MUSL_ROOT=\"\$root\" ${platform%-musl}-bare-cc -specs \"\$root/specs\" -idirafter \"\$root/linux\""
			;;
	esac
	can_link "$tools/bin/$platform-cc" && mv "$tools" "$1"
}

# copy_linux_headers DIRECTORY: musl comes without them, so $platform gets those of the compiler for glibc
copy_linux_headers() {
	mkdir "$1"
	for folder in linux asm asm-generic; do
		headers=$(echo "#include <$folder/types.h>" | "${platform%-musl}-cc" -E - |
			sed -n "s#^. 1 \"\(.*/$folder\)/types.h\".*#\1#p" | head -n 1)
		[ -z "$headers" ] || cp -RL "$headers" "$1/$folder" || return 1
	done
}

can_link() {
	printf '#include <linux/aio_abi.h>\n#include <math.h>\nint main(void) { return 0; }\n' >"$work/probe.c"
	"$@" -o "$work/probe" "$work/probe.c" -lm
}

# Puts Debian's tools for $platform on the PATH. If they can't be fetched, it fails, and $note may say why.
use_pinned() {
	unpacked="$cache/tools-$platform-$(digest <"$here/tools.sh" | cut -c 1-12)"
	if [ ! -d "$unpacked" ]; then
		[ -n "$mirror" ] && has apt-get || return 1
		say "downloading Debian's C compiler for $(title_of "$platform") into $cache"
		if ! unpack_debian_tools "$unpacked" >"$work/tools.log" 2>&1; then
			[ ! -s "$work/tools.log" ] || note=" Debian's compiler could not be fetched: $(tail -n 1 "$work/tools.log")"
			return 1
		fi
	fi
	PATH="$unpacked/bin:$PATH"
}

# use_installed COMMAND: makes it the compiler for $platform, or fails
use_installed() {
	printf '#!/bin/sh\nexec %s "$@"\n' "$1" >"$work/candidate"
	chmod +x "$work/candidate"
	can_link "$work/candidate" 2>/dev/null && mv "$work/candidate" "$work/installed/bin/$platform-cc"
}

# find_compiler PLATFORM: puts a further compiler on the PATH as PLATFORM-cc, or fails
find_compiler() {
	! has "$1-cc" || return 0
	[ "$1" = "${1%-musl}" ] || find_compiler "${1%-musl}" || return 1
	platform=$1
	if $has_pinned_compiler; then
		use_pinned
	elif [ "$1" = "$other" ]; then
		use_installed "$other-linux-gnu-gcc"
	else
		compiler="${1%-musl}-linux-musl-gcc"
		[ "$1" != "$own-musl" ] || compiler=musl-gcc
		has "$compiler" && copy_linux_headers "$work/linux-$1" && use_installed "$compiler -idirafter \"$work/linux-$1\""
	fi
}

# Puts the tools for this machine's engine on the PATH, the compiler as $own-cc. Calls "missing" if one is not there.
find_tools() {
	mirror=$(debian_mirror)
	platform=$own note='' has_pinned_compiler=true
	if [ -n "${CC:-}" ] || ! use_pinned; then
		has_pinned_compiler=false
		[ -z "$note" ] || warn "The installed compiler is used.$note"
		mkdir -p "$work/installed/bin"
		PATH="$work/installed/bin:$PATH"
		use_installed "${CC:-cc}" || :
	fi

	lacking=
	has "$own-cc" || lacking=", a C compiler (${CC:-cc}) with the headers of the C library and of Linux"
	for tool in make perl readelf tar gzip xz find xargs; do
		has "$tool" || lacking="$lacking, $tool"
	done
	[ -z "$lacking" ] || missing "This machine lacks${lacking#,}.$note" \
		"On Ubuntu and Debian, run: apt-get install gcc libc6-dev make xz-utils curl." \
		"On Fedora, run: dnf install gcc make perl-interpreter xz tar findutils."
}
