package io.github.dqlite4j.development;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.values.Distributions;
import org.jspecify.annotations.Nullable;

/**
 * The state of a variance of doubles. A value can't be taken out of rounded sums. So a
 * window keeps its values, and adds them up again after one has left.
 */
final class DoubleVariance implements SqlAggregate.State {

	private final boolean sample;

	private final Deque<Double> frame = new ArrayDeque<>();

	private Distributions.Moments moments = new Distributions.Moments();

	private boolean stale;

	DoubleVariance(boolean sample) {
		this.sample = sample;
	}

	@Override
	public void change(SqlAggregate arguments, int sign) throws SQLException {
		Object value = arguments.value(0);
		if (value != null && sign < 0) {
			this.frame.poll();
			this.stale = true;
		}
		else if (value != null) {
			double number = Distributions.toDouble(value);
			this.moments.add(number);
			if (arguments.count() > 1) {
				this.frame.add(number);
			}
		}
	}

	@Override
	public @Nullable Double answer() throws SQLException {
		if (this.stale) {
			this.moments = new Distributions.Moments();
			this.frame.forEach(this.moments::add);
			this.stale = false;
		}
		return this.moments.variance(this.sample);
	}

	/**
	 * Return the variance of doubles with commas between them.
	 */
	static @Nullable Double ofList(String list, boolean sample) throws SQLException {
		Distributions.Moments moments = new Distributions.Moments();
		Stream.of(list.split(",")).mapToDouble(Double::parseDouble).forEach(moments::add);
		return moments.variance(sample);
	}

}
