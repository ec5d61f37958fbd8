package io.github.dqlite4j.sample.versions;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.RowChange;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the column of {@code @Version} out of differences and conflicts. Every save
 * changes it, but no user does.
 */
final class VersionColumn {

	private static final String NAME = "version";

	private VersionColumn() {
	}

	/**
	 * Return the changes without the column, and without rows that differ only in it.
	 */
	static List<RowChange> hide(List<RowChange> changes) {
		return changes.stream()
			.map((change) -> new RowChange(change.table(), hide(change.from()), hide(change.to())))
			.filter((change) -> !Objects.equals(change.from(), change.to()))
			.toList();
	}

	static Conflict hide(Conflict conflict) {
		return new Conflict(conflict.table(), hide(conflict.base()), hide(conflict.ours()), hide(conflict.theirs()));
	}

	static @Nullable Map<String, @Nullable Object> hide(@Nullable Map<String, @Nullable Object> row) {
		if (row == null) {
			return null;
		}
		Map<String, @Nullable Object> visible = new LinkedHashMap<>(row);
		visible.remove(NAME);
		return visible;
	}

	/**
	 * Give a merged row a version that neither side has had, so that the open forms of
	 * both are stale.
	 */
	static Map<String, @Nullable Object> renew(Map<String, @Nullable Object> row) {
		Map<String, @Nullable Object> renewed = new LinkedHashMap<>(row);
		renewed.put(NAME, Instant.now().truncatedTo(ChronoUnit.MICROS));
		return renewed;
	}

}
