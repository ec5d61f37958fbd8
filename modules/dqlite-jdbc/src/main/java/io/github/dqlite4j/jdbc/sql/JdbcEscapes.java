package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Replaces JDBC escapes, such as {@code {ts '2026-11-21 14:30:00'}} and {@code {fn
 * ucase(name)}}, with SQL that the engine supports.
 */
public final class JdbcEscapes {

	/**
	 * The JDBC functions that have another name in SQLite.
	 */
	private static final Map<String, String> FUNCTIONS = Map.of("ASCII", "unicode", "CHAR_LENGTH", "length", "CURDATE",
			"date", "CURTIME", "time", "LCASE", "lower", "LOG", "ln", "NOW", "datetime", "UCASE", "upper");

	private final String sql;

	private final SqlTokens tokens;

	private JdbcEscapes(String sql) {
		this.sql = sql;
		this.tokens = new SqlTokens(sql);
	}

	/**
	 * Replace the escapes of a text.
	 * @param sql the text
	 * @return the text without escapes
	 * @throws SQLException if an escape is not supported or not closed
	 */
	public static String replace(String sql) throws SQLException {
		if (sql.indexOf('{') < 0) {
			return sql;
		}
		JdbcEscapes escapes = new JdbcEscapes(sql);
		return escapes.read(0) + sql.substring(escapes.tokens.start());
	}

	/**
	 * Read until the end of the text or of the current escape.
	 * @param start the position to start at
	 * @return the text without escapes
	 */
	private String read(int start) throws SQLException {
		StringBuilder text = new StringBuilder();
		int copied = start;
		while (!this.tokens.isAtEnd() && !this.tokens.is('}')) {
			if (this.tokens.is('{')) {
				text.append(this.sql, copied, this.tokens.start()).append(escape());
				copied = this.tokens.previousEnd();
			}
			else {
				this.tokens.next();
			}
		}
		return text.append(this.sql, copied, this.tokens.start()).toString();
	}

	private String escape() throws SQLException {
		int brace = this.tokens.start();
		this.tokens.next();
		int keyword = this.tokens.start();
		String name = this.tokens.text().toUpperCase(Locale.ROOT);
		this.tokens.next();
		String text = switch (name) {
			case "D", "T", "TS", "OJ" -> read(this.tokens.start());
			case "ESCAPE", "LIMIT" -> read(keyword);
			case "FN" -> {
				String function = this.tokens.takeName();
				yield FUNCTIONS.getOrDefault(function.toUpperCase(Locale.ROOT), function) + read(this.tokens.start());
			}
			default -> throw SqlExceptions.unsupported("The JDBC escape {" + name + " …}");
		};
		if (!this.tokens.skip('}')) {
			throw SqlExceptions.state("The JDBC escape at index " + brace + " has no closing '}'", "42000");
		}
		return text;
	}

}
