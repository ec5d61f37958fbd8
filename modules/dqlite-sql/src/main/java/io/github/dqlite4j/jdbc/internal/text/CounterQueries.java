package io.github.dqlite4j.jdbc.internal.text;

import java.util.List;

/**
 * Reads and sets the counter from which a table takes its IDs. SQLite keeps it in
 * {@code sqlite_sequence}, and rolls it back. The bundled engine also remembers the
 * highest ID that it has given. Raising the row by an UPDATE counts as giving, and
 * deleting it makes the engine forget.
 */
public final class CounterQueries {

	/**
	 * Has a row if the node has {@link #givenId}.
	 */
	public static final String KNOWS_GIVEN_IDS = "SELECT 1 FROM pragma_function_list WHERE name = 'dqlite_given_id'";

	private CounterQueries() {
	}

	/**
	 * Return the expression for the stored counter, which is 0 if there is none.
	 */
	public static String stored(String schema, String table) {
		return "ifnull((SELECT seq FROM " + schema + ".sqlite_sequence WHERE name = " + Quoting.literal(table)
				+ " COLLATE NOCASE), 0)";
	}

	/**
	 * Return the expression for the highest ID that a table of the main schema has given,
	 * or 0. It includes those of open transactions, and those that were rolled back.
	 */
	public static String givenId(String table) {
		return "ifnull(dqlite_given_id(" + Quoting.literal(table) + "), 0)";
	}

	/**
	 * Return the expression for the higher of these two.
	 * @param knowsGivenIds whether the node has {@link #givenId}
	 */
	public static String last(String schema, String table, boolean knowsGivenIds) {
		return (knowsGivenIds && schema.equals("main")) ? "max(" + stored(schema, table) + ", " + givenId(table) + ")"
				: stored(schema, table);
	}

	/**
	 * Return the statements that take all IDs up to one. A rollback does not free them.
	 */
	public static List<String> take(String schema, String table, long last) {
		return List.of(addRow(schema, table), "UPDATE " + schema + ".sqlite_sequence SET seq = " + last
				+ " WHERE name = " + Quoting.literal(table) + " AND seq < " + last);
	}

	/**
	 * Return the statements after which a table continues behind its rows. They first add
	 * the counter, which is missing if all inserts were rolled back.
	 */
	public static List<String> restart(String schema, String table) {
		return List.of(addRow(schema, table),
				"DELETE FROM " + schema + ".sqlite_sequence WHERE name = " + Quoting.literal(table));
	}

	private static String addRow(String schema, String table) {
		return "INSERT INTO %1$s.sqlite_sequence SELECT %2$s, 0 WHERE NOT EXISTS (SELECT 1 FROM %1$s.sqlite_sequence WHERE name = %2$s)"
			.formatted(schema, Quoting.literal(table));
	}

}
