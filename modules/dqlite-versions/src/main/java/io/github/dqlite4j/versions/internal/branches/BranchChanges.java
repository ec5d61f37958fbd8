package io.github.dqlite4j.versions.internal.branches;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.DiscardedValues;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergePreview;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.DefinitionConflictException;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.merging.LastingChanges;
import io.github.dqlite4j.versions.internal.merging.Merge;
import io.github.dqlite4j.versions.internal.merging.MergeState;
import io.github.dqlite4j.versions.internal.merging.PendingMerge;
import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.versions.internal.merging.Sides;
import io.github.dqlite4j.versions.internal.merging.TableContent;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RewrittenRows;
import io.github.dqlite4j.versions.internal.storage.Scratch;
import io.github.dqlite4j.versions.internal.storage.ScratchException;
import io.github.dqlite4j.versions.internal.storage.Staging;
import io.github.dqlite4j.versions.internal.storage.VirtualTables;
import org.jspecify.annotations.Nullable;

/**
 * Merges into a branch, resets it and applies commits to it. Each change runs in its own
 * transaction on its own connection, because foreign keys must be disabled.
 *
 * @param branches all branches
 * @param branch the name of the branch
 * @param expected the {@link Fingerprint} that the branch must have for a commit, merge,
 * revert or reset, or {@code null} for any
 */
public record BranchChanges(Branches branches, String branch, @Nullable String expected) {

	private static final int ATTEMPTS = 3;

	/**
	 * The result code of the engine if another client has the write lock.
	 */
	private static final int BUSY = 5;

	/**
	 * Create the changes of a branch in any state.
	 */
	public BranchChanges(Branches branches, String branch) {
		this(branches, branch, null);
	}

	/**
	 * Return changes that are refused if the branch has another {@link Fingerprint}.
	 */
	public BranchChanges expecting(String fingerprint) {
		return new BranchChanges(this.branches, this.branch,
				Objects.requireNonNull(fingerprint, "The fingerprint is null"));
	}

	/**
	 * Call this after the search for the commit of an earlier attempt, which has changed
	 * the fingerprint.
	 */
	private void requireExpected(Repository locked) throws SQLException {
		new Fingerprint(this.branches, this.branch).require(locked, this.expected);
	}

	/**
	 * Commit all tables. Unlike the other changes, this is part of the caller's
	 * transaction.
	 */
	public Optional<Commit> commit(Repository present, Draft draft) throws SQLException {
		return present.database().atomically(() -> {
			if (present.log().find(draft.hash()) == null) {
				requireExpected(present);
			}
			return present.commit(Staging.ALL, draft);
		});
	}

	/**
	 * Run an operation, and repeat it if the leader or the connection was lost. The hash
	 * of a commit tells whether it was already applied.
	 */
	public static <T> T repeat(Database.Work<T> work) throws SQLException {
		SQLException doubt = null;
		for (int attempt = 1;; attempt++) {
			try {
				return work.run();
			}
			catch (SQLException ex) {
				String state = String.valueOf(ex.getSQLState());
				FailureOutcome outcome = FailureOutcome.of(ex);
				doubt = outcome.isInDoubt() ? ex : doubt;
				boolean locked = (ex.getErrorCode() & 0xff) == BUSY;
				if (attempt == ATTEMPTS || locked || !outcome.isNotApplied() && !outcome.isInDoubt()) {
					// without a connection, an earlier attempt stays in doubt,
					// and it may itself be what has changed a fingerprint
					boolean undecided = state.startsWith("08") || ex instanceof Fingerprint.MismatchException;
					throw (doubt != null && undecided) ? doubt : ex;
				}
			}
		}
	}

	/**
	 * Change the branch in a new transaction, with foreign keys disabled.
	 */
	public <T> T change(Database.SqlFunction<Repository, T> change) throws SQLException {
		return repeat(() -> {
			try (Connection own = this.branches.connectAlone(this.branch)) {
				Repository repository = Branches.repository(this.branch, own);
				repository.database().run("PRAGMA foreign_keys=OFF");
				return repository.database().atomically(() -> {
					Map<String, Long> ids = GeneratedIds.last(repository.database());
					T result = new VirtualTables(repository.database()).following(() -> change.apply(repository));
					GeneratedIds.separate(this.branches, this.branch, repository.database(), ids);
					if (!this.branch.equals(Versions.MAIN) && !ids.isEmpty()) {
						new IdRanges(this.branches, repository.database()).renew();
					}
					return result;
				});
			}
		});
	}

