package io.github.dqlite4j.versions.internal.merging;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.storage.Row;

/**
 * Resolves conflicts as the user has decided in their tables. A stored row applies as
 * long as the values in conflict are those that it showed. If the user has deleted it,
 * the row of the table is the result, whatever it has become.
 *
 * @param keys the columns of the key by table
 * @param shown the IDs of the conflicts that were stored
 * @param stored the rows that are still stored, by ID
 * @param contested what was in conflict, by {@link #rowId}
 * @param sameSource whether the other side is still at the commit that the user has seen
 */
public record Decisions(Map<String, Set<String>> keys, Set<String> shown, Map<String, Decision> stored,
		Map<String, Contested> contested, boolean sameSource) implements ConflictResolver {

	/**
	 * Return an ID of the conflict that depends on the key and the conflicting columns,
	 * or on all columns if one branch has deleted the row. If one of them changes, the
	 * conflict has to be resolved again.
	 */
	static String id(Conflict conflict, Set<String> key) {
		StringBuilder text = new StringBuilder(conflict.table());
		for (Map<String, @Nullable Object> row : List.of(orEmpty(conflict.ours()), orEmpty(conflict.theirs()))) {
			Map<String, @Nullable Object> cells = new LinkedHashMap<>(row);
			if (!conflict.columns().isEmpty() && row.keySet().containsAll(key)) {
				cells.keySet().removeIf((column) -> !key.contains(column) && !conflict.columns().contains(column));
			}
			text.append(';').append(Literals.query(cells.keySet(), List.of(cells.values())));
		}
		return digest(text.toString());
	}

	/**
	 * Return an ID of a row that depends only on its key, or an empty string if the key
	 * has other columns now.
	 */
	static String rowId(String table, Map<String, @Nullable Object> row, Set<String> key) {
		List<String> values = new ArrayList<>();
		key.forEach((column) -> values.add(Literals.of(row.get(column))));
		return (!key.isEmpty() && row.keySet().containsAll(key)) ? digest(table + values) : "";
	}

	static Map<String, @Nullable Object> anyRow(Conflict conflict) {
		return orEmpty((conflict.theirs() != null) ? conflict.theirs() : conflict.ours());
	}

	/**
	 * Return a short text that stands for a long one.
	 */
	public static String digest(String text) {
		return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
	}

	static Map<String, @Nullable Object> orEmpty(@Nullable Map<String, @Nullable Object> row) {
		return (row != null) ? row : Map.<String, @Nullable Object>of();
	}

	/**
	 * Return a resolver that resolves nothing, but still takes what was in conflict for a
	 * conflict.
	 */
	public Decisions undecided() {
		return new Decisions(this.keys, Set.of(), Map.of(), this.contested, false);
	}

	/**
	 * Return what was in conflict in a row, or {@code null}.
	 */
	@Nullable Contested contested(String table, Map<String, @Nullable Object> row) {
		return this.contested.get(rowId(table, row, this.keys.getOrDefault(table, Set.of())));
	}

	private String id(Conflict conflict) {
		return id(conflict, this.keys.getOrDefault(conflict.table(), Set.of()));
	}

	@Override
	public boolean supports(Conflict conflict) {
		Contested former = contested(conflict.table(), anyRow(conflict));
		return this.shown.contains(id(conflict))
				|| this.sameSource && former != null && !this.stored.containsKey(former.id());
	}

	@Override
	public @Nullable Map<String, @Nullable Object> resolve(Conflict conflict) {
		Decision decision = this.stored.get(id(conflict));
		return (decision != null) ? decision.row(conflict) : conflict.ours();
	}

	/**
	 * What was in conflict in a row. If the user sets it back to the merge base, that is
	 * a decision, and the other side must not win unasked.
	 *
	 * @param id the ID of the conflict
	 * @param columns the columns, or none if one side had deleted the row
	 */
	public record Contested(String id, List<String> columns) {
	}

	/**
	 * The stored rows of a conflict.
	 *
	 * @param ours the row that the merge uses
	 * @param theirs the row of the other branch
	 */
	public record Decision(Row ours, Row theirs) {

		/**
		 * Return the merged row, or {@code null} to delete it. Columns without a conflict
		 * have their current values, unless they were edited.
		 */
		@Nullable Map<String, @Nullable Object> row(Conflict conflict) {
			if (this.ours.values().stream().allMatch(Objects::isNull)) {
				return null;
			}
			Map<String, @Nullable Object> row = new LinkedHashMap<>(
					orEmpty((conflict.ours() != null) ? conflict.ours() : conflict.theirs()));
			boolean deleted = conflict.columns().isEmpty();
			this.ours.forEach((column, value) -> {
				boolean edited = !Objects.deepEquals(value, this.theirs.get(column));
				if (deleted ? row.containsKey(column) : edited || conflict.columns().contains(column)) {
					row.put(column, value);
				}
			});
			return row;
		}

	}

}
