package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.functions.Interval;
import io.github.dqlite4j.jdbc.internal.functions.JdbcEscapes;
import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.calls.Calls;
import io.github.dqlite4j.jdbc.internal.translation.calls.Operators;
import io.github.dqlite4j.jdbc.internal.translation.calls.SequenceCalls;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.checks.OverflowGuards;
import io.github.dqlite4j.jdbc.internal.translation.checks.SemanticDifferences;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.CommonType;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.FormOperands;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.NullOrder;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexConditions;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonPaths;
import io.github.dqlite4j.jdbc.internal.translation.json.NestedDocuments;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.spellings.EqualSpellings;
import io.github.dqlite4j.jdbc.internal.translation.text.CharValues;
import io.github.dqlite4j.jdbc.internal.translation.text.Citexts;
import io.github.dqlite4j.jdbc.internal.translation.text.TextOrder;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;

/**
 * Walks the expressions of one scope, and asks the rules for their values.
 */
public final class Expressions {

	private final Context context;

	private final Scope scope;

	private final SemanticDifferences differences;

	private final TextOrder textOrder;

	private final RepeatedOperands operands;

	private final IndexedExpressions indexed;

	private final OverflowGuards overflows;

	private final NestedDocuments documents;

	private Map<Expression, IndexConditions> searches = Map.of();

	public Expressions(Context context, Scope scope) {
		this.context = context;
		this.scope = scope;
		this.differences = new SemanticDifferences(context);
		this.textOrder = new TextOrder(context);
		this.operands = new RepeatedOperands(context);
		this.indexed = new IndexedExpressions(context, scope);
		this.overflows = new OverflowGuards(context);
		this.documents = new NestedDocuments(context);
	}

	/**
	 * Translate an expression for a rule that knows nothing of arrays.
	 */
	public Value of(Expression expression) throws SQLException {
		Value value = orArray(expression);
		if (value.is(Kind.ARRAY)) {
			throw ArrayValues.refusal("This use of the array " + Place.shown(expression.place().text()));
		}
		return value;
	}

	/**
	 * Translate an expression that the caller will convert for a column.
	 */
	public Value toStore(Expression expression, SqlType type) throws SQLException {
		this.overflows.storedAs(expression, type);
		return orArray(expression);
	}

	List<Value> orArrays(List<Expression> expressions) throws SQLException {
		List<Value> values = new ArrayList<>(expressions.size());
		for (Expression expression : expressions) {
			values.add(orArray(expression));
		}
		return values;
	}

	/**
	 * Translate an expression. A chain such as {@code a OR b OR c} is as deep as it is
	 * long, so it is done in a loop. Other levels count more, because they need stack.
	 */
	public Value orArray(Expression expression) throws SQLException {
		this.context.analysis().add(expression, this.scope.names());
		Deque<Expression.Binary> chain = new ArrayDeque<>();
		Expression first = expression;
		while (first instanceof Expression.Binary binary && !binary.isComparison()) {
			this.context.descend(1);
			this.overflows.inChain(binary, chain.size());
			chain.push(binary);
			first = binary.left();
		}
		int levels = levels(first);
		int collations = this.textOrder.mark();
		int mark = this.operands.mark();
		int start = this.context.origins().mark();
		this.context.descend(levels);
		Value value = checked(first, mark, start,
				(first instanceof Expression.Binary comparison)
						? Value.of(new Predicates(this.context, this.scope, this).compare(comparison), Kind.BOOLEAN)
						: this.textOrder.confined(collations, first, other(first)));
		this.context.ascend(levels);
		for (Expression.Binary binary : chain) {
			value = checked(binary, mark, start,
					new Operators(this.context).binary(binary, value, orArray(binary.right())));
			this.context.ascend(1);
		}
		return value;
	}

	private static int levels(Expression expression) {
		boolean predicate = expression instanceof Expression.Binary || expression instanceof Expression.In
				|| expression instanceof Expression.Between || expression instanceof Expression.Like;
		return predicate ? 5 : (expression instanceof Expression.Group) ? 0 : 2;
	}

