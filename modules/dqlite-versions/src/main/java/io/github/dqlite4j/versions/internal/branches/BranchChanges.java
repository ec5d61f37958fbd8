package io.github.dqlite4j.versions.internal.branches;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.merging.Merge;
import io.github.dqlite4j.versions.internal.merging.StoredConflicts;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Repository;

/**
 * Merges into a branch, resets it and applies commits to it. Each change runs in its own
 * transaction on its own connection, because foreign keys must be disabled.
 *
 * @param branches all branches
 * @param branch the name of the branch
 */
public record BranchChanges(Branches branches, String branch) {

	private static final int ATTEMPTS = 3;

	private static final int MAX_SHOWN = 10;

	/**
	 * The result code of the engine if another client has the write lock.
	 */
	private static final int BUSY = 5;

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
					// without a connection, an earlier attempt stays in doubt
					throw (doubt != null && state.startsWith("08")) ? doubt : ex;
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
					T result = change.apply(repository);
					GeneratedIds.separate(this.branches, this.branch, repository.database(), ids);
					return result;
				});
			}
		});
	}

	/**
	 * Reset the branch to a commit.
	 */
	public void reset(String hash) throws SQLException {
		change((repository) -> {
			repository.reset(hash);
			requireForeignKeys(repository);
			return true;
		});
	}

	/**
	 * Discard the uncommitted changes of some tables.
	 */
	public void restore(Collection<String> tables) throws SQLException {
		change((repository) -> {
			for (String table : tables) {
				repository.restore(table);
			}
			requireForeignKeys(repository);
			return true;
		});
	}

	/**
	 * Commit the difference between two commits.
	 */
	public Commit apply(Draft draft, Commit from, Commit to) throws SQLException {
		return change((repository) -> {
			Commit made = repository.log().find(draft.hash());
			if (made != null) {
				return made;
			}
			Difference difference = difference(repository, from.hash(), to.hash());
			repository.commitBefore(draft, difference::affects);
			try {
				if (Merge.apply(repository, difference, null)) {
					requireForeignKeys(repository);
					return repository.add(draft);
				}
			}
			catch (MergeConflictException ex) {
				throw new SQLException("Nothing was changed, because " + ex.conflicts().size()
						+ " row(s) have other values now, for example " + ex.conflicts().get(0)
						+ ". Correct the rows yourself and commit them", "23000", ex);
			}
			throw new SQLException("Nothing to commit: the branch already has these changes", "55000");
		});
	}

	/**
	 * Compare two commits, whose states may be on different branches.
	 */
	public Difference difference(Repository present, String from, String to) throws SQLException {
		try (States states = new States(this.branches, present)) {
			return states.difference(from, to);
		}
	}

	/**
	 * Merge another branch.
	 */
	public MergeResult merge(String other, MergeOptions options, Draft draft) throws SQLException {
		return change((ours) -> {
			if (!options.dryRun()) {
				return merge(ours, other, options, draft);
			}
			ours.database().run("SAVEPOINT merge");
			MergeResult result = merge(ours, other, options, draft);
			ours.database().run("ROLLBACK TO merge");
			return new MergeResult(ours.log().head(), result.kind());
		});
	}

	/**
	 * Resolve stored conflicts, and merge if there are no others. This takes a second
	 * transaction, so that a failed merge keeps the decisions.
	 */
	public void resolve(Collection<String> tables, boolean theirs, MergeOptions options, Draft draft)
			throws SQLException {
		Optional<String> other = change((ours) -> {
			StoredConflicts conflicts = new StoredConflicts(ours.database());
			return conflicts.resolve(tables, theirs) ? Optional.ofNullable(conflicts.branch()) : Optional.empty();
		});
		if (other.isPresent()) {
			change((ours) -> merge(ours, other.get(),
					options.withResolver(new StoredConflicts(ours.database()).resolver()), draft));
		}
	}

	private MergeResult merge(Repository ours, String other, MergeOptions options, Draft draft) throws SQLException {
		Commit made = ours.log().find(draft.hash());
		if (made != null) {
			return new MergeResult(made, MergeResult.Kind.MERGED);
		}
		return this.branches.read(other, (theirs) -> {
			try (States states = new States(this.branches, theirs, ours)) {
				MergeResult result = new BranchMerge(ours, theirs, states).run(other, options, draft);
				requireForeignKeys(ours);
				return result;
			}
		});
	}

	/**
	 * Reject a result that violates foreign keys more often than before. On branches,
	 * references to tables without versions do not count, because these are empty.
	 */
	private void requireForeignKeys(Repository result) throws SQLException {
		Map<String, Long> broken = brokenForeignKeys(result);
		if (!broken.isEmpty()) {
			this.branches.read(this.branch, this::brokenForeignKeys)
				.forEach((reference, count) -> broken.computeIfPresent(reference,
						(same, present) -> (present > count) ? present : null));
		}
		if (!broken.isEmpty()) {
			throw new SQLException("Nothing was changed, because rows would be missing that others refer to: "
					+ broken.keySet().stream().limit(MAX_SHOWN).collect(Collectors.joining(", "))
					+ ". Correct these rows, and try again", "23000", 787);
		}
	}

	private Map<String, Long> brokenForeignKeys(Repository repository) throws SQLException {
		String empty = this.branch.equals(Versions.MAIN) ? "" : Repository.UNVERSIONED_TABLES;
		Map<String, Long> broken = new TreeMap<>();
		repository.database()
			.query((row) -> broken.put(row.getString(1), row.getLong(2)),
					"SELECT \"table\" || coalesce(' ' || rowid, '') || ' refers to ' || parent, count(*) FROM pragma_foreign_key_check "
							+ "WHERE parent COLLATE NOCASE NOT IN (" + empty + ") GROUP BY 1");
		return broken;
	}

}