	/**
	 * Change the branch with any number of rows. The result must not need them. The node
	 * can't tell this client's work on them from idling, so it is exempt from that limit.
	 */
	<T> T rewrite(Database.SqlFunction<Repository, T> change) throws SQLException {
		return change((repository) -> {
			try (Scratch scratch = new Scratch()) {
				repository.database().use(scratch);
				repository.database().allowIdling();
				return change.apply(repository);
			}
			catch (ScratchException ex) {
				throw ex.toSqlException();
			}
		});
	}

	/**
	 * Reset the branch to a commit.
	 * @param target the hash of the commit, or {@code null} for the last one
	 * @param forced whether to undo even scripts that have {@link LastingChanges}
	 */
	public void reset(@Nullable String target, boolean forced) throws SQLException {
		rewrite((repository) -> {
			requireExpected(repository);
			String hash = (target != null) ? target : repository.log().head().hash();
			LastingChanges lasting = new LastingChanges(repository.database(),
					forced ? List.of() : scriptsAfter(repository, hash));
			RewrittenRows rewritten = RewrittenRows.beforeDiscarding(repository, History.ALL_TABLES);
			new MergeState(repository.database()).clear();
			moveTo(repository, hash);
			requireRepeatable(lasting, repository, hash);
			finishRewrite(repository, rewritten, Set.of());
			return true;
		});
	}

	private void requireRepeatable(LastingChanges lasting, Repository repository, String start) throws SQLException {
		try (States states = new States(this.branches, repository)) {
			lasting.requireRepeatable(this.branch, new RolledBackRehearsal(repository, this.branch, states, start),
					start);
		}
	}

	/**
	 * Return the scripts that the branch has run, and that a commit lacks.
	 */
	private List<MigrationRecord> scriptsAfter(Repository repository, String hash) throws SQLException {
		repository.alterations().discardOutdated();
		try (States states = new States(this.branches, repository)) {
			List<Alteration> way = states.alterations(repository.log().head().hash(), hash);
			List<MigrationRecord> scripts = new ArrayList<>(MigrationRecord.undoneAmong(way));
			scripts.addAll(repository.alterations().uncommittedMigrations());
			MigrationRecord.among(way).forEach((other) -> scripts.removeIf(other::isRunOf));
			return scripts;
		}
	}

	/**
	 * Give the branch the state of a commit. To reach one of another branch, it goes back
	 * to a commit that both have, and forward from there.
	 */
	private void moveTo(Repository ours, String hash) throws SQLException {
		if (ours.hasState(hash)) {
			MergedHistory.reset(ours, hash);
			return;
		}
		this.branches.read(branchWith(hash), (theirs) -> {
			theirs.database().use(ours.database().scratch());
			try (States states = new States(this.branches, theirs, ours)) {
				MergedHistory.reset(ours, new BranchMerge(ours, theirs, states, hash).base());
				new VirtualTables(ours.database()).addIndexesOf(new VirtualTables(theirs.database()));
				return new BranchMerge(ours, theirs, states, hash).reach(this.branch, resetDraft());
			}
		});
	}

	/**
	 * Discard the uncommitted changes of some tables.
	 */
	public void restore(Collection<String> tables) throws SQLException {
		rewrite((repository) -> {
			repository.alterations().discardOutdated();
			List<MigrationRecord> scripts = new ArrayList<>(repository.alterations().uncommittedMigrations());
			RewrittenRows rewritten = beforeRestoring(repository, tables);
			for (String table : tables) {
				repository.restore(table);
			}
			// scripts are undone with the rows that Flyway or Liquibase has for them
			repository.alterations().discardOutdated();
			repository.alterations().uncommittedMigrations().forEach((kept) -> scripts.removeIf(kept::isRunOf));
			requireRepeatable(new LastingChanges(repository.database(), scripts), repository,
					repository.log().head().hash());
			finishRewrite(repository, rewritten, Set.of());
			return true;
		});
	}

	private static RewrittenRows beforeRestoring(Repository repository, Collection<String> tables) throws SQLException {
		return RewrittenRows.beforeDiscarding(repository, (table) -> tables.stream().anyMatch(table::equalsIgnoreCase));
	}

