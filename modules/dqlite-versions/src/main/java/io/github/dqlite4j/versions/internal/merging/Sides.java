package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.internal.storage.Alteration;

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
 */
public record Sides(Tables base, Tables ours, Tables theirs, List<Alteration> ourAlterations,
		List<Alteration> theirAlterations) {

	private static final Tables UNREAD = (table) -> null;

	/**
	 * Return the sides for a branch that is at the base, as in a fast-forward.
	 */
	public static Sides following(Tables theirs, List<Alteration> alterations) {
		return new Sides(UNREAD, UNREAD, theirs, List.of(), alterations);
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
