package io.github.dqlite4j.jdbc.internal.translation.numbers;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.values.Floats;

/**
 * The values of {@code real}, which the engine holds as the doubles that equal them.
 * PostgreSQL makes a double of a {@code real} beside any other number, so most rules need
 * not know the type.
 * <p>
 * For two such columns, {@code width * height} becomes
 * {@code dqlite_real(width * height, …)}.
 */
public final class Reals {

	public static final SqlType TYPE = SqlType.of(Kind.DOUBLE).withForm(StoredForm.REAL);

	private Reals() {
	}

	public static boolean isReal(Value value) {
		return value.type().form() == StoredForm.REAL;
	}

	/**
	 * Return whether a value is a {@code real}, or a parameter that is a {@code float}.
	 */
	public static boolean isRealOrFloat(Context context, Value value) {
		return isReal(value) || value.is(Kind.DOUBLE) && value.known() != null && value.known().parameter() > 0
				&& context.arguments().isOtherSpelling(value.known().parameter(), Kind.DOUBLE);
	}

	/**
	 * Round a parameter or literal in the driver, or return {@code null} for any other
	 * value.
	 */
	public static @Nullable String known(Context context, Value value, @Nullable String name) throws SQLException {
		Value.Known known = value.known();
		if (known != null && (known.parameter() > 0 || known.literal() == null)) {
			return context.derive(value, (given) -> Floats.real(TypedText.plain(given), name));
		}
		// the driver does not otherwise read one with an exponent
		Object literal = (known != null) ? known.literal()
				: (value.is(Kind.DOUBLE) && value.origin().node() instanceof Expression.Literal number)
						? number.place().text() : null;
		if (literal == null) {
			return null;
		}
		if (!(Floats.real(TypedText.plain(literal), name) instanceof Double real)) {
			return value.sql();
		}
		String digits = Floats.literal(real);
		return digits.startsWith("-") ? "(" + digits + ")" : digits;
	}

	/**
	 * Return the result of a calculation with only such values.
	 */
	public static Value calculated(Context context, Value result) {
		return context.target().hasForms()
				? Value.of(StoredForm.REAL.call(result.sql(), "the calculation"), TYPE, Form.STORED) : result;
	}

	/**
	 * Return what a cast to a decimal starts from. A {@code real} has only six digits
	 * there, so 4.2 stays 4.2.
	 */
	public static Value forDecimal(Context context, Value value) {
		return (isReal(value) && context.target().hasForms())
				? Value.of("dqlite_real_decimal(" + value.sql() + ")", Kind.DOUBLE).from(value.origin()) : value;
	}

}
