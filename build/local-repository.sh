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

# add_built_artifacts DIRECTORY: adds what this work tree has packaged, as mvn install would after running every plugin again.
# These are copies, because Maven rejects a link to a file in another place.
add_built_artifacts() {
	version=$(project_version)
	for module in . $(modules); do
		artifact=$(artifact_in "$module")
		place=$1/io/github/dqlite4j/$artifact/$version
		mkdir -p "$place"
		cp "$module/pom.xml" "$place/$artifact-$version.pom"
		for jar in "$module/target/$artifact-$version"*.jar; do
			[ ! -e "$jar" ] || cp -p "$jar" "$place"
		done
	done
}

# Prints the directories of all modules.
modules() {
	sed -n 's|.*<module>\(.*\)</module>|\1|p' pom.xml
}

# artifact_in DIRECTORY: prints the name of the module there
artifact_in() {
	sed -n 's|^	<artifactId>\(.*\)</artifactId>|\1|p' "$1/pom.xml"
}

# Prints the version of the project in the current directory.
project_version() {
	sed -n 's|^	<version>\(.*\)</version>|\1|p' pom.xml
}
