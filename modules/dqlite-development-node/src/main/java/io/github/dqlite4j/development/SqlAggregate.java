package io.github.dqlite4j.development;

import java.math.BigDecimal;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.core.Codes;

import io.github.dqlite4j.jdbc.internal.sqlite.SqlFunction;
import io.github.dqlite4j.jdbc.internal.values.JavaFunction;

/**
 * An aggregate and window function among the {@link SqlFunctions}. SQLite's JDBC driver
 * clones the registered instance for each group.
 */
final class SqlAggregate extends Function.Window {

	private final Supplier<State> start;

	private State state;

	SqlAggregate(Supplier<State> start) {
		this.start = start;
		this.state = start.get();
	}

	@Override
	public Object clone() throws CloneNotSupportedException {
		SqlAggregate copy = (SqlAggregate) super.clone();
		copy.state = this.start.get();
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

	private void change(int sign) throws SQLException {
		try {
			this.state.change(this, sign);
		}
		catch (SQLDataException ex) {
			error(JavaFunction.message(ex));
		}
	}

	int count() throws SQLException {
		return args();
	}

	@Nullable Object value(int index) throws SQLException {
		return switch (value_type(index)) {
			case Codes.SQLITE_NULL -> null;
			case Codes.SQLITE_INTEGER -> value_long(index);
			case Codes.SQLITE_FLOAT -> value_double(index);
			case Codes.SQLITE_TEXT -> Objects.requireNonNullElse(value_text(index), "");
			default -> Objects.requireNonNullElse(value_blob(index), new byte[0]);
		};
	}

	int integer(int index) throws SQLException {
		return SqlFunction.nearestInt(value_long(index));
	}

	@Override
	protected void xValue() throws SQLException {
		try {
			Number answer = this.state.answer();
			if (answer instanceof BigDecimal decimal) {
				result(decimal.toPlainString());
			}
			else if (answer != null) {
				result(answer.doubleValue());
			}
			else {
				result();
			}
		}
		catch (SQLDataException ex) {
			error(JavaFunction.message(ex));
		}
	}

	@Override
	protected void xFinal() throws SQLException {
		xValue();
	}

	/**
	 * What a function keeps of the rows of one group or frame.
	 */
	interface State {

		/**
		 * Add a row for the sign 1, or remove the oldest one for -1.
		 */
		void change(SqlAggregate arguments, int sign) throws SQLException;

		@Nullable Number answer() throws SQLException;

	}

}
