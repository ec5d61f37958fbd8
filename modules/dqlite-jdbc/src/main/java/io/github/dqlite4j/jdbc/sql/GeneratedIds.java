package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Supports the generated ids of other databases: {@code SERIAL}, {@code BIGSERIAL},
 * {@code AUTO_INCREMENT}, {@code GENERATED … AS IDENTITY} and {@code IDENTITY}. The
 * engine reads the first two as type names and leaves the id of every row NULL. The
 * driver replaces them with {@code INTEGER PRIMARY KEY AUTOINCREMENT} if the column is
 * the only one of the primary key. Otherwise the statement is rejected, because the
 * engine can't generate ids for other columns.
 */
public final class GeneratedIds {

	private static final Pattern KEYWORDS = Pattern.compile("serial|auto_increment|identity", Pattern.CASE_INSENSITIVE);

	private static final Set<String> WORDS = Set.of("SERIAL", "BIGSERIAL", "SMALLSERIAL", "SERIAL2", "SERIAL4",
			"SERIAL8", "AUTO_INCREMENT", "IDENTITY");

	private static final Pattern PRIMARY_KEY = Pattern.compile("PRIMARY\\s+KEY", Pattern.CASE_INSENSITIVE);

	private GeneratedIds() {
	}

	/**
	 * Rewrite a definition.
	 * @param statement the original statement
	 * @param sql the SQL text to send
	 * @return the text to send instead; the same one if it declares no such column
	 * @throws SQLException if ids can't be generated for a column; the message names it
	 * and the reason
	 */
	public static String rewrite(SqlStatement statement, String sql) throws SQLException {
		if (statement.kind() != StatementKind.DEFINITION || !statement.words().contains("TABLE")
				|| !KEYWORDS.matcher(sql).find()) {
			return sql;
		}
		TableDefinition table = TableDefinition.parse(sql);
		for (TableDefinition.Column column : table.columns()) {
			Marker marker = Marker.find(sql.substring(column.typeSpan().start(), Math.max(column.typeSpan().start(), column.end())));
			if (marker != null) {
				return rewrite(sql, column, table.primaryKeyOf(column), marker);
			}
		}
		return sql;
	}

	private static String rewrite(String sql, TableDefinition.Column column, TableDefinition.@Nullable Key key,
			Marker marker) throws SQLException {
		int markerStart = column.typeSpan().start() + marker.start();
		int markerEnd = column.typeSpan().start() + marker.end();
		if (key == null) {
			throw SqlExceptions.syntax("The column " + column.name() + " can't be "
					+ sql.substring(markerStart, markerEnd).toUpperCase(Locale.ROOT)
					+ ": dqlite (SQLite) only generates values for a single-column primary key. Declare "
					+ column.name() + " as INTEGER PRIMARY KEY AUTOINCREMENT, or set its values in the application",
					"42000");
		}
		String constraints = sql.substring(column.typeSpan().end(), column.end());
		if (markerStart >= column.typeSpan().end()) {
			constraints = sql.substring(column.typeSpan().end(), markerStart).stripTrailing()
					+ sql.substring(markerEnd, column.end());
		}
		String start = sql.substring(0, column.typeSpan().start()) + "INTEGER";
		if (key.inline()) {
			return start + spaced(PRIMARY_KEY.matcher(constraints).replaceFirst("$0 AUTOINCREMENT"))
					+ sql.substring(column.end());
		}
		return start + spaced(constraints) + " PRIMARY KEY AUTOINCREMENT" + sql.substring(column.end(), key.start())
				+ sql.substring(key.end());
	}

	private static String spaced(String constraints) {
		return constraints.isBlank() ? "" : " " + constraints.strip();
	}

	/**
	 * The position of the words that declare a generated id.
	 */
	private record Marker(int start, int end) {

		static @Nullable Marker find(String definition) {
			SqlTokens tokens = new SqlTokens(definition);
			while (!tokens.isAtEnd()) {
				int start = tokens.start();
				if (!tokens.skip("GENERATED", "ALWAYS", "AS")) {
					tokens.skip("GENERATED", "BY", "DEFAULT", "AS");
				}
				boolean found = tokens.isAny(WORDS);
				tokens.skipOne();
				if (found) {
					tokens.takeNames();
					return new Marker(start, tokens.previousEnd());
				}
			}
			return null;
		}

	}

}
