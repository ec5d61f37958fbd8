package io.github.dqlite4j.jdbc.sql;

/**
 * The kind of a statement, which determines how it is run.
 */
public enum StatementKind {

	/**
	 * Returns rows and does not write: SELECT, VALUES, EXPLAIN, WITH … SELECT.
	 */
	QUERY(true, false),

	/**
	 * An internal query of the schema. It runs in the current transaction but does not
	 * begin one.
	 */
	CATALOG_QUERY(true, false),

	/**
	 * Inserts rows.
	 */
	INSERT(false, true),

	/**
	 * Updates or deletes rows.
	 */
	UPDATE(false, true),

	/**
	 * Writes and returns rows: INSERT, UPDATE or DELETE … RETURNING.
	 */
	RETURNING(true, true),

	/**
	 * Changes the schema or the whole database: CREATE, ALTER, DROP, ANALYZE, REINDEX,
	 * VACUUM.
	 */
	DEFINITION(false, true),

	/**
	 * Creates, alters or drops a sequence. Implemented by the driver.
	 */
	SEQUENCE_DEFINITION(false, true),

	/**
	 * Takes or repeats a value of a sequence. Implemented by the driver.
	 */
	SEQUENCE_QUERY(true, false),

	/**
	 * A PRAGMA that returns rows.
	 */
	PRAGMA_QUERY(true, false),

	/**
	 * A PRAGMA that changes a setting of the connection.
	 */
	PRAGMA_SETTING(false, false),

	/**
	 * A PRAGMA that changes the database or the transaction.
	 */
	PRAGMA_WRITE(false, true),

	/**
	 * BEGIN.
	 */
	BEGIN(false, false),

	/**
	 * COMMIT or END.
	 */
	COMMIT(false, false),

	/**
	 * ROLLBACK of the whole transaction.
	 */
	ROLLBACK(false, false),

	/**
	 * SAVEPOINT, RELEASE or ROLLBACK TO.
	 */
	SAVEPOINT(false, false),

	/**
	 * ATTACH, DETACH or anything unknown.
	 */
	OTHER(false, true);

	private final boolean returnsRows;

	private final boolean writes;

	StatementKind(boolean returnsRows, boolean writes) {
		this.returnsRows = returnsRows;
		this.writes = writes;
	}

	/**
	 * Return whether a statement of this kind returns rows and must be sent as a query.
	 */
	public boolean returnsRows() {
		return this.returnsRows;
	}

	/**
	 * Return whether the rows of a statement of this kind come from the application's
	 * tables.
	 */
	public boolean readsTables() {
		return this == QUERY || this == RETURNING;
	}

	/**
	 * Return whether a statement of this kind needs the write lock.
	 */
	public boolean writes() {
		return this.writes;
	}

	/**
	 * Return whether a statement of this kind begins a transaction if auto-commit is off.
	 * Connection settings and schema queries do not: they need no lock, and some settings
	 * have no effect in a transaction.
	 */
	public boolean beginsTransaction() {
		return this != CATALOG_QUERY && this != PRAGMA_QUERY && this != PRAGMA_SETTING;
	}

	/**
	 * Return whether the engine returns a row count for a statement of this kind. For
	 * others it repeats that of an earlier one.
	 */
	public boolean countsRows() {
		return this == INSERT || this == UPDATE;
	}

}
