package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;

import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * The limit that a user has set for the size of all branches together.
 *
 * @param limit the limit in bytes
 */
public record Capacity(long limit) {

	/**
	 * A smaller copy is never refused, because it does not decide whether there is room.
	 */
	private static final long NEGLIGIBLE = 1L << 20;

	/**
	 * Return the limit that is set in a database. By default, there is none.
	 */
	public static Capacity of(Database database) throws SQLException {
		String value = (StoredFormat.of(database) < StoredFormat.CURRENT) ? null
				: database.value(String.class, "SELECT value FROM dolt_settings WHERE name = 'size_limit'");
		try {
			return new Capacity((value != null) ? SettingText.size(value) : Long.MAX_VALUE);
		}
		catch (IllegalArgumentException ex) {
			throw new SQLException(
					"The size_limit '" + value + "' in dolt_settings is invalid: set a size such as '2GB'",
					SqlState.INVALID_PARAMETER_VALUE, ex);
		}
	}

	/**
	 * Reject a copy of rows that would exceed the limit.
	 * @param what the name of the copy, for the message
	 * @param copy the size of the copy in bytes
	 * @param present the size of the existing data in bytes
	 */
	public void require(String what, long copy, long present) throws SQLException {
		if (copy >= NEGLIGIBLE && copy + present > this.limit) {
			throw new SQLException(what + " needs " + mebibytes(copy) + " MiB in addition to the existing "
					+ mebibytes(present) + " MiB, but all branches together are limited to " + mebibytes(this.limit)
					+ " MiB. If the nodes have the room, raise the limit: INSERT OR REPLACE INTO dolt_settings VALUES "
					+ "('size_limit', '" + 2 * mebibytes(copy + present)
					+ "MB'). Otherwise delete branches, delete old "
					+ "history with dolt_gc, or let a table leave the versions with dolt_rm('--cached', table)",
					SqlState.INSUFFICIENT_RESOURCES);
		}
	}

	private static long mebibytes(long bytes) {
		return bytes >> 20;
	}

}
