package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Commits, branches and merges of the data in a database. To get an instance, call
 * {@code connection.unwrap(Versions.class)} on a connection whose URL contains
 * {@code versions=true}.
 * <p>
 * A reference to a commit is a hash, a branch, a tag, {@code HEAD}, or an instant such as
 * {@code 2026-03-01T00:00:00Z}, which means the last commit at or before that time.
 * {@code ~1} after any of these means the commit before.
 * <p>
 * A commit is part of the connection's transaction. Merge, revert, cherry-pick and reset
 * run in their own transaction. They fail if the current thread has written in a
 * transaction that is still open.
 */
public interface Versions {

	/**
	 * The name of the main branch.
	 */
	String MAIN = "main";

	/**
	 * Return the branch of the connection.
	 * @return the name of the branch
	 */
	String branch();

	/**
	 * Connect to another version of the same data.
	 * @param branch the branch, or {@code null} for the main branch
	 * @param at a reference to the commit to read from, or {@code null} for the current
	 * data
	 * @return a new connection, which the caller closes
	 * @throws SQLException if there is no such version
	 */
	Connection connect(@Nullable String branch, @Nullable String at) throws SQLException;

	/**
	 * Commit all changed tables.
	 * @param author the author
	 * @param message the commit message
	 * @return the commit, or an empty {@code Optional} if nothing has changed
	 * @throws SQLException if it fails
	 */
	Optional<Commit> commit(Author author, String message) throws SQLException;

	/**
	 * Like {@link #commit(Author, String)}, but only if nobody has changed the branch
	 * since a user has looked at it. Changes of the open transaction count too.
	 * @param author the author
	 * @param message the commit message
	 * @param fingerprint the {@link #fingerprint} of that time
	 * @return the commit, or an empty {@code Optional} if nothing has changed
	 * @throws SQLException with the SQLState 55000 if the branch has another fingerprint,
	 * in which case nothing is changed
	 */
	default Optional<Commit> commit(Author author, String message, String fingerprint) throws SQLException {
		throw unsupported("commit");
	}

	/**
	 * Return the tables that have changed since the last commit.
	 * @return the changed tables
	 * @throws SQLException if it fails
	 */
	List<TableStatus> status() throws SQLException;

	/**
	 * Return the whole history of the branch. To read only the last commits, query
	 * {@code dolt_log} with a {@code LIMIT}.
	 * @return the commits, newest first
	 * @throws SQLException if it fails
	 */
	List<Commit> log() throws SQLException;

	/**
	 * Return the commit for a reference.
	 * @param ref the reference
	 * @return the commit
	 * @throws SQLException if there is none
	 */
	Commit resolve(String ref) throws SQLException;

	/**
	 * Return the rows that differ between two commits.
	 * @param from a reference to the first commit
	 * @param to a reference to the second commit; each of the two can also be
	 * {@code WORKING} for the current rows, or {@code STAGED} for those of staged tables
	 * @return the changes, grouped by table
	 * @throws SQLException if it fails
	 */
	List<RowChange> diff(String from, String to) throws SQLException;

	/**
	 * Return the rows that differ in a range.
	 * @param range {@code main...feature} for what {@code feature} has changed since the
	 * merge base, which is what a merge brings; or {@code a..b} for the difference of two
	 * commits
	 * @return the changes, grouped by table
	 * @throws SQLException if it fails
	 */
	default List<RowChange> diff(String range) throws SQLException {
		throw unsupported("diff");
	}

	/**
	 * Return the tables that differ between two commits.
	 * @param from as for {@link #diff(String, String)}
	 * @param to as for {@link #diff(String, String)}
	 * @return the tables, ordered by name
	 * @throws SQLException if it fails
	 */
	default List<TableDiff> diffSummary(String from, String to) throws SQLException {
		throw unsupported("diffSummary");
	}

	/**
	 * Return the tables that differ in a range.
	 * @param range as for {@link #diff(String)}
	 * @return the tables, ordered by name
	 * @throws SQLException if it fails
	 */
	default List<TableDiff> diffSummary(String range) throws SQLException {
		throw unsupported("diffSummary");
	}

	/**
	 * Return the commits of a range.
	 * @param range {@code main..feature} for the commits that only {@code feature} has,
	 * {@code a...b} for those that only one of the two has, or a reference for its whole
	 * history
	 * @return the commits, newest first
	 * @throws SQLException if it fails
	 */
	default List<Commit> log(String range) throws SQLException {
		throw unsupported("log");
	}

	/**
	 * Move the branch to a commit, and keep all rows. What differs from that commit
	 * becomes uncommitted changes, of which those that were committed are staged.
	 * @param ref a reference to the commit
	 * @throws SQLException if it fails, in which case nothing is changed
	 */
	default void resetSoft(String ref) throws SQLException {
		throw unsupported("resetSoft");
	}

