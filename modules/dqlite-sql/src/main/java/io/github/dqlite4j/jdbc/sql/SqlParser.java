package io.github.dqlite4j.jdbc.sql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.sql.SqlTokenizer.StatementEnd;
import org.jspecify.annotations.Nullable;

/**
 * Splits a text into statements and classifies them. The engine returns the result of one
 * statement per request, and has different requests for statements with and without rows.
 * The wrong request can crash the node.
 */
public final class SqlParser {

	/**
	 * The comment at the beginning of a text whose statements work on values exactly as
	 * they are stored, by the rules of SQLite. The driver does not translate their
	 * expressions.
	 */
	public static final String VERBATIM = "/* verbatim */";

	private static final int KEPT_WORDS = 6;

	private static final Set<String> WRITES = Set.of("INSERT", "UPDATE", "DELETE");

	private static final Set<String> BEFORE_VALUES = Set.of("SELECT", "SET", "WHERE", "GROUP", "ORDER");

	private static final Set<String> BEFORE_COLUMN = Set.of("SELECT", "DISTINCT", "ON", "WHERE", "AND", "OR", "NOT",
			"BY", "WHEN", "THEN", "ELSE");

	private static final SqlToken NO_TOKEN = new SqlToken(" ", SqlToken.Type.SYMBOL, 0, 1);

	private static final List<String> START_TRANSACTION = List.of("START", "TRANSACTION");

	private static final Pattern SEQUENCE = Pattern.compile("(CREATE|ALTER|DROP) SEQUENCE( |$)");

	private static final Pattern ADVISORY_LOCK = Pattern.compile("(?i)pg_(try_)?advisory_xact_lock(_shared)?");

	/**
	 * Words that occur in each clause of {@link StandardSql} and {@link LockingClauses}.
	 */
	private static final Set<String> CLAUSES = Set.of("ROW", "ROWS", "FOR", "HAVING", "CAST");

	/**
	 * Functions that return information about earlier writes of their connection.
	 */
	private static final Set<String> CONNECTION_FUNCTIONS = Set.of("LAST_INSERT_ROWID", "CHANGES", "TOTAL_CHANGES");

	/**
	 * The maximum length of a statement that is checked for a sequence value.
	 */
	private static final int MAX_SEQUENCE_QUERY_LENGTH = 1000;

	private static final String AS_STORED = VERBATIM + " /* as stored */";

	/**
	 * A cache of parsed texts.
	 */
	private static final Map<String, List<SqlStatement>> parsed = new ConcurrentHashMap<>();

	private static final int MAX_CACHED = 500;

	private static final int MAX_CACHED_LENGTH = 8_000;

	private final String sql;

	private final boolean verbatim;

	private final boolean asStored;

	private final List<SqlStatement> statements = new ArrayList<>();

	private final List<String> texts = new ArrayList<>();

	private SqlParser(String sql) {
		this.sql = sql;
		this.verbatim = isVerbatim(sql);
		this.asStored = sql.startsWith(AS_STORED);
	}

	/**
	 * Return whether a text begins with {@link #VERBATIM}, after any white space.
	 */
	public static boolean isVerbatim(String sql) {
		int start = 0;
		while (start < sql.length() && sql.charAt(start) <= ' ') {
			start++;
		}
		return sql.startsWith(VERBATIM, start);
	}

	/**
	 * Return a text with {@link #VERBATIM} at its beginning.
	 */
	public static String verbatim(String sql) {
		return isVerbatim(sql) ? sql : VERBATIM + ' ' + sql;
	}

	/**
	 * Return a verbatim text in which even wide decimals stay the texts that are stored.
	 * This is for the library's own statements.
	 */
	public static String asStored(String sql) {
		return AS_STORED + ' ' + sql;
	}

	/**
	 * Return whether a function takes an advisory lock until its transaction ends.
	 */
	public static boolean isAdvisoryLock(String function) {
		return function.regionMatches(true, 0, "pg_", 0, 3) && ADVISORY_LOCK.matcher(function).matches();
	}

	/**
	 * Return the number of clauses such as {@code FOR UPDATE} in a part of a statement.
	 */
	public static int lockingClauses(String sql) {
		return new LockingClauses(sql).count();
	}

	/**
	 * Return whether a part of a statement has such a clause, or an advisory lock.
	 */
	public static boolean hasLock(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		return lockingClauses(sql) > 0 || IntStream.range(1, tokens.size())
			.anyMatch((i) -> tokens.get(i).is('(') && isAdvisoryLock(tokens.get(i - 1).name()));
	}

