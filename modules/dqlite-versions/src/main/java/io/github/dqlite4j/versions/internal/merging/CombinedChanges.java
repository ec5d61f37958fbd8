package io.github.dqlite4j.versions.internal.merging;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;

/**
 * Combines changes of a table that come from different databases or merge bases.
 */
final class CombinedChanges {

	private CombinedChanges() {
	}

	/**
	 * Merge the start of some changes with another one.
	 * @param changes the changes
	 * @param other the changes from the other start to the same end
	 * @param since the changes that led to the other start
	 */
	static void startFromMergeWith(RowChanges changes, RowChanges other, RowChanges since) {
		if (changes.key().contains(TableShape.ROWID)) {
			RowCounts counts = new RowCounts(changes);
			counts.startFromMergeWith(new RowCounts(other), new RowCounts(since));
			counts.replace(changes);
			return;
		}
		since.rows().forEach((key, change) -> {
			RowChange first = changes.rows().remove(key);
			RowChange second = other.rows().get(key);
			Map<String, @Nullable Object> last = (first != null) ? first.to()
					: (second != null) ? second.to() : change.to();
			Map<String, @Nullable Object> start = (first != null) ? first.from() : last;
			Set<String> columns = Objects.requireNonNullElse(change.from(), change.to()).keySet();
			changes.add(RowMerge.of(change, start, columns, Set.of()).row(), last);
		});
	}

	/**
	 * Return some changes and the next ones. If the key has changed in between, rows are
	 * compared by all columns.
	 */
	static RowChanges followedBy(RowChanges changes, RowChanges next) {
		if (changes.hasKey() && changes.key().equals(next.key())) {
			if (changes.key().contains(TableShape.ROWID)) {
				new RowCounts(changes, next).replace(changes);
			}
			else {
				changes.addAll(next);
			}
			return changes;
		}
		Set<String> columns = new LinkedHashSet<>();
		Stream.concat(changes.rows().values().stream(), next.rows().values().stream())
			.flatMap((change) -> Stream.of(change.from(), change.to()))
			.filter(Objects::nonNull)
			.forEach((row) -> columns.addAll(row.keySet()));
		RowChanges all = changes.by(List.copyOf(columns));
		all.addAll(next);
		return all.by(List.of());
	}

}
