package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.calls.ArrayCalls;
import io.github.dqlite4j.jdbc.internal.translation.calls.Calls;
import io.github.dqlite4j.jdbc.internal.translation.checks.SemanticDifferences;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.FormOperands;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexConditions;
import io.github.dqlite4j.jdbc.internal.translation.indexes.PrefixRanges;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonOperators;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.UntypedOperands;
import io.github.dqlite4j.jdbc.internal.translation.spellings.EqualSpellings;
import io.github.dqlite4j.jdbc.internal.translation.spellings.TimeOperands;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.translation.text.CharValues;
import io.github.dqlite4j.jdbc.internal.translation.text.Citexts;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;
import io.github.dqlite4j.jdbc.internal.translation.text.Patterns;
import io.github.dqlite4j.jdbc.internal.translation.text.TextOrder;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;

/**
 * Translates comparisons, BETWEEN, IN and LIKE, also of rows. {@link Comparisons} brings
 * the operands into one form, and {@link IndexConditions} adds what an index needs.
 * <p>
 * {@code (made, id) > (?, ?)} is translated field by field.
 */
public final class Predicates {

	private final Context context;

	private final Scope scope;

	private final SemanticDifferences differences;

	private final TextOrder textOrder;

	private final Expressions expressions;

	private final int start;

	Predicates(Context context, Scope scope, Expressions expressions) {
		this.context = context;
		this.scope = scope;
		this.differences = new SemanticDifferences(context);
		this.textOrder = new TextOrder(context);
		this.expressions = expressions;
		this.start = context.origins().mark();
	}

	private Origin origin(Expression predicate) {
		return this.context.origins().of(predicate, this.start);
	}

	public String translate(Expression predicate) throws SQLException {
		if (predicate instanceof Expression.Between between) {
			Splice text = new Splice(between.place());
			List<Value> values = operands(text, List.of(between.value(), between.low(), between.high()), true, false);
			IndexConditions searches = this.expressions.searches(between);
			if (!values.isEmpty() && items(between.value()).size() == 1
					&& TimeOperands.ofDay(this.context, values.get(0), ">=",
							values.get(1)) instanceof List<String> first
					&& TimeOperands.ofDay(this.context, values.get(0), "<=",
							values.get(2)) instanceof List<String> last) {
				text = new Splice(between.place()).put(List.of(between.value(), between.low()), first)
					.put(between.high(), last.get(1));
				searches = besideDays(searches, values.get(0));
			}
			return (between.negated() || values.isEmpty() || searches == null) ? text.text()
					: IndexedExpressions.withIndexCondition(this.context, this.scope, between, values,
							searches.range(values.get(0), values.get(1), values.get(2),
									searches.uncollated(text.text(), origin(between), values)));
		}
		if (predicate instanceof Expression.In in) {
			return (in.query() != null) ? inQuery(in, in.query()) : inList(in);
		}
		return like((Expression.Like) predicate);
	}

	public String compare(Expression.Binary binary) throws SQLException {
		Splice text = new Splice(binary.place());
		String operator = binary.operator();
		if (operator.startsWith("IS") && (binary.right() instanceof Expression.Literal literal
				&& literal.kind() == Expression.Literal.Kind.NULL)) {
			boolean ofFields = !binary.place()
				.part(binary.left().place().end(), binary.place().end())
				.text()
				.toUpperCase(Locale.ROOT)
				.contains("DISTINCT");
			WholeRow row = ofFields ? WholeRow.of(this.context, this.scope, binary.left()) : null;
			if (row != null) {
				return row.nullTest(operator);
			}
			if (ofFields && items(binary.left()).size() > 1) {
				return this.expressions.orArrays(items(binary.left()))
					.stream()
					.map((field) -> "(" + field.sql() + ") " + operator + " NULL")
					.collect(Collectors.joining(" AND ", "(", ")"));
			}
			Value value = this.expressions.orArray(binary.left());
			// an index has a calculated time in one spelling
			IndexKey key = value.kind().isTemporal() ? value.indexed() : null;
			return text.put(binary.left(), (key != null && key.fit() == IndexKey.Fit.SAME) ? key.sql() : value.sql())
				.text();
		}
		boolean orders = !operator.equals("<>") && "<>".indexOf(operator.charAt(0)) >= 0;
		List<Value> values = operands(text, List.of(binary.left(), binary.right()), orders, false);
		if (values.isEmpty()) {
			return text.text();
		}
		boolean single = items(binary.left()).size() == 1;
		IndexConditions searches = this.expressions.searches(binary);
		if (single && orders && TimeOperands.ofDay(this.context, values.get(0), operator,
				values.get(1)) instanceof List<String> days) {
			text = new Splice(binary.place()).put(List.of(binary.left(), binary.right()), days);
			searches = besideDays(searches, values.get(0));
		}
		String documents = single ? JsonOperators.compare(this.context, values.get(0), operator, values.get(1)) : null;
		if (documents != null) {
			return documents;
		}
		String whole = single ? EqualSpellings.compare(this.context, values.get(0), operator, values.get(1)) : null;
		if (whole == null && single && operator.equals("=")) {
			whole = CaseFolding.byPattern(this.context, values.get(0), values.get(1));
		}
		return (whole != null) ? whole
				: (searches == null) ? text.text()
						: IndexedExpressions.withIndexCondition(this.context, this.scope, binary, values,
								searches.comparison(values.get(0), operator, values.get(1),
										searches.uncollated(text.text(), origin(binary), values)));
	}

