package io.github.dqlite4j.jdbc.internal.translation.dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Writes the expressions of other databases as calls and lists.
 * <p>
 * {@code a::int} becomes {@code pg_cast(a, 'int')}, and {@code ARRAY[1, 2]} becomes
 * {@code pg_array(1, 2)}. Later rules translate these calls.
 */
final class ExpressionRewriter {

	private final DialectRewriter text;

	ExpressionRewriter(DialectRewriter text) {
		this.text = text;
	}

	String of(DialectExpression expression) throws SQLException {
		if (expression instanceof DialectExpression.Typed typed) {
			Expression operand = (typed.operand() instanceof Expression.Group group && group.items().size() == 1)
					? group.items().get(0) : typed.operand();
			return cast(this.text.of(operand), typed.type().place().text());
		}
		if (expression instanceof DialectExpression.Match match) {
			return (match.negated() ? "(NOT " : "(") + test(match) + ")";
		}
		if (expression instanceof DialectExpression.JsonOperation json) {
			return JsonRewriter.of(json, this.text.of(json.left()), this.text.of(json.right()));
		}
		if (expression instanceof DialectExpression.Quantified quantified) {
			return quantified(quantified);
		}
		if (expression instanceof DialectExpression.Membership test) {
			return (test.negated() ? "(NOT " : "(") + "pg_any(" + this.text.of(test.value()) + ", "
					+ this.text.of(test.array()) + "))";
		}
		if (expression instanceof DialectExpression.Constructed constructed) {
			return constructed(constructed.array());
		}
		if (expression instanceof DialectExpression.Element element) {
			return element(element);
		}
		if (expression instanceof DialectExpression.Subscript part) {
			return "pg_subscript(" + this.text.of(part.value()) + ", " + DialectRewriter.expression(part.subscript())
					+ ")";
		}
		if (expression instanceof DialectExpression.Collected rows) {
			// with a limit, the engine keeps the order of the query
			return "coalesce((WITH dqlite_items(dqlite_item) AS (" + this.text.of(rows.query().place())
					+ ") SELECT array_agg(dqlite_item) FROM (SELECT dqlite_item FROM dqlite_items LIMIT -1 OFFSET 0)), '{}')";
		}
		if (expression instanceof DialectExpression.Interval interval) {
			return cast(interval(interval), "interval");
		}
		if (expression instanceof DialectExpression.IntervalOfParts interval) {
			return sum(interval);
		}
		if (expression instanceof DialectExpression.Qualified) {
			// a function of another schema may be another one, so it is not understood
			return this.text.of(expression);
		}
		if (expression instanceof DialectExpression.Continued literal) {
			return Quoting.literal(literal.value());
		}
		if (expression instanceof DialectExpression.NewValue value) {
			return "excluded." + Quoting.identifier(value.column());
		}
		return (expression instanceof DialectExpression.Introduced introduced) ? this.text.of(introduced.text())
				: call(expression);
	}

