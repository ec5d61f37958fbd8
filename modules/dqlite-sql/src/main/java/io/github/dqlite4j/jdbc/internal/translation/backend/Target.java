package io.github.dqlite4j.jdbc.internal.translation.backend;

/**
 * What SQL is translated for: a statement on the bundled engine, a statement on another
 * engine, or a part of the schema. For example, {@code lower(name)} becomes
 * {@code dqlite_lower(name)} only in the first, because any SQLite must be able to read
 * the schema.
 *
 * @param use where the SQL runs
 * @param keepsSqliteRules whether a trigger or index gets neither PostgreSQL's rules nor
 * guards. That is for SQL that must have the bytes of a stored view or index
 * @param unicodeOrder whether the {@code TextOrder} applies; never for a part of the
 * schema
 * @param rowLocks whether locks name their rows and keys; only for a statement
 * @param hasForms whether the leader has the {@code JavaFunctions}, and runs our
 * functions from a schema
 */
public record Target(Use use, boolean keepsSqliteRules, boolean unicodeOrder, boolean rowLocks, boolean hasForms) {

	/**
	 * Create a target that sorts texts by code point.
	 */
	public Target(Use use) {
		this(use, false, false, false, false);
	}

	/**
	 * Return the target of a connection's statements.
	 * @param bundledEngine whether its node has the {@code dqlite_} functions
	 */
	public static Target ofStatements(boolean bundledEngine) {
		return new Target(bundledEngine ? Use.STATEMENT : Use.OTHER_ENGINE);
	}

	/**
	 * Return this target for SQL that {@linkplain #keepsSqliteRules keeps the rules of
	 * SQLite}.
	 */
	public Target withSqliteRules() {
		return new Target(this.use, true, this.unicodeOrder, this.rowLocks, this.hasForms);
	}

	/**
	 * Return this target with a value of the option {@code unicodeOrder}.
	 */
	public Target withUnicodeOrder(boolean option) {
		return new Target(this.use, this.keepsSqliteRules, option, this.rowLocks, this.hasForms);
	}

	/**
	 * Return this target for a connection with or without row locks.
	 */
	public Target withRowLocks(boolean offered) {
		return new Target(this.use, this.keepsSqliteRules, this.unicodeOrder, offered, this.hasForms);
	}

	/**
	 * Return this target for a leader that {@linkplain #hasForms has forms} or not.
	 */
	public Target withForms(boolean offered) {
		return new Target(this.use, this.keepsSqliteRules, this.unicodeOrder, this.rowLocks, offered);
	}

	/**
	 * Return whether the SQL is a part of DDL. Its text must then depend neither on
	 * parameters nor on what rows may hold.
	 */
	public boolean isDefinition() {
		return this.use != Use.STATEMENT && this.use != Use.OTHER_ENGINE;
	}

	/**
	 * Return whether PostgreSQL's rules apply to all expressions. In a table or index,
	 * {@code StoredSql} decides that for each one.
	 */
	public boolean hasPostgresRules() {
		return isQueryOrWrite() || this.use == Use.LITERAL_DEFAULT;
	}

	/**
	 * Return whether the engine calculates this stored SQL when a row is written.
	 */
	public boolean runsOnWrites() {
		return this.use == Use.TABLE || this.use == Use.SQLITE_TABLE || this.use == Use.TRIGGER;
	}

	/**
	 * Return whether this is a query or write of the application, or of a trigger.
	 */
	public boolean isQueryOrWrite() {
		return !isDefinition() || isTrigger();
	}

	/**
	 * Return whether stored SQL should refuse a row for which plain SQLite has no right
	 * answer.
	 */
	public boolean failsClosed() {
		return runsOnWrites() && !this.keepsSqliteRules;
	}

	/**
	 * Return whether stored SQL may decide which rows a table accepts: that which
	 * {@link #failsClosed}, and a new index.
	 */
	public boolean decidesOnRows() {
		return failsClosed() || this.use == Use.INDEX && !this.keepsSqliteRules;
	}

	/**
	 * Return whether this is a CHECK or a generated column, which can have no subquery.
	 */
	public boolean isInTable() {
		return this.use == Use.TABLE || this.use == Use.SQLITE_TABLE;
	}

	public boolean isTrigger() {
		return this.use == Use.TRIGGER && !this.keepsSqliteRules;
	}

	/**
	 * Return whether the schema keeps a full translation.
	 */
	public boolean isStored() {
		return switch (this.use) {
			case VIEW, DEFAULT, TRIGGER, TABLE, INDEX -> true;
			default -> false;
		};
	}

	/**
	 * Where translated SQL runs.
	 */
	public enum Use {

		/** A query or write on the bundled engine. */
		STATEMENT,

		/** A query or write on a node that has only the functions of SQLite. */
		OTHER_ENGINE,

		VIEW, INDEX, TRIGGER,

		/** A CHECK or a generated column. */
		TABLE,

		/**
		 * A CHECK or a generated column in the dialect of SQLite. Only its decimals and
		 * literals are translated.
		 */
		SQLITE_TABLE,

		/** A calculated default as the schema keeps it for other programs. */
		DEFAULT,

		/** A calculated default as the driver will add it to each INSERT. */
		INSERTED_DEFAULT,

		/** A literal default, which is converted like a value that is inserted. */
		LITERAL_DEFAULT

	}

}
