package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.Expression.Literal;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Parses expressions with the precedence of SQLite, except that {@code ||} binds less
 * than arithmetic, as in PostgreSQL.
 */
final class ExpressionParser {

	private static final int NOT = 3;

	private static final int EQUALITY = 4;

	private static final int SIGN = 12;

	private static final Set<String> FRAME = Set.of("ROWS", "RANGE", "GROUPS", "BETWEEN", "AND", "UNBOUNDED",
			"PRECEDING", "FOLLOWING", "CURRENT", "ROW", "EXCLUDE", "NO", "OTHERS", "GROUP", "TIES");

	private final Cursor cursor;

	private final QueryParser queries;

	private final DialectExpressionParser foreign;

	private boolean allowsRows;

	ExpressionParser(Cursor cursor, QueryParser queries) {
		this.cursor = cursor;
		this.queries = queries;
		this.foreign = new DialectExpressionParser(cursor, this, queries);
	}

	DialectExpressionParser foreign() {
		return this.foreign;
	}

	private int precedence(String operator) {
		return switch (operator) {
			case "OR" -> 1;
			case "AND" -> 2;
			case "=", "==", "<>", "!=", "IS", "ISNULL", "NOTNULL", "NOT", "BETWEEN", "IN", "LIKE", "GLOB", "MATCH",
					"REGEXP" ->
				EQUALITY;
			case "ILIKE" -> this.cursor.endsItem(1) ? 0 : EQUALITY;
			case "<", "<=", ">", ">=" -> 5;
			case "&", "|", "#", "<<", ">>" -> 6;
			case "||", "#-" -> 7;
			case "+", "-" -> 8;
			case "*", "/", "%" -> 9;
			case "->", "->>", "#>", "#>>", "^" -> 10;
			case "COLLATE" -> 11;
			case "AT" -> (this.cursor.is(1, "TIME") && this.cursor.is(2, "ZONE")) ? 11 : 0;
			case "SIMILAR" -> this.cursor.is(1, "TO") ? EQUALITY : 0;
			case "~", "~*", "!~", "!~*", "~~", "~~*", "!~~", "!~~*", "@>", "<@" -> 6;
			case "&&", "??", "??|", "??&" -> 6;
			case "::" -> SIGN + 1;
			default -> 0;
		};
	}

	Expression expression() throws SQLException {
		return above(0);
	}

	List<Expression> expressions() throws SQLException {
		List<Expression> expressions = new ArrayList<>();
		do {
			expressions.add(expression());
		}
		while (this.cursor.skip(','));
		return expressions;
	}

	/**
	 * Read an expression of a definition, which has a number of tokens. The rest of a
	 * definition must be read whatever it is, so this never fails.
	 */
	Expression ofLength(int length) {
		int outer = this.cursor.limit(length);
		Cursor.Mark start = this.cursor.mark();
		Expression expression = attempt();
		if (expression == null) {
			this.cursor.returnTo(start);
			expression = new Expression.Unread(this.cursor.rest());
		}
		this.cursor.restore(outer);
		return expression;
	}

	private @Nullable Expression attempt() {
		try {
			Expression expression = expression();
			Cursor.require(this.cursor.isAtEnd());
			return expression;
		}
		catch (NotUnderstoodException ex) {
			this.cursor.stop();
			return null;
		}
		catch (SQLException ex) {
			// its translation refuses it for the same reason
			return null;
		}
	}

	/**
	 * Read an expression of a definition in its parentheses, if they follow.
	 */
	@Nullable Expression enclosed() {
		if (!this.cursor.is(0, '(')) {
			this.cursor.stop();
			return null;
		}
		int length = this.cursor.length(0);
		boolean closed = length > 1 && this.cursor.is(length - 1, ')');
		this.cursor.take();
		Expression expression = ofLength(length - (closed ? 2 : 1));
		this.cursor.skip(')');
		return expression;
	}

	/**
	 * Let {@code NEW.*} be a name from now on, as it is in the triggers of PostgreSQL.
	 */
	void allowRows() {
		this.allowsRows = true;
	}