	private Value checked(Expression expression, int mark, int start, Value translated) throws SQLException {
		this.differences.inExpression(expression);
		if (translated.is(Kind.ARRAY)) {
			this.context.findings().note(Feature.ARRAY);
		}
		Origin origin = this.context.origins().of(expression, start);
		Value value = this.overflows.apply(expression,
				this.operands.writeOnce(mark, expression, translated.from(origin)));
		Limits.requireProportion(value.sql().length(), expression.place().sql());
		// the engine passes a collation on from any operand, however deep
		boolean inherits = (expression instanceof Expression.Call || expression instanceof Expression.Case
				|| expression instanceof Expression.Cast) && (value.is(Kind.TEXT) || value.is(Kind.UNKNOWN))
				&& (origin.has(Addition.DECIMAL_COLLATION) || origin.has(Addition.JSONB_COLLATION)
						|| origin.has(Addition.PADDED_COLLATION));
		Value own = new Citexts(this.context).collated(expression,
				inherits ? value.withSql("(" + value.sql() + " COLLATE BINARY)") : value);
		this.operands.add(own);
		return this.documents.apply(expression,
				this.scope.orDeferred(expression, this.indexed.withKey(expression, CharValues.trimmed(own))));
	}

	public Context context() {
		return this.context;
	}

	public List<Value> of(List<Expression> expressions) throws SQLException {
		List<Value> values = new ArrayList<>(expressions.size());
		for (Expression expression : expressions) {
			values.add(of(expression));
		}
		return values;
	}

	/**
	 * Translate an expression for which only the engine cares what it is.
	 */
	public void put(Splice text, @Nullable Expression expression) throws SQLException {
		if (expression != null) {
			text.put(expression, DecimalSql.number(this.context, of(expression)));
		}
	}

	/**
	 * Translate the condition of WHERE, ON or HAVING.
	 */
	public String filter(Expression condition) throws SQLException {
		this.searches = IndexConditions.in(this.context, this.scope, condition);
		return IndexEntries.withConditions(this.context, this.scope, condition,
				DecimalSql.number(this.context, of(condition)));
	}

	public void putFilter(Splice text, @Nullable Expression condition) throws SQLException {
		if (condition != null) {
			text.put(condition, filter(condition));
		}
	}

	/**
	 * Return what lets a test use an index, or {@code null} if it does not decide on a
	 * row.
	 */
	@Nullable IndexConditions searches(Expression test) {
		return this.searches.get(test);
	}

	public void putOrder(Splice text, List<Expression> order) throws SQLException {
		for (Expression term : order) {
			Value value = of(term);
			this.differences.ordered(term, value);
			text.put(term, Comparisons.noPosition(term, value,
					Comparisons.order(this.context, term, value, term == order.get(order.size() - 1))));
			NullOrder.put(this.context, text, term, value);
		}
	}

	public void put(Splice text, Expression.Window window, boolean framedElsewhere) throws SQLException {
		for (Expression term : window.partition()) {
			text.put(term, Comparisons.group(this.context, of(term)));
		}
		for (Expression term : window.order()) {
			Value value = of(term);
			this.differences.ordered(term, value);
			text.put(term,
					(!window.rangeOffsets().isEmpty() || framedElsewhere && value.is(Kind.DECIMAL))
							? new RangeFrame(this.context, this, window.rangeOffsets()).key(text, term, value)
							: (EnumOrder.forSorting(value) != null || !this.textOrder.ofTerm(term, value).isEmpty())
									? Comparisons.order(this.context, term, value, false)
									: Comparisons.group(this.context, value));
			NullOrder.put(this.context, text, term, value);
		}
	}

	private Value other(Expression expression) throws SQLException {
		if (expression instanceof Expression.Name name) {
			return name(name);
		}
		if (expression instanceof Expression.Literal literal) {
			return SqlLiterals.value(literal);
		}
		if (expression instanceof Expression.Parameter parameter) {
			return parameter(parameter);
		}
		if (expression instanceof Expression.Call call) {
			return call(call);
		}
		if (expression instanceof Expression.Group group) {
			return group(group);
		}
		if (expression instanceof Expression.Unary unary) {
			return unary(unary);
		}
		if (expression instanceof Expression.Cast cast) {
			return cast(cast);
		}
		if (expression instanceof Expression.Case choice) {
			return choice(choice);
		}
		if (expression instanceof Expression.Subquery subquery) {
			return subquery(subquery);
		}
		return Value.of(new Predicates(this.context, this.scope, this).translate(expression), Kind.BOOLEAN);
	}

