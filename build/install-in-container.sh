#!/bin/sh
# Installs the jars with the engines of all platforms, for a machine that can't build them itself. In the root of the project:
#
#   docker run --rm -v "${PWD}:/project:ro" -v "${HOME}/.m2:/root/.m2" debian:12 sh /project/build/install-in-container.sh
set -eu
if [ "$0" != /project/build/install-in-container.sh ]; then
	echo "This script is for a container. Its first lines have the command." >&2
	exit 1
fi
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends ca-certificates curl git maven openjdk-17-jdk-headless perl

# Root must leave no files of its own in the directories of the user.
trap 'chown -R --from=0 --reference=/root/.m2 /root/.m2 || :' EXIT
cd "$(mktemp -d)"
tar -c -C /project --exclude=target . | tar -x --no-same-owner
mvn --batch-mode install -DskipTests
