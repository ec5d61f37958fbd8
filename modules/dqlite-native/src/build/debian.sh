# Access to a mirror of Debian. It needs no root, and neither uses nor changes the package lists of the machine.

# Prints the mirror that DQLITE_DEBIAN_MIRROR or the machine's sources name, or nothing.
debian_mirror() {
	if [ -n "${DQLITE_DEBIAN_MIRROR:-}" ]; then
		echo "${DQLITE_DEBIAN_MIRROR%/}"
	elif has apt-get; then
		# shellcheck disable=SC2016
		apt-get indextargets --no-release-info --format '$(REPO_URI) $(RELEASE) $(COMPONENT)' 2>/dev/null | awk '
			$3 == "main" && $2 ~ /^(bookworm|trixie|forky|duke|sid|(old)*stable|testing|unstable)$/ {
				sub(/\/$/, "", $1)
				if ($1 ~ /\/debian(\.list)?$/) { best = $1; exit }
				if (best == "" && $2 !~ /stable|testing/) best = $1
			}
			END { print best }'
	fi
}

# private_apt TYPE RELEASE ARGUMENT…: runs apt-get on the packages (deb) or sources (deb-src) of one release
private_apt() {
	state="$work/apt-$1-$2"
	mkdir -p "$state/lists/partial" "$state/archives/partial"
	touch "$state/status"
	echo "$1 $mirror $2 main" >"$state/sources.list"
	shift 2
	apt-get -qq -o Dir::State="$state" -o Dir::State::status="$state/status" -o Dir::Cache="$state" \
		-o Dir::Etc::sourcelist="$state/sources.list" -o Dir::Etc::sourceparts=- -o APT::Sandbox::User="" \
		-o Debug::NoLocking=true -o Acquire::Languages=none -o Acquire::Retries=2 \
		-o Acquire::http::Timeout=20 -o Acquire::https::Timeout=20 "$@"
}

# debian_packages RELEASE DIRECTORY PACKAGE…: downloads packages, and all that they need
debian_packages() {
	suite=$1 into=$2
	shift 2
	[ -n "$mirror" ] && has apt-get && private_apt deb "$suite" update &&
		private_apt deb "$suite" --yes --no-install-recommends --download-only install "$@" &&
		mkdir "$into" && mv "$work/apt-deb-$suite"/archives/*.deb "$into"
}

# debian_packages_alone RELEASE ARCHITECTURE DIRECTORY PACKAGE…: downloads packages of any architecture, without what they need
debian_packages_alone() {
	suite=$1 only="-o APT::Architecture=$2 -o APT::Architectures=$2 -o APT::Get::List-Cleanup=false" into=$3
	shift 3
	# shellcheck disable=SC2086
	[ -n "$mirror" ] && has apt-get && private_apt deb "$suite" $only update && mkdir "$into" &&
		(cd "$into" && private_apt deb "$suite" $only download "$@")
}

# debian_source RELEASE DIRECTORY PACKAGE: downloads the current source package
debian_source() {
	[ -n "$mirror" ] && has apt-get && private_apt deb-src "$1" update && mkdir "$2" &&
		(cd "$2" && private_apt deb-src "$1" source --download-only "$3")
}
