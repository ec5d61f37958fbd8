package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.ColumnTypes;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Parts;
import io.github.dqlite4j.versions.internal.storage.RefusedChangeException;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * Merges the changes of another branch into the rows of a table, which already has its
 * merged definition.
 */
final class TableMerge {

	private static final String SCRATCH = "vc_resolved";

	private final Database database;

	private final String table;

	private final TableShape shape;

	/**
	 * The names of renamed columns by the names that they have elsewhere.
	 */
	private final Map<String, String> names;

	/**
	 * The columns that only the other branch had.
	 */
	private final Set<String> unknown;

	private final Set<String> decimals;

	private boolean hasScratch;

	/**
	 * Create an instance.
	 * @param ours the repository to change
	 * @param table the name of the table
	 * @param last the last point of the repository
	 */
	TableMerge(Repository ours, String table, long last) throws SQLException {
		this.database = ours.database();
		this.table = table;
		this.shape = TableShape.of(this.database, table);
		this.decimals = this.shape.wideDecimals();
		this.names = new RenamedColumns(this.database).in(table, this.shape.columns());
		this.unknown = new TreeSet<>(this.shape.columns());
		ours.history()
			.columns(table, last)
			.forEach((column) -> this.unknown.remove(this.names.getOrDefault(column, column)));
	}

	/**
	 * Create an instance for rows that have all columns of the table.
	 */
	TableMerge(Database database, String table) throws SQLException {
		this.database = database;
		this.table = table;
		this.shape = TableShape.of(database, table);
		this.decimals = this.shape.wideDecimals();
		this.names = Map.of();
		this.unknown = Set.of();
	}

	/**
	 * Apply changes.
	 * @param changes the changes of the other branch
	 * @param resolver resolves conflicts, or {@code null}
	 * @param conflicts receives the conflicts that are not resolved
	 * @param violations receives the rows that violate a constraint
	 * @return whether anything has changed
	 */
	boolean apply(RowChanges changes, @Nullable ConflictResolver resolver, List<Conflict> conflicts,
			Violations violations) throws SQLException {
		RowChanges theirs = changes.renamed(this.names);
		TableRows rows = new TableRows(this.database, this.table, this.shape);
		if (this.shape.isKeyless()) {
			return rows.applyByValue(theirs, violations);
		}
		theirs = theirs.by(List.copyOf(this.shape.key().keySet()));
		boolean changed = false;
		for (List<Map.Entry<List<@Nullable Object>, RowChange>> some : Parts.of(theirs.rows().entrySet())) {
			changed |= apply(some, rows, resolver, conflicts);
		}
		rows.finish(violations);
		finish();
		return changed;
	}

	private boolean apply(List<Map.Entry<List<@Nullable Object>, RowChange>> changes, TableRows rows,
			@Nullable ConflictResolver resolver, List<Conflict> conflicts) throws SQLException {
		int updated = (this.unknown.isEmpty() && !(resolver instanceof Decisions))
				? rows.updateUnchanged(changes.stream().map(Map.Entry::getValue).toList()) : 0;
		if (updated == changes.size()) {
			return true;
		}
		Map<List<@Nullable Object>, Row> present = rows.find(changes.stream().map(Map.Entry::getKey).toList());
		Map<List<@Nullable Object>, @Nullable Map<String, @Nullable Object>> merged = new HashMap<>();
		for (Map.Entry<List<@Nullable Object>, RowChange> change : changes) {
			Row own = present.get(change.getKey());
			RowMerge result = decide(change.getValue(), own, resolver, conflicts);
			if (!result.keeps(own)) {
				merged.put(change.getKey(), result.row());
			}
		}
		rows.replace(merged, present);
		return updated > 0 || !merged.isEmpty();
	}