	/**
	 * Reset all tables to a commit, and discard uncommitted changes. Tables that were
	 * never committed are kept.
	 * @param ref a reference to the commit
	 * @throws ConstraintViolationException if it would undo a migration whose next run
	 * may change a table without versions a second time; see {@link #resetForced}
	 * @throws SQLException if it fails for another reason, in which case nothing is
	 * changed
	 */
	void reset(String ref) throws SQLException;

	/**
	 * Like {@link #reset(String)}, but only if nobody has changed the branch since a user
	 * has looked at it.
	 * @param ref a reference to the commit
	 * @param fingerprint the {@link #fingerprint} of that time
	 * @throws SQLException with the SQLState 55000 if the branch has another fingerprint,
	 * in which case nothing is changed
	 */
	default void reset(String ref, String fingerprint) throws SQLException {
		throw unsupported("reset");
	}

	/**
	 * Return a text that stands for the last commit of this branch and its uncommitted
	 * changes, without those of an open transaction. Call it before you read what a user
	 * is to confirm, and pass it to the operation, such as
	 * {@link #reset(String, String)}.
	 * @return the fingerprint
	 * @throws SQLException if it fails
	 */
	default String fingerprint() throws SQLException {
		throw unsupported("fingerprint");
	}

	/**
	 * Like {@link #reset(String)}, but also undo migrations that have changed tables
	 * without versions. These tables stay as they are, so remove such a script before the
	 * next start.
	 * @param ref a reference to the commit
	 * @throws SQLException if it fails, in which case nothing is changed
	 */
	default void resetForced(String ref) throws SQLException {
		throw unsupported("resetForced");
	}

	/**
	 * Undo the changes of a commit with a new commit.
	 * @param author the author
	 * @param ref a reference to the commit
	 * @return the new commit
	 * @throws SQLException if it fails, in which case nothing is changed
	 */
	Commit revert(Author author, String ref) throws SQLException;

	/**
	 * Undo the changes of a commit with a new commit, also in rows that have changed
	 * since. In a conflict, {@code base} is the row after that commit, {@code ours} the
	 * current one, and {@code theirs} the row before that commit.
	 * @param author the author
	 * @param ref a reference to the commit
	 * @param resolver resolves conflicts, or {@code null} to report them
	 * @return the new commit
	 * @throws MergeConflictException if there are conflicts
	 * @throws SQLException if it fails for another reason, in which case nothing is
	 * changed
	 */
	default Commit revert(Author author, String ref, @Nullable ConflictResolver resolver) throws SQLException {
		throw unsupported("revert");
	}

	/**
	 * Like {@link #revert(Author, String, ConflictResolver)}, but only if nobody has
	 * changed the branch since a user has looked at it.
	 * @param author the author
	 * @param ref a reference to the commit
	 * @param resolver resolves conflicts, or {@code null} to report them
	 * @param fingerprint the {@link #fingerprint} of that time
	 * @return the new commit
	 * @throws SQLException with the SQLState 55000 if the branch has another fingerprint,
	 * in which case nothing is changed
	 */
	default Commit revert(Author author, String ref, @Nullable ConflictResolver resolver, String fingerprint)
			throws SQLException {
		throw unsupported("revert");
	}

	/**
	 * Like {@link #revert(Author, String, ConflictResolver)}, but take the rows as they
	 * are, even if a migration has not seen them. If its commit also has changes of the
	 * application, these are undone too.
	 * @param author the author
	 * @param ref a reference to the commit
	 * @param resolver resolves conflicts, or {@code null} to report them
	 * @return the new commit
	 * @throws SQLException if it fails, in which case nothing is changed
	 */
	default Commit revertForced(Author author, String ref, @Nullable ConflictResolver resolver) throws SQLException {
		throw unsupported("revertForced");
	}

	/**
	 * Like {@link #cherryPick(Author, String, ConflictResolver)}, but take the rows as
	 * they are, even if only one side has run a migration that reads them.
	 * @param author the author, or {@code null} to keep that of the commit
	 * @param ref a reference to the commit
	 * @param resolver resolves conflicts, or {@code null} to report them
	 * @return the new commit
	 * @throws SQLException if it fails, in which case nothing is changed
	 */
	default Commit cherryPickForced(@Nullable Author author, String ref, @Nullable ConflictResolver resolver)
			throws SQLException {
		throw unsupported("cherryPickForced");
	}

	/**
	 * Apply the changes of a commit from another branch, also to rows that differ here.
	 * @param author the author, or {@code null} to keep that of the commit
	 * @param ref a reference to the commit
	 * @param resolver resolves conflicts, or {@code null} to report them
	 * @return the new commit
	 * @throws MergeConflictException if there are conflicts
	 * @throws SQLException if it fails for another reason, in which case nothing is
	 * changed
	 */
	default Commit cherryPick(@Nullable Author author, String ref, @Nullable ConflictResolver resolver)
			throws SQLException {
		throw unsupported("cherryPick");
	}

