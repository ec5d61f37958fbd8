package io.github.dqlite4j.jdbc.internal.definitions.drop;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.alter.TableAlteration;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ChildRows;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ExistingRowErrors;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.OwnedSequences;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;

/**
 * A DROP TABLE. SQLite would first delete the rows, and with them those of other tables
 * whose foreign keys say ON DELETE CASCADE.
 * <p>
 * If {@code c} has {@code t_id int REFERENCES t}, {@code DROP TABLE t CASCADE} first
 * rebuilds it as {@code CREATE TABLE c (t_id int)}, and then runs
 * {@code DROP TABLE main."t"}.
 *
 * @param names the tables
 * @param ifExists whether some may be missing
 * @param cascade whether to drop the foreign keys and views that depend on them
 */
public record DropTables(List<ObjectName> names, boolean ifExists, boolean cascade) implements SchemaChange {

	/**
	 * Read the rest of the statement.
	 * @return the statement, or {@code null} if it is malformed
	 */
	public static DropTables of(Definition.Drop drop) {
		return new DropTables(ObjectName.droppedBy(drop), drop.conditional(), drop.cascades());
	}

	@Override
	public void run(SchemaSession session) throws SQLException {
		StoredSchema catalog = new StoredSchema(session);
		List<StoredTable> tables = new ArrayList<>();
		for (ObjectName name : this.names) {
			StoredTable table = this.ifExists ? catalog.find(name) : catalog.get(name);
			if (table != null && table.object().is("view")) {
				throw SqlErrors.syntax("use DROP VIEW to delete view " + name, SqlState.WRONG_OBJECT_TYPE);
			}
			if (table != null) {
				tables.add(table);
			}
		}
		TableGroup family = new TableGroup(catalog, tables);
		for (StoredTable table : family.tables()) {
			dropViews(catalog, table);
		}
		if (this.cascade) {
			for (ObjectName child : family.outsideKeys().stream().map(ForeignKey::childName).distinct().toList()) {
				TableAlteration.dropKeys(catalog, child, (key) -> tables.stream().anyMatch(key::refersTo));
			}
		}
		List<ForeignKey> outside = this.cascade ? List.of() : family.outsideKeys();
		ForeignKeyChecks checks = outside.isEmpty() ? null : ForeignKeyChecks.of(session);
		if (checks != null && !checks.areSuspended()) {
			for (ForeignKey key : outside) {
				requireUnused(catalog, key);
			}
		}
		// the commit checks that the children have a parent again, or are gone
		boolean keepsChildren = checks != null && checks.enforced() && checks.areSuspended();
		family.remove((table) -> {
			ChildRows children = new ChildRows(catalog, table,
					keepsChildren ? outside.stream().filter((key) -> key.refersTo(table)).toList() : List.of());
			List<String> script = new ArrayList<>(children.protection());
			script.add(table.object().drop());
			script.addAll(children.release());
			return script;
		});
		for (StoredTable table : family.tables()) {
			if (!table.object().isTemporary()) {
				OwnedSequences.tableDropped(session, table.name());
			}
		}
	}

	/**
	 * Without CASCADE, a view may only wait for a new table of the name while foreign
	 * keys are not enforced.
	 */
	private void dropViews(StoredSchema catalog, StoredTable table) throws SQLException {
		if (this.cascade || ForeignKeyChecks.of(catalog.session()).enforced()) {
			// a lasting view means the lasting table that a temporary one hides
			List<SchemaObject> views = catalog.viewsOf(table.name())
				.stream()
				.filter((view) -> view.isTemporary() || !table.object().isTemporary())
				.toList();
			if (!this.cascade && !views.isEmpty()) {
				throw SqlErrors.state(
						"The table " + table.name() + " can't be dropped, because the view " + views.get(0).name()
								+ " selects from it. Drop that first, or add CASCADE",
						SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
			}
			catalog.session().executeStored(views.stream().map(SchemaObject::drop).toList());
		}
	}

	/**
	 * Refuse to drop a table that a foreign key refers to, even without rows.
	 */
	private static void requireUnused(StoredSchema catalog, ForeignKey key) throws SQLException {
		TableDraft parent = new TableDraft(catalog.get(key.parentName()).object());
		boolean used = key.fits(parent)
				&& !catalog.session().rows("SELECT 1" + key.rows(parent, true) + " LIMIT 1").isEmpty();
		String message = "The table " + key.parent() + " can't be dropped, because the foreign key " + key
				+ " refers to it. To change the table, use ALTER TABLE. To drop it with such keys, add CASCADE";
		if (used && !key.changesChildren() && !key.deferred()) {
			throw ExistingRowErrors.ofForeignKey(message);
		}
		throw SqlErrors.state(message, SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
	}

}
