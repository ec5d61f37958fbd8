package io.github.dqlite4j.jdbc.internal.translation.json;

import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.values.JsonbCollation;
import org.jspecify.annotations.Nullable;

/**
 * A unique key on a whole document. With the stored form, equal values have the same text
 * but for the zeros of their numbers, which {@link JsonbCollation} ignores. So
 * {@code UNIQUE (doc)} becomes {@code UNIQUE (doc COLLATE dqlite_jsonb)}. Only keys have
 * that collation, so any SQLite can write a table without one.
 */
public final class JsonKeys {

	private JsonKeys() {
	}

	/**
	 * Let a key of a table compare its documents by their values.
	 * @return the doubt of a column with which it can't, or {@code null}
	 */
	public static @Nullable Doubt put(Splice text, Constraint key, Table table) {
		Doubt doubt = null;
		for (Term term : key.key().terms()) {
			doubt = (doubt != null) ? doubt : put(text, term, table);
		}
		Table.Column own = key.key().terms().isEmpty() ? table.column(key.columns().getFirst()) : null;
		return (own != null) ? put(text, key.place(), own, table) : doubt;
	}

	/**
	 * Do the same for a term of a key or a unique index.
	 */
	public static @Nullable Doubt put(Splice text, Term term, Table table) {
		Table.Column column = term.isWholeColumn() ? table.column(term.name()) : null;
		boolean done = term.collation() != null && JsonbCollation.NAME.equals(term.collation().name());
		return (column != null && !done) ? put(text, term.expression().place(), column, table) : null;
	}

	private static @Nullable Doubt put(Splice text, Place place, Table.Column column, Table table) {
		if (column.type().kind() != Kind.JSON || JsonbCollation.NAME.equals(table.collation(column))) {
			return null;
		}
		if (column.type().form() == StoredForm.JSONB) {
			text.put(place.behind(), " " + JsonbCollation.CLAUSE);
			return null;
		}
		return new Doubt("A key compares the text of the JSON in " + column.fullName() + ", and not its value", place,
				(JsonColumns.lacksForm(column) ? "convert the column with ALTER COLUMN … TYPE jsonb" : "declare jsonb")
						+ ", or create a unique index on the parts that matter, as in ((document ->> 'id'))");
	}

}
