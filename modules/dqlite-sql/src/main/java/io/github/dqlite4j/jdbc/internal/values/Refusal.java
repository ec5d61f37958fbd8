package io.github.dqlite4j.jdbc.internal.values;

import java.math.BigDecimal;
import java.sql.SQLException;

import io.github.dqlite4j.internal.errors.QuotedValues;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a value is refused.
 *
 * @param state the SQLState
 * @param reason what is wrong with the value, and the remedy
 */
record Refusal(String state, String reason) {

	static final Refusal UNKNOWN_OPTION = new Refusal(SqlState.INVALID_PARAMETER_VALUE,
			"is not an option of this function: leave its calls to the driver");

	private static final int SHOWN = 40;

	SQLException of(Object value, @Nullable String name) {
		String shown = QuotedValues.areAllowedIn(this.state) ? " " + show(value) : "";
		return SqlErrors.data("The value" + shown + ((name != null) ? " of " + name : "") + " " + this.reason,
				this.state);
	}

	/**
	 * Return the result of a conversion, unless it is a refusal.
	 * @param name what the error calls the value, or {@code null} to return that instead
	 */
	static Object unless(Object result, Object value, @Nullable String name) throws SQLException {
		if (result instanceof Refusal refusal && name != null) {
			throw refusal.of(value, name);
		}
		return (result instanceof Refusal) ? value : result;
	}

	private static String show(Object value) {
		if (value instanceof byte[] bytes) {
			return "(a blob of " + bytes.length + " bytes)";
		}
		if (value instanceof Double number && Double.isFinite(number)) {
			return show(Decimals.ofFinite(number));
		}
		if (value instanceof BigDecimal number) {
			return shorten(number.toPlainString());
		}
		return (value instanceof String text) ? "'" + shorten(text) + "'" : value.toString();
	}

	private static String shorten(String text) {
		int end = 0;
		for (int count = 0; count < SHOWN && end < text.length() && text.charAt(end) != 0; count++) {
			end = text.offsetByCodePoints(end, 1);
		}
		return (end < text.length()) ? text.substring(0, end) + "..." : text;
	}

}
