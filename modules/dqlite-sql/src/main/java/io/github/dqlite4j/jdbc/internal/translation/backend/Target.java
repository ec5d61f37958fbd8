package io.github.dqlite4j.jdbc.internal.translation.backend;

/**
 * What SQL is translated for. A statement runs on the bundled engine or on another one:
 * {@code lower(name)} becomes {@code dqlite_lower(name)} only on the first. An expression
 * that the schema keeps has the target of statements, and names its {@link Part}. The
 * other uses are for plain SQL that any SQLite must be able to run.
 *
 * @param use where the SQL runs
 * @param unicodeOrder whether columns without a collation are sorted alphabetically too;
 * never for a part of the schema
 * @param rowLocks whether locks name their rows and keys; only for a statement
 * @param hasForms whether the leader has the {@code JavaFunctions}, and runs our
 * functions from a schema. For a definition, whether every member does
 * @param part the part of the schema that keeps the SQL, if it has the rules of a
 * statement
 */
public record Target(Use use, boolean unicodeOrder, boolean rowLocks, boolean hasForms, Part part) {

	/**
	 * Create a target that sorts texts by code point.
	 */
	public Target(Use use) {
		this(use, false, false, false, Part.NONE);
	}

	/**
	 * Return the target of a connection's statements.
	 * @param bundledEngine whether its node has the {@code dqlite_} functions
	 */
	public static Target ofStatements(boolean bundledEngine) {
		return new Target(bundledEngine ? Use.STATEMENT : Use.OTHER_ENGINE);
	}

	/**
	 * Return this target with a value of the option {@code unicodeOrder}.
	 */
	public Target withUnicodeOrder(boolean option) {
		return new Target(this.use, option, this.rowLocks, this.hasForms, this.part);
	}

	/**
	 * Return this target for a connection with or without row locks.
	 */
	public Target withRowLocks(boolean offered) {
		return new Target(this.use, this.unicodeOrder, offered, this.hasForms, this.part);
	}

	/**
	 * Return this target for a leader that {@linkplain #hasForms has forms} or not.
	 */
	public Target withForms(boolean offered) {
		return new Target(this.use, this.unicodeOrder, this.rowLocks, offered, this.part);
	}

	/**
	 * Return this target of statements for an expression that the schema keeps. No option
	 * of a connection applies there, and a leader of an earlier release gets the same
	 * SQL, which is refused if it needs a newer one.
	 */
	public Target in(Part holder) {
		return new Target(this.use, false, false, this.use == Use.STATEMENT, holder);
	}

	/**
	 * Return whether the SQL is for the schema, by any rules. It then has no conditions
	 * for indexes, and looks for no old spellings.
	 */
	public boolean isInSchema() {
		return this.part != Part.NONE || isDefinition();
	}

	/**
	 * Return whether the SQL does not have the rules of statements. Its text must then
	 * depend neither on parameters nor on what rows may hold, and keep its bytes.
	 */
	public boolean isDefinition() {
		return this.use != Use.STATEMENT && this.use != Use.OTHER_ENGINE;
	}

	/**
	 * Return whether PostgreSQL's rules apply to all expressions.
	 */
	public boolean hasPostgresRules() {
		return !isDefinition() || this.use == Use.LITERAL_DEFAULT;
	}

	/**
	 * Return whether this is a part of the schema on another engine. It refuses a row for
	 * which plain SQLite has no right answer.
	 */
	public boolean failsClosed() {
		return this.use == Use.OTHER_ENGINE && this.part != Part.NONE;
	}

	/**
	 * Return whether plain SQL may decide which rows a table accepts.
	 */
	public boolean decidesOnRows() {
		return failsClosed() || this.use == Use.INDEX;
	}

	/**
	 * Return whether this is an expression on one row, which can have no subquery.
	 */
	public boolean isInTable() {
		return this.part != Part.NONE && this.part != Part.TRIGGER;
	}

	public boolean isTrigger() {
		return this.part == Part.TRIGGER;
	}

	/**
	 * Return whether the schema keeps a full translation.
	 */
	public boolean isStored() {
		return switch (this.use) {
			case VIEW, DEFAULT, TRIGGER, INDEX, OLD_INDEX -> true;
			default -> this.part != Part.NONE;
		};
	}

	/**
	 * The part of the schema that keeps an expression.
	 */
	public enum Part {

		/** None: it is in a statement. */
		NONE,

		CHECK, GENERATED_COLUMN, DEFAULT, INDEX, TRIGGER;

		/**
		 * Return whether its result is stored, so that it can use neither the clock nor
		 * the zone of a session.
		 */
		public boolean dependsOnlyOnRow() {
			return this == GENERATED_COLUMN || this == INDEX;
		}

	}

	/**
	 * Where translated SQL runs.
	 */
	public enum Use {

		/** A query or write on the bundled engine. */
		STATEMENT,

		/** A query or write on a node that has only the functions of SQLite. */
		OTHER_ENGINE,

		/** The query that a view keeps for other programs. */
		VIEW,

		/** An index that must do without our functions. */
		INDEX,

		/** The same for a query that looks for such an index, and needs no guards. */
		OLD_INDEX,

		/**
		 * The query of a view that is written through triggers, or a trigger in verbatim
		 * SQL. Only its wide decimals are translated.
		 */
		TRIGGER,

		/** A calculated default as the schema keeps it for other programs. */
		DEFAULT,

		/** A calculated default as the driver will add it to each INSERT. */
		INSERTED_DEFAULT,

		/** A literal default, which is converted like a value that is inserted. */
		LITERAL_DEFAULT

	}

}
