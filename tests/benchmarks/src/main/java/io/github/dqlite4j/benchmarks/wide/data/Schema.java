package io.github.dqlite4j.benchmarks.wide.data;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

import io.github.dqlite4j.testing.Sql;

/**
 * The tables of one application. Their rows are the same in each run, and on both sides.
 */
public enum Schema {

	/**
	 * Tickets with their accounts, notes and payments.
	 */
	HELP_DESK(HelpDesk.TABLES),

	/**
	 * Products with texts and documents to search.
	 */
	CATALOG(Catalog.TABLES),

	/**
	 * Seven years of a wholesaler's purchases.
	 */
	TRADE(Trade.TABLES),

	/**
	 * The stock and the bookings of a chain of depots.
	 */
	DEPOTS(Depots.TABLES);

	/**
	 * A node measures the indexes of a table with this many rows.
	 */
	private static final int ROWS_FOR_STATISTICS = 10_000;

	private static final int ROWS_PER_INSERT = 50_000;

	private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

	private static final int[] PRIMES = { 7919, 104729, 15485, 32452, 49979, 67867, 86028, 10439, 122949 };

	private final List<Table> tables;

	Schema(List<Table> tables) {
		this.tables = tables;
	}

	/**
	 * Return the number of rows with which a table begins.
	 */
	public int rows(String table, int size) {
		return this.tables.stream()
			.filter((each) -> each.name().equals(table))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(this + " has no table " + table))
			.rows()
			.applyAsInt(size);
	}

	/**
	 * Create and fill the tables.
	 */
	public void load(Connection connection, int size) throws SQLException {
		for (Table table : this.tables) {
			Sql.execute(connection, "create table " + table.name() + " (" + table.definition() + ")");
			int rows = table.rows().applyAsInt(size);
			for (int first = 1; first <= rows; first += ROWS_PER_INSERT) {
				Sql.execute(connection,
						"insert into %s (%s) select %s from generate_series(%s::bigint, %s::bigint) as g (i)".formatted(
								table.name(), table.columns(), expand(table.values(), size), first,
								Math.min(first + ROWS_PER_INSERT - 1, rows)));
			}
			for (String statement : table.afterwards()) {
				Sql.execute(connection, expand(statement, size));
			}
		}
	}

	private String expand(String sql, int size) {
		return PLACEHOLDER.matcher(sql).replaceAll((match) -> {
			String name = match.group(1);
			if (!Character.isDigit(name.charAt(0))) {
				return Integer.toString(rows(name, size));
			}
			int prime = PRIMES[Integer.parseInt(name) - 1];
			return "((i * (i + %s)) %% 1000003 * %s %% 999983)".formatted(prime, prime);
		});
	}

	/**
	 * Tell whether a node has written all the statistics that it is going to. It measures
	 * a table again when that gets an index, so the last index of each large table shows
	 * it.
	 */
	public boolean hasStatistics(Connection connection, int size) throws SQLException {
		List<String> indexes = this.tables.stream()
			.filter((table) -> table.rows().applyAsInt(size) >= ROWS_FOR_STATISTICS)
			.flatMap((table) -> table.lastIndex().stream())
			.toList();
		if (indexes.isEmpty()) {
			return true;
		}
		return Sql.number(connection,
				"/* verbatim */ select count(*) from sqlite_schema where name = 'sqlite_stat1'") > 0
				&& Sql.rows(connection, "/* verbatim */ select idx from sqlite_stat1").containsAll(indexes);
	}

}
