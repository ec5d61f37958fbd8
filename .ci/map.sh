# The map from paths to what tests them, for .ci/run and build/test-change.sh. For bash, in the root of the project.
# CiSelectionTests has examples.

driver=modules/dqlite-jdbc/src/main/java/io/github/dqlite4j

# The packages of the integration tests that the jobs integration-sql and integration-engine run. The job integration has the others.
sql_packages='alter|definitions|functions|jdbc|roundtrip|sequence|types|versioned'
engine_packages='engine|fixtures|guard'

# map PATH: sets two variables. The first pattern that matches counts.
#
#   affected  the jobs of .ci/run that are about this path, or "all". Others may use it too, but only --all runs those for it.
#   subject   which tests build/test-change.sh runs, as its function tests_of says
#
# Call read_pages first.
map() {
	local module=${1%%/src/*}
	case $1 in
		build/sample-check.sh) affected=readme subject=everything ;;
		build/tutorial-check.sh) affected=tutorial subject=everything ;;
		build/with-s3.sh) affected=s3 subject=everything ;;
		build/with-libc.sh | build/jvm-on-musl.c) affected='musl old-glibc' subject=everything ;;
		build/previous-release.sh | build/release-cache.sh) affected=upgrade subject=everything ;;
		build/run-postgresql.sh) affected='postgresql tool' subject=everything ;;
		.ci/run | build/jobs.sh | build/local-repository.sh | build/prepare.bsh | build/test-jvm/*) affected=all subject=everything ;;
		build/* | .ci/*) affected=compatibility-tests subject='module tests/compatibility-tests' ;;
		.github/*) affected=workflows subject=nothing ;;
		.mvn/* | modules/dqlite-bom/* | tests/dqlite-test-support/*) affected=all subject=everything ;;
		docs/upgrading/*) affected=${readers[upgrading]:-} subject='manual upgrading' ;;
		docs/* | README.md | CHANGELOG.md | CONTRIBUTING.md | SECURITY.md)
			affected=${readers[${1##*/}]:-} subject="manual ${1##*/}"
			[ "$1" != docs/tutorial.md ] || affected+=' tutorial'
			[ "$1" != docs/api.md ] || affected+=' api-calls'
			;;
		deploy/*) affected="${readers[deploy]:-} alerts" subject='page deploy' ;;
		*/src/test/*) map_test "$1" ;;
		*/src/*) map_source "$1" ;;
		*/pom.xml) module=${1%/*} && map_source "$1" ;;
		*) affected=all subject=everything ;;
	esac
	[[ $1 != */src/*.java ]] || affected+=' api-calls'
	[[ $1 != */src/* ]] || [ -e "$module/pom.xml" ] || affected=all subject=everything
}

map_source() {
	case $1 in
		modules/dqlite-sql/*) subject=sql ;;
		$driver/jdbc/internal/execution/* | $driver/jdbc/internal/transaction/*) subject=transactions ;;
		$driver/jdbc/internal/session/* | $driver/jdbc/internal/replay/*) subject=transactions ;;
		$driver/jdbc/*/*) subject=sql ;;
		$driver/jdbc/*) subject=jdbc ;;
		modules/dqlite-jdbc/*) subject=client ;;
		modules/dqlite-native/*) subject=engine ;;
		modules/dqlite-node/*) subject=node ;;
		modules/dqlite-spring/*) subject=spring ;;
		# these two modules have no tests of their own
		modules/dqlite-development-node/*) subject=development-node ;;
		dqlite-spring-boot-starter/*) subject='module sample-app' ;;
		*) subject="module $module" ;;
	esac
	own_job "$1"
	case $subject in
		sql) affected+=' integration-sql oracle-tests postgresql compatibility-tests versions hibernate flyway liquibase' ;;
		jdbc) affected+=' integration-sql development-node compatibility-tests r2dbc hibernate' ;;
		transactions | client) affected+=' integration integration-sql development-node alone r2dbc spring autoconfigure chaos upgrade' ;;
		engine)
			affected+=' integration integration-engine integration-sql alone node chaos upgrade'
			affected+=' engine-units engine-suite sqlite-suite sanitized-tests sanitized-chaos statements musl old-glibc'
			;;
		node) affected+=' integration integration-engine chaos upgrade tool s3' ;;
		development-node) affected+=' integration compatibility-tests' ;;
		spring) affected+=' autoconfigure boot-4.0 library-tests reactive-tests sample alerts tutorial' ;;
		*/dqlite-versions) affected+=' integration-sql postgresql upgrade tutorial' ;;
		*/dqlite-hibernate) affected+=' autoconfigure boot-4.0 oracle-tests' ;;
		*/dqlite-flyway) affected+=' spring autoconfigure boot-4.0' ;;
		*/dqlite-liquibase) affected+=' spring boot-4.0 library-tests' ;;
		*/dqlite-r2dbc) affected+=' reactive-tests' ;;
		*/dqlite-tool) affected+=' tutorial' ;;
		*-autoconfigure) affected+=' boot-4.0 library-tests reactive-tests sample alerts tutorial' ;;
		*sample-app) affected+=' browser alerts readme tutorial' ;;
		*/oracle) affected+=' postgresql' ;;
		*/chaos) affected+=' sanitized-chaos statements' ;;
		*/dqlite-integration-tests) affected=all ;;
	esac
	# The unedited engine runs all of the driver, but of our engine it has only the sources and the scripts that compile them.
	case $1 in
		modules/dqlite-native/src/build/*edits/*) ;;
		modules/dqlite-native/src/build/* | modules/dqlite-sql/* | modules/dqlite-jdbc/*) affected+=' unedited-engine' ;;
		modules/dqlite-hibernate/* | modules/dqlite-flyway/* | tests/library-tests/*) affected+=' unedited-engine' ;;
		modules/dqlite-spring/* | dqlite-spring-boot-autoconfigure/*) affected+=' unedited-engine' ;;
	esac
}

# A test belongs to the job of its module or package, and to those that run it in another way.
map_test() {
	case $1 in
		*/src/test/java/*/Abstract*) subject="module $module" ;;
		*/src/test/java/*Tests.java) subject="class $1" ;;
		*/src/test/record/*) subject=sql ;;
		*) subject="module $module" ;;
	esac
	own_job "$1"
	case $1 in
		*/dqlite-integration-tests/*/testing/*) affected=all ;;
		*/upgrade/*) affected+=' upgrade' ;;
		*/unedited/* | */db/unedited-*) affected=unedited-engine ;;
		*/LargeTransactionTests.java | */DelayedAcknowledgementTests.java | */ManyWritersTests.java | */FailoverHandshakeTests.java) affected+=' alone' ;;
		*/OtherLibcCheck.java) affected+=' musl old-glibc' ;;
		*/Archive*Tests.java) affected+=' s3' ;;
		modules/dqlite-native/src/test/suite/*) affected=engine-suite ;;
		modules/dqlite-native/src/test/sqlite-suite/*) affected=sqlite-suite ;;
		modules/dqlite-native/src/test/c/*) affected=engine-units ;;
		modules/dqlite-native/src/test/own-work.sh) affected='engine-units engine-suite sqlite-suite unedited-engine' ;;
		tests/oracle/*) affected+=' postgresql' ;;
		sample-app/*) affected+=' browser alerts' ;;
	esac
}

# own_job PATH: sets "affected" to the job that runs the slow tests of its module, or of its package
own_job() {
	local module=${1%%/src/*}
	module=${module%/pom.xml}
	case $module in
		*/dqlite-integration-tests)
			affected=integration
			[[ ! $1 =~ /test/(record|resources|java/.*/($sql_packages))/ ]] || affected=integration-sql
			[[ ! $1 =~ /test/java/.*/($engine_packages)/ ]] || affected=integration-engine
			;;
		*/dqlite-jdbc) affected=driver ;;
		*/oracle) affected=oracle-tests ;;
		*-autoconfigure) affected=autoconfigure ;;
		sample-app | *-starter) affected=sample ;;
		*) affected=${module##*/} && affected=${affected#dqlite-} ;;
	esac
}

# Prints a line with a source of a test and the NAME of a page for each path in it, such as "docs/tool.md" or "deploy".
readers_of_pages() {
	{ git grep --untracked -IoE '["/]([A-Za-z0-9-]+\.md|upgrading|deploy)["/]' -- '*/src/test/*.java' || :; } |
		sed -E 's/:.(.*).$/ \1/' | uniq
}

# Finds the jobs whose tests name each page.
read_pages() {
	local reader page affected
	declare -gA readers=()
	while read -r reader page; do
		own_job "$reader"
		readers[$page]+=" $affected"
	done < <(readers_of_pages)
}
