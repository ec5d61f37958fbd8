package io.github.dqlite4j.development;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Distributions;
import org.jspecify.annotations.Nullable;

/**
 * The state of {@code dqlite_sum}, {@code dqlite_avg} and the variances of decimals.
 */
final class DecimalSum implements SqlAggregate.State {

	private final Result result;

	private BigDecimal total = BigDecimal.ZERO;

	private BigDecimal squares = BigDecimal.ZERO;

	private long count;

	/**
	 * How many values have each scale. A result has the largest scale of those that are
	 * still in the window.
	 */
	private final TreeMap<Integer, Long> scales = new TreeMap<>();

	DecimalSum(Result result) {
		this.result = result;
	}

	@Override
	public void change(SqlAggregate arguments, int sign) throws SQLException {
		Object value = arguments.value(0);
		if (value != null) {
			change(Decimals.scaled(value, (arguments.count() > 1) ? arguments.integer(1) : 0), sign);
		}
	}

	private void change(BigDecimal value, long sign) throws SQLException {
		if (this.result == Result.VAR_POP || this.result == Result.VAR_SAMP) {
			BigDecimal square = Decimals.checked(value.pow(2));
			this.squares = (sign > 0) ? this.squares.add(square) : this.squares.subtract(square);
		}
		this.total = (sign > 0) ? this.total.add(value) : this.total.subtract(value);
		this.count += sign;
		this.scales.merge(value.scale(), sign, (before, change) -> (before + change != 0) ? before + change : null);
	}

	@Override
	public @Nullable BigDecimal answer() throws SQLException {
		if (this.count == 0) {
			return null;
		}
		BigDecimal sum = Decimals.checked(this.total.setScale(this.scales.lastKey()));
		return switch (this.result) {
			case SUM -> sum;
			case AVG -> Decimals.divide(sum, BigDecimal.valueOf(this.count));
			case VAR_POP, VAR_SAMP ->
				Distributions.variance(this.count, sum, this.squares, this.result == Result.VAR_SAMP);
		};
	}

	/**
	 * Return the result for decimals with commas between them.
	 */
	static @Nullable BigDecimal ofList(String list, Result result) throws SQLException {
		DecimalSum sum = new DecimalSum(result);
		for (String value : list.split(",", -1)) {
			sum.change(Decimals.of(value), 1);
		}
		return sum.answer();
	}

	/**
	 * The functions, by their names.
	 */
	enum Result {

		SUM, AVG, VAR_POP, VAR_SAMP

	}

}
