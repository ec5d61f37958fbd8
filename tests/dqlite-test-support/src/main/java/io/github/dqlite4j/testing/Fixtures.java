package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The data that releases have written, by {@code build/write-fixtures.sh}.
 */
public final class Fixtures {

	/**
	 * The first release. Its SQLite prints numbers with 15 digits.
	 */
	public static final String FIRST_RELEASE = "42fc9f2";

	/**
	 * The second release. It added versions of data and the development node, and its
	 * sequences have no bounds.
	 */
	public static final String SECOND_RELEASE = "619ad047";

	/**
	 * The third release. It added the record of a node's progress, merged commits, the
	 * branches in a backup, and the definitions of other databases.
	 */
	public static final String THIRD_RELEASE = "bc6fa852";

	/**
	 * The fourth release. It added the identity of a cluster, secrets, readers, the
	 * archive, checksums in backups, arrays and schemas.
	 */
	public static final String FOURTH_RELEASE = "d49a5745";

	/**
	 * The fifth release. It added receipts of commits, gaps of IDs, events, notes in the
	 * archive, wide decimals and the record of migrations.
	 */
	public static final String FIFTH_RELEASE = "58e546e4";

	/**
	 * The sixth release. It added the file of pages, parts of large transactions and
	 * changed bytes in the log and the archive, incremental bases, and the SQL of
	 * migrations.
	 */
	public static final String SIXTH_RELEASE = "a30166f2";

	/**
	 * The seventh release. It added row locks, JSON columns that keep their text, and
	 * collations.
	 */
	public static final String SEVENTH_RELEASE = "80178aee";

	/**
	 * The secret of the fixtures {@code readers} and {@code sample-cluster}.
	 */
	public static final String SECRET = "dqsec1_000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f91267e8a";

	private static final List<String> RELEASES = List.of(FIRST_RELEASE, SECOND_RELEASE, THIRD_RELEASE, FOURTH_RELEASE,
			FIFTH_RELEASE, SIXTH_RELEASE, SEVENTH_RELEASE);

	private Fixtures() {
	}

	/**
	 * Return all releases.
	 * @return their names, oldest first
	 */
	public static List<String> releases() {
		return RELEASES;
	}

	/**
	 * Return the releases that have versions of data and the development node.
	 * @return their names, oldest first
	 */
	public static List<String> laterReleases() {
		return since(SECOND_RELEASE);
	}

	/**
	 * Return a release and those after it.
	 * @param release the name of a release
	 * @return their names, oldest first
	 */
	public static List<String> since(String release) {
		return RELEASES.subList(RELEASES.indexOf(release), RELEASES.size());
	}

	/**
	 * Unpack a fixture.
	 * @param release the release that has written it
	 * @param name its name, such as {@code stopped}
	 * @param directory an empty directory
	 * @return the directory
	 * @throws IOException if there is no such fixture
	 */
	public static Path unpack(String release, String name, Path directory) throws IOException {
		InputStream resource = Fixtures.class.getResourceAsStream("/fixtures/" + release + "/" + name + ".zip");
		if (resource == null) {
			throw new IOException("The release " + release + " has no fixture '" + name + "'");
		}
		try (ZipInputStream zip = new ZipInputStream(resource)) {
			for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
				if (!entry.isDirectory()) {
					Files.createDirectories(directory.resolve(entry.getName()).resolveSibling(""));
					Files.copy(zip, directory.resolve(entry.getName()));
				}
			}
		}
		return directory;
	}

}
