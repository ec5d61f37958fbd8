package io.github.dqlite4j.versions.history;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.RowChange;

/**
 * The rows of a table that differ between two states, by key. If the table had different
 * keys, they have none, and each row is either added or removed.
 */
final class RowChanges {

	private final String table;

	private final List<String> key;

	private final Map<List<@Nullable Object>, RowChange> rows = new LinkedHashMap<>();

	RowChanges(String table, List<String> key) {
		this.table = table;
		this.key = key;
	}

	String table() {
		return this.table;
	}

	/**
	 * Return whether the table had the same key before and after the changes.
	 */
	boolean hasKey() {
		return !this.key.isEmpty();
	}

	Map<List<@Nullable Object>, RowChange> rows() {
		return this.rows;
	}

	/**
	 * Return these changes by another key.
	 */
	RowChanges by(List<String> other) {
		if (other.equals(this.key)) {
			return this;
		}
		RowChanges changes = new RowChanges(this.table, other);
		this.rows.values().forEach((change) -> changes.add(change.from(), null));
		this.rows.values().forEach((change) -> changes.add(null, change.to()));
		return changes;
	}

	/**
	 * Add the next change of a row.
	 * @return whether the row differs between the first and the new state
	 */
	boolean add(@Nullable Map<String, @Nullable Object> from, @Nullable Map<String, @Nullable Object> to) {
		Map<String, @Nullable Object> known = (from != null) ? from : to;
		if (known == null) {
			return false;
		}
		List<@Nullable Object> values = this.key.isEmpty() ? List.of(this.rows.size()) : values(this.key, known);
		RowChange before = this.rows.get(values);
		Map<String, @Nullable Object> first = (before != null) ? before.from() : from;
		if (areEqual(first, to)) {
			this.rows.remove(values);
			return false;
		}
		this.rows.put(values, new RowChange(this.table, first, to));
		return true;
	}

	/**
	 * Return the values of a key in a form that can be compared.
	 */
	static List<@Nullable Object> values(List<String> key, Map<String, @Nullable Object> row) {
		List<@Nullable Object> values = new ArrayList<>(key.size());
		for (String column : key) {
			Object value = row.get(column);
			values.add((value instanceof byte[] bytes) ? ByteBuffer.wrap(bytes) : value);
		}
		return values;
	}

	/**
	 * Add the next changes.
	 */
	void addAll(RowChanges next) {
		next.rows.values().forEach((change) -> add(change.from(), change.to()));
	}

	/**
	 * Merge the start of these changes with another one.
	 * @param other the changes from the other start to the same end
	 * @param since the changes that led to the other start
	 */
	void startFromMergeWith(RowChanges other, RowChanges since) {
		if (this.key.contains(TableShape.ROWID)) {
			RowCounts counts = new RowCounts(this);
			counts.startFromMergeWith(new RowCounts(other), new RowCounts(since));
			counts.replace(this);
			return;
		}
		since.rows.forEach((key, change) -> {
			RowChange first = this.rows.remove(key);
			RowChange second = other.rows.get(key);
			Map<String, @Nullable Object> last = (first != null) ? first.to()
					: (second != null) ? second.to() : change.to();
			Map<String, @Nullable Object> start = (first != null) ? first.from() : last;
			Set<String> columns = Objects.requireNonNullElse(change.from(), change.to()).keySet();
			add(RowMerge.of(change, start, columns, Set.of()).row(), last);
		});
	}

	/**
	 * Return these changes with other names of some columns.
	 */
	RowChanges renamed(Map<String, String> names) {
		if (names.isEmpty()) {
			return this;
		}
		RowChanges renamed = new RowChanges(this.table,
				this.key.stream().map((column) -> names.getOrDefault(column, column)).toList());
		this.rows.forEach((key, change) -> renamed.rows.put(key,
				new RowChange(this.table, renamed(change.from(), names), renamed(change.to(), names))));
		return renamed;
	}

	private static @Nullable Map<String, @Nullable Object> renamed(@Nullable Map<String, @Nullable Object> row,
			Map<String, String> names) {
		if (row == null || Collections.disjoint(row.keySet(), names.keySet())) {
			return row;
		}
		Map<String, @Nullable Object> renamed = new LinkedHashMap<>();
		row.forEach((column, value) -> renamed.put(names.getOrDefault(column, column), value));
		return renamed;
	}

	/**
	 * Return these changes and the next ones. If the key has changed in between, rows are
	 * compared by all columns.
	 */
	RowChanges followedBy(RowChanges next) {
		if (hasKey() && this.key.equals(next.key)) {
			if (this.key.contains(TableShape.ROWID)) {
				new RowCounts(this, next).replace(this);
			}
			else {
				addAll(next);
			}
			return this;
		}
		Set<String> columns = new LinkedHashSet<>();
		Stream.concat(this.rows.values().stream(), next.rows.values().stream())
			.flatMap((change) -> Stream.of(change.from(), change.to()))
			.filter(Objects::nonNull)
			.forEach((row) -> columns.addAll(row.keySet()));
		RowChanges all = by(List.copyOf(columns));
		all.addAll(next);
		return all.by(List.of());
	}

	RowChanges emptied() {
		return new RowChanges(this.table, this.key);
	}

	RowChanges inverse() {
		RowChanges inverse = emptied();
		this.rows
			.forEach((key, change) -> inverse.rows.put(key, new RowChange(this.table, change.to(), change.from())));
		return inverse;
	}

	static boolean areEqual(@Nullable Map<String, @Nullable Object> one,
			@Nullable Map<String, @Nullable Object> other) {
		if (one == null || other == null || one.size() != other.size()) {
			return one == other;
		}
		for (Map.Entry<String, @Nullable Object> cell : one.entrySet()) {
			if (!Objects.deepEquals(cell.getValue(), other.get(cell.getKey())) || !other.containsKey(cell.getKey())) {
				return false;
			}
		}
		return true;
	}

}
