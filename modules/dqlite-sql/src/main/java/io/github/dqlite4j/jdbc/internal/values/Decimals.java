package io.github.dqlite4j.jdbc.internal.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Exact decimals with the scales of PostgreSQL's {@code numeric}. No result has a
 * negative scale or more than 1000 digits on either side of the point.
 */
public final class Decimals {

	/**
	 * The significant decimal digits that a double always keeps.
	 */
	public static final int DOUBLE_DIGITS = 15;

	static final Refusal NOT_A_NUMBER = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not a number: write it like -1234.56");

	private static final Refusal TOO_LONG = new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
			"has more than 1000 digits before or after the point: round it or use a smaller number");

	private static final Refusal NOT_KEPT = new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
			"has more than the 15 digits that its column keeps: round it or declare the column as DECIMAL_TEXT(p,s)");

	private static final Refusal OVERFLOW = new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
			"of a calculation is out of range for bigint. Cast an operand to numeric");

	private static final int MOST_DIGITS = 1000;

	private static final int DOUBLE_EXPONENT = 307;

	private static final Pattern NUMERIC = Pattern
		.compile("\\s*+([+-]?+)(?=\\.?\\d)(\\d*+)(?:\\.(\\d*+))?+(?:[eE]([+-]?+)(\\d++))?+\\s*+");

	private Decimals() {
	}

	/**
	 * Return an operand as a decimal: a double at 15 significant digits without trailing
	 * zeros, a text with its scale.
	 */
	public static BigDecimal of(Object value) throws SQLException {
		return of(value, null);
	}

	/**
	 * Return an operand as a decimal, and name it if it is none.
	 */
	public static BigDecimal of(Object value, @Nullable String name) throws SQLException {
		if (value instanceof Long number) {
			return BigDecimal.valueOf(number);
		}
		if (value instanceof Double number) {
			if (!Double.isFinite(number)) {
				throw TOO_LONG.of(value, name);
			}
			return ofFinite(number);
		}
		Spelling spelling = (value instanceof String text) ? Spelling.of(text) : null;
		if (spelling == null) {
			throw NOT_A_NUMBER.of(value, name);
		}
		if (!spelling.isInRange()) {
			throw TOO_LONG.of(value, name);
		}
		return spelling.value();
	}

	static BigDecimal ofFinite(double number) {
		return plain(
				new BigDecimal(number, new MathContext(DOUBLE_DIGITS, RoundingMode.HALF_EVEN)).stripTrailingZeros());
	}

	/**
	 * Return an operand as a decimal with at least the given scale.
	 */
	public static BigDecimal scaled(Object value, int leastScale) throws SQLException {
		BigDecimal number = of(value);
		return (leastScale > number.scale()) ? round(number, leastScale, RoundingMode.UNNECESSARY) : number;
	}

	/**
	 * Return the decimal of a numeric text, or {@code null} if {@link #of} refuses it.
	 */
	public static @Nullable BigDecimal parse(String text) {
		Spelling spelling = Spelling.of(text);
		return (spelling != null && spelling.isInRange()) ? spelling.value() : null;
	}

	/**
	 * Return whether a text is a number.
	 */
	public static boolean isNumeric(String text) {
		return NUMERIC.matcher(text).matches();
	}

	/**
	 * Return a result if it has no more digits than allowed.
	 */
	public static BigDecimal checked(BigDecimal number) throws SQLException {
		if (number.scale() > MOST_DIGITS || number.signum() != 0 && magnitude(number) > MOST_DIGITS) {
			// the plain text of 1E+999999999 must not be built
			throw TOO_LONG.of((Math.abs((long) number.scale()) > 4 * MOST_DIGITS) ? number.toString() : number, null);
		}
		return plain(number);
	}

	/**
	 * Round to a number of digits after the point, or before it if that is negative.
	 */
	public static BigDecimal round(BigDecimal number, int digits, RoundingMode mode) throws SQLException {
		return checked(number.setScale(Math.max(-MOST_DIGITS - 1, Math.min(digits, MOST_DIGITS + 1)), mode));
	}

	/**
	 * Return the mode of {@code dqlite_round} with this name.
	 */
	public static RoundingMode mode(String name) throws SQLException {
		return switch (name) {
			case "nearest" -> RoundingMode.HALF_UP;
			case "floor" -> RoundingMode.FLOOR;
			case "ceiling" -> RoundingMode.CEILING;
			case "zero" -> RoundingMode.DOWN;
			default -> throw Refusal.UNKNOWN_OPTION.of(name, null);
		};
	}

	/**
	 * Divide by a number that is not zero. PostgreSQL estimates the size of the quotient
	 * in groups of four digits, and chooses a scale that leaves at least 16 digits.
	 */
	public static BigDecimal divide(BigDecimal dividend, BigDecimal divisor) throws SQLException {
		int groups = group(dividend) - group(divisor) - ((leading(dividend) <= leading(divisor)) ? 1 : 0);
		int scale = Math.max(16 - 4 * groups, Math.max(dividend.scale(), divisor.scale()));
		return checked(dividend.divide(divisor, Math.min(scale, MOST_DIGITS), RoundingMode.HALF_UP));
	}

	private static int group(BigDecimal number) {
		return (number.signum() != 0) ? (int) Math.floorDiv(magnitude(number) - 1, 4) : 0;
	}

	private static int leading(BigDecimal number) {
		return number.abs().scaleByPowerOfTen(-4 * group(number)).intValue();
	}

	/**
	 * Return the remainder, with the sign of the dividend, for a divisor that is not
	 * zero.
	 */
	public static BigDecimal modulo(BigDecimal dividend, BigDecimal divisor) {
		int scale = Math.max(dividend.scale(), divisor.scale());
		return new BigDecimal(
				dividend.setScale(scale).unscaledValue().remainder(divisor.setScale(scale).unscaledValue()), scale);
	}

	/**
	 * Return the {@code Long} or {@code Double} that compares with the numbers of a
	 * numeric column as the decimal would.
	 */
	public static Number number(BigDecimal number) {
		if (isLong(number)) {
			return number.longValue();
		}
		BigDecimal size = number.abs();
		double near = nearest(size);
		if (!hasDoubleDigits(size)) {
			near = Math.max(near, Math.nextUp(nearest(size.round(new MathContext(DOUBLE_DIGITS, RoundingMode.DOWN)))));
			near = Math.min(near, Math.nextDown(nearest(size.round(new MathContext(DOUBLE_DIGITS, RoundingMode.UP)))));
			if (near >= 1e15 && near < 0x1p52 && near == Math.rint(near)) {
				// a column also holds the whole numbers of 16 digits
				near = (near == size.longValue()) ? Math.nextUp(near) : Math.nextDown(near);
			}
		}
		return number.signum() * Math.max(Double.MIN_VALUE, Math.min(near, Double.MAX_VALUE));
	}

	/**
	 * Return the square root at the scale of a number, or {@code null} if it is negative.
	 */
	public static @Nullable BigDecimal root(BigDecimal number) {
		int scale = number.scale();
		return (number.signum() < 0) ? null
				: new BigDecimal(number.setScale(2 * scale + 2).unscaledValue().sqrt(), scale + 1).setScale(scale,
						RoundingMode.HALF_UP);
	}

	/**
	 * Return the result of an operator on integers, unless it has overflowed.
	 */
	public static Object bigint(Object result) throws SQLException {
		if (result instanceof Double number && mayBeOverflow(number)) {
			throw OVERFLOW.of(result, null);
		}
		return result;
	}

	/**
	 * After an overflow, SQLite calculates with doubles, whose rounding can leave the
	 * result just below 2^63.
	 */
	static boolean mayBeOverflow(double result) {
		return Math.abs(result) >= 0x1p63 - 0x1p12;
	}

	/**
	 * Return whether the shortest text of the nearest double has the same value, as for
	 * 0.1 but not for 0.10000000000000001.
	 */
	public static boolean survivesDouble(BigDecimal number) {
		double near = nearest(number);
		if (!Double.isFinite(near)) {
			return false;
		}
		int written = number.stripTrailingZeros().precision();
		for (int digits = 1; digits <= written; digits++) {
			BigDecimal shortest = new BigDecimal(near, new MathContext(digits, RoundingMode.HALF_EVEN));
			if (nearest(shortest) == near) {
				return shortest.compareTo(number) == 0;
			}
		}
		// at a power of two, the shortest text need not be the rounded one
		return true;
	}

	static double nearest(BigDecimal number) {
		return Double.parseDouble(number.toString());
	}

	/**
	 * Return what to store in a column.
	 * @param number the value
	 * @param precision the precision of the column, or 0
	 * @param scale its scale, or -1
	 * @param storage {@code text} if the column keeps all digits, otherwise {@code exact}
	 * to refuse those that it would lose, or {@code near} to round them off
	 * @param name the name of the column
	 * @return the number whose plain text is to be stored
	 */
	public static BigDecimal fit(BigDecimal number, int precision, int scale, String storage, @Nullable String name)
			throws SQLException {
		if (!storage.equals("text") && !storage.equals("exact") && !storage.equals("near")) {
			throw Refusal.UNKNOWN_OPTION.of(storage, null);
		}
		BigDecimal given = checked(number);
		BigDecimal fitted = (scale != -1) ? round(given, scale, RoundingMode.HALF_UP) : given;
		long before = (long) precision - ((scale != -1) ? scale : 0);
		if (precision > 0 && fitted.signum() != 0 && magnitude(fitted) > before) {
			throw new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
					"has more than " + before + " digits before the point: use a smaller number or a wider column")
				.of(given, name);
		}
		if (storage.equals("text") || fitted.signum() == 0) {
			return fitted;
		}
		if (storage.equals("near") && !isLong(fitted) && !hasDoubleDigits(fitted)) {
			BigDecimal rounded = fitted.round(new MathContext(DOUBLE_DIGITS, RoundingMode.HALF_UP));
			fitted = (scale != -1) ? rounded.setScale(fitted.scale()) : plain(rounded);
		}
		if (isLong(fitted)) {
			return (magnitude(fitted) > DOUBLE_DIGITS) ? fitted.setScale(0) : fitted;
		}
		if (!hasDoubleDigits(fitted) || Math.abs(magnitude(fitted) - 1) > DOUBLE_EXPONENT) {
			throw NOT_KEPT.of(given, name);
		}
		return fitted;
	}

	private static boolean hasDoubleDigits(BigDecimal number) {
		return number.precision() <= DOUBLE_DIGITS
				|| number.round(new MathContext(DOUBLE_DIGITS, RoundingMode.DOWN)).compareTo(number) == 0;
	}

	private static boolean isLong(BigDecimal number) {
		return number.signum() == 0 || magnitude(number) >= 1 && magnitude(number) <= 19
				&& BigDecimal.valueOf(number.longValue()).compareTo(number) == 0;
	}

	/**
	 * Return the number of digits before the point; -2 for 0.001.
	 */
	private static long magnitude(BigDecimal number) {
		return (long) number.precision() - number.scale();
	}

	private static BigDecimal plain(BigDecimal number) {
		return (number.scale() < 0) ? number.setScale(0) : number;
	}

	/**
	 * A numeric text, whose size is known before anything is calculated.
	 *
	 * @param negative whether it has a minus sign
	 * @param digits its digits without leading zeros
	 * @param scale how many of them are after the point
	 */
	private record Spelling(boolean negative, String digits, long scale) {

		static @Nullable Spelling of(String text) {
			Matcher parts = NUMERIC.matcher(text);
			if (!parts.matches()) {
				return null;
			}
			String fraction = Objects.requireNonNullElse(parts.group(3), "");
			String exponent = significant(Objects.requireNonNullElse(parts.group(5), ""));
			long shift = (exponent.length() > 12) ? 1_000_000_000_000L : Long.parseLong("0" + exponent);
			return new Spelling("-".equals(parts.group(1)), significant(parts.group(2) + fraction),
					fraction.length() + ("-".equals(parts.group(4)) ? shift : -shift));
		}

		private static String significant(String digits) {
			int start = 0;
			while (start < digits.length() && digits.charAt(start) == '0') {
				start++;
			}
			return digits.substring(start);
		}

		boolean isInRange() {
			return this.scale <= MOST_DIGITS
					&& (this.digits.isEmpty() || this.digits.length() - this.scale <= MOST_DIGITS);
		}

		BigDecimal value() {
			if (this.digits.isEmpty()) {
				return BigDecimal.valueOf(0, (int) Math.max(this.scale, 0));
			}
			BigInteger unscaled = new BigInteger(this.digits);
			return plain(new BigDecimal(this.negative ? unscaled.negate() : unscaled, (int) this.scale));
		}

	}

}
