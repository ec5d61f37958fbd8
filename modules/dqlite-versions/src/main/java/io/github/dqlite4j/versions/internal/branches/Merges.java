package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.DiscardedValues;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergePreview;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.internal.branches.BranchChanges.Step;
import io.github.dqlite4j.versions.internal.merging.Decisions;
import io.github.dqlite4j.versions.internal.merging.MergeState;
import io.github.dqlite4j.versions.internal.merging.PendingMerge;
import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.versions.internal.merging.StoredConflicts;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Staging;
import org.jspecify.annotations.Nullable;

/**
 * Takes a merge, revert or cherry-pick from its start, through stored conflicts, to its
 * commit.
 *
 * @param present the current branch, as the connection sees it
 * @param changes changes it
 * @param user the author if none is given
 */
public record Merges(Repository present, BranchChanges changes, Author user) {

	private References references() {
		return new References(this.present, this.changes.branch(), this.changes.branches());
	}

	/**
	 * Return a sentence that counts discarded values, or an empty text if there are none.
	 */
	public static String describe(List<DiscardedValues> values) {
		return values.isEmpty() ? ""
				: values.stream()
					.map((each) -> each.count() + ((each.count() == 1) ? " value of " : " values of ") + each.table()
							+ "." + each.column())
					.collect(Collectors.joining(", ", "Discarded with a dropped column: ", "."));
	}

	/**
	 * Return the pending merge, or {@code null} if there is none.
	 */
	public @Nullable PendingMerge pending() throws SQLException {
		return new MergeState(this.present.database()).pending();
	}

