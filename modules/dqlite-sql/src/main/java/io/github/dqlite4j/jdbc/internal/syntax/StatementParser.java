package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Parses one statement. It accepts a little more than the engine, which has the last
 * word.
 */
public final class StatementParser {

	private static final Set<String> COMMANDS = Set.of("ANALYZE", "ATTACH", "BEGIN", "COMMIT", "DETACH", "END",
			"PRAGMA", "REINDEX", "RELEASE", "ROLLBACK", "SAVEPOINT", "VACUUM");

	private final Cursor cursor;

	private final QueryParser queries;

	private final ExpressionParser expressions;

	private final DialectWriteParser foreign;

	private StatementParser(String sql, boolean readsForeign) {
		this(new Cursor(sql, readsForeign));
	}

	StatementParser(Cursor cursor) {
		this.cursor = cursor;
		this.queries = new QueryParser(this.cursor);
		this.expressions = this.queries.expressions();
		this.foreign = new DialectWriteParser(this.cursor, this.queries);
	}

	/**
	 * Parse a statement in the spelling of SQLite, as a schema keeps it. EXPLAIN is
	 * skipped.
	 * @throws SQLException if it exceeds the {@link Limits}
	 */
	public static Statement parse(String sql) throws SQLException {
		return new StatementParser(sql, false).whole();
	}

	/**
	 * Parse a statement that may have spellings of other databases. Where it has, the
	 * tree may lack parts.
	 * @throws SQLException if it is beyond the {@link Limits}, or has a construct that
	 * can't give the answer of its own database
	 */
	public static Parsed<Statement> read(String sql) throws SQLException {
		StatementParser parser = new StatementParser(sql, true);
		return parser.cursor.parsed(parser.whole());
	}

	/**
	 * Parse an expression.
	 * @param sql the expression
	 * @return the tree, or {@code null} after a mistake
	 * @throws SQLException if it exceeds the {@link Limits}
	 */
	public static @Nullable Expression expression(String sql) throws SQLException {
		Expression expression = new StatementParser(sql, false).wholeExpression();
		return (expression instanceof Expression.Unread) ? null : expression;
	}

	/**
	 * Parse an expression that may have spellings of other databases.
	 */
	public static Parsed<Expression> readExpression(String sql) throws SQLException {
		StatementParser parser = new StatementParser(sql, true);
		return parser.cursor.parsed(parser.wholeExpression());
	}

	/**
	 * Return the names of the objects in a statement, or {@code null} if it is not read
	 * in full.
	 */
	static @Nullable List<NameUse> names(String sql) {
		StatementParser parser = new StatementParser(sql, true);
		try {
			parser.statement();
			return parser.cursor.isAtEnd() ? parser.cursor.uses() : null;
		}
		catch (NotUnderstoodException | SQLException ex) {
			// it is refused when it runs
			return null;
		}
	}

	/**
	 * Return the names of the functions and types in a statement; none if it is not
	 * understood.
	 */
	static List<SqlToken> functionsAndTypes(String sql) {
		StatementParser parser = new StatementParser(sql, true);
		try {
			parser.statement();
			return parser.cursor.functionsAndTypes();
		}
		catch (NotUnderstoodException | SQLException ex) {
			// it is refused when it runs
			return List.of();
		}
	}

	private Expression wholeExpression() throws SQLException {
		try {
			Expression expression = this.expressions.expression();
			Cursor.require(this.cursor.isAtEnd());
			return expression;
		}
		catch (NotUnderstoodException ex) {
			this.cursor.stop();
			return new Expression.Unread(this.cursor.whole());
		}
	}

	Statement whole() throws SQLException {
		try {
			Statement statement = statement();
			Cursor.require(statement instanceof Statement.Command || this.cursor.isAtEnd());
			return Objects.requireNonNullElseGet(statement, Statement.Command::new);
		}
		catch (NotUnderstoodException ex) {
			this.cursor.stop();
			return new Statement.Unknown(Objects.requireNonNull(this.cursor.doubt()));
		}
	}

	private @Nullable Statement statement() throws SQLException {
		if (this.cursor.skip("EXPLAIN")) {
			this.cursor.skip("QUERY", "PLAN");
			boolean measures = this.cursor.is(0, "ANALYZE") && this.cursor.peek(2) != null && !this.cursor.is(2, '.');
			Cursor.require(!measures && (!this.cursor.is(0, '(') || this.cursor.isAtQuery(1)));
		}
		if (COMMANDS.contains(this.cursor.operator())) {
			return Objects.requireNonNullElseGet(new DefinitionParser(this.cursor, this.queries).maintenance(),
					Statement.Command::new);
		}
		Statement definition = new DefinitionParser(this.cursor, this.queries).statement();
		return (definition != null) ? definition : queryOrWrite();
	}

