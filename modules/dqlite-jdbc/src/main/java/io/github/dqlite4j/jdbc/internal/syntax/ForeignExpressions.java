package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Reads the expressions that only other databases parse, and respells them as calls and
 * lists. The rules of the translation then give those their meaning.
 */
final class ForeignExpressions {

	private static final Set<String> TYPES_OF_LITERALS = Set.of("DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "UUID",
			"JSON", "JSONB", "BOOLEAN", "NUMERIC");

	private static final Pattern UNIT = Pattern
		.compile("(YEAR|QUARTER|MONTH|WEEK|DAY|HOUR|MINUTE|SECOND|MICROSECOND)S?", Pattern.CASE_INSENSITIVE);

	private static final Set<String> WITH_UNIT_FIRST = Set.of("DATEADD", "TIMESTAMPADD");

	private static final Set<String> QUANTIFIERS = Set.of("ANY", "SOME", "ALL");

	private static final Pattern PLAIN_ARRAY = Pattern.compile("'\\{[^{}\"\\\\]*+}'");

	private final Cursor cursor;

	private final ExpressionParser expressions;

	private final QueryParser queries;

	ForeignExpressions(Cursor cursor, ExpressionParser expressions, QueryParser queries) {
		this.cursor = cursor;
		this.expressions = expressions;
		this.queries = queries;
	}

	/**
	 * Replace what was read since an index.
	 * @param label the name that PostgreSQL gives such a result column, or an empty text
	 * @return a stand-in, because only the new text gets a tree
	 */
	private Expression respelled(int start, String label, String text) {
		return new Expression.Name(this.cursor.respell(start, text), null, label);
	}

	/**
	 * Return the name of a result column whose expression is respelled, or an empty text.
	 */
	static String label(Expression expression) {
		if (expression instanceof Expression.Group group && group.items().size() == 1) {
			return label(group.items().get(0));
		}
		if (expression instanceof Expression.Call call) {
			return call.name().toLowerCase(Locale.ROOT);
		}
		return (expression instanceof Expression.Name name) ? name.name() : "";
	}

	private static String cast(String operand, String type) {
		return "pg_cast(" + operand + ", " + Quoting.literal(type) + ")";
	}

	/**
	 * Read the type behind {@code ::}.
	 */
	Expression cast(Expression operand) throws SQLException {
		String type = type();
		Expression bare = (operand instanceof Expression.Group group && group.items().size() == 1)
				? group.items().get(0) : operand;
		return respelled(operand.place().start(), label(operand), cast(this.cursor.text(bare), type));
	}

	private String type() throws SQLException {
		int start = this.cursor.start();
		this.cursor.name();
		if (!this.cursor.skip("VARYING")) {
			this.cursor.skip("PRECISION");
		}
		if (this.cursor.is(0, '(')) {
			this.expressions.group();
		}
		if (!this.cursor.skip("WITH", "TIME", "ZONE")) {
			this.cursor.skip("WITHOUT", "TIME", "ZONE");
		}
		if (this.cursor.is(0, SqlToken.Type.QUOTED_NAME) && this.cursor.token().text().startsWith("[")) {
			this.cursor.take();
		}
		return this.cursor.since(start).text();
	}

	/**
	 * Replace {@code AT TIME ZONE}.
	 */
	Expression inZone(Expression time, Expression zone) throws SQLException {
		return respelled(time.place().start(), "timezone",
				"timezone(" + this.cursor.text(zone) + ", " + this.cursor.text(time) + ")");
	}

	/**
	 * Replace {@code ~}, {@code ~~} and their forms with {@code !} and {@code *}.
	 */
	Expression match(Expression value, String operator, Expression pattern) throws SQLException {
		String left = this.cursor.text(value);
		String right = this.cursor.text(pattern);
		boolean folds = operator.endsWith("*");
		String test = operator.contains("~~") ? "(" + left + ")" + (folds ? " ILIKE (" : " LIKE (") + right + ")"
				: "regexp_like(" + left + ", " + right + (folds ? ", 'i')" : ")");
		return respelled(value.place().start(), "", (operator.startsWith("!") ? "(NOT " : "(") + test + ")");
	}

	Expression similar(Expression value, boolean negated, Expression pattern) throws SQLException {
		return respelled(value.place().start(), "", (negated ? "(NOT " : "(") + "pg_similar(" + this.cursor.text(value)
				+ ", " + this.cursor.text(pattern) + "))");
	}

	boolean isAtQuantifier() {
		return this.cursor.is(1, '(') && QUANTIFIERS.contains(this.cursor.operator());
	}

