package io.github.dqlite4j.node.internal.statistics;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.Parameters;

/**
 * Measures a table with queries. Unlike ANALYZE, it limits the figures to those whose
 * plans also suit a rare value, and a table that has grown since.
 *
 * @param session has the database open
 * @param table the name of the table
 */
record TableMeasurement(NodeSession session, String table) {

	/**
	 * A table that is said to have a few rows is scanned in inner loops.
	 */
	private static final long LEAST_ROWS = 1000;

	/**
	 * SQLite expects 1/64 of the rows between two bounds. An index with few values should
	 * lose against such a range, but not against a scan or a single bound.
	 */
	private static final long LEAST_VALUES = 32;

	/**
	 * What SQLite assumes without statistics.
	 */
	private static final long DEFAULT_ROWS_PER_VALUE = 10;

	/**
	 * SQLite does not see that LIMIT ends a scan early. With true figures, it would get
	 * the newest 20 lines of a join by going through all customers and their orders, and
	 * sorting. So a parent is said to have more children than it has.
	 */
	private static final long CHILDREN_FACTOR = 3;

	private static final int SAMPLED_VALUES = 10_000;

	private static final String INDEXES = "SELECT name, CAST(\"unique\" AS TEXT) FROM pragma_index_list(?) WHERE NOT partial";

	/**
	 * Selects the SQL, the kind and the direction of each term of an index.
	 */
	private static final String TERMS = """
			SELECT format('"%w" COLLATE "%w"', name, coll), CASE WHEN name IS NULL THEN 'expression'
			WHEN name LIKE '%!_id' ESCAPE '!' OR name IN (SELECT "from" FROM pragma_foreign_key_list(?))
			THEN 'reference' ELSE 'column' END, iif("desc", 'DESC', 'ASC') FROM pragma_index_xinfo(?) WHERE key ORDER BY seqno""";

	private static final String ROWS_PER_VALUE = """
			SELECT ifnull(sum(n) / count(*), %s) FROM (
			SELECT count(*) AS n FROM %s INDEXED BY %s WHERE %s IS NOT NULL GROUP BY %s LIMIT %s)""";

	private static final String COMMON_VALUES = """
			SELECT %s, CAST(min(n, %s) AS TEXT) FROM (SELECT %s AS value, count(*) AS n FROM %s INDEXED BY %s
			GROUP BY 1 HAVING count(*) > %s) WHERE %s ORDER BY value %s""";

	private static final String NULLS = "SELECT count(*) FROM (SELECT 1 FROM %s INDEXED BY %s WHERE %s IS NULL LIMIT %s)";

	long count() throws IOException {
		return number("SELECT count(*) FROM " + quote(this.table));
	}

	/**
	 * Return how many row IDs lie between the lowest and the highest one. That tells of
	 * growth without counting.
	 */
	long idSpan() throws IOException {
		return number(
				"SELECT CAST(ifnull((SELECT max(_rowid_) FROM %1$s) - (SELECT min(_rowid_) FROM %1$s), 0) AS INTEGER)"
					.formatted(quote(this.table)));
	}

	/**
	 * Measure the indexes.
	 * @param count the result of {@link #count}
	 */
	TableStatistics run(long count) throws IOException {
		long rows = Math.max(LEAST_ROWS, count);
		Map<String, String> byIndex = new HashMap<>();
		Map<String, CommonValues> common = new HashMap<>();
		byIndex.put(TableStatistics.TABLE, TableStatistics.stat(List.of(rows)));
		// the queries of versions are written for SQLite's assumptions about indexes
		if (rows >= TableStatistics.LARGE && !this.table.startsWith("vc_")) {
			Map<Index, List<Long>> measured = new HashMap<>();
			for (Index index : indexes()) {
				measured.put(index, figures(index, rows));
			}
			allowForNulls(measured, rows);
			long ofKeys = rows / LEAST_ROWS * CHILDREN_FACTOR;
			for (Map.Entry<Index, List<Long>> index : measured.entrySet()) {
				long figure = index.getValue().get(1);
				if (figure > ofKeys) {
					common.put(index.getKey().name(), commonValues(index.getKey(), ofKeys, rows / 2));
					lower(index.getValue(), ofKeys);
				}
			}
			measured.forEach((index, figures) -> byIndex.put(index.name(), TableStatistics.stat(figures)));
		}
		return new TableStatistics(byIndex, common);
	}

