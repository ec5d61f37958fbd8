package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * A column whose wider type one side has taken back, so that merged values may not fit.
 *
 * @param table its table
 * @param column its name
 * @param condition holds for the values that do not fit
 * @param change the conversion to the narrower type
 * @param side the tables of that side
 */
record Overflow(String table, String column, String condition, ColumnChange change, Sides.Tables side) {

	/**
	 * Report the merged rows for which the conversion fails. A value that the side has
	 * itself, as one written by verbatim SQL, may stay and is left out.
	 * @return whether any value does not fit
	 */
	boolean find(Database database, Violations violations) throws SQLException {
		List<String> columns = TableShape.of(database, this.table)
			.columns()
			.stream()
			.filter((name) -> !name.equals(TableShape.ROWID))
			.toList();
		List<Row> rows = database.query((row) -> Row.read(row, columns, 1), "SELECT " + Database.quote(columns)
				+ " FROM " + Database.quote(this.table) + " WHERE " + this.condition + " LIMIT " + Violations.MOST);
		TableContent own = rows.isEmpty() ? null : this.side.read(this.table);
		int place = (own != null) ? own.columns().indexOf(this.column) : -1;
		if (own == null || place < 0) {
			return !rows.isEmpty();
		}
		Set<List<@Nullable Object>> foreign = new HashSet<>();
		rows.forEach((row) -> foreign.add(TableContent.comparable(value(row))));
		own.rows().forEach((row) -> foreign.remove(TableContent.comparable(row.subList(place, place + 1))));
		List<Row> suspects = rows.stream()
			.filter((row) -> foreign.contains(TableContent.comparable(value(row))))
			.toList();
		List<@Nullable Object> converted = Converter.convert(database, this.table, this.change,
				suspects.stream().map(this::value).toList());
		for (int i = 0; i < suspects.size(); i++) {
			if (converted.get(i) instanceof Unknown unknown) {
				violations.addUnconverted(this.table, suspects.get(i), unknown.reason());
			}
		}
		return true;
	}

	private List<@Nullable Object> value(Row row) {
		return TableContent.values(List.of(this.column), row);
	}

}
