# The map from paths to what tests them, for .ci/run and build/test-change.sh. For bash, in the root of the project.
# CiSelectionTests has examples.

driver=modules/dqlite-jdbc/src/main/java/io/github/dqlite4j

# map PATH: sets two variables. The first pattern that matches counts.
#
#   input    which jobs of .ci/run can be affected, as one of these or several with commas:
#              all           every job
#              code MODULE   the jobs of that module, and of all modules that use it
#              tests MODULE  the jobs of that module
#              page NAME     the jobs of the modules whose tests name it
#              job NAME      that job
#   subject  which tests build/test-change.sh runs, as its function tests_of says
map() {
	local module=${1%%/src/*}
	case $1 in
		build/sample-check.sh) input='job readme' subject=everything ;;
		build/tutorial-check.sh) input='job tutorial' subject=everything ;;
		build/* | .ci/* | .mvn/* | modules/dqlite-bom/* | tests/dqlite-test-support/*) input=all subject=everything ;;
		# these two modules have no tests of their own
		dqlite-spring-boot-starter/*) input=all subject='module sample-app' ;;
		modules/dqlite-development-node/pom.xml) input=all subject=development-node ;;
		*/pom.xml) input=all subject="module ${1%/*}" ;;
		docs/tutorial.md) input='job tutorial,page tutorial.md' subject='manual tutorial.md' ;;
		docs/upgrading/*) input='page upgrading' subject="manual upgrading" ;;
		docs/* | README.md | CONTRIBUTING.md | SECURITY.md) input="page ${1##*/}" subject="manual ${1##*/}" ;;
		deploy/*) input='page deploy' subject='page deploy' ;;
		*/src/*) map_source "$1" ;;
		*) input=all subject=everything ;;
	esac
}

map_source() {
	case $1 in
		# other modules use these tests as a library
		tests/dqlite-integration-tests/*) input="code $module" ;;
		*/src/test/*) input="tests $module" ;;
		*) input="code $module" ;;
	esac
	case $1 in
		*/src/test/java/*/Abstract*) subject="module $module" ;;
		*/src/test/java/*Tests.java) subject="class $1" ;;
		*/src/test/record/* | modules/dqlite-sql/src/main/*) subject=sql ;;
		$driver/jdbc/internal/execution/* | $driver/jdbc/internal/transaction/*) subject=transactions ;;
		$driver/jdbc/internal/session/* | $driver/jdbc/internal/replay/*) subject=transactions ;;
		$driver/jdbc/*/*) subject=sql ;;
		$driver/jdbc/*) subject=jdbc ;;
		modules/dqlite-jdbc/src/main/*) subject=client ;;
		modules/dqlite-native/src/build/*) subject=engine ;;
		modules/dqlite-node/src/main/*) subject=node ;;
		modules/dqlite-development-node/*) subject=development-node ;;
		*) subject="module $module" ;;
	esac
	[ -e "$module/pom.xml" ] || input=all subject=everything
}

# Prints a line with a source of a test and the NAME of a page for each path in it, such as "docs/tool.md" or "deploy".
readers_of_pages() {
	{ git grep --untracked -IoE '["/]([A-Za-z0-9-]+\.md|upgrading|deploy)["/]' -- '*/src/test/*.java' || :; } |
		sed -E 's/:.(.*).$/ \1/' | uniq
}

# artifacts_of JOB: prints the modules whose tests or jars it runs
artifacts_of() {
	case $1 in
		integration | sanitized-tests | upgrade | development-node | alone) echo dqlite-integration-tests ;;
		engine-suite) echo dqlite-native ;;
		boot-4.0) echo dqlite-{hibernate,flyway,liquibase,spring-boot-autoconfigure} reactive-tests ;;
		driver) echo dqlite-jdbc ;;
		sanitized-chaos | statements) echo chaos ;;
		autoconfigure) echo dqlite-spring-boot-autoconfigure ;;
		readme | sample | browser | alerts) echo sample-app ;;
		postgresql) echo oracle-tests ;;
		s3) echo dqlite-{s3,tool,spring-boot-autoconfigure} ;;
		musl) echo dqlite-{tool,node,integration-tests} ;;
		old-glibc) echo dqlite-tool ;;
		benchmarks) echo benchmarks dqlite-tool ;;
		tutorial) echo dqlite-{spring-boot-starter,versions,tool} ;;
		api-calls) echo "${!module_of[@]}" ;;
		# the others are named after their module
		*) [ -n "${module_of[$1]:-}" ] && echo "$1" || echo "dqlite-$1" ;;
	esac
}