	/**
	 * Apply the changes of a commit from another branch.
	 * @param author the author
	 * @param ref a reference to the commit
	 * @return the new commit
	 * @throws SQLException if it fails, in which case nothing is changed
	 */
	Commit cherryPick(Author author, String ref) throws SQLException;

	/**
	 * Delete the history of the tables on this branch before an instant, to make room.
	 * The log is kept, and so are states that have a tag or are needed for merges with
	 * other branches. Outside a transaction, a large history is deleted in portions.
	 * @param before the instant
	 * @throws SQLException if it fails; the remaining history is valid, and the call can
	 * be repeated
	 */
	void forget(Instant before) throws SQLException;

	/**
	 * Merge another branch into this one.
	 * @param branch the other branch, or another reference to a commit
	 * @param options the options
	 * @return the result
	 * @throws MergeConflictException if there are conflicts
	 * @throws ConstraintViolationException if rows would violate a constraint
	 * @throws SQLException if it fails for another reason, in which case nothing is
	 * changed
	 */
	MergeResult merge(String branch, MergeOptions options) throws SQLException;

	/**
	 * Like {@link #merge(String, MergeOptions)}, but only if nobody has changed this
	 * branch since a user has looked at it. The other branch may have changed.
	 * @param branch the other branch, or another reference to a commit
	 * @param options the options
	 * @param fingerprint the {@link #fingerprint} of that time
	 * @return the result
	 * @throws SQLException with the SQLState 55000 if the branch has another fingerprint,
	 * in which case nothing is changed
	 */
	default MergeResult merge(String branch, MergeOptions options, String fingerprint) throws SQLException {
		throw unsupported("merge");
	}

	/**
	 * Return what a merge would do, without changing anything.
	 * @param ref the other branch, or another reference to a commit
	 * @return the changes, conflicts and violations
	 * @throws SQLException if it fails
	 */
	default MergePreview previewMerge(String ref) throws SQLException {
		throw unsupported("previewMerge");
	}

	/**
	 * Complete a merge {@link MergeOptions#withoutCommit() without a commit}, or a merge,
	 * revert or cherry-pick whose stored conflicts are resolved. {@link #commit}
	 * completes none of them.
	 * @param author the author
	 * @return the new commit
	 * @throws SQLException if none is pending, or conflicts are open
	 */
	default Commit continueMerge(Author author) throws SQLException {
		throw unsupported("continueMerge");
	}

	/**
	 * Discard the pending merge, revert or cherry-pick, if there is one.
	 * @throws SQLException if uncommitted merged tables have been changed since
	 */
	default void abortMerge() throws SQLException {
		throw unsupported("abortMerge");
	}

	/**
	 * Return all branches.
	 * @return the branches, the main one first
	 * @throws SQLException if it fails
	 */
	List<Branch> branches() throws SQLException;

	/**
	 * Create a branch, which is a copy of all tables.
	 * @param name the name
	 * @param ref a reference to the commit to start from
	 * @throws SQLException if it fails
	 */
	void createBranch(String name, String ref) throws SQLException;

	/**
	 * Delete a branch, including its unmerged commits.
	 * @param name the name
	 * @throws SQLException if it fails
	 */
	void deleteBranch(String name) throws SQLException;

	/**
	 * Like {@link #deleteBranch(String)}, but only if nobody has changed that branch
	 * since a user has looked at it.
	 * @param name the name
	 * @param fingerprint the {@link #fingerprint} that it had then
	 * @throws SQLException with the SQLState 55000 if the branch has another fingerprint,
	 * in which case nothing is changed
	 */
	default void deleteBranch(String name, String fingerprint) throws SQLException {
		throw unsupported("deleteBranch");
	}

	/**
	 * Return all tags.
	 * @return the tags, ordered by name
	 * @throws SQLException if it fails
	 */
	List<Tag> tags() throws SQLException;

	/**
	 * Create a tag for a commit.
	 * @param author the author
	 * @param name the name
	 * @param ref a reference to the commit
	 * @param message the message
	 * @return the tag
	 * @throws SQLException if it fails
	 */
	Tag tag(Author author, String name, String ref, String message) throws SQLException;

	/**
	 * Delete a tag.
	 * @param name the name
	 * @throws SQLException if there is none
	 */
	void deleteTag(String name) throws SQLException;

	private SQLException unsupported(String method) {
		return new SQLFeatureNotSupportedException(getClass().getName() + " does not implement " + method,
				SqlState.FEATURE_NOT_SUPPORTED);
	}

}
