package io.github.dqlite4j.jdbc.internal.translation.verbatim;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Turns the wide decimals of a verbatim statement into numbers where it compares, sorts
 * or calculates. Where it only copies or returns them, they keep all digits.
 * <p>
 * {@code SELECT a FROM t WHERE a > 10} becomes
 * {@code SELECT a FROM t WHERE CAST(+(a) AS NUMERIC) > 10}.
 */
final class NumericOperands {

	private static final Set<String> EQUALITIES = Set.of("=", "<>", "IS", "IS NOT");

	private static final Set<String> ORDERS = Set.of("<", "<=", ">", ">=");

	private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "%");

	/**
	 * The functions that make doubles of texts by themselves.
	 */
	private static final Set<String> CALCULATIONS = Set.of("SUM", "AVG", "TOTAL", "ROUND", "ABS");

	private static final Set<String> EXTREMES = Set.of("MIN", "MAX");

	/**
	 * The functions that return one of their arguments.
	 */
	private static final Set<String> CHOICES = Set.of("COALESCE", "IFNULL", "IIF", "IF", "LAG", "LEAD", "FIRST_VALUE",
			"LAST_VALUE", "NTH_VALUE");

	private final Analysis analysis;

	private final String sql;

	/**
	 * Whether calculations count, or only comparisons.
	 */
	private final boolean calculates;

	private final BiConsumer<Difference, String> warnings;

	private final List<Map.Entry<Place, UnaryOperator<String>>> edits = new ArrayList<>();

	/**
	 * The wide columns that the statement uses.
	 */
	private final List<String> columns;

	/**
	 * The names of the result columns that may be texts.
	 */
	private final Set<String> labels = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	NumericOperands(Analysis analysis, String sql, boolean calculates, BiConsumer<Difference, String> warnings) {
		this.analysis = analysis;
		this.sql = sql;
		this.calculates = calculates;
		this.warnings = warnings;
		this.columns = wideColumns(analysis.expressions().stream());
	}

	Splice rewrite() throws SQLException {
		findLabels();
		dropSharedLabels();
		this.analysis.expressions().stream().filter(this::isOwn).forEach(this::operands);
		this.analysis.clauses(Query.Source.class).forEach(this::joined);
		for (Query query : this.analysis.clauses(Query.class)) {
			if (query.place().sql().equals(this.sql)) {
				clauses(query);
			}
		}
		for (Statement.Change change : this.analysis.clauses(Statement.Change.class)) {
			numbers(change.order());
			keepLabels(change.returning());
		}
		this.analysis.clauses(Statement.Insert.class).forEach((insert) -> keepLabels(insert.returning()));
		for (Query.Select select : this.analysis.clauses(Query.Select.class)) {
			keepLabels(select.items());
		}
		Splice text = new Splice(new Place(this.sql, 0, this.sql.length()));
		this.edits.sort(Comparator.comparingInt((edit) -> edit.getKey().end() - edit.getKey().start()));
		for (Map.Entry<Place, UnaryOperator<String>> edit : this.edits) {
			text.wrap(edit.getKey(), edit.getValue());
		}
		return text;
	}

	/**
	 * A query may pass on the result of another, so this goes on while it finds more.
	 */
	private void findLabels() {
		List<String> found = labelled(this::isText).toList();
		if (this.labels.addAll(found)) {
			findLabels();
		}
	}

	/**
	 * A label does not tell its query. If another one has it for a text, that must not
	 * become a number.
	 */
	private void dropSharedLabels() {
		List<String> others = labelled((item) -> {
			SqlType.Kind kind = this.analysis.of(item).type().kind();
			return !isText(item) && !kind.isNumber() && kind != SqlType.Kind.NULL;
		}).filter(this.labels::contains).toList();
		for (String label : others) {
			this.labels.remove(label);
			warnOfLabel(label);
		}
	}

	private void warnOfLabel(String label) {
		this.warnings.accept(Difference.VERBATIM_DECIMAL, this.columns.isEmpty() ? label : this.columns.get(0));
	}

	private Stream<String> labelled(Predicate<Expression> wanted) {
		return this.analysis.clauses(Query.Select.class)
			.stream()
			.flatMap((select) -> select.items().stream())
			.filter((item) -> item.expression() != null && wanted.test(item.expression()))
			.flatMap((item) -> Stream.ofNullable(item.name()));
	}

	/**
	 * {@code USING} has no operand that could be changed.
	 */
	private void joined(Query.Source source) {
		for (JoinedTables.Shared shared : this.analysis.of(source).join().shared()) {
			Facts left = shared.left().get(0).facts();
			Facts right = shared.right().facts();
			if (!WideDecimals.areSpelledAlike(left.type(), right.type())) {
				wideColumnsOf(Stream.of(left, right))
					.forEach((column) -> this.warnings.accept(Difference.VERBATIM_DECIMAL, column));
			}
		}
	}

	/**
	 * The analysis also has the expressions of views.
	 */
	private boolean isOwn(Expression expression) {
		return expression.place().sql().equals(this.sql);
	}

	private void operands(Expression expression) {
		List<Expression> operands = Expression.operands(expression);
		if (expression instanceof Expression.Binary binary && EQUALITIES.contains(binary.operator())
				|| expression instanceof Expression.In in && in.query() == null) {
			equal(operands);
		}
		else if (expression instanceof Expression.Binary binary
				&& (ORDERS.contains(binary.operator()) || this.calculates && ARITHMETIC.contains(binary.operator()))
				|| expression instanceof Expression.Between) {
			numbers(operands);
		}
		else if (expression instanceof Expression.In in && in.query() != null) {
			among(in.value(), in.query());
		}
		else if (expression instanceof Expression.Case choice && choice.subject() != null) {
			equal(operands.subList(0, 1 + choice.conditions().size()));
		}
		else if (expression instanceof Expression.Call call) {
			call(call);
		}
	}

	private void call(Expression.Call call) {
		if (EXTREMES.contains(call.name())) {
			numbers(call.arguments());
		}
		else if (call.name().equals("NULLIF")) {
			equal(call.arguments());
		}
		else if (call.distinct()) {
			call.arguments().forEach(this::grouped);
		}
		if (this.calculates && CALCULATIONS.contains(call.name())) {
			call.arguments().stream().filter(this::isText).forEach((text) -> warn(Difference.VERBATIM_DIGITS, text));
		}
		numbers(call.order());
		if (call.window() != null) {
			window(call.window());
		}
	}

	private void window(Expression.Window window) {
		numbers(window.order());
		window.partition().forEach(this::grouped);
	}

	private void clauses(Query query) {
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select) {
				select.windows().forEach(this::window);
				select.groups().forEach(this::grouped);
				if (select.distinct() || query.comparesRows()) {
					select.items()
						.stream()
						.flatMap((item) -> Stream.ofNullable(item.expression()))
						.forEach(this::grouped);
					(query.comparesRows() ? query.parts() : List.of(part)).forEach((other) -> compared(select, other));
				}
				query.order().forEach((term) -> sorted(term, select, query.parts().size() == 1));
			}
		}
	}

	/**
	 * Warn unless the wide decimals of a part's rows are spelled like those of another.
	 */
	private void compared(Query.Select select, Query.Part other) {
		List<Facts> own = results(select);
		List<Facts> others = (other instanceof Query.Select second) ? results(second) : List.of();
		wideColumnsOf(IntStream.range(0, own.size())
			.filter((i) -> own.size() != others.size() || !others.get(i).type().isWide()
					|| !WideDecimals.areSpelledAlike(own.get(i).type(), others.get(i).type()))
			.mapToObj(own::get)).forEach((column) -> this.warnings.accept(Difference.VERBATIM_DECIMAL, column));
	}

	/**
	 * Return the result columns. Each star counts as those of all sources, and gets a
	 * warning for a calculated text.
	 */
	private List<Facts> results(Query.Select select) {
		List<Facts> results = new ArrayList<>();
		for (Query.Item item : select.items()) {
			if (item.expression() != null) {
				results.add(this.analysis.of(item.expression()));
			}
			else {
				for (Query.Source source : select.from().sources()) {
					for (RowType.Field field : this.analysis.of(source).row().fields()) {
						results.add(field.facts());
						if (field.facts().column() == null && this.labels.contains(field.name())) {
							warnOfLabel(field.name());
						}
					}
				}
			}
		}
		return results;
	}

	/**
	 * Sort by a number.
	 * @param alone whether the query has no other part, so that it can sort by
	 * expressions
	 */
	private void sorted(Expression term, Query.Select select, boolean alone) {
		Expression meant = select.meant(term);
		if (!alone) {
			select.items()
				.stream()
				.flatMap((item) -> Stream.ofNullable(item.expression()))
				.filter((item) -> item == meant || item instanceof Expression.Name name
						&& term instanceof Expression.Name other && name.name().equalsIgnoreCase(other.name()))
				.filter(this::isText)
				.forEach(this::warn);
		}
		else if (meant instanceof Expression.Name && isText(meant)) {
			edit(term, (text) -> DecimalTexts.nearest(meant.place().text()));
			warn(Difference.VERBATIM_DIGITS, meant);
		}
		else if (meant == term && Query.position(term) < 0) {
			numbers(List.of(term));
		}
		else if (isText(meant)) {
			warn(meant);
		}
	}

	/**
	 * Without a fixed scale, equal values can be different texts.
	 */
	private void grouped(Expression term) {
		SqlType type = this.analysis.of(term).type();
		if (isText(term) && !WideDecimals.areSpelledAlike(type, type)) {
			warn(term);
		}
	}

	private void among(Expression value, Query query) {
		List<Expression> operands = new ArrayList<>(List.of(value));
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select && select.items().size() == 1
					&& select.items().get(0).expression() != null) {
				operands.add(Objects.requireNonNull(select.items().get(0).expression()));
			}
			else {
				if (isText(value) || this.analysis.of(query).row().at(0).type().isWide()) {
					warn(value);
				}
				return;
			}
		}
		equal(operands);
	}

	private void numbers(List<Expression> operands) {
		for (Expression operand : items(operands)) {
			if (isText(operand)) {
				edit(operand, DecimalTexts::nearest);
				warn(Difference.VERBATIM_DIGITS, operand);
			}
		}
	}

	/**
	 * Compare for equality. The nearest numbers would not do: a key of 20 digits would
	 * equal its neighbours. But {@code max} has given such a number.
	 */
	private void equal(List<Expression> given) {
		List<Expression> operands = items(given).stream()
			.filter((operand) -> this.analysis.of(operand).type().kind() != SqlType.Kind.NULL)
			.toList();
		if (operands.size() < 2 || operands.stream().noneMatch(this::isText)) {
			return;
		}
		if (operands.stream().anyMatch(this::mayBeAnExtreme)) {
			numbers(operands);
			return;
		}
		SqlType first = this.analysis.of(operands.get(0)).type();
		if (operands.stream()
			.map((operand) -> this.analysis.of(operand))
			.allMatch((facts) -> facts.column() != null && facts.type().isWide()
					&& WideDecimals.areSpelledAlike(first, facts.type()))) {
			return;
		}
		for (Expression operand : operands) {
			BigDecimal literal = Decimals
				.parse((operand instanceof Expression.Literal text) ? text.value() : operand.place().text());
			if (literal != null) {
				edit(operand, (text) -> exact(literal));
			}
			else if (isText(operand) || maySpellANumber(operand)) {
				edit(operand, DecimalTexts::exact);
			}
		}
	}

	/**
	 * A column of numbers would convert such an operand, as in {@code a = trim(?)}.
	 */
	private boolean maySpellANumber(Expression operand) {
		Facts facts = this.analysis.of(operand);
		return operand.bare() instanceof Expression.Parameter || !facts.has(Facts.Trait.VOLATILE)
				&& Set.of(SqlType.Kind.TEXT, SqlType.Kind.UNKNOWN).contains(facts.type().kind());
	}

	private boolean mayBeAnExtreme(Expression operand) {
		return (isDerived(operand.bare()) ? this.analysis.expressions().stream() : operand.walk().stream())
			.anyMatch((expression) -> expression instanceof Expression.Call call && EXTREMES.contains(call.name())
					&& call.arguments().stream().anyMatch(this::isText));
	}

	/**
	 * Return whether an expression is what another query has calculated.
	 */
	private boolean isDerived(Expression expression) {
		return expression instanceof Expression.Subquery
				|| expression instanceof Expression.Name && this.analysis.of(expression).column() == null;
	}

	private static String exact(BigDecimal literal) {
		BigDecimal digits = literal.stripTrailingZeros();
		boolean fits = digits.precision() <= Decimals.DOUBLE_DIGITS
				|| digits.scale() <= 0 && digits.toBigInteger().bitLength() < Long.SIZE;
		return fits ? "(" + digits.toPlainString() + ")" : Quoting.literal(digits.toPlainString());
	}

	/**
	 * Return operands, with the items of a row in its place.
	 */
	private static List<Expression> items(List<Expression> operands) {
		return operands.stream()
			.flatMap((operand) -> (operand.bare() instanceof Expression.Group row) ? row.items().stream()
					: Stream.of(operand))
			.toList();
	}

	/**
	 * Return whether an expression may give the text of a wide decimal.
	 */
	private boolean isText(Expression given) {
		Expression expression = given.bare();
		if (expression instanceof Expression.Call call) {
			return CHOICES.contains(call.name()) && call.arguments().stream().anyMatch(this::isText)
					|| call.name().equals("NULLIF") && call.arguments().stream().limit(1).anyMatch(this::isText);
		}
		if (expression instanceof Expression.Case choice) {
			return choice.results().stream().anyMatch(this::isText);
		}
		if (expression instanceof Expression.Unary unary) {
			return Set.of("+", "COLLATE").contains(unary.operator()) && isText(unary.operand());
		}
		SqlType type = this.analysis.of(expression).type();
		if (!isDerived(expression)) {
			return (expression instanceof Expression.Name || expression instanceof Expression.Literal) && type.isWide();
		}
		return type.isWide() || type.kind() == SqlType.Kind.DECIMAL && !this.columns.isEmpty()
				|| expression instanceof Expression.Name name && this.labels.contains(name.name());
	}

	private void edit(Expression expression, UnaryOperator<String> change) {
		this.edits.add(Map.entry(expression.place(), change));
	}

	/**
	 * SQLite names a result column by its text.
	 */
	private void keepLabels(List<Query.Item> items) {
		for (Query.Item item : items) {
			Expression expression = item.expression();
			if (expression != null && item.name() == null && isOwn(expression)
					&& !(expression instanceof Expression.Name)
					&& this.edits.stream()
						.map(Map.Entry::getKey)
						.anyMatch((place) -> place.start() >= expression.place().start()
								&& place.end() <= expression.place().end())) {
				edit(expression, (text) -> text + " AS " + Quoting.name(expression.place().text()));
			}
		}
	}

	private void warn(Expression expression) {
		warn(Difference.VERBATIM_DECIMAL, expression);
	}

	private void warn(Difference difference, Expression expression) {
		this.warnings.accept(difference,
				Stream.concat(wideColumns(expression.walk().stream()).stream(), this.columns.stream())
					.findFirst()
					.orElse(SqlTokens.withoutValues(expression.place().text())));
	}

	private List<String> wideColumns(Stream<Expression> expressions) {
		return wideColumnsOf(expressions.map(this.analysis::of));
	}

	private static List<String> wideColumnsOf(Stream<Facts> values) {
		return values.filter((facts) -> facts.type().isWide())
			.flatMap((facts) -> Stream.ofNullable(facts.column()))
			.map(Table.Column::fullName)
			.toList();
	}

}
