package io.github.dqlite4j.jdbc.internal.definitions.drop;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.routines.Triggers;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.Counters;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;

/**
 * A TRUNCATE. As in other databases, it fires no trigger for rows and performs no ON
 * DELETE. Only the triggers that keep the history of versions see it.
 * <p>
 * If {@code c} refers to {@code t}, {@code TRUNCATE t CASCADE} becomes
 * {@code DELETE FROM main."c"} and {@code DELETE FROM main."t"}.
 *
 * @param names the tables
 * @param restarts whether their ids start again
 * @param cascade whether the tables that refer to them are emptied too
 */
public record Truncate(List<ObjectName> names, boolean restarts,
		boolean cascade) implements SchemaChange, TableGroup.Removal {

	@Override
	public void run(SchemaSession session) throws SQLException {
		TableGroup family = family(new StoredSchema(session));
		List<String> silence = new ArrayList<>();
		List<String> restore = new ArrayList<>();
		for (StoredTable table : family.tables()) {
			new Triggers(session).beforeTruncate(table);
			List<SchemaObject> kept = table.triggers().stream().filter(SchemaObject::isOfVersions).toList();
			if (kept.size() < table.triggers().size()) {
				table.triggers()
					.stream()
					.filter((trigger) -> !kept.contains(trigger))
					.forEach((trigger) -> silence.add(trigger.drop()));
				// they fire in the order of their creation
				kept.forEach((trigger) -> restore.add(trigger.drop()));
				table.triggers().forEach((trigger) -> restore.add(trigger.create()));
			}
		}
		session.executeStored(silence);
		family.remove(this);
		session.executeStored(restore);
		for (StoredTable table : this.restarts ? family.tables() : List.<StoredTable>of()) {
			Counters.reset(session, table);
		}
	}

	private TableGroup family(StoredSchema catalog) throws SQLException {
		List<StoredTable> tables = new ArrayList<>();
		for (ObjectName name : this.names) {
			tables.add(catalog.get(name));
		}
		TableGroup family = new TableGroup(catalog, tables);
		while (!family.outsideKeys().isEmpty()) {
			ForeignKey key = family.outsideKeys().get(0);
			if (!this.cascade && ForeignKeyChecks.of(catalog.session()).enforced()) {
				throw new SQLFeatureNotSupportedException("The table " + key.parent() + " can't be truncated, because "
						+ "the foreign key " + key + " refers to it. Name " + key.child().name()
						+ " in the same statement, add CASCADE, or use DELETE", SqlState.NOT_SUPPORTED);
			}
			if (!this.cascade) {
				break;
			}
			tables.add(catalog.get(key.childName()));
			family = new TableGroup(catalog, tables);
		}
		return family;
	}

	@Override
	public List<String> of(StoredTable table) {
		return List.of("DELETE FROM " + table.qualified());
	}

	@Override
	public List<String> silence(StoredTable table) {
		return List.of();
	}

}
