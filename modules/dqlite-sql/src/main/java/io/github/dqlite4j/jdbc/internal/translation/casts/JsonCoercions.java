package io.github.dqlite4j.jdbc.internal.translation.casts;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.analysis.DoubleText;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.text.JsonbTexts;
import io.github.dqlite4j.jdbc.internal.values.Conversions;

/**
 * Converts a value to JSON. A {@code jsonb} gets its form, a {@code json} keeps the text,
 * and so does a {@code jsonb} column without the form.
 * <p>
 * {@code SET doc = doc || ?} becomes {@code SET doc = dqlite_jsonb(…, 'item.doc')}.
 */
final class JsonCoercions {

	private static final SqlType AS_WRITTEN = new SqlType(Kind.JSON, -1, -1, true);

	private static final SqlType IN_FORM = AS_WRITTEN.withForm(StoredForm.JSONB);

	private JsonCoercions() {
	}

	/**
	 * Translate a cast. A result that has the form has its operand as its inner value.
	 */
	static Value cast(Context context, Value value, SqlType type) throws SQLException {
		boolean givesForm = type.isJsonb() && (value.known() != null || context.target().hasForms());
		SqlType result = givesForm ? IN_FORM : type.isJsonb() ? AS_WRITTEN : SqlType.PLAIN_JSON;
		Value cast = Value.of("(" + Coercions.stored(context, value, result, Coercions.CAST) + ")", result,
				Form.STORED);
		return givesForm ? cast.around(value) : cast;
	}

	/**
	 * Return the SQL that stores a value that the driver does not have in hand.
	 */
	static String stored(Context context, Value given, SqlType type, String name) throws SQLException {
		if (type.form() == StoredForm.JSONB) {
			return hasForm(given) ? given.sql() : JsonbTexts.of(given.sql(), type.copied() ? null : name);
		}
		String sql = type.isJsonb() ? asWritten(context, given) : JsonbTexts.printed(context, given).sql();
		// a column is read without a look at its keys
		boolean isUnique = given.is(Kind.JSON) && (given.type().isJsonb() || given.column() != null);
		if (!isUnique && !type.isJsonb() && !type.copied() && !name.equals(Coercions.CAST)) {
			sql = JsonbTexts.withUniqueKeys(context, sql, name);
		}
		return Coercions.checked(context, sql, "json", (type.keepsText() || type.copied()) ? -1 : numberCheck(given),
				type.copied() ? null : name);
	}

	private static boolean hasForm(Value value) {
		return value.type().form() == StoredForm.JSONB;
	}

	/**
	 * Undo the form that a cast has given, for an older column. A key that it may have
	 * compares the texts as they were written.
	 */
	private static String asWritten(Context context, Value given) throws SQLException {
		Value operand = hasForm(given) ? given.inner() : null;
		if (operand == null) {
			return given.sql();
		}
		String sql = Coercions.stored(context, operand, AS_WRITTEN, Coercions.CAST);
		return (operand.known() != null) ? "(" + sql + ")" : JsonbTexts.withUniqueKeys(context, sql, null);
	}

	/**
	 * Choose the check of a document that is a bare number, which the column holds as a
	 * double. SQLite's text of a double must become that double again, and can't be told
	 * from a number that was written with the same digits.
	 */
	private static int numberCheck(Value json) {
		return (json.origin().doubleText() == DoubleText.POSSIBLE) ? Conversions.DOUBLE_TEXT : Conversions.EXACT;
	}

}
