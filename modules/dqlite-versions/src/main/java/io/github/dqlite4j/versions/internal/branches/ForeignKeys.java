package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.Violations;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RewrittenRows;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * Checks the foreign keys after a change that has run without them.
 * <p>
 * A row can only have lost its parent if it was changed, or if it refers to a key that a
 * changed row has had. So only these rows are read. In doubt, the engine checks the whole
 * table of the child: for example, if its definition or that of a parent has changed.
 *
 * @param branches all branches
 * @param branch the name of the branch
 */
record ForeignKeys(Branches branches, String branch) {

	private static final int MAX_SHOWN = 10;

	/**
	 * How many violating rows one query may find before its table is checked as a whole.
	 */
	private static final int MAX_LISTED = 10_000;

	private static final int VIOLATED = 787;

	/**
	 * Reject a result that violates foreign keys more often than before. On branches,
	 * references to tables without versions do not count, because these are empty.
	 */
	void require(Repository result, RewrittenRows rewritten) throws SQLException {
		List<ForeignKey> keys = ForeignKey.all(result.database(), ignored());
		Suspects suspects = new Suspects(new HashSet<>(), new HashMap<>());
		for (ForeignKey key : keys) {
			if (!suspects.tables().contains(key.table()) && !addRows(result.database(), key, rewritten, suspects)) {
				suspects.tables().add(key.table());
				suspects.rows().remove(key.table());
			}
		}
		Map<String, Broken> broken = broken(result.database(), suspects);
		if (!broken.isEmpty()) {
			this.branches.read(this.branch, (former) -> broken(former.database(), suspects))
				.forEach((reference, before) -> broken.computeIfPresent(reference,
						(same, now) -> (now.count() > before.count()) ? now : null));
		}
		if (broken.isEmpty()) {
			return;
		}
		List<ConstraintViolation> violations = new ArrayList<>();
		for (Broken reference : broken.values().stream().limit(Violations.MOST).toList()) {
			violations.addAll(reference.rows(result.database(), keys));
		}
		throw new ConstraintViolationException(
				"Nothing was changed, because rows would be missing that others refer to: "
						+ broken.keySet().stream().limit(MAX_SHOWN).collect(Collectors.joining(", "))
						+ ". Correct these rows, and try again",
				SqlState.INTEGRITY_CONSTRAINT_VIOLATION, VIOLATED, violations);
	}

	private String ignored() {
		return this.branch.equals(Versions.MAIN) ? "" : Repository.UNVERSIONED_TABLES;
	}

	/**
	 * Add the rows that violate a key, as far as the change may be the cause.
	 * @return {@code false} if the whole table must be checked
	 */
	private static boolean addRows(Database database, ForeignKey key, RewrittenRows rewritten, Suspects suspects)
			throws SQLException {
		if (rewritten.isRedefined(key.table()) || rewritten.isRedefined(key.parent())) {
			return false;
		}
		if (!rewritten.hasRows(key.table()) && !rewritten.hasRows(key.parent())) {
			return true;
		}
		TableShape parent = TableShape.of(database, key.parent());
		List<String> conditions = key.fits(parent) ? concernedRows(database, key, parent, rewritten) : null;
		if (conditions == null) {
			return false;
		}
		for (String condition : conditions) {
			String rows = from(key.table()) + condition + " AND " + key.lacksParent(parent);
			if (database.exists("SELECT 1" + rows)) {
				// without row IDs, the violations before and after are counted by table
				List<String> rowIds = hasRowIds(database, key.table())
						? database.strings("SELECT _rowid_" + rows + " LIMIT " + MAX_LISTED) : null;
				if (rowIds == null || rowIds.size() == MAX_LISTED) {
					return false;
				}
				suspects.rows().computeIfAbsent(key.table(), (table) -> new HashSet<>()).addAll(rowIds);
			}
		}
		return true;
	}

	/**
	 * Return the conditions for the rows of a child that may have lost their parent, or
	 * {@code null} if any may have.
	 */
	private static @Nullable List<String> concernedRows(Database database, ForeignKey key, TableShape parent,
			RewrittenRows rewritten) throws SQLException {
		List<String> conditions = new ArrayList<>();
		if (rewritten.hasRows(key.table())) {
			conditions.add(rewritten.isChanged(key.table()));
		}
		if (rewritten.hasRows(key.parent())) {
			String lost = key.lostKeys(parent, rewritten.images(key.parent()));
			if (lost == null) {
				return null;
			}
			// a child without an index would be read even for no key
			if (database.exists(lost)) {
				String referring = key.refersTo(lost, TableShape.of(database, key.table()), parent);
				if (referring == null) {
					return null;
				}
				conditions.add(referring);
			}
		}
		return conditions;
	}

