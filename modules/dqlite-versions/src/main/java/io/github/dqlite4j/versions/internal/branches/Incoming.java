package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.merging.MigrationRule;
import io.github.dqlite4j.versions.internal.merging.Rehearsal;
import io.github.dqlite4j.versions.internal.merging.Sides;
import io.github.dqlite4j.versions.internal.merging.TableContent;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.Repository;
import org.jspecify.annotations.Nullable;

/**
 * What a merge, revert or cherry-pick brings: the changes between its bases and a commit.
 */
final class Incoming implements MigrationRule.Timeline {

	private final States states;

	private final String base;

	private final String commit;

	/**
	 * The changes that have led to further merge bases.
	 */
	private final List<Incoming> furtherBases = new ArrayList<>();

	private Difference difference;

	private @Nullable List<Alteration> alterations;

	Incoming(States states, String base, String commit) throws SQLException {
		this.states = states;
		this.base = base;
		this.commit = commit;
		this.difference = states.difference(base, commit);
	}

	/**
	 * Return the changes since some merge bases. Several bases are merged first, which
	 * can have several merge bases again.
	 */
	static Incoming since(States states, CommitGraph graph, Set<String> from, String to) throws SQLException {
		List<String> bases = List.copyOf(from);
		Incoming incoming = new Incoming(states, bases.get(0), to);
		for (int i = 1; i < bases.size(); i++) {
			String base = bases.get(i);
			Incoming further = since(states, graph, graph.bases(bases.subList(0, i), base), base);
			incoming.difference = incoming.difference.fromMergeWith(states.difference(base, to), further.difference);
			incoming.furtherBases.add(further);
		}
		return incoming;
	}

	Difference difference() {
		return this.difference;
	}

	/**
	 * Return the tables that may have to be changed. A conversion counts even if it has
	 * changed no row of its branch. A table that the current branch lacks may have
	 * another name there.
	 */
	Predicate<String> affected(Repository ours) throws SQLException {
		boolean all = !alterations().isEmpty() || this.difference.changesMigrations()
				|| ours.alterations().lastUncommittedMigration() != null || this.difference.affects(Alteration.TYPES)
				|| !ours.history().tables(Long.MAX_VALUE).keySet().containsAll(this.difference.rows().keySet());
		return (table) -> all || this.difference.affects(table);
	}

	/**
	 * Return the sides for a merge into the last commit of a branch.
	 */
	Sides into(Repository ours) throws SQLException {
		String head = ours.log().head().hash();
		if (head.equals(this.base)) {
			return Sides.following(this.states.tables(this.commit), alterations());
		}
		return new Sides(this::readBase, this.states.tables(head), this.states.tables(this.commit),
				alterationsUntil(head), alterations(), Sides.Recorded.none(false));
	}

	/**
	 * Return the sides, unless a migration forbids the merge.
	 */
	Sides checkedInto(Repository ours, String branch, Operation operation, MergeOptions options) throws SQLException {
		Rehearsal rehearsal = (options.forced() || !this.furtherBases.isEmpty()) ? null
				: new RolledBackRehearsal(ours, branch, this.states, this.base);
		return MigrationRule.apply(ours, new MigrationRule.Request(branch, operation, options.forced(), rehearsal),
				this, into(ours));
	}

	@Override
	public String base() {
		return this.base;
	}

	@Override
	public @Nullable Commit commit(String hash) throws SQLException {
		State state = this.states.find(hash);
		return (state != null) ? state.repository().log().find(hash) : null;
	}

	@Override
	public String source() {
		return this.commit;
	}

	@Override
	public boolean isFromMain() throws SQLException {
		return this.states.isOnMain(this.commit);
	}

	@Override
	public boolean has(String hash) throws SQLException {
		return this.states.find(hash) != null;
	}

	@Override
	public Difference sinceBase(String end, Set<String> tables) throws SQLException {
		if (end.equals(this.commit)) {
			return this.difference;
		}
		Difference changes = between(this.base, end, tables);
		for (Incoming further : this.furtherBases) {
			changes = changes.fromMergeWith(between(further.commit, end, tables), further.difference);
		}
		return changes;
	}

	@Override
	public Difference between(String from, String to, Set<String> tables) throws SQLException {
		Predicate<String> wanted = (table) -> tables.stream().anyMatch(table::equalsIgnoreCase);
		Difference changes = this.states.difference(from, to, wanted);
		changes.rows().keySet().removeIf(wanted.negate());
		return changes;
	}

	@Override
	public List<Alteration> alterations(String from, String to) throws SQLException {
		return this.states.alterations(from, to);
	}

	@Override
	public Sides.Tables tables(String hash) {
		return this.states.tables(hash);
	}

	private List<Alteration> alterations() throws SQLException {
		if (this.alterations == null) {
			this.alterations = alterationsUntil(this.commit);
		}
		return this.alterations;
	}

	private List<Alteration> alterationsUntil(String end) throws SQLException {
		List<Alteration> found = this.states.alterations(this.base, end);
		for (Incoming further : this.furtherBases) {
			found = Alteration.without(found, further.alterations());
		}
		return found;
	}

	private @Nullable TableContent readBase(String table) throws SQLException {
		TableContent content = this.states.tables(this.base).read(table);
		for (Incoming further : this.furtherBases) {
			content = (content != null) ? content.mergedWith(table, further.difference) : null;
		}
		return content;
	}

}
