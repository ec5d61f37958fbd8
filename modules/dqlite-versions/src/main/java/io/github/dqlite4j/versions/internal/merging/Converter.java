package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Row;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the change of a column for other rows. It puts them into a table of their own
 * and lets the driver alter that, so they are converted and checked by the same code.
 */
final class Converter {

	private static final String SCRATCH = "vc_converted";

	/**
	 * After so many values that fail, the others are not searched any more.
	 */
	private static final int MAX_FAILURES = 20;

	private final Database database;

	private final String table;

	private final ColumnChange change;

	private final List<@Nullable Object> results = new ArrayList<>();

	private int failures;

	private Converter(Database database, String table, ColumnChange change) {
		this.database = database;
		this.table = table;
		this.change = change;
	}

	/**
	 * Return the new value, or an {@link Unknown}, for the inputs of each row.
	 */
	static List<@Nullable Object> convert(Database database, String table, ColumnChange change,
			List<List<@Nullable Object>> inputs) throws SQLException {
		Converter converter = new Converter(database, table, change);
		if (change.value() == null) {
			converter.fail(inputs,
					new SQLException(
							"it is not known how to give " + table + "." + change.column() + " its values as "
									+ change.to() + " in rows that the other side has written",
							SqlState.INTEGRITY_CONSTRAINT_VIOLATION));
		}
		else if (change.kind() == ColumnChange.Kind.RELABEL) {
			inputs.forEach((row) -> converter.results.add(change.from().equals(row.get(0)) ? change.to() : row.get(0)));
		}
		else if (!inputs.isEmpty()) {
			converter.convertOrSplit(inputs);
		}
		return converter.results;
	}

	private void convertOrSplit(List<List<@Nullable Object>> inputs) throws SQLException {
		try {
			this.database.undoneOnFailure(() -> alter(inputs));
		}
		catch (SQLException ex) {
			String state = String.valueOf(ex.getSQLState());
			if (!state.matches("(2[23]|42|0A).*")) {
				throw ex;
			}
			if (inputs.size() > 1 && state.startsWith("2") && this.failures < MAX_FAILURES) {
				convertOrSplit(inputs.subList(0, inputs.size() / 2));
				convertOrSplit(inputs.subList(inputs.size() / 2, inputs.size()));
				return;
			}
			this.failures++;
			String cause = String.valueOf(Objects.requireNonNullElse(ex.getCause(), ex).getMessage())
				.replace("dqlite_rebuild", this.table)
				.replace(SCRATCH, this.table);
			fail(inputs,
					new SQLException(
							this.table + "." + this.change.column() + " can't become " + this.change.to()
									+ ((inputs.size() > 1) ? " in some of " + inputs.size() + " rows: " : ": ") + cause,
							state));
		}
	}

	private void fail(List<List<@Nullable Object>> inputs, SQLException reason) {
		inputs.forEach((row) -> this.results.add(new Unknown(row.isEmpty() ? null : row.get(0), reason)));
	}

	private boolean alter(List<List<@Nullable Object>> inputs) throws SQLException {
		List<String> columns = new ArrayList<>(this.change.inputNames());
		this.database.run("CREATE TABLE " + SCRATCH + " (vc_row INTEGER PRIMARY KEY" + (columns.isEmpty() ? "" : ", ")
				+ this.change.inputs() + ")");
		columns.add("vc_row");
		List<List<@Nullable Object>> rows = new ArrayList<>();
		for (List<@Nullable Object> values : inputs) {
			List<@Nullable Object> row = new ArrayList<>(values);
			row.add(rows.size());
			rows.add(row);
		}
		this.database.insert(SCRATCH, columns, rows);
		this.database.alter(SCRATCH, this.change.action());
		List<String> column = List.of(this.change.column());
		this.database.forEach((row) -> this.results.add(Row.read(row, column, 1).get(column.get(0))),
				"SELECT " + Database.quote(column) + " FROM " + SCRATCH + " ORDER BY vc_row");
		this.database.run("DROP TABLE " + SCRATCH);
		return true;
	}

}
