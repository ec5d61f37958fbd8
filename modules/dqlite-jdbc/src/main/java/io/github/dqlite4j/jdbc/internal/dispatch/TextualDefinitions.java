package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.verbatim.VerbatimDecimals;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Warns of the triggers and views that take a wide decimal for a text. Earlier drivers
 * and other programs store triggers as they are written. Most views are stored that way,
 * which only matters if the driver does not put their translation in their place.
 *
 * @param checked the definitions that were checked under this version of the schema
 * @param catalog the tables
 */
record TextualDefinitions(Set<String> checked, Catalog catalog) {

	/**
	 * Return the table that a verbatim statement of the application writes to, or
	 * {@code null}. If it compares nothing, as {@code INSERT … VALUES}, its translation
	 * looks at no table.
	 */
	static @Nullable Table target(SqlStatement statement, Catalog catalog) throws SQLException {
		if (!statement.has(SqlStatement.Trait.VERBATIM) || statement.has(SqlStatement.Trait.AS_STORED)
				|| !statement.kind().countsRows()) {
			return null;
		}
		SqlTokens tokens = new SqlTokens(statement.sql());
		tokens.skipTo(Set.of("INTO", "FROM"));
		return (tokens.skip("INTO") || tokens.skip("FROM")) ? catalog.table(null, tokens.takeQualifiedName()) : null;
	}

	/**
	 * Check what a statement may run by using a table or view, unless that was done for
	 * this version of the schema.
	 * @param verbatim whether the engine reads a view as it is stored
	 */
	void check(Table table, boolean verbatim) throws SQLException {
		for (String trigger : table.otherTriggers()) {
			if (!StoredExpression.occursIn(trigger)) {
				check(trigger, Difference.TEXTS_IN_TRIGGER);
			}
		}
		if (verbatim && table.view() != null && !SystemTables.isDefinedBy(table.sql())) {
			check(table.sql(), Difference.TEXTS_IN_VIEW);
		}
	}

	private void check(String definition, Difference difference) throws SQLException {
		if (!this.checked.add(definition)) {
			return;
		}
		String column = VerbatimDecimals.takenForText(StoredCalculations.withMaskedDecimalTexts(definition),
				(schema, name) -> {
					Table used = this.catalog.table(schema, name);
					if (used != null) {
						check(used, true);
					}
					return used;
				});
		if (column != null) {
			// SQLite stores the name right after CREATE TRIGGER or CREATE VIEW
			difference.appliesTo(column + " in " + SqlTokens.all(definition).get(2).name());
		}
	}

}
