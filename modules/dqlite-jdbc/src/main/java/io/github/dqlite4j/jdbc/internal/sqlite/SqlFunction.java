package io.github.dqlite4j.jdbc.internal.sqlite;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.core.Codes;

import io.github.dqlite4j.jdbc.internal.values.JavaFunction;

/**
 * One of our functions in SQLite. Its body gets and returns plain values, and an error
 * gets its SQLState in front of its message.
 */
public final class SqlFunction extends Function {

	private final int required;

	private final Body body;

	/**
	 * Create a function.
	 * @param required how many of the first arguments make the result NULL if they are
	 * @param body what it does
	 */
	public SqlFunction(int required, Body body) {
		this.required = required;
		this.body = body;
	}

	@Override
	protected void xFunc() throws SQLException {
		for (int i = 0; i < this.required; i++) {
			if (value_type(i) == Codes.SQLITE_NULL) {
				result();
				return;
			}
		}
		try {
			answer(this.body.call(this));
		}
		catch (SQLException ex) {
			error(JavaFunction.message(ex));
		}
	}

	private void answer(@Nullable Object value) throws SQLException {
		if (value instanceof Long number) {
			result(number.longValue());
		}
		else if (value instanceof Double number) {
			result(number.doubleValue());
		}
		else if (value instanceof BigDecimal number) {
			result(number.toPlainString());
		}
		else if (value instanceof String text) {
			result(text);
		}
		else if (value instanceof byte[] bytes) {
			result(bytes);
		}
		else {
			result();
		}
	}

	/**
	 * Return an argument that is not NULL, with the type that SQLite gives it.
	 */
	public Object value(int index) throws SQLException {
		return switch (value_type(index)) {
			case Codes.SQLITE_INTEGER -> value_long(index);
			case Codes.SQLITE_FLOAT -> value_double(index);
			case Codes.SQLITE_TEXT -> text(index);
			default -> Objects.requireNonNullElse(value_blob(index), new byte[0]);
		};
	}

	@Nullable Object valueOrNull(int index) throws SQLException {
		return (value_type(index) != Codes.SQLITE_NULL) ? value(index) : null;
	}

	@Nullable Object[] values(int count) throws SQLException {
		@Nullable Object[] values = new Object[count];
		for (int i = 0; i < count; i++) {
			values[i] = valueOrNull(i);
		}
		return values;
	}

	long bigint(int index) throws SQLException {
		return value_long(index);
	}

	/**
	 * Return an argument as SQLite writes it, or an empty text for NULL.
	 */
	public String text(int index) throws SQLException {
		return Objects.requireNonNullElse(value_text(index), "");
	}

	@Nullable String name(int index) throws SQLException {
		return (value_type(index) != Codes.SQLITE_NULL) ? text(index) : null;
	}

	/**
	 * Return an argument as the {@link #nearestInt}.
	 */
	public int integer(int index) throws SQLException {
		return nearestInt(value_long(index));
	}

	/**
	 * Return a number, or the limit of an {@code int} that it exceeds.
	 */
	public static int nearestInt(long number) {
		return (int) Math.max(Integer.MIN_VALUE, Math.min(number, Integer.MAX_VALUE));
	}

	/**
	 * What a function does.
	 */
	public interface Body {

		/**
		 * Return the answer, or {@code null} for NULL.
		 */
		@Nullable Object call(SqlFunction arguments) throws SQLException;

	}

}
