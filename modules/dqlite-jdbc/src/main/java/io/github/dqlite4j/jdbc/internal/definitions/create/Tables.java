package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.definitions.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.KeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.Parents;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.DecimalKeys;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.Catalog;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.Column;
import io.github.dqlite4j.jdbc.internal.definitions.model.Draft;
import io.github.dqlite4j.jdbc.internal.definitions.model.Name;
import io.github.dqlite4j.jdbc.internal.definitions.model.Reference;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Runs CREATE TABLE, together with the sequences, indexes and triggers that it declares.
 * <p>
 * {@code CREATE TABLE n (id int PRIMARY KEY, no serial)} creates the sequence
 * {@code n_no_seq}, and then runs
 * {@code CREATE TABLE n (…, no integer NOT NULL DEFAULT (nextval('n_no_seq')))}.
 */
public final class Tables {

	private Tables() {
	}

	/**
	 * Return the steps, or {@code null} if the engine can have the statement as it is.
	 */
	public static @Nullable SchemaChange plan(TableDefinition definition) throws SQLException {
		Collations.warnOfCase(definition);
		Surroundings.Unknown unknown = new Surroundings.Unknown();
		ForeignTable table = ForeignTable.of(definition, unknown);
		boolean plain = !unknown.wasAsked() && table.sql().equals(definition.place().text()) && table.after().isEmpty()
				&& !table.calculates() && definition.constraints(Constraint.Kind.FOREIGN_KEY).isEmpty()
				&& !SortIndexes.areNeededByKeys(definition);
		return plain ? null : (session) -> create(definition, session);
	}

	private static void create(TableDefinition definition, SchemaSession session) throws SQLException {
		Catalog catalog = new Catalog(session);
		Name name = new Name(definition.isTemporary() ? "temp" : "main", definition.name());
		if (definition.head().conditional() && catalog.find(name) != null) {
			return;
		}
		ForeignTable table = ForeignTable.of(definition, Surroundings.of(session));
		for (String statement : table.before()) {
			session.execute(statement);
		}
		session.executeWithoutRules(table.sql());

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
			new DecimalKeys(catalog).align(new Draft(stored.object()).references());
			new DecimalKeys(catalog).align(wide ? catalog.referencesTo(stored) : List.of());
		}
		if (table.calculates() || !definition.constraints(Constraint.Kind.FOREIGN_KEY).isEmpty()) {
			check(new Draft(catalog.get(name).object()), catalog);
		}
	}

	private static void check(Draft table, Catalog catalog) throws SQLException {
		for (Column column : table.columns()) {
			requireUsableDefault(column, catalog.session());
		}
		KeyChecks checks = table.references().isEmpty() ? null : KeyChecks.of(catalog.session());
		// a script that has suspended foreign keys creates its tables in any order
		if (checks != null && checks.enforced() && !checks.deferred()) {
			for (Reference key : table.references()) {
				new Parents(catalog).checkDeclared(key);
			}
		}
	}

	/**
	 * Refuse a default with which every insert would fail.
	 */
	public static void requireUsableDefault(Column column, SchemaSession session) throws SQLException {
		Clause clause = column.clause(Constraint.Kind.DEFAULT);
		if (clause == null || !Defaults.isCalculated(clause.expression())) {
			return;
		}
		try {
			session.rows("SELECT " + clause.expression() + " WHERE 0");
		}
		catch (SQLSyntaxErrorException ex) {
			throw Refusals.unsupported("The default " + Place.shown(clause.expression()) + " (" + ex.getMessage() + ")",
					"every insert would fail with it: remove the default, and set the value in the application");
		}
	}

}
