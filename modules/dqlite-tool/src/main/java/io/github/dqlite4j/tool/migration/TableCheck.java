package io.github.dqlite4j.tool.migration;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.internal.findings.Finding;
import io.github.dqlite4j.tool.internal.findings.Respelling;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of one table, and collects the problems of its columns.
 */
final class TableCheck {

	private final String name;

	private final int examples;

	/**
	 * The columns to read. Their positions are those in the result.
	 */
	private final List<String> selected = new ArrayList<>();

	private final List<ColumnCheck> checks = new ArrayList<>();

	private final Map<String, Integer> primaryKey = new LinkedHashMap<>();

	/**
	 * The rowid by a name that no column has; empty if there is none.
	 */
	private final Map<String, Integer> rowid = new LinkedHashMap<>();

	TableCheck(String name, String definition, List<String> indexes, int examples) throws SQLException {
		this.name = name;
		this.examples = examples;
		Table model = new Table(definition, indexes);
		List<Table.Column> columns = model.columns();
		columns.stream()
			.filter(TableCheck::hasRules)
			.forEach((column) -> this.checks.add(new ColumnCheck(column, Respelling.of(column, model.spellingUses()))));
		TableDefinition table = TableDefinition.parse(definition);
		table.primaryColumns().forEach((column) -> this.primaryKey.put(column, select(column)));
		if (!table.withoutRowid()) {
			Stream.of("rowid", "_rowid_", "oid")
				.filter((alias) -> columns.stream().noneMatch((column) -> column.name().equalsIgnoreCase(alias)))
				.findFirst()
				.ifPresent((alias) -> this.rowid.put(alias, select(alias)));
		}
	}

	/**
	 * Large texts and bytes that can't be wrong need not be fetched.
	 */
	private static boolean hasRules(Table.Column column) {
		return !column.generated() && (column.nullableKey() || switch (column.type().kind()) {
			case UNKNOWN, BINARY -> false;
			case TEXT -> column.type().size() > 0 || column.type().form().isSimple();
			default -> true;
		});
	}

	private int select(String column) {
		if (!this.selected.contains(column)) {
			this.selected.add(column);
		}
		return this.selected.indexOf(column) + 1;
	}

	/**
	 * Check all rows.
	 * @return their number
	 */
	long run(Connection connection, Progress progress) throws SQLException {
		// behind a plus, neither engine nor driver converts a value to its declared type
		String columns = this.selected.isEmpty() ? "1"
				: this.selected.stream()
					.map((column) -> "+" + Quoting.identifier(column))
					.collect(Collectors.joining(", "));
		String activity = "check " + Output.printable(this.name);
		long count = 0;
		try (Statement statement = connection.createStatement();
				ResultSet row = statement
					.executeQuery(SqlParser.asStored("SELECT " + columns + " FROM " + Quoting.identifier(this.name)))) {
			while (row.next()) {
				count++;
				for (ColumnCheck check : this.checks) {
					check.check(row);
				}
				progress.show(activity, count, 0, "rows");
			}
		}
		return count;
	}

	List<Finding> findings() {
		return this.checks.stream().flatMap(ColumnCheck::findings).toList();
	}

	/**
	 * Return the primary key, with the rowid if that alone does not tell the row.
	 */
	private Map<String, String> key(ResultSet row) throws SQLException {
		Map<String, Integer> positions = new LinkedHashMap<>(this.primaryKey);
		boolean complete = !positions.isEmpty();
		for (int position : positions.values()) {
			complete &= row.getObject(position) != null;
		}
		positions.putAll(complete ? Map.of() : this.rowid);
		Map<String, String> key = new LinkedHashMap<>();
		for (Map.Entry<String, Integer> column : positions.entrySet()) {
			key.put(column.getKey(), Finding.show(row.getObject(column.getValue())));
		}
		return key;
	}

	private final class ColumnCheck {

		private final Table.Column column;

		private final int position;

		private final @Nullable Respelling respelling;

		private final Map<String, Finding> refused = new TreeMap<>();

		private @Nullable Finding misspelt;

		ColumnCheck(Table.Column column, @Nullable Respelling respelling) {
			this.column = column;
			this.position = select(column.name());
			this.respelling = respelling;
		}

		void check(ResultSet row) throws SQLException {
			Object read = row.getObject(this.position);
			Object value = (read instanceof Integer number) ? Long.valueOf(number) : read;
			try {
				this.column.check(value);
			}
			catch (SQLException ex) {
				Finding finding = this.refused.computeIfAbsent(String.valueOf(ex.getSQLState()),
						(state) -> finding("refused", (count) -> "invalid value in " + Finding.counted(count, "row")
								+ " (SQLState " + state + ")")
							.withState(state)
							.withAdvice("Correct the values, or change the column"));
				if (finding.occurs(TableCheck.this.examples)) {
					finding.add(key(row), value, String.valueOf(ex.getMessage()));
				}
			}
			if (value != null && this.respelling != null) {
				checkSpelling(row, value, this.respelling);
			}
		}

		private void checkSpelling(ResultSet row, Object value, Respelling rule) throws SQLException {
			Object replacement = rule.replacement(value);
			if (replacement == null) {
				return;
			}
			if (this.misspelt == null) {
				this.misspelt = finding("spelling", (count) -> "queries may miss " + Finding.counted(count, "row"))
					.withRepair("Repair", rule.repair(this.column));
			}
			if (this.misspelt.occurs(TableCheck.this.examples)) {
				this.misspelt.add(key(row), value,
						Finding.show(value) + " is stored as " + Finding.show(replacement) + " today");
			}
		}

		private Finding finding(String kind, LongFunction<String> summary) {
			return new Finding(kind, this.column.table(), this.column.name(), summary);
		}

		/**
		 * Return the note on a decimal column that holds fewer digits than it declares.
		 * It counts no problem, because all its rows are right.
		 */
		private Finding narrow() {
			return finding("narrow", (count) -> "keeps only 15 digits, and refuses longer values such as an average")
				.withRepair("Widen it", "ALTER TABLE " + Quoting.name(this.column.table()) + " ALTER COLUMN "
						+ Quoting.name(this.column.name()) + " TYPE " + this.column.declaredType());
		}

		Stream<Finding> findings() {
			Finding narrow = WideDecimals.isNarrow(this.column.declaredType()) ? narrow() : null;
			return Stream.concat(this.refused.values().stream(),
					Stream.concat(Stream.ofNullable(this.misspelt), Stream.ofNullable(narrow)));
		}

	}

}
