package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.merging.MigrationTrace.Hit;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import org.jspecify.annotations.Nullable;

/**
 * The shared scripts on one side, with the trace of its own edits before and between
 * them.
 */
final class MigrationRun {

	private final MigrationRule.Timeline timeline;

	final MigratingSide side;

	final List<MigrationRecord> records;

	final MigrationTrace trace;

	final Map<String, List<Hit>> hits;

	/**
	 * The commit of the last script.
	 */
	String commit = "";

	/**
	 * The last script of each commit.
	 */
	private final List<MigrationRecord> lastScripts = new ArrayList<>();

	private @Nullable List<RowChange> laterEdits;

	MigrationRun(Database database, MigrationRule.Timeline timeline, MigratingSide side, MigratingSide other)
			throws SQLException {
		this.timeline = timeline;
		this.side = side;
		this.records = side.sharedWith(other);
		this.trace = new MigrationTrace(database, side.changes().before(),
				(table, changed) -> !side.changes().changes(table) && !other.changes().changes(table));
		Set<String> accessed = side.accessedTables();
		for (String parent : accessed.isEmpty() ? List.<String>of()
				: this.records.stream().map(MigrationRecord::parent).distinct().toList()) {
			follow(side.records().stream().filter((record) -> record.parent().equals(parent)).toList(), accessed);
		}
		this.hits = this.trace.hits();
	}

	/**
	 * Follow the scripts of one commit. A table is untraced if the commit has other
	 * changes of it too.
	 */
	private void follow(List<MigrationRecord> scripts, Set<String> accessed) throws SQLException {
		MigrationRecord last = scripts.get(scripts.size() - 1);
		boolean readable = this.timeline.has(last.parent()) && this.timeline.has(last.commit())
				&& (this.commit.isEmpty() || this.timeline.has(this.commit));
		if (readable) {
			this.trace.add(this.commit.isEmpty() ? this.timeline.sinceBase(last.parent(), accessed)
					: this.timeline.between(this.commit, last.parent(), accessed), accessed::contains);
		}
		accessed.forEach((table) -> this.trace.table(table).untraced |= !readable);
		for (MigrationRecord script : scripts) {
			boolean shared = this.records.contains(script);
			for (MigrationRecord.Step step : script.steps()) {
				this.trace.table(step.table()).untraced |= !shared || step.isOfOthers();
				if (!shared && step.access() != null) {
					step.access().sideEffects().forEach((table) -> this.trace.table(table).untraced = true);
				}
			}
			if (shared) {
				this.trace.follow(script);
			}
		}
		this.commit = last.commit();
		if (readable) {
			this.lastScripts.add(last);
			compareDigests(last, accessed);
		}
	}

	private void compareDigests(MigrationRecord last, Set<String> accessed) throws SQLException {
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		tables.addAll(accessed);
		tables.removeIf(last.digests()::containsKey);
		Difference committed = this.timeline.between(last.parent(), last.commit(), tables);
		tables.removeIf((table) -> !committed.changes(table));
		last.digests().keySet().stream().filter(accessed::contains).forEach(tables::add);
		for (String table : tables) {
			TableContent content = this.timeline.tables(last.commit()).read(table);
			if (content != null) {
				this.trace.table(table).untraced |= !content.digest().equals(last.digests().get(table));
			}
		}
	}

	/**
	 * Return whether the side has other changes than the scripts, as far as those can
	 * depend on them.
	 */
	boolean hasEdits() throws SQLException {
		return !this.hits.values().stream().allMatch(List::isEmpty) || !laterEdits().isEmpty();
	}

	/**
	 * Return the changes after the first script, without those of the scripts themselves.
	 */
	List<RowChange> laterEdits() throws SQLException {
		if (this.laterEdits == null) {
			this.laterEdits = new ArrayList<>();
			Set<String> all = History.tables(this.side.changes().after()).keySet();
			Set<String> others = History.tables(this.side.changes().after()).keySet();
			others.removeIf((table) -> this.hits.containsKey(table) && !this.trace.table(table).untraced);
			for (int i = 0; i < this.lastScripts.size(); i++) {
				MigrationRecord script = this.lastScripts.get(i);
				String next = (i + 1 < this.lastScripts.size()) ? this.lastScripts.get(i + 1).parent()
						: this.side.head();
				this.laterEdits.addAll(this.timeline.between(script.parent(), script.commit(), others).changes());
				this.laterEdits.addAll(this.timeline.between(script.commit(), next, all).changes());
			}
			this.laterEdits.removeIf((edit) -> Migration.fits(Decisions.orEmpty(edit.to()).keySet()));
		}
		return this.laterEdits;
	}

	/**
	 * Return the rows that the scripts have added to a table.
	 */
	List<RowChange> inserted(String table) throws SQLException {
		return this.trace.table(table).hasOtherRows()
				? results(table).stream().filter((change) -> change.from() == null).toList() : List.of();
	}

	/**
	 * Return what the commits of the scripts have changed in a table.
	 */
	List<RowChange> results(String table) throws SQLException {
		List<RowChange> changes = new ArrayList<>();
		for (MigrationRecord script : this.lastScripts) {
			changes.addAll(this.timeline.between(script.parent(), script.commit(), Set.of(table)).changes());
		}
		return changes;
	}

	List<Hit> hits(String table) {
		return this.hits.getOrDefault(table, List.of());
	}

	String script(String table) {
		return hits(table).isEmpty() ? this.records.get(0).script() : hits(table).get(0).script();
	}

	/**
	 * Return a table just after the scripts, or {@code null} unless all that this side's
	 * edits have done to it is in the traced rows.
	 */
	@Nullable TableContent content(String table) throws SQLException {
		return (this.commit.isEmpty() || this.trace.table(table).untraced
				|| !hits(table).stream().allMatch(Hit::inPlace)) ? null : this.timeline.tables(this.commit).read(table);
	}

}
