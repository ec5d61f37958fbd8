package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Parses the expressions that only other databases have.
 */
final class DialectExpressionParser {

	private static final Set<String> TYPES_OF_LITERALS = Set.of("DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "UUID",
			"JSON", "JSONB", "BOOLEAN", "NUMERIC");

	private static final Pattern UNIT = Pattern
		.compile("(YEAR|QUARTER|MONTH|WEEK|DAY|HOUR|MINUTE|SECOND|MICROSECOND)S?", Pattern.CASE_INSENSITIVE);

	private static final Set<String> WITH_UNIT_FIRST = Set.of("DATEADD", "TIMESTAMPADD");

	private static final Set<String> QUANTIFIERS = Set.of("ANY", "SOME", "ALL");

	private static final Pattern PLAIN_ARRAY = Pattern.compile("'\\{[^{}\"\\\\]*+}'");

	/**
	 * What SQLite may mean as an alias in brackets.
	 */
	private static final Pattern ALIAS = Pattern.compile("[\\p{L}_][\\p{L}\\w ]*+|\\s*+");

	private final Cursor cursor;

	private final ExpressionParser expressions;

	private final QueryParser queries;

	private final TypeParser types;

	DialectExpressionParser(Cursor cursor, ExpressionParser expressions, QueryParser queries) {
		this.cursor = cursor;
		this.expressions = expressions;
		this.queries = queries;
		this.types = new TypeParser(cursor);
	}

	/**
	 * Read the type behind {@code ::}.
	 */
	Expression cast(Expression operand) {
		TypeName type = this.types.ofCast();
		return this.cursor.foreign(new DialectExpression.Typed(from(operand), operand, type));
	}

	/**
	 * Read the parts of a text that follow on other lines.
	 */
	Expression continued(Expression first) {
		if (!(first instanceof Expression.Literal literal) || literal.kind() != Expression.Literal.Kind.TEXT
				|| !isAtContinuation()) {
			return first;
		}
		StringBuilder value = new StringBuilder(literal.value());
		while (isAtContinuation()) {
			value.append(this.cursor.take().name());
		}
		return this.cursor.foreign(new DialectExpression.Continued(from(first), value.toString()));
	}

	private boolean isAtContinuation() {
		return this.cursor.readsDialects() && this.cursor.isText(0)
				&& this.cursor.place(this.cursor.previousEnd(), this.cursor.start()).text().contains("\n");
	}

	private Place from(Expression first) {
		return this.cursor.since(first.place().start());
	}

	/**
	 * Complete {@code AT TIME ZONE}.
	 */
	Expression inZone(Expression time, Expression zone) {
		return this.cursor.foreign(new DialectExpression.InZone(from(time), time, zone));
	}

	/**
	 * Complete SIMILAR TO, {@code ~} or {@code ~~}.
	 */
	Expression match(Expression value, boolean negated, String operator, Expression pattern) {
		return this.cursor.foreign(new DialectExpression.Match(from(value), value, negated, operator, pattern));
	}

	Expression json(Expression left, String operator, Expression right) {
		return this.cursor.foreign(new DialectExpression.JsonOperation(from(left), left, operator, right));
	}

	/**
	 * Read the subscripts that touch a column or a parenthesis.
	 */
	Expression subscripted(Expression operand) throws SQLException {
		SqlToken token = this.cursor.peek(0);
		if (token == null || !isSubscript(token) || token.start() != operand.place().end()
				|| !this.cursor.readsDialects() || ALIAS.matcher(token.name()).matches()) {
			return operand;
		}
		if (SqlTokens.all(token.name())
			.stream()
			.anyMatch((part) -> part.type() == SqlToken.Type.PARAMETER || part.is(':'))) {
			throw Unsupported.subscript();
		}
		this.cursor.take();
		this.cursor.descend();
		Expression part = subscripted(
				this.cursor.foreign(new DialectExpression.Subscript(from(operand), operand, token.name())));
		this.cursor.ascend();
		return part;
	}

