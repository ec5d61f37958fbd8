package io.github.dqlite4j.node.internal.statistics;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.node.transport.NodeSession;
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

	private static final int SAMPLED_VALUES = 10_000;

	private static final String INDEXES = "SELECT name FROM pragma_index_list(?) WHERE NOT partial";

	/**
	 * Selects the SQL and the kind of each term of an index.
	 */
	private static final String TERMS = """
			SELECT format('"%w" COLLATE "%w"', name, coll), CASE WHEN name IS NULL THEN 'expression'
			WHEN name LIKE '%!_id' ESCAPE '!' OR name IN (SELECT "from" FROM pragma_foreign_key_list(?))
			THEN 'reference' ELSE 'column' END FROM pragma_index_xinfo(?) WHERE key ORDER BY seqno""";

	private static final String ROWS_PER_VALUE = """
			SELECT ifnull(sum(n) / count(*), %s) FROM (
			SELECT count(*) AS n FROM %s INDEXED BY %s WHERE %s IS NOT NULL GROUP BY %s LIMIT %s)""";

	TableStatistics run() throws IOException {
		long rows = Math.max(LEAST_ROWS, number("SELECT count(*) FROM " + quote(this.table)));
		Map<String, String> byIndex = new HashMap<>();
		byIndex.put(TableStatistics.TABLE, TableStatistics.stat(List.of(rows)));
		// the queries of versions are written for SQLite's assumptions about indexes
		if (rows >= TableStatistics.LARGE && !this.table.startsWith("vc_")) {
			for (String index : this.session.texts(INDEXES, Parameters.of(this.table))) {
				byIndex.put(index, TableStatistics.stat(figures(index, rows)));
			}
		}
		return new TableStatistics(byIndex);
	}

	/**
	 * Return the rows of an index, followed by those for one value of its first term, of
	 * its first two terms, and so on.
	 */
	private List<Long> figures(String index, long rows) throws IOException {
		List<Long> figures = new ArrayList<>(List.of(rows));
		List<String> columns = new ArrayList<>();
		boolean measurable = true;
		long figure = rows / LEAST_VALUES;
		for (List<String> term : this.session.rows(TERMS, Parameters.of(this.table, index))) {
			columns.add(term.get(0));
			measurable &= figure > 1 && !term.get(1).equals("expression");
			figure = Math.min(figure, measurable ? rowsPerValue(index, columns) : DEFAULT_ROWS_PER_VALUE);
			if (term.get(1).equals("reference")) {
				// a parent is said to have LEAST_ROWS, so a join must expect as many
				// values
				figure = Math.min(figure, rows / LEAST_ROWS);
			}
			figures.add(figure);
			// at a limit, a further column must still promise fewer rows
			figure = Math.max(1, figure * 3 / 4);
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

	private static String quote(String name) {
		return '"' + name.replace("\"", "\"\"") + '"';
	}

}
