#!/bin/sh
# Writes the data that the tests open to show that later releases can read it. Only the jars of the release write.
#
# usage: build/write-fixtures.sh RELEASE CHECKOUT
#   RELEASE   the name of the release, which becomes the name of the fixtures' directory
#   CHECKOUT  a checkout of that release, after mvn package -DskipTests
set -eu
if [ $# -ne 2 ]; then
	echo "usage: build/write-fixtures.sh RELEASE CHECKOUT" >&2
	exit 2
fi
release=$1
checkout=$(cd "$2" && pwd)
cd "$(dirname "$0")/.."
writers=$PWD/tests/dqlite-integration-tests/src/test/java/io/github/dqlite4j/fixtures
scripts=$PWD/tests/dqlite-integration-tests/src/test/resources/fixture-scripts
target=$PWD/tests/dqlite-test-support/src/main/resources/fixtures/$release
if [ -e "$target" ]; then
	echo "$target exists. The fixtures of a release are written once" >&2
	exit 1
fi

executable() {
	jar=$(find "$checkout" -path "*/$1/target/$1-*.jar" ! -name '*-sources.jar' ! -name '*-javadoc.jar' | head -n 1)
	if [ -z "$jar" ]; then
		echo "$checkout has no jar of $1. Run mvn package -DskipTests there" >&2
		exit 1
	fi
	echo "$jar"
}
tool=$(executable dqlite-tool)
sample=$(executable sample-app)

work=$(mktemp -d)
running=
trap '[ -z "$running" ] || kill "$running"; rm -rf "$work"' EXIT
cd "$work"
jar -xf "$tool" BOOT-INF/lib
mkdir fixtures fixtures/backup
echo '<configuration><root level="OFF"/></configuration>' >logback.xml

# run WRITER ARGUMENT...
run() {
	writer=$writers/$1.java
	shift
	java -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -cp 'BOOT-INF/lib/*' "-Dtool=$tool" \
		-Dlogback.configurationFile=logback.xml -Dbackups=fixtures/backup "$writer" "$@"
}

# write KIND FIXTURE STEP...
write() {
	kind=$1
	directory=fixtures/$2
	shift 2
	run FixtureWriter "$kind" "$directory" "$@"
}

# The node chooses the moments of its snapshots, so the last one may miss the draft, which it would list as app-wal.
write_parts() {
	for _ in 1 2 3 4 5; do
		run LargeDataWriter fixtures/parts
		! grep -q app-wal "$(printf '%s\n' fixtures/parts/snapshot-*[0-9] | sort -V | tail -n 1)" || return 0
		rm -r fixtures/parts
	done
	echo "In five runs, the last snapshot of the fixture parts had no draft. Try again on an idle machine" >&2
	exit 1
}

# Each start begins a segment of the log, so that the database "archive" ends up in the snapshot alone.
write snapshots stopped archive
if [ "$release" = 42fc9f2 ]; then
	write snapshots stopped app bounded-sequences
	# what depends on the 15 digits that only this release prints
	write log constraints constraints search
	write snapshots constraints-in-snapshot constraints ticks
elif [ "$release" = 619ad047 ]; then
	write snapshots stopped app
	write snapshots versions versions
	write development development app ticks versions
elif [ "$release" = bc6fa852 ]; then
	write snapshots stopped app bounded-sequences definitions
	write snapshots versions versions merged backup-versions
	write development development app bounded-sequences definitions ticks versions
elif [ "$release" = d49a5745 ]; then
	write snapshots stopped app bounded-sequences definitions schemas-and-arrays
	write snapshots versions versions merged altered backup-versions
	write development development app bounded-sequences definitions schemas-and-arrays ticks versions
elif [ "$release" = 58e546e4 ]; then
	write snapshots stopped app bounded-sequences definitions schemas-and-arrays decimals-and-copies
	write snapshots versions versions merged altered migrated backup-versions
	write development development app bounded-sequences definitions schemas-and-arrays decimals-and-copies ticks versions
	write log failover gap receipt kill
else
	app='app bounded-sequences definitions schemas-and-arrays decimals-and-copies text-array'
	write snapshots stopped $app
	write snapshots versions versions merged altered migrated rehearsed backup-versions
	write development development $app ticks versions
	case $release in
		a30166f2 | 80178aee) write log failover gap receipt kill ;;
		*) write log failover receipt kill && write log ceilings ceilings kill && write snapshots functions functions ticks ;;
	esac
	for fixture in pages changes changes-archive waiting-notes; do
		run LargeDataWriter fixtures/$fixture
	done
	write_parts
	java -XX:TieredStopAtLevel=1 -jar "$tool" recover fixtures/changes --yes
	cp -R fixtures/parts parts
	run LargeDataWriter fixtures/parts-archive
fi
cp -R fixtures/stopped fixtures/killed
write snapshots stopped ticks backup
write snapshots killed ticks kill

# start TEXT JAR ARGUMENT...: starts a server, and sets $port to the number that it prints after the text
start() {
	text=$1
	shift
	: >server.log
	java -XX:TieredStopAtLevel=1 -jar "$@" >server.log 2>&1 &
	running=$!
	seconds=0
	until port=$(sed -n "s/.*$text\([0-9]*\).*/\1/p" server.log | head -n 1) && [ -n "$port" ]; do
		seconds=$((seconds + 1))
		if [ $seconds -gt 300 ] || ! kill -0 "$running"; then
			cat server.log >&2
			exit 1
		fi
		sleep 1
	done
}

