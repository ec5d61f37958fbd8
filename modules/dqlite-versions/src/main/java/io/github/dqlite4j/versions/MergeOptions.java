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
 */
public record MergeOptions(@Nullable Author author, @Nullable String message, boolean fastForward, boolean squash,
		boolean dryRun, @Nullable ConflictResolver resolver) {

	/**
	 * The default options: fast-forward if possible, and report conflicts.
	 */
	public static final MergeOptions DEFAULT = new MergeOptions(null, null, true, false, false, null);

	/**
	 * Return these options with an author.
	 * @param author the author
	 * @return the options
	 */
	public MergeOptions withAuthor(Author author) {
		return new MergeOptions(author, this.message, this.fastForward, this.squash, this.dryRun, this.resolver);
	}

	/**
	 * Return these options with a message.
	 * @param message the commit message
	 * @return the options
	 */
	public MergeOptions withMessage(String message) {
		return new MergeOptions(this.author, message, this.fastForward, this.squash, this.dryRun, this.resolver);
	}

	/**
	 * Return these options without fast-forward.
	 * @return the options
	 */
	public MergeOptions withoutFastForward() {
		return new MergeOptions(this.author, this.message, false, this.squash, this.dryRun, this.resolver);
	}

	/**
	 * Return these options for a merge that is an ordinary commit. The log then does not
	 * contain the commits of the branch.
	 * @return the options
	 */
	public MergeOptions asSquash() {
		return new MergeOptions(this.author, this.message, false, true, this.dryRun, this.resolver);
	}

	/**
	 * Return these options for a dry run, which only reports conflicts.
	 * @return the options
	 */
	public MergeOptions asDryRun() {
		return new MergeOptions(this.author, this.message, this.fastForward, this.squash, true, this.resolver);
	}

	/**
	 * Return these options with a resolver for conflicts.
	 * @param resolver the resolver
	 * @return the options
	 */
	public MergeOptions withResolver(ConflictResolver resolver) {
		return new MergeOptions(this.author, this.message, this.fastForward, this.squash, this.dryRun, resolver);
	}

}
