package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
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

	private final List<Conflict> conflicts = new ArrayList<>();

	private final Violations violations;

	private Merge(Repository ours, @Nullable ConflictResolver resolver) throws SQLException {
		this.ours = ours;
		this.database = ours.database();
		this.last = ours.log().lastPoint();
		this.resolver = resolver;
		this.violations = new Violations(this.database);
	}

	/**
	 * Apply changes, and record the result as the next point.
	 * @param ours the repository to change, whose tables concerned have no uncommitted
	 * changes
	 * @param difference the changes
	 * @param resolver resolves conflicts, or {@code null} to fail
	 * @return whether anything has changed
	 * @throws MergeConflictException if there are unresolved conflicts
	 * @throws SQLException if definitions conflict or a constraint would be violated
	 */
	public static boolean apply(Repository ours, Difference difference, @Nullable ConflictResolver resolver)
			throws SQLException {
		return !apply(ours, difference, resolver, true).isEmpty();
	}

	/**
	 * Apply changes as {@link #apply}, but leave them uncommitted.
	 * @return the tables that have changed
	 */
	public static Set<String> applyUncommitted(Repository ours, Difference difference,
			@Nullable ConflictResolver resolver) throws SQLException {
		return apply(ours, difference, resolver, false);
	}

	private static Set<String> apply(Repository ours, Difference difference, @Nullable ConflictResolver resolver,
			boolean record) throws SQLException {
		Merge merge = new Merge(ours, resolver);
		try {
			Set<String> redefined = merge.apply(AppliedMigrations.arrange(ours, difference));
			if (record) {
				ours.schema().record(merge.last + 1, merge.changed, redefined);
			}
			return merge.changed;
		}
		catch (SQLException ex) {
			if (!INVALID.matcher(String.valueOf(ex.getSQLState())).matches() || ex instanceof MergeConflictException
					|| String.valueOf(ex.getMessage()).startsWith("Nothing was changed")) {
				throw ex;
			}
			merge.nameDuplicates(difference, ex);
			throw new SQLException(
					"Nothing was changed, because the result would be invalid: " + ex.getMessage()
							+ ". Correct this on one of the branches, commit, and try again",
					ex.getSQLState(), ex.getErrorCode(), ex);
		}
	}

	/**
	 * Report the rows, if a new unique index of the other side does not fit ours.
	 */
	private void nameDuplicates(Difference difference, SQLException failure) throws SQLException {
		for (SchemaObject index : difference.after()) {
			if ("23505".equals(failure.getSQLState()) && index.sql().startsWith("CREATE UNIQUE INDEX")
					&& !difference.before().contains(index)
					&& !this.database.exists("SELECT 1 FROM sqlite_schema WHERE name = ?", index.name())
					&& this.database.exists("SELECT 1 FROM sqlite_schema WHERE name = ?", index.table())) {
				this.violations.findDuplicates(index, failure);
			}
		}
		this.violations.requireNone();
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
		requireNoConflict(difference, History.tables(present), History.tables(target));
		requireAvailableNames(present, target);
		Set<String> replaced = replaced(difference, History.tables(present));
		Set<String> redefined = Set.of();
		if (target.equals(present) && target.stream().noneMatch((object) -> object.type().equals("trigger"))) {
			mergeRows(target, difference);
		}
		else {
			redefined = this.ours.schema()
				.install(target, this.ours.schema().committedTables(target), this.last, replaced, () -> {
					mergeRows(target, difference);
					return true;
				});
			Set<SchemaObject> merged = Difference.withoutHistory(target);
			if (!merged.equals(Difference.withoutHistory(present))
					&& !merged.equals(Difference.withoutHistory(difference.after()))) {
				this.ours.schema().requireValid();
			}
		}
		this.changed.addAll(redefined);
		return redefined;
	}

	private void mergeRows(Set<SchemaObject> target, Difference difference) throws SQLException {
		for (String table : History.tables(target).keySet()) {
			RowChanges theirs = difference.rows().get(table);
			if (theirs != null && !theirs.rows().isEmpty() && new TableMerge(this.ours, table, this.last).apply(theirs,
					this.resolver, this.conflicts, this.violations)) {
				this.changed.add(table);
			}
		}
		if (!this.conflicts.isEmpty()) {
			throw new MergeConflictException(this.conflicts);
		}
		this.violations.requireNone();
	}

	/**
	 * Reject dropping a table in which the other branch has changed rows.
	 */
	private void requireNoConflict(Difference difference, Map<String, SchemaObject> present,
			Map<String, SchemaObject> target) throws SQLException {
		Set<String> conflicting = new TreeSet<>();
		for (Map.Entry<String, RowChanges> table : difference.rows().entrySet()) {
			SchemaObject own = present.get(table.getKey());
			if (target.containsKey(table.getKey())) {
				continue;
			}
			boolean dropped = History.tables(difference.after()).containsKey(table.getKey())
					? !table.getValue().rows().isEmpty() : own != null && !isUnchanged(own, table.getValue());
			if (dropped) {
				conflicting.add(table.getKey());
			}
		}
		if (!conflicting.isEmpty()) {
			throw new DefinitionConflictException(
					"Nothing was changed: one branch has dropped or renamed " + conflicting
							+ " and the other has changed its rows. Drop or keep it on both, commit, and merge again",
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
			if (!changes.hasKey() && own != null && isUnchanged(own, changes)) {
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
				throw new SQLException("Nothing was changed: the merge would create '" + name
						+ "', which exists without having been committed. Commit, rename or drop it", "55000");
			}
		}
	}

	private boolean isUnchanged(SchemaObject table, RowChanges dropped) throws SQLException {
		List<String> columns = new ArrayList<>(this.ours.history().columns(table.name(), this.last));
		columns.remove(TableShape.ROWID);
		Map<String, String> names = new RenamedColumns(this.database).in(table.name(), columns);
		Map<List<@Nullable Object>, Integer> counts = new HashMap<>();
		for (RowChange change : dropped.renamed(names).rows().values()) {
			if (change.from() != null) {
				counts.merge(RowChanges.values(columns, change.from()), 1, Integer::sum);
			}
		}
		this.database.query(
				(row) -> counts.merge(RowChanges.values(columns, Row.read(row, columns, 1)), -1, Integer::sum),
				History.rows(table, columns, this.last));
		return counts.values().stream().allMatch((count) -> count == 0);
	}

}
