# Writes compile_commands.json, from which an editor or clang-tidy learns how each file is compiled.

# keep_source DIRECTORY: saves the edited source and the headers, which a build from the cache would not have
keep_source() {
	mkdir -p "$1/dqlite" "$1/libraries"
	cp -R "$work/dqlite/src" "$work/dqlite/include" "$1/dqlite"
	cp -RL "$work/libraries/include" "$1/libraries"
	cp "$work/tag.h" "$1"
}

json_string() {
	printf '"%s"' "$(printf '%s' "$1" | sed 's/[\\"]/\\&/g')"
}

# write_compile_commands KEPT_SOURCE TARGET_DIRECTORY: lays out dqlite's files in TARGET/compiled-source. Ours are named where they are edited.
# shellcheck disable=SC2046,SC2086
write_compile_commands() (
	rm -rf "$2/compiled-source"
	cp -R "$1" "$2/compiled-source"
	cd "$2/compiled-source"
	files=$(engine_files dqlite)
	rm -r dqlite/src/dqlite4j
	ln -s "$own_code" dqlite/src/dqlite4j
	platform=$own
	directory=$(json_string "$PWD") ours=$(json_string "$own_code/") command=$(printf '"%s", ' cc $(compiler_flags) $(engine_flags .))
	strict=$(printf '"%s", ' $warnings) separator='['
	for file in $files; do
		case $file in
			dqlite4j/*) path="${ours%?}${file#*/}\"" flags=$strict ;;
			*) path="\"dqlite/src/$file\"" flags= ;;
		esac
		printf '%s\n{ "directory": %s, "file": %s, "arguments": [%s"-c", %s] }' "$separator" "$directory" "$path" "$command$flags" "$path"
		separator=,
	done >../compile_commands.json
	printf '\n]\n' >>../compile_commands.json
)
