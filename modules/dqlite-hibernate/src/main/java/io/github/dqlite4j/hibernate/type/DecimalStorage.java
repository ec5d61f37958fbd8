package io.github.dqlite4j.hibernate.type;

import io.github.dqlite4j.jdbc.internal.values.Decimals;
import org.jspecify.annotations.Nullable;

/**
 * The storage of a decimal column, which depends on its precision.
 * <p>
 * SQLite converts values of a {@code decimal(p,s)} column to a 64-bit integer or a
 * double. A double is exact up to 15 decimal digits, and such a column is compared,
 * sorted and indexed as a number. Columns with more digits are stored as text.
 */
public enum DecimalStorage {

	/** A number: at most 15 digits, or at most 18 digits without a fraction. */
	NUMBER,

	/** Text: more digits than a number in SQLite can store. */
	TEXT;

	private static final int EXACT_DIGITS_OF_AN_INTEGER = 18;

	/**
	 * Return the storage for a column.
	 * @param precision the number of digits, or {@code null} if the mapping does not
	 * define it
	 * @param scale the number of fractional digits, or {@code null} if the mapping does
	 * not define it
	 * @return the storage; text if the number of digits is unknown
	 */
	public static DecimalStorage of(@Nullable Integer precision, @Nullable Integer scale) {
		if (precision == null) {
			return TEXT;
		}
		boolean integral = scale != null && scale == 0;
		return (precision <= (integral ? EXACT_DIGITS_OF_AN_INTEGER : Decimals.DOUBLE_DIGITS)) ? NUMBER : TEXT;
	}

}
