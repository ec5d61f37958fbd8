package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.alter.OldDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.OldIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TriggerOrigin;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Says which definitions may have the rules of an earlier release, and how to define them
 * again. The {@link Rehearsal} finds out whether that changes them.
 */
final class Redefinitions {

	/**
	 * What earlier releases have put into a trigger to round a decimal or to fail. What
	 * was written instead is lost.
	 */
	private static final List<String> TRANSLATED = List.of("round((", "json_extract('0', '!");

	private Redefinitions() {
	}

	/**
	 * Return those of a database.
	 * @param columns the old columns by their table. A change of its type defines a
	 * generated column again
	 */
	static List<Redefinition> in(Schema schema, Map<String, List<ColumnConversion>> columns, Statements database)
			throws SQLException {
		List<Redefinition> all = new ArrayList<>();
		for (SchemaObject table : schema.tables()) {
			List<OldDefinitions.Definition> clauses = OldDefinitions.of(new TableDraft(table));
			for (OldDefinitions.Definition clause : clauses) {
				if (clauses.stream().filter((other) -> other.name().equalsIgnoreCase(clause.name())).count() > 1) {
					// SQLite lets constraints share a name, by which a statement can't
					// tell them
					all.add(Redefinition.unknown(table.name(), clause.name()));
				}
				else if (columns.getOrDefault(table.name(), List.of())
					.stream()
					.noneMatch((column) -> clause.name().equals("generated column " + column.column()))) {
					all.add(Redefinition.ofClause(table.name(), clause.name(), clause.action()));
				}
			}
			for (SchemaObject index : schema.attached("index", table.name())) {
				String written = OldIndexes.written(index.sql());
				if (written != null) {
					all.add(Redefinition.ofObject(index, written));
				}
			}
		}
		for (SchemaObject object : schema.objects()) {
			if (object.is("trigger") && !StoredExpression.occursIn(object.sql())) {
				all.add(ofTrigger(object, database));
			}
		}
		return all;
	}

	/**
	 * The text of a trigger that raises errors is in its function, which creates all its
	 * triggers again when it is replaced.
	 */
	private static Redefinition ofTrigger(SchemaObject trigger, Statements database) throws SQLException {
		String subject = Definitions.subject(trigger);
		TriggerOrigin origin = (TimeTrigger.parse(trigger.sql()) == null) ? TriggerOrigin.of(trigger) : null;
		if (origin == null) {
			return TRANSLATED.stream().anyMatch(trigger.sql()::contains)
					? Redefinition.unknown(trigger.table(), subject)
					// SQLite's REAL is a double
					: Redefinition.ofObject(trigger, trigger.sql().replace(" AS REAL)", " AS DOUBLE PRECISION)"));
		}
		return new Redefinition(trigger.table(), subject, List.of(), List.of(),
				database
					.rows("SELECT definition FROM dqlite_definition WHERE kind = 'function' AND name = "
							+ Quoting.literal(origin.function()) + " COLLATE NOCASE")
					.stream()
					.map((row) -> row.getFirst().replaceFirst("^CREATE", "CREATE OR REPLACE"))
					.toList());
	}

}
