package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.versions.internal.merging.MigrationTrace.Hit;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows of a migration that both sides have run out of the merge. One side
 * yields: the branch to main, or else the source to the target. Each table that the
 * script has written gets another merge base: the state of the yielding side just after
 * the script, with its earlier edits undone.
 * <p>
 * Suppose that the script has filled {@code person_role}, with Bob as an administrator on
 * the branch and as a user on main. Against the new base, the branch has changed nothing
 * and main has replaced one row, so Bob is only a user.
 * <p>
 * Where the records do not tell what the edits have done to the results,
 * {@link RehearsedRuns} gives the base.
 */
final class SharedMigrations {

	private final Database database;

	private final MigrationRule.Timeline timeline;

	private final MigratingSide ours;

	private final MigratingSide theirs;

	private final MigrationRun yielding;

	private @Nullable MigrationRun prevailing;

	private final Map<String, Sides.Base> bases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<String> unchanged = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<String, Set<String>> written = new HashMap<>();

	/**
	 * By table, the earlier edits whose effect on it is not known.
	 */
	private final Map<String, List<Hit>> doubts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The tables whose results on the yielding side are replaced.
	 */
	private final Set<String> rebased = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private Map<String, TableContent> rehearsed = Map.of();

	private List<Hit> unresolved;

	SharedMigrations(Database database, MigrationRule.Timeline timeline, MigratingSide ours, MigratingSide theirs,
			MigratingSide yielding, @Nullable Rehearsal rehearsal) throws SQLException {
		this.database = database;
		this.timeline = timeline;
		this.ours = ours;
		this.theirs = theirs;
		this.yielding = new MigrationRun(database, timeline, yielding, other(yielding));
		List<MigrationRecord> others = other(yielding).sharedWith(yielding);
		boolean recorded = others.stream().allMatch((record) -> yielding.records().stream().anyMatch(record::isRunOf));
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		tables.addAll(this.yielding.hits.keySet());
		tables.addAll(recorded ? Set.of() : prevailing().hits.keySet());
		tables.removeIf((table) -> !ours.changes().rows().containsKey(table)
				&& !theirs.changes().rows().containsKey(table) && !isAtBase(table));
		this.yielding.records.forEach((record) -> this.written.put(record.name(), tables));
		for (String table : tables) {
			if (!recorded || !rebase(table)) {
				// the usual merge is right if the script has done the same to the rows
				// that both sides have
				Stream.concat(this.yielding.hits(table).stream(), prevailing().hits(table).stream())
					.filter((hit) -> !hit.additive())
					.forEach(doubts(table)::add);
				if (recorded && !table.equals(MigrationRecorder.SEQUENCES)) {
					doubts(table).addAll(unmatched(table).undoneResults());
				}
			}
		}
		this.unresolved = findUnresolved();
		if (!this.unresolved.isEmpty() && recorded && rehearsal != null) {
			rehearse(rehearsal, tables);
			this.unresolved = findUnresolved();
		}
	}

	private List<Hit> doubts(String table) {
		return this.doubts.computeIfAbsent(table, (name) -> new ArrayList<>());
	}

	private UnmatchedRows unmatched(String table) throws SQLException {
		return new UnmatchedRows(table, this.timeline, this.yielding, prevailing());
	}

	private List<Hit> findUnresolved() throws SQLException {
		List<Hit> hits = new ArrayList<>();
		this.doubts.values().forEach(hits::addAll);
		for (String table : this.rebased) {
			if (this.yielding.hasEdits() && this.yielding.trace.table(table).hasOtherRows()) {
				hits.addAll(unmatched(table).editsOfReplacedRows(this.rehearsed));
			}
		}
		return hits;
	}

	private void rehearse(Rehearsal rehearsal, Set<String> tables) throws SQLException {
		RehearsedRuns runs = new RehearsedRuns(rehearsal, this.timeline, this.yielding, prevailing(), tables);
		this.rehearsed = runs.results();
		for (Map.Entry<String, TableContent> base : runs.bases().entrySet()) {
			if (use(base.getKey(), base.getValue(), null)) {
				this.doubts.remove(base.getKey());
			}
			else {
				this.rehearsed.remove(base.getKey());
			}
		}
	}

	Map<String, Sides.Base> bases() {
		return this.bases;
	}

	/**
	 * Return the tables that only the scripts have changed on the yielding side.
	 */
	Set<String> unchanged() {
		return this.unchanged;
	}

	/**
	 * Return the tables that each recorded migration may have written.
	 */
	Map<String, Set<String>> written() {
		return this.written;
	}

	/**
	 * Return the changes for which it is not known what the scripts would have given
	 * without them.
	 */
	List<Hit> unresolved() {
		return this.unresolved;
	}

	private MigratingSide other(MigratingSide side) {
		return (side == this.ours) ? this.theirs : this.ours;
	}

	private MigrationRun prevailing() throws SQLException {
		if (this.prevailing == null) {
			this.prevailing = new MigrationRun(this.database, this.timeline, other(this.yielding.side),
					this.yielding.side);
		}
		return this.prevailing;
	}

	private boolean isAtBase(String table) {
		return History.tables(this.ours.changes().before()).containsKey(table);
	}

