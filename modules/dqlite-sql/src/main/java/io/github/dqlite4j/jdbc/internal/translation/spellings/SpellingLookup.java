package io.github.dqlite4j.jdbc.internal.translation.spellings;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import org.jspecify.annotations.Nullable;

/**
 * Asks an index in which spellings it holds a value, where there are too many to list.
 *
 * @param table the table for FROM, with its alias
 * @param term the first term of the index
 */
public record SpellingLookup(String table, String term) {

	/**
	 * Follows a prefix to give a text behind all that begin with it. No character has
	 * this byte.
	 */
	public static final String END = " || x'ff'";

	/**
	 * Return the lookup for a column or its folded form, or {@code null} if no index
	 * begins with that.
	 */
	public static @Nullable SpellingLookup of(Context context, Value rows) throws SQLException {
		IndexKey key = rows.indexed();
		Table.Column column = (key != null) ? key.column() : rows.column();
		Table table = (column != null) ? context.table("main", column.table()) : null;
		// a column that may have other values than its table is a copy
		if (column == null || table == null || table.column(column.name()) != column) {
			return null;
		}
		String name = "dqlite_row." + Quoting.identifier(column.name());
		String term = (key != null) ? key.function() + "(" + name + ")" : name;
		return table.isSortedBy(term, column)
				? new SpellingLookup("main." + Quoting.identifier(table.name()) + " AS dqlite_row", term) : null;
	}

	/**
	 * Return the query for the entries that meet a condition with any row of another
	 * table.
	 */
	public String beside(String other, String condition) {
		return "SELECT " + this.term + " FROM " + other + " CROSS JOIN " + this.table + " WHERE " + condition;
	}

	public String exists(String comparison) {
		return "EXISTS (SELECT 1 FROM " + this.table + " WHERE " + this.term + " " + comparison + ")";
	}

	/**
	 * Return the table {@code dqlite_starts}, which follows the beginnings of entries
	 * character by character.
	 * @param goals a query for its column {@code goal}
	 * @param characters a JSON array of those that may follow its column {@code start}
	 * @param condition whether to try the character {@code value}
	 */
	public String starts(String goals, String characters, String condition) {
		String next = "dqlite_starts.start || dqlite_next.value";
		return "WITH RECURSIVE dqlite_starts(goal, start) AS (SELECT *, '' FROM (" + goals + ") UNION SELECT goal, "
				+ next + " FROM dqlite_starts, json_each(" + characters + ") AS dqlite_next WHERE CASE WHEN "
				+ condition + " THEN " + exists("BETWEEN " + next + " AND " + next + END) + " END) ";
	}

}
