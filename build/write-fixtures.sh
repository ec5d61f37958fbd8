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
writer=$PWD/tests/dqlite-integration-tests/src/test/java/io/github/dqlite4j/fixtures/FixtureWriter.java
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

# write KIND FIXTURE STEP...
write() {
	kind=$1
	directory=fixtures/$2
	shift 2
	java -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -cp 'BOOT-INF/lib/*' "-Dtool=$tool" \
		-Dlogback.configurationFile=logback.xml -Dbackups=fixtures/backup "$writer" "$kind" "$directory" "$@"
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
else
	write snapshots stopped app bounded-sequences definitions
	write snapshots versions versions merged backup-versions
	write development development app bounded-sequences definitions ticks versions
fi
cp -R fixtures/stopped fixtures/killed
write snapshots stopped ticks backup
write snapshots killed ticks kill

java -XX:TieredStopAtLevel=1 -jar "$sample" --server.address=127.0.0.1 --server.port=0 \
	--spring.datasource.dqlite.node.data-dir=fixtures/sample >sample.log 2>&1 &
running=$!
seconds=0
until port=$(sed -n 's/.*Tomcat started on port \([0-9]*\).*/\1/p' sample.log) && [ -n "$port" ]; do
	seconds=$((seconds + 1))
	if [ $seconds -gt 300 ] || ! kill -0 "$running"; then
		cat sample.log >&2
		exit 1
	fi
	sleep 1
done

# api METHOD PATH [BODY]
api() {
	curl -fsS --noproxy '*' -o /dev/null -X "$1" -H 'Content-Type: application/json' ${3:+-d "$3"} \
		"http://127.0.0.1:$port/api/$2"
}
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
kill "$running"
wait "$running" || true
running=

mkdir -p "$target"
find fixtures -name '*reserve*' -delete
for fixture in fixtures/*; do
	jar --create --no-manifest --file "$target/${fixture#fixtures/}.zip" -C "$fixture" .
done
ls -l "$target"
