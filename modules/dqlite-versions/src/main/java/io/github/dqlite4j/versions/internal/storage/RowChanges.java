package io.github.dqlite4j.versions.internal.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.versions.RowChange;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table that differ between two states, by key. If the table had different
 * keys, they have none, and each row is either added or removed.
 */
public final class RowChanges {

	private final String table;

	private final List<String> key;

	private final Scratch scratch;

	private final Map<List<@Nullable Object>, RowChange> rows;

	RowChanges(String table, List<String> key, Scratch scratch) {
		this.table = table;
		this.key = key;
		this.scratch = scratch;
		this.rows = scratch.map();
	}

	/**
	 * Return where the rows are kept, which also has room for what is made of them.
	 */
	public Scratch scratch() {
		return this.scratch;
	}

	/**
	 * Return the name of the table.
	 */
	public String table() {
		return this.table;
	}

	/**
	 * Return the columns of the key.
	 */
	public List<String> key() {
		return this.key;
	}

	/**
	 * Return whether the table had the same key before and after the changes.
	 */
	public boolean hasKey() {
		return !this.key.isEmpty();
	}

	/**
	 * Return the changes by key, to which the caller may put and from which it may
	 * remove.
	 */
	public Map<List<@Nullable Object>, RowChange> rows() {
		return this.rows;
	}

	/**
	 * Return these changes by another key.
	 */
	public RowChanges by(List<String> other) {
		if (other.equals(this.key)) {
			return this;
		}
		RowChanges changes = new RowChanges(this.table, other, this.scratch);
		this.rows.values().forEach((change) -> changes.add(change.from(), null));
		this.rows.values().forEach((change) -> changes.add(null, change.to()));
		return changes;
	}

	/**
	 * Add the next change of a row.
	 * @return whether the row differs between the first and the new state
	 */
	public boolean add(@Nullable Map<String, @Nullable Object> from, @Nullable Map<String, @Nullable Object> to) {
		Map<String, @Nullable Object> known = (from != null) ? from : to;
		if (known == null) {
			return false;
		}
		List<@Nullable Object> values = keyOf(known);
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
	 * Return the columns of the first row, after its change unless it was removed.
	 */
	public Set<String> columns() {
		return this.rows.values()
			.stream()
			.findFirst()
			.map((change) -> Objects.requireNonNull((change.to() != null) ? change.to() : change.from()).keySet())
			.orElse(Set.of());
	}

	/**
	 * Return the key under which the next change of a row is stored.
	 */
	public List<@Nullable Object> keyOf(Map<String, @Nullable Object> row) {
		return this.key.isEmpty() ? List.<@Nullable Object>of(this.rows.size()) : values(this.key, row);
	}

	/**
	 * Return the values of a key in a form that can be compared.
	 */
	public static List<@Nullable Object> values(List<String> key, Map<String, @Nullable Object> row) {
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
	public void addAll(RowChanges next) {
		next.rows.values().forEach((change) -> add(change.from(), change.to()));
	}

	/**
	 * Return these changes with other names of some columns.
	 */
	public RowChanges renamed(Map<String, String> names) {
		if (names.isEmpty()) {
			return this;
		}
		RowChanges renamed = new RowChanges(this.table,
				this.key.stream().map((column) -> names.getOrDefault(column, column)).toList(), this.scratch);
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
	 * Return an instance for the same table and key, without changes.
	 */
	public RowChanges emptied() {
		return new RowChanges(this.table, this.key, this.scratch);
	}

	/**
	 * Return the changes that undo these.
	 */
	public RowChanges inverse() {
		RowChanges inverse = emptied();
		this.rows
			.forEach((key, change) -> inverse.rows.put(key, new RowChange(this.table, change.to(), change.from())));
		return inverse;
	}

	/**
	 * Return whether two rows have the same columns and values.
	 */
	public static boolean areEqual(@Nullable Map<String, @Nullable Object> one,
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
