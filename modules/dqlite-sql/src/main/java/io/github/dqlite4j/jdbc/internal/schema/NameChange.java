package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A change of a table or view, as far as it matters to the views that select from it.
 *
 * @param table its present name
 * @param columns the names of the columns that come, go or are renamed
 * @param newName the new name of the only column, or of the table if there is no column
 */
public record NameChange(String table, List<String> columns, @Nullable String newName) {

	/**
	 * No change. A new view is written for it.
	 */
	public static final NameChange NONE = new NameChange("", List.of(), null);

	/**
	 * Return whether the table itself gets another name.
	 */
	public boolean renamesTable() {
		return this.newName != null && this.columns.isEmpty();
	}

	/**
	 * Return whether the column of some name gets another one.
	 */
	public boolean renames(String column) {
		return this.newName != null && this.columns.stream().anyMatch(column::equalsIgnoreCase);
	}

	/**
	 * Return whether a name without a table may mean another column afterwards.
	 */
	public boolean affects(String name) {
		return this.columns.stream().anyMatch(name::equalsIgnoreCase)
				|| !renamesTable() && name.equalsIgnoreCase(this.newName);
	}

}