	/**
	 * Parse a text. Its names keep their schemas.
	 * @param sql the text
	 * @return the statements in order; empty if there are none
	 */
	public static List<SqlStatement> parse(String sql) {
		List<SqlStatement> known = parsed.get(sql);
		if (known != null) {
			return known;
		}
		SqlParser parser = new SqlParser(sql);
		String plain = parser.run();
		if (plain != null) {
			parser = new SqlParser(plain);
			parser.run();
		}

		List<SqlStatement> statements = List.copyOf(parser.statements);
		if (sql.length() <= MAX_CACHED_LENGTH) {
			if (parsed.size() >= MAX_CACHED) {
				parsed.clear();
			}
			parsed.put(sql, statements);
		}
		return statements;
	}

	/**
	 * Split a text into statements.
	 * @param sql the text
	 * @return the statements in order, as they are written
	 */
	public static List<String> split(String sql) {
		SqlParser parser = new SqlParser(sql);
		parser.run();
		return parser.texts;
	}

	/**
	 * Read the text.
	 * @return the text to read instead, if this one has strings or comments that the
	 * engine would not understand
	 */
	private @Nullable String run() {
		SqlTokenizer tokenizer = new SqlTokenizer(this.sql);
		StatementEnd end = new StatementEnd();
		Draft draft = new Draft();
		for (SqlToken token = tokenizer.next(); token != null; token = tokenizer.next()) {
			if (end.isAt(token)) {
				finish(draft);
				draft = new Draft();
			}
			else {
				draft.add(token);
			}
		}
		if (tokenizer.unclosed() >= 0 && this.sql.startsWith("/*", tokenizer.unclosed())) {
			draft.addUnclosedComment(tokenizer.unclosed());
		}
		finish(draft);
		return tokenizer.plain();
	}

	private void finish(Draft draft) {
		if (draft.start >= 0) {
			draft.addTrait(SqlStatement.Trait.VERBATIM, this.verbatim);
			draft.addTrait(SqlStatement.Trait.AS_STORED, this.asStored);
			this.texts.add(this.sql.substring(draft.start, draft.end));
			this.statements.add(new SqlStatement(draft.text(), draft.kind(), List.copyOf(draft.words), draft.pragma(),
					draft.parameters.highest(), draft.traits, draft.lockTimeout));
		}
	}

	/**
	 * The properties of the current statement.
	 */
	private final class Draft {

		private final List<String> words = new ArrayList<>(KEPT_WORDS);

		private final ParameterNumbers parameters = new ParameterNumbers();

		private int start = -1;

		private int end;

		private int depth;

		private SqlToken previous = NO_TOKEN;

		private SqlToken beforePrevious = NO_TOKEN;

		private boolean mayListTables = true;

		private @Nullable String mainVerb;

		private boolean returning;

		private boolean hasClauses;

		private boolean hasFrom;

		private boolean hasReservedName;

		private final Set<SqlStatement.Trait> traits = EnumSet.noneOf(SqlStatement.Trait.class);

		private boolean mentionsSequence;

		private @Nullable Duration lockTimeout;

		private String pragmaName = "";

		private boolean pragmaHasValue;

		private void add(SqlToken token) {
			if (this.start < 0) {
				this.start = token.start();
			}
			this.end = token.end();
			switch (token.type()) {
				case WORD -> addWord(token);
				case PARAMETER -> this.parameters.next(token.text());
				case SYMBOL -> addSymbol(token.sql().charAt(token.start()));
				case QUOTED_NAME -> trackPragmaName(token);
				case LITERAL -> addLiteral(token);
				default -> {
				}
			}
			this.beforePrevious = this.previous;
			this.previous = token;
		}

		private void addLiteral(SqlToken token) {
			trackPragmaName(token);
			// all other escapes are replaced before the text is read again
			addTrait(SqlStatement.Trait.INVALID_ESCAPE,
					Character.toUpperCase(token.sql().charAt(token.start())) == 'E');
		}

		private void addUnclosedComment(int position) {
			boolean hidesCondition = "UPDATE".equals(this.mainVerb) || "DELETE".equals(this.mainVerb);
			if (hidesCondition || SqlParser.this.sql.indexOf(';', position) >= 0) {
				this.traits.add(SqlStatement.Trait.UNCLOSED_COMMENT);
				this.start = (this.start < 0) ? position : this.start;
				this.end = SqlParser.this.sql.length();
			}
		}

