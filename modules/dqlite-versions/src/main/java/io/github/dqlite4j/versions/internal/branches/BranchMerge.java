package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.DiscardedValues;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.merging.Merge;
import io.github.dqlite4j.versions.internal.merging.Sides;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Staging;
import org.jspecify.annotations.Nullable;

/**
 * Merges another branch into the current one, in the open transaction.
 */
final class BranchMerge {

	private static final int RECENT_COMMITS = 500;

	/**
	 * How many commits of a fast-forward are applied one by one.
	 */
	private static final int MAX_STEPS = 20;

	private final Repository ours;

	private final Repository theirs;

	private final States states;

	private final CommitGraph ourGraph;

	private final CommitGraph theirGraph;

	private final CommitGraph graph;

	private final Set<String> bases;

	private final String commit;

	private Set<String> uncommitted = Set.of();

	/**
	 * Prepare a merge.
	 * @param commit the commit to merge, or {@code null} for the last one of theirs
	 */
	BranchMerge(Repository ours, Repository theirs, States states, @Nullable String commit) throws SQLException {
		this.ours = ours;
		this.theirs = theirs;
		this.states = states;
		CommitGraph ourRecent = ours.log().recentGraph(RECENT_COMMITS);
		CommitGraph theirRecent = theirs.log().recentGraph(RECENT_COMMITS);
		this.commit = (commit != null) ? commit : theirRecent.head();
		boolean sufficient = ourRecent.with(theirRecent).isSufficient(ourRecent.head(), this.commit);
		this.ourGraph = sufficient ? ourRecent : ours.log().graph();
		this.theirGraph = sufficient ? theirRecent : theirs.log().graph();
		this.graph = this.ourGraph.with(this.theirGraph);
		this.bases = this.graph.bases(this.ourGraph.head(), this.commit);
	}

	String commit() {
		return this.commit;
	}

	/**
	 * Return a commit that both sides are based on.
	 */
	String base() throws SQLException {
		return this.bases.stream().findFirst().orElseThrow(() -> CommitLog.noState(this.commit));
	}

	/**
	 * Return the tables that a merge without a commit has changed.
	 */
	Set<String> uncommitted() {
		return this.uncommitted;
	}

	/**
	 * Return the kind of the merge, unless uncommitted changes prevent a fast-forward.
	 */
	MergeResult.Kind kind() {
		return this.bases.contains(this.commit) ? MergeResult.Kind.UP_TO_DATE
				: this.bases.contains(this.ourGraph.head()) ? MergeResult.Kind.FAST_FORWARD : MergeResult.Kind.MERGED;
	}

	MergeResult run(String name, String target, MergeOptions options, Draft draft) throws SQLException {
		return run(name, target, options, draft, true);
	}

	/**
	 * Go forward to the commit for a reset, which neither a migration nor a trigger
	 * stops.
	 */
	MergeResult reach(String target, Draft draft) throws SQLException {
		return run(this.commit, target, MergeOptions.DEFAULT.asForced(), draft, false);
	}

	private MergeResult run(String name, String target, MergeOptions options, Draft draft, boolean obeysTriggers)
			throws SQLException {
		if (this.bases.isEmpty()) {
			throw new SQLException("The branch '" + name + "' has no common commit with this one",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		if (kind() == MergeResult.Kind.UP_TO_DATE) {
			return new MergeResult(this.ours.log().head(), MergeResult.Kind.UP_TO_DATE);
		}
		Incoming incoming = Incoming.since(this.states, this.graph, this.bases, this.commit);
		boolean changed = this.ours.commitBefore(draft, incoming.affected(this.ours));
		boolean fastForward = !changed && options.fastForward() && kind() == MergeResult.Kind.FAST_FORWARD;
		if (options.fastForwardOnly() && !fastForward) {
			throw new SQLException(
					"Nothing was changed: a fast-forward to '" + name + "' is not possible, because this "
							+ "branch has commits or uncommitted changes of its own. Allow a merge commit",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		Sides sides = incoming.checkedInto(this.ours, target, Operation.MERGE, options);
		TriggerCheck triggers = new TriggerCheck(this.ours, incoming, sides, Operation.MERGE);
		MergeResult result = apply(incoming, sides, fastForward, options, draft);
		if (obeysTriggers) {
			triggers.require(this.uncommitted);
		}
		return result;
	}

	private MergeResult apply(Incoming incoming, Sides sides, boolean fastForward, MergeOptions options, Draft draft)
			throws SQLException {
		Difference difference = incoming.difference();
		Set<String> missing = this.graph.ancestors(this.commit);
		missing.removeAll(this.graph.ancestors(this.ourGraph.head()));
		if (!options.squash()) {
			this.ours.log().addAll(this.theirs.log(), missing);
		}
		if (fastForward) {
			Map<String, Difference> steps = new LinkedHashMap<>();
			for (Map.Entry<String, Incoming> step : steps(incoming, missing).entrySet()) {
				steps.put(step.getKey(), step.getValue().difference());
				Merge.follow(this.ours, step.getValue().difference(), step.getValue().into(this.ours));
				this.ours.log().addPoint(step.getKey(), draft.date());
			}
			new MergedHistory(this.ours, this.states).afterFastForward(steps, missing);
			return new MergeResult(this.ours.log().head(), MergeResult.Kind.FAST_FORWARD);
		}
		if (!options.commits()) {
			Merge.Outcome outcome = Merge.applyUncommitted(this.ours, difference, sides, options.resolver());
			this.uncommitted = outcome.changed();
			return new MergeResult(this.ours.log().head(), MergeResult.Kind.MERGED, outcome.discarded());
		}
		List<DiscardedValues> discarded = Merge.apply(this.ours, difference, sides, options.resolver()).discarded();
		Draft merge = options.squash() ? draft : draft.merging(this.commit);
		Commit made = this.ours.add(merge.noting((options.message() == null) ? Merges.describe(discarded) : ""));
		if (!options.squash()) {
			new MergedHistory(this.ours, this.states).afterMerge(made.parents().get(1), missing, difference);
		}
		return new MergeResult(made, MergeResult.Kind.MERGED, discarded);
	}

	/**
	 * Return the changes of a fast-forward by commit, so that each can be undone. If the
	 * application has written to a table that only an intermediate state has changed,
	 * there is only one step.
	 */
	private Map<String, Incoming> steps(Incoming all, Set<String> missing) throws SQLException {
		Map<String, Incoming> steps = new LinkedHashMap<>();
		List<String> written = this.ours.tables(Staging.KNOWN);
		List<String> commits = this.theirGraph.statesAfter(this.ourGraph.head(), missing);
		if (commits.isEmpty() || !commits.get(commits.size() - 1).equals(this.commit)) {
			return Map.of(this.commit, all);
		}
		String last = this.ourGraph.head();
		for (String commit : commits.subList(Math.max(0, commits.size() - MAX_STEPS), commits.size())) {
			Incoming step = (commits.size() == 1) ? all : new Incoming(this.states, last, commit);
			if (written.stream().anyMatch(step.affected(this.ours))) {
				return Map.of(this.commit, all);
			}
			steps.put(commit, step);
			last = commit;
		}
		return steps;
	}

}