	private boolean rebase(String table) throws SQLException {
		if (table.equals(MigrationRecorder.SEQUENCES) && this.yielding.laterEdits()
			.stream()
			.anyMatch((edit) -> edit.from() == null && !edit.table().startsWith("dqlite_"))) {
			// new rows may have numbers that the other side's sequence has yet to give
			return false;
		}
		TableContent migrated = this.yielding.content(table);
		if (migrated == null
				|| !this.yielding.hits(table).isEmpty() && !prevailing().hits(table).stream().allMatch(Hit::inPlace)) {
			return false;
		}
		TableContent base = this.yielding.trace.table(table).rows.isEmpty() ? migrated : withoutEdits(table, migrated);
		return base != null && use(table, base, migrated);
	}

	/**
	 * Give a table another merge base, if the merge can follow its definition from there.
	 * @param migrated the table of the yielding side after the scripts, if it is at hand
	 */
	private boolean use(String table, TableContent base, @Nullable TableContent migrated) throws SQLException {
		List<Alteration> own = alterations(table, this.ours);
		List<Alteration> their = alterations(table, this.theirs);
		TableContent last = (migrated != null && this.yielding.commit.equals(this.yielding.side.head())) ? migrated
				: this.timeline.tables(this.yielding.side.head()).read(table);
		if (last == null || Stream.concat(own.stream(), their.stream()).anyMatch(Alteration::undone)) {
			return false;
		}
		boolean same = (last == base || last.isLike(base))
				&& ((this.yielding.side == this.ours) ? own : their).isEmpty();
		if (same && this.yielding.side == this.theirs) {
			this.bases.remove(table);
		}
		else {
			// the log lacks what a table has gone through before its first commit
			SchemaObject other = History.tables(other(this.yielding.side).changes().after()).get(table);
			if (other == null
					|| !isAtBase(table) && !(other.sql().equals(base.sql()) && last.sql().equals(base.sql()))) {
				return false;
			}
			this.bases.put(table, new Sides.Base(base, own, their));
		}
		if (same) {
			this.unchanged.add(table);
		}
		else {
			this.unchanged.remove(table);
		}
		this.rebased.add(table);
		return true;
	}

	private List<Alteration> alterations(String table, MigratingSide side) throws SQLException {
		return !isAtBase(table) ? List.of()
				: this.timeline.alterations(this.yielding.commit, side.head())
					.stream()
					.filter((entry) -> entry.table().equalsIgnoreCase(table))
					.toList();
	}

	/**
	 * Undo the edits that the yielding side has made before the scripts.
	 * @return {@code null} if no key identifies their rows
	 */
	private @Nullable TableContent withoutEdits(String table, TableContent migrated) throws SQLException {
		List<String> key = TableDefinition.parse(migrated.sql()).primaryColumns();
		List<TracedRow> edits = new ArrayList<>(this.yielding.trace.table(table).rows);
		if (key.isEmpty() || edits.stream()
			.map((edit) -> edit.keys(key))
			.anyMatch((keys) -> keys.size() > 1 || Unknown.among(keys.get(0)) != null)) {
			return null;
		}
		TableContent.requireHeap(table, migrated);
		Map<List<@Nullable Object>, Map<String, @Nullable Object>> rows = migrated.byKey(key);
		TableContent other = edits.stream().anyMatch((edit) -> (edit.diverged || edit.to == null) && edit.from != null)
				? prevailing().content(table) : null;
		Map<List<@Nullable Object>, Map<String, @Nullable Object>> twins = (other != null) ? other.byKey(key)
				: Map.of();
		Set<List<@Nullable Object>> edited = new HashSet<>();
		if (other != null) {
			prevailing().trace.table(table).rows.stream()
				.filter((row) -> row.diverged || row.to == null)
				.forEach((row) -> edited.addAll(row.keys(key)));
		}
		Collections.reverse(edits);
		for (TracedRow edit : edits) {
			List<@Nullable Object> id = edit.keys(key).get(0);
			Map<String, @Nullable Object> row = rows.remove(id);
			// the other side shows what the scripts make of the unedited row, unless it
			// has edited it too
			boolean shown = other != null && !edited.contains(id);
			Map<String, @Nullable Object> twin = twins.get(id);
			if (edit.from == null
					|| (edit.diverged ? edit.deletable && shown && twin == null : row == null && edit.to != null)) {
				continue;
			}
			Map<String, @Nullable Object> former = TracedRow.cells(Decisions.orEmpty(row));
			boolean known = shown || !edit.diverged || !edit.deletable
					|| other != null && (row == null) == (twin == null);
			for (String column : migrated.columns()) {
				Object value = edit.from.getOrDefault(column, former.get(column));
				if (row == null || edit.differsIn(List.of(column))) {
					Object unedited = Decisions.orEmpty(twin).get(column);
					known &= !(value instanceof Unknown) || shown
							|| other != null && Objects.deepEquals(unedited, former.get(column));
					former.put(column, (value instanceof Unknown) ? unedited : value);
				}
			}
			rows.put(id, former);
			if (!known) {
				doubts(table).add(new Hit(this.yielding.script(table), table, edit.change, true, false));
			}
		}
		List<List<@Nullable Object>> values = new ArrayList<>();
		for (Map<String, @Nullable Object> row : rows.values()) {
			values.add(TableContent.values(migrated.columns(), row));
		}
		return new TableContent(migrated.sql(), migrated.columns(), values);
	}

}