	/**
	 * Describe the merge of a reference. A branch stays a name, so that its latest commit
	 * is merged.
	 */
	private PendingMerge mergeOf(String ref, MergeOptions options) throws SQLException {
		List<String> names = this.changes.branches().names();
		if (names.contains(ref)) {
			return new PendingMerge(Operation.MERGE, ref, null, options, null);
		}
		if (!References.hasAncestor(ref) && references().find(ref) == null) {
			throw new SQLException(
					"There is no branch '" + ref + "', and no such tag or commit: the branches are " + names,
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		String hash = references().resolve(ref).hash();
		String message = Objects.requireNonNullElse(options.message(),
				"Merge '" + ref + "' into " + this.changes.branch());
		return new PendingMerge(Operation.MERGE, hash, hash, options.withMessage(message), null);
	}

	private Draft draft(PendingMerge merge, @Nullable Author author) {
		return Draft.of(Objects.requireNonNullElse(author, this.user), Objects.requireNonNullElse(
				merge.options().message(), "Merge branch '" + merge.source() + "' into " + this.changes.branch()));
	}

	/**
	 * Merge a branch, tag or commit.
	 * @param keep whether to store conflicts and violations in tables
	 */
	public MergeResult merge(String ref, MergeOptions options, boolean keep) throws SQLException {
		PendingMerge merge = mergeOf(ref, options);
		Draft draft = draft(merge, options.author());
		if (!keep) {
			return this.changes.merge(merge, draft);
		}
		return keepingFailure(merge.at(references().resolve(merge.source()).hash()),
				() -> this.changes.merge(merge, draft));
	}

	/**
	 * Return what the merge of a branch, tag or commit would do.
	 */
	public MergePreview preview(String ref) throws SQLException {
		PendingMerge merge = mergeOf(ref, MergeOptions.DEFAULT);
		return this.changes.preview(merge, draft(merge, null),
				() -> new Review(this.present, this.changes.branch(), this.changes.branches())
					.compare("HEAD..." + references().resolve(merge.source()).hash())
					.rows());
	}

	/**
	 * Revert or pick commits, all or none.
	 * @param author the author, or {@code null} for the user or that of a picked commit
	 * @param keep whether to store conflicts and violations in tables, if there is only
	 * one commit
	 * @param options says whether migrations may refuse it
	 * @return the last new commit, with what all have discarded
	 */
	public MergeResult apply(Operation operation, List<String> refs, @Nullable Author author,
			@Nullable ConflictResolver resolver, boolean keep, MergeOptions options) throws SQLException {
		List<Step> steps = new ArrayList<>();
		for (String ref : refs) {
			steps.add(step(operation, references().resolve(ref), author, options));
		}
		Database.Work<MergeResult> work = () -> this.changes.apply(steps, resolver);
		return (keep && steps.size() == 1) ? keepingFailure(steps.get(0).merge(), work) : work.run();
	}

	private Step step(Operation operation, Commit commit, @Nullable Author author, MergeOptions options)
			throws SQLException {
		if (commit.parents().isEmpty()) {
			throw new SQLException("The commit " + commit.hash() + " is the first one and has no changes",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		PendingMerge merge = new PendingMerge(operation, commit.hash(), commit.hash(), options, null);
		String parent = commit.parents().get(0);
		return (operation == Operation.REVERT)
				? new Step(merge,
						Draft.of(Objects.requireNonNullElse(author, this.user), "Revert \"" + commit.message() + '"'),
						commit.hash(), parent)
				: new Step(merge, Draft.of(Objects.requireNonNullElse(author, commit.author()), commit.message()),
						parent, commit.hash());
	}

	private <T> T keepingFailure(PendingMerge merge, Database.Work<T> work) throws SQLException {
		try {
			return work.run();
		}
		catch (MergeConflictException ex) {
			this.changes.change((ours) -> {
				new MergeState(ours.database()).keep(merge, ex.conflicts());
				return true;
			});
			throw ex;
		}
		catch (ConstraintViolationException ex) {
			this.changes.change((ours) -> {
				new MergeState(ours.database()).keepViolations(merge.source(), ex.violations());
				return true;
			});
			throw ex;
		}
	}

	private PendingMerge require(@Nullable Operation operation) throws SQLException {
		PendingMerge merge = pending();
		if (merge == null) {
			throw new SQLException(
					"There are no conflicts to resolve: no "
							+ ((operation != null) ? operation.noun() : "merge, revert or cherry-pick") + " is pending",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		if (operation != null && merge.operation() != operation) {
			throw new SQLException("A " + merge.operation().noun() + " is pending, not a " + operation.noun()
					+ ": call " + merge.operation().procedure(), SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		return merge;
	}

	/**
	 * Resolve the stored conflicts of some tables, and go on if there are no others. This
	 * takes a second transaction, so that a failed merge keeps the decisions.
	 * @param tables the tables, or an empty collection for all
	 * @param theirs whether to use the rows of the other side instead of {@code our_…}
	 * @return the last commit of the branch, if all conflicts are resolved
	 */
	public Optional<Commit> resolve(Collection<String> tables, boolean theirs, @Nullable Author author)
			throws SQLException {
		PendingMerge merge = require(null);
		if (merge.isApplied()) {
			throw new SQLException("There are no conflicts to resolve: " + merge.remedy(),
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		boolean resolved = this.changes.change((ours) -> new StoredConflicts(ours.database()).resolve(tables, theirs));
		return resolved ? Optional.of(finish(merge, author, null, null)) : Optional.empty();
	}

	/**
	 * Complete the pending merge, with the tables that were staged for it.
	 * @param operation what the caller expects to be pending, or {@code null} for any
	 */
	public Commit proceed(@Nullable Operation operation, @Nullable Author author) throws SQLException {
		PendingMerge merge = require(operation).committing();
		return merge.isApplied() ? commitApplied(merge, Staging.ADDED, draft(merge, author))
				: finish(merge, author, Staging.ADDED, null);
	}

	/**
	 * Complete the pending merge with a commit of the user.
	 */
	public Commit commit(PendingMerge merge, Staging staging, Draft draft) throws SQLException {
		return merge.isApplied() ? commitApplied(merge, staging, draft)
				: finish(merge.committing(), null, staging, draft);
	}

	private Commit commitApplied(PendingMerge merge, Staging staging, Draft draft) throws SQLException {
		Database database = this.present.database();
		return database.atomically(() -> {
			MergeState state = new MergeState(database);
			if (!merge.committing().equals(require(Operation.MERGE).committing())) {
				throw new SQLException("Another client has ended the merge of '" + merge.source() + "'",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
			state.stageApplied();
			state.clear();
			Commit made = this.present.commit(staging, merge.options().squash() ? draft.allowingEmpty()
					: draft.merging(Objects.requireNonNull(merge.commit())))
				.orElseThrow();
			if (!merge.options().squash()) {
				MergedHistory.afterLateCommit(this.changes.branches(), this.present, made);
			}
			return made;
		});
	}

	/**
	 * Run the pending merge with the user's decisions.
	 * @param staging the tables to commit first, in which the user has resolved conflicts
	 * @param given the commit to make, or {@code null} for the usual one
	 */
	private Commit finish(PendingMerge merge, @Nullable Author author, @Nullable Staging staging, @Nullable Draft given)
			throws SQLException {
		requireResolved(this.present, merge);
		if (this.present.database().transaction() == TransactionState.WRITING) {
			throw new SQLException(
					"Nothing was changed: the " + merge.operation().noun() + " needs a transaction of "
							+ "its own. Commit the transaction that has resolved its conflicts, and call this again",
					SqlState.ACTIVE_SQL_TRANSACTION);
		}
		String source = references().resolve(merge.source()).hash();
		Step usual = (merge.operation() == Operation.MERGE) ? new Step(merge, draft(merge, author), source, source)
				: step(merge.operation(), references().resolve(source), author, merge.options());
		Step step = new Step(merge.at(source), Objects.requireNonNullElse(given, usual.draft()), usual.from(),
				usual.to());
		boolean sameSource = source.equals(merge.commit());
		return keepingFailure(step.merge(), () -> this.changes.rewrite((ours) -> {
			Commit made = ours.log().find(step.draft().hash());
			return (made != null) ? made : finish(ours, merge, step, staging, sameSource);
		}));
	}

	private Commit finish(Repository ours, PendingMerge merge, Step step, @Nullable Staging staging, boolean sameSource)
			throws SQLException {
		MergeState state = new MergeState(ours.database());
		PendingMerge stored = state.pending();
		if (stored == null || !stored.committing().equals(merge.committing())) {
			throw new SQLException("Another client has ended or repeated the " + merge.operation().noun() + " of '"
					+ merge.source() + "': see dolt_merge_status", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		requireResolved(ours, merge);
		Decisions decisions = new StoredConflicts(ours.database()).decisions(sameSource);
		state.clear();
		if (staging != null) {
			String message = step.draft().message();
			ours.commit(staging, Draft.of(step.draft().author(),
					(merge.operation() == Operation.MERGE) ? "Resolve conflicts for \"" + message + '"' : message));
		}
		ours.database().run("SAVEPOINT vc_decided");
		try {
			return this.changes.finish(ours, step, decisions);
		}
		catch (MergeConflictException ex) {
			// rows have changed in the meantime, so all conflicts are stored again
			ours.database().run("ROLLBACK TO vc_decided");
			this.changes.finish(ours, step, decisions.undecided());
			throw ex;
		}
	}

	private static void requireResolved(Repository repository, PendingMerge merge) throws SQLException {
		List<String> open = new StoredConflicts(repository.database()).open();
		if (!open.isEmpty()) {
			throw new SQLException(
					"Nothing was changed: the " + merge.operation().noun() + " of '" + merge.source()
							+ "' has open conflicts in " + String.join(", ", open) + ": " + merge.remedy(),
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	/**
	 * Discard the pending merge, if there is one.
	 */
	public void abort() throws SQLException {
		this.changes.abort();
	}

	/**
	 * Discard the pending revert or cherry-pick.
	 * @throws SQLException if none is pending
	 */
	public void abort(Operation operation) throws SQLException {
		require(operation);
		abort();
	}

}
