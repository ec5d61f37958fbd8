package io.github.dqlite4j.versions.internal.merging;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.values.Cases;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.storage.Parts;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;

/**
 * Reads and writes rows of a table by their keys, many at a time.
 */
final class TableRows {

	private final Database database;

	private final String name;

	private final String table;

	private final TableShape shape;

	private final List<String> key;

	/**
	 * The columns in which rows may exchange their values.
	 */
	private final Set<String> unique;

	private final List<List<@Nullable Object>> removed;

	private final Map<List<String>, List<Collection<@Nullable Object>>> inserted = new LinkedHashMap<>();

	TableRows(Database database, String table, TableShape shape) {
		this.database = database;
		this.name = table;
		this.table = Database.quote(table);
		this.shape = shape;
		this.removed = database.scratch().list();
		this.key = List.copyOf(shape.key().keySet());
		this.unique = new HashSet<>(shape.conditional() ? shape.columns() : this.key);
		shape.unique().forEach((index) -> this.unique.addAll(index.keySet()));
	}

	/**
	 * Find rows.
	 * @return the existing rows by their keys
	 */
	Map<List<@Nullable Object>, Row> find(List<List<@Nullable Object>> keys) throws SQLException {
		Map<List<@Nullable Object>, List<@Nullable Object>> spelled = new HashMap<>();
		for (List<@Nullable Object> key : keys) {
			spelled.put(comparable(key), key);
		}
		Map<List<@Nullable Object>, Row> found = new HashMap<>();
		this.database.query((row) -> {
			Row values = Row.read(row, this.shape.columns(), 1);
			List<@Nullable Object> own = RowChanges.values(this.key, values);
			return found.put(spelled.getOrDefault(comparable(own), own), values);
		}, "SELECT " + Database.quote(this.shape.columns()) + " FROM " + this.table + " WHERE " + isAmong(keys),
				values(keys));
		return found;
	}

	/**
	 * Return a key as the engine compares it: some columns ignore the case of letters.
	 */
	private List<@Nullable Object> comparable(List<@Nullable Object> key) {
		List<@Nullable Object> values = key;
		for (int i = 0; i < key.size(); i++) {
			String type = this.shape.key().getOrDefault(this.key.get(i), "");
			boolean ofAscii = type.endsWith(" NOCASE");
			if ((ofAscii || type.endsWith(CitextColumn.COLLATION)) && key.get(i) instanceof String text) {
				values = new ArrayList<>(values);
				values.set(i, ofAscii ? Literals.lowerCase(text) : Cases.lower(text));
			}
		}
		return values;
	}

	/**
	 * Replace the rows with the same keys, except for those that have to be deleted and
	 * inserted, which {@link #finish} does for all of them.
	 * @param rows the new rows, or {@code null} to delete a row; columns that they lack
	 * keep their values
	 * @param present the existing rows
	 */
	void replace(Map<List<@Nullable Object>, @Nullable Map<String, @Nullable Object>> rows,
			Map<List<@Nullable Object>, Row> present) throws SQLException {
		List<RowChange> updated = new ArrayList<>();
		Set<String> changed = new LinkedHashSet<>();
		rows.forEach((List<@Nullable Object> key, @Nullable Map<String, @Nullable Object> row) -> {
			Map<String, @Nullable Object> own = present.get(key);
			if (row != null && own != null) {
				Set<String> different = new LinkedHashSet<>();
				addDifferent(own, row, different);
				if (Collections.disjoint(different, this.unique)) {
					changed.addAll(different);
					updated.add(new RowChange(this.table, own, row));
					return;
				}
			}
			if (own != null) {
				this.removed.add(key);
			}
			if (row != null) {
				Map<String, @Nullable Object> known = new LinkedHashMap<>();
				if (own != null) {
					known.putAll(own);
				}
				known.putAll(row);
				known.keySet().retainAll(this.shape.columns());
				this.inserted.computeIfAbsent(List.copyOf(known.keySet()), (columns) -> this.database.scratch().list())
					.add(known.values());
			}
		});
		if (update(changed, updated) < updated.size()) {
			throw new SQLException(
					"Nothing was changed: table " + this.table
							+ " has rows whose text contains the character 0, which can't be merged",
					SqlState.CHARACTER_NOT_IN_REPERTOIRE);
		}
	}

	private static void addDifferent(Map<String, @Nullable Object> from, Map<String, @Nullable Object> to,
			Set<String> columns) {
		to.forEach((column, value) -> {
			if (!Objects.deepEquals(value, from.get(column)) && from.containsKey(column)) {
				columns.add(column);
			}
		});
	}

	/**
	 * Update rows in which the changed columns still have their former values. This is
	 * much faster than reading and merging them.
	 * @return the number of updated rows
	 */
	int updateUnchanged(Collection<RowChange> changes) throws SQLException {
		Set<String> changed = new LinkedHashSet<>();
		for (RowChange change : changes) {
			if (change.from() == null || change.to() == null
					|| !change.from().keySet().containsAll(change.to().keySet())) {
				return 0;
			}
			addDifferent(change.from(), change.to(), changed);
		}
		changed.retainAll(this.shape.columns());
		return Collections.disjoint(changed, this.unique) ? update(changed, changes) : 0;
	}

