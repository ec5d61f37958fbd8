package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.JsonbText;

/**
 * Gives a {@code jsonb} the {@linkplain JsonbText text that PostgreSQL prints}.
 * <p>
 * A column with the {@linkplain StoredForm#JSONB stored form} has that text. An older
 * column and the results of SQLite's functions have other spellings. They keep them from
 * step to step, and get the text once, where it is stored, compared or used as a text:
 * {@code (doc -> 'a' -> 'b')::text} becomes
 * {@code CAST(dqlite_jsonb(doc -> 'a' -> 'b', NULL) AS TEXT)}. A result column gets it
 * from the driver.
 */
public final class JsonbTexts {

	private JsonbTexts() {
	}

	/**
	 * Return whether a value is a {@code jsonb} that may have any spelling.
	 */
	public static boolean lacksForm(Value value) {
		return value.type().isJsonb() && value.type().form() != StoredForm.JSONB;
	}

	/**
	 * Return a {@code jsonb} with its text, if the node can give it that. Any other value
	 * stays as it is.
	 */
	public static Value printed(Context context, Value value) {
		return (lacksForm(value) && context.target().hasForms()) ? value.derived(of(value.sql(), null)) : value;
	}

	/**
	 * Return a document for one of SQLite's functions. An older column holds a bare
	 * number as a double, which SQLite would write with other last digits.
	 */
	public static Value withDigits(Context context, Value document) {
		return (document.is(Kind.JSON) && document.column() != null && !document.type().keepsText()
				&& context.target().hasForms()) ? document.derived(
						"iif(typeof(%1$s) = 'real', %2$s, %1$s)".formatted(document.sql(), of(document.sql(), null)))
						: document;
	}

	/**
	 * Return a document as a text. A cast would keep the collation of a key.
	 */
	static String text(Context context, Value document) throws SQLException {
		Table.Column column = document.column();
		if (document.type().isJsonb() ? !context.target().hasForms() : column == null) {
			context.findings().note(Feature.OTHER_JSON_TEXT);
		}
		boolean collated = document.type().form() == StoredForm.JSONB
				&& (column == null || !context.storedType(column).collation().isEmpty());
		return collated ? "(" + document.sql() + " || '')" : printed(context, document).sql();
	}

	/**
	 * Return a {@code json} that has no key twice, if the node can see to that.
	 * @param name what an error calls one that has, or {@code null} to keep the last
	 * value
	 */
	public static String withUniqueKeys(Context context, String document, @Nullable String name) {
		return context.target().hasForms()
				? "dqlite_json_unique(" + document + ", " + ((name != null) ? Quoting.literal(name) : "NULL") + ")"
				: document;
	}

	/**
	 * Return the call that gives a document its text.
	 * @param name what an error calls a value that is no {@code jsonb}, or {@code null}
	 * to keep one, as an older column may have it
	 */
	public static String of(String document, @Nullable String name) {
		return StoredForm.JSONB.call(document, name);
	}

}
