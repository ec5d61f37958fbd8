package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

/**
 * A parameter of a translated statement.
 *
 * @param source the number of the application's parameter, or 0 if it needs none
 * @param conversion what derives the value, or {@code null} if it is passed on
 * @param key the name of a key column that it must not leave NULL
 */
record Slot(int source, @Nullable Conversion conversion, @Nullable String key) {

	@Nullable Object value(@Nullable Object[] arguments) throws SQLException {
		Object argument = (this.source == 0) ? ""
				: (this.source <= arguments.length) ? arguments[this.source - 1] : null;
		if (argument == null) {
			if (this.key != null) {
				throw Assignments.nullInKey(this.key);
			}
			return null;
		}
		return (this.conversion != null) ? this.conversion.apply(argument) : TypedText.plain(argument);
	}

	/**
	 * Derives what the engine gets from the value of a parameter or literal.
	 */
	@FunctionalInterface
	interface Conversion {

		/**
		 * Convert a value.
		 * @param value a value of the engine or a {@link TypedText}
		 */
		@Nullable Object apply(Object value) throws SQLException;

	}

}
