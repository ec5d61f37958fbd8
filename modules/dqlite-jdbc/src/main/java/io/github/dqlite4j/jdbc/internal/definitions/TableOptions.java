package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * What follows the closing parenthesis of a table.
 *
 * @param kept the options for SQLite
 * @param ignoresCase whether its texts have a collation that ignores the case
 * @param firstId the value of {@code AUTO_INCREMENT=}, or an empty text
 */
record TableOptions(String kept, boolean ignoresCase, String firstId) {

	/**
	 * Options with one value that only say how the rows are stored.
	 */
	private static final Set<String> STORAGE = Set.of("ENGINE", "CHARSET", "COMMENT", "ROW_FORMAT", "TABLESPACE",
			"USING", "WITH", "AVG_ROW_LENGTH", "CHECKSUM", "COMPRESSION", "DELAY_KEY_WRITE", "KEY_BLOCK_SIZE",
			"MAX_ROWS", "MIN_ROWS", "PACK_KEYS", "PAGE_CHECKSUM", "STATS_AUTO_RECALC", "STATS_PERSISTENT",
			"STATS_SAMPLE_PAGES", "TRANSACTIONAL");

	static TableOptions of(String written) throws SQLException {
		SqlTokens tokens = new SqlTokens(written);
		List<String> kept = new ArrayList<>();
		boolean foreign = false;
		boolean ignoresCase = false;
		String firstId = "";
		while (!tokens.isAtEnd()) {
			int start = tokens.start();
			if (tokens.skip("WITHOUT", "ROWID") || tokens.skip("STRICT")) {
				kept.add(tokens.since(start));
			}
			else if (!tokens.skip(',') && !tokens.skip("DEFAULT")) {
				foreign = true;
				if (tokens.isAt("COLLATE")) {
					ignoresCase = Collations.take(tokens).equals(Collations.IGNORING_CASE);
				}
				else if (tokens.skip("AUTO_INCREMENT")) {
					firstId = takeValue(tokens);
				}
				else if (!skipStorage(tokens)) {
					refuse(tokens);
					return new TableOptions(written, false, "");
				}
			}
		}
		return new TableOptions(!foreign ? written : kept.isEmpty() ? "" : " " + String.join(", ", kept), ignoresCase,
				firstId);
	}

	private static boolean skipStorage(SqlTokens tokens) {
		if (tokens.isAt("WITH", "SYSTEM")) {
			return false;
		}
		if (tokens.skip("CHARACTER", "SET") || tokens.skipAny(STORAGE)) {
			takeValue(tokens);
			return true;
		}
		return tokens.skip("WITHOUT", "OIDS") || tokens.skip("ON", "COMMIT", "PRESERVE", "ROWS");
	}

	private static String takeValue(SqlTokens tokens) {
		tokens.skip('=');
		String value = tokens.text();
		tokens.skipOne();
		return value;
	}

	private static void refuse(SqlTokens tokens) throws SQLException {
		if (tokens.isAt("PARTITION")) {
			throw Refusals.unsupported("PARTITION BY",
					"a table has no partitions: remove the clause, and create an index " + "on its columns");
		}
		if (tokens.isAt("INHERITS")) {
			throw Refusals.unsupported("INHERITS", "repeat the columns, and join the tables in a view with UNION ALL");
		}
		if (tokens.isAt("ON", "COMMIT")) {
			throw Refusals.unsupported(Refusals.shown(tokens.takeRest()),
					"a temporary table lasts as long as its connection: remove the clause, and use DROP TABLE");
		}
	}

}
