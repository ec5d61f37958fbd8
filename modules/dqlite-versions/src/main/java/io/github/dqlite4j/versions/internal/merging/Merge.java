package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.DiscardedValues;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.RefusedChangeException;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes of another branch to the tables of a repository, in the open
 * transaction. Foreign keys must be disabled, so that no cascade changes other rows.
 */
public final class Merge {

	/**
	 * The SQLStates of violated constraints and invalid SQL, for example in a trigger.
	 */
	private static final Pattern INVALID = Pattern.compile("(23|42).*");

	private final Repository ours;

	private final Database database;

	private final long last;

	private final @Nullable ConflictResolver resolver;

	private final Set<String> changed = new TreeSet<>();

	private final Difference difference;

	private final Sides sides;

	private List<DiscardedValues> discarded = List.of();

	private Merge(Repository ours, Difference difference, Sides sides, @Nullable ConflictResolver resolver)
			throws SQLException {
		this.ours = ours;
		this.database = ours.database();
		this.last = ours.log().lastPoint();
		this.resolver = resolver;
		this.difference = AppliedMigrations.arrange(ours, difference, sides.recorded());
		this.sides = sides;
	}

	/**
	 * Apply changes, and record the result as the next point.
	 * @param ours the repository to change, whose tables concerned have no uncommitted
	 * changes
	 * @param difference the changes
	 * @param sides the states that they lie between
	 * @param resolver resolves conflicts, or {@code null} to fail
	 * @return what has changed
	 * @throws MergeConflictException if there are unresolved conflicts
	 * @throws SQLException if definitions conflict or a constraint would be violated
	 */
	public static Outcome apply(Repository ours, Difference difference, Sides sides,
			@Nullable ConflictResolver resolver) throws SQLException {
		return new Merge(ours, difference, sides, resolver).run(sides.brought(), true);
	}

	/**
	 * Apply changes as {@link #apply}, but leave them uncommitted.
	 */
	public static Outcome applyUncommitted(Repository ours, Difference difference, Sides sides,
			@Nullable ConflictResolver resolver) throws SQLException {
		return new Merge(ours, difference, sides, resolver).run(sides.brought(), false);
	}

	/**
	 * Go from the last commit to one that exists, and record its state as the next point.
	 */
	public static void follow(Repository ours, Difference difference, Sides sides) throws SQLException {
		new Merge(ours, difference, sides, null).run(List.of(), true);
	}

	/**
	 * Merge.
	 * @param alterations what to log for the next commit
	 */
	private Outcome run(List<Alteration> alterations, boolean record) throws SQLException {
		try {
			this.ours.alterations().discardOutdated();
			this.ours.alterations().add(alterations);
			Set<String> redefined = apply(this.difference);
			if (record) {
				this.ours.schema().record(this.last + 1, this.changed, redefined);
			}
			return new Outcome(this.changed, this.discarded);
		}
		catch (SQLException ex) {
			if (!INVALID.matcher(String.valueOf(ex.getSQLState())).matches() || ex instanceof MergeConflictException
					|| ex instanceof ConstraintViolationException || ex instanceof RefusedChangeException) {
				throw ex;
			}
			throw new RefusedChangeException("Nothing was changed, because the result would be invalid: "
					+ ex.getMessage() + ". Correct this on one of the branches, commit, and try again", ex);
		}
	}

	/**
	 * Change the tables.
	 * @return the tables whose definition has changed
	 */
	private Set<String> apply(Difference difference) throws SQLException {
		new RenamedColumns(this.database).addAll(difference.renamed());
		Set<SchemaObject> present = this.ours.history().schema(this.last);
		Set<String> conflicting = new TreeSet<>();
		Set<SchemaObject> target = SchemaMerge.merge(difference, present, conflicting);
		if (!conflicting.isEmpty()) {
			throw new DefinitionConflictException(
					"Nothing was changed: both sides have changed the definition of " + String.join(", ", conflicting)
							+ ". Use the same definition on both, commit, and try again",
					conflicting.stream().map((object) -> object.substring(object.indexOf(' ') + 1)).toList());
		}
		Refills refills = new Refills(this.ours, present, difference, this.sides);
		Map<String, SchemaObject> tables = History.tables(target);
		requireNoConflict(difference, History.tables(present),
				(table) -> tables.containsKey(table) || refills.isRenamed(table));
		requireAvailableNames(present, target);
		Set<String> redefined = new TreeSet<>(merge(present, target, refills));
		if (!this.sides.follows() && difference.affects(Alteration.TYPES)
				&& Stream.concat(present.stream(), target.stream())
					.anyMatch((object) -> object.name().equals(Alteration.TYPES))) {
			redefined.addAll(new EnumColumns(this.ours, difference, this.sides).align(target));
		}
		this.changed.addAll(redefined);
		return redefined;
	}

