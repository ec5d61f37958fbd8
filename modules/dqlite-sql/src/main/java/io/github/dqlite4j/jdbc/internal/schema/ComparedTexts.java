package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * Searches a whole database for the indexes that
 * {@linkplain SpellingUses#warnOfComparedText compare a column with a text}, as in
 * {@code WHERE deleted = 'false'}.
 */
public final class ComparedTexts {

	private static final String PARTIAL_INDEXES = SqlParser.verbatim(ObjectQueries.PARTIAL_INDEXES_WITH_TEXT);

	private ComparedTexts() {
	}

	/**
	 * Log each such index with its repair.
	 */
	public static void warn(Statement statement) throws SQLException {
		try (ResultSet rows = statement.executeQuery(PARTIAL_INDEXES)) {
			while (rows.next()) {
				Table table = new Table(rows.getString(1), List.of(rows.getString(2)));
				table.columns().forEach((column) -> table.spellingUses().warnOfComparedText(column.name()));
			}
		}
	}

}
