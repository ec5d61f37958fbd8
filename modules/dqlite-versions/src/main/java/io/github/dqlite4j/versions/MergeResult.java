package io.github.dqlite4j.versions;

/**
 * The result of a merge.
 *
 * @param head the last commit of the branch after the merge
 * @param kind the kind of merge
 */
public record MergeResult(Commit head, Kind kind) {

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
