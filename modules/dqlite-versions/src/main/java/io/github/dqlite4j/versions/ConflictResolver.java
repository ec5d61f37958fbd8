package io.github.dqlite4j.versions;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Resolves the conflicts of a merge.
 */
@FunctionalInterface
public interface ConflictResolver {

	/**
	 * Keeps what the current branch has written.
	 */
	ConflictResolver OURS = Conflict::ours;

	/**
	 * Takes what the other branch has written.
	 */
	ConflictResolver THEIRS = Conflict::theirs;

	/**
	 * Return a resolver for columns that every change sets, such as a version number or
	 * the date of the last change. It takes the greater value of both branches. Conflicts
	 * in other columns are reported.
	 * @param columns the names of the columns
	 * @return the resolver
	 */
	static ConflictResolver latest(String... columns) {
		return new LatestValues(Set.of(columns));
	}

	/**
	 * Return whether this resolver can resolve a conflict. Other conflicts are reported.
	 * @param conflict the conflict
	 * @return whether to call {@link #resolve}
	 */
	default boolean supports(Conflict conflict) {
		return true;
	}

	/**
	 * Resolve a conflict.
	 * @param conflict the conflict
	 * @return the merged row, or {@code null} to delete it; columns that it lacks have
	 * the value of {@link Conflict#ours()}
	 */
	@Nullable Map<String, @Nullable Object> resolve(Conflict conflict);

}