	/**
	 * Read OVERLAPS, if it follows a pair.
	 */
	Expression overlaps(Expression operand) throws SQLException {
		if (!(operand instanceof Expression.Group first) || first.items().size() != 2
				|| !this.cursor.skip("OVERLAPS")) {
			return operand;
		}
		List<Expression> second = this.expressions.group().items();
		Cursor.require(second.size() == 2);
		return this.cursor.foreign(new DialectExpression.Overlaps(from(first), first.items(), second));
	}

	/**
	 * Read the order behind WITHIN GROUP, and return its term. NULL is left out wherever
	 * it sorts.
	 */
	Expression percentile(int start, Expression fraction) throws SQLException {
		this.cursor.expect('(');
		this.cursor.expect("ORDER", "BY");
		Expression value = this.expressions.expression();
		boolean descending = !this.cursor.skip("ASC") && this.cursor.skip("DESC");
		if (!this.cursor.skip("NULLS", "FIRST")) {
			this.cursor.skip("NULLS", "LAST");
		}
		this.cursor.expect(')');
		if (fraction instanceof DialectExpression.Constructed) {
			throw this.cursor.unsupported("percentile_cont of an array", "Call it once for each fraction");
		}
		this.cursor.foreign(new DialectExpression.Percentile(this.cursor.since(start), fraction, value, descending));
		return value;
	}

	boolean isAtQuantifier() {
		return this.cursor.is(1, '(') && QUANTIFIERS.contains(this.cursor.operator());
	}

	/**
	 * Read ANY or ALL behind an operator.
	 */
	Expression quantified(Expression value, String operator) throws SQLException {
		boolean all = this.cursor.take().is("ALL");
		boolean membership = operator.equals(all ? "<>" : "=");
		this.cursor.expect('(');
		if (this.cursor.isAtQuery(0) && !membership) {
			throw this.cursor.unsupported(operator + (all ? " ALL" : " ANY") + " with a query",
					"Use EXISTS, or compare with min or max");
		}
		if ((membership || operator.matches("[<=>]++")) && !this.cursor.isAtQuery(0) && !isAtItems(0)) {
			Expression array = this.expressions.expression();
			this.cursor.expect(')');
			return this.cursor.foreign(membership ? new DialectExpression.Membership(from(value), value, all, array)
					: new DialectExpression.ComparedItems(from(value), value, operator, all, array));
		}
		Query query = this.cursor.isAtQuery(0) ? this.queries.query() : null;
		DialectExpression.Array array = (query == null) ? array() : null;
		Cursor.require(membership || array == null || !array.isEmpty());
		this.cursor.expect(')');
		return this.cursor.foreign(new DialectExpression.Quantified(from(value), value, operator, all, query, array));
	}

	/**
	 * Read an array whose items are written out.
	 */
	DialectExpression.Array array() throws SQLException {
		this.cursor.descend();
		DialectExpression.Array array = new DialectExpression.Array(new ArrayList<>(), new ArrayList<>(),
				new ArrayList<>());
		if (this.cursor.skip('(')) {
			array = array();
			this.cursor.expect(')');
		}
		else if (isAtArray()) {
			this.cursor.take();
			array.items().addAll(this.cursor.is(0, ']') ? List.of() : this.expressions.expressions());
			this.cursor.expect(']');
		}
		else if (PLAIN_ARRAY.matcher(this.cursor.token().text()).matches()) {
			String list = this.cursor.take().name().replaceAll("[{}]", "");
			array.texts().addAll(list.isBlank() ? List.of() : Stream.of(list.split(",")).map(String::strip).toList());
		}
		else {
			throw this.cursor.unsupported("An array that is not written as ARRAY[…]", "List the values: IN (?, ?, ?)");
		}
		if (this.cursor.operator().equals("::")) {
			this.cursor.skipOperator("::");
			array.casts().add(this.types.ofCast());
		}
		this.cursor.ascend();
		return array;
	}

	boolean isAtItems(int ahead) {
		int depth = ahead;
		while (this.cursor.is(depth, '(')) {
			depth++;
		}
		SqlToken first = this.cursor.peek(depth);
		return first != null
				&& (first.text().equalsIgnoreCase("ARRAY[") || PLAIN_ARRAY.matcher(first.text()).matches());
	}

	private static boolean isSubscript(@Nullable SqlToken token) {
		return token != null && token.text().startsWith("[");
	}

