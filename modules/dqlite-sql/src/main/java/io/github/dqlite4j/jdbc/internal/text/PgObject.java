package io.github.dqlite4j.jdbc.internal.text;

import java.sql.SQLException;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@code PGobject}. It is read by reflection, because that class belongs
 * to PostgreSQL's driver, which only the application may have.
 *
 * @param type the name of its type; empty if it has none
 * @param value its text
 */
public record PgObject(String type, @Nullable String value) {

	/**
	 * Read an object, or return {@code null} if it is no {@code PGobject}.
	 */
	public static @Nullable PgObject of(Object given) throws SQLException {
		for (Class<?> type = given.getClass(); type != null; type = type.getSuperclass()) {
			if (type.getName().equals("org.postgresql.util.PGobject")) {
				return read(type, given);
			}
		}
		return null;
	}

	private static PgObject read(Class<?> type, Object given) throws SQLException {
		try {
			return new PgObject(Objects.toString(type.getMethod("getType").invoke(given), ""),
					(String) type.getMethod("getValue").invoke(given));
		}
		catch (ReflectiveOperationException ex) {
			throw new SQLException(
					"A " + given.getClass().getName() + " could not be read: call setType, or bind it as a string",
					SqlState.INVALID_PARAMETER_VALUE, ex);
		}
	}

}