	/**
	 * Read ANY or ALL behind an operator.
	 */
	Expression quantified(Expression value, String operator) throws SQLException {
		boolean all = this.cursor.take().is("ALL");
		String left = this.cursor.text(value);
		String in = operator.equals(all ? "<>" : "=") ? (all ? " NOT IN (" : " IN (") : null;
		this.cursor.expect('(');
		String text;
		if (this.cursor.isAtQuery(0)) {
			if (in == null) {
				throw this.cursor.unsupported(operator + (all ? " ALL" : " ANY") + " with a query",
						"Use EXISTS, or compare with min or max");
			}
			text = left + in + this.cursor.text(this.queries.query().place()) + ")";
		}
		else {
			List<String> items = array();
			Cursor.require(in != null || !items.isEmpty());
			text = (in != null) ? left + in + String.join(", ", items) + ")"
					: items.stream()
						.map((item) -> left + " " + operator + " (" + item + ")")
						.collect(Collectors.joining(all ? " AND " : " OR ", "(", ")"));
		}
		this.cursor.expect(')');
		return respelled(value.place().start(), "", text);
	}

	/**
	 * Read an array whose items are written out.
	 */
	List<String> array() throws SQLException {
		this.cursor.descend();
		List<String> items = new ArrayList<>();
		if (this.cursor.skip('(')) {
			items = array();
			this.cursor.expect(')');
		}
		else if (isAtArray()) {
			this.cursor.take();
			for (Expression item : this.cursor.is(0, ']') ? List.<Expression>of() : this.expressions.expressions()) {
				items.add(this.cursor.text(item));
			}
			this.cursor.expect(']');
		}
		else if (PLAIN_ARRAY.matcher(this.cursor.token().text()).matches()) {
			String list = this.cursor.take().name().replaceAll("[{}]", "");
			for (String item : list.isBlank() ? new String[0] : list.split(",")) {
				items.add(item.strip().equalsIgnoreCase("NULL") ? "NULL" : Quoting.literal(item.strip()));
			}
		}
		else {
			throw this.cursor.unsupported("An array that is not written as ARRAY[…]", "List the values: IN (?, ?, ?)");
		}
		if (this.cursor.operator().equals("::")) {
			this.cursor.skipOperator("::");
			String type = type().replaceFirst("\\[.*", "");
			items.replaceAll((item) -> cast(item, type));
		}
		this.cursor.ascend();
		return items;
	}

	private boolean isAtArray() {
		return this.cursor.is(0, SqlToken.Type.SYMBOL) && this.cursor.operator().equalsIgnoreCase("ARRAY[");
	}

	/**
	 * Read an operand that begins with a word, if it is foreign.
	 */
	@Nullable Expression operand(String word) throws SQLException {
		int start = this.cursor.start();
		if (isAtArray() || word.equals("(") && this.cursor.is(1, SqlToken.Type.SYMBOL)
				&& Objects.requireNonNull(this.cursor.peek(1)).text().equalsIgnoreCase("ARRAY[")) {
			return element(start);
		}
		boolean zoned = this.cursor.is(2, "TIME") && this.cursor.is(3, "ZONE") && this.cursor.isText(4);
		if (TYPES_OF_LITERALS.contains(word) && (this.cursor.isText(1) || zoned)) {
			String type = type();
			return respelled(start, "", cast(this.cursor.take().text(), type));
		}
		if (word.equals("INTERVAL")) {
			return interval(start);
		}
		if (this.cursor.skip("NEXT", "VALUE", "FOR") || this.cursor.skip("CURRENT", "VALUE", "FOR")) {
			String function = word.equals("NEXT") ? "nextval" : "currval";
			return respelled(start, function, function + "(" + Quoting.literal(this.cursor.take().text()) + ")");
		}
		if (word.equals("VALUES") && this.cursor.is(1, '(') && this.cursor.is(3, ')')) {
			// MySQL's name for a value of the new row
			this.cursor.take();
			String column = this.cursor.names().get(0);
			return respelled(start, "", "excluded." + Quoting.identifier(column));
		}
		if (word.startsWith("_UTF8") && this.cursor.isText(1)) {
			this.cursor.take();
			return respelled(start, "", this.cursor.take().text());
		}
		return null;
	}

	/**
	 * Read an array that is only written to pick one of its items. The scanner takes the
	 * subscript for a name.
	 */
	private Expression element(int start) throws SQLException {
		this.cursor.respelling();
		List<String> items = array();
		SqlToken subscript = this.cursor.peek(0);
		if (subscript == null || !subscript.text().startsWith("[") || subscript.text().contains("?")
				|| items.isEmpty()) {
			throw Unsupported.array();
		}
		StringBuilder choice = new StringBuilder(
				"CASE " + cast(StatementParser.respellExpression(this.cursor.take().name()), "integer"));
		for (int i = 0; i < items.size(); i++) {
			choice.append(" WHEN ").append(i + 1).append(" THEN ").append(items.get(i));
		}
		return respelled(start, "array", choice + " END");
	}