	/**
	 * Read ORDER BY, if it follows.
	 */
	List<Expression> order() throws SQLException {
		return this.cursor.skip("ORDER", "BY") ? terms() : List.of();
	}

	/**
	 * Read expressions with their directions.
	 */
	List<Expression> terms() throws SQLException {
		List<Expression> terms = new ArrayList<>();
		do {
			terms.add(expression());
			if (!this.cursor.skip("ASC")) {
				this.cursor.skip("DESC");
			}
			if (this.cursor.skip("NULLS")) {
				this.cursor.take();
			}
		}
		while (this.cursor.skip(','));
		return terms;
	}

	/**
	 * Read an expression whose operators bind more than a precedence.
	 */
	private Expression above(int least) throws SQLException {
		this.cursor.descend();
		Expression left = this.foreign.overlaps(this.foreign.subscripted(operand()));
		int calls = 0;
		for (String next = this.cursor.operator(); precedence(next) > least; next = this.cursor.operator()) {
			int precedence = precedence(next);
			this.cursor.skipOperator(next);
			left = (precedence == EQUALITY) ? test(left, next) : operation(left, next, precedence);
			if (left instanceof DialectExpression) {
				// it becomes a call around its operand
				this.cursor.descend();
				calls++;
			}
		}
		for (int level = 0; level <= calls; level++) {
			this.cursor.ascend();
		}
		return left;
	}

	/**
	 * Read an expression that ends before a test such as IN.
	 */
	Expression operandOfTest() throws SQLException {
		return above(EQUALITY);
	}

	private Expression operation(Expression left, String operator, int precedence) throws SQLException {
		return switch (operator) {
			case "::" -> this.foreign.cast(left);
			case "AT" -> {
				this.cursor.expect("TIME", "ZONE");
				yield this.foreign.inZone(left, above(precedence));
			}
			case "^" -> {
				Expression exponent = above(precedence);
				yield this.cursor.foreign(new DialectExpression.Power(from(left), left, exponent));
			}
			case "#" -> {
				Expression right = above(precedence);
				yield this.cursor.foreign(new DialectExpression.BitXor(from(left), left, right));
			}
			case "@>", "<@", "#-", "#>", "#>>", "??", "??|", "??&", "&&" ->
				this.foreign.json(left, operator, above(precedence));
			case "~", "~*", "!~", "!~*", "~~", "~~*", "!~~", "!~~*" ->
				this.foreign.match(left, operator.startsWith("!"), operator.replace("!", ""), above(precedence));
			default -> sqliteOperation(left, operator, precedence);
		};
	}

	private Expression sqliteOperation(Expression left, String operator, int precedence) throws SQLException {
		if (this.foreign.isAtQuantifier()) {
			return this.foreign.quantified(left, operator);
		}
		if (operator.equals("COLLATE")) {
			Cursor.require(this.cursor.isAtName());
			this.cursor.identifier(Role.OTHER);
			return new Expression.Unary(from(left), operator, left);
		}
		Expression right = above(precedence);
		return operator.equals("||") ? concatenation(left, right)
				: new Expression.Binary(from(left), left, operator, right);
	}

	/**
	 * In {@code a || b -> c}, both engines take the whole concatenation as the document.
	 */
	private Expression concatenation(Expression left, Expression right) throws SQLException {
		Place place = new Place(left.place().sql(), left.place().start(), right.place().end());
		if (!(right instanceof Expression.Binary part) || !part.operator().startsWith("->")) {
			return new Expression.Binary(place, left, "||", right);
		}
		this.cursor.descend();
		Expression document = concatenation(left, part.left());
		this.cursor.ascend();
		return new Expression.Binary(place, document, part.operator(), part.right());
	}

	private Place from(Expression first) {
		return this.cursor.since(first.place().start());
	}