# start_sample FIXTURE ARGUMENT...
start_sample() {
	directory=fixtures/$1
	shift
	start 'Tomcat started on port ' "$sample" --server.address=127.0.0.1 --server.port=0 \
		"--spring.datasource.dqlite.node.data-dir=$directory" "$@"
}

stop() {
	kill "$running"
	wait "$running" || true
	running=
}

dqlite() {
	java -XX:TieredStopAtLevel=1 -jar "$tool" "$@" -n "127.0.0.1:$port"
}

# api METHOD PATH [BODY]
api() {
	curl -fsS --noproxy '*' -o /dev/null -X "$1" -H 'Content-Type: application/json' ${3:+-d "$3"} \
		"http://127.0.0.1:$port/api/$2"
}

start_sample sample
# each release reads the fields that it knows
job='"title": "Tester", "startDate": "2024-02-29"'
api POST employees '{"name": "Zo\u00eb van Dam", "firstName": "Zo\u00eb", "lastName": "van Dam", '"$job}"
api POST teams '{"name": "Upgraders"}'
api PUT teams/5/members/13
api DELETE employees/2
if [ "$release" = 42fc9f2 ]; then
	api POST employees '{"name": "Mononym", '"$job}"
else
	api POST versions/commits '{"message": "Hire and retire"}'
	api POST versions/branches '{"name": "plans"}'
	api POST 'teams?branch=plans' '{"name": "Planned"}'
fi
stop

# start_archiving DIRECTORY ARGUMENT...
start_archiving() {
	start 'Started dqlite node .*127.0.0.1:' "$tool" server --disk-reserve 0 \
		--archive "file:$PWD/fixtures/shared-archive" --archive-interval 100ms --data-dir "$@"
}

# A second cluster is restored from the archive of the first, which then runs again without a commit.
# The second commits last, because the first would not start after that.
write_a_shared_archive() {
	mkdir fixtures/shared-archive
	start_archiving production
	dqlite sql -d app -c "CREATE TABLE t AS SELECT 'first' AS a"
	stop
	start_archiving staging --restore latest
	dqlite sql -d app -c 'SELECT count(*) FROM t'
	stop
	start_archiving production
	dqlite sql -d app -c 'SELECT count(*) FROM t'
	stop
	start_archiving staging
	dqlite sql -d app -c "INSERT INTO t VALUES ('staging')"
	stop
}
case $release in
	42fc9f2 | 619ad047 | bc6fa852 | d49a5745) ;;
	*) write_a_shared_archive ;;
esac

write_with_and_without_settings() {
	# the sample has Flyway
	mkdir with-flyway
	(cd with-flyway && jar -xf "$sample" BOOT-INF/lib)
	# later releases refuse the values of the fixture defaults
	for fixture in $([ "$release" != 80178aee ] || echo defaults) production; do
		mkdir -p fixtures/$fixture/migrations
		cp "$scripts"/both/* "$scripts"/$fixture/* fixtures/$fixture/migrations
		java -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -cp 'with-flyway/BOOT-INF/lib/*' \
			-Dlogback.configurationFile=logback.xml "$writers/SettingsWriter.java" fixtures/$fixture
	done
	[ "$release" != 80178aee ] || write log defaults/node backup-store
	write snapshots production/node use-production-settings $app ticks versions
}
case $release in
	42fc9f2 | 619ad047 | bc6fa852 | d49a5745 | 58e546e4 | a30166f2) ;;
	*) write_with_and_without_settings ;;
esac

write_with_a_secret() {
	# the same as Fixtures.SECRET
	export DQLITE_SECRET=dqsec1_000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f91267e8a
	mkdir fixtures/readers fixtures/archive
	cp -R fixtures/stopped fixtures/readers/node
	start 'Started dqlite node .*127.0.0.1:' "$tool" server --data-dir fixtures/readers/node --disk-reserve 0 \
		--archive "file:$PWD/fixtures/archive" --archive-interval 100ms
	dqlite reader ann >fixtures/readers/ann.token
	dqlite reader bob >fixtures/readers/withdrawn.token
	dqlite reader bob --withdraw
	dqlite sql -d later -c 'CREATE TABLE t (id INT); INSERT INTO t VALUES (7)'
	stop

	start_sample sample-cluster --spring.profiles.active=cluster --sample.instances= \
		"--spring.datasource.dqlite.node.address=127.0.0.1:$port" "--spring.datasource.dqlite.node.join=127.0.0.1:$port"
	for number in 1 2 3; do
		api PUT "heartbeats/123e4567-e89b-12d3-a456-426614174000/$number"
	done
	stop
}
case $release in
	42fc9f2 | 619ad047 | bc6fa852) ;;
	*) write_with_a_secret ;;
esac

mkdir -p "$target"
find fixtures -name '*reserve*' -delete
for fixture in fixtures/*; do
	jar --create --no-manifest --file "$target/${fixture#fixtures/}.zip" -C "$fixture" .
done
ls -l "$target"
