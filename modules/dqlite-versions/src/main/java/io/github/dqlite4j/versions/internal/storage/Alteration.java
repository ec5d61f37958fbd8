package io.github.dqlite4j.versions.internal.storage;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;

/**
 * An entry of the {@link AlterationLog}.
 *
 * @param table the name of the table before the commit, or {@link #TYPES}
 * @param original what a statement has done
 * @param undone whether the entry takes that back, as a revert does
 */
public record Alteration(String table, ColumnChange original, boolean undone) {

	/**
	 * The driver's table of enums. Its entries have the name of an enum in place of a
	 * column.
	 */
	public static final String TYPES = "dqlite_definition";

	/**
	 * Return what happens to the column.
	 */
	public ColumnChange change() {
		return this.undone ? this.original.inverse() : this.original;
	}

	/**
	 * Return whether the entry holds a {@link MigrationRecord}.
	 */
	public boolean isMigration() {
		return this.table.equals(MigrationRecord.TABLE);
	}

	Alteration inverse() {
		return new Alteration(this.table, this.original, !this.undone);
	}

	/**
	 * Remove the last entry that is like this one from a list, and return whether there
	 * was one.
	 */
	boolean removeFrom(List<Alteration> entries) {
		for (int i = entries.size() - 1; i >= 0; i--) {
			if (isLike(entries.get(i))) {
				entries.remove(i);
				return true;
			}
		}
		return false;
	}

	private boolean isLike(Alteration other) {
		return this.undone == other.undone && this.table.equalsIgnoreCase(other.table)
				&& this.original.isLike(other.original);
	}

	/**
	 * Return entries without one for each of some others.
	 */
	public static List<Alteration> without(List<Alteration> entries, List<Alteration> others) {
		List<Alteration> unmatched = new ArrayList<>(others);
		List<Alteration> rest = new ArrayList<>();
		for (Alteration entry : entries) {
			if (!entry.removeFrom(unmatched)) {
				rest.add(entry);
			}
		}
		return rest;
	}

	/**
	 * Return the names that a table has in turn, from its first one.
	 */
	public static List<String> names(String table, List<Alteration> entries) {
		List<String> names = new ArrayList<>(List.of(table));
		for (Alteration entry : entries) {
			if (entry.original.kind() == ColumnChange.Kind.RENAME_TABLE
					&& entry.change().from().equalsIgnoreCase(names.get(names.size() - 1))) {
				names.add(entry.change().to());
			}
		}
		return names;
	}

}
