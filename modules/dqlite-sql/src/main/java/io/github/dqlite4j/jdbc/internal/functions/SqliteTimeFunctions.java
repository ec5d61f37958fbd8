package io.github.dqlite4j.jdbc.internal.functions;

import java.util.Set;

/**
 * SQLite's own functions for dates and times.
 */
public final class SqliteTimeFunctions {

	private static final Set<String> NAMES = Set.of("DATE", "TIME", "DATETIME", "STRFTIME", "JULIANDAY", "UNIXEPOCH",
			"TIMEDIFF");

	private SqliteTimeFunctions() {
	}

	/**
	 * Return whether a name in capitals is one of them.
	 */
	public static boolean has(String name) {
		return NAMES.contains(name);
	}

	/**
	 * Return whether a call reads an instant in UTC. PostgreSQL has {@code date(x)} too,
	 * so that gives the local date.
	 */
	public static boolean readsInUtc(String name, int arguments) {
		return has(name) && (!name.equals("DATE") || arguments > 1);
	}

}