	/**
	 * A column with few values often has a rare one, which is the one that is looked up.
	 * So it gets the highest figure of a key, and its common values are listed. One of
	 * them may become rare too, so none is said to have so many rows that a scan would
	 * win.
	 */
	private CommonValues commonValues(Index index, long least, long most) throws IOException {
		List<String> term = index.terms().get(0);
		String query = COMMON_VALUES.formatted(CommonValues.TYPE_AND_BYTES, most, term.get(0), quote(this.table),
				quote(index.name()), least, CommonValues.IS_LISTED, term.get(2));
		return CommonValues.of(this.session.rows(query, Parameters.NONE), (int) number(
				"SELECT count(*) FROM pragma_index_xinfo(" + StoredStatistics.literal(index.name()) + ")"));
	}

	/**
	 * SQLite multiplies the rows of a common value by the ratios of the later figures, so
	 * these keep their ratios.
	 */
	private static void lower(List<Long> figures, long first) {
		long measured = figures.get(1);
		for (int i = 1; i < figures.size(); i++) {
			figures.set(i, Math.max(1, figures.get(i) * first / measured));
		}
	}

	private List<Index> indexes() throws IOException {
		List<Index> indexes = new ArrayList<>();
		for (List<String> index : this.session.rows(INDEXES, Parameters.of(this.table))) {
			List<List<String>> terms = this.session.rows(TERMS, Parameters.of(this.table, index.get(0)));
			// it may have been dropped meanwhile
			if (!terms.isEmpty()) {
				indexes.add(new Index(index.get(0), index.get(1).equals("1"), terms));
			}
		}
		return indexes;
	}

	/**
	 * SQLite expects twice as many rows for IS NULL as for a value. If each coupon has
	 * one order, it would read all orders without a coupon for each customer of a join.
	 * So a column with many NULLs gets 3/4 of the highest figure that a key of a join may
	 * have: {@code coupon IS NULL} loses against that key, and {@code coupon = ?} wins.
	 */
	private void allowForNulls(Map<Index, List<Long>> measured, long rows) throws IOException {
		long ofJoins = measured.values()
			.stream()
			.mapToLong((figures) -> figures.get(1))
			.filter((figure) -> figure <= rows / LEAST_ROWS * CHILDREN_FACTOR)
			.reduce(DEFAULT_ROWS_PER_VALUE, Math::max);
		for (Map.Entry<Index, List<Long>> index : measured.entrySet()) {
			List<String> term = index.getKey().terms().get(0);
			if (!term.get(1).equals("expression")) {
				long nulls = number(
						NULLS.formatted(quote(this.table), quote(index.getKey().name()), term.get(0), ofJoins * 3 / 4));
				index.getValue().set(1, Math.max(index.getValue().get(1), nulls));
			}
		}
	}

	/**
	 * Return the rows of an index, followed by those for one value of its first term, of
	 * its first two terms, and so on.
	 */
	private List<Long> figures(Index index, long rows) throws IOException {
		List<Long> figures = new ArrayList<>(List.of(rows));
		List<String> columns = new ArrayList<>();
		boolean measurable = true;
		long figure = rows / LEAST_VALUES;
		List<List<String>> terms = index.terms();
		for (List<String> term : terms) {
			columns.add(term.get(0));
			measurable &= figure > 1 && !term.get(1).equals("expression");
			figure = Math.min(figure, measurable ? rowsPerValue(index.name(), columns) : DEFAULT_ROWS_PER_VALUE);
			if (term.get(1).equals("reference")) {
				// a parent is said to have LEAST_ROWS, so a join must expect as many
				// values
				figure = Math.min(figure, rows / LEAST_ROWS);
			}
			figures.add(figure);
			// at a limit, a further column must still promise fewer rows
			figure = Math.max(1, figure * 3 / 4);
		}
		if (terms.get(0).get(1).equals("reference") && !(index.unique() && terms.size() == 1)) {
			figures.set(1, figures.get(1) * CHILDREN_FACTOR);
		}
		return figures;
	}

	private long rowsPerValue(String index, List<String> columns) throws IOException {
		return number(ROWS_PER_VALUE.formatted(DEFAULT_ROWS_PER_VALUE, quote(this.table), quote(index),
				columns.get(columns.size() - 1), String.join(", ", columns), SAMPLED_VALUES));
	}

	private long number(String query) throws IOException {
		return Long.parseLong(this.session.texts("SELECT CAST((" + query + ") AS TEXT)", Parameters.NONE).get(0));
	}

	static String quote(String name) {
		return '"' + name.replace("\"", "\"\"") + '"';
	}

	private record Index(String name, boolean unique, List<List<String>> terms) {
	}

}
