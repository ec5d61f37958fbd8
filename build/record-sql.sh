#!/usr/bin/env bash
# Adds the statements of a release's tests that its driver accepts to its record, for ReleasedSqlTests. The release runs with today's
# engine and libraries, so only its Java is compiled. An interrupted run continues from what is in target/released-sql.
# The module "scripts" stands for all .sql files of the release. LATER names another recorded release, which may also be an earlier
# one. Test classes that are the same in both don't run again, unless their cases are in files.
#
# usage: mvn package dependency:build-classpath -DskipTests -Dmdep.outputFile=target/cp.txt
#        [LATER=COMMIT] build/record-sql.sh COMMIT [MODULE ...]
set -euo pipefail
cd "$(dirname "$0")/.."
commit=${1:?usage: build/record-sql.sh COMMIT [MODULE ...]}
root=$PWD work=$PWD/target/released-sql/$commit recorder=$PWD/tests/compatibility-tests
[ -e "$recorder/target/cp.txt" ] || { echo "First run the Maven command at the top of $0." >&2; exit 2; }
engine=$root/modules/dqlite-native/target/classes
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx1g)
products=(dqlite-{sql,jdbc,node,development-node,versions,hibernate,flyway,liquibase,r2dbc,s3,spring,spring-boot-autoconfigure,test-support})
tested=(scripts dqlite-{integration-tests,flyway,liquibase,hibernate,versions,r2dbc,tool,spring-boot-autoconfigure})
tested+=(oracle {library,reactive}-tests sample-app)
[ $# = 1 ] || tested=("${@:2}")
oracle=ReplayRecordTests
git cat-file -e "$commit:tests/oracle/src/test/record" 2>/dev/null || oracle=ReplayTests
# Tests of nodes, networks and load, random tests, and those that repeat the statements of others
left_out='.*\.(development|engine|failover|fixtures|guard|internal|lane|node|roundtrip|testing|tls|transaction|upgrade|versioned)\..*'
left_out+='|.*(Backup|BufferedResult|Capacity|Cluster|Concurrent|Delayed|EndedTransaction|Idle|Interrupted|LockTests|LongChain|Overload).*'
left_out+='|.*(Property|Random|Reader|(?<!Replay)Record|Reflective|Renaming|Resource|ResultBatches|RewrittenBatch|SmallMessages|SpelledKeyBatch|StatementEnd).*|.*\.oracle\.(?!'$oracle').*'
# Tests that start other processes, whose calls can't be captured, and tests without SQL
left_out+='|.*\.(architecture|cluster|instances|launcher)\..*|.*\.autoconfigure\.(?!(data|guide|jdbc|jpa|versions)\.).*'
left_out+='|.*\.tool\.(?!.*(Check|Dump|SavedFiles|SqlCommand)).*|.*\.sample\.(?!.*(Api|Team)).*|.*(Cancellation|Leader|OwnJvm).*'
if [ -n "${LATER:-}" ]; then
	unchanged=$({ git ls-tree -r "$commit" && git ls-tree -r "$LATER"; } | grep -Ev '/oracle/|/(AlterTable|Answer|DefinitionScript)Tests' |
		sed -En 's,.* (\w+)\t.*/java/(.*Tests)\.java$,\1 \2,p' | sort | uniq -d | cut -d ' ' -f 2 | tr / . | paste -sd '|')
	left_out+="|($unchanged)(\\$.*)?"
fi

# paths BASE PATH MODULE ...: prints those paths of the modules that exist
paths() {
	local module path
	for module in "${@:3}"; do
		for path in "$1"/{.,modules,tests}/"$module/$2"; do
			[ ! -e "$path" ] || echo "$path"
		done
	done
}

# libraries MODULE ...: prints the class path of today's modules, without our own jars
libraries() {
	paths "$root" target/cp.txt "$@" | xargs awk -v RS=: '!/\/dqlite-[^\/]*$/ && !seen[$0]++' | paste -sd :
}

# compile DIRECTORY CLASS_PATH: compiles the directories that the input names
compile() {
	mkdir -p "$1.part"
	xargs -I {} find {} -name '*.java' ! -name package-info.java >"$1.txt"
	[ ! -e "$1" ] || return 0
	javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -encoding UTF-8 -parameters -proc:none -nowarn -d "$1.part" -cp "$2" "@$1.txt"
	mv "$1.part" "$1"
}

compile_release() {
	mkdir -p "$work/generated"
	git archive "$commit" | tar -x -C "$work"
	sed -i 's/${project.version}/0.1.0/' "$(paths "$work" src/main/resources/io/github/dqlite4j/jdbc/driver.properties dqlite-jdbc)"
	paths "$work" src/build/JdbcAdapters.java dqlite-jdbc | xargs -I {} "${java[@]}" {} "$work/generated"
	{ echo "$work/generated" && paths "$work" src/main/java "${products[@]}"; } | compile "$work/classes" "$(libraries "${products[@]}")"
	echo "$commit" | install -D /dev/stdin "$work/classes/io/github/dqlite4j/client/internal/commit.txt"
}

# capture MODULE: runs its tests, and writes their statements
capture() (
	cd "$(paths "$work" . "$1")"
	path=$release:$engine:$(libraries "$1"):$tools
	# Boot would configure the libraries that the module has got since
	for library in 'spring-boot.*liquibase' 'spring.*r2dbc' 'modulith.*jdbc' jobrunr; do
		grep -q "$library" pom.xml || path=$(tr : '\n' <<<"$path" | grep -v "$library.*\.jar$" | paste -sd :)
	done
	echo src | compile target/test-classes "$path:$(paths "$work" src/test/java dqlite-integration-tests)"
	JAVA_TOOL_OPTIONS=-Ddqlite.library.path=$engine/io/github/dqlite4j/native/linux-$(uname -m | tr _ -)/libdqlite.so.0 \
		"${java[@]}" -Dliquibase.analytics.enabled=false -Djdk.attach.allowAttachSelf \
		-cp "$PWD/target/test-classes:$PWD/src/test/resources:$PWD/src/main/resources:$path:$recorder/target/test-classes" \
		io.github.dqlite4j.compatibility.sql.CaptureMain target/test-classes "$left_out" "$work/$1.gz" >"$work/$1.log" 2>&1 ||
		{ echo "The tests have not run. See $work/$1.log." >&2; exit 1; }
	echo "$1: $(grep -a '^Captured' "$work/$1.log")"
)

# Makes a step of each file. The migrations of a directory share a database.
capture_scripts() {
	git ls-tree -r --name-only "$commit" | grep '\.sql$' | sort -V | (cd "$work" && xargs perl -0777 -ne '
		$name = $ARGV =~ s,/V\d[^/]*$,,r;
		print "#\t$name\t\n" unless $seen{$name}++;
		s/\\/\\\\/g; s/\t/\\t/g; s/\r/\\r/g; s/\n/\\n/g;
		print "PLAIN\t$_\n"') | gzip >"$work/scripts.gz"
}

[ -e "$work/classes" ] || compile_release
release=$work/classes:$(paths "$work" src/main/resources "${products[@]}" | paste -sd :)
tools=$(libraries compatibility-tests | tr : '\n' | grep -E 'byte-buddy|junit-platform-launcher' | paste -sd :)
records=$recorder/src/test/resources/released
capture_scripts
for module in "${tested[@]}"; do
	[ "$module" = scripts ] || [ -n "$(paths "$work" . "$module")" ] || continue
	[ ! -e "$work/$module.accepted" ] || continue
	[ -e "$work/$module.gz" ] || capture "$module"
	"${java[@]}" -cp "$recorder/target/test-classes:$(cat "$recorder/target/cp.txt")" \
		-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=WARN \
		io.github.dqlite4j.compatibility.sql.AcceptanceMain "$release" "$work/$module.accepted" "$work/$module.gz" "$records"/sql-*.gz
	touch "$records/sql-$commit.gz"
	zcat -f "$records/sql-$commit.gz" "$work/$module.accepted" | gzip -9n >"$work/record.gz"
	mv "$work/record.gz" "$records/sql-$commit.gz"
done
