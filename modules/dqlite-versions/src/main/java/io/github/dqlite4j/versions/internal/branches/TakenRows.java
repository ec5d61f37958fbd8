package io.github.dqlite4j.versions.internal.branches;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;

/**
 * Finds the row of the other branch from which a merge has taken the values of a row.
 */
final class TakenRows {

	private TakenRows() {
	}

	/**
	 * Pass each row whose new values all come from the other branch.
	 * @param applied the changes that the merge has made
	 * @param offered the changes of the other branch
	 * @param match receives the rows
	 */
	static void match(RowChanges applied, RowChanges offered, Match match) {
		if (!applied.hasKey() || !offered.hasKey() || applied.key().contains(TableShape.ROWID)) {
			matchByValue(applied, offered, match);
			return;
		}
		applied.rows().forEach((List<@Nullable Object> key, RowChange change) -> {
			RowChange their = offered.rows().get(key);
			Map<String, @Nullable Object> row = change.to();
			if (row != null && their != null && their.to() != null && isTaken(change.from(), row, their.to())) {
				match.found(row, key, their.to());
			}
		});
	}

	private static boolean isTaken(@Nullable Map<String, @Nullable Object> before, Map<String, @Nullable Object> after,
			Map<String, @Nullable Object> theirs) {
		for (Map.Entry<String, @Nullable Object> cell : after.entrySet()) {
			String column = cell.getKey();
			boolean kept = before != null && Objects.deepEquals(cell.getValue(), before.get(column));
			if (!kept && theirs.containsKey(column) && !isSame(cell.getValue(), theirs.get(column))) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Compare values, of which the engine may have converted one to another type.
	 */
	private static boolean isSame(@Nullable Object one, @Nullable Object other) {
		if (one instanceof Number first && other instanceof Number second && one.getClass() != other.getClass()) {
			return first.doubleValue() == second.doubleValue();
		}
		return Objects.deepEquals(one, other)
				|| one != null && other != null && one.toString().equals(other.toString());
	}

	private static void matchByValue(RowChanges applied, RowChanges offered, Match match) {
		List<String> columns = new ArrayList<>(columnsAfter(applied));
		columns.retainAll(columnsAfter(offered));
		columns.remove(TableShape.ROWID);
		Map<List<@Nullable Object>, Deque<List<@Nullable Object>>> keys = new HashMap<>();
		offered.rows().forEach((key, change) -> {
			if (change.to() != null) {
				keys.computeIfAbsent(RowChanges.values(columns, change.to()), (same) -> new ArrayDeque<>()).add(key);
			}
		});
		for (RowChange change : applied.rows().values()) {
			Map<String, @Nullable Object> row = change.to();
			Deque<List<@Nullable Object>> same = (row != null) ? keys.get(RowChanges.values(columns, row)) : null;
			if (row != null && same != null && !same.isEmpty()) {
				List<@Nullable Object> key = same.remove();
				match.found(row, key, Objects.requireNonNull(Objects.requireNonNull(offered.rows().get(key)).to()));
			}
		}
	}

	private static Set<String> columnsAfter(RowChanges changes) {
		for (RowChange change : changes.rows().values()) {
			if (change.to() != null) {
				return change.to().keySet();
			}
		}
		return Set.of();
	}

	/**
	 * Receives a row that was taken over.
	 */
	@FunctionalInterface
	interface Match {

		void found(Map<String, @Nullable Object> row, List<@Nullable Object> theirKey,
				Map<String, @Nullable Object> theirs);

	}

}