		private boolean isBehind(char symbol) {
			return this.previous.is(symbol);
		}

		/**
		 * The name of a PRAGMA can be quoted and preceded by a schema: it is the last
		 * name before the value.
		 */
		private void trackPragmaName(SqlToken token) {
			if (!this.pragmaHasValue && !this.words.isEmpty() && this.words.get(0).equals("PRAGMA")) {
				this.pragmaName = token.name().toUpperCase(Locale.ROOT);
			}
		}

		private void addWord(SqlToken token) {
			String word = token.text().toUpperCase(Locale.ROOT);
			trackPragmaName(token);
			if (this.words.size() < KEPT_WORDS && this.depth == 0) {
				this.words.add(word);
			}
			this.mentionsSequence |= word.startsWith("NEXT") || word.startsWith("CURR");
			this.hasFrom |= word.equals("FROM");
			this.hasClauses |= CLAUSES.contains(word);
			this.mayListTables = word.equals("FROM")
					|| this.mayListTables && (this.depth != 0 || !BEFORE_VALUES.contains(word));
			this.hasReservedName |= ReservedNames.COMMON.contains(word);
			if (this.depth != 0) {
				addTrait(SqlStatement.Trait.WRITES_INSIDE_WITH,
						this.depth == 1 && this.mainVerb == null && WRITES.contains(word)
								&& (isBehind('(') || isBehind(')')) && this.words.indexOf("WITH") == 0
								&& !SqlParser.this.verbatim);
				return;
			}
			switch (word) {
				case "SELECT", "VALUES", "INSERT", "REPLACE", "MERGE", "UPDATE", "DELETE" -> {
					if (this.mainVerb == null && mayBeVerb()) {
						this.mainVerb = word;
					}
				}
				case "RETURNING" -> this.returning = true;
				case "ROLLBACK" -> addTrait(SqlStatement.Trait.MAY_ROLL_BACK, this.words.size() > 1);
				default -> {
				}
			}
		}

		/**
		 * A table after WITH can have any name, even REPLACE. The verb of the statement
		 * follows a closing parenthesis.
		 */
		private boolean mayBeVerb() {
			return !this.words.get(0).equals("WITH") || isBehind(')');
		}

		private void addSymbol(char symbol) {
			switch (symbol) {
				case '(' -> {
					if (this.previous.type() != SqlToken.Type.SYMBOL) {
						addTrait(SqlStatement.Trait.ASKS_CONNECTION,
								CONNECTION_FUNCTIONS.contains(this.previous.name().toUpperCase(Locale.ROOT)));
						addTrait(SqlStatement.Trait.MAY_HAVE_SCHEMA, this.beforePrevious.is('.'));
						addTrait(SqlStatement.Trait.OPTIMIZES, this.previous.is("OPTIMIZE"));
						boolean locks = isAdvisoryLock(this.previous.name());
						addTrait(SqlStatement.Trait.ADVISORY_LOCK, locks);
						addTrait(SqlStatement.Trait.LOCKS_ROWS, locks);
					}
					if (this.depth == 0 && this.mainVerb == null && isBehind(')') && this.words.indexOf("WITH") == 0) {
						this.mainVerb = "SELECT";
					}
					this.pragmaHasValue = true;
					this.depth++;
				}
				case ')' -> this.depth--;
				case '.' -> addTrait(SqlStatement.Trait.MAY_HAVE_SCHEMA, !isAtColumn());
				case '=' -> this.pragmaHasValue = true;
				case '*' ->
					addTrait(SqlStatement.Trait.STAR, (this.depth == 0 || isInParentheses()) && selectsColumns());
				default -> {
				}
			}
		}

		/**
		 * Return whether the name before a dot stands where only a value can, as in
		 * {@code WHERE t.id}. This spares most statements the parse that finds schemas.
		 */
		private boolean isAtColumn() {
			if (this.words.indexOf(this.mainVerb) != 0 && this.words.indexOf("WITH") != 0
					|| this.previous.is("pg_catalog")) {
				return false;
			}
			String before = this.beforePrevious.text();
			return ",(".contains(before) ? !this.mayListTables
					: "=<>+-*/|".contains(before) || BEFORE_COLUMN.contains(before.toUpperCase(Locale.ROOT));
		}

