package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.SplittableRandom;

import io.github.dqlite4j.testing.Sql;

/**
 * The table of {@link LargeDatabaseCheck}. A row takes about 400 bytes, and has a random
 * code for the index.
 *
 * @param megabytes its size
 */
record LargeTable(int megabytes) {

	private static final int ROWS_PER_MEGABYTE = 2560;

	private static final String CREATE = "CREATE TABLE item (id BIGINT PRIMARY KEY, stock INTEGER NOT NULL,"
			+ " code VARCHAR(32) NOT NULL, description TEXT NOT NULL)";

	long rows() {
		return (long) this.megabytes * ROWS_PER_MEGABYTE;
	}

	void fill(Connection connection, Peer peer) throws SQLException {
		String texts = (peer == Peer.POSTGRESQL) ? "md5(i::text), repeat(md5((-i)::text), 11)"
				: "hex(randomblob(16)), hex(randomblob(176))";
		Sql.execute(connection, CREATE);
		for (long first = 1; first <= rows(); first += ROWS_PER_MEGABYTE) {
			Sql.execute(connection,
					"INSERT INTO item WITH RECURSIVE n (i) AS (SELECT " + first
							+ " UNION ALL SELECT i + 1 FROM n WHERE i < " + (first + ROWS_PER_MEGABYTE - 1)
							+ ") SELECT i, 1000, " + texts + " FROM n");
		}
	}

	/**
	 * Write such a table as pg_dump does.
	 */
	void dump(Path file) throws IOException {
		SplittableRandom random = new SplittableRandom(1);
		byte[] bytes = new byte[16 + 176];
		try (Writer out = Files.newBufferedWriter(file)) {
			out.write("--\n-- PostgreSQL database dump\n--\n" + CREATE
					+ ";\nCOPY item (id, stock, code, description) FROM stdin;\n");
			for (long id = 1; id <= rows(); id++) {
				random.nextBytes(bytes);
				String text = HexFormat.of().formatHex(bytes);
				out.write(id + "\t1000\t" + text.substring(0, 32) + "\t" + text.substring(32) + "\n");
			}
			out.write("\\.\n-- PostgreSQL database dump complete\n");
		}
	}

	/**
	 * Check the result of an operation.
	 * @param condition what must hold for some rows
	 * @param expected the number of those rows
	 */
	static void require(Connection connection, String condition, long expected) throws SQLException {
		long found = Sql.number(connection, "SELECT count(*) FROM item WHERE " + condition);
		if (found != expected) {
			throw new SQLException(found + " rows instead of " + expected + " have " + condition);
		}
	}

}
