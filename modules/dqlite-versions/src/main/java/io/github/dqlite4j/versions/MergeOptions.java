package io.github.dqlite4j.versions;

import org.jspecify.annotations.Nullable;

/**
 * Options for a merge.
 *
 * @param author the author, or {@code null} for the user of the connection
 * @param message the commit message, or {@code null} for a default that names the branch
 * @param fastForward whether to fast-forward instead of creating a merge commit, if
 * possible
 * @param squash whether the merge is an ordinary commit, so that the log does not contain
 * the commits of the branch
 * @param dryRun whether to only report conflicts and change nothing
 * @param resolver resolves conflicts, or {@code null} to report them
 * @param fastForwardOnly whether to fail if a merge commit would be needed
 * @param commits whether to make the merge commit; otherwise, the merged rows are
 * uncommitted changes
 * @param forced whether to merge rows although a migration has calculated without them
 */
public record MergeOptions(@Nullable Author author, @Nullable String message, boolean fastForward, boolean squash,
		boolean dryRun, @Nullable ConflictResolver resolver, boolean fastForwardOnly, boolean commits, boolean forced) {

	/**
	 * The default options: fast-forward if possible, and report conflicts.
	 */
	public static final MergeOptions DEFAULT = new MergeOptions(null, null, true, false, false, null);

	/**
	 * Create options for a merge that makes a commit if it needs one.
	 * @param author the author, or {@code null} for the user of the connection
	 * @param message the commit message, or {@code null} for the default
	 * @param fastForward whether to fast-forward if possible
	 * @param squash whether the merge is an ordinary commit
	 * @param dryRun whether to only report conflicts and change nothing
	 * @param resolver resolves conflicts, or {@code null} to report them
	 */
	public MergeOptions(@Nullable Author author, @Nullable String message, boolean fastForward, boolean squash,
			boolean dryRun, @Nullable ConflictResolver resolver) {
		this(author, message, fastForward, squash, dryRun, resolver, false, true);
	}

	/**
	 * Create options for a merge that is not forced.
	 * @param author the author, or {@code null} for the user of the connection
	 * @param message the commit message, or {@code null} for the default
	 * @param fastForward whether to fast-forward if possible
	 * @param squash whether the merge is an ordinary commit
	 * @param dryRun whether to only report conflicts and change nothing
	 * @param resolver resolves conflicts, or {@code null} to report them
	 * @param fastForwardOnly whether to fail if a merge commit would be needed
	 * @param commits whether to make the merge commit
	 */
	public MergeOptions(@Nullable Author author, @Nullable String message, boolean fastForward, boolean squash,
			boolean dryRun, @Nullable ConflictResolver resolver, boolean fastForwardOnly, boolean commits) {
		this(author, message, fastForward, squash, dryRun, resolver, fastForwardOnly, commits, false);
	}

	/**
	 * Return these options with an author.
	 * @param author the author
	 * @return the options
	 */
	public MergeOptions withAuthor(Author author) {
		return new MergeOptions(author, this.message, this.fastForward, this.squash, this.dryRun, this.resolver,
				this.fastForwardOnly, this.commits, this.forced);
	}

	/**
	 * Return these options with a message.
	 * @param message the commit message
	 * @return the options
	 */
	public MergeOptions withMessage(String message) {
		return new MergeOptions(this.author, message, this.fastForward, this.squash, this.dryRun, this.resolver,
				this.fastForwardOnly, this.commits, this.forced);
	}

	/**
	 * Return these options without fast-forward.
	 * @return the options
	 */
	public MergeOptions withoutFastForward() {
		return new MergeOptions(this.author, this.message, false, this.squash, this.dryRun, this.resolver,
				this.fastForwardOnly, this.commits, this.forced);
	}

	/**
	 * Return these options for a merge that is an ordinary commit. The log then does not
	 * contain the commits of the branch.
	 * @return the options
	 */
	public MergeOptions asSquash() {
		return new MergeOptions(this.author, this.message, false, true, this.dryRun, this.resolver,
				this.fastForwardOnly, this.commits, this.forced);
	}

	/**
	 * Return these options for a dry run, which only reports conflicts.
	 * @return the options
	 */
	public MergeOptions asDryRun() {
		return new MergeOptions(this.author, this.message, this.fastForward, this.squash, true, this.resolver,
				this.fastForwardOnly, this.commits, this.forced);
	}

	/**
	 * Return these options with a resolver for conflicts.
	 * @param resolver the resolver
	 * @return the options
	 */
	public MergeOptions withResolver(ConflictResolver resolver) {
		return new MergeOptions(this.author, this.message, this.fastForward, this.squash, this.dryRun, resolver,
				this.fastForwardOnly, this.commits, this.forced);
	}

	/**
	 * Return these options for a merge that fails unless it is a fast-forward.
	 * @return the options
	 */
	public MergeOptions asFastForwardOnly() {
		return new MergeOptions(this.author, this.message, true, false, this.dryRun, this.resolver, true, this.commits,
				this.forced);
	}

	/**
	 * Return these options for a merge that leaves its rows uncommitted, until
	 * {@link Versions#continueMerge} or {@link Versions#abortMerge}. As in Git, a
	 * fast-forward still takes place unless it is switched off.
	 * @return the options
	 */
	public MergeOptions withoutCommit() {
		return new MergeOptions(this.author, this.message, this.fastForward, this.squash, this.dryRun, this.resolver,
				this.fastForwardOnly, false, this.forced);
	}

	/**
	 * Return these options for a merge that takes the rows as they are, even if one side
	 * has changed what a migration of the other has read. Conflicts and constraints still
	 * stop it.
	 * @return the options
	 */
	public MergeOptions asForced() {
		return new MergeOptions(this.author, this.message, this.fastForward, this.squash, this.dryRun, this.resolver,
				this.fastForwardOnly, this.commits, true);
	}

}