	private Expression test(Expression left, String word) throws SQLException {
		boolean negated = word.equals("NOT");
		String operator = negated ? this.cursor.take().text().toUpperCase(Locale.ROOT) : word;
		return switch (operator) {
			case "ISNULL", "NOTNULL", "NULL" -> new Expression.Unary(from(left), "ISNULL", left);
			case "IN" -> in(left, negated);
			case "BETWEEN" -> {
				boolean symmetric = !this.cursor.is(1, "AND") && this.cursor.skip("SYMMETRIC");
				Expression low = above(NOT);
				this.cursor.expect("AND");
				Expression high = above(EQUALITY);
				Expression.Between between = new Expression.Between(from(left), left, negated, low, high);
				yield symmetric ? this.cursor.foreign(new DialectExpression.Symmetric(between.place(), between))
						: between;
			}
			case "SIMILAR" -> {
				this.cursor.expect("TO");
				yield this.foreign.match(left, negated, operator, above(EQUALITY));
			}
			case "LIKE", "ILIKE", "GLOB", "MATCH", "REGEXP" -> {
				if (this.foreign.isAtQuantifier()) {
					yield this.foreign.quantified(left, (negated ? "NOT " : "") + operator);
				}
				Expression pattern = above(EQUALITY);
				Expression escape = this.cursor.skip("ESCAPE") ? above(EQUALITY) : null;
				yield new Expression.Like(from(left), left, negated, operator, pattern, escape);
			}
			default -> {
				Cursor.require(!negated);
				String spelling = equality(operator);
				if (this.foreign.isAtQuantifier()) {
					yield this.foreign.quantified(left, spelling);
				}
				Expression right = above(EQUALITY);
				yield new Expression.Binary(from(left), left, spelling, right);
			}
		};
	}

	private String equality(String operator) {
		if (operator.equals("IS")) {
			return (this.cursor.skip("NOT") != this.cursor.skip("DISTINCT", "FROM")) ? "IS NOT" : "IS";
		}
		return operator.startsWith("=") ? "=" : "<>";
	}

	private Expression in(Expression left, boolean negated) throws SQLException {
		if (!this.cursor.skip('(')) {
			return inTable(left);
		}
		Query query = this.cursor.isAtQuery(0) ? this.queries.query() : null;
		List<Expression> items = (query != null || this.cursor.is(0, ')')) ? List.of() : expressions();
		this.cursor.expect(')');
		if (items.size() == 1 && items.get(0).bare() instanceof Expression.Subquery only && !only.exists()) {
			return new Expression.In(from(left), left, negated, List.of(), only.query());
		}
		return new Expression.In(from(left), left, negated, items, query);
	}

	/**
	 * Read SQLite's {@code IN table}, which is short for a query of all its rows.
	 */
	private Expression inTable(Expression left) throws SQLException {
		do {
			this.cursor.name();
		}
		while (this.cursor.skip('.'));
		this.cursor.note(Role.TABLE);
		if (this.cursor.skip('(') && !this.cursor.skip(')')) {
			expressions();
			this.cursor.expect(')');
		}
		return new Expression.Unary(from(left), "IN", left);
	}

	private Expression operand() throws SQLException {
		SqlToken token = this.cursor.token();
		int start = token.start();
		String word = token.is('~') ? "~" : this.cursor.operator();
		switch (word) {
			case "NOT", "-", "+", "~" -> {
				this.cursor.take();
				Expression operand = above(word.equals("NOT") ? NOT : SIGN);
				return new Expression.Unary(this.cursor.since(start), word, operand);
			}
			case "(", "EXISTS" -> {
				Expression element = this.foreign.operand(word);
				return (element != null) ? element
						: (word.equals("(") && !this.cursor.isAtQuery(1)) ? group() : subquery();
			}
			case "CASE" -> {
				return choice();
			}
			case "DEFAULT" -> {
				return new Expression.Name(this.cursor.since(this.cursor.take().start()), null, word);
			}
			default -> {
				Expression spelling = this.foreign.operand(word);
				if (spelling != null) {
					return spelling;
				}
				return (word.equals("CAST") && this.cursor.is(1, '(')) ? cast() : simple(token);
			}
		}
	}

