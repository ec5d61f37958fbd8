package io.github.dqlite4j.jdbc.internal.values;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * Rounds and prints {@code real} and {@code double precision} as PostgreSQL does. The
 * engine has only doubles, so a {@code real} is the double that equals its float.
 * <p>
 * An index may store these texts, so they are calculated exactly. Java's own have changed
 * between its versions, and differ from PostgreSQL's for a value such as 1e23.
 */
public final class Floats {

	/** The digits of a decimal that survive a float. */
	private static final int REAL_DIGITS = 6;

	private static final int SMALLEST_PLAIN_EXPONENT = -4;

	/** With so many digits, a parser that errs in the last ones finds the same double. */
	private static final MathContext LITERAL = new MathContext(19);

	private static final Refusal NO_REAL = new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
			"is out of range for a real: use the type double precision");

	private Floats() {
	}

	/**
	 * Return the nearest float as a double.
	 * @param name what to name in the error if there is none, or {@code null} to return
	 * such a value unchanged
	 */
	public static Object real(Object value, @Nullable String name) throws SQLException {
		Object result = switch (value) {
			case Long whole -> (double) whole.floatValue();
			case Double number -> inRange(number.floatValue(), number == 0 || number.isInfinite());
			// by way of a double, it would be rounded twice
			case String text when Decimals.isNumeric(text) -> inRange(Float.parseFloat(text.strip()),
					Decimals.parse(text) instanceof BigDecimal number && number.signum() == 0);
			default -> Decimals.NOT_A_NUMBER;
		};
		return Refusal.unless(result, value, name);
	}

	private static Object inRange(float rounded, boolean isExact) {
		return (isExact || rounded != 0 && Float.isFinite(rounded)) ? (Object) (double) rounded : NO_REAL;
	}

	/**
	 * Return the digits with which any SQLite reads a finite double exactly.
	 */
	public static String literal(double value) {
		String digits = new BigDecimal(value).round(LITERAL).toString();
		return digits.contains(".") ? digits : digits.replaceFirst("E|$", ".0$0");
	}

	/**
	 * Return the decimal that a {@code real} becomes, as a double. It has six digits.
	 */
	public static Object decimal(Object value) {
		return (value instanceof Double real && Double.isFinite(real)) ? (Object) Decimals
			.nearest(new BigDecimal(real).round(new MathContext(REAL_DIGITS, RoundingMode.HALF_EVEN))) : value;
	}

	/**
	 * Like {@link #text(double, boolean)}. What is no number stays as it is.
	 */
	static Object textIfNumber(Object value, boolean isReal) {
		return (value instanceof Number number) ? text(number.doubleValue(), isReal) : value;
	}

	/**
	 * Return the fewest digits that give the same number: {@code 1}, {@code 0.0001} or
	 * {@code 1e+20}.
	 * @param isReal whether they only have to give the same float
	 */
	public static String text(double given, boolean isReal) {
		double value = isReal ? (float) given : given;
		if (!Double.isFinite(value) || value == 0) {
			return Double.toString(value).replace(".0", "");
		}
		BigDecimal number = shortest(Math.abs(value), isReal).stripTrailingZeros();
		int exponent = number.precision() - number.scale() - 1;
		String sign = (value < 0) ? "-" : "";
		if (exponent >= SMALLEST_PLAIN_EXPONENT && exponent < (isReal ? REAL_DIGITS : Decimals.DOUBLE_DIGITS)) {
			return sign + number.toPlainString();
		}
		return sign + number.scaleByPowerOfTen(-exponent).toPlainString() + ((exponent < 0) ? "e-" : "e+")
				+ ((Math.abs(exponent) < 10) ? "0" : "") + Math.abs(exponent);
	}

	/**
	 * Return the shortest decimal that is nearer to a positive value than to its
	 * neighbours. Below a power of two the gap is half as wide, so the decimal above may
	 * fit where the nearer one below does not.
	 */
	private static BigDecimal shortest(double value, boolean isReal) {
		BigDecimal exact = new BigDecimal(value);
		BigDecimal below = new BigDecimal(value - (isReal ? Math.nextDown((float) value) : Math.nextDown(value)));
		BigDecimal above = new BigDecimal(isReal ? Math.ulp((float) value) : Math.ulp(value));
		boolean isNormal = value >= (isReal ? Float.MIN_NORMAL : Double.MIN_NORMAL);
		// a normal value with fewer digits only gets zeros at its end
		int digits = !isNormal ? 1 : isReal ? REAL_DIGITS : Decimals.DOUBLE_DIGITS;
		for (;; digits++) {
			for (RoundingMode mode : new RoundingMode[] { RoundingMode.HALF_EVEN, RoundingMode.UP }) {
				BigDecimal rounded = exact.round(new MathContext(digits, mode));
				BigDecimal error = rounded.subtract(exact);
				if (error.abs().multiply(BigDecimal.TWO).compareTo((error.signum() < 0) ? below : above) < 0) {
					return rounded;
				}
			}
		}
	}

}
