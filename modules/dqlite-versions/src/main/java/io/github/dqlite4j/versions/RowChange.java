package io.github.dqlite4j.versions;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A change of a row.
 *
 * @param table the table
 * @param from the old values by column, or {@code null} if the row was added
 * @param to the new values by column, or {@code null} if the row was deleted
 */
public record RowChange(String table, @Nullable Map<String, @Nullable Object> from,
		@Nullable Map<String, @Nullable Object> to) {

	/**
	 * Return the type of the change, as in {@code dolt_diff}.
	 * @return {@code added}, {@code modified} or {@code removed}
	 */
	public String type() {
		return (this.from == null) ? "added" : (this.to == null) ? "removed" : "modified";
	}

}
