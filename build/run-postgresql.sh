#!/bin/sh
# Runs PostgreSQL for the benchmarks and the oracle. Prints "ready" and runs until it is stopped. PostgreSQL refuses to run
# as root: then everything is done as the user postgres.
# Arguments: the port of the primary, and optionally the port at which two standbys reach it. One of them must then have
# written a commit before it is acknowledged. With "tls" as the third, the servers offer TLS, which the standbys then use.
# With "archive" as the fourth, the primary archives its WAL. An empty argument leaves its feature out.
# With more than one argument, the process IDs of the servers follow "ready".
set -eu
port=$1
port_for_standbys=${2:-}
standbys=${2:+standby1 standby2}
bin=$(find /usr/lib/postgresql -name initdb 2>/dev/null | sort -V | tail -n 1)
[ -n "$bin" ] || { echo "PostgreSQL is not installed: apt-get install postgresql"; exit 1; }
bin=$(dirname "$bin")

as_postgres() {
	if [ "$(id -u)" = 0 ]; then
		setpriv --reuid=postgres --regid=postgres --clear-groups "$@"
	else
		"$@"
	fi
}

free_port() {
	perl -MIO::Socket::INET -e 'print IO::Socket::INET->new(Listen => 1, LocalAddr => "127.0.0.1")->sockport'
}

# start NAME PORT
start() {
	cat >>"$directory/$1/postgresql.conf" <<END
port = $2
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
cluster_name = '$1'
shared_buffers = 256MB
END
	as_postgres "$bin/pg_ctl" -s -w -D "$directory/$1" -l "$directory/$1.log" start
}

stop() {
	# a second signal would leave the servers running
	trap '' TERM INT
	for name in $standbys primary; do
		as_postgres "$bin/pg_ctl" -s -D "$directory/$name" -m immediate stop || true
	done
	rm -rf "$directory"
}

sql() {
	as_postgres "$bin/psql" -q -h 127.0.0.1 -p "$port" -U benchmark -d postgres -c "$1"
}

cd /
directory=$(as_postgres mktemp -d)
trap stop EXIT
trap 'exit 0' TERM INT
as_postgres "$bin/initdb" -D "$directory/primary" -N -A trust -U benchmark >/dev/null
if [ "${3:-}" = tls ]; then
	# openssl prints its progress, which would end up in the table of a benchmark
	output=$(as_postgres openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=benchmark \
		-keyout "$directory/primary/server.key" -out "$directory/primary/server.crt" 2>&1) || { echo "$output" >&2; exit 1; }
	# libpq looks for a client certificate in HOME. If it may not read there, it falls back to plain text by default.
	export HOME="$directory" PGSSLMODE=require
	echo "ssl = on" >>"$directory/primary/postgresql.conf"
fi
if [ "${4:-}" = archive ]; then
	as_postgres mkdir "$directory/archive"
	cat >>"$directory/primary/postgresql.conf" <<END
archive_mode = on
archive_command = 'cp %p $directory/archive/%f && sync $directory/archive/%f'
END
fi
start primary "$port"
for name in $standbys; do
	as_postgres "$bin/pg_basebackup" -D "$directory/$name" -h 127.0.0.1 -p "$port_for_standbys" -U benchmark -R -c fast -N
	start "$name" "$(free_port)"
done
if [ -n "$standbys" ]; then
	sql "ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (standby1, standby2)'"
	sql "SELECT pg_reload_conf()" >/dev/null
fi
if [ $# -gt 1 ]; then
	sql "CREATE DATABASE benchmark"
	# or writing the new files would disturb the measurements
	sync -f "$directory"
	echo "ready $(head -q -n 1 "$directory"/*/postmaster.pid | xargs)"
else
	echo ready
fi
while true; do
	sleep 1
done
