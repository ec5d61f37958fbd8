# link_other_artifacts DIRECTORY: makes a local repository of Maven with all that the user's has, except for our artifacts
link_other_artifacts() {
	for level in "" /io /io/github; do
		mkdir -p "$1$level"
		for entry in "$HOME/.m2/repository$level"/*; do
			case $level/${entry##*/} in
				/io | /io/github | /io/github/dqlite4j) ;;
				*) [ ! -e "$entry" ] || ln -s "$entry" "$1$level" ;;
			esac
		done
	done
}
