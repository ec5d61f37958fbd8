package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;
import io.github.dqlite4j.jdbc.internal.translation.text.Patterns;

/**
 * Finds the parts of a translated query that both PostgreSQL and SQLite accept, but may
 * answer differently. It sees no rows, so it names a part too many rather than too few.
 * The digits of decimals and the spellings of times are not among them.
 */
final class OtherAnswers {

	private static final String CLOCK = "NOW|CURRENT_(DATE|TIME|TIMESTAMP)|LOCALTIME(STAMP)?|TRANSACTION_TIMESTAMP";

	private static final String FUNCTIONS = "RANDOM|SQRT|LN|LOG\\d*|EXP|POW(ER)?|MOD|A(SIN|COS|COSH|TANH)|TO_TIMESTAMP"
			+ "|JSONB?_ARRAY_LENGTH";

	private final Analysis analysis;

	private final Set<String> reasons = new TreeSet<>();

	private OtherAnswers(Analysis analysis) {
		this.analysis = analysis;
	}

	/**
	 * Return what PostgreSQL does in those parts, each as a clause of a sentence.
	 */
	static Set<String> in(Context translated) {
		OtherAnswers found = new OtherAnswers(translated.analysis());
		found.note(translated.findings().has(Feature.NULL_ORDER), "NULL is sorted above all values");
		found.note(translated.findings().has(Feature.SINGLE_ROW), "a subquery with several rows fails as a value");
		found.note(!found.analysis.errorsOfViews().isEmpty(), "a new view with its query is refused");
		found.analysis.clauses(Query.class).forEach(found::inQuery);
		found.analysis.clauses(Query.Select.class).forEach(found::inSelect);
		for (Expression expression : found.analysis.expressions()) {
			found.inOperation(expression);
			found.inOperands(expression, Expression.operands(expression));
		}
		return found.reasons;
	}

	private void note(boolean applies, String reason) {
		if (applies) {
			this.reasons.add(reason);
		}
	}

	private void inQuery(Query query) {
		note(!query.limit().stream().allMatch(Expression.Literal.class::isInstance), "a negative LIMIT fails");
		note(this.analysis.usesLabels() && !query.order().isEmpty(), "ORDER BY prefers the label of a result");
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select && (select.distinct() || query.comparesRows())) {
				select.items().stream().map(Query.Item::expression).forEach((item) -> {
					if (item != null) {
						inCompared(item);
					}
				});
			}
		}
	}

	private void inSelect(Query.Select select) {
		select.groups().forEach(this::inCompared);
		note(select.items().stream().anyMatch((item) -> item.expression() == null) && select.from()
			.sources()
			.stream()
			.anyMatch((source) -> !source.join().using().isEmpty() || source.join().words().contains("NATURAL")),
				"* begins with the shared columns of a join");
	}

	private void inOperation(Expression expression) {
		if (expression instanceof Expression.Like like) {
			note(Patterns.hasOtherPattern(like), "LIKE is case-sensitive and has \\ as its escape");
		}
		else if (expression instanceof Expression.Binary binary) {
			boolean divides = binary.operator().matches("[/%]");
			note(divides && !isPositive(binary.right()) && !isNullForZero(binary.right()), "a division by zero fails");
			note(divides && kind(binary) == Kind.DECIMAL && binary.walk().stream().anyMatch(this::isSumOfIntegers),
					"the quotient of a sum of BIGINT has a fraction");
			note(binary.operator().equals("->>"), "->> always gives a text");
		}
		else if (expression instanceof Expression.Call call) {
			note(call.name().matches(FUNCTIONS), call.name() + " has another range");
			note(call.name().startsWith("SUBSTR") && call.arguments().size() > 1
					&& !isPositive(call.arguments().get(1)), "a negative start of a substring is before the text");
		}
		String word = (expression instanceof Expression.Call call) ? call.name()
				: (expression instanceof Expression.Name name) ? name.name() : "";
		note(word.matches("(?i)" + CLOCK), "the current time is that of the transaction, in the zone of the JVM");
	}

	private void inOperands(Expression expression, List<Expression> operands) {
		boolean compares = expression instanceof Expression.Binary binary && binary.isComparison()
				|| expression instanceof Expression.In || expression instanceof Expression.Call call && call.distinct();
		boolean writes = kind(expression) == Kind.TEXT && !(expression instanceof Expression.Case);
		for (Expression operand : operands) {
			if (compares) {
				inCompared(operand);
			}
			note(writes && (kind(operand) == Kind.DOUBLE || kind(operand) == Kind.BOOLEAN),
					"a double or a boolean may have another text");
			note((kind(expression) == Kind.INTEGER || kind(expression) == Kind.DOUBLE)
					&& (expression instanceof Expression.Case
							|| expression instanceof Expression.Call call && call.name().matches("COALESCE|IFNULL"))
					&& operand.place().text().startsWith("'"), "a quoted literal among numbers is a number");
		}
	}

	private void inCompared(Expression operand) {
		Table.Column column = this.analysis.of(operand).column();
		note(kind(operand) == Kind.JSON, "JSON is compared by value");
		note(column != null && PaddedTexts.isPadded(column), "the blanks at the end of a CHAR(n) are ignored");
	}

	private boolean isSumOfIntegers(Expression expression) {
		return expression instanceof Expression.Call call && call.name().equals("SUM") && !call.arguments().isEmpty()
				&& kind(call.arguments().get(0)) == Kind.INTEGER;
	}

	private static boolean isPositive(Expression expression) {
		return expression.bare() instanceof Expression.Literal literal
				&& literal.value().matches("[0.]*+[1-9][\\d.]*+");
	}

	private static boolean isNullForZero(Expression expression) {
		return expression.bare() instanceof Expression.Call call && call.name().equals("NULLIF")
				&& call.arguments().size() == 2 && call.arguments().get(1) instanceof Expression.Literal zero
				&& zero.value().equals("0");
	}

	private Kind kind(Expression expression) {
		return this.analysis.of(expression).type().kind();
	}

}
