package io.github.dqlite4j.jdbc.internal.translation.casts;

import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.Conversions;

/**
 * Chooses the check of a document that is a bare number, which a column of JSON holds as
 * a double. SQLite writes the double 1.0410958904109588 with a 9 at its end. Any stored
 * text may have been made that way, and must become that double again.
 */
final class JsonNumbers {

	private static final Set<String> KEEP_DIGITS = Set.of("TO_JSON", "TO_JSONB", "COALESCE");

	private JsonNumbers() {
	}

	/**
	 * Return the size for {@code dqlite_convert}.
	 */
	static int check(Context context, Value json) {
		Expression source = json.origin().node();
		return (source != null && hasGivenDigits(context, source)) ? Conversions.EXACT : Conversions.DOUBLE_TEXT;
	}

	/**
	 * Return whether the digits are certainly those of a literal, parameter or decimal.
	 */
	private static boolean hasGivenDigits(Context context, Expression expression) {
		Expression value = expression.bare();
		Kind kind = context.analysis().of(value).type().kind();
		if (kind != Kind.JSON && kind != Kind.TEXT) {
			return kind == Kind.DECIMAL || kind == Kind.NULL;
		}
		boolean keepsDigits = value instanceof Expression.Literal || value instanceof Expression.Parameter
				|| value.castType() != null
				|| value instanceof Expression.Call call && KEEP_DIGITS.contains(call.name());
		return keepsDigits && Expression.operands(value).stream().allMatch((each) -> hasGivenDigits(context, each));
	}

}
