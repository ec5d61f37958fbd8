package io.github.dqlite4j.development;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.values.Distributions;
import org.jspecify.annotations.Nullable;

/**
 * The state of {@code dqlite_percentile}, which is no window function.
 */
final class Percentile implements SqlAggregate.State {

	private final List<Double> values = new ArrayList<>();

	private double fraction;

	@Override
	public void change(SqlAggregate arguments, int sign) throws SQLException {
		Object given = arguments.value(1);
		if (given == null) {
			return;
		}
		this.fraction = Distributions.fraction(given, this.values.isEmpty() ? null : this.fraction);
		Object value = arguments.value(0);
		if (value != null) {
			this.values.add(Distributions.toDouble(value));
		}
	}

	@Override
	public @Nullable Double answer() throws SQLException {
		double[] sorted = this.values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
		return (sorted.length > 0) ? Distributions.percentile(sorted, this.fraction) : null;
	}

}
