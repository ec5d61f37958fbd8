# What the scripts that compile the engine for tests share. They are not beside the build, whose files name the cached engine.
# They set $here, $directory and $cache first.
kind=local
. "$here/common.sh"

missing() {
	fail "The engine can't be compiled. $*"
}

# Takes tools, sources and libraries from the cache as a build does.
take_from_cache() {
	find_tools_and_sources
	prepare_libraries
	build_libraries
	leave_cache
}

# Keeps the lock of the cache until leave_cache.
find_tools_and_sources() {
	find_architectures || missing "This needs Linux with glibc, on x86-64 or ARM64."
	mkdir -p "$directory"
	directory=$(cd "$directory" && pwd)
	[ -d "$directory/work" ] || [ -z "$(ls -A "$directory")" ] || fail "$directory has other files. Name an empty directory."
	enter_cache
	find_tools
	find_sources false
	platforms=$own
}

# Moves $work into $directory, so that other builds need not wait.
leave_cache() {
	rm -rf "$directory/work"
	mv "$work" "$directory/work"
	trap - EXIT
	exec 9>&-
	work="$directory/work"
	PATH="$work/installed/bin:$PATH"
}
