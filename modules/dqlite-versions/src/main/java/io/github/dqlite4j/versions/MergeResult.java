package io.github.dqlite4j.versions;

import java.util.List;

/**
 * The result of a merge.
 *
 * @param head the last commit of the branch after the merge
 * @param kind the kind of merge
 * @param discarded the values that have gone with a dropped column
 */
public record MergeResult(Commit head, Kind kind, List<DiscardedValues> discarded) {

	/**
	 * Create the result of a merge that has discarded no values.
	 * @param head the last commit of the branch after the merge
	 * @param kind the kind of merge
	 */
	public MergeResult(Commit head, Kind kind) {
		this(head, kind, List.of());
	}

	/**
	 * The kinds of merges.
	 */
	public enum Kind {

		/**
		 * There was nothing to merge.
		 */
		UP_TO_DATE,

		/**
		 * The branch had no commits of its own and was moved to the last commit of the
		 * other branch.
		 */
		FAST_FORWARD,

		/**
		 * The changes of both branches were combined in a merge commit.
		 */
		MERGED

	}

}
