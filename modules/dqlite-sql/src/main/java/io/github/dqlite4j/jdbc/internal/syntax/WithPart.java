package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * A part of a statement that writes inside WITH: a table of WITH, or what follows them.
 *
 * @param name the name of the table; empty for the last part
 * @param columns the names that WITH gives its columns
 * @param sql the query or write, with the parameter numbers of the whole statement
 * @param recursive whether WITH says RECURSIVE
 */
public record WithPart(String name, List<String> columns, String sql, boolean recursive) {

	/**
	 * Split a statement that begins with WITH.
	 */
	public static List<WithPart> split(String sql) throws SQLException {
		Cursor cursor = new Cursor(Placeholders.numbered(sql, false), true);
		List<WithPart> parts = new ArrayList<>();
		try {
			cursor.expect("WITH");
			boolean recursive = cursor.skip("RECURSIVE");
			do {
				WithPart part = read(cursor, recursive);
				if (parts.stream().anyMatch((other) -> other.name.equalsIgnoreCase(part.name))) {
					throw SqlErrors.syntax("WITH has the name " + part.name + " twice", SqlState.DUPLICATE_ALIAS);
				}
				parts.add(part);
			}
			while (cursor.skip(','));
			Cursor.require(!cursor.isAtEnd());
			parts.add(new WithPart("", List.of(), cursor.rest().text(), false));
			return parts;
		}
		catch (NotUnderstoodException ex) {
			throw cursor.unexpected("WITH");
		}
	}

	private static WithPart read(Cursor cursor, boolean recursive) {
		String name = cursor.name();
		List<String> columns = cursor.labels();
		cursor.expect("AS");
		cursor.skip("NOT");
		cursor.skip("MATERIALIZED");
		int length = cursor.length(0) - 2;
		cursor.expect('(');
		Cursor.require(length > 0);
		int end = cursor.limit(length);
		String sql = cursor.rest().text();
		cursor.restore(end);
		cursor.expect(')');
		return new WithPart(name, columns, sql, recursive);
	}

}
