package io.github.dqlite4j.jdbc.internal.translation.casts;

import java.sql.SQLException;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Reals;
import io.github.dqlite4j.jdbc.internal.translation.text.CharValues;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;

/**
 * Gives a value the {@link StoredForm} of a {@code real}, a {@code char(n)} or an
 * address, for a column or a cast. The driver does that for a parameter or literal, and
 * the node for the rest.
 * <p>
 * For a {@code real}, {@code SET weight = weight * 1.1} becomes
 * {@code SET weight = dqlite_real(weight * 1.1, 'item.weight')}.
 */
public final class FormCasts {

	private FormCasts() {
	}

	/**
	 * Return the SQL of a value in a form.
	 * @param name what an error calls the value, or {@code null} to keep an invalid one
	 */
	public static String sql(Context context, Value value, StoredForm form, @Nullable String name) throws SQLException {
		if (value.type().form() == form || value.is(Kind.NULL) && value.known() == null) {
			return value.sql();
		}
		String real = (form == StoredForm.REAL) ? Reals.known(context, value, name) : null;
		if (real != null) {
			return real;
		}
		if (value.known() != null) {
			return context.derive(value, (given) -> form.apply(TypedText.plain(given), name));
		}
		if (form == StoredForm.CHAR || context.target().hasForms()) {
			return form.call(value.is(Form.JSON_PART) ? Texts.text(context, value) : value.sql(), name);
		}
		if (context.target().use() == Target.Use.DEFAULT || context.target().use() == Target.Use.VIEW) {
			// only other programs run this text
			return value.sql();
		}
		throw Unsupported.of("Calculating " + ((name != null) ? name : "a value") + " as "
				+ form.name().toLowerCase(Locale.ROOT) + " on this engine",
				"Bind the value, or run the cluster on the nodes of this release");
	}

	/**
	 * Translate a cast, or return {@code null} if its type has none of these forms here.
	 */
	static @Nullable Value cast(Context context, Value value, String declared) throws SQLException {
		StoredForm form = formOfCast(context, declared);
		if (form == StoredForm.NONE) {
			return null;
		}
		SqlType type = SqlType.declared(declared).withForm(form);
		if (form == StoredForm.CHAR) {
			return toChar(context, value, declared.matches("(?i)char(acter)?") ? 1 : type.size());
		}
		Value result = Value.of("(" + sql(context, value, form, Coercions.CAST) + ")",
				(form == StoredForm.REAL) ? Reals.TYPE : type, Form.STORED);
		// an older column is searched for the other spellings of an address
		return (form.isAddress() && value.known() != null) ? result.knownAs(value.known()) : result;
	}

	static StoredForm formOfCast(Context context, String declared) {
		StoredForm form = declared.matches("(?i)bpchar|char(acter)?") ? StoredForm.CHAR : StoredForm.ofType(declared);
		return (form.isSimple() && context.target().hasForms()) ? form : StoredForm.NONE;
	}

	/**
	 * A cast cuts a longer text, and one without a length keeps the blanks that it finds.
	 */
	private static Value toChar(Context context, Value value, int length) throws SQLException {
		if (length < 0 && CharValues.isChar(value)) {
			return value;
		}
		String text = Casts.exactCast(context, value, "text").sql();
		return (length < 0) ? Value.of(text, CharValues.type(-1).withForm(StoredForm.PADDED), Form.STORED)
				: Value.of(StoredForm.CHAR.call("substr(" + text + ", 1, " + length + ")", null),
						CharValues.type(length), Form.STORED);
	}

}