	private Value parameter(Expression.Parameter parameter) {
		Kind kind = this.context.arguments().kindOf(parameter.number());
		return Value.of(parameter.place().text(), SqlType.of(kind), (kind == Kind.DECIMAL) ? Form.DIGITS : Form.STORED)
			.knownAs(new Value.Known(parameter.number(), null));
	}

	/**
	 * Translate a cast that is written with {@code ::}.
	 */
	private Value exactCast(Expression operand, String type) throws SQLException {
		if (Interval.isType(type)) {
			return interval(operand);
		}
		Value given = orArray(operand);
		if (JsonPaths.isCast(operand, type)) {
			return given;
		}
		if (given.is(Kind.ARRAY) || ArrayType.isWritten(type)) {
			return ArrayValues.cast(this.context, given, type);
		}
		Value value = Casts.exactCast(this.context, Calls.fraction(this.context, operand, given).from(given.origin()),
				type);
		return (value.known() != null && given.origin().beginsWithMinus()) ? value.withSql("(" + value.sql() + ")")
				: value;
	}

	private Value cast(Expression.Cast cast) throws SQLException {
		String declared = cast.type().text();
		if (Interval.isType(declared)) {
			return interval(cast.operand());
		}
		if (JsonPaths.isCast(cast.operand(), declared)) {
			return of(cast.operand());
		}
		SqlType type = SqlType.declared(declared);
		Value value = orArray(cast.operand());
		if (value.is(Kind.ARRAY) || ArrayType.isWritten(declared)) {
			return ArrayValues.cast(this.context, value, declared);
		}
		// an older or verbatim view, such as vc_live, may want the leading digits of a
		// text
		if (Casts.needsExactCast(this.context, value, declared) && !this.scope.isInUnmarkedView()) {
			return Casts.exactCast(this.context, value, declared);
		}
		return Casts.isOfOtherDatabase(declared, type) ? Casts.unchanged(this.context, value, declared) : Casts
			.cast(this.context, value, type, (operand) -> new Splice(cast.place()).put(cast.operand(), operand).text());
	}

	/**
	 * Translate the cast of an expression to an interval.
	 */
	private Value interval(Expression operand) throws SQLException {
		Expression bare = (operand instanceof Expression.Group group && group.items().size() == 1)
				? group.items().get(0) : operand;
		List<Expression> parts = (bare instanceof Expression.Binary binary && binary.operator().equals("||"))
				? List.of(binary.left(), binary.right())
				: (bare instanceof Expression.Call call && call.name().equals("CONCAT")) ? call.arguments() : List.of();
		if (parts.size() == 2 && parts.get(1) instanceof Expression.Literal unit) {
			Interval one = Interval.of(BigDecimal.ONE, unit.value().strip().toLowerCase(Locale.ROOT));
			if (one != null) {
				return Intervals.ofUnits(this.context, one, of(parts.get(0)));
			}
		}
		return Intervals.cast(this.context, of(bare));
	}

	private Value name(Expression.Name name) throws SQLException {
		Binding binding = this.context.analysis().binding(name);
		Value value = ClockSql.word(this.context, name);
		value = (value != null) ? value : this.scope.value(name, binding);
		boolean free = value == null && binding != Binding.Unresolved.UNCERTAIN;
		if (free && name.qualifier() != null && name.name().equalsIgnoreCase("nextval")) {
			return new SequenceCalls(this.context).next(SqlLiterals.text(Quoting.name(name.qualifier())));
		}
		if (value == null || value.is(Kind.UNKNOWN) && value.column() == null) {
			if (name.isWord("TRUE") || name.isWord("FALSE")) {
				return Value.of(name.place().text(), Kind.BOOLEAN);
			}
			Value given = systemValue(name, free);
			value = (given != null) ? given : value;
		}
		if (value == null && binding == Binding.Unresolved.LATERAL) {
			this.context.findings()
				.doubt("A query or series in FROM that uses " + name.name() + " of an earlier table is not supported",
						name.place(), "write LATERAL before it");
		}
		if (value == null && binding == Binding.Unresolved.WHOLE_ROW) {
			this.context.findings().doubt("A row as a value is not supported", name.place(), Doubt.ROW_REMEDY);
		}
		return (value != null) ? value : Value.of(name.place().text(), Kind.UNKNOWN);
	}

