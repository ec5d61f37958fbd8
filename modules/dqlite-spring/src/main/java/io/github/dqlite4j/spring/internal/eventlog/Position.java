package io.github.dqlite4j.spring.internal.eventlog;

/**
 * A row of the log.
 *
 * @param id its rowid, which a restore may give to another row
 * @param token its random number
 */
record Position(long id, long token) {

	/**
	 * The position in a table that is empty or missing.
	 */
	static final Position START = new Position(0, 0);

}
