package io.github.dqlite4j.development;

import java.math.BigDecimal;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.values.Decimals;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/**
 * The aggregate and window functions {@code dqlite_sum} and {@code dqlite_avg}. SQLite's
 * JDBC driver clones the registered instance for each group.
 */
final class DecimalSum extends Function.Window {

	private final boolean average;

	private BigDecimal total = BigDecimal.ZERO;

	private long count;

	/**
	 * How many values have each scale. A result has the largest scale of those that are
	 * still in the window.
	 */
	private TreeMap<Integer, Long> scales = new TreeMap<>();

	DecimalSum(boolean average) {
		this.average = average;
	}

	@Override
	public Object clone() throws CloneNotSupportedException {
		DecimalSum copy = (DecimalSum) super.clone();
		copy.scales = new TreeMap<>();
		return copy;
	}

	@Override
	protected void xStep() throws SQLException {
		change(1);
	}

	@Override
	protected void xInverse() throws SQLException {
		change(-1);
	}

	private void change(long sign) throws SQLException {
		if (value_type(0) == Codes.SQLITE_NULL) {
			return;
		}
		try {
			BigDecimal value = Decimals.scaled(value(), (args() > 1) ? SqlFunction.nearestInt(value_long(1)) : 0);
			this.total = (sign > 0) ? this.total.add(value) : this.total.subtract(value);
			this.count += sign;
			this.scales.merge(value.scale(), sign, (before, change) -> (before + change != 0) ? before + change : null);
		}
		catch (SQLDataException ex) {
			error(SqlFunction.message(ex));
		}
	}

	private Object value() throws SQLException {
		return switch (value_type(0)) {
			case Codes.SQLITE_INTEGER -> value_long(0);
			case Codes.SQLITE_FLOAT -> value_double(0);
			case Codes.SQLITE_TEXT -> Objects.requireNonNullElse(value_text(0), "");
			default -> Objects.requireNonNullElse(value_blob(0), new byte[0]);
		};
	}

	@Override
	protected void xValue() throws SQLException {
		if (this.count == 0) {
			result();
			return;
		}
		try {
			result(answer(this.total.setScale(this.scales.lastKey()), this.count, this.average).toPlainString());
		}
		catch (SQLDataException ex) {
			error(SqlFunction.message(ex));
		}
	}

	/**
	 * Return the sum or the average of decimals with commas between them.
	 */
	static BigDecimal ofList(String list, boolean average) throws SQLException {
		String[] values = list.split(",", -1);
		BigDecimal total = BigDecimal.ZERO;
		for (String value : values) {
			total = total.add(Decimals.of(value));
		}
		return answer(total, values.length, average);
	}

	private static BigDecimal answer(BigDecimal total, long count, boolean average) throws SQLException {
		BigDecimal sum = Decimals.checked(total);
		return average ? Decimals.divide(sum, BigDecimal.valueOf(count)) : sum;
	}

	@Override
	protected void xFinal() throws SQLException {
		xValue();
	}

}
