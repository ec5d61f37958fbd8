#!/bin/sh
# Installs the jars with the engines of all platforms, for a machine that can't build them itself. In the root of the project:
#
#   docker run --rm -v "${PWD}:/project:ro" -v "${HOME}/.m2:/root/.m2" debian:13 sh /project/build/install-in-container.sh
set -eu
if [ "$0" != /project/build/install-in-container.sh ]; then
	echo "This script is for a container. Its first lines have the command." >&2
	exit 1
fi
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends ca-certificates curl git openjdk-25-jdk-headless perl
/project/build/install-maven.sh /opt/maven

# Root must leave no files of its own in the directories of the user.
trap 'chown -R --from=0 --reference=/root/.m2 /root/.m2 || :' EXIT
cd "$(mktemp -d)"
tar -c -C /project --exclude=target . | tar -x --no-same-owner
/opt/maven/bin/mvn --batch-mode install -DskipTests
