#!/bin/sh
# Prints the test classes that took the longest in the output of Maven, and the sums of all.
#
# usage: [CLASSES=25] build/test-times.sh [LOG ...]
set -eu
cat "$@" | grep -a '^\[TIME\] ' | sort -rn -k 2 | awk -v most="${CLASSES:-25}" '
	NR <= most { sub(/io\.github\.dqlite4j\./, ""); print }
	{ wall += $2; cpu += $5 }
	END { printf "[TIME] %6.0f s wall %6.0f s CPU  in %d test classes\n", wall, cpu, NR }'