	/**
	 * An index on the column itself serves a test of its days as it is.
	 */
	private static @Nullable IndexConditions besideDays(@Nullable IndexConditions searches, Value rows) {
		return (rows.indexed() != null) ? searches : null;
	}

	/**
	 * Return an equality with its operands, or their fields, in the forms that are
	 * compared.
	 */
	Splice equalForms(Expression.Binary equality) throws SQLException {
		Splice text = new Splice(equality.place());
		operands(text, List.of(equality.left(), equality.right()), false, false);
		return text;
	}

	static List<Expression> items(Expression expression) {
		return (expression instanceof Expression.Group row && row.items().size() > 1) ? row.items()
				: List.of(expression);
	}

	/**
	 * Put values or rows into forms that can be compared.
	 * @param listed whether all but the first are the list of IN
	 * @return the values, or the first of each row; none if the operands do not match
	 */
	private List<Value> operands(Splice text, List<Expression> operands, boolean orders, boolean listed)
			throws SQLException {
		int width = items(operands.get(0)).size();
		List<Value> firsts = List.of();
		if (operands.stream().anyMatch((operand) -> items(operand).size() != width)) {
			for (Expression operand : operands) {
				if (orders && items(operand).size() > 1) {
					putBesideQuery(text, items(operand));
				}
				else {
					this.expressions.put(text, operand);
				}
			}
			return firsts;
		}
		for (int i = 0; i < width; i++) {
			List<Expression> column = new ArrayList<>();
			for (Expression operand : operands) {
				column.add(items(operand).get(i));
			}
			List<String> infinite = InfiniteTimes.forms(this.expressions, column, orders);
			if (infinite != null) {
				text.put(column, infinite);
				continue;
			}
			int mark = this.textOrder.mark();
			List<Value> values = this.expressions.orArrays(column);
			if (ArrayValues.occurIn(values)) {
				boolean asStored = !orders && column.stream().anyMatch(ArrayValues::isAsStored)
						&& values.stream().allMatch((value) -> value.known() == null);
				text.put(column, asStored ? values.stream().map(Value::sql).toList()
						: new ArrayCalls(this.context).forms(values, orders));
				continue;
			}
			if (width > 1 && PaddedTexts.stayAsStored(this.context, values)) {
				String collation = orders ? this.textOrder.collation(column, values)
						: this.textOrder.ofEquality(mark, column);
				text.put(column, values.stream().map((value) -> this.textOrder.apply(collation, value.sql())).toList());
				continue;
			}
			UntypedOperands.typeAsTimes(this.context, values);
			this.differences.compared(column, values, orders);

			if (orders && values.size() == 2 && values.get(1).is(Kind.DECIMAL) && values.get(1).known() != null) {
				values.set(0, Calls.fraction(this.context, column.get(0), values.get(0)));
			}
			List<String> forms = Comparisons.forms(this.context,
					(listed && width == 1) ? FormOperands.listed(this.context, values) : values, orders);
			String ofCitext = new Citexts(this.context)
				.ofComparison(column.stream().map(this.context.analysis()::of).toList(), values, orders);
			String collation = !ofCitext.isEmpty() ? ofCitext : orders ? this.textOrder.collation(column, values, forms)
					: this.textOrder.ofEquality(mark, column);
			if (!collation.isEmpty()) {
				// a condition for an index would be in the order of code points
				text.put(column, forms.stream().map((form) -> this.textOrder.apply(collation, form)).toList());
				continue;
			}
			text.put(column, orders ? forms : EqualSpellings.forms(this.context, values, forms, listed && width == 1));
			firsts = (i == 0) ? values : firsts;
		}
		return firsts;
	}

	/**
	 * Translate the fields of {@code (name, id) > (SELECT …)}.
	 */
	private void putBesideQuery(Splice text, List<Expression> fields) throws SQLException {
		for (Expression field : fields) {
			Value value = this.expressions.of(field);
			EnumOrder order = value.labels();
			if (order != null && !order.labels().equals(order.labels().stream().sorted().toList())) {
				throw Unsupported.of("Comparing a row that has an enum with a query", "Compare its columns one by one");
			}
			text.put(field, this.textOrder.apply(this.textOrder.collation(List.of(field), List.of(value)),
					DecimalSql.number(this.context, value)));
		}
	}

