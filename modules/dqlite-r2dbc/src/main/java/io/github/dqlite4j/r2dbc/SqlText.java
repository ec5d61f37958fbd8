package io.github.dqlite4j.r2dbc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.ParameterNumbers;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokenizer;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * The text of a statement for the JDBC driver, and its parameters. The engine takes
 * {@code $2} for a name and would number it by its place, so it becomes {@code ?2}.
 *
 * @param sql the text
 * @param statements the statements in it
 * @param indexes the indexes of the parameters by their names
 * @param end the position after the last token that is not a semicolon
 */
record SqlText(String sql, List<SqlStatement> statements, Map<String, Integer> indexes, int end) {

	private static final Pattern NUMBERED = Pattern.compile("[$?](\\d{1,6})(::.*)?");

	static SqlText of(String text) {
		StringBuilder sql = new StringBuilder(text);
		Map<String, Integer> indexes = new HashMap<>();
		ParameterNumbers numbers = new ParameterNumbers();
		String numbered = null;
		String other = null;
		int end = 0;
		SqlTokenizer tokens = new SqlTokenizer(text);
		for (SqlToken token = tokens.next(); token != null; token = tokens.next()) {
			end = token.is(';') ? end : token.end();
			if (token.type() != SqlToken.Type.PARAMETER || text.startsWith("::", token.start() - 1)) {
				continue;
			}
			String marker = token.text();
			Matcher number = NUMBERED.matcher(marker);
			if (number.matches()) {
				numbered = marker;
				sql.setCharAt(token.start(), '?');
				indexes.put(marker.charAt(0) + number.group(1), Integer.parseInt(number.group(1)) - 1);
				continue;
			}
			other = marker;
			int index = numbers.next(marker) - 1;
			if (!marker.equals("?")) {
				indexes.put(marker, index);
				indexes.putIfAbsent(marker.substring(1), index);
			}
		}
		if (numbered != null && other != null) {
			throw new IllegalArgumentException("The statement has the markers " + numbered + " and " + other
					+ ", which could stand for the same parameter: number all markers or none");
		}
		String translated = sql.toString();
		return new SqlText(translated, SqlParser.parse(translated), indexes, end);
	}

	int parameterCount() {
		int count = 0;
		for (SqlStatement statement : this.statements) {
			count = Math.max(count, statement.parameterCount());
		}
		return count;
	}

	/**
	 * Return the kind of a statement of the text.
	 */
	StatementKind kind(int statement) {
		return (statement < this.statements.size()) ? this.statements.get(statement).kind() : StatementKind.OTHER;
	}

	/**
	 * Return the text with a RETURNING clause, unless it has one.
	 * @param columns the names, quoted or not; none for all columns
	 */
	SqlText returning(List<String> columns) {
		if (this.statements.size() == 1 && kind(0) == StatementKind.RETURNING) {
			return this;
		}
		if (this.statements.size() != 1 || !kind(0).countsRows()) {
			throw new IllegalStateException(
					"returnGeneratedValues needs one INSERT, UPDATE or DELETE, but the text is: " + this.sql);
		}
		String names = columns.isEmpty() ? "*" : columns.stream().map(SqlText::quote).collect(Collectors.joining(", "));
		String text = this.sql.substring(0, this.end) + " RETURNING " + names;
		return new SqlText(text, SqlParser.parse(text), this.indexes, text.length());
	}

	private static String quote(String column) {
		SqlToken token = new SqlTokenizer(column).next();
		if (token != null && token.type() == SqlToken.Type.QUOTED_NAME && token.text().equals(column)) {
			return Quoting.identifier(token.name());
		}
		return column.equals("*") ? column : Quoting.identifier(ColumnLabels.folded(column));
	}

}