	private @Nullable Expression interval(int start) throws SQLException {
		int sign = this.cursor.is(1, '-') ? 1 : 0;
		SqlToken unit = this.cursor.peek(2 + sign);
		boolean hasUnit = unit != null && UNIT.matcher(unit.text()).matches() && (this.cursor.isName(1 + sign)
				|| this.cursor.is(1 + sign, SqlToken.Type.NUMBER) || this.cursor.is(1 + sign, SqlToken.Type.PARAMETER));
		if (!hasUnit && !this.cursor.isText(1)) {
			return null;
		}
		this.cursor.take();
		String minus = this.cursor.skip('-') ? "-" : "";
		SqlToken amount = this.cursor.take();
		if (!hasUnit) {
			return respelled(start, "", cast(amount.text(), "interval"));
		}
		String name = " " + this.cursor.take().text();
		boolean literal = amount.type() == SqlToken.Type.LITERAL || amount.type() == SqlToken.Type.NUMBER;
		// the unit would cut a fraction off
		Cursor.require(!literal || !amount.text().contains("."));
		return respelled(start, "", cast(literal ? Quoting.literal(minus + amount.name() + name)
				: "(" + minus + amount.text() + ") || " + Quoting.literal(name), "interval"));
	}

	/**
	 * Read the arguments of a call, if words stand before or between them.
	 * @param start the index of its name
	 */
	@Nullable Expression call(int start, String name) throws SQLException {
		if (name.equals("EXTRACT") && this.cursor.is(1, "FROM")) {
			String field = Quoting.literal(this.cursor.take().name());
			this.cursor.take();
			return finish(start, name, "extract(" + field + ", " + next());
		}
		if (WITH_UNIT_FIRST.contains(name) && UNIT.matcher(this.cursor.operator()).matches()) {
			this.cursor.respell(this.cursor.start(), Quoting.literal(this.cursor.take().text()));
			this.cursor.expect(',');
			this.expressions.expressions();
			this.cursor.expect(')');
			return new Expression.Name(this.cursor.since(start), null, "");
		}
		if (name.equals("MAKE_INTERVAL")) {
			return intervalOfParts(start);
		}
		if (name.equals("POSITION")) {
			String part = this.cursor.text(this.expressions.operandOfTest());
			Cursor.require(this.cursor.skip("IN") || this.cursor.skip(','));
			return finish(start, name, "strpos(" + next() + ", " + part);
		}
		if (name.equals("TRIM") && Set.of("LEADING", "TRAILING", "BOTH", "FROM").contains(this.cursor.operator())
				&& !this.cursor.is(1, ')') && !this.cursor.is(1, ',')) {
			String function = this.cursor.skip("LEADING") ? "ltrim" : this.cursor.skip("TRAILING") ? "rtrim" : "btrim";
			this.cursor.skip("BOTH");
			boolean blanks = this.cursor.skip("FROM");
			String first = next();
			return finish(start, function,
					function + "(" + ((!blanks && this.cursor.skip("FROM")) ? next() + ", " : "") + first);
		}
		return null;
	}

	private Expression intervalOfParts(int start) throws SQLException {
		List<String> parts = new ArrayList<>();
		do {
			String unit = this.cursor.name();
			this.cursor.expect('=');
			this.cursor.expect('>');
			parts.add(cast("(" + next() + ") || " + Quoting.literal(" " + unit), "interval"));
		}
		while (this.cursor.skip(','));
		return finish(start, "make_interval", "(" + String.join(" + ", parts));
	}

	/**
	 * Read the rest of a call whose first argument is followed by FROM or FOR.
	 */
	Expression callWithWords(int start, String name, Expression first) throws SQLException {
		String text = this.cursor.text(first);
		if (name.equals("TRIM")) {
			this.cursor.expect("FROM");
			return finish(start, "btrim", "btrim(" + next() + ", " + text);
		}
		Cursor.require(name.equals("SUBSTRING"));
		String from = this.cursor.skip("FROM") ? next() : "1";
		return finish(start, name,
				"pg_substring(" + text + ", " + from + (this.cursor.skip("FOR") ? ", " + next() : ""));
	}

	private String next() throws SQLException {
		return this.cursor.text(this.expressions.expression());
	}

	private Expression finish(int start, String label, String call) {
		this.cursor.expect(')');
		return respelled(start, label.toLowerCase(Locale.ROOT), call + ")");
	}

}