	private String inList(Expression.In in) throws SQLException {
		Splice text = new Splice(in.place());
		List<Expression> operands = new ArrayList<>(List.of(in.value()));
		operands.addAll(in.items());
		List<Value> values = operands(text, operands, false, true);
		// a list with all spellings of each value uses the index as it is
		boolean complete = values.size() > 1 && items(in.value()).size() == 1
				&& EqualSpellings.apply(this.context, values.get(0), values.get(1));
		IndexConditions searches = this.expressions.searches(in);
		return (in.negated() || values.isEmpty() || complete || searches == null) ? text.text()
				: searches.list(values.get(0), values.subList(1, values.size()),
						searches.uncollated(text.text(), origin(in), values.subList(0, 1)));
	}

	private String inQuery(Expression.In in, Query query) throws SQLException {
		Splice text = new Splice(in.place());
		List<Expression> items = items(in.value());
		List<Value> given = this.expressions.of(items);
		// both sides must choose the same form, so neither has more than its type
		List<Value> values = DecimalSql.withAllDigits(this.context, given).stream().map(Predicates::typeOnly).toList();
		int mark = this.textOrder.mark();
		TranslatedQuery rows = TranslatedQuery.of(this.context, query, this.scope);
		for (int i = 0; i < items.size(); i++) {
			String form = pair(values.get(i), rows.relation().at(i)).get(0);
			Facts selected = this.context.analysis().of(query).row().at(i);
			// the engine would search an index on an expression by its own collation
			boolean hides = given.get(i).indexed() != null && !CollationNames.hasExactEquality(selected.collation());
			String ofCitext = new Citexts(this.context).ofComparison(
					List.of(this.context.analysis().of(items.get(i)), selected),
					List.of(given.get(i), rows.relation().at(i)), false);
			text.put(items.get(i),
					this.textOrder.apply(
							ofCitext.isEmpty() ? this.textOrder.ofEquality(mark, List.of(items.get(i))) : ofCitext,
							hides ? "+(" + form + ")" : form));
			given.set(i, hides ? given.get(i).indexedAs(null) : given.get(i));
		}
		String sql = rows
			.write((index, value) -> (index < 0 || index >= values.size()) ? DecimalSql.number(this.context, value)
					: pair(values.get(index), rows.relation().at(index).withSql(value.sql())).get(1));
		String test = text.put(query.place(), sql).text();
		IndexConditions searches = this.expressions.searches(in);
		if (in.negated() || searches == null || rows.relation().columns().size() != items.size()) {
			return test;
		}
		Origin origin = rows.origin();
		test = searches.uncollated(test, origin(in), given);
		for (int i = 0; i < items.size(); i++) {
			Value item = rows.relation().at(i).from(rows.firstValues().get(i).origin());
			test = searches.query(given.get(i), item, column(sql, i, items.size()), origin, test);
		}
		return test;
	}

	private static String column(String query, int index, int width) {
		return (width == 1) ? query
				: IntStream.range(0, width)
					.mapToObj((i) -> "c" + i)
					.collect(Collectors.joining(", ", "WITH dqlite_rows(",
							") AS (" + query + ") SELECT c" + index + " FROM dqlite_rows"));
	}

	private static Value typeOnly(Value value) {
		return (value.column() != null) ? value : value.derived(value.sql());
	}

	private List<String> pair(Value value, Value item) throws SQLException {
		ArrayValues.refuse(item, "IN with a query of");
		return Comparisons.forms(this.context, List.of(value, item), false);
	}

	private String like(Expression.Like like) throws SQLException {
		Value value = this.expressions.of(like.value());
		this.differences.inLike(like, value);
		Value pattern = this.expressions.of(like.pattern());
		Value escape = (like.escape() != null) ? this.expressions.of(like.escape()) : null;
		boolean pads = CharValues.needsBlanks(like, value, pattern);
		String test = like(like, pads ? Texts.asShown(value) : value, pattern, escape);
		IndexConditions searches = this.expressions.searches(like);
		if (searches == null || Patterns.ignoresCase(this.context, like)) {
			return test;
		}
		Value start = pads ? CharValues.start(this.context, like, value, pattern, escape) : pattern;
		return (start != null)
				? searches.and(value, PrefixRanges.ofPattern(this.context, like, value, start, escape), test) : test;
	}

	private String like(Expression.Like like, Value value, Value pattern, @Nullable Value escape) throws SQLException {
		String sql = Patterns.like(this.context, like, value, pattern, escape);
		if (sql != null) {
			return sql;
		}
		Splice text = new Splice(like.place()).put(like.value(), Texts.text(this.context, value))
			.put(like.pattern(), pattern.sql());
		return ((like.escape() != null && escape != null) ? text.put(like.escape(), escape.sql()) : text).text();
	}

}
