package io.github.dqlite4j.jdbc.internal.values;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Variances and percentiles with the digits of PostgreSQL. The result is {@code null} if
 * there are too few values.
 */
public final class Distributions {

	private static final Refusal BAD_FRACTION = new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
			"is not between 0 and 1: write the 95th percentile as 0.95");

	private static final Refusal OTHER_FRACTION = new Refusal(SqlState.INVALID_PARAMETER_VALUE,
			"is a second fraction for one percentile: use the same for all rows");

	private Distributions() {
	}

	/**
	 * Return the variance of decimals, in which only the division rounds.
	 */
	public static @Nullable BigDecimal variance(long count, BigDecimal sum, BigDecimal squares, boolean sample)
			throws SQLException {
		long degrees = sample ? count - 1 : count;
		if (degrees <= 0) {
			return null;
		}
		BigDecimal n = BigDecimal.valueOf(count);
		BigDecimal spread = n.multiply(squares).setScale(2 * sum.scale(), RoundingMode.DOWN).subtract(sum.pow(2));
		return (spread.signum() == 0) ? BigDecimal.ZERO
				: Decimals.divide(spread, n.multiply(BigDecimal.valueOf(degrees)));
	}

	/**
	 * Return the double that is nearest to a number or a numeric text.
	 */
	public static double toDouble(Object value) throws SQLException {
		return (value instanceof Number number) ? number.doubleValue() : Decimals.nearest(Decimals.of(value));
	}

	/**
	 * Return the fraction of a percentile.
	 * @param earlier that of the earlier values, if there are any
	 */
	public static double fraction(Object value, @Nullable Double earlier) throws SQLException {
		double fraction = toDouble(value);
		if (fraction < 0 || fraction > 1) {
			throw BAD_FRACTION.of(value, null);
		}
		if (earlier != null && earlier != fraction) {
			throw OTHER_FRACTION.of(value, null);
		}
		return fraction;
	}

	/**
	 * Interpolate between the two values around a fraction of at least one value.
	 */
	public static double percentile(double[] sorted, double fraction) throws SQLException {
		double position = fraction * (sorted.length - 1);
		int index = (int) position;
		double result = sorted[index];
		if (position > index) {
			result += (position - index) * (sorted[index + 1] - result);
		}
		if (Double.isNaN(result)) {
			throw outOfRange();
		}
		return result;
	}

	private static SQLException outOfRange() {
		return SqlErrors.data(
				"A variance or percentile is out of range for a double: leave out infinite and huge values",
				SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
	}

	/**
	 * Adds up doubles for their variance, by the method of Youngs and Cramer.
	 */
	public static final class Moments {

		private double count;

		private double sum;

		private double squaredDeviations;

		/**
		 * Include a value.
		 */
		public void add(double value) {
			double earlier = this.count++;
			this.sum += value;
			if (earlier > 0) {
				double distance = value * this.count - this.sum;
				this.squaredDeviations += distance * distance / (this.count * earlier);
			}
		}

		/**
		 * Return the variance, or {@code null} if there are too few values.
		 */
		public @Nullable Double variance(boolean sample) throws SQLException {
			if (!Double.isFinite(this.sum) || !Double.isFinite(this.squaredDeviations)) {
				throw outOfRange();
			}
			double degrees = sample ? this.count - 1 : this.count;
			return (degrees > 0) ? this.squaredDeviations / degrees : null;
		}

	}

}
