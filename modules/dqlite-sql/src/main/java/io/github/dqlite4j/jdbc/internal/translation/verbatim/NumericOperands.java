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
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Lets a verbatim statement take its wide decimals for numbers. It compares and sorts
 * them in one of the {@link ValueForms}, and calculates with the nearest double. Where it
 * only copies or returns them, they stay as they are.
 * <p>
 * {@code SELECT a * 2 FROM t WHERE a > 10} becomes, in effect,
 * {@code SELECT CAST(a AS NUMERIC) * 2 FROM t WHERE a > '10' COLLATE dqlite_decimal}.
 */
final class NumericOperands {

	private static final Set<String> ORDERS = Set.of("<", "<=", ">", ">=");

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

	/**
	 * Whether the SQL can use the collation of decimals.
	 */
	private final boolean collates;

	private final ValueForms forms;

	private final Splice text;

	private final List<Edit> edits = new ArrayList<>();

	private boolean keys;

	/**
	 * The wide columns that the statement uses.
	 */
	private final List<String> columns;

	/**
	 * The names of the result columns that may be texts.
	 */
	private final Set<String> labels = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	NumericOperands(VerbatimDecimals rules, Analysis analysis, String sql) {
		this.analysis = analysis;
		this.sql = sql;
		this.calculates = rules.calculates();
		this.collates = rules.use() == Target.Use.STATEMENT;
		this.warnings = rules.warnings();
		this.forms = new ValueForms(analysis, rules.catalog(), rules.use() == Target.Use.TRIGGER, this::isText);
		this.text = new Splice(new Place(sql, 0, sql.length()));
		this.columns = wideColumns(analysis.expressions().stream());
	}

	/**
	 * Return whether {@link #rewrite} has written a sort key.
	 */
	boolean hasKeys() {
		return this.keys;
	}

