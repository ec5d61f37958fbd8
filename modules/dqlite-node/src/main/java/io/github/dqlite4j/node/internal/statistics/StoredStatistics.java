package io.github.dqlite4j.node.internal.statistics;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.Parameters;

/**
 * The content of {@code sqlite_stat1} and {@code sqlite_stat4}.
 *
 * @param schemaVersion the version of the schema when it was read
 * @param tables the statistics by the names of their tables
 * @param columns the summaries by the names of their tables and columns
 */
record StoredStatistics(int schemaVersion, Map<String, TableStatistics> tables,
		Map<String, Map<String, ColumnSummary>> columns) {

	private static final String VERSION = "SELECT CAST(schema_version AS TEXT) FROM pragma_schema_version";

	private static final String EXISTS = "SELECT name FROM sqlite_schema WHERE name = ?";

	private static final String ROWS = "SELECT format('%s', tbl), format('%s', idx), format('%s', stat) FROM sqlite_stat1";

	private static final String SAMPLES = """
			SELECT format('%s', tbl), format('%s', idx), hex(sample), format('%d', neq) FROM sqlite_stat4 WHERE idx IS NOT NULL""";

	private static final String SUMMARIES = """
			SELECT format('%s', tbl), format('%s', nlt), hex(sample) FROM sqlite_stat4 WHERE idx IS NULL AND neq = ?""";

	static StoredStatistics read(NodeSession session) throws IOException {
		int version = Integer.parseInt(session.texts(VERSION, Parameters.NONE).get(0));
		Map<String, TableStatistics> tables = new HashMap<>();
		if (!session.texts(EXISTS, Parameters.of("sqlite_stat1")).isEmpty()) {
			for (List<String> row : session.rows(ROWS, Parameters.NONE)) {
				tables.computeIfAbsent(row.get(0), (table) -> new TableStatistics(new HashMap<>(), new HashMap<>()))
					.byIndex()
					.put(row.get(1), row.get(2));
			}
		}
		Map<String, Map<String, ColumnSummary>> columns = new HashMap<>();
		if (!session.texts(EXISTS, Parameters.of("sqlite_stat4")).isEmpty()) {
			for (List<String> row : session.rows(SUMMARIES, Parameters.of(ColumnSummary.FORMAT))) {
				ColumnSummary summary = ColumnSummary.parse(row.get(2));
				if (summary != null) {
					columns.computeIfAbsent(row.get(0), (table) -> new HashMap<>()).put(row.get(1), summary);
				}
			}
			for (List<String> row : session.rows(SAMPLES, Parameters.NONE)) {
				TableStatistics table = tables.get(row.get(0));
				if (table != null) {
					table.common()
						.computeIfAbsent(row.get(1), (index) -> new CommonValues(new HashMap<>()))
						.rows()
						.put(row.get(2), Long.parseLong(row.get(3)));
				}
			}
		}
		return new StoredStatistics(version, tables, columns);
	}

	TableStatistics of(String table) {
		return this.tables.getOrDefault(table, TableStatistics.NONE);
	}

	Map<String, ColumnSummary> columnsOf(String table) {
		return this.columns.getOrDefault(table, Map.of());
	}

	/**
	 * Return the statements that replace the statistics of some tables. Other connections
	 * only load them with a new version of the schema. That version has the same mark, so
	 * no translated statement is refused.
	 * @param changes the new statistics of indexes, by table
	 * @param summaries the new ones of columns, by table. It must have all tables of the
	 * changes
	 */
	List<String> replacing(Map<String, TableStatistics> changes, Map<String, Map<String, ColumnSummary>> summaries) {
		// this only creates the two tables
		List<String> statements = new ArrayList<>(List.of("ANALYZE sqlite_schema"));
		statements.add(changes.keySet()
			.stream()
			.map(StoredStatistics::literal)
			.collect(Collectors.joining(", ", "DELETE FROM sqlite_stat1 WHERE tbl IN (", ")")));
		// also those that an earlier release has left behind
		statements.add("DELETE FROM sqlite_stat4 WHERE tbl NOT IN (SELECT tbl FROM sqlite_stat1)");
		statements.add(summaries.keySet()
			.stream()
			.map(StoredStatistics::literal)
			.collect(Collectors.joining(", ", "DELETE FROM sqlite_stat4 WHERE idx IS NULL AND tbl IN (", ")")));
		List<String> rows = new ArrayList<>();
		changes.forEach((table, statistics) -> statistics.byIndex()
			.forEach((index, stat) -> rows.add("(%s, %s, '%s')".formatted(literal(table),
					index.equals(TableStatistics.TABLE) ? "NULL" : literal(index), stat))));
		if (!rows.isEmpty()) {
			statements.add("INSERT INTO sqlite_stat1 VALUES " + String.join(", ", rows));
		}
		List<String> samples = new ArrayList<>();
		changes.forEach((table, statistics) -> statistics.common()
			.forEach((index, values) -> values.cells()
				.forEach((cells) -> samples.add("(%s, %s, %s)".formatted(literal(table), literal(index), cells)))));
		summaries.forEach((table, byColumn) -> byColumn
			.forEach((column, summary) -> samples.add("(%s, NULL, '%s', %s, NULL, x'%s')".formatted(literal(table),
					ColumnSummary.FORMAT, literal(column), summary.hex()))));
		if (!samples.isEmpty()) {
			statements.add("INSERT INTO sqlite_stat4 VALUES " + String.join(", ", samples));
		}
		statements.add("PRAGMA schema_version = " + (this.schemaVersion + Parameters.SCHEMA_MARKS));
		return statements;
	}

	static String literal(String text) {
		return "'" + text.replace("'", "''") + "'";
	}

}
