package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;

/**
 * Limits the size of all branches, because every node keeps them in memory.
 */
public final class Capacity {

	private static final long LIMIT = 450L * 1024 * 1024;

	private Capacity() {
	}

	/**
	 * Reject a copy of rows that would exceed the limit.
	 * @param what the name of the copy, for the message
	 * @param copy the size of the copy in bytes
	 * @param present the size of the existing data in bytes
	 */
	public static void require(String what, long copy, long present) throws SQLException {
		if (copy + present > LIMIT) {
			throw new SQLException(what + " needs " + mebibytes(copy) + " MiB in addition to the existing "
					+ mebibytes(present) + " MiB, but all branches together are limited to " + mebibytes(LIMIT)
					+ " MiB: delete branches, or delete old history with dolt_gc", "53000");
		}
	}

	private static long mebibytes(long bytes) {
		return bytes >> 20;
	}

}
