package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.Collations;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * What the columns and constraints of one table share while they are translated.
 *
 * @param name the name of the table
 * @param collation the clause for its texts if it names a collation, or else an empty
 * text
 * @param takesOrder whether its texts take the order of the database
 * @param firstId the value of MySQL's {@code AUTO_INCREMENT}; empty without one
 * @param surroundings the rest of the schema
 * @param primaryKey the columns of its primary key
 * @param allowsRowId whether that key, by its own and the table's options, can be the
 * rowid
 * @param hasCounter whether that key says AUTOINCREMENT
 * @param before receives the statements that must run before it is created
 * @param after receives those that must run afterwards
 * @param defaults receives the default values in the spelling of SQLite
 */
record TableContext(String name, String collation, boolean takesOrder, String firstId, SchemaLookup surroundings,
		List<String> primaryKey, boolean allowsRowId, boolean hasCounter, List<String> before, List<String> after,
		List<String> defaults) {

	static TableContext of(TableDefinition table, SchemaLookup surroundings) throws SQLException {
		String collation = "";
		String firstId = "";
		for (TableDefinition.Option option : table.options()) {
			if (option.kind() == TableDefinition.Option.Kind.COLLATE) {
				collation = CollationNames.isForeign(option.value())
						? Collations.stored(new Constraint.Collation(option.place(), option.value())) : "";
			}
			firstId = (option.kind() == TableDefinition.Option.Kind.AUTO_INCREMENT) ? option.value() : firstId;
		}
		Constraint key = table.primaryKey();
		boolean allowsRowId = key != null && !table.withoutRowid() && !key.has(Constraint.Option.Kind.DESCENDING);
		return new TableContext(table.name(), collation, DatabaseOrder.isOfApplication(table), firstId, surroundings,
				table.primaryColumns(), allowsRowId, table.hasCounter(), new ArrayList<>(), new ArrayList<>(),
				new ArrayList<>());
	}

	boolean isOnlyKey(String column) {
		return this.primaryKey.size() == 1 && this.primaryKey.get(0).equalsIgnoreCase(column);
	}

}
