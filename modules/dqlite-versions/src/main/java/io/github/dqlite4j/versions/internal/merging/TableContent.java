package io.github.dqlite4j.versions.internal.merging;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.internal.storage.Footprint;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.RowsDigest;
import org.jspecify.annotations.Nullable;

/**
 * A table with all its rows, in some state.
 *
 * @param sql its definition
 * @param columns its stored columns
 * @param rows their values
 */
public record TableContent(String sql, List<String> columns, List<List<@Nullable Object>> rows) {

	/**
	 * Return whether another table has the same definition and rows.
	 */
	boolean isLike(TableContent other) {
		return this.sql.equals(other.sql) && this.rows.size() == other.rows.size() && digest().equals(other.digest());
	}

	/**
	 * Refuse to compare states of a table in the heap, if they can't fit it.
	 */
	static void requireHeap(String table, TableContent... states) throws SQLException {
		long needed = Stream.of(states).mapToLong((state) -> Footprint.of(state.rows)).sum();
		long heap = Runtime.getRuntime().maxMemory();
		if (needed > heap / 4 * 3) {
			throw new SQLException("Nothing was changed: because of a migration, all rows of table " + table
					+ " have to be compared in this client's heap. They take at least " + (needed >> 20)
					+ " MB, and it has " + (heap >> 20) + " MB. Try again in a client with -Xmx" + (4 * needed >> 20)
					+ "m, or run the migration on main and make the other changes on a new branch",
					SqlState.PROGRAM_LIMIT_EXCEEDED);
		}
	}

	String digest() {
		RowsDigest digest = new RowsDigest();
		this.rows.forEach(digest::add);
		return digest.toString();
	}

	/**
	 * Return the rows by the values of some columns.
	 */
	Map<List<@Nullable Object>, Map<String, @Nullable Object>> byKey(List<String> key) {
		Map<List<@Nullable Object>, Map<String, @Nullable Object>> found = new LinkedHashMap<>();
		for (List<@Nullable Object> values : this.rows) {
			Map<String, @Nullable Object> row = Row.converted(this.sql, this.columns, values);
			found.put(RowChanges.values(key, TracedRow.cells(row)), row);
		}
		return found;
	}

	/**
	 * Return values in a form that can be compared.
	 */
	public static List<@Nullable Object> comparable(List<? extends @Nullable Object> row) {
		List<@Nullable Object> values = new ArrayList<>(row);
		values.replaceAll((value) -> (value instanceof byte[] bytes) ? ByteBuffer.wrap(bytes) : value);
		return values;
	}

	/**
	 * Return one of the rows by column.
	 */
	Map<String, @Nullable Object> named(List<@Nullable Object> row) {
		return named(this.columns, row);
	}

	static Map<String, @Nullable Object> named(List<String> columns, List<@Nullable Object> row) {
		Map<String, @Nullable Object> cells = new LinkedHashMap<>();
		for (int i = 0; i < row.size(); i++) {
			cells.put(columns.get(i), row.get(i));
		}
		return cells;
	}

	/**
	 * Merge the changes that have led to another merge base into this one.
	 * @return the result, or {@code null} if the bases have other definitions or no key
	 */
	public @Nullable TableContent mergedWith(String table, Difference since) {
		RowChanges changes = since.rows().get(table);
		if (!since.changes(table)) {
			return this;
		}
		if (changes == null || !changes.hasKey() || !this.columns.containsAll(changes.key())
				|| !changes.columns().containsAll(this.columns)
				|| !Difference.definitions(since.before(), table).contains(this.sql)
				|| !Difference.definitions(since.after(), table).contains(this.sql)) {
			return null;
		}
		Map<List<@Nullable Object>, Map<String, @Nullable Object>> merged = new LinkedHashMap<>();
		for (List<@Nullable Object> row : this.rows) {
			merged.put(changes.keyOf(named(row)), named(row));
		}
		List<List<@Nullable Object>> result = new ArrayList<>();
		changes.rows().forEach((key, change) -> {
			Map<String, @Nullable Object> row = RowMerge.of(change, merged.remove(key), this.columns, Set.of()).row();
			if (row != null) {
				result.add(values(this.columns, row));
			}
		});
		for (Map<String, @Nullable Object> row : merged.values()) {
			result.add(values(this.columns, row));
		}
		return new TableContent(this.sql, this.columns, result);
	}

	static List<@Nullable Object> values(List<String> columns, Map<String, @Nullable Object> row) {
		List<@Nullable Object> values = new ArrayList<>(columns.size());
		columns.forEach((column) -> values.add(row.get(column)));
		return values;
	}

}
