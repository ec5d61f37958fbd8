package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Adds advice to the engine's errors for SQL of PostgreSQL, MySQL or H2.
 */
public final class ForeignSql {

	private static final int SQL_ERROR = 1;

	/**
	 * What comes before an advice.
	 */
	public static final String PREFIX = "In dqlite (SQLite) ";

	/**
	 * The errors for what the engine does not know. Others, such as a missing table, are
	 * not caused by a construct of another database.
	 */
	private static final Pattern UNKNOWN = Pattern.compile("near \"|unrecognized token|no such function");

	/**
	 * Patterns with their advice. The matched text has {@code ''} for each literal and a
	 * space for each comment. The first match wins.
	 */
	private static final Map<Pattern, String> REMEDIES = remedies(
			"""
					^MERGE .* USING => use INSERT … ON CONFLICT (key) DO UPDATE SET column = excluded.column
					^REFRESH MATERIALIZED => there are no materialized views: fill a table with DELETE and INSERT … SELECT
					^ALTER VIEW => use CREATE OR REPLACE VIEW, or DROP VIEW and CREATE VIEW
					^CREATE (?>.*?TRIGGER ).* SET NEW\\. => a trigger can't assign to NEW: declare the column with ON UPDATE \
					CURRENT_TIMESTAMP or a DEFAULT, or write AFTER UPDATE … BEGIN UPDATE … ; END
					(?<![A-Z_0-9.])ARRAY_AGG ?\\( => use json_group_array(value)
					(?<![A-Z_0-9.])TO_TSVECTOR ?\\( => search words in a table of FTS5: CREATE VIRTUAL TABLE name USING fts5(column)""");

	private ForeignSql() {
	}

	private static Map<Pattern, String> remedies(String lines) {
		Map<Pattern, String> remedies = new LinkedHashMap<>();
		lines.lines()
			.map((line) -> line.split(" => "))
			.forEach((remedy) -> remedies.put(Pattern.compile(remedy[0]), remedy[1]));
		return remedies;
	}

	/**
	 * Add advice to an error of the engine, if there is any.
	 * @param ex the error
	 * @param sql the statement
	 * @return an exception with the advice, or the same one if there is none
	 */
	public static SQLException explain(SQLSyntaxErrorException ex, String sql) {
		if (ex.getErrorCode() == SQL_ERROR && String.valueOf(ex.getMessage()).startsWith("unknown database")) {
			return new SQLSyntaxErrorException(
					ex.getMessage() + ". " + PREFIX + "there is one schema: give it this name "
							+ "with spring.flyway.default-schema or Connection.setSchema, or remove the name",
					ex.getSQLState(), ex.getErrorCode(), ex.getCause());
		}
		String hint = (ex.getErrorCode() == SQL_ERROR && UNKNOWN.matcher(String.valueOf(ex.getMessage())).lookingAt())
				? hint(sql) : "";
		return hint.isEmpty() ? ex : new SQLSyntaxErrorException(ex.getMessage() + hint, ex.getSQLState(),
				ex.getErrorCode(), ex.getCause());
	}

	/**
	 * Return the advice for a statement that has failed.
	 * @param sql the statement
	 * @return a sentence to append to the message; empty if there is no advice
	 */
	public static String hint(String sql) {
		String advice = advice(sql);
		return (advice != null) ? ". " + PREFIX + advice : "";
	}

	static @Nullable String advice(String sql) {
		StringBuilder normal = new StringBuilder(sql.length());
		SqlTokens tokens = new SqlTokens(sql);
		while (!tokens.isAtEnd()) {
			normal.append((tokens.previousEnd() < tokens.start() && !normal.isEmpty()) ? " " : "")
				.append((tokens.type() == SqlToken.Type.LITERAL) ? "''" : tokens.text().toUpperCase(Locale.ROOT));
			tokens.next();
		}
		for (Map.Entry<Pattern, String> remedy : REMEDIES.entrySet()) {
			if (remedy.getKey().matcher(normal).find()) {
				return remedy.getValue();
			}
		}
		return null;
	}

}