	/**
	 * Give the tables their merged definitions and rows. If only constraints are new, the
	 * rows usually satisfy them on the way too, and need not be read. If not, and no
	 * search finds merged rows that violate them, a last attempt reads all rows.
	 */
	private Set<String> merge(Set<SchemaObject> present, Set<SchemaObject> target, Refills refills)
			throws SQLException {
		List<SchemaObject> tables = refills.candidates(target);
		for (SchemaObject table : tables) {
			refills.consider(table, false);
		}
		Database.Work<?> rows = () -> mergeRows(target, refills, List.of());
		if (refills.tables().size() == tables.size()) {
			return install(present, target, refills, false, rows);
		}
		try {
			return this.database.undoneOnFailure(() -> install(present, target, refills, true, rows));
		}
		catch (SQLIntegrityConstraintViolationException ex) {
			if (!this.sides.follows()) {
				refuseViolations(present, target, tables);
			}
			this.changed.clear();
			Refills all = new Refills(this.ours, present, this.difference, this.sides);
			for (SchemaObject table : tables) {
				all.consider(table, true);
			}
			return install(present, target, all, false, () -> mergeRows(target, all, List.of()));
		}
	}

	/**
	 * Merge into {@link LooseTable loose tables}, to refuse the merge without reading all
	 * rows. This is always undone, and leaves other faults to the last attempt.
	 */
	private void refuseViolations(Set<SchemaObject> present, Set<SchemaObject> target, List<SchemaObject> tables)
			throws SQLException {
		Refills refills = new Refills(this.ours, present, this.difference, this.sides);
		for (SchemaObject table : tables) {
			refills.consider(table, false);
		}
		List<LooseTable> loose = tables.stream()
			.filter((table) -> !refills.tables().contains(table.name()))
			.map((table) -> new LooseTable(table, present, target))
			.toList();
		Set<SchemaObject> loosened = new LinkedHashSet<>(target);
		loose.forEach((table) -> table.replaceIn(loosened));
		try {
			this.database.undoneOnFailure(() -> install(present, loosened, refills, true, () -> {
				mergeRows(target, refills, loose);
				throw new SQLException("The search has found no row", SqlState.INTEGRITY_CONSTRAINT_VIOLATION);
			}));
		}
		catch (SQLException ex) {
			if (ex instanceof ConstraintViolationException || !(ex instanceof MergeConflictException)
					&& !INVALID.matcher(String.valueOf(ex.getSQLState())).matches()) {
				throw ex;
			}
		}
	}

	private Set<String> install(Set<SchemaObject> present, Set<SchemaObject> target, Refills refills, boolean tentative,
			Database.Work<?> rows) throws SQLException {
		Set<String> replaced = refills.tables();
		if (replaced.isEmpty() && target.equals(present)
				&& target.stream().noneMatch((object) -> object.type().equals("trigger"))) {
			rows.run();
			return Set.of();
		}
		Set<SchemaObject> installed = new LinkedHashSet<>();
		target.forEach((object) -> installed.add(replaced.contains(object.name()) ? object.withoutHistory() : object));
		replaced.addAll(replaced(this.difference, History.tables(present)));
		Set<String> redefined = this.ours.schema()
			.install(installed, this.ours.schema().committedTables(target), this.last, replaced, tentative, rows);
		Set<SchemaObject> merged = Difference.withoutHistory(target);
		if (!merged.equals(Difference.withoutHistory(present))
				&& !merged.equals(Difference.withoutHistory(this.difference.after()))) {
			this.ours.schema().requireValid();
			SchemaMerge.requireParents(target, present, this.difference.after());
		}
		return redefined;
	}