	/**
	 * Return the value of a word that SQLite lacks, and that columns may have as a name.
	 * @param free whether it is certain that no column has
	 */
	private @Nullable Value systemValue(Expression.Name name, boolean free) {
		String word = name.name().toUpperCase(Locale.ROOT);
		SystemValue value = name.isWord(word) ? SystemValue.named(word, false) : null;
		if (value == SystemValue.LOCAL || value == SystemValue.TIME) {
			return ClockSql.read(this.context, value);
		}
		if (value == null || !free) {
			return null;
		}
		return value.isClock() ? ClockSql.read(this.context, value) : Value.of(SystemValue.USER_NAME, Kind.TEXT);
	}

	private Value group(Expression.Group group) throws SQLException {
		Splice text = new Splice(group.place());
		if (group.items().size() == 1) {
			Value value = orArray(group.items().get(0));
			if (value.is(Kind.INSTANT)
					&& group.place().sql().startsWith(JdbcEscapes.LOCAL_TIME, group.place().start())) {
				value = Value.of(TimeSql.local(this.context, value), Kind.TIMESTAMP);
			}
			return value.withSql(text.put(group.items().get(0), value.sql()).text());
		}
		for (Expression item : group.items()) {
			put(text, item);
		}
		return Value.of(text.text(), Kind.UNKNOWN);
	}

	private Value unary(Expression.Unary unary) throws SQLException {
		boolean takesArray = unary.operator().equals("ISNULL") || ArrayValues.isAsStored(unary);
		return new Operators(this.context).unary(unary, takesArray ? orArray(unary.operand()) : of(unary.operand()));
	}

	private Value call(Expression.Call call) throws SQLException {
		if (DialectClause.Members.isFunction(call.name())) {
			Value member = this.scope.selected(call);
			if (member == null) {
				throw SetReturningFunctions.misplaced(call);
			}
			return member;
		}
		Value lock = new AdvisoryLocks(this.context, this).translate(call);
		if (lock != null) {
			return lock;
		}
		String castType = call.castType();
		if (castType != null) {
			return exactCast(call.arguments().get(0), castType);
		}
		Splice text = new Splice(call.place());
		putOrder(text, call.order());
		put(text, call.filter());
		if (call.window() != null) {
			put(text, call.window(), false);
		}
		this.documents.expect(call);
		List<Value> arguments = WholeRow.isTakenBy(call) ? WholeRow.arguments(this, this.scope, call)
				: orArrays(call.arguments());
		return new Calls(this.context, this.scope).translate(call, arguments, text, searches(call));
	}

	private Value choice(Expression.Case choice) throws SQLException {
		Splice text = new Splice(choice.place());
		if (choice.subject() != null) {
			List<Expression> operands = new ArrayList<>(List.of(choice.subject()));
			operands.addAll(choice.conditions());
			List<Value> values = of(operands);

			text.put(operands,
					EqualSpellings.forms(this.context, values, Comparisons.forms(this.context, values, false), false));
		}
		else {
			for (Expression condition : choice.conditions()) {
				put(text, condition);
			}
		}
		List<Value> given = orArrays(choice.results());
		if (given.stream().allMatch((value) -> Intervals.inCalculation(value).interval() != null)) {
			return Intervals.choice(given, (parts) -> text.copy().put(choice.results(), parts).text());
		}
		Value otherwise = (given.size() > choice.conditions().size()) ? given.getLast() : null;
		List<Value> results = CommonType.unify(this.context, FormOperands.ledBy(otherwise, given));
		return results.get(0).picked(text.put(choice.results(), results.stream().map(Value::sql).toList()).text());
	}

	private Value subquery(Expression.Subquery subquery) throws SQLException {
		if (subquery.exists()) {
			this.context.testForRows(subquery.query());
		}
		TranslatedQuery rows = TranslatedQuery.of(this.context, subquery.query(), this.scope);
		boolean single = rows.relation().complete() && rows.relation().columns().size() == 1;
		String sql = rows.write((index, value) -> single ? value.sql() : DecimalSql.number(this.context, value));
		sql = subquery.exists() ? sql : rows.asOneRow(sql);
		if (!single && !subquery.exists() && ArrayValues.occurIn(rows.firstValues())) {
			throw ArrayValues.refusal("A row with an array as a value");
		}
		String text = new Splice(subquery.place()).put(subquery.query().place(), sql).text();
		return subquery.exists() ? Value.of(text, Kind.BOOLEAN)
				: single ? rows.relation().at(0).picked(text) : Value.of(text, Kind.UNKNOWN);
	}

}