		private void addTrait(SqlStatement.Trait trait, boolean present) {
			if (present) {
				this.traits.add(trait);
			}
		}

		/**
		 * Return the text to send.
		 */
		private String text() {
			String text = SqlParser.this.sql.substring(this.start, this.end);
			text = (this.hasReservedName && !SqlParser.this.verbatim) ? ReservedNames.quote(text) : text;
			StatementKind kind = kind();
			if (this.words.equals(START_TRANSACTION)) {
				return "BEGIN";
			}
			boolean hasTarget = "UPDATE".equals(this.mainVerb) || "DELETE".equals(this.mainVerb);
			if (!this.hasClauses && !hasTarget
					|| !kind.readsTables() && !kind.countsRows() && !this.words.contains("VIEW")) {
				return text;
			}
			String standard = new StandardSql(text, this.hasClauses).text();
			// a view keeps its clauses for the statements that read it
			if (!this.hasClauses || kind == StatementKind.DEFINITION) {
				return standard;
			}
			LockingClauses locks = new LockingClauses(standard);
			addTrait(SqlStatement.Trait.LOCKS_ROWS, locks.count() > 0);
			addTrait(SqlStatement.Trait.ASKS_NOT_TO_WAIT, locks.asksNotToWait());
			this.lockTimeout = locks.timeout();
			boolean mayLockRows = this.hasFrom && !SqlParser.this.verbatim && this.words.indexOf("EXPLAIN") != 0;
			return mayLockRows ? standard : locks.removed();
		}

		/**
		 * Return whether a {@code *} selects columns, and is not a multiplication or an
		 * argument.
		 */
		private boolean selectsColumns() {
			return isBehind(',') || isBehind('.') || this.previous.is("SELECT") || this.previous.is("DISTINCT")
					|| this.previous.is("ALL") || this.previous.is("RETURNING");
		}

		private @Nullable Pragma pragma() {
			return this.pragmaName.isEmpty() ? null : new Pragma(this.pragmaName, this.pragmaHasValue);
		}

		private boolean isInParentheses() {
			return SqlParser.this.sql.charAt(this.start) == '(';
		}

		private StatementKind kind() {
			if (isInParentheses()) {
				return StatementKind.QUERY;
			}
			String first = this.words.isEmpty() ? "" : this.words.get(0);
			return switch (first) {
				case "SELECT", "VALUES" -> isSequenceQuery() ? StatementKind.SEQUENCE_QUERY : StatementKind.QUERY;
				case "EXPLAIN" -> StatementKind.QUERY;
				case "INSERT", "REPLACE", "MERGE", "UPDATE", "DELETE", "WITH" -> manipulation();
				case "CREATE", "ALTER", "DROP", "ANALYZE", "REINDEX", "VACUUM" ->
					SEQUENCE.matcher(String.join(" ", this.words)).lookingAt() ? StatementKind.SEQUENCE_DEFINITION
							: StatementKind.DEFINITION;
				case "PRAGMA" -> new Pragma(this.pragmaName, this.pragmaHasValue).kind();
				case "BEGIN" -> StatementKind.BEGIN;
				case "START" -> this.words.equals(START_TRANSACTION) ? StatementKind.BEGIN : StatementKind.OTHER;
				case "COMMIT", "END" -> StatementKind.COMMIT;
				case "ROLLBACK" -> this.words.contains("TO") ? StatementKind.SAVEPOINT : StatementKind.ROLLBACK;
				case "SAVEPOINT", "RELEASE" -> StatementKind.SAVEPOINT;
				default -> StatementKind.OTHER;
			};
		}

		private boolean isSequenceQuery() {
			return this.mentionsSequence && this.end - this.start <= MAX_SEQUENCE_QUERY_LENGTH
					&& NextValue.parse(SqlParser.this.sql.substring(this.start, this.end)) != null;
		}

		private StatementKind manipulation() {
			String verb = (this.mainVerb != null) ? this.mainVerb : "";
			if (verb.equals("SELECT") || verb.equals("VALUES")) {
				return this.traits.contains(SqlStatement.Trait.WRITES_INSIDE_WITH) ? StatementKind.RETURNING
						: StatementKind.QUERY;
			}
			if (this.returning) {
				return StatementKind.RETURNING;
			}
			return (verb.equals("INSERT") || verb.equals("REPLACE") || verb.equals("MERGE")) ? StatementKind.INSERT
					: StatementKind.UPDATE;
		}

	}

}
