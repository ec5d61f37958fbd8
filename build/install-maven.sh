#!/bin/sh
# Unpacks Maven into a directory, for the containers of the builds: Debian's is too old.
#
# usage: build/install-maven.sh DIRECTORY
set -eu
directory=${1:?usage: build/install-maven.sh DIRECTORY}
version=3.10.3
sha512=7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
archive=$(mktemp)
trap 'rm -f "$archive"' EXIT
curl --fail --silent --show-error --location --output "$archive" \
	"https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.tar.gz"
echo "$sha512  $archive" | sha512sum --check --quiet
mkdir -p "$directory"
tar -xzf "$archive" -C "$directory" --strip-components=1
