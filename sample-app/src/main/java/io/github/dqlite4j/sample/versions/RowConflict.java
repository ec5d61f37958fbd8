package io.github.dqlite4j.sample.versions;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import io.github.dqlite4j.versions.Conflict;
import org.jspecify.annotations.Nullable;

/**
 * A row changed on both branches, with the cells that need a decision.
 *
 * @param id identifies the row and its three states, so that a decision is not applied to
 * a row that has changed since
 * @param table the table
 * @param base the common ancestor of the row, or {@code null}
 * @param ours the row on the target branch, or {@code null}
 * @param theirs the row on the merged branch, or {@code null}
 * @param cells the columns changed on both branches; only {@link #ROW} if one of the
 * states does not exist; none if the conflict is only about the {@link VersionColumn}
 */
record RowConflict(String id, String table, @Nullable Map<String, @Nullable Object> base,
		@Nullable Map<String, @Nullable Object> ours, @Nullable Map<String, @Nullable Object> theirs,
		List<String> cells) {

	/**
	 * Represents the whole row.
	 */
	static final String ROW = "*";

	static List<RowConflict> needingDecisions(List<Conflict> conflicts) {
		return conflicts.stream().map(RowConflict::of).filter((row) -> !row.cells.isEmpty()).toList();
	}

	static RowConflict of(Conflict found) {
		Conflict conflict = VersionColumn.hide(found);
		String id = UUID.nameUUIDFromBytes(conflict.toString().getBytes(StandardCharsets.UTF_8)).toString();
		return new RowConflict(id, conflict.table(), conflict.base(), conflict.ours(), conflict.theirs(),
				cells(conflict));
	}

	private static List<String> cells(Conflict conflict) {
		if (conflict.ours() != null && conflict.theirs() != null) {
			return conflict.columns();
		}
		boolean keptAsItWas = Objects.equals(conflict.base(),
				(conflict.ours() != null) ? conflict.ours() : conflict.theirs());
		return keptAsItWas ? List.of() : List.of(ROW);
	}

	/**
	 * Return the merged row.
	 * @param decisions the side to keep for each of the cells
	 */
	@Nullable Map<String, @Nullable Object> resolve(Map<String, Side> decisions) {
		if (this.ours == null || this.theirs == null) {
			if (this.cells.isEmpty()) {
				// one side has deleted what the other has not changed
				return null;
			}
			return (decisions.get(ROW) == Side.THEIRS) ? this.theirs : this.ours;
		}
		Map<String, @Nullable Object> row = new LinkedHashMap<>(this.ours);
		row.replaceAll((column, value) -> (decisions.get(column) == Side.THEIRS) ? this.theirs.get(column) : value);
		return row;
	}

	/**
	 * The branches of a merge.
	 */
	enum Side {

		/**
		 * The target branch.
		 */
		OURS,

		/**
		 * The merged branch.
		 */
		THEIRS

	}

}
