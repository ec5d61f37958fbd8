package io.github.dqlite4j.jdbc.internal.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * Roots, powers and logarithms of decimals, with the digits of PostgreSQL 15. It
 * estimates the size of a result, and chooses a scale that leaves 16 digits and is not
 * below that of an argument.
 */
final class DecimalPowers {

	private static final int DIGITS = 16;

	private static final int MOST_DIGITS = 1000;

	/** The further digits of a calculation, which keep its errors out of the result. */
	private static final int GUARD = 12;

	private static final double LN_10 = 2.302585092994046;

	private static final BigDecimal NEAR_ONE = new BigDecimal("0.1");

	private DecimalPowers() {
	}

	static BigDecimal sqrt(BigDecimal number) throws SQLException {
		if (number.signum() < 0) {
			throw noPower("A negative number has no square root");
		}
		int groups = (number.signum() != 0) ? Math.floorDiv(exponent(number), 4) : 0;
		int scale = scale(2 * groups + 1, number, number);
		return Objects.requireNonNull(Decimals.root(number.setScale(scale)));
	}

	static BigDecimal exp(BigDecimal number) throws SQLException {
		double size = checked(number.doubleValue() / LN_10);
		return exp(number, size, scale((int) size, number, number));
	}

	static BigDecimal ln(BigDecimal number) throws SQLException {
		int scale = scale(sizeOfLn(number), number, number);
		return ln(number, scale + GUARD).setScale(scale, RoundingMode.HALF_UP);
	}

	static BigDecimal log(BigDecimal base, BigDecimal number) throws SQLException {
		int ofBase = sizeOfLn(base);
		int size = sizeOfLn(number) - ofBase;
		if (base.compareTo(BigDecimal.ONE) == 0) {
			throw SqlErrors.data("There is no logarithm to the base 1", SqlState.DIVISION_BY_ZERO);
		}
		int scale = scale(size, base, number);
		int places = scale + Math.max(size, 0) + Math.max(-ofBase, 0) + GUARD;
		return Decimals.checked(ln(number, places).divide(ln(base, places), scale, RoundingMode.HALF_UP));
	}