	private String call(DialectExpression expression) throws SQLException {
		if (expression instanceof DialectExpression.Series series) {
			return new SeriesRewriter(this.text, series.arguments()).call();
		}
		if (expression instanceof DialectExpression.Overlaps periods) {
			return overlaps(periods.first(), periods.second());
		}
		if (expression instanceof DialectExpression.ComparedItems test) {
			return compared(test);
		}
		if (expression instanceof DialectExpression.Percentile percentile) {
			return "pg_percentile_cont(%s, %s, '%s')".formatted(this.text.of(percentile.value()),
					this.text.of(percentile.fraction()), percentile.descending() ? "desc" : "asc");
		}
		if (expression instanceof DialectExpression.Power power) {
			return "power(" + this.text.of(power.base()) + ", " + this.text.of(power.exponent()) + ")";
		}
		if (expression instanceof DialectExpression.BitXor bits) {
			return "(((%1$s) | (%2$s)) - ((%1$s) & (%2$s)))".formatted(this.text.of(bits.left()),
					this.text.of(bits.right()));
		}
		if (expression instanceof DialectExpression.Symmetric symmetric) {
			Expression.Between test = symmetric.test();
			return "(%4$s(%1$s BETWEEN %2$s AND %3$s OR %1$s BETWEEN %3$s AND %2$s))".formatted(
					this.text.of(test.value()), this.text.of(test.low()), this.text.of(test.high()),
					test.negated() ? "NOT " : "");
		}
		if (expression instanceof DialectExpression.Overlay overlay) {
			String part = this.text.of(overlay.part());
			return "(pg_substring(%1$s, 1, (%3$s) - 1) || (%2$s) || pg_substring(%1$s, (%3$s) + (%4$s)))".formatted(
					this.text.of(overlay.text()), part, this.text.of(overlay.start()),
					(overlay.length() != null) ? this.text.of(overlay.length()) : "length(" + part + ")");
		}
		if (expression instanceof DialectExpression.InZone zoned) {
			return "timezone(" + this.text.of(zoned.zone()) + ", " + this.text.of(zoned.time()) + ")";
		}
		if (expression instanceof DialectExpression.SequenceValue value) {
			return value.label() + "(" + Quoting.literal(value.sequence().text()) + ")";
		}
		if (expression instanceof DialectExpression.Extract extract) {
			return "extract(" + Quoting.literal(extract.field()) + ", " + this.text.of(extract.source()) + ")";
		}
		if (expression instanceof DialectExpression.Position position) {
			// the inner parentheses tell it from strpos, which ignores the case of a
			// citext
			return "strpos((" + this.text.of(position.text()) + "), " + this.text.of(position.part()) + ")";
		}
		if (expression instanceof DialectExpression.Trim trim) {
			return trim.label() + "(" + this.text.of(trim.text()) + argument(trim.characters(), "") + ")";
		}
		if (expression instanceof DialectExpression.Substring part) {
			return "pg_substring(" + this.text.of(part.text()) + argument(part.start(), ", 1")
					+ argument(part.length(), "") + ")";
		}
		Place unit = ((DialectExpression.CallWithUnit) expression).unit();
		this.text.put(unit, Quoting.literal(unit.text()));
		return this.text.of(expression);
	}

	/**
	 * A period includes its start, but not its end. If one of its times is NULL, the
	 * other one is the start, and {@code max} leaves the end unknown.
	 */
	private String overlaps(List<Expression> first, List<Expression> second) throws SQLException {
		return ("(CASE WHEN least(%1$s) > least(%2$s) THEN least(%1$s) < max(%2$s) OR max(%1$s) < max(%2$s) "
				+ "WHEN least(%1$s) < least(%2$s) THEN least(%2$s) < max(%1$s) OR max(%2$s) < max(%1$s) "
				+ "WHEN max(%1$s) NOTNULL AND max(%2$s) NOTNULL THEN true END)")
			.formatted(this.text.of(first.get(0)) + ", " + this.text.of(first.get(1)),
					this.text.of(second.get(0)) + ", " + this.text.of(second.get(1)));
	}

	/**
	 * One item can decide the test. Otherwise a NULL among the comparisons leaves it
	 * unknown.
	 */
	private String compared(DialectExpression.ComparedItems test) throws SQLException {
		String array = this.text.of(test.array());
		String value = this.text.of(test.value());
		Expression tree = StatementParser.expression(value);
		if (tree != null && Origin.isBoundToRows(tree)) {
			throw RepeatedOperands.boundToRows();
		}
		String items = QueryRewriter.setReturning(
				new DialectClause.Members(test.place(), "unnest", test.array(), false, "dqlite_each", List.of()),
				array);
		return "(CASE WHEN %1$s IS %2$s) THEN %2$s WHEN (%4$s) NOTNULL AND NOT %1$s ISNULL) THEN %3$s END)".formatted(
				"EXISTS (SELECT 1 FROM " + items + " WHERE (" + value + " " + test.operator() + " dqlite_each)",
				!test.all(), test.all(), array);
	}