	/**
	 * Read a query or a write. A foreign write may only be its spelling.
	 */
	@Nullable Statement queryOrWrite() throws SQLException {
		int start = this.cursor.start();
		List<Query.CommonTable> with = this.queries.with();
		if (this.cursor.isAtQuery(0) || this.cursor.is(0, '(')) {
			return this.queries.query(start, with);
		}
		if (this.cursor.skip("DELETE", "FROM")) {
			Query.Source target = this.queries.table(false);
			if (this.cursor.is(0, "USING")) {
				this.foreign.deleteUsing();
			}
			return change(with, target, List.of());
		}
		if (this.cursor.skip("DELETE")) {
			this.foreign.deleteJoined();
			return null;
		}
		if (this.cursor.skip("MERGE", "INTO")) {
			this.foreign.merge(start);
			return null;
		}
		boolean updates = this.cursor.skip("UPDATE");
		Cursor.require(updates || this.cursor.skip("INSERT") || this.cursor.skip("REPLACE"));
		if (this.cursor.skip("OR")) {
			this.cursor.take();
		}
		return updates ? update(with) : insert(with);
	}

	private @Nullable Statement update(List<Query.CommonTable> with) throws SQLException {
		Query.Source target = this.queries.table(false);
		if (this.foreign.isAtJoin()) {
			this.foreign.updateJoined(target);
			return null;
		}
		this.cursor.expect("SET");
		return change(with, target, assignments());
	}

	private Statement change(List<Query.CommonTable> with, Query.Source target, List<Statement.Assignment> assignments)
			throws SQLException {
		Query.From from = this.queries.from();
		Expression where = this.queries.condition("WHERE");
		List<Query.Item> returning = returning();
		List<Expression> order = this.expressions.order();
		return new Statement.Change(with, target, assignments, from, where, returning, order, this.queries.limit());
	}

	private List<Query.Item> returning() throws SQLException {
		return this.cursor.skip("RETURNING") ? this.queries.items() : List.of();
	}

	private List<Statement.Assignment> assignments() throws SQLException {
		List<Statement.Assignment> assignments = new ArrayList<>();
		do {
			boolean row = this.cursor.is(0, '(');
			List<String> columns = row ? this.cursor.names() : List.of(this.cursor.name());
			this.cursor.expect('=');
			this.cursor.skip('=');
			if (row && this.cursor.is(0, "ROW") && this.cursor.is(1, '(')) {
				this.cursor.foreign(new DialectClause.Redundant(this.cursor.since(this.cursor.take().start())));
			}
			assignments.add(new Statement.Assignment(columns, this.expressions.expression()));
		}
		while (this.cursor.skip(','));
		return assignments;
	}

	private Statement insert(List<Query.CommonTable> with) throws SQLException {
		boolean ignores = this.cursor.is(0, "IGNORE");
		if (ignores) {
			this.cursor.foreign(new DialectClause.Redundant(this.cursor.since(this.cursor.take().start())));
		}
		this.cursor.expect("INTO");
		Query.Source target = this.queries.table(false);
		int start = this.cursor.start();
		if (this.cursor.skip("DEFAULT", "VALUES")) {
			return new Statement.Insert(with, target, List.of(), this.cursor.since(start), false, null, List.of(),
					returning());
		}
		List<String> columns = (this.cursor.isAtQuery(1) || this.cursor.is(1, '(')) ? List.of() : this.cursor.names();
		Place list = this.cursor.since(start);
		Place names = columns.isEmpty() ? null : new Place(list.sql(), list.start() + 1, list.end() - 1);
		boolean overrides = this.foreign.overriding();
		Query query = null;
		if (this.cursor.skip("SET")) {
			List<Statement.Assignment> row = assignments();
			this.cursor.foreign(new DialectClause.AssignedRow(this.cursor.since(start), row));
		}
		else {
			query = this.queries.query();
			if (ignores || this.cursor.is(0, "ON")) {
				this.foreign.endJoins(query);
			}
		}
		if (ignores && !this.cursor.is(0, "ON")) {
			this.cursor.foreign(new DialectClause.IgnoredDuplicates(this.cursor.previous()));
		}
		return new Statement.Insert(with, target, columns, names, overrides, query, upserts(target), returning());
	}

	private List<Statement.Upsert> upserts(Query.Source target) throws SQLException {
		List<Statement.Upsert> upserts = new ArrayList<>();
		while (this.cursor.skip("ON", "CONFLICT")) {
			this.foreign.constraint(target);
			upserts.add(upsert());
		}
		if (this.cursor.is(0, "AS") || this.cursor.is(0, "ON")) {
			int start = this.cursor.start();
			String alias = this.cursor.alias();
			this.cursor.expect("ON", "DUPLICATE", "KEY", "UPDATE");
			List<Statement.Assignment> assignments = assignments();
			this.cursor.foreign(new DialectClause.DuplicateKey(this.cursor.since(start), alias, assignments));
		}
		return upserts;
	}

	/**
	 * The target of a conflict must stay as it is written, to match its index.
	 */
	private Statement.Upsert upsert() throws SQLException {
		List<Expression> key = List.of();
		Expression condition = null;
		if (this.cursor.skip('(')) {
			key = this.expressions.terms();
			this.cursor.expect(')');
			condition = this.queries.condition("WHERE");
		}
		if (this.cursor.skip("DO", "NOTHING")) {
			return new Statement.Upsert(key, condition, List.of(), null);
		}
		this.cursor.expect("DO", "UPDATE", "SET");
		return new Statement.Upsert(key, condition, assignments(), this.queries.condition("WHERE"));
	}

}