	static BigDecimal power(BigDecimal base, BigDecimal exponent) throws SQLException {
		boolean whole = exponent.stripTrailingZeros().scale() <= 0;
		if (base.signum() == 0 && exponent.signum() < 0) {
			throw noPower("Zero has no negative power");
		}
		if (base.signum() < 0 && !whole) {
			throw noPower("A negative number has only whole powers");
		}
		boolean small = whole && exponent.abs().compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) <= 0;
		if (base.signum() == 0 || exponent.signum() == 0) {
			return BigDecimal.valueOf((exponent.signum() == 0) ? 1 : 0).setScale(small ? scale(0, base, base) : DIGITS);
		}
		int before = Math.max(exponent(exponent) + 1, 0);
		double ln = (small && before < 5) ? roughLn(base.abs()) * exponent.intValue()
				: ln(base.abs(), before + GUARD).multiply(exponent).doubleValue();
		double size = checked(ln / LN_10);
		int scale = small ? scale(0, base, base) : scale((int) size, base, exponent);
		int digits = scale + Math.max((int) size, 0) + before + GUARD;
		if (whole && before < 9 && size >= -scale - 2) {
			// unlike a logarithm, this is exact where a result ends in a half
			return Decimals.checked(base.pow(exponent.intValue(), new MathContext(digits + GUARD))
				.setScale(scale, RoundingMode.HALF_UP));
		}
		BigDecimal result = exp(ln(base.abs(), digits).multiply(exponent), size, scale);
		return (base.signum() < 0 && exponent.toBigInteger().testBit(0)) ? result.negate() : result;
	}

	private static int scale(int size, BigDecimal first, BigDecimal second) {
		return Math.clamp(Math.max(DIGITS - (long) size, Math.max(first.scale(), second.scale())), 0, MOST_DIGITS);
	}

	/**
	 * Return the power of ten of the first digit.
	 */
	private static int exponent(BigDecimal number) {
		return number.precision() - number.scale() - 1;
	}

	/**
	 * Return the decimal logarithm of a result, unless that is too large.
	 */
	private static double checked(double size) throws SQLException {
		if (size > MOST_DIGITS) {
			throw SqlErrors.data("A power has more than " + MOST_DIGITS + " digits: check its arguments first",
					SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
		}
		return Math.max(size, -2 * MOST_DIGITS);
	}

	private static SQLException noPower(String reason) {
		return SqlErrors.data(reason + ": check the arguments first", SqlState.INVALID_ARGUMENT_FOR_POWER_FUNCTION);
	}

	/**
	 * Estimate the power of ten of a natural logarithm.
	 */
	private static int sizeOfLn(BigDecimal number) throws SQLException {
		if (number.signum() <= 0) {
			throw SqlErrors.data("Only a positive number has a logarithm: check the argument first",
					SqlState.INVALID_ARGUMENT_FOR_LOG);
		}
		BigDecimal distance = number.subtract(BigDecimal.ONE);
		if (distance.abs().compareTo(NEAR_ONE) <= 0) {
			return (distance.signum() != 0) ? exponent(distance) : 0;
		}
		return (int) StrictMath.log10(Math.abs(roughLn(number)));
	}

	private static double roughLn(BigDecimal number) {
		int exponent = exponent(number);
		return StrictMath.log(number.scaleByPowerOfTen(-exponent).doubleValue()) + exponent * LN_10;
	}

	/**
	 * Each step of Halley's method triples the right digits.
	 */
	private static BigDecimal ln(BigDecimal number, int places) {
		MathContext digits = new MathContext(places + 6);
		BigDecimal result = new BigDecimal(roughLn(number)).setScale(DIGITS, RoundingMode.HALF_UP);
		for (int right = 12; right < places; right *= 3) {
			BigDecimal power = exp(result, digits);
			result = result.add(number.subtract(power).multiply(BigDecimal.TWO).divide(number.add(power), digits))
				.setScale(places + 2, RoundingMode.HALF_UP);
		}
		return result;
	}

	private static BigDecimal exp(BigDecimal number, double size, int scale) throws SQLException {
		BigDecimal result = (size < -scale - 2) ? BigDecimal.ZERO
				: exp(number, new MathContext(scale + (int) size + GUARD));
		return Decimals.checked(result.setScale(scale, RoundingMode.HALF_UP));
	}

	/**
	 * Halve the number until its series is short, and square the sum as often. Binary
	 * fractions are several times faster than decimals here.
	 */
	private static BigDecimal exp(BigDecimal number, MathContext digits) {
		int halvings = Math.max(Math.getExponent(number.doubleValue()) + 8, 0);
		int bits = digits.getPrecision() * 10 / 3 + halvings + 8;
		BigInteger one = BigInteger.ONE.shiftLeft(bits);
		BigInteger small = number.abs().multiply(new BigDecimal(one)).toBigInteger().shiftRight(halvings);
		BigInteger sum = one;
		BigInteger term = one;
		for (int i = 1; term.signum() != 0; i++) {
			term = term.multiply(small).shiftRight(bits).divide(BigInteger.valueOf(i));
			sum = sum.add(term);
		}
		for (int i = 0; i < halvings; i++) {
			sum = sum.multiply(sum).shiftRight(bits);
		}
		int places = digits.getPrecision() + ((number.signum() < 0) ? sum.bitLength() - bits + 3 : 0) / 3;
		BigInteger unit = BigInteger.TEN.pow(places);
		return new BigDecimal(
				(number.signum() < 0) ? unit.shiftLeft(bits).divide(sum) : sum.multiply(unit).shiftRight(bits), places);
	}

}
