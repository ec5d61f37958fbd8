package io.github.dqlite4j.tool.internal.convert;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.internal.findings.Finding;

/**
 * The rows of a table as the conversion would leave them, as a subquery that has the name
 * and the columns of the table. So its new constraints can be asked before anything is
 * changed. If {@code code} becomes a {@code char(5)} with its form, this is about:
 *
 * <pre>
 * (SELECT id AS "key 0", id, rtrim(code) COLLATE BINARY AS code, code AS "old code" FROM item) AS item
 * </pre>
 *
 * Each generated column adds a query around that.
 */
final class ConvertedRows {

	private static final List<String> ROW_ID_NAMES = List.of("rowid", "_rowid_", "oid");

	private final TablePlan table;

	private final List<String> key;

	private final @Nullable String rowId;

	/** The SQL of the new values that differ from the old ones, over the old row. */
	private final Map<String, String> values = new LinkedHashMap<>();

	/** The generated columns, each behind those that it uses. */
	private final Map<String, String> generated = new LinkedHashMap<>();

	private final Set<String> changed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Describe the rows.
	 * @param spellings the columns that get another spelling
	 */
	ConvertedRows(TablePlan table, List<OldSpelling> spellings) {
		this.table = table;
		Table before = table.before();
		this.rowId = before.hasRowid()
				? ROW_ID_NAMES.stream().filter((name) -> before.column(name) == null).findFirst().orElse(null) : null;
		this.key = (before.key(null).isEmpty() && this.rowId != null) ? List.of(this.rowId) : before.key(null);
		spellings.forEach((spelling) -> this.values.put(spelling.column(), spelling.value()));
		this.values.putAll(table.values());
		table.columns().forEach((column) -> this.changed.add(column.column()));
		this.changed.addAll(this.values.keySet());
		TableDefinition after = TableDefinition.parse(table.after().sql());
		after.columns().forEach((column) -> addGenerated(column, after));
	}

	private void addGenerated(TableDefinition.Column column, TableDefinition after) {
		Expression value = column.generated();
		if (value == null || this.generated.containsKey(column.name())) {
			return;
		}
		after.columns()
			.stream()
			.filter((other) -> other != column && value.uses(other.name()))
			.forEach((other) -> addGenerated(other, after));
		String sql = value.place().text();
		this.generated.put(column.name(), "(" + sql + ")");
		if (dependsOnChanges(sql) || !this.table.before().sql().contains(sql)) {
			this.changed.add(column.name());
		}
	}

	TablePlan table() {
		return this.table;
	}

	/**
	 * Return whether a column gets other values, another order or another expression.
	 */
	boolean changes(String column) {
		return this.changed.contains(column);
	}

	/**
	 * Return whether some rows may get another value in a column.
	 */
	boolean changesValues(String column) {
		return this.values.containsKey(column) || this.generated.containsKey(column) && changes(column);
	}

	boolean changesAnyValue() {
		return this.changed.stream().anyMatch(this::changesValues);
	}

	boolean dependsOnChanges(String sql) {
		return this.changed.stream().anyMatch((column) -> ColumnChange.mentions(sql, column));
	}

	/**
	 * Return the column of the subquery that has the old value.
	 */
	static String old(String column) {
		return Quoting.identifier("dqlite old " + column);
	}

	/**
	 * Return the columns of the subquery that tell a row, each with a comma behind it.
	 */
	String keyColumns() {
		return IntStream.range(0, this.key.size()).mapToObj((i) -> keyColumn(i) + ", ").collect(Collectors.joining());
	}

	private static String keyColumn(int position) {
		return Quoting.identifier("dqlite key " + position);
	}

	/**
	 * Return the key of a row whose query begins with {@link #keyColumns()}.
	 */
	Map<String, String> key(ResultSet row) throws SQLException {
		Map<String, String> shown = new LinkedHashMap<>();
		for (int i = 0; i < this.key.size(); i++) {
			shown.put(this.key.get(i), Finding.show(row.getObject(i + 1)));
		}
		return shown;
	}

	/**
	 * Return the position of the first column behind {@link #keyColumns()}.
	 */
	int behindKey() {
		return this.key.size() + 1;
	}

	/**
	 * Return FROM for all rows.
	 */
	String from() {
		return from("main." + Quoting.name(this.table.name()) + " NOT INDEXED");
	}

	/**
	 * Return FROM for some rows, in the order in which they are stored.
	 */
	String from(long offset, long count) {
		return from("(SELECT *%s FROM main.%s NOT INDEXED LIMIT %s OFFSET %s)".formatted(
				(this.rowId != null) ? ", " + this.rowId + " AS " + this.rowId : "", Quoting.name(this.table.name()),
				count, offset));
	}

	private String from(String source) {
		List<String> columns = new ArrayList<>();
		for (int i = 0; i < this.key.size(); i++) {
			// behind a plus, the driver does not convert a value to its declared type
			columns.add("+" + Quoting.identifier(this.key.get(i)) + " AS " + keyColumn(i));
		}
		if (this.rowId != null) {
			columns.add(this.rowId + " AS " + this.rowId);
		}
		for (Table.Column column : this.table.before().columns()) {
			columns.add(Quoting.identifier(column.name()) + " AS " + old(column.name()));
			if (!column.generated()) {
				columns.add(named(stored(column.name()), column.name()));
			}
		}
		String query = "SELECT " + String.join(", ", columns) + " FROM " + source;
		for (Map.Entry<String, String> column : this.generated.entrySet()) {
			String value = changes(column.getKey()) ? withAffinity(column.getValue(), column.getKey())
					: old(column.getKey());
			query = "SELECT *, " + named(value, column.getKey()) + " FROM (" + query + ")";
		}
		return " FROM (" + query + ") AS " + Quoting.name(this.table.name());
	}

	/**
	 * A column of texts stores a number as a text, and one of numbers a text as a number.
	 */
	private String withAffinity(String value, String name) {
		String affinity = SqlType.affinity(Objects.requireNonNull(this.table.after().column(name)).declaredType());
		return switch (affinity) {
			case "BLOB" -> value;
			case "TEXT" -> "iif(typeof(%1$s) = 'blob', %1$s, CAST(%1$s AS TEXT))".formatted(value);
			default -> "iif(%1$s = CAST(%1$s AS NUMERIC), CAST(%1$s AS NUMERIC), %1$s)".formatted(value);
		};
	}

	private String stored(String column) {
		return this.values.getOrDefault(column, Quoting.identifier(column));
	}

	private String named(String value, String name) {
		Table after = this.table.after();
		String collation = Objects.requireNonNullElse(after.collation(Objects.requireNonNull(after.column(name))),
				"BINARY");
		return value + " COLLATE " + Quoting.name(collation) + " AS " + Quoting.identifier(name);
	}

}