	private boolean isAtArray() {
		return this.cursor.is(0, SqlToken.Type.SYMBOL) && this.cursor.operator().equalsIgnoreCase("ARRAY[");
	}

	/**
	 * Read an operand that begins with a word, if it is foreign.
	 */
	@Nullable Expression operand(String word) throws SQLException {
		int start = this.cursor.start();
		if (isAtArray() || word.equals("(") && isSubscript(this.cursor.peek(this.cursor.length(0)))
				&& this.cursor.is(1, SqlToken.Type.SYMBOL)
				&& Objects.requireNonNull(this.cursor.peek(1)).text().equalsIgnoreCase("ARRAY[")) {
			return element(start);
		}
		boolean zoned = this.cursor.is(2, "TIME") && this.cursor.is(3, "ZONE") && this.cursor.isText(4);
		if (TYPES_OF_LITERALS.contains(word) && (this.cursor.isText(1) || zoned)) {
			TypeName type = this.types.ofCast();
			Expression text = this.expressions.literal();
			return this.cursor.foreign(new DialectExpression.Typed(this.cursor.since(start), text, type));
		}
		if (word.equals("ARRAY") && this.cursor.is(1, '(') && this.cursor.isAtQuery(2)) {
			this.cursor.take();
			this.cursor.take();
			Query query = this.queries.query();
			return this.cursor.foreign(new DialectExpression.Collected(close(start), query));
		}
		if (word.equals("INTERVAL")) {
			return interval(start);
		}
		if (this.cursor.skip("NEXT", "VALUE", "FOR") || this.cursor.skip("CURRENT", "VALUE", "FOR")) {
			while (this.cursor.is(1, '.')) {
				this.cursor.name();
				this.cursor.take();
			}
			SqlToken sequence = this.cursor.take();
			this.cursor.note(Role.OTHER);
			return this.cursor.foreign(new DialectExpression.SequenceValue(this.cursor.since(start),
					word.equals("NEXT") ? "nextval" : "currval", sequence));
		}
		if (word.equals("VALUES") && this.cursor.is(1, '(') && this.cursor.is(3, ')')) {
			this.cursor.take();
			String column = this.cursor.names().get(0);
			return this.cursor.foreign(new DialectExpression.NewValue(this.cursor.since(start), column));
		}
		if (word.startsWith("_UTF8") && this.cursor.isText(1)) {
			this.cursor.take();
			Expression text = this.expressions.literal();
			return this.cursor.foreign(new DialectExpression.Introduced(this.cursor.since(start), text));
		}
		return null;
	}

	/**
	 * Read an array, and its subscript if it has one.
	 */
	private Expression element(int start) throws SQLException {
		Cursor.require(this.cursor.readsDialects());
		DialectExpression.Array array = array();
		SqlToken subscript = this.cursor.peek(0);
		if (subscript == null || !isSubscript(subscript)) {
			return this.cursor.foreign(new DialectExpression.Constructed(this.cursor.since(start), array));
		}
		if (subscript.text().contains("?") || array.isEmpty()) {
			throw Unsupported.subscript();
		}
		this.cursor.take();
		return this.cursor.foreign(new DialectExpression.Element(this.cursor.since(start), array, subscript.name()));
	}

	private @Nullable Expression interval(int start) {
		int sign = this.cursor.is(1, '-') ? 1 : 0;
		SqlToken unit = this.cursor.peek(2 + sign);
		boolean hasUnit = unit != null && UNIT.matcher(unit.text()).matches() && (this.cursor.isName(1 + sign)
				|| this.cursor.is(1 + sign, SqlToken.Type.NUMBER) || this.cursor.is(1 + sign, SqlToken.Type.PARAMETER));
		if (!hasUnit && !this.cursor.isText(1)) {
			return null;
		}
		this.cursor.take();
		boolean negative = this.cursor.skip('-');
		SqlToken amount = this.cursor.take();
		String name = hasUnit ? this.cursor.take().text() : null;
		boolean literal = amount.type() == SqlToken.Type.LITERAL || amount.type() == SqlToken.Type.NUMBER;
		// the unit would cut a fraction off
		Cursor.require(!hasUnit || !literal || !amount.text().contains("."));
		return this.cursor.foreign(new DialectExpression.Interval(this.cursor.since(start), negative, amount, name));
	}