	/**
	 * Move the branch to a commit, and keep its rows as uncommitted changes.
	 */
	public void resetSoft(String hash) throws SQLException {
		rewrite((repository) -> {
			PendingMerge merge = new MergeState(repository.database()).pending();
			if (merge != null) {
				throw new SQLException("Nothing was changed: the " + merge.operation().noun() + " of '" + merge.source()
						+ "' is pending: " + merge.remedy(), SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
			Set<String> staged = new TreeSet<>(repository.tables(Staging.ADDED));
			Set<String> unstaged = new TreeSet<>(repository.tables(Staging.ALL));
			repository.unstage();
			Difference committed = difference(repository, hash, repository.log().head().hash());
			Database.Work<Set<String>> rewrite = remember(repository, hash);
			moveTo(repository, hash);
			rewrite.run();
			for (String table : repository.tables(Staging.ALL)) {
				if (staged.contains(table) || !unstaged.contains(table) || committed.changes(table)) {
					repository.add(table);
				}
			}
			return true;
		});
	}

	/**
	 * Read how the known tables differ from a commit.
	 * @return what makes these changes again, uncommitted, once the branch is at that
	 * commit
	 */
	private Database.Work<Set<String>> remember(Repository repository, String from) throws SQLException {
		return WorkingStates.rolledBack(repository.database(), () -> {
			repository.commit(Staging.KNOWN, resetDraft());
			String working = repository.log().head().hash();
			try (States states = new States(this.branches, repository)) {
				Difference difference = states.difference(from, working);
				List<Alteration> alterations = states.alterations(from, working);
				Map<String, @Nullable TableContent> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
				for (String table : difference.altered(difference.after(), alterations)) {
					tables.put(table, states.tables(working).read(table));
				}
				return () -> Merge
					.applyUncommitted(repository, difference, Sides.following(tables::get, alterations), null)
					.changed();
			}
		});
	}

	private static Draft resetDraft() {
		return Draft.of(new Author("dqlite", ""), "Reset");
	}

	/**
	 * Revert or pick commits, all or none.
	 * @return the last new commit, with what all have discarded
	 */
	MergeResult apply(List<Step> steps, @Nullable ConflictResolver resolver) throws SQLException {
		return rewrite((repository) -> {
			Commit made = repository.log().find(steps.get(steps.size() - 1).draft().hash());
			if (made != null) {
				return new MergeResult(made, MergeResult.Kind.MERGED);
			}
			requireExpected(repository);
			List<DiscardedValues> discarded = new ArrayList<>();
			for (Step step : steps) {
				new MergeState(repository.database()).begin(step.merge());
				Merge.Outcome outcome = apply(repository, step, resolver, steps.size() > 1);
				if (outcome.changed().isEmpty()) {
					throw new SQLException("Nothing to commit: the branch already has these changes",
							SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
				}
				discarded.addAll(outcome.discarded());
			}
			return new MergeResult(repository.log().head(), MergeResult.Kind.MERGED, discarded);
		});
	}

	/**
	 * Commit the difference between two commits, unless it changes nothing.
	 */
	private Merge.Outcome apply(Repository repository, Step step, @Nullable ConflictResolver resolver,
			boolean withOthers) throws SQLException {
		Difference difference;
		Merge.Outcome outcome;
		TriggerCheck triggers;
		RewrittenRows rewritten = new RewrittenRows(repository);
		try (States states = new States(this.branches, repository)) {
			Incoming incoming = new Incoming(states, step.from(), step.to());
			difference = incoming.difference();
			repository.commitBefore(step.draft(), incoming.affected(repository));
			Sides sides = incoming.checkedInto(repository, this.branch, step.merge().operation(),
					step.merge().options());
			triggers = new TriggerCheck(repository, incoming, sides, step.merge().operation());
			outcome = Merge.apply(repository, difference, sides, resolver);
			if (outcome.changed().isEmpty()) {
				return outcome;
			}
		}
		catch (MergeConflictException ex) {
			Operation operation = step.merge().operation();
			String remedy = withOthers ? "Call " + operation.procedure() + " for one commit at a time to resolve them"
					: "Correct the rows yourself, choose a side with --ours, --theirs or a ConflictResolver, or resolve each row "
							+ "in the tables dolt_conflicts_… that CALL " + operation.procedure() + " creates";
			throw new MergeConflictException(ex.conflicts().size() + " row(s) have other values now than the "
					+ operation.noun() + " of " + step.merge().source() + " expects", remedy, ex.conflicts());
		}
		requireConstraints(repository, rewritten, Set.of());
		repository.add(step.draft().noting(Merges.describe(outcome.discarded())));
		triggers.require(Set.of());
		if (step.merge().operation() == Operation.CHERRY_PICK) {
			try (States states = new States(this.branches, repository)) {
				new MergedHistory(repository, states).afterPick(step.to(), difference);
			}
		}
		return outcome;
	}

	/**
	 * Run a merge, revert or cherry-pick again, in the open transaction.
	 * @return the last commit of the branch
	 */
	Commit finish(Repository repository, Step step, ConflictResolver resolver) throws SQLException {
		PendingMerge merge = step.merge();
		if (merge.operation() == Operation.MERGE) {
			merge(repository, merge.with(merge.options().withResolver(resolver)), step.draft());
		}
		else {
			apply(repository, step, resolver, false);
		}
		return repository.log().head();
	}

	/**
	 * Compare two commits, whose states may be on different branches.
	 */
	private Difference difference(Repository present, String from, String to) throws SQLException {
		try (States states = new States(this.branches, present)) {
			return states.difference(from, to);
		}
	}

	/**
	 * Merge the commit of a merge, or the last one of its source if it has none.
	 */
	MergeResult merge(PendingMerge merge, Draft draft) throws SQLException {
		return rewrite((ours) -> {
			if (!merge.options().dryRun()) {
				return merge(ours, merge, draft);
			}
			MergeResult result = WorkingStates.rolledBack(ours.database(), () -> merge(ours, merge, draft));
			return new MergeResult(ours.log().head(), result.kind(), result.discarded());
		});
	}

	private MergeResult merge(Repository ours, PendingMerge merge, Draft draft) throws SQLException {
		Commit made = ours.log().find(draft.hash());
		if (made != null) {
			return new MergeResult(made, MergeResult.Kind.MERGED);
		}
		requireExpected(ours);
		MergeState state = new MergeState(ours.database());
		state.begin(merge);
		return withSource(ours, merge, (prepared) -> {
			RewrittenRows rewritten = new RewrittenRows(ours);
			MergeResult result = prepared.run(merge.source(), this.branch, merge.options(), draft);
			requireConstraints(ours, rewritten, prepared.uncommitted());
			if (!merge.options().commits() && result.kind() == MergeResult.Kind.MERGED) {
				state.keepApplied(new PendingMerge(Operation.MERGE, merge.source(), prepared.commit(), merge.options(),
						fingerprint(ours, prepared.uncommitted())), prepared.uncommitted());
			}
			return result;
		});
	}

	private <T> T withSource(Repository ours, PendingMerge merge, Database.SqlFunction<BranchMerge, T> use)
			throws SQLException {
		String commit = merge.commit();
		String other = merge.source().equals(commit) ? branchWith(merge.source()) : merge.source();
		return this.branches.read(other, (theirs) -> {
			theirs.database().use(ours.database().scratch());
			mergeVirtualTables(ours, theirs, other);
			try (States states = new States(this.branches, theirs, ours)) {
				return use.apply(new BranchMerge(ours, theirs, states, commit));
			}
		});
	}

	/**
	 * Take over new search indexes, and reject rows of virtual tables that would be left
	 * behind. Those of the main branch are never lost.
	 */
	private static void mergeVirtualTables(Repository ours, Repository theirs, String other) throws SQLException {
		VirtualTables own = new VirtualTables(ours.database());
		VirtualTables their = new VirtualTables(theirs.database());
		own.addIndexesOf(their);
		Set<String> changed = other.equals(Versions.MAIN) ? Set.of() : own.changedIn(their);
		if (!changed.isEmpty()) {
			throw new SQLException("Nothing was changed: the branch '" + other + "' has changed the tables " + changed
					+ ", which have no versions because they are virtual, or their names begin with vc_ or dolt_. "
					+ "Make the same changes here, or leave them behind by adding the tables to "
					+ "dolt_ignore. A search index with content='table' follows its table", SqlState.NOT_SUPPORTED);
		}
	}

	/**
	 * Return a branch that knows a commit, if possible one that has had its state.
	 */
	private String branchWith(String hash) throws SQLException {
		Map<String, Integer> knowledge = this.branches
			.readAll((other) -> other.hasState(hash) ? 2 : (other.log().find(hash) != null) ? 1 : 0);
		Map.Entry<String, Integer> best = Collections.max(knowledge.entrySet(), Map.Entry.comparingByValue());
		if (best.getValue() == 0) {
			throw CommitLog.noState(hash);
		}
		return best.getKey();
	}

	/**
	 * Run a merge and roll it back.
	 * @param theirChanges what to report as changes if the merge does not get to its end
	 */
	MergePreview preview(PendingMerge merge, Draft draft, Database.Work<List<RowChange>> theirChanges)
			throws SQLException {
		return rewrite((ours) -> WorkingStates.rolledBack(ours.database(), () -> withSource(ours, merge, (prepared) -> {
			// a merge may make two attempts
			Set<Conflict> conflicts = new LinkedHashSet<>();
			MergeOptions options = merge.options().withResolver((conflict) -> {
				conflicts.add(conflict);
				return conflict.ours();
			});
			try {
				String before = ours.log().head().hash();
				RewrittenRows rewritten = new RewrittenRows(ours);
				MergeResult result = prepared.run(merge.source(), this.branch, options, draft);
				requireConstraints(ours, rewritten, prepared.uncommitted());
				String from = (result.kind() == MergeResult.Kind.MERGED) ? result.head().parents().get(0) : before;
				return new MergePreview(result.kind(), difference(ours, from, result.head().hash()).changes(),
						List.copyOf(conflicts), List.of(), List.of(), result.discarded());
			}
			catch (ConstraintViolationException ex) {
				return new MergePreview(prepared.kind(), theirChanges.run(), List.copyOf(conflicts), ex.violations(),
						List.of());
			}
			catch (DefinitionConflictException ex) {
				return new MergePreview(prepared.kind(), theirChanges.run(), List.of(), List.of(), ex.names());
			}
		})));
	}

	/**
	 * Discard the pending merge. Merged rows are only discarded if nothing else would be.
	 */
	void abort() throws SQLException {
		change((ours) -> {
			MergeState state = new MergeState(ours.database());
			PendingMerge merge = state.pending();
			if (merge != null && merge.isApplied()) {
				List<String> tables = state.appliedTables();
				if (!fingerprint(ours, tables).equals(merge.fingerprint())) {
					throw new SQLException(
							"Nothing was changed: " + tables + " have been changed or committed since the "
									+ "merge of '" + merge.source()
									+ "'. Commit the merge and revert it, or discard all "
									+ "uncommitted changes with dolt_reset('--hard')",
							SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
				}
				RewrittenRows rewritten = beforeRestoring(ours, tables);
				for (String table : tables) {
					ours.restore(table);
				}
				if (!tables.isEmpty()) {
					ours.dropNew(tables);
				}
				finishRewrite(ours, rewritten, Set.of());
			}
			state.clear();
			return true;
		});
	}

	/**
	 * Return a digest of the uncommitted changes of some tables.
	 */
	private String fingerprint(Repository repository, Collection<String> tables) throws SQLException {
		Difference working = WorkingStates.byCommitting(this.branches, repository, repository.log().head().hash(),
				WorkingStates.WORKING, Staging.ALL);
		return working.digest(tables);
	}

	private void requireConstraints(Repository result, RewrittenRows rewritten, Set<String> uncommitted)
			throws SQLException {
		finishRewrite(result, rewritten, uncommitted);
		new CaseInsensitiveKeys(this.branches, this.branch).require(result, rewritten);
	}

	/**
	 * Check the foreign keys, and tell the caches of applications, since no eviction
	 * names the changed rows.
	 * @param uncommitted the tables in which the change has left rows uncommitted
	 */
	private void finishRewrite(Repository result, RewrittenRows rewritten, Set<String> uncommitted)
			throws SQLException {
		rewritten.finish(uncommitted);
		new ForeignKeys(this.branches, this.branch).require(result, rewritten);
		if (this.branch.equals(Versions.MAIN)) {
			announceRewrite(result.database());
		}
	}

	/**
	 * Let all instances of the application clear their caches when the transaction is
	 * committed.
	 */
	public static void announceRewrite(Database database) throws SQLException {
		if (database.exists("SELECT 1 FROM sqlite_schema WHERE name = ?", EventTable.NAME)) {
			database.update(EventTable.INSERT, ThreadLocalRandom.current().nextLong(), 0, EventTable.DATA_REWRITTEN,
					"");
		}
	}

	/**
	 * A commit to make.
	 *
	 * @param merge what it is made for
	 * @param draft its draft
	 * @param from the hash of the state before the changes to apply
	 * @param to the hash of the state after them
	 */
	record Step(PendingMerge merge, Draft draft, String from, String to) {
	}

}