	private boolean mergeRows(Set<SchemaObject> target, Refills refills, List<LooseTable> loose) throws SQLException {
		List<Conflict> conflicts = new ArrayList<>();
		Violations violations = new Violations(this.database);
		Set<String> refilled = refills.tables();
		for (String table : History.tables(target).keySet()) {
			RowChanges theirs = this.difference.rows().get(table);
			if (theirs != null && !theirs.rows().isEmpty() && !refilled.contains(table)
					&& new TableMerge(this.ours, table, this.last).apply(theirs, this.resolver, conflicts,
							violations)) {
				this.changed.add(table);
			}
		}
		this.discarded = refills.fill(this.resolver, conflicts, violations);
		if (!conflicts.isEmpty()) {
			throw new MergeConflictException(conflicts);
		}
		for (LooseTable table : loose) {
			table.findViolations(this.database, violations);
		}
		violations.requireNone();
		return true;
	}

	/**
	 * Reject dropping a table in which the other branch has changed rows.
	 */
	private void requireNoConflict(Difference difference, Map<String, SchemaObject> present, Predicate<String> stays)
			throws SQLException {
		Set<String> conflicting = new TreeSet<>();
		for (RowChanges changes : difference.rows().values()) {
			SchemaObject own = present.get(changes.table());
			if (stays.test(changes.table())) {
				continue;
			}
			if (History.tables(difference.after()).containsKey(changes.table()) ? !changes.rows().isEmpty()
					: own != null && differs(own, changes)) {
				conflicting.add(changes.table());
			}
		}
		if (!conflicting.isEmpty()) {
			throw new DefinitionConflictException("Nothing was changed: one side has dropped or renamed " + conflicting
					+ " and the other has changed its rows"
					+ ". Drop or keep it on both, commit, and try again. For a revert, drop the table and commit first",
					conflicting);
		}
	}

	/**
	 * Return the tables whose key has changed on the other branch, and whose rows have
	 * not changed on the current one.
	 */
	private Set<String> replaced(Difference difference, Map<String, SchemaObject> present) throws SQLException {
		Set<String> replaced = new TreeSet<>();
		for (RowChanges changes : difference.rows().values()) {
			SchemaObject own = present.get(changes.table());
			if (!changes.hasKey() && own != null && !differs(own, changes)) {
				replaced.add(changes.table());
			}
		}
		return replaced;
	}

	/**
	 * Reject replacing a table or view that was never committed or has no versions.
	 */
	private void requireAvailableNames(Set<SchemaObject> present, Set<SchemaObject> target) throws SQLException {
		Set<String> names = new TreeSet<>();
		target.forEach((object) -> names.add(object.name()));
		present.forEach((object) -> names.remove(object.name()));
		for (String name : names) {
			if (this.database.exists("SELECT 1 FROM sqlite_schema WHERE name = ?", name)) {
				throw new SQLException(
						"Nothing was changed: the merge would create '" + name
								+ "', which exists without having been committed. Commit, rename or drop it",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
		}
	}

	/**
	 * Return whether a table has other rows than the one that the other side has dropped.
	 */
	private boolean differs(SchemaObject table, RowChanges dropped) throws SQLException {
		List<String> columns = new ArrayList<>(this.ours.history().columns(table.name(), this.last));
		columns.remove(TableShape.ROWID);
		Map<String, String> names = new RenamedColumns(this.database).in(table.name(), columns);
		Map<List<@Nullable Object>, Integer> counts = dropped.scratch().map();
		for (RowChange change : dropped.renamed(names).rows().values()) {
			if (change.from() != null) {
				counts.merge(RowChanges.values(columns, change.from()), 1, Integer::sum);
			}
		}
		this.database.forEach(
				(row) -> counts.merge(RowChanges.values(columns, Row.read(row, columns, 1)), -1, Integer::sum),
				History.rows(table, columns, this.last));
		for (Map.Entry<List<@Nullable Object>, Integer> count : counts.entrySet()) {
			if (count.getValue() != 0) {
				return true;
			}
		}
		return false;
	}

	/**
	 * What a merge has done.
	 *
	 * @param changed the tables that have changed
	 * @param discarded the values that have gone with dropped columns
	 */
	public record Outcome(Set<String> changed, List<DiscardedValues> discarded) {

	}

}
