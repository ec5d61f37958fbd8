#!/bin/sh
# Builds a release from the commit HEAD, signs it, and checks it against the requirements of Maven Central. The result is
# target/dqlite4j-VERSION-bundle.zip. Nothing is uploaded, and the checkout keeps its version. See docs/project/releasing.md.
#
# usage: build/release-bundle.sh VERSION KEY [option of Maven ...]
#
#   VERSION  such as 0.1.0 or 0.1.0-RC1
#   KEY      the fingerprint or the user ID of a secret key of GnuPG
set -eu
cd "$(dirname "$0")/.."
. build/local-repository.sh

refuse() {
	echo "release-bundle: $*" >&2
	exit 2
}

# sign FILE: writes FILE.asc. Without the "!", GnuPG would prefer a subkey, and Maven Central asks for the primary key.
sign() {
	gpg --quiet --armor --local-user "$fingerprint!" --detach-sign "$1"
}

can_sign() {
	sign "$work/key.gpg" && rm "$work/key.gpg.asc"
}

check_version() {
	case $version in
		*SNAPSHOT*) refuse "The version $version is a snapshot, which can't be released. Name one such as 0.1.0." ;;
	esac
	echo "$version" | grep -qxE '[0-9]+\.[0-9]+\.[0-9]+(-[A-Za-z0-9.]+)?' ||
		refuse "'$version' is not a version. Name one such as 0.1.0 or 0.1.0-RC1."
}

check_work_tree() {
	[ -e .git ] || refuse "$PWD is not a checkout of Git. Release from a clone."
	changes=$(git status --porcelain)
	[ -z "$changes" ] ||
		refuse "A release is built from HEAD, which lacks these changes. Commit them, or run git stash -u.$(printf '\n%s' "$changes")"
}

# Sets $fingerprint. Signing a first file finds an expired key or a wrong passphrase before the build.
find_key() {
	fingerprint=$(gpg --with-colons --list-secret-keys -- "$key" 2>/dev/null |
		awk -F : '$1 == "fpr" && previous == "sec" { print $10 } { previous = $1 }')
	case $(echo "$fingerprint" | wc -w) in
		0) refuse "GnuPG has no secret key '$key'. Choose one from gpg --list-secret-keys, or run gpg --full-generate-key." ;;
		1) ;;
		*) refuse "GnuPG has several secret keys for '$key'. Name one of these:$(printf '\n%s' "$fingerprint")" ;;
	esac
	gpg --export "$fingerprint" >"$work/key.gpg"
	can_sign || refuse "The primary key $fingerprint can't sign. If it has a passphrase, run this command in a terminal, and enter it." \
		"Otherwise, run gpg --list-secret-keys to see whether it has expired or lacks the usage S."
}

# GnuPG forgets a passphrase after ten minutes, and its prompt times out if nobody is there when the build ends.
await_passphrase() {
	until can_sign; do
		echo "release-bundle: The build is done, but the key can't sign. Press Enter to try again." >&2
		read -r _ || refuse "Nothing was signed. Run this command in a terminal, or raise default-cache-ttl in gpg-agent.conf."
	done
}

released_modules() {
	sed -n 's|.*<module>\(.*\)</module>|\1|p' pom.xml | while read -r module; do
		grep -q '<maven.deploy.skip>true' "$module/pom.xml" || echo "$module"
	done | paste -sd ,
}

# Deploys into $work/bundle. The version is set in an archive of the commit, because a changed clone would call itself dirty.
build() (
	committed=$(git log -1 --no-show-signature --format=%ct)
	mkdir "$work/source"
	git archive HEAD | tar -x -C "$work/source"
	cd "$work/source"
	find . -name pom.xml -exec sed -i "s|<version>$(project_version)</version>|<version>$version</version>|" {} +
	link_other_artifacts "$work/repository"
	mvn --batch-mode deploy -Prelease -pl "$(released_modules)" -am -Dmaven.test.skip -Dnullaway.skip -Dspring-javaformat.skip \
		"-Dproject.build.outputTimestamp=$committed" "-Dmaven.repo.local=$work/repository" \
		"-DaltDeploymentRepository=bundle::file:$work/bundle" "$@"
)

# Maven has written the checksums. Its lists of versions must go, because Maven Central keeps its own.
sign_and_pack() (
	cd "$work/bundle"
	find . -name 'maven-metadata*' -delete
	for file in $(find . -type f ! -name '*.md5' ! -name '*.sha[0-9]*'); do
		sign "$file"
	done
	jar --create --no-manifest --file "$work/bundle.zip" .
)

[ $# -ge 2 ] && [ -n "$2" ] || refuse "Name a version and a key: build/release-bundle.sh VERSION KEY [option of Maven ...]"
version=$1
key=$2
shift 2
for tool in git gpg gpgv jar mvn; do
	command -v "$tool" >/dev/null || refuse "This machine lacks $tool. Run: apt-get install git gnupg gpgv default-jdk-headless maven"
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
check_version
check_work_tree
find_key

bundle=target/dqlite4j-$version-bundle.zip
rm -f "$bundle"
commit=$(git rev-parse HEAD)
build "$@"
echo "release-bundle: Signing and checking the files."
await_passphrase
sign_and_pack
java tests/compatibility-tests/src/test/java/io/github/dqlite4j/compatibility/BundleCheckMain.java "$work/bundle.zip" "$work/key.gpg"
mkdir -p target
mv "$work/bundle.zip" "$bundle"
echo "release-bundle: $bundle is built from $commit, and signed with $fingerprint. Nothing was uploaded."