	/**
	 * Return the statement with its edits.
	 * @param written those of {@link WrittenDecimals}, which may lie in or around others
	 */
	Splice rewrite(Map<Place, UnaryOperator<String>> written) throws SQLException {
		findLabels();
		dropSharedLabels();
		for (Expression expression : this.analysis.expressions()) {
			if (isOwn(expression)) {
				operands(expression);
			}
		}
		this.analysis.clauses(Query.Source.class).forEach(this::joined);
		for (Query query : this.analysis.clauses(Query.class)) {
			if (query.place().sql().equals(this.sql)) {
				clauses(query);
			}
		}
		for (Statement.Change change : this.analysis.clauses(Statement.Change.class)) {
			sorted(change.order());
			keepLabels(change.returning());
		}
		this.analysis.clauses(Statement.Insert.class).forEach((insert) -> keepLabels(insert.returning()));
		for (Query.Select select : this.analysis.clauses(Query.Select.class)) {
			keepLabels(select.items());
		}
		if (!this.calculates && !this.edits.isEmpty()) {
			// only the check of a stored definition, which runs without these edits
			this.columns.forEach((column) -> this.warnings.accept(Difference.VERBATIM_DECIMAL, column));
		}
		written.forEach((place, change) -> this.edits.add(new Edit(place, place, change)));
		this.edits.sort(Comparator.comparingInt(Edit::size));
		for (Edit edit : this.edits) {
			String source = this.text.text(edit.source());
			this.text.wrap(edit.place(), (replaced) -> edit.change().apply(source));
		}
		return this.text;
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

	private void operands(Expression expression) throws SQLException {
		List<Expression> operands = Expression.operands(expression);
		if (expression instanceof Expression.Binary binary && binary.isComparison()) {
			compare(operands, !ORDERS.contains(binary.operator()));
		}
		else if (expression instanceof Expression.Between) {
			compare(operands, false);
		}
		else if (expression instanceof Expression.Binary binary && binary.isArithmetic() && this.calculates) {
			numbers(operands);
		}
		else if (expression instanceof Expression.In in) {
			among(in);
		}
		else if (expression instanceof Expression.Case choice && choice.subject() != null) {
			equal(operands.subList(0, 1 + choice.conditions().size()));
		}
		else if (expression instanceof Expression.Call call) {
			call(call);
		}
	}

	/**
	 * Compare values, or rows column by column.
	 */
	private void compare(List<Expression> operands, boolean equality) throws SQLException {
		List<List<Expression>> rows = operands.stream().map((operand) -> items(List.of(operand))).toList();
		int width = rows.get(0).size();
		boolean aligned = rows.stream().allMatch((row) -> row.size() == width);
		if (aligned && width > 1) {
			for (int i = 0; i < width; i++) {
				int index = i;
				compare(rows.stream().map((row) -> row.get(index)).toList(), equality);
			}
		}
		else if (equality && (!aligned || !this.collates || areEqualAsStored(operands) || !byValue(operands))) {
			equal(operands);
		}
		else if (!equality && !aligned && this.collates) {
			// beside the row of a query, the collation of one side is enough
			items(operands).stream().filter(this::isText).forEach((item) -> byValue(item, item, false));
		}
		else if (!equality && (!aligned || !byValue(operands))) {
			numbers(operands);
		}
	}

	/**
	 * Give operands a form in which they compare with all digits, if there is one.
	 */
	private boolean byValue(List<Expression> operands) throws SQLException {
		if (!haveForms(operands)) {
			return false;
		}
		boolean indexed = false;
		for (Expression operand : operands) {
			indexed |= this.forms.isIndexed(operand);
		}
		boolean byKey = !this.collates || indexed && operands.stream().allMatch(this.forms::hasKey);
		operands.forEach((operand) -> byValue(operand, operand, byKey));
		return true;
	}

	private boolean haveForms(List<Expression> operands) {
		return operands.stream().anyMatch(this::isText) && operands.stream()
			.allMatch((operand) -> this.forms.hasDigits(operand) && (this.collates || this.forms.hasKey(operand)));
	}

	private void byValue(Expression replaced, Expression operand, boolean byKey) {
		this.keys |= byKey;
		this.edits.add(new Edit(replaced.place(), operand.place(),
				(text) -> byKey ? this.forms.key(operand, text) : this.forms.collated(operand, text)));
	}

	private void call(Expression.Call call) throws SQLException {
		if (EXTREMES.contains(call.name())) {
			extreme(call);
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
		sorted(call.order());
		if (call.window() != null) {
			window(call.window(), !call.window().rangeOffsets().isEmpty());
		}
	}

	/**
	 * Let {@code min} and {@code max} give a number, or a text if no number has its
	 * digits.
	 */
	private void extreme(Expression.Call call) throws SQLException {
		List<Expression> arguments = call.arguments();
		if (!isExtreme(call)) {
			numbers(arguments);
		}
		else if (isOnlyExtreme(call) && this.forms.isIndexed(arguments.get(0))) {
			String column = arguments.get(0).place().text();
			byValue(arguments.get(0), arguments.get(0), true);
			edit(call, (key) -> DecimalTexts.atKey(key, column));
		}
		else if (this.collates) {
			arguments.forEach((argument) -> byValue(argument, argument, false));
			edit(call, DecimalTexts::exact);
		}
		else {
			this.keys = true;
			arguments.forEach((argument) -> edit(argument, (text) -> this.forms.behindKey(argument, text)));
			edit(call, DecimalTexts::withoutKey);
		}
	}

	/**
	 * Return whether a query asks for nothing else, so that one look into an index may
	 * answer it.
	 */
	private boolean isOnlyExtreme(Expression.Call call) {
		return call.arguments().size() == 1 && call.window() == null && call.filter() == null
				&& this.analysis.clauses(Query.class)
					.stream()
					.filter((query) -> query.order().isEmpty())
					.flatMap((query) -> query.parts().stream())
					.anyMatch((part) -> part instanceof Query.Select select && select.groups().isEmpty()
							&& select.having() == null && extremes(select).equals(List.of(call)));
	}

	private static List<Expression> extremes(Query.Select select) {
		return select.items()
			.stream()
			.flatMap((item) -> Stream.ofNullable(item.expression()))
			.flatMap((item) -> item.walk().stream())
			.filter((part) -> part instanceof Expression.Subquery || part instanceof Expression.Call call
					&& (EXTREMES.contains(call.name()) || call.window() != null))
			.toList();
	}

	/**
	 * Sort and divide the rows of a window.
	 * @param offsets whether a frame may add an offset to its order, as
	 * {@code RANGE 5 PRECEDING} does
	 */
	private void window(Expression.Window window, boolean offsets) throws SQLException {
		if (offsets) {
			numbers(window.order());
		}
		else {
			sorted(window.order());
		}
		window.partition().forEach(this::grouped);
	}

	private boolean anyFrameHasOffsets() {
		return Stream
			.concat(this.analysis.clauses(Query.Select.class).stream().flatMap((select) -> select.windows().stream()),
					this.analysis.expressions()
						.stream()
						.flatMap((part) -> Stream
							.ofNullable((part instanceof Expression.Call call) ? call.window() : null)))
			.anyMatch((window) -> !window.rangeOffsets().isEmpty());
	}

	private void clauses(Query query) throws SQLException {
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select) {
				for (Expression.Window window : select.windows()) {
					window(window, anyFrameHasOffsets());
				}
				select.groups().forEach(this::grouped);
				if (select.distinct() || query.comparesRows()) {
					select.items()
						.stream()
						.flatMap((item) -> Stream.ofNullable(item.expression()))
						.forEach(this::grouped);
					(query.comparesRows() ? query.parts() : List.of(part)).forEach((other) -> compared(select, other));
				}
				for (Expression term : query.order()) {
					sorted(term, select, query.parts().size() == 1);
				}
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
	 * Sort by a term of a query, which may name a result column.
	 * @param alone whether the query has no other part, so that it can sort by
	 * expressions
	 */
	private void sorted(Expression term, Query.Select select, boolean alone) throws SQLException {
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
		else if (meant == term && Query.position(term) >= 0
				|| meant != term && this.analysis.of(meant).has(Facts.Trait.VOLATILE)) {
			// a column of a star has no text to repeat, and a random one would differ
			Stream.of(meant).filter(this::isText).forEach(this::warn);
		}
		else {
			sorted(term, meant);
		}
	}

	private void sorted(List<Expression> terms) throws SQLException {
		for (Expression term : terms) {
			sorted(term, term);
		}
	}

	private void sorted(Expression term, Expression meant) throws SQLException {
		if (haveForms(List.of(meant))) {
			byValue(term, meant, !this.collates || this.forms.isIndexed(meant));
		}
		else if (isText(meant)) {
			this.edits.add(new Edit(term.place(), meant.place(), DecimalTexts::nearest));
			warn(Difference.VERBATIM_DIGITS, meant);
		}
	}

	/**
	 * Without a fixed scale, equal values can be different texts.
	 */
	private void grouped(Expression term) {
		SqlType type = this.analysis.of(term).type();
		if (isText(term) && !isExtreme(term) && !WideDecimals.areSpelledAlike(type, type)) {
			warn(term);
		}
	}

	private void among(Expression.In in) throws SQLException {
		List<Expression> items = in.items();
		if (in.query() != null) {
			among(in.value(), in.query());
		}
		else if (!items.isEmpty() && isLookup(Expression.operands(in)) && items.stream().allMatch(this.forms::hasKey)) {
			for (Expression item : items) {
				BigDecimal literal = ValueForms.literal(item);
				edit(item, (text) -> "(" + ((literal != null) ? exact(literal) : text) + ")");
			}
			Place list = in.place().part(items.get(0).place().start(), items.get(items.size() - 1).place().end());
			byValue(in.value(), in.value(), true);
			this.edits.add(new Edit(list, list, (rows) -> ValueForms.keysOf("VALUES " + rows)));
		}
		else {
			compare(Expression.operands(in), true);
		}
	}

	/**
	 * Return whether the index of the first operand can be searched for the others.
	 */
	private boolean isLookup(List<Expression> operands) throws SQLException {
		return this.collates && this.forms.isIndexed(operands.get(0)) && haveForms(operands)
				&& !areEqualAsStored(operands);
	}

	private void among(Expression value, Query query) throws SQLException {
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
		if (isLookup(operands) && operands.stream().allMatch((operand) -> ValueForms.literal(operand) == null)) {
			byValue(value, value, true);
			this.edits.add(new Edit(query.place(), query.place(), ValueForms::keysOf));
		}
		else {
			equal(operands);
		}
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
	 * Compare for equality, in a form that can also be a result. The nearest numbers
	 * would not do: a key of 20 digits would equal its neighbours.
	 */
	private void equal(List<Expression> given) {
		List<Expression> operands = withoutNulls(items(given));
		if (operands.stream().noneMatch(this::isText) || areEqualAsStored(operands)) {
			return;
		}
		for (Expression operand : operands) {
			BigDecimal literal = ValueForms.literal(operand);
			if (literal != null) {
				edit(operand, (text) -> exact(literal));
			}
			else if ((isText(operand) || this.forms.maySpellANumber(operand)) && !isExtreme(operand)) {
				edit(operand, DecimalTexts::exact);
			}
		}
	}

	private List<Expression> withoutNulls(List<Expression> operands) {
		return operands.stream()
			.filter((operand) -> this.analysis.of(operand).type().kind() != SqlType.Kind.NULL)
			.toList();
	}

	private boolean areEqualAsStored(List<Expression> given) {
		List<Facts> operands = withoutNulls(given).stream().map(this.analysis::of).toList();
		return operands.size() < 2 || operands.stream()
			.allMatch((facts) -> facts.column() != null && facts.type().isWide()
					&& WideDecimals.areSpelledAlike(operands.get(0).type(), facts.type()));
	}

	/**
	 * Return whether an expression is the result of {@link #extreme}, which has one
	 * spelling for each value.
	 */
	private boolean isExtreme(Expression expression) {
		if (expression.bare() instanceof Expression.Subquery subquery) {
			return !subquery.exists() && subquery.query()
				.parts()
				.stream()
				.allMatch((part) -> part instanceof Query.Select select
						&& select.items().get(0).expression() instanceof Expression.Call call && isExtreme(call));
		}
		return expression.bare() instanceof Expression.Call call && EXTREMES.contains(call.name())
				&& call.arguments().stream().noneMatch(this::mayHaveExtreme) && haveForms(call.arguments());
	}

	/**
	 * The SQL of an extreme repeats its arguments, and would grow too long if they had
	 * another one.
	 */
	private boolean mayHaveExtreme(Expression argument) {
		return argument.walk()
			.stream()
			.anyMatch((part) -> part instanceof Expression.Call call && EXTREMES.contains(call.name())
					|| part instanceof Expression.Subquery && !this.collates);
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
			return isExtreme(call) || CHOICES.contains(call.name()) && call.arguments().stream().anyMatch(this::isText)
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
		this.edits.add(new Edit(expression.place(), expression.place(), change));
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
						.map(Edit::place)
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

	/**
	 * Replaces a place by a function of the SQL at its source, which is the same place or
	 * the result column that it names.
	 */
	private record Edit(Place place, Place source, UnaryOperator<String> change) {

		/**
		 * Return a length by which the edits inside both places come first.
		 */
		int size() {
			return Math.max(this.place.end() - this.place.start(), this.source.end() - this.source.start());
		}

	}

}
