package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.Collations;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ParentKeys;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.rebuild.DecimalKeys;
import io.github.dqlite4j.jdbc.internal.definitions.rebuild.FormKeys;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * Runs CREATE TABLE, together with the sequences, indexes and triggers that it declares.
 * <p>
 * {@code CREATE TABLE n (id int PRIMARY KEY, no serial)} creates the sequence
 * {@code n_no_seq}, and then runs
 * {@code CREATE TABLE n (…, no integer NOT NULL DEFAULT (nextval('n_no_seq')))}.
 */
public final class CreateTable {

	private CreateTable() {
	}

	/**
	 * Return the steps, or {@code null} if the engine can have the statement as it is.
	 */
	public static @Nullable SchemaChange plan(TableDefinition definition) throws SQLException {
		Collations.warnOfCase(definition);
		SchemaLookup.Unknown unknown = new SchemaLookup.Unknown();
		DialectTable table = DialectTable.of(definition, unknown);
		boolean plain = !unknown.wasAsked() && table.sql().equals(definition.place().text()) && table.after().isEmpty()
				&& !table.calculates() && definition.constraints(Constraint.Kind.FOREIGN_KEY).isEmpty()
				&& !SortIndexes.areNeededByKeys(definition)
				&& !(definition.head().conditional() && hasExpressions(definition));
		return plain ? null : (session) -> create(definition, session);
	}

	/**
	 * A script may repeat such a table at each start. If it exists, its expressions are
	 * not translated, because today's rules or a rolling upgrade may refuse them.
	 */
	private static boolean hasExpressions(TableDefinition definition) {
		return !definition.checks().isEmpty() || !definition.constraints(Constraint.Kind.GENERATED).isEmpty();
	}

	private static void create(TableDefinition definition, SchemaSession session) throws SQLException {
		StoredSchema catalog = new StoredSchema(session);
		ObjectName name = new ObjectName(definition.isTemporary() ? "temp" : "main", definition.name());
		if (definition.head().conditional() && catalog.find(name) != null) {
			return;
		}
		DialectTable table = DialectTable.of(definition, SchemaLookup.of(session));
		for (String statement : table.before()) {
			session.execute(statement);
		}
		session.executeWithoutRules(definition.withoutRowid() ? withRowidIfNeeded(name, table.sql()) : table.sql());

		for (String statement : table.after()) {
			session.execute(statement);
		}
		if (SortIndexes.areNeededByKeys(TableDefinition.parse(table.sql()))) {
			SortIndexes.align(catalog, name);
		}
		boolean wide = TableDefinition.parse(table.sql())
			.columns()
			.stream()
			.anyMatch((column) -> SqlType.declared(column.declaredType()).isWide());
		if (wide || !definition.constraints(Constraint.Kind.FOREIGN_KEY).isEmpty()) {
			StoredTable stored = catalog.get(name);
			new DecimalKeys(catalog).align(new TableDraft(stored.object()).references());
			new DecimalKeys(catalog).align(wide ? catalog.referencesTo(stored) : List.of());
			new FormKeys(catalog).align(new TableDraft(stored.object()).references());
		}
		if (table.calculates() || !definition.constraints(Constraint.Kind.FOREIGN_KEY).isEmpty()) {
			check(new TableDraft(catalog.get(name).object()), catalog);
		}
	}

	private static String withRowidIfNeeded(ObjectName name, String sql) {
		TableDraft draft = new TableDraft(name.text(), sql);
		return (draft.primaryKey() != null && draft.hasRowid()) ? draft.toString() : sql;
	}

	private static void check(TableDraft table, StoredSchema catalog) throws SQLException {
		for (ColumnDraft column : table.columns()) {
			requireUsableDefault(column, catalog.session());
		}
		ForeignKeyChecks checks = table.references().isEmpty() ? null : ForeignKeyChecks.of(catalog.session());
		// a script that has suspended foreign keys creates its tables in any order
		if (checks != null && !checks.areSuspended()) {
			for (ForeignKey key : table.references()) {
				new ParentKeys(catalog).checkDeclared(key);
			}
		}
	}

	/**
	 * Refuse a default with which every insert would fail.
	 */
	public static void requireUsableDefault(ColumnDraft column, SchemaSession session) throws SQLException {
		Clause clause = column.clause(Constraint.Kind.DEFAULT);
		if (clause == null || !Defaults.isCalculated(clause.expression())) {
			return;
		}
		try {
			session.rows("SELECT " + clause.expression() + " WHERE 0");
		}
		catch (SQLSyntaxErrorException ex) {
			throw Refusals.unsupported(
					"The default " + Place.shown(String.valueOf(column.defaultValue())) + " (" + ex.getMessage() + ")",
					"every insert would fail with it: remove the default, and set the value in the application");
		}
	}

}
