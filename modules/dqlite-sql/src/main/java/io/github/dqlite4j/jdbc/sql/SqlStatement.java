package io.github.dqlite4j.jdbc.sql;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A parsed statement.
 *
 * @param sql the SQL text without surrounding whitespace, comments and semicolon
 * @param kind the kind of the statement
 * @param words its first keywords in upper case, for {@link StatementGuard}
 * @param pragma the PRAGMA, or {@code null} if it is another statement
 * @param parameterCount the number of parameters
 * @param traits other properties
 * @param lockTimeout how long a query waits for the write lock, or {@code null} for the
 * busy timeout
 * @param qualified the text with its schemas, if they were removed from its names
 */
public record SqlStatement(String sql, StatementKind kind, List<String> words, @Nullable Pragma pragma,
		int parameterCount, Set<Trait> traits, @Nullable Duration lockTimeout, @Nullable String qualified) {

	/**
	 * The beginning of a statement that creates a temporary table for one transaction.
	 * Its creator empties it before the commit, and creates it again if it is missing.
	 */
	public static final String CREATE_SCRATCH_TABLE = "create /* scratch */ temporary table if not exists";

	private static final Pattern ON = Pattern.compile("[=(\\s\"'](on|yes|true|1)[\"']?\\s*\\)?$",
			Pattern.CASE_INSENSITIVE);

	private static final Pattern MILLISECONDS = Pattern.compile("[=(]\\s*(\\d{1,9})\\s*\\)?$");

	public SqlStatement(String sql, StatementKind kind, List<String> words, @Nullable Pragma pragma, int parameterCount,
			Set<Trait> traits) {
		this(sql, kind, words, pragma, parameterCount, traits, null);
	}

	public SqlStatement(String sql, StatementKind kind, List<String> words, @Nullable Pragma pragma, int parameterCount,
			Set<Trait> traits, @Nullable Duration lockTimeout) {
		this(sql, kind, words, pragma, parameterCount, traits, lockTimeout, null);
	}

	/**
	 * Return this statement with a text that lacks its schemas.
	 */
	public SqlStatement unqualified(String text) {
		SqlStatement plain = SqlParser.parse(text).get(0);
		return new SqlStatement(text, plain.kind, plain.words, this.pragma, this.parameterCount, this.traits,
				this.lockTimeout, this.sql);
	}

	/**
	 * Return an internal query of the driver.
	 * @param sql the query
	 * @param parameterCount the number of parameters
	 * @return the statement
	 */
	public static SqlStatement ofCatalog(String sql, int parameterCount) {
		return new SqlStatement(sql, StatementKind.CATALOG_QUERY, List.of(), null, parameterCount, Set.of());
	}

	/**
	 * A property that affects how a statement is run.
	 */
	public enum Trait {

		/**
		 * Has a clause that rolls back the whole transaction on failure.
		 */
		MAY_ROLL_BACK,

		/**
		 * Has a {@code *} for result columns, whose names depend on the schema.
		 */
		STAR,

		/**
		 * Has a name with a dot that is not obviously a column.
		 */
		MAY_HAVE_SCHEMA,

		/**
		 * Uses a function with information about earlier writes of the connection, such
		 * as {@code changes()}.
		 */
		ASKS_CONNECTION,

		/**
		 * Has a clause such as {@code FOR UPDATE}. Its text only keeps that until it is
		 * translated, and only if it may lock rows.
		 */
		LOCKS_ROWS,

		/**
		 * Has {@code NOWAIT} or {@code SKIP LOCKED}.
		 */
		ASKS_NOT_TO_WAIT,

		/**
		 * Calls {@code pg_advisory_xact_lock} or its like. Such a statement also has
		 * {@link #LOCKS_ROWS}.
		 */
		ADVISORY_LOCK,

		/**
		 * Has an INSERT, UPDATE or DELETE as a table of its WITH, which the driver runs
		 * in steps.
		 */
		WRITES_INSIDE_WITH,

		/**
		 * Calls {@code optimize()}, the only function that writes (to an FTS4 index).
		 */
		OPTIMIZES,

		/**
		 * Ends in a comment that is never closed, and may hide a condition or another
		 * statement.
		 */
		UNCLOSED_COMMENT,

		/**
		 * Has an {@code E'…'} with an escape that gives no character.
		 */
		INVALID_ESCAPE,

		/**
		 * Is part of a text that begins with {@link SqlParser#VERBATIM}.
		 */
		VERBATIM,

		/**
		 * Is verbatim, and part of a text from {@link SqlParser#asStored}.
		 */
		AS_STORED,

		/**
		 * Is a translation that names all rows and keys that it locks, so it does not
		 * need the whole lock for them.
		 */
		NAMES_LOCKS,

		/**
		 * Is a translated DELETE whose foreign keys may delete or change some of its rows
		 * before it comes to them.
		 */
		CASCADES_TO_OWN_ROWS

	}

	/**
	 * Return the name in a SAVEPOINT, RELEASE or ROLLBACK TO.
	 */
	public String savepointName() {
		return SqlTokens.all(this.sql).getLast().name();
	}

	public boolean has(Trait trait) {
		return this.traits.contains(trait);
	}

	/**
	 * Return whether the transaction needs the write lock before the statement runs.
	 */
	public boolean needsWriteLock() {
		return this.kind.writes() || has(Trait.LOCKS_ROWS);
	}

	/**
	 * Return whether the statement does the same inside a transaction as outside.
	 */
	public boolean fitsInTransaction() {
		return switch (this.kind) {
			case QUERY, INSERT, UPDATE, RETURNING, SEQUENCE_DEFINITION, SEQUENCE_QUERY, OTHER -> true;
			case DEFINITION -> this.words.indexOf("VACUUM") != 0;
			default -> false;
		};
	}

	/**
	 * Return whether the statement is a CREATE TABLE with a list of columns.
	 */
	public boolean listsColumns() {
		return ReservedNames.listsColumns(this.sql);
	}

	/**
	 * Return whether the statement is a CREATE TEMPORARY TABLE.
	 */
	public boolean createsTemporaryTable() {
		return this.kind == StatementKind.DEFINITION && this.words.indexOf("CREATE") == 0
				&& this.words.indexOf("TABLE") == 2 && this.words.get(1).startsWith("TEMP");
	}

	/**
	 * Return the number of clauses such as {@code FOR UPDATE} in its text.
	 */
	public int lockingClauses() {
		return new LockingClauses(this.sql).count();
	}

	/**
	 * Return the statement without those clauses. It then needs the whole lock.
	 */
	public SqlStatement withoutLockingClauses() {
		return withSql(new LockingClauses(this.sql).removed());
	}

	/**
	 * Return a query that locks no more rows than its caller will read.
	 */
	public SqlStatement lockingAtMost(long rows) {
		return (this.kind == StatementKind.QUERY && has(Trait.LOCKS_ROWS) && LockingClauses.lockAllRows(this.sql))
				? new SqlStatement(this.sql + " LIMIT " + rows, this.kind, this.words, this.pragma, this.parameterCount,
						this.traits, this.lockTimeout, this.qualified)
				: this;
	}

	/**
	 * Return the same statement with another SQL text.
	 * @param text the SQL text
	 * @return the statement
	 */
	public SqlStatement withSql(String text) {
		return new SqlStatement(text, this.kind, this.words, this.pragma, this.parameterCount, this.traits,
				this.lockTimeout);
	}

	/**
	 * Return whether the statement enables foreign keys, as in a new session.
	 */
	public boolean enforcesForeignKeys() {
		return this.pragma != null && this.pragma.name().equals("FOREIGN_KEYS") && ON.matcher(this.sql).find();
	}

	/**
	 * Return the value of {@code PRAGMA busy_timeout=…}.
	 * @return the timeout; zero if the value is not a positive number
	 */
	public Duration busyTimeout() {
		Matcher matcher = MILLISECONDS.matcher(this.sql);
		return Duration.ofMillis(matcher.find() ? Integer.parseInt(matcher.group(1)) : 0);
	}

	/**
	 * Return whether the statement leaves state in the session that a new session would
	 * lack.
	 */
	public boolean changesSession() {
		return this.kind == StatementKind.PRAGMA_SETTING || this.kind == StatementKind.DEFINITION
				&& (this.words.contains("TEMP") || this.words.contains("TEMPORARY"));
	}

}
