package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;
import java.util.List;
import java.util.ListIterator;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.values.JsonbCollation;

/**
 * Lets the keys of a column follow its type to {@code jsonb} and away from it. Only while
 * it is one do they have the {@link JsonbCollation}, by which {@code v1.0} is {@code v1}.
 */
final class JsonKeyCollations {

	private JsonKeyCollations() {
	}

	/**
	 * Take the collation from a column that still has its old type, and from its keys.
	 */
	static void remove(TableAlteration alteration, ColumnDraft column) throws SQLException {
		if (column.form() != StoredForm.JSONB) {
			return;
		}
		column.set(Constraint.Kind.COLLATE, null);
		for (ListIterator<Clause> clauses = alteration.draft().constraints().listIterator(); clauses.hasNext();) {
			Clause clause = clauses.next();
			if (clause.isKey() && has(clause.node().key().terms(), column)) {
				clauses.set(Clause.ofTable(without(clause.node().place(), clause.node().key().terms(), column)));
			}
		}
		for (ListIterator<SchemaObject> indexes = alteration.indexes().listIterator(); indexes.hasNext();) {
			SchemaObject index = indexes.next();
			Statement.Index tree = StoredIndex.of(index).tree();
			if (has(tree.list(), column)) {
				indexes
					.set(index.withSql(without(new Place(index.sql(), 0, index.sql().length()), tree.list(), column)));
			}
		}
	}

	/**
	 * Give it to a column that has its new type. Its keys inherit it.
	 */
	static void add(TableAlteration alteration, ColumnDraft column) throws SQLException {
		if (column.form() != StoredForm.JSONB) {
			return;
		}
		boolean keyed = column.clauses().stream().anyMatch(Clause::isKey) || alteration.draft()
			.constraints()
			.stream()
			.anyMatch((clause) -> clause.isKey() && has(clause.node().key().terms(), column));
		for (SchemaObject index : alteration.indexes()) {
			keyed |= index.isUniqueIndex() && has(StoredIndex.of(index).tree().list(), column);
		}
		if (keyed) {
			column.set(Constraint.Kind.COLLATE, Clause.of(column.name(), JsonbCollation.CLAUSE));
		}
	}

	private static boolean has(List<Term> terms, ColumnDraft column) {
		return terms.stream().anyMatch((term) -> column.is(term.name()));
	}

	private static String without(Place whole, List<Term> terms, ColumnDraft column) throws SQLException {
		Splice text = new Splice(whole);
		for (Term term : terms) {
			if (column.is(term.name()) && term.collation() != null) {
				text.put(term.expression(), term.value().place().text());
			}
		}
		return text.text();
	}

}
