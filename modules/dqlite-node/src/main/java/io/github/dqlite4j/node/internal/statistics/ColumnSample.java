package io.github.dqlite4j.node.internal.statistics;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.Parameters;

/**
 * Summarizes the columns of a table from a sample of its rows. The rows are chosen by a
 * hash of their IDs, so the same data always gives the same sample.
 *
 * @param session has the database open
 * @param table the name of a table with row IDs
 */
record ColumnSample(NodeSession session, String table) {

	private static final int ROWS = 2000;

	private static final int PRIME = Integer.MAX_VALUE;

	/**
	 * A virtual column would have to be calculated, which may fail.
	 */
	private static final String COLUMNS = "SELECT name FROM pragma_table_xinfo(?) WHERE hidden IN (0, 3) LIMIT 200";

	/**
	 * A long value is not read. It is taken to be unique.
	 */
	private static final String KEYS = """
			ifnull(group_concat(dqlite_statistics_key(iif(octet_length(%1$s) > 1000, 'row ' || _rowid_, %1$s))), '')""";

	/**
	 * The inner query reads only the smallest index.
	 */
	private static final String SAMPLE = """
			SELECT CAST(count(*) AS TEXT), %1$s FROM %2$s WHERE _rowid_ IN (
			SELECT _rowid_ FROM %2$s WHERE (%3$s) * (%3$s) %% %4$s <= %5$s LIMIT %6$s)""";

	private static final String SCATTERED_ID = "_rowid_ % " + PRIME + " * 1103515245 % " + PRIME;

	/**
	 * Return the summaries by the names of their columns, or none for an empty table.
	 * @param rows the rows of the table
	 */
	Map<String, ColumnSummary> summaries(long rows) throws IOException {
		Map<String, ColumnSummary> summaries = new HashMap<>();
		List<String> columns = this.session.texts(COLUMNS, Parameters.of(this.table));
		if (rows == 0 || columns.isEmpty()) {
			return summaries;
		}
		List<String> names = columns.stream().map(TableMeasurement::quote).toList();
		String query = SAMPLE.formatted(names.stream().map(KEYS::formatted).collect(Collectors.joining(", ")),
				TableMeasurement.quote(this.table), SCATTERED_ID, PRIME, (long) PRIME * ROWS / rows, 2 * ROWS);
		List<String> sample = this.session.rows(query, Parameters.NONE).get(0);
		int sampled = Integer.parseInt(sample.get(0));
		for (int i = 0; sampled > 0 && i < columns.size(); i++) {
			double[] keys = Arrays.stream(sample.get(i + 1).split(","))
				.filter((key) -> !key.isEmpty())
				.mapToDouble(Double::parseDouble)
				.toArray();
			summaries.put(columns.get(i), ColumnSummary.of(keys, sampled, rows));
		}
		return summaries;
	}

}