	/**
	 * Read the arguments of a call, if words stand before or between them.
	 * @param start the index of its name
	 */
	@Nullable Expression call(int start, String name) throws SQLException {
		if (name.equals("EXTRACT") && this.cursor.is(1, "FROM")) {
			String field = this.cursor.take().name();
			this.cursor.take();
			Expression source = this.expressions.expression();
			return this.cursor.foreign(new DialectExpression.Extract(close(start), field, source));
		}
		if (WITH_UNIT_FIRST.contains(name) && UNIT.matcher(this.cursor.operator()).matches()) {
			Place unit = this.cursor.since(this.cursor.take().start());
			this.cursor.expect(',');
			this.expressions.expressions();
			return this.cursor.foreign(new DialectExpression.CallWithUnit(close(start), unit));
		}
		if (name.equals("MAKE_INTERVAL")) {
			return intervalOfParts(start);
		}
		if (name.equals("POSITION")) {
			Expression part = this.expressions.operandOfTest();
			Cursor.require(this.cursor.skip("IN") || this.cursor.skip(','));
			Expression text = this.expressions.expression();
			return this.cursor.foreign(new DialectExpression.Position(close(start), part, text));
		}
		boolean hasWords = name.equals("TRIM") && this.cursor.isAny(Set.of("LEADING", "TRAILING", "BOTH", "FROM"))
				&& !this.cursor.is(1, ')') && !this.cursor.is(1, ',');
		return hasWords ? trim(start) : null;
	}

	private Expression trim(int start) throws SQLException {
		String label = this.cursor.skip("LEADING") ? "ltrim" : this.cursor.skip("TRAILING") ? "rtrim" : "btrim";
		this.cursor.skip("BOTH");
		boolean blanks = this.cursor.skip("FROM");
		Expression first = this.expressions.expression();
		Expression second = blanks ? null : this.queries.condition("FROM");
		return this.cursor.foreign((second != null) ? new DialectExpression.Trim(close(start), label, first, second)
				: new DialectExpression.Trim(close(start), label, null, first));
	}

	private Expression intervalOfParts(int start) throws SQLException {
		List<String> units = new ArrayList<>();
		List<Expression> amounts = new ArrayList<>();
		do {
			units.add(this.cursor.name());
			this.cursor.expect('=');
			this.cursor.expect('>');
			amounts.add(this.expressions.expression());
		}
		while (this.cursor.skip(','));
		return this.cursor.foreign(new DialectExpression.IntervalOfParts(close(start), units, amounts));
	}

	/**
	 * Read the rest of a call whose first argument is followed by FROM, FOR, USING or
	 * PLACING.
	 */
	Expression callWithWords(int start, String name, Expression first) throws SQLException {
		if (name.equals("TRIM")) {
			this.cursor.expect("FROM");
			Expression text = this.expressions.expression();
			return this.cursor.foreign(new DialectExpression.Trim(close(start), "btrim", first, text));
		}
		if (name.equals("CONVERT") && this.cursor.skip("USING")) {
			if (!this.cursor.skipAny(Set.of("UTF8", "UTF8MB3", "UTF8MB4"))) {
				throw this.cursor.unsupported("CONVERT to " + this.cursor.operator(),
						"All text is Unicode: write USING utf8mb4");
			}
			return this.cursor.foreign(new DialectExpression.Typed(close(start), first, TypeName.parse("text")));
		}
		if (name.equals("OVERLAY") && this.cursor.skip("PLACING")) {
			Expression part = this.expressions.expression();
			this.cursor.expect("FROM");
			Expression position = this.expressions.expression();
			Expression replaced = this.queries.condition("FOR");
			return this.cursor.foreign(new DialectExpression.Overlay(close(start), first, part, position, replaced));
		}
		Cursor.require(name.equals("SUBSTRING"));
		Expression from = this.queries.condition("FROM");
		Expression length = this.queries.condition("FOR");
		return this.cursor.foreign(new DialectExpression.Substring(close(start), first, from, length));
	}

	/**
	 * Read the parenthesis that ends a call, and return the place of the call.
	 */
	private Place close(int start) {
		this.cursor.expect(')');
		return this.cursor.since(start);
	}

}
