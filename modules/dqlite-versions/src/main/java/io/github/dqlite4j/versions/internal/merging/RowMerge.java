package io.github.dqlite4j.versions.internal.merging;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import org.jspecify.annotations.Nullable;

/**
 * Merges a row column by column. If only one side has changed a column, its value is
 * used.
 *
 * @param row the merged row, or {@code null} for none
 * @param conflict the conflict, or {@code null}
 */
record RowMerge(@Nullable Map<String, @Nullable Object> row, @Nullable Conflict conflict) {

	/**
	 * Merge a row.
	 * @param change the change of the other branch
	 * @param ours the row on the current branch, or {@code null} for none
	 * @param columns the columns of the merged table
	 * @param unknown the columns that only the other branch had, which contain their
	 * default
	 */
	static RowMerge of(RowChange change, @Nullable Map<String, @Nullable Object> ours, Collection<String> columns,
			Set<String> unknown) {
		return of(change, ours, columns, unknown, Set.of());
	}

	/**
	 * Merge a row with wide decimals. A side that has only turned 1.5 into 1.50 yields to
	 * any change of the other.
	 * @param decimals the columns of these
	 */
	static RowMerge of(RowChange change, @Nullable Map<String, @Nullable Object> ours, Collection<String> columns,
			Set<String> unknown, Set<String> decimals) {
		Map<String, @Nullable Object> base = change.from();
		Map<String, @Nullable Object> theirs = change.to();
		if (ours == null) {
			// a deleted row needs no values in a new column
			List<String> known = columns.stream().filter((column) -> !unknown.contains(column)).toList();
			boolean changed = base != null && theirs != null && !agree(known, base, theirs, decimals);
			return new RowMerge((base == null) ? theirs : null, changed ? conflict(change, null) : null);
		}
		if (theirs == null) {
			boolean changed = base != null && !agree(columns, base, ours, decimals);
			return new RowMerge(changed ? ours : null, changed ? conflict(change, ours) : null);
		}
		Map<String, @Nullable Object> merged = Row.copy(ours);
		Map<String, @Nullable Object> conflicting = new LinkedHashMap<>();
		for (Map.Entry<String, @Nullable Object> cell : theirs.entrySet()) {
			String column = cell.getKey();
			Object own = ours.get(column);
			if (!ours.containsKey(column) || Objects.deepEquals(cell.getValue(), own)) {
				continue;
			}
			List<String> only = List.of(column);
			boolean theirsKept = base != null && base.containsKey(column) && agree(only, base, theirs, decimals);
			if (unknown.contains(column) || base != null && (Objects.deepEquals(own, base.get(column))
					|| !theirsKept && base.containsKey(column) && agree(only, base, ours, decimals))) {
				merged.put(column, cell.getValue());
			}
			else if (!theirsKept && !agree(only, ours, theirs, decimals)) {
				conflicting.put(column, cell.getValue());
			}
		}
		if (conflicting.isEmpty()) {
			return new RowMerge(merged, null);
		}
		Map<String, @Nullable Object> other = Row.copy(merged);
		other.putAll(conflicting);
		return new RowMerge(ours, new Conflict(change.table(), base, merged, other));
	}

	/**
	 * Return this merge with a conflict wherever the sides differ in what was in conflict
	 * before, even if our side looks unchanged now.
	 * @param contested the columns, or none for the whole row
	 */
	RowMerge contesting(List<String> contested, RowChange change, @Nullable Map<String, @Nullable Object> ours) {
		Map<String, @Nullable Object> theirs = change.to();
		if (ours == null || theirs == null) {
			return new RowMerge(ours, (ours == null && theirs == null) ? null : conflict(change, ours));
		}
		Map<String, @Nullable Object> own = Row
			.copy(Objects.requireNonNull((this.conflict != null) ? this.conflict.ours() : this.row));
		Map<String, @Nullable Object> other = Row
			.copy(Objects.requireNonNull((this.conflict != null) ? this.conflict.theirs() : this.row));
		for (String column : contested.isEmpty() ? theirs.keySet() : contested) {
			if (ours.containsKey(column) && theirs.containsKey(column)) {
				own.put(column, ours.get(column));
				other.put(column, theirs.get(column));
			}
		}
		return RowChanges.areEqual(own, other) ? new RowMerge(own, null)
				: new RowMerge(ours, new Conflict(change.table(), change.from(), own, other));
	}

	/**
	 * Return whether two rows have the same values in the columns that both have.
	 */
	private static boolean agree(Collection<String> columns, Map<String, @Nullable Object> one,
			Map<String, @Nullable Object> other, Set<String> decimals) {
		return columns.stream()
			.filter((column) -> one.containsKey(column) && other.containsKey(column))
			.allMatch((column) -> Objects.deepEquals(one.get(column), other.get(column))
					|| decimals.contains(column) && areEqualDecimals(one.get(column), other.get(column)));
	}

	private static boolean areEqualDecimals(@Nullable Object one, @Nullable Object other) {
		BigDecimal first = Decimals.parse(String.valueOf(one));
		BigDecimal second = Decimals.parse(String.valueOf(other));
		return first != null && second != null && first.compareTo(second) == 0;
	}

	private static Conflict conflict(RowChange change, @Nullable Map<String, @Nullable Object> ours) {
		return new Conflict(change.table(), change.from(), ours, change.to());
	}

	/**
	 * Return whether the merge leaves the current row unchanged.
	 */
	boolean keeps(@Nullable Map<String, @Nullable Object> ours) {
		return RowChanges.areEqual(this.row, ours);
	}

}
