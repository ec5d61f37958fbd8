package io.github.dqlite4j.versions.internal.merging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.internal.merging.ConvertedRows.Cells;
import io.github.dqlite4j.versions.internal.merging.ConvertedRows.Side;

/**
 * Finds the rows of a {@link ConvertedRows} that belong together: by the former key, by
 * the new one, or else by all values.
 */
final class Matches {

	private final ConvertedRows converted;

	private final Map<List<@Nullable Object>, Match> rows = new LinkedHashMap<>();

	private final boolean certain;

	/**
	 * Match the rows.
	 * @param columns the IDs of the merged columns
	 * @param key those of the merged key
	 */
	Matches(ConvertedRows converted, List<String> columns, List<String> key) {
		this.converted = converted;
		List<String> shared = columns.stream().filter((id) -> !Lineage.isNew(id)).toList();
		Optional<List<String>> found = Stream.of(converted.baseKey(), key)
			.filter((ids) -> !ids.isEmpty() && shared.containsAll(ids) && isKey(ids))
			.findFirst();
		List<String> ids = found.orElse(shared);
		Map<List<@Nullable Object>, Integer> copies = new HashMap<>();
		for (Cells row : converted.base()) {
			this.rows.put(numbered(row.key(ids), copies), new Match(row));
		}
		for (Side side : List.of(converted.ours(), converted.theirs())) {
			copies.clear();
			for (Cells row : side.rows()) {
				List<@Nullable Object> values = numbered(row.key(ids), copies);
				if (found.isEmpty() && !this.rows.containsKey(values)) {
					// without a key, equal new rows of both sides are two rows
					values.add(side == converted.ours());
				}
				this.rows.computeIfAbsent(values, (same) -> new Match(null)).put(side, row);
			}
		}
		this.certain = found.isPresent() && Stream.of(converted.ours(), converted.theirs())
			.flatMap((side) -> side.columns().steps().stream())
			.noneMatch((step) -> ids.contains(step.id()) && step.change().calculates());
	}

	static List<@Nullable Object> numbered(List<@Nullable Object> values, Map<List<@Nullable Object>, Integer> copies) {
		List<@Nullable Object> numbered = new ArrayList<>(values);
		numbered.add(copies.merge(values, 1, Integer::sum));
		return numbered;
	}

	private boolean isKey(List<String> ids) {
		return Stream.of(this.converted.base(), this.converted.ours().rows(), this.converted.theirs().rows())
			.allMatch((some) -> some.stream()
				.map((row) -> row.key(ids))
				.filter((key) -> Unknown.among(key) == null)
				.distinct()
				.count() == some.size());
	}

	Collection<Match> all() {
		return this.rows.values();
	}

	/**
	 * Return whether a row that a side lacks may be one of its new rows.
	 */
	boolean mayHaveMoved(Side side) {
		return !this.certain && all().stream().anyMatch((match) -> match.base == null && match.of(side) != null);
	}

	/**
	 * One row in the states that have it.
	 */
	final class Match {

		private final @Nullable Cells base;

		private @Nullable Cells ours;

		private @Nullable Cells theirs;

		private Match(@Nullable Cells base) {
			this.base = base;
		}

		private void put(Side side, Cells row) {
			if (side == Matches.this.converted.ours()) {
				this.ours = row;
			}
			else {
				this.theirs = row;
			}
		}

		@Nullable Cells base() {
			return this.base;
		}

		@Nullable Cells of(Side side) {
			return (side == Matches.this.converted.ours()) ? this.ours : this.theirs;
		}

		/**
		 * Return whether a side has another value in an old row than the alterations
		 * explain.
		 */
		boolean isUpdated(Side side, String id) {
			Cells row = of(side);
			return this.base != null && row != null && !(this.base.get(id) instanceof Unknown)
					&& !row.agrees(this.base, id);
		}

	}

}