	private String argument(@Nullable Expression argument, String omitted) throws SQLException {
		return (argument != null) ? ", " + this.text.of(argument) : omitted;
	}

	private static String cast(String operand, String type) {
		return "pg_cast(" + operand + ", " + Quoting.literal(type) + ")";
	}

	private String test(DialectExpression.Match match) throws SQLException {
		String left = this.text.of(match.value());
		String right = this.text.of(match.pattern());
		return switch (match.operator()) {
			case "SIMILAR" -> "pg_similar(" + left + ", " + right + ")";
			case "~~" -> "(" + left + ") LIKE (" + right + ")";
			case "~~*" -> "(" + left + ") ILIKE (" + right + ")";
			case "~*" -> "regexp_like(" + left + ", " + right + ", 'i')";
			default -> "regexp_like(" + left + ", " + right + ")";
		};
	}

	private String quantified(DialectExpression.Quantified test) throws SQLException {
		String left = this.text.of(test.value());
		Query query = test.query();
		List<String> items = (query != null) ? List.of(this.text.of(query.place()))
				: items(Objects.requireNonNull(test.array()));
		if (test.operator().equals(test.all() ? "<>" : "=")) {
			return left + (test.all() ? " NOT IN (" : " IN (") + String.join(", ", items) + ")";
		}
		return items.stream()
			.map((item) -> left + " " + test.operator() + " (" + item + ")")
			.collect(Collectors.joining(test.all() ? " AND " : " OR ", "(", ")"));
	}

	List<String> items(DialectExpression.Array array) throws SQLException {
		List<String> items = new ArrayList<>();
		for (Expression item : array.items()) {
			items.add(this.text.of(item));
		}
		array.texts().forEach((item) -> items.add(item.equalsIgnoreCase("NULL") ? "NULL" : Quoting.literal(item)));
		for (TypeName type : array.casts()) {
			items.replaceAll((item) -> cast(item, type.place().text().replaceFirst("\\[.*", "")));
		}
		return items;
	}

	private String constructed(DialectExpression.Array array) throws SQLException {
		String sql = "pg_array("
				+ String.join(", ", items(new DialectExpression.Array(array.items(), array.texts(), List.of()))) + ")";
		for (TypeName type : array.casts()) {
			sql = cast(sql, type.place().text());
		}
		return sql;
	}

	private String element(DialectExpression.Element element) throws SQLException {
		List<String> items = items(element.array());
		StringBuilder choice = new StringBuilder(
				"CASE " + cast(DialectRewriter.expression(element.subscript()), "integer"));
		for (int i = 0; i < items.size(); i++) {
			choice.append(" WHEN ").append(i + 1).append(" THEN ").append(items.get(i));
		}
		return choice + " END";
	}

	private static String interval(DialectExpression.Interval interval) {
		SqlToken amount = interval.amount();
		if (interval.unit() == null) {
			return amount.text();
		}
		String minus = interval.negative() ? "-" : "";
		return (amount.type() == SqlToken.Type.LITERAL || amount.type() == SqlToken.Type.NUMBER)
				? Quoting.literal(minus + amount.name() + " " + interval.unit())
				: inUnit(minus + amount.text(), interval.unit());
	}

	private static String inUnit(String amount, String unit) {
		return "(" + amount + ") || " + Quoting.literal(" " + unit);
	}

	private String sum(DialectExpression.IntervalOfParts interval) throws SQLException {
		List<String> parts = new ArrayList<>();
		for (int i = 0; i < interval.units().size(); i++) {
			parts.add(cast(inUnit(this.text.of(interval.amounts().get(i)), interval.units().get(i)), "interval"));
		}
		return "(" + String.join(" + ", parts) + ")";
	}

}
