package io.github.dqlite4j.versions.internal.merging;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a table without a primary key: how many copies of each row are added, or
 * removed if the number is negative. Row IDs differ between branches.
 */
final class RowCounts {

	private final Map<List<@Nullable Object>, Integer> counts;

	private final Map<List<@Nullable Object>, Map<String, @Nullable Object>> rows;

	RowCounts(RowChanges... changes) {
		this.counts = changes[0].scratch().map();
		this.rows = changes[0].scratch().map();
		for (RowChanges some : changes) {
			for (RowChange change : some.rows().values()) {
				count(change.from(), -1);
				count(change.to(), 1);
			}
		}
	}

	private void count(@Nullable Map<String, @Nullable Object> row, int change) {
		if (row != null) {
			List<String> columns = row.keySet().stream().filter((column) -> !column.equals(TableShape.ROWID)).toList();
			List<@Nullable Object> values = new ArrayList<>(RowChanges.values(columns, row));
			values.add(columns);
			this.rows.put(values, row);
			this.counts.merge(values, change, Integer::sum);
		}
	}

	/**
	 * Merge the start of these changes with another one. If both starts lack the same
	 * copy of a row, it is only missing once.
	 * @param other the changes from the other start to the same end
	 * @param since the changes that led to the other start
	 */
	void startFromMergeWith(RowCounts other, RowCounts since) {
		since.counts.forEach((row, change) -> {
			int own = other.counts.getOrDefault(row, 0) - this.counts.getOrDefault(row, 0) + change;
			int added = (change < 0 && own < 0) ? Math.min(change, own) - own : change;
			this.rows.putIfAbsent(row, since.rows.get(row));
			this.counts.merge(row, -added, Integer::sum);
		});
	}

	/**
	 * Pass each row, and how many of it were added, or removed if the number is negative.
	 */
	void forEach(BiConsumer<Map<String, @Nullable Object>, Integer> use) {
		this.counts.forEach((values, count) -> use.accept(this.rows.get(values), count));
	}

	/**
	 * Replace changes by these.
	 */
	void replace(RowChanges changes) {
		changes.rows().clear();
		forEach((Map<String, @Nullable Object> row, Integer count) -> {
			for (int i = 0; i < Math.abs(count); i++) {
				changes.rows()
					.put(List.of(changes.rows().size()),
							new RowChange(changes.table(), (count < 0) ? row : null, (count > 0) ? row : null));
			}
		});
	}

}
