#!/usr/bin/env bash
# Runs a command while SeaweedFS serves S3 on the loopback interface, with the bucket and keys that S3Server names.
# It takes weed from the path, or installs it in target with micromamba.
set -euo pipefail
installed=$(cd "$(dirname "$0")/.." && pwd)/target/seaweedfs
weed=$(command -v weed || echo "$installed/bin/weed")
if [ ! -x "$weed" ]; then
	command -v micromamba >/dev/null || { echo "Put SeaweedFS (weed) or micromamba on the path." >&2; exit 1; }
	micromamba create --yes --quiet --prefix "$installed" --override-channels --channel conda-forge seaweedfs
fi

directory=$(mktemp -d)
read -ra ports < <(perl -MIO::Socket::INET -le \
	'print join " ", map { $_->sockport } map { IO::Socket::INET->new(Listen => 1, LocalAddr => "127.0.0.1") } 1 .. 8')
cat >"$directory/s3.json" <<END
{"identities": [{"name": "test", "credentials": [{"accessKey": "test-access", "secretKey": "test-secret"}],
  "actions": ["Read", "Write", "List"]}]}
END
# by default it takes the address of the machine, and well-known ports
(cd "$directory" && exec "$weed" -logtostderr server -dir="$directory" -ip=127.0.0.1 -ip.bind=127.0.0.1 \
	-master.telemetry=false -master.port="${ports[0]}" -master.port.grpc="${ports[1]}" -master.volumeSizeLimitMB=256 \
	-volume.port="${ports[2]}" -volume.port.grpc="${ports[3]}" -volume.max=32 \
	-filer.port="${ports[4]}" -filer.port.grpc="${ports[5]}" -filer.localSocket="$directory/filer.sock" \
	-s3 -s3.ip.bind=127.0.0.1 -s3.port="${ports[6]}" -s3.port.grpc="${ports[7]}" -s3.port.iceberg=0 \
	-s3.localSocket="$directory/s3.sock" -s3.config="$directory/s3.json") >"$directory/log" 2>&1 &
server=$!
trap '{ kill -KILL $server && wait $server; } 2>/dev/null || :; rm -rf "$directory"' EXIT
trap 'exit 1' INT TERM

ask() {
	curl --silent --fail --noproxy '*' --max-time 10 --output /dev/null "$@"
}

# writing a file through the filer creates the bucket
deadline=$((SECONDS + 120))
until ask -X PUT --data ready "http://127.0.0.1:${ports[4]}/buckets/tests/ready" && ask "http://127.0.0.1:${ports[6]}/status"; do
	if ! kill -0 $server || [ $SECONDS -gt $deadline ]; then
		tail -n 30 "$directory/log" >&2
		echo "SeaweedFS has not started." >&2
		exit 1
	fi
	sleep 0.5
done
AWS_EC2_METADATA_DISABLED=true DQLITE_TEST_S3_PORT=${ports[6]} "$@"