	private Expression simple(SqlToken token) throws SQLException {
		int start = token.start();
		if (token.type() == SqlToken.Type.PARAMETER) {
			int number = this.cursor.takeParameter();
			return new Expression.Parameter(this.cursor.since(start), number);
		}
		if (token.type() == SqlToken.Type.NUMBER || token.is("NULL")
				|| token.type() == SqlToken.Type.LITERAL && !this.cursor.is(1, '.')) {
			Cursor.require(!token.text().regionMatches(true, 0, "B'", 0, 2));
			return this.foreign.continued(literal());
		}
		String name = this.cursor.name();
		if (skipToArguments()) {
			return call(start, name.toUpperCase(Locale.ROOT));
		}
		String qualifier = null;
		while (this.cursor.skip('.')) {
			qualifier = name;
			boolean endsArgument = this.cursor.is(1, ')') || this.cursor.is(1, "ORDER");
			name = ((this.allowsRows || endsArgument) && this.cursor.skip('*')) ? "*" : this.cursor.name();
		}
		if (qualifier != null) {
			// pg_catalog.current_user is a function too
			boolean called = this.cursor.is(0, '(') || qualifier.equalsIgnoreCase("pg_catalog");
			this.cursor.note(called ? Role.OTHER : Role.COLUMN);
		}
		if (this.cursor.readsDialects() && skipToArguments()) {
			Expression call = call(this.cursor.previous().start(), name.toUpperCase(Locale.ROOT));
			return this.cursor.foreign(new DialectExpression.Qualified(this.cursor.since(start), call));
		}
		return this.cursor.reference(new Expression.Name(this.cursor.since(start), qualifier, name), false);
	}

	/**
	 * Skip the parenthesis that makes the last name that of a function, if it follows.
	 */
	private boolean skipToArguments() {
		if (this.cursor.is(0, '(')) {
			this.cursor.noteFunctionOrType();
		}
		return this.cursor.skip('(');
	}

	Expression literal() {
		SqlToken token = this.cursor.take();
		Place place = this.cursor.since(token.start());
		String text = token.text();
		if (token.type() != SqlToken.Type.LITERAL) {
			return new Literal(place, token.is("NULL") ? Literal.Kind.NULL : Literal.Kind.NUMBER, text);
		}
		// an unclosed literal has an odd number of quotes
		Cursor.require(text.chars().filter((c) -> c == '\'').count() % 2 == 0);
		return text.startsWith("'") ? new Literal(place, Literal.Kind.TEXT, token.name())
				: new Literal(place, Literal.Kind.BYTES, text);
	}

	Expression.Group group() throws SQLException {
		int start = this.cursor.start();
		this.cursor.expect('(');
		List<Expression> items = expressions();
		this.cursor.expect(')');
		return new Expression.Group(this.cursor.since(start), items);
	}

	private Expression subquery() throws SQLException {
		int start = this.cursor.start();
		boolean exists = this.cursor.skip("EXISTS");
		this.cursor.expect('(');
		Query query = this.queries.query();
		this.cursor.expect(')');
		return new Expression.Subquery(this.cursor.since(start), exists, query);
	}

	private Expression choice() throws SQLException {
		int start = this.cursor.take().start();
		Expression subject = this.cursor.is(0, "WHEN") ? null : expression();
		List<Expression> conditions = new ArrayList<>();
		List<Expression> results = new ArrayList<>();
		do {
			this.cursor.expect("WHEN");
			conditions.add(expression());
			this.cursor.expect("THEN");
			results.add(expression());
		}
		while (this.cursor.is(0, "WHEN"));
		if (this.cursor.skip("ELSE")) {
			results.add(expression());
		}
		this.cursor.expect("END");
		return new Expression.Case(this.cursor.since(start), subject, conditions, results);
	}

