# Links the engine so that it runs with an old C library, whichever one this machine has, and checks what it needs.

link_hardening="-Wl,-z,relro -Wl,-z,now -Wl,-z,noexecstack"

glibc_parts="libc.so.6 libm.so.6 libpthread.so.0 libdl.so.2"

# link_as FILE ARGUMENT…
# shellcheck disable=SC2086
link_as() {
	file=$1
	shift
	echo '{ global: dqlite_*; local: *; };' >exports
	cc_with_flags -shared $link_hardening -Wl,-soname,libdqlite4j.so -Wl,--version-script=exports -Wl,-z,defs \
		-o "$file" dqlite-*/*.o ../../libraries/"$platform"/*/*.o "$@"
}

# link_with LIBRARY…: links the engine without its debug symbols, and once more with them, under the same build ID
link_with() {
	if [ "$kind" = sanitized ]; then
		link_as libdqlite.so.0 "$@"
	else
		link_as libdqlite.so.0 -Wl,--strip-debug -Wl,--build-id=sha1 "$@" &&
			link_as libdqlite.so.0.debug "-Wl,--build-id=0x$(readelf --notes libdqlite.so.0 | sed -n 's/.*Build ID: //p')" "$@"
	fi
}

# Fails, and names the function, if the engine calls one that $oldest_glibc lacks.
link_with_old_glibc() {
	set --
	for part in $glibc_parts; do
		set -- "$@" "$("$platform-cc" -print-file-name="$part")"
	done
	perl "$here/old-glibc/stubs.pl" "$oldest_glibc" "$@" || return 1
	for part in $glibc_parts; do
		"$platform-cc" -shared -nostdlib -Wl,-soname,"$part" -Wl,--version-script="$part.map" -o "$part" "$part.s" || return 1
	done
	case $platform in
		x86_64) loader=ld-linux-x86-64.so.2 ;;
		aarch64) loader=ld-linux-aarch64.so.1 ;;
	esac
	# libpthread comes before libc, whose functions of the same names it replaces in an old glibc.
	cc_with_flags -g0 -c "$here/old-glibc/renamed.c" &&
		link_with -nodefaultlibs renamed.o -lc_nonshared -lgcc libpthread.so.0 libdl.so.2 libm.so.6 libc.so.6 \
			"$("$platform-cc" -print-file-name=$loader)"
}

# Prints the oldest C library with which the linked engine runs. The symbols of musl have no versions.
needed_c_library() {
	versions=$(readelf --wide --version-info libdqlite.so.0)
	versions=$(echo "$versions" | sed -n 's/.*Name: GLIBC_ABI_DT_RELR.*/2.36/p; s/.*Name: GLIBC_\([0-9][0-9.]*\).*/\1/p')
	if [ -z "$versions" ]; then
		echo "musl $oldest_musl"
	else
		echo "glibc $(printf '%s\n' "$versions" "$oldest_glibc" | sort -V | tail -n 1)"
	fi
}

# Writes libdqlite.so.0, libdqlite.so.0.debug and needs.txt beside the objects of $platform.
link_engine() {
	cd "$work/objects/$platform"
	if [ "$platform" = aarch64-musl ]; then
		# The compiler's own library was made for glibc, and asks by this name which atomic instructions the processor has.
		printf '#include <sys/auxv.h>\nunsigned long __getauxval(unsigned long type) { return getauxval(type); }\n' >auxv.c
		link_with -g0 auxv.c -lm -lpthread -ldl
	elif [ "$kind" = sanitized ] || [ "$platform" = x86_64-musl ]; then
		link_with -lm -lpthread -ldl
	elif ! link_with_old_glibc; then
		! $has_pinned_compiler || fail "The engine may only call functions of glibc $oldest_glibc."
		# Headers that are newer than renamed.c still give an engine for this machine, and the build ends with a warning.
		link_with -lm -lpthread -ldl
	fi
	# A linker that finds no shared C library silently copies the static one in, and the engine then crashes the JVM.
	readelf --dynamic libdqlite.so.0 | grep -q 'NEEDED.*\[libc\.' || fail "The compiler for $platform has no shared C library."
	needed_c_library >needs.txt
}
