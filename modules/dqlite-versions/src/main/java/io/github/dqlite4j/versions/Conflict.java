package io.github.dqlite4j.versions;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A row that both sides of a merge have changed differently. Columns that only one side
 * has changed have the new value in {@code ours} and in {@code theirs}, so that each of
 * them can be used as the merged row.
 *
 * @param table the table
 * @param base the row at the merge base, or {@code null} if there is none
 * @param ours the row with the values of the current branch, or {@code null} if it has
 * deleted the row
 * @param theirs the row with the values of the other branch, or {@code null} if it has
 * deleted the row
 */
public record Conflict(String table, @Nullable Map<String, @Nullable Object> base,
		@Nullable Map<String, @Nullable Object> ours, @Nullable Map<String, @Nullable Object> theirs) {

	/**
	 * Return the columns to decide about.
	 * @return the columns in which both sides differ, or an empty list if one of them has
	 * deleted the row
	 */
	public List<String> columns() {
		return (this.ours == null || this.theirs == null) ? List.of()
				: this.ours.keySet()
					.stream()
					.filter((column) -> !Objects.deepEquals(this.ours.get(column), this.theirs.get(column)))
					.toList();
	}

}
