package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.util.List;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * A table or view with what belongs to it.
 *
 * @param object the table
 * @param indexes its indexes, without those of constraints
 * @param triggers its triggers in the order of their creation
 * @param hidden whether a temporary table has its name
 */
public record StoredTable(SchemaObject object, List<SchemaObject> indexes, List<SchemaObject> triggers,
		boolean hidden) {

	public String name() {
		return this.object.name();
	}

	public String schema() {
		return this.object.schema();
	}

	public ObjectName fullName() {
		return new ObjectName(schema(), name());
	}

	public String qualified() {
		return this.object.qualified();
	}

	public TableDefinition definition() {
		return TableDefinition.parse(this.object.sql());
	}

}