	private static String from(String table) {
		return " FROM " + Database.quote(table) + " c WHERE ";
	}

	/**
	 * The pragma describes a table as an index if it is {@code WITHOUT ROWID}.
	 */
	private static boolean hasRowIds(Database database, String table) throws SQLException {
		return !database.exists("SELECT 1 FROM pragma_index_info(?)", table);
	}

	/**
	 * Count the violations of the suspects in the state before or after the change.
	 */
	private Map<String, Broken> broken(Database database, Suspects suspects) throws SQLException {
		Map<String, Broken> broken = new TreeMap<>();
		for (String table : suspects.tables()) {
			addByEngine(database, table, "1", broken);
		}
		List<ForeignKey> keys = suspects.rows().isEmpty() ? List.of() : ForeignKey.all(database, ignored());
		for (Map.Entry<String, Set<String>> rows : suspects.rows().entrySet()) {
			String table = rows.getKey();
			String among = " IN (" + String.join(", ", rows.getValue()) + ")";
			Map<ForeignKey, TableShape> parents = new HashMap<>();
			for (ForeignKey key : keys) {
				if (key.table().equals(table)) {
					parents.put(key, TableShape.of(database, key.parent()));
				}
			}
			if (!hasRowIds(database, table)
					|| !parents.entrySet().stream().allMatch((key) -> key.getKey().fits(key.getValue()))) {
				addByEngine(database, table, "f.rowid" + among, broken);
				continue;
			}
			for (Map.Entry<ForeignKey, TableShape> parent : parents.entrySet()) {
				ForeignKey key = parent.getKey();
				database.forEach(
						(row) -> new Broken(table, row.getLong(1), key.parent(), key.number(), 1).addTo(broken),
						"SELECT _rowid_" + from(table) + "_rowid_" + among + " AND "
								+ key.lacksParent(parent.getValue()));
			}
		}
		return broken;
	}

	/**
	 * Let the engine check a table, if it exists.
	 * @param condition selects from the violations {@code f}
	 */
	private void addByEngine(Database database, String table, String condition, Map<String, Broken> broken)
			throws SQLException {
		database.forEach(
				(row) -> new Broken(table, row.getObject(1, Long.class), row.getString(2), row.getInt(3),
						row.getLong(4))
					.addTo(broken),
				"""
						SELECT f.rowid, parent, fkid, count(*) FROM sqlite_schema s CROSS JOIN pragma_foreign_key_check(s.name) f
						WHERE s.type = 'table' AND s.name = ? AND %s AND parent COLLATE NOCASE NOT IN (%s) GROUP BY 1, 2"""
					.formatted(condition, ignored()),
				table);
	}

	/**
	 * Where a change may have violated a key.
	 *
	 * @param tables the children of which any row may
	 * @param rows the IDs of such rows in other children
	 */
	private record Suspects(Set<String> tables, Map<String, Set<String>> rows) {
	}

	/**
	 * References to missing rows.
	 *
	 * @param table the table that refers to them
	 * @param rowId its row, or {@code null} if it has no row IDs
	 * @param parent the table that lacks them
	 * @param key the number of the foreign key
	 * @param count the number of references
	 */
	private record Broken(String table, @Nullable Long rowId, String parent, int key, long count) {

		void addTo(Map<String, Broken> broken) {
			broken.merge(this.table + ((this.rowId != null) ? " " + this.rowId : "") + " refers to " + this.parent,
					this, (first, next) -> new Broken(first.table, first.rowId, first.parent, first.key,
							first.count + next.count));
		}

		List<ConstraintViolation> rows(Database database, List<ForeignKey> keys) throws SQLException {
			List<String> columns = database.strings("SELECT name FROM pragma_table_info(?) ORDER BY cid", this.table);
			String condition = (this.rowId != null) ? "_rowid_ = " + this.rowId
					: keys.stream()
						.filter((other) -> other.table().equals(this.table) && other.number() == this.key)
						.findFirst()
						.orElseThrow()
						.lacksParent(TableShape.of(database, this.parent));
			return database.query(
					(row) -> new ConstraintViolation(this.table, "foreign key", Row.read(row, columns, 1),
							"It refers to a row that " + this.parent + " does not have"),
					"SELECT " + Database.quote(columns) + from(this.table) + condition + " LIMIT " + Violations.MOST);
		}

	}

}
