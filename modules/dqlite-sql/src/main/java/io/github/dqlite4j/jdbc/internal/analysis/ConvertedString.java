package io.github.dqlite4j.jdbc.internal.analysis;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import org.jspecify.annotations.Nullable;

/**
 * A {@code String} parameter that stands where a number or a condition is needed. The
 * engine would put any text above all numbers, so {@code id < ?} would hold for every
 * row. The statement is therefore translated and run with the value that the text spells.
 *
 * @param parameter its number, from 1
 * @param isCondition whether it must be a boolean
 * @param name what an error calls it
 */
public record ConvertedString(int parameter, boolean isCondition, String name) {

	/**
	 * Return the values of an execution with the numbers and booleans in place of their
	 * texts.
	 * @throws SQLException if a text spells none
	 */
	public static @Nullable Object[] convert(List<ConvertedString> strings, @Nullable Object[] arguments)
			throws SQLException {
		if (strings.isEmpty()) {
			return arguments;
		}
		@Nullable Object[] values = arguments.clone();
		for (ConvertedString string : strings) {
			if (string.parameter <= values.length && values[string.parameter - 1] instanceof String text) {
				values[string.parameter - 1] = string.convert(text);
			}
		}
		return values;
	}

	private @Nullable Object convert(String text) throws SQLException {
		if (this.isCondition) {
			return Conversions.convert(text, "boolean", -1, this.name);
		}
		BigDecimal number = Decimals.of(text, this.name);
		return (number.scale() <= 0 && number.toBigInteger().bitLength() < Long.SIZE) ? (Object) number.longValue()
				: TypedText.decimal(number.toPlainString());
	}

}
