package io.github.dqlite4j.jdbc.internal.values;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * One of the {@link JavaFunctions}.
 *
 * @param name its name in SQL, which begins with {@code dqlite_}
 * @param arity the number of its arguments
 * @param required how many of the first arguments make the result NULL if they are
 * @param body what it does
 */
public record JavaFunction(String name, int arity, int required, Body body) {

	/**
	 * Create a function whose result is NULL if any argument is.
	 */
	public JavaFunction(String name, int arity, Body body) {
		this(name, arity, arity, body);
	}

	/**
	 * Call the function.
	 * @throws SQLTransientException if the body has failed although another call with
	 * these values might not
	 * @throws SQLException if it refuses the values
	 */
	public @Nullable Object call(@Nullable Object... values) throws SQLException {
		for (int i = 0; i < this.required; i++) {
			if (values[i] == null) {
				return null;
			}
		}
		try {
			return switch (this.body.call(new Arguments(values))) {
				case null -> null;
				case Long number -> number;
				case Double number -> number;
				case String text -> text;
				case byte[] bytes -> bytes;
				case Object other -> throw new IllegalStateException("It has returned a " + other.getClass());
			};
		}
		catch (StackOverflowError ex) {
			throw new SQLTransientException("A value is nested too deeply for " + this.name + ": give it fewer levels",
					SqlState.STATEMENT_TOO_COMPLEX);
		}
		catch (OutOfMemoryError ex) {
			throw new SQLTransientException("The heap of the node's JVM has no room for a value of " + this.name
					+ ": use smaller values, or give it a larger -Xmx", SqlState.PROGRAM_LIMIT_EXCEEDED);
		}
		catch (RuntimeException ex) {
			// its message could quote a value
			throw new SQLTransientException("The function " + this.name + " has failed with a "
					+ ex.getClass().getName() + ". Please report this as a bug", SqlState.INTERNAL_ERROR);
		}
	}

	/**
	 * Like {@link #call}, for the node, which knows nothing of JDBC.
	 * @return the result, or a {@link Failure}
	 */
	public @Nullable Object answer(@Nullable Object... values) {
		try {
			return call(values);
		}
		catch (SQLException ex) {
			return new Failure(message(ex), ex instanceof SQLTransientException);
		}
	}

	/**
	 * Return the error of a function as SQLite passes it on to the driver.
	 */
	public static String message(SQLException ex) {
		return "[" + ex.getSQLState() + "] " + ex.getMessage();
	}

	/**
	 * The error of a call.
	 *
	 * @param message its text, which begins with the SQLState in brackets
	 * @param isTransient whether another call with the same values might succeed
	 */
	public record Failure(String message, boolean isTransient) {
	}

	/**
	 * What a function does.
	 */
	@FunctionalInterface
	public interface Body {

		/**
		 * Return {@code null}, a {@code Long}, {@code Double}, {@code String} or
		 * {@code byte[]}.
		 * @throws SQLException with the SQLState and the message for the application
		 */
		@Nullable Object call(Arguments arguments) throws SQLException;

	}

	/**
	 * The arguments of a call. Any SQL can call a function, so each may have any type.
	 * They are converted here, because versions of SQLite do that differently.
	 */
	public static final class Arguments {

		private final @Nullable Object[] values;

		private Arguments(@Nullable Object[] values) {
			this.values = values;
		}

		/**
		 * Return a required argument: a {@code Long}, {@code Double}, {@code String} or
		 * {@code byte[]}.
		 */
		public Object value(int index) {
			return Objects.requireNonNull(this.values[index]);
		}

		/**
		 * Like {@link #value}, for an argument that may be NULL.
		 */
		public @Nullable Object valueOrNull(int index) {
			return this.values[index];
		}

		/**
		 * Return a required argument as a text. A number is spelled as in Java, and bytes
		 * are read as UTF-8.
		 */
		public String text(int index) {
			return (value(index) instanceof byte[] bytes) ? new String(bytes, StandardCharsets.UTF_8)
					: value(index).toString();
		}

		/**
		 * Like {@link #text}, for an argument that may be NULL.
		 */
		public @Nullable String textOrNull(int index) {
			return (this.values[index] != null) ? text(index) : null;
		}

		/**
		 * Return a required argument that the driver writes as an integer, such as a
		 * length. One that is too large becomes the nearest {@code int}.
		 */
		public int integer(int index) throws SQLException {
			if (value(index) instanceof Long number) {
				return Math.clamp(number, Integer.MIN_VALUE, Integer.MAX_VALUE);
			}
			throw Refusal.UNKNOWN_OPTION.of(value(index), null);
		}

	}

}