	/**
	 * Merge a row, and resolve or report its conflict.
	 */
	RowMerge decide(RowChange change, @Nullable Map<String, @Nullable Object> own, @Nullable ConflictResolver resolver,
			List<Conflict> conflicts) throws SQLException {
		RowMerge result = merge(change, own, resolver);
		Conflict conflict = result.conflict();
		if (conflict != null && resolver != null && resolver.supports(conflict)) {
			Map<String, @Nullable Object> row = complete(conflict, resolver.resolve(conflict));
			if (row != null) {
				coerce(conflict, row);
			}
			return new RowMerge(row, null);
		}
		if (conflict != null) {
			conflicts.add(conflict);
		}
		return result;
	}

	/**
	 * Round and check the values that a resolver has made up, by an INSERT into a table
	 * with the same types.
	 */
	private void coerce(Conflict conflict, Map<String, @Nullable Object> row) throws SQLException {
		List<String> columns = this.shape.types()
			.keySet()
			.stream()
			.filter((column) -> row.get(column) != null
					&& !Objects.deepEquals(row.get(column), Decisions.orEmpty(conflict.ours()).get(column))
					&& !Objects.deepEquals(row.get(column), Decisions.orEmpty(conflict.theirs()).get(column)))
			.toList();
		if (columns.isEmpty()) {
			return;
		}
		if (!this.hasScratch) {
			ColumnTypes types = new ColumnTypes(this.database, this.table);
			this.database.run(this.shape.types()
				.keySet()
				.stream()
				.map((column) -> types.present(column).definition(column))
				.collect(Collectors.joining(", ", "CREATE TABLE " + SCRATCH + " (", ")")));
			this.hasScratch = true;
		}
		try {
			this.database.insertTranslated(SCRATCH, columns, TableContent.values(columns, row));
		}
		catch (SQLDataException | SQLIntegrityConstraintViolationException ex) {
			throw new RefusedChangeException("Nothing was changed, because a resolved row is invalid: "
					+ String.valueOf(ex.getMessage()).replace(SCRATCH, this.table), ex);
		}
		this.database.forEach((stored) -> row.putAll(Row.read(stored, columns, 1)),
				"SELECT " + Database.quote(columns) + " FROM " + SCRATCH + " ORDER BY _rowid_ DESC LIMIT 1");
	}

	/**
	 * Clean up after the last row.
	 */
	void finish() throws SQLException {
		if (this.hasScratch) {
			this.database.run("DROP TABLE " + SCRATCH);
		}
	}

	private RowMerge merge(RowChange change, @Nullable Map<String, @Nullable Object> own,
			@Nullable ConflictResolver resolver) {
		RowMerge result = RowMerge.of(change, own, this.shape.columns(), this.unknown, this.decimals);
		Decisions.Contested contested = (resolver instanceof Decisions decisions) ? decisions.contested(this.table,
				Decisions.orEmpty((change.to() != null) ? change.to() : change.from())) : null;
		return (contested != null) ? result.contesting(contested.columns(), change, own) : result;
	}

	/**
	 * Complete a resolved row, which can lack columns.
	 */
	private @Nullable Map<String, @Nullable Object> complete(Conflict conflict,
			@Nullable Map<String, @Nullable Object> resolved) throws SQLException {
		if (resolved == null) {
			return null;
		}
		Map<String, @Nullable Object> row = new LinkedHashMap<String, @Nullable Object>(
				Objects.requireNonNullElse(conflict.ours(), Objects.requireNonNullElse(conflict.theirs(), Map.of())));
		Set<String> unknown = new TreeSet<>(resolved.keySet());
		unknown.removeAll(row.keySet());
		unknown.removeAll(this.shape.columns());
		if (!unknown.isEmpty()) {
			throw new RefusedChangeException("Nothing was changed: a resolved row of table " + this.table
					+ " has the columns " + unknown + ", but the table has " + this.shape.columns());
		}
		row.putAll(resolved);
		for (String column : this.shape.key().keySet()) {
			if (row.get(column) == null) {
				throw new RefusedChangeException("Nothing was changed: a resolved row of table " + this.table
						+ " has no value in its key " + column);
			}
		}
		return row;
	}

}
