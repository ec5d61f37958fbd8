package io.github.dqlite4j.jdbc.internal.translation.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;

/**
 * Applies the option {@code unicodeOrder} to one statement: {@code ORDER BY name} becomes
 * {@code ORDER BY (name) COLLATE dqlite_unicode}, and so do the operands of {@code <},
 * {@code BETWEEN}, {@code min} and their like.
 * <p>
 * A value of unknown type gets the collation too, which the engine ignores for numbers.
 * So does a statement for a node that lacks it, which must fail rather than give another
 * order.
 *
 * @param context the statement
 */
public record TextOrder(Context context) {

	private static final Set<String> EXTREMES = Set.of("MIN", "MAX", "LEAST", "GREATEST");

	private static final String BINARY = "BINARY";

	/**
	 * Return the collation by which some values are compared, or an empty text if they
	 * need none.
	 */
	public String collation(List<Expression> terms, List<Value> values) {
		return isOn() ? choose(terms.stream().map(this.context.analysis()::of).toList(), values) : "";
	}

	/**
	 * Like {@link #collation}, for a term of ORDER BY.
	 */
	public String ofTerm(Expression term, Value value) {
		// a position behind a star of unknown columns is still a literal
		return (Query.position(term) >= 0 && value.known() != null) ? ofUnknown()
				: ofColumn(this.context.analysis().of(term), value);
	}

	/**
	 * Like {@link #collation}, for a term of the ORDER BY of a UNION.
	 * @param index the position of its column, or -1 if that is not known
	 */
	public String ofCompound(Query query, Relation relation, Expression term, int index) {
		if (term.bare() instanceof Expression.Unary unary && unary.operator().equals("COLLATE")) {
			return "";
		}
		return (isOn() && index >= 0 && index < relation.columns().size() && relation.complete())
				? ofColumn(this.context.analysis().of(query).row().at(index), relation.at(index)) : ofUnknown();
	}

	private String ofUnknown() {
		return ofColumn(Facts.of(SqlType.UNKNOWN), Value.untyped(""));
	}

	private String ofColumn(Facts facts, Value value) {
		return (isOn() && EnumOrder.forSorting(value) == null) ? choose(List.of(facts), List.of(value)) : "";
	}

	private boolean isOn() {
		return this.context.target().unicodeOrder();
	}

	private String choose(List<Facts> facts, List<Value> values) {
		if (!values.stream().allMatch((value) -> mayBeText(value) && value.labels() == null)
				|| facts.stream().anyMatch(Facts::byCodePoint)) {
			return "";
		}
		String own = firstCollation(facts);
		return own.isEmpty() ? "dqlite_unicode" : own.equalsIgnoreCase("NOCASE") ? "dqlite_unicode_nocase" : "";
	}

	/**
	 * The engine also passes on a {@code COLLATE "C"} from a condition of CASE, which is
	 * left out here.
	 */
	private static String firstCollation(List<Facts> facts) {
		return facts.stream()
			.map(Facts::collation)
			.filter((name) -> name != null && !Facts.isByCodePoint(name))
			.findFirst()
			.orElse("");
	}

	private static boolean mayBeText(Value value) {
		return (value.is(Kind.TEXT) || value.is(Kind.UNKNOWN) || value.is(Kind.NULL)) && value.interval() == null
				&& !value.is(Value.Form.ROW);
	}

	/**
	 * Return SQL with a collation, or as it is if that is empty.
	 */
	public String apply(String collation, String sql) {
		if (collation.isEmpty()) {
			return sql;
		}
		this.context.findings().note(Feature.TEXT_COLLATION);
		return "(" + sql + ") COLLATE " + collation;
	}

	/**
	 * Return the arguments of a call, with the collation if it compares them.
	 */
	public List<Value> arguments(Expression.Call call, List<Value> arguments) {
		String collation = EXTREMES.contains(call.name()) ? collation(call.arguments(), arguments) : "";
		if (collation.isEmpty()) {
			return arguments;
		}
		List<Value> collated = new ArrayList<>(arguments);
		collated.replaceAll((value) -> value.derived(apply(collation, value.sql())));
		return collated;
	}

	/**
	 * Return a mark for the two methods below, before operands are translated.
	 */
	public int mark() {
		return this.context.findings().count(Feature.TEXT_COLLATION);
	}

	/**
	 * The engine passes a collation on from any operand, so {@code a = greatest(b, c)}
	 * would lose the index of {@code a}. This ends it: {@code (max(…) COLLATE BINARY)}.
	 */
	public Value confined(int mark, Expression expression, Value value) {
		if (mark == mark() || !mayBeText(value) || !(expression instanceof Expression.Call
				|| expression instanceof Expression.Case || expression instanceof Expression.Cast)) {
			return value;
		}
		String own = firstCollation(List.of(this.context.analysis().of(expression)));
		return value.withSql("(" + value.sql() + " COLLATE " + (own.isEmpty() ? BINARY : Quoting.name(own)) + ")");
	}

	/**
	 * Return the collation that an equality must name, because the {@code BINARY} of a
	 * {@linkplain #confined confined} operand would override that of a {@code CITEXT}.
	 */
	public String ofEquality(int mark, List<Expression> terms) {
		if (mark == mark()) {
			return "";
		}
		List<Facts> facts = terms.stream().map(this.context.analysis()::of).toList();
		return facts.stream().anyMatch((each) -> each.has(Facts.Trait.COLLATE)) ? "" : firstCollation(facts);
	}

}
