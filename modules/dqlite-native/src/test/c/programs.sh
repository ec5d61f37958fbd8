# Compiles programs from our tests and the files that they test. run-tests.sh and fuzz.sh set $tests, $directory and $cache first.
here=$(cd "$tests/../../build" && pwd)
. "$tests/../own-work.sh"

# The sanitizers of Debian 12 can't cope with the random addresses of newer kernels.
fixed_addresses=
! setarch -R true 2>/dev/null || fixed_addresses='setarch -R'

# The linker drops the functions in them that would need a node.
tested_files() {
	printf '%s\n' "$own_code"/base/*.c "$own_code"/storage/*.c "$own_code"/rows/*.c "$own_code"/hooks/commits/page_changes.c \
		"$own_code"/hooks/commits/receipts.c "$own_code"/hooks/log/large_buffers.c "$own_code"/hooks/log/old_entries.c
	# libuv calls it
	echo "$own_code/hooks/clients/tls_link.c"
	printf "$work/dqlite/src/%s.c\n" command lib/sm tracing raft/byte raft/entry raft/heap raft/log raft/uv_encoding raft/uv_os
}

lay_out_sources() {
	take_from_cache
	unpack dqlite "$work/dqlite"
	edit "$work/dqlite"
	rm -r "$work/dqlite/src/dqlite4j"
	ln -s "$own_code" "$work/dqlite/src/dqlite4j"
	echo '#define DQLITE_VERSION_BUILD_TAG "tests"' >"$work/tag.h"
	ln -s "$tests" "$work/tests"
	$has_pinned_compiler || warnings=
}

# compile FOLDER COMPILER FLAG…: compiles the files on the standard input into $work/FOLDER, on all cores
# shellcheck disable=SC2046
compile() (
	mkdir -p "$work/$1"
	cd "$work/$1"
	shift
	# Files in different folders have the same name.
	awk -F / '{ print; print "-o" $(NF - 1) "-" $NF ".o" }' | tr '\n' '\0' | xargs -0 -n 2 -P "$(nproc)" "$@" \
		-c -std=gnu17 -g -O1 -pipe -fno-strict-aliasing -fno-omit-frame-pointer -ffunction-sections -fdata-sections \
		-D_GNU_SOURCE -U_FORTIFY_SOURCE -DCHECKED_BUILD $(engine_flags ..) -I../tests
)

# link_program FOLDER COMPILER FLAG…: makes $work/FOLDER/program
# shellcheck disable=SC2046
link_program() (
	cd "$work/$1"
	shift
	"$@" -o program ./*.o ../libraries/"$own"/*/*.o -Wl,--gc-sections -lm -lpthread -ldl
)

# Prints the flags that send the calls of the system to faults.c.
wrapped_calls() {
	sed -n 's/^[a-z].*__wrap_\([a-z_]*\)(.*/-Wl,--wrap=\1/p' "$tests/support/faults.c"
}