	private Expression cast() throws SQLException {
		int start = this.cursor.take().start();
		this.cursor.expect('(');
		Expression operand = expression();
		this.cursor.expect("AS");
		int typeStart = this.cursor.is(0, ')') ? this.cursor.since(start).end() : this.cursor.start();
		while (!this.cursor.is(0, ')')) {
			Cursor.require(this.cursor.isAtName());
			this.cursor.identifier(Role.OTHER);
			this.cursor.noteFunctionOrType();
			if (this.cursor.is(0, '(')) {
				group();
			}
		}
		Place type = this.cursor.since(typeStart);
		this.cursor.expect(')');
		return new Expression.Cast(this.cursor.since(start), operand, type);
	}

	private Expression call(int start, String name) throws SQLException {
		Expression spelling = this.foreign.call(start, name);
		if (spelling != null) {
			return spelling;
		}
		if (name.equals("GENERATE_SERIES") && this.cursor.readsDialects()) {
			List<Expression> bounds = expressions();
			this.cursor.expect(')');
			Cursor.require(bounds.size() == 2 || bounds.size() == 3);
			return this.cursor.foreign(new DialectExpression.Series(this.cursor.since(start), bounds));
		}
		boolean distinct = !this.cursor.skip("ALL") && this.cursor.skip("DISTINCT");
		List<Expression> arguments = (this.cursor.skip('*') || this.cursor.is(0, ')') || this.cursor.is(0, "ORDER"))
				? List.of() : expressions();
		if (arguments.size() == 1 && (this.cursor.is(0, "FROM") || this.cursor.is(0, "FOR")
				|| this.cursor.is(0, "USING") || this.cursor.is(0, "PLACING"))) {
			return this.foreign.callWithWords(start, name, arguments.get(0));
		}
		List<Expression> order = order();
		this.cursor.expect(')');
		boolean percentile = name.equals("PERCENTILE_CONT") && arguments.size() == 1 && !distinct && order.isEmpty()
				&& this.cursor.skip("WITHIN", "GROUP");
		if (percentile) {
			order = List.of(this.foreign.percentile(start, arguments.get(0)));
		}
		int argumentsEnd = this.cursor.since(start).end();
		Expression filter = null;
		if (this.cursor.is(1, '(') && this.cursor.skip("FILTER")) {
			this.cursor.expect('(');
			this.cursor.expect("WHERE");
			filter = expression();
			this.cursor.expect(')');
		}
		Expression.Window window = ((this.cursor.is(1, '(') || this.cursor.isName(1)) && this.cursor.skip("OVER"))
				? window() : null;
		if (percentile && window != null) {
			throw this.cursor.unsupported("percentile_cont with OVER",
					"Calculate it with GROUP BY in a subquery, and join that");
		}
		return new Expression.Call(this.cursor.since(start), name, distinct, arguments, order, argumentsEnd, filter,
				window);
	}

	/**
	 * Read the name or the definition of a window.
	 */
	Expression.Window window() throws SQLException {
		if (!this.cursor.skip('(')) {
			this.cursor.name();
			return new Expression.Window(List.of(), List.of(), List.of());
		}
		if (this.cursor.isAtName() && !this.cursor.is(0, "PARTITION") && !this.cursor.is(0, "RANGE")) {
			this.cursor.name();
		}
		List<Expression> partition = this.cursor.skip("PARTITION", "BY") ? expressions() : List.of();
		List<Expression> order = order();
		boolean range = this.cursor.is(0, "RANGE");
		List<Expression> offsets = new ArrayList<>();
		while (!this.cursor.skip(')')) {
			if (FRAME.contains(this.cursor.operator())) {
				this.cursor.take();
			}
			else {
				Expression offset = above(NOT);
				if (this.cursor.hasForeign(offset.place())) {
					throw this.cursor.unsupported("An interval or a cast with :: in the frame of a window",
							"Order by extract(epoch FROM time), and give the distance as a number");
				}
				offsets.add(offset);
			}
		}
		return new Expression.Window(partition, order, range ? offsets : List.of());
	}

}