	/**
	 * Delete and insert rows. All are deleted first, so that they can exchange the values
	 * of unique columns.
	 */
	void finish(Violations violations) throws SQLException {
		for (List<List<@Nullable Object>> some : Parts.of(this.removed)) {
			this.database.update("DELETE FROM " + this.table + " WHERE " + isAmong(some), values(some));
		}
		for (Map.Entry<List<String>, List<Collection<@Nullable Object>>> some : this.inserted.entrySet()) {
			violations.insert(this.name, some.getKey(), some.getValue());
		}
	}

	private int update(Set<String> changed, Collection<RowChange> changes) throws SQLException {
		if (changed.isEmpty()) {
			return 0;
		}
		List<String> conditions = new ArrayList<>();
		this.key.forEach((column) -> conditions
			.add(this.table + "." + Database.quote(column) + " = v.column" + (conditions.size() + 1)));
		List<String> cells = new ArrayList<>();
		for (String column : changed) {
			int place = this.key.size() + 2 * cells.size() + 1;
			conditions.add(this.table + "." + Database.quote(column) + " IS v.column" + place + " COLLATE BINARY");
			cells.add(Database.quote(column) + " = v.column" + (place + 1));
		}
		List<List<@Nullable Object>> values = new ArrayList<>();
		for (RowChange change : changes) {
			List<@Nullable Object> row = new ArrayList<>();
			Map<String, @Nullable Object> from = Objects.requireNonNull(change.from());
			Map<String, @Nullable Object> to = Objects.requireNonNull(change.to());
			this.key.forEach((column) -> row.add(to.get(column)));
			changed.forEach((column) -> Collections.addAll(row, from.get(column), to.get(column)));
			values.add(row);
		}
		return this.database.updateAll(
				"UPDATE OR FAIL " + this.table + " SET " + String.join(", ", cells) + " FROM (VALUES ", values,
				") v WHERE " + String.join(" AND ", conditions));
	}

	/**
	 * Apply changes to a table without a key. Only the number of equal rows counts.
	 * @return whether anything has changed
	 */
	boolean applyByValue(RowChanges changes, Violations violations) throws SQLException {
		Map<List<String>, List<List<@Nullable Object>>> deleted = new LinkedHashMap<>();
		Map<List<String>, List<List<@Nullable Object>>> added = new LinkedHashMap<>();
		new RowCounts(changes).forEach((row, count) -> {
			List<String> columns = this.shape.columns().stream().skip(1).filter(row::containsKey).toList();
			List<@Nullable Object> values = new ArrayList<>();
			columns.forEach((column) -> values.add(row.get(column)));
			if (count < 0) {
				List<List<@Nullable Object>> same = deleted.computeIfAbsent(columns,
						(known) -> changes.scratch().list());
				values.addAll(0, List.of(same.size(), -count));
				same.add(values);
			}
			else if (count > 0) {
				added.computeIfAbsent(columns, (known) -> changes.scratch().list())
					.addAll(Collections.nCopies(count, values));
			}
		});
		int changed = 0;
		for (Map.Entry<List<String>, List<List<@Nullable Object>>> rows : deleted.entrySet()) {
			changed += delete(rows.getKey(), rows.getValue());
		}
		for (Map.Entry<List<String>, List<List<@Nullable Object>>> rows : added.entrySet()) {
			violations.insert(this.name, rows.getKey(), rows.getValue());
			changed += rows.getValue().size();
		}
		return changed > 0;
	}

	/**
	 * Delete rows by value.
	 * @param columns the columns to compare
	 * @param rows for each combination of values its index, the number of rows to delete,
	 * and the values
	 */
	private int delete(List<String> columns, List<List<@Nullable Object>> rows) throws SQLException {
		List<String> conditions = new ArrayList<>();
		columns.forEach((column) -> conditions
			.add("t." + Database.quote(column) + " IS v.column" + (conditions.size() + 3) + " COLLATE BINARY"));
		return this.database.updateAll("DELETE FROM " + this.table + """
				 WHERE _rowid_ IN (SELECT id FROM (SELECT t._rowid_ AS id, v.column2 AS copies,
				row_number() OVER (PARTITION BY v.column1) AS number FROM (VALUES\s""", rows,
				") v JOIN " + this.table + " t ON " + String.join(" AND ", conditions) + ") WHERE number <= copies)");
	}

	private String isAmong(List<List<@Nullable Object>> keys) {
		String values = "(" + String.join(", ", Collections.nCopies(this.key.size(), "?")) + ")";
		return "(" + Database.quote(this.key) + ") IN (VALUES "
				+ String.join(", ", Collections.nCopies(keys.size(), values)) + ")";
	}

	private static @Nullable Object[] values(List<List<@Nullable Object>> keys) {
		return keys.stream()
			.flatMap(List::stream)
			.map((value) -> (value instanceof ByteBuffer bytes) ? bytes.array() : value)
			.toArray();
	}

}
