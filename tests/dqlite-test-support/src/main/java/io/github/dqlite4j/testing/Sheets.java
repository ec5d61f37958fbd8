package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * A table {@code sheet} with a page for each row. The text of a row follows from its ID
 * and its version, so a wrong page shows.
 */
public final class Sheets {

	/** The rows in a megabyte. */
	public static final int PER_MEGABYTE = 256;

	private static final int PAGE = 4096;

	private Sheets() {
	}

	private static String text(String id, String version) {
		return "printf('%-3900s', 'sheet ' || " + id + " || ' in version ' || " + version + ")";
	}

	/**
	 * Create the table, with the IDs from 0 in the version 0.
	 */
	public static void create(Connection connection, int megabytes) throws SQLException {
		Sql.execute(connection,
				"CREATE TABLE IF NOT EXISTS sheet (id INTEGER PRIMARY KEY, version INTEGER, body TEXT)");
		for (int i = 0; i < megabytes; i++) {
			Sql.execute(connection, write(i * PER_MEGABYTE, PER_MEGABYTE, 1, 0));
		}
	}

	/**
	 * Return the statement that inserts or replaces rows.
	 * @param step the difference between their IDs
	 */
	public static String write(int first, int count, int step, int version) {
		return "/* verbatim */ WITH RECURSIVE n (i) AS (SELECT " + first + " UNION ALL SELECT i + " + step
				+ " FROM n LIMIT " + count + ") INSERT INTO sheet SELECT i, " + version + ", "
				+ text("i", Integer.toString(version))
				+ " FROM n WHERE true ON CONFLICT (id) DO UPDATE SET version = excluded.version, body = excluded.body";
	}

	/**
	 * Return {@code id|version} of the rows that meet a condition and have their text.
	 */
	public static List<String> read(Connection connection, String condition) throws SQLException {
		return Sql.rows(connection, "/* verbatim */ SELECT id, version FROM sheet WHERE " + condition + " AND body = "
				+ text("id", "version") + " ORDER BY id");
	}

	/**
	 * Change a byte in each copy of a row that the page file of a data directory has.
	 * @return how many there are
	 */
	public static int damage(Path directory, int id) throws IOException {
		return damage(directory, "sheet " + id + " in");
	}

	/**
	 * Change a byte in each page of a data directory that has a text in lower case.
	 * @return how many there are
	 */
	public static int damage(Path directory, String text) throws IOException {
		int count = 0;
		byte[] page = new byte[PAGE];
		try (RandomAccessFile file = new RandomAccessFile(directory.resolve("pages").toFile(), "rw")) {
			for (long at = 0; file.read(page) == PAGE; at += PAGE) {
				int place = new String(page, StandardCharsets.ISO_8859_1).indexOf(text);
				if (place >= 0) {
					file.seek(at + place);
					file.write('S');
					file.seek(at + PAGE);
					count++;
				}
			}
		}
		return count;
	}

}
