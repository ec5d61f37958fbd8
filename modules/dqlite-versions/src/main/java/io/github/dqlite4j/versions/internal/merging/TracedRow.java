package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.versions.RowChange;
import org.jspecify.annotations.Nullable;

/**
 * A changed row on its way through a script: the values that a statement finds in it
 * without the change, and with it. Where a statement may have assigned a value, it is
 * {@link Unknown}: the same object in both if the change made no difference to that
 * statement.
 */
final class TracedRow {

	private static final SQLException ASSIGNED = new SQLException("a migration has assigned the value");

	final RowChange change;

	final @Nullable Map<String, @Nullable Object> from;

	final @Nullable Map<String, @Nullable Object> to;

	/**
	 * Whether an UPDATE or DELETE may treat the row otherwise because of the change.
	 */
	boolean diverged;

	/**
	 * Whether a DELETE may match the row without the change.
	 */
	boolean deletable;

	TracedRow(RowChange change, @Nullable Map<String, @Nullable Object> from,
			@Nullable Map<String, @Nullable Object> to) {
		this.change = change;
		this.from = (from != null) ? cells(from) : null;
		this.to = (to != null) ? cells(to) : null;
	}

	static Map<String, @Nullable Object> cells(Map<String, @Nullable Object> row) {
		Map<String, @Nullable Object> cells = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		cells.putAll(row);
		return cells;
	}

	static Unknown unknown() {
		return new Unknown(null, ASSIGNED);
	}

	/**
	 * Return some values. That of a missing column is unknown.
	 */
	static List<@Nullable Object> values(Map<String, @Nullable Object> state, List<String> columns) {
		List<@Nullable Object> values = new ArrayList<>();
		columns.forEach((column) -> values.add(state.containsKey(column) ? state.get(column) : unknown()));
		return values;
	}

	Stream<Map<String, @Nullable Object>> states() {
		return Stream.concat(Stream.ofNullable(this.from), Stream.ofNullable(this.to));
	}

	boolean differsIn(List<String> columns) {
		return this.from == null || this.to == null
				|| !Arrays.deepEquals(values(this.from, columns).toArray(), values(this.to, columns).toArray());
	}

	/**
	 * Return the keys that the row has, which equal no other if they are unknown.
	 */
	List<List<@Nullable Object>> keys(List<String> columns) {
		return states().map((Map<String, @Nullable Object> state) -> TableContent.comparable(values(state, columns)))
			.distinct()
			.toList();
	}

}
