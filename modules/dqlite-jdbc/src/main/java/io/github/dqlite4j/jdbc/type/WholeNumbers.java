package io.github.dqlite4j.jdbc.type;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Converts decimals to integers. A short text such as {@code 1E+999999999} can represent
 * a number that would exhaust memory when written out, so the length is checked first.
 */
final class WholeNumbers {

	private static final int DIGITS_OF_LONG = 19;

	private WholeNumbers() {
	}

	/**
	 * Return the integer part of a decimal.
	 * @param value the decimal
	 * @return the integer part, rounded towards zero
	 * @throws ArithmeticException if it does not fit in 64 bits
	 */
	static long toLong(BigDecimal value) {
		return toBigInteger(value, DIGITS_OF_LONG).longValueExact();
	}

	/**
	 * Return the integer part of a decimal.
	 * @param value the decimal
	 * @param maxDigits the maximum number of digits
	 * @return the integer part, rounded towards zero
	 * @throws ArithmeticException if it has more digits
	 */
	static BigInteger toBigInteger(BigDecimal value, int maxDigits) {
		long digits = (long) value.precision() - value.scale();
		if (value.signum() == 0 || digits <= 0) {
			return BigInteger.ZERO;
		}
		if (digits > maxDigits) {
			throw new ArithmeticException("more than " + maxDigits + " digits");
		}
		return value.toBigInteger();
	}

}
