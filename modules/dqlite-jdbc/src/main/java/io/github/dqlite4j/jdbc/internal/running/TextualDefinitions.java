package io.github.dqlite4j.jdbc.internal.running;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.definitions.alter.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.translation.Translator;
import io.github.dqlite4j.jdbc.internal.translation.numbers.VerbatimDecimals;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Warns of the triggers and views that take a wide decimal for a text. Earlier drivers
 * and other programs store triggers as they are written. Most views are stored that way,
 * which only matters if the driver does not put their translation in their place.
 */
final class TextualDefinitions {

	private final Set<String> checked = new HashSet<>();

	/**
	 * Check what a statement may run by using a table or view, unless that was done for
	 * this version of the schema.
	 * @param verbatim whether the engine reads a view as it is stored
	 */
	void check(Table table, boolean verbatim, Translator.Catalog catalog) throws SQLException {
		for (String trigger : table.otherTriggers()) {
			check(trigger, Difference.TEXTS_IN_TRIGGER, catalog);
		}
		if (verbatim && table.view() != null && !SystemTables.isDefinedBy(table.sql())) {
			check(table.sql(), Difference.TEXTS_IN_VIEW, catalog);
		}
	}

	private void check(String definition, Difference difference, Translator.Catalog catalog) throws SQLException {
		if (!this.checked.add(definition) || !StoredCalculations.withoutDecimalTexts(definition).equals(definition)) {
			return;
		}
		String column = VerbatimDecimals.takenForText(definition, (schema, name) -> {
			Table used = catalog.table(schema, name);
			if (used != null) {
				check(used, true, catalog);
			}
			return used;
		});
		if (column != null) {
			// SQLite stores the name right after CREATE TRIGGER or CREATE VIEW
			difference.appliesTo(column + " in " + SqlTokens.all(definition).get(2).name());
		}
	}

	/**
	 * Note that the schema has changed.
	 */
	void forget() {
		this.checked.clear();
	}

}
