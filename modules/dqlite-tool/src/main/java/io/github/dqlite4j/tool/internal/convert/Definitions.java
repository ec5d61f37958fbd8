package io.github.dqlite4j.tool.internal.convert;

import java.util.LinkedHashMap;
import java.util.Map;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.schema.Table;

/**
 * The stored SQL of tables, indexes and triggers, by what a report calls it.
 */
final class Definitions {

	private Definitions() {
	}

	/**
	 * Return the expressions of a table, or the whole definition of another object. A key
	 * is such as {@code constraint item_check} or {@code index by_name}.
	 */
	static Map<String, String> of(SchemaObject object) {
		if (!object.isPlainTable()) {
			return Map.of(subject(object), object.sql());
		}
		Map<String, String> definitions = new LinkedHashMap<>();
		clauses(new TableDraft(object)).forEach((subject, clause) -> definitions.put(subject, clause.expression()));
		return definitions;
	}

	static String subject(SchemaObject object) {
		return object.type() + " " + object.name();
	}

	/**
	 * Return the CHECKs, generated columns and defaults of a table.
	 */
	static Map<String, Clause> clauses(TableDraft table) {
		Map<Clause, String> names = ConstraintNames.of(table);
		Map<String, Clause> clauses = new LinkedHashMap<>();
		for (Clause clause : table.clauses()) {
			switch (clause.kind()) {
				case CHECK -> {
					String subject = "constraint "
							+ names.getOrDefault(clause, clause.name() + " of " + clause.columns());
					// SQLite lets constraints share a name
					clauses.put(clauses.containsKey(subject) ? subject + " (" + clause.expression() + ")" : subject,
							clause);
				}
				case GENERATED -> clauses.put("generated column " + clause.columns().getFirst(), clause);
				case DEFAULT -> clauses.put("default of " + clause.columns().getFirst(), clause);
				default -> {
				}
			}
		}
		return clauses;
	}

	/**
	 * Return a text that is the same for SQL that differs only in comments, blanks,
	 * quotes and the case of words.
	 */
	static String meaning(String sql) {
		return Table.signature(sql);
	}

}
