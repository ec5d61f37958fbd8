package io.github.dqlite4j.jdbc.sql;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Gives advice for statements of PostgreSQL, MySQL or H2.
 */
public final class ForeignSql {

	/**
	 * What comes before an advice.
	 */
	public static final String PREFIX = "In dqlite (SQLite) ";

	/**
	 * Patterns with their advice. The matched text has {@code ''} for each literal and a
	 * space for each comment. The first match wins.
	 */
	private static final Map<Pattern, String> REMEDIES = remedies("""
			^REFRESH MATERIALIZED => there are no materialized views: fill a table with DELETE and INSERT … SELECT
			^ALTER VIEW => use CREATE OR REPLACE VIEW, or DROP VIEW and CREATE VIEW
			^CREATE (?>.*?TRIGGER ).* SET NEW\\. => a trigger can't assign to NEW: declare the column with ON UPDATE \
			CURRENT_TIMESTAMP or a DEFAULT, or write AFTER UPDATE … BEGIN UPDATE … ; END""");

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
