package io.github.dqlite4j.versions.internal.branches;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Footprint;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * Finds the row of the other branch from which a merge has taken the values of a row.
 */
final class TakenRows {

	private TakenRows() {
	}

	/**
	 * Return each row whose new values all come from the other branch.
	 * @param applied the changes that the merge has made
	 * @param offered the changes of the other branch
	 */
	static Iterable<Taken> match(RowChanges applied, RowChanges offered) {
		if (!applied.hasKey() || !offered.hasKey() || applied.key().contains(TableShape.ROWID)) {
			return matchByValue(applied, offered);
		}
		return select(applied, (own) -> {
			RowChange their = offered.rows().get(own.key());
			return (their != null && their.to() != null && isTaken(own.before(), own.row(), their.to()))
					? new Taken(own.row(), own.key(), their.to()) : null;
		});
	}

	/**
	 * Return the rows that some changes have left, each as taken from itself.
	 */
	static Iterable<Taken> remaining(RowChanges changes) {
		return select(changes, (own) -> new Taken(own.row(), own.key(), own.row()));
	}

	/**
	 * Return the rows of the other branch by their keys.
	 */
	static Map<List<@Nullable Object>, Map<String, @Nullable Object>> byKey(List<Taken> rows) {
		Map<List<@Nullable Object>, Map<String, @Nullable Object>> theirs = new LinkedHashMap<>();
		rows.forEach((row) -> theirs.put(row.key(), row.theirs()));
		return theirs;
	}

	private static Iterable<Taken> select(RowChanges changes, Match match) {
		return () -> changes.rows()
			.entrySet()
			.stream()
			.flatMap((Map.Entry<List<@Nullable Object>, RowChange> change) -> find(change, match))
			.iterator();
	}

	private static Stream<Taken> find(Map.Entry<List<@Nullable Object>, RowChange> change, Match match) {
		Map<String, @Nullable Object> row = change.getValue().to();
		return Stream
			.ofNullable((row != null) ? match.find(new Written(change.getKey(), change.getValue().from(), row)) : null);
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

	private static Iterable<Taken> matchByValue(RowChanges applied, RowChanges offered) {
		List<String> columns = new ArrayList<>(columnsAfter(applied));
		columns.retainAll(columnsAfter(offered));
		columns.remove(TableShape.ROWID);
		Map<List<@Nullable Object>, List<@Nullable Object>> keys = offered.scratch().map();
		Map<List<@Nullable Object>, Integer> theirCopies = offered.scratch().map();
		remaining(offered).forEach((row) -> keys.put(numbered(columns, row.row(), theirCopies), row.key()));
		return () -> {
			// each pass counts from the beginning
			Map<List<@Nullable Object>, Integer> ourCopies = offered.scratch().map();
			return select(applied, (own) -> {
				List<@Nullable Object> key = keys.get(numbered(columns, own.row(), ourCopies));
				return (key == null) ? null : new Taken(own.row(), key,
						Objects.requireNonNull(Objects.requireNonNull(offered.rows().get(key)).to()));
			}).iterator();
		};
	}

	/**
	 * Return the values of a row, and the number that it has among equal ones.
	 */
	private static List<@Nullable Object> numbered(List<String> columns, Map<String, @Nullable Object> row,
			Map<List<@Nullable Object>, Integer> copies) {
		List<@Nullable Object> values = RowChanges.values(columns, row);
		return List.of(values, copies.merge(values, 1, Integer::sum));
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
	 * A row that was taken over.
	 *
	 * @param row its values on this branch
	 * @param key its key on the other branch
	 * @param theirs its values there
	 */
	record Taken(Map<String, @Nullable Object> row, List<@Nullable Object> key,
			Map<String, @Nullable Object> theirs) implements Footprint.Sized {

		@Override
		public long footprint() {
			return Footprint.of(this.row) + Footprint.of(this.theirs);
		}

	}

	private record Written(List<@Nullable Object> key, @Nullable Map<String, @Nullable Object> before,
			Map<String, @Nullable Object> row) {
	}

	@FunctionalInterface
	private interface Match {

		@Nullable Taken find(Written own);

	}

}
