package io.github.dqlite4j.client.internal;

/**
 * The table in which the starter stores events for all instances, in the format "events
 * 1". Its {@code rowid} is the order of commits, and its {@code token} is a random number
 * that tells a row from the one that has the same {@code rowid} after a restore.
 */
public final class EventTable {

	/**
	 * The name. With this prefix, the versions of every release leave the table alone.
	 */
	public static final String NAME = "vc_dqlite_event";

	/**
	 * Creates the table. It has no key, so nothing reserves or keeps a position.
	 */
	public static final String CREATE = "CREATE TABLE IF NOT EXISTS main." + NAME
			+ " (token INTEGER NOT NULL, origin INTEGER NOT NULL, type TEXT NOT NULL, payload TEXT NOT NULL)";

	/**
	 * Appends a row.
	 */
	public static final String INSERT = "INSERT INTO main." + NAME
			+ " (token, origin, type, payload) VALUES (?, ?, ?, ?)";

	/**
	 * Deletes all rows, which tells each instance that the data was replaced.
	 */
	public static final String CLEAR = "DELETE FROM main." + NAME;

	/**
	 * Makes room in a full database. The newest row always stays.
	 */
	public static final String DELETE_OLDER_HALF = CLEAR
			+ " WHERE rowid < (SELECT (min(rowid) + max(rowid)) / 2 FROM main." + NAME + ")";

	/**
	 * The type of the row that a merge, reset, revert or conversion appends, which clears
	 * all caches.
	 */
	public static final String DATA_REWRITTEN = "rewritten";

	private EventTable() {
	}

}
