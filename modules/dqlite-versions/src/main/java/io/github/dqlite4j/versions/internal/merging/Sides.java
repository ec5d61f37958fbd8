package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.versions.internal.storage.Alteration;
import org.jspecify.annotations.Nullable;

/**
 * The three states of a merge, for the tables whose changed rows alone do not tell the
 * result.
 *
 * @param base the tables at the merge base
 * @param ours those of the current branch; the same object as the base if the branch only
 * follows the other side
 * @param theirs those of the other side
 * @param ourAlterations what has happened to columns between the base and the current
 * branch
 * @param theirAlterations the same for the other side
 * @param recorded what the records of their migrations say
 */
public record Sides(Tables base, Tables ours, Tables theirs, List<Alteration> ourAlterations,
		List<Alteration> theirAlterations, Recorded recorded) {

	private static final Tables UNREAD = (table) -> null;

	/**
	 * Return the sides for a branch that is at the base, as in a fast-forward.
	 */
	public static Sides following(Tables theirs, List<Alteration> alterations) {
		return new Sides(UNREAD, UNREAD, theirs, List.of(), alterations, Recorded.none(false));
	}

	Sides with(Recorded other) {
		return new Sides(this.base, this.ours, this.theirs, this.ourAlterations, this.theirAlterations, other);
	}

	boolean follows() {
		return this.base == this.ours;
	}

	/**
	 * Return the alterations that the merge brings to the current branch.
	 */
	List<Alteration> brought() {
		return Alteration.without(this.theirAlterations, this.ourAlterations);
	}

	/**
	 * What the {@link MigrationRule} has found.
	 *
	 * @param forced whether no migration is a reason to refuse
	 * @param ourTables the tables that only recorded scripts have altered on the current
	 * branch
	 * @param theirTables the same for the other side
	 * @param bases the tables that have a merge base of their own
	 * @param kept the tables of which the other side brings no rows
	 * @param written the tables that each migration of both sides may have written
	 */
	public record Recorded(boolean forced, Set<String> ourTables, Set<String> theirTables, Map<String, Base> bases,
			Set<String> kept, Map<String, Set<String>> written) {

		/**
		 * Return the findings for sides without records.
		 */
		public static Recorded none(boolean forced) {
			return new Recorded(forced, Set.of(), Set.of(), Map.of(), Set.of(), Map.of());
		}

		/**
		 * Return whether the rows of a migration that both sides have run may be merged
		 * into a table.
		 */
		boolean mayDouble(String migration, String table) {
			return !this.forced && !this.bases.containsKey(table) && !this.kept.contains(table)
					&& this.written.getOrDefault(migration, Set.of(table)).contains(table);
		}

	}

	/**
	 * The merge base of one table, with the alterations of each side since then.
	 */
	public record Base(TableContent content, List<Alteration> ours, List<Alteration> theirs) {
	}

	/**
	 * The tables of a state.
	 */
	@FunctionalInterface
	public interface Tables {

		/**
		 * Read a table, or return {@code null} if the state is not available.
		 */
		@Nullable TableContent read(String table) throws SQLException;

	}

}
