package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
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
import io.github.dqlite4j.jdbc.internal.translation.Origin.Addition;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayCalls;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayOperations;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.arrays.TextualArrays;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import io.github.dqlite4j.jdbc.internal.translation.calls.ResultTypes;
import io.github.dqlite4j.jdbc.internal.translation.calls.SqliteCalls;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.EqualSpellings;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Predicates;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexConditions;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexedExpressions;
import io.github.dqlite4j.jdbc.internal.translation.indexes.PrefixRanges;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonOperators;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonPaths;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Arithmetic;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.UntypedOperands;
import io.github.dqlite4j.jdbc.internal.translation.queries.NullOrder;
import io.github.dqlite4j.jdbc.internal.translation.queries.RangeFrame;
import io.github.dqlite4j.jdbc.internal.translation.queries.TranslatedQuery;
import io.github.dqlite4j.jdbc.internal.translation.queries.WholeRow;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeCalls;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.IpAddresses;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.jspecify.annotations.Nullable;

/**
 * Walks the expressions of one scope, and asks the rules for their values.
 */
public final class Expressions {

	private static final Set<String> CALCULATIONS = Set.of("SUM", "AVG", "ROUND", "ABS", "MOD");

	private final Context context;

	private final Scope scope;

	private final RepeatedOperands operands;

	private final IndexedExpressions indexed;

	private final TypeGuards guards;

	private Map<Expression, IndexConditions> searches = Map.of();

	public Expressions(Context context, Scope scope) {
		this.context = context;
		this.scope = scope;
		this.operands = new RepeatedOperands(context);
		this.indexed = new IndexedExpressions(context, scope);
		this.guards = new TypeGuards(context);
	}

	/**
	 * Translate an expression for a rule that knows nothing of arrays.
	 */
	public Value of(Expression expression) throws SQLException {
		Value value = TextualArrays.asText(this.context, orArray(expression));
		if (value.is(Kind.ARRAY)) {
			throw ArrayValues.refusal("This use of the array " + Place.shown(expression.place().text()));
		}
		return value;
	}

	public List<Value> orArrays(List<Expression> expressions) throws SQLException {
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
		while (first instanceof Expression.Binary binary && !Comparisons.isOperator(binary.operator())) {
			this.context.descend(1);
			chain.push(binary);
			first = binary.left();
		}
		int levels = levels(first);
		int collations = this.context.textOrder().mark();
		int mark = this.operands.mark();
		int start = this.context.origins().mark();
		this.context.descend(levels);
		Value value = checked(first, mark, start,
				(first instanceof Expression.Binary comparison)
						? Value.of(new Predicates(this.context, this.scope, this).compare(comparison), Kind.BOOLEAN)
						: this.context.textOrder().confined(collations, first, other(first)));
		this.context.ascend(levels);
		for (Expression.Binary binary : chain) {
			value = checked(binary, mark, start, binary(binary, value));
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
		this.context.semanticDifferences().inExpression(expression);
		if (translated.is(Kind.ARRAY)) {
			this.context.noteArray();
		}
		Origin origin = this.context.origins().of(expression, start);
		Value value = this.operands.writeOnce(mark, expression, translated.from(origin));
		Limits.requireProportion(value.sql().length(), expression.place().sql());
		// the engine passes a collation on from any operand, however deep
		boolean inherits = (expression instanceof Expression.Call || expression instanceof Expression.Case
				|| expression instanceof Expression.Cast) && (value.is(Kind.TEXT) || value.is(Kind.UNKNOWN))
				&& (origin.has(Addition.DECIMAL_COLLATION) || origin.has(Addition.PADDED_COLLATION));
		Value own = inherits ? value.withSql("(" + value.sql() + " COLLATE BINARY)") : value;
		this.operands.add(own);
		return this.guards.apply(expression, this.indexed.withKey(expression, own));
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
	String filter(Expression condition) throws SQLException {
		this.searches = IndexConditions.in(this.context, this.scope, condition);
		return DecimalSql.number(this.context, of(condition));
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
	public @Nullable IndexConditions searches(Expression test) {
		return this.searches.get(test);
	}

	void putOrder(Splice text, List<Expression> order) throws SQLException {
		for (Expression term : order) {
			Value value = of(term);
			this.context.semanticDifferences().ordered(term, value);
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
			this.context.semanticDifferences().ordered(term, value);
			text.put(term, (!window.rangeOffsets().isEmpty() || framedElsewhere && value.is(Kind.DECIMAL))
					? new RangeFrame(this.context, this, window.rangeOffsets()).key(text, term, value)
					: (EnumOrder.forSorting(value) != null || !this.context.textOrder().ofTerm(term, value).isEmpty())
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
		Kind kind = this.context.kindOf(parameter.number());
		return Value.of(parameter.place().text(), SqlType.of(kind), (kind == Kind.DECIMAL) ? Form.DIGITS : Form.STORED)
			.knownAs(new Value.Known(parameter.number(), null));
	}

	/**
	 * Translate a cast that is written with {@code ::}.
	 */
	private Value exactCast(Expression operand, String type) throws SQLException {
		if (type.equalsIgnoreCase("interval")) {
			return this.context.foreign(Intervals.cast(this.context, this, operand));
		}
		Value given = orArray(operand);
		if (JsonPaths.isCast(operand, type)) {
			return given;
		}
		if (given.is(Kind.ARRAY) || ArrayType.isWritten(type)) {
			return ArrayValues.cast(this.context, given, type);
		}
		Value value = this.context.foreign(Coercions.exactCast(this.context, fraction(operand, given), type));
		return (value.known() != null && given.origin().beginsWithMinus()) ? value.withSql("(" + value.sql() + ")")
				: value;
	}

	private Value cast(Expression.Cast cast) throws SQLException {
		String declared = cast.type().text();
		if (declared.equalsIgnoreCase("interval")) {
			return this.context.foreign(Intervals.cast(this.context, this, cast.operand()));
		}
		if (JsonPaths.isCast(cast.operand(), declared)) {
			return of(cast.operand());
		}
		SqlType type = SqlType.declared(declared);
		Value value = orArray(cast.operand());
		if (value.is(Kind.ARRAY) || ArrayType.isWritten(declared)) {
			return ArrayValues.cast(this.context, value, declared);
		}
		if (IpAddresses.isType(declared) && value.is(Kind.TEXT) && !this.context.isDefinition()) {
			// the engine would make the number 10 of 10.0.0.1
			return Coercions.exactCast(this.context, value, declared);
		}
		return Coercions.isOfOtherDatabase(declared, type) ? Coercions.unchanged(this.context, value, declared)
				: Coercions.cast(this.context, value, type,
						(operand) -> new Splice(cast.place()).put(cast.operand(), operand).text());
	}

	private Value name(Expression.Name name) throws SQLException {
		Binding binding = this.context.analysis().binding(name);
		Value value = TimeSql.word(this.context, name);
		value = (value != null) ? value : this.scope.value(name, binding);
		boolean free = value == null && binding != Binding.Unresolved.UNCERTAIN;
		if (free && name.qualifier() != null && name.name().equalsIgnoreCase("nextval")) {
			return this.context.sequences().next(SqlLiterals.text(Quoting.name(name.qualifier())));
		}
		if (value == null || value.is(Kind.UNKNOWN) && value.column() == null) {
			if (name.isWord("TRUE") || name.isWord("FALSE")) {
				return Value.of(name.place().text(), Kind.BOOLEAN);
			}
			Value given = systemValue(name, free);
			value = (given != null) ? given : value;
		}
		if (value == null && binding == Binding.Unresolved.LATERAL) {
			this.context.doubt(
					"A query or series in FROM that uses " + name.name() + " of an earlier table is not supported",
					name.place(), "write LATERAL before it");
		}
		if (value == null && binding == Binding.Unresolved.WHOLE_ROW) {
			this.context.doubt("A row as a value is not supported", name.place(), Doubt.ROW_REMEDY);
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
			return TimeCalls.read(this.context, value);
		}
		if (value == null || !free) {
			return null;
		}
		return value.isClock() ? this.context.foreign(TimeCalls.read(this.context, value))
				: Value.of(SystemValue.USER_NAME, Kind.TEXT);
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
		return unary(unary, takesArray ? orArray(unary.operand()) : of(unary.operand()));
	}

	private Value unary(Expression.Unary unary, Value value) throws SQLException {
		String sql = new Splice(unary.place()).put(unary.operand(), value.sql()).text();
		return switch (unary.operator()) {
			case "-" -> Arithmetic.negated(this.context, Intervals.inCalculation(value), sql);
			case "+" -> value.derived(sql);
			case "IN" ->
				Value.of(new Splice(unary.place()).put(unary.operand(), DecimalSql.number(this.context, value)).text(),
						Kind.BOOLEAN);
			case "COLLATE" -> value.is(Form.DIGITS) ? value : (value.is(Kind.TEXT) || value.is(Kind.ARRAY))
					? value.derived(collated(unary, value)) : Value.of(sql, Kind.UNKNOWN);
			default -> Value.of(sql, unary.operator().equals("~") ? Kind.INTEGER : Kind.BOOLEAN);
		};
	}

	/**
	 * {@code a COLLATE "C"} becomes {@code a COLLATE BINARY}.
	 */
	private static String collated(Expression.Unary unary, Value value) throws SQLException {
		Place place = unary.place();
		Splice text = new Splice(place).put(unary.operand(), value.sql());
		String name = unary.collation();
		boolean quoted = !place.text().endsWith(name);
		return (quoted && Set.of("C", "POSIX").contains(name) || name.equalsIgnoreCase("ucs_basic"))
				? text.text(place.part(place.start(), place.end() - name.length() - (quoted ? 2 : 0))) + " BINARY"
				: text.text();
	}

	private Value binary(Expression.Binary binary, Value left) throws SQLException {
		String operator = binary.operator();
		Value right = orArray(binary.right());
		Value document = JsonOperators.change(this.context, JsonOperators.asOperand(binary.left(), left, right),
				operator, JsonOperators.asOperand(binary.right(), right, left));
		if (document != null) {
			return this.context.respelled(document);
		}
		if (left.is(Kind.ARRAY) || right.is(Kind.ARRAY)) {
			if (operator.equals("||")) {
				return this.context.respelled(new ArrayOperations(this.context).joined(left, right));
			}
			throw ArrayValues.refusal("The operator " + operator + " with an array");
		}
		this.context.semanticDifferences().inOperation(binary, left, right);
		Arithmetic.Operation plain = (first,
				second) -> new Splice(binary.place()).put(binary.left(), first).put(binary.right(), second).text();
		if (Arithmetic.isOperator(operator)) {
			Value first = operand(binary.left(), Intervals.inCalculation(left), operator, right);
			Value second = operand(binary.right(), Intervals.inCalculation(right), operator, left);
			Value result = UntypedOperands.result(Arithmetic.of(this.context, first, operator, second, plain),
					List.of(first, second));
			return operator.equals("/") ? UntypedOperands.quotient(this.context, result, first, second,
					left.is(Form.UNTYPED) ? left : right) : result;
		}
		if (operator.equals("||") && Texts.areBytes(this.context, left, right)) {
			return Value.of("CAST(" + plain.with(Coercions.exactCast(this.context, left, "bytea").sql(),
					Coercions.exactCast(this.context, right, "bytea").sql()) + " AS BLOB)", Kind.BYTEA);
		}
		if (operator.equals("||")) {

			return Value.of(plain.with(piece(binary.left(), left), piece(binary.right(), right)), Kind.TEXT);
		}
		String sql = plain.with(left.sql(), right.sql());
		return switch (operator) {
			case "->>" -> Texts.jsonPart(this.context, left, right, sql);
			case "->" -> JsonOperators.part(this.context, right, sql);
			case "AND", "OR" -> Value.of(sql, Kind.BOOLEAN);
			default -> (left.isInt() && right.isInt()) ? Value.ofInt(sql) : Value.of(sql, Kind.INTEGER);
		};
	}

	private Value operand(Expression expression, Value value, String operator, Value other) {
		if (other.interval() != null && "+-".contains(operator) && UntypedOperands.isFromCopy(value)) {
			// the calculation refuses what is no time
			return value;
		}
		return UntypedOperands.checked(this.context, expression,
				operator.equals("*") ? fraction(expression, value) : value,
				operator.equals("%") || other.interval() != null || other.kind().isTemporal());
	}

	/**
	 * The engine would concatenate before it calculates.
	 */
	private String piece(Expression expression, Value value) throws SQLException {
		String text = Texts.text(this.context, value);
		return (expression instanceof Expression.Binary binary && Arithmetic.isOperator(binary.operator()))
				? "(" + text + ")" : text;
	}

	private Value call(Expression.Call call) throws SQLException {
		if (DialectClause.Members.isFunction(call.name())) {
			return this.scope.selected(call);
		}
		if (SqlParser.isAdvisoryLock(call.name()) && !this.context.isDefinition() && !this.scope.isInView()) {
			// the statement takes the write lock, which covers all keys
			return Value.of("''", Kind.TEXT);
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
		List<Value> arguments = WholeRow.isTakenBy(call) ? WholeRow.arguments(this, this.scope, call)
				: orArrays(call.arguments());
		return call(call, arguments, text);
	}

	/**
	 * Choose the rule for a call whose arguments are translated. This is apart from the
	 * recursion, whose frames must be small for 400 levels to fit the stack.
	 */
	private Value call(Expression.Call call, List<Value> given, Splice text) throws SQLException {
		List<Value> arguments = given;
		SqlType result = ResultTypes.ofCall(this.context, call, arguments);
		IndexConditions search = searches(call);
		Value ofArrays = new ArrayCalls(this.context).translate(call, arguments, text, result, search);
		if (ofArrays != null) {
			return this.context.foreign(ofArrays);
		}
		Value bytes = Texts.trimmedBytes(this.context, call.name(), arguments);
		if (bytes != null) {
			return bytes;
		}
		this.context.semanticDifferences().inCall(call, arguments);
		arguments = this.context.textOrder().arguments(call, arguments);
		DialectCalls calls = new DialectCalls(this.context, call, arguments, text, result);
		Value foreign = calls.translate();
		if (foreign != null && search != null && call.name().equals("STARTS_WITH")) {
			foreign = foreign.withSql(search.and(arguments.get(0),
					PrefixRanges.ofStart(this.context, arguments.get(0), call.arguments().get(1), arguments.get(1)),
					foreign.sql()));
		}
		if (foreign != null) {
			return this.context.foreign(foreign);
		}
		Value ofIntervals = calls.ofIntervals();
		if (ofIntervals != null) {
			return ofIntervals;
		}
		IndexKey key = this.scope.isOnlyExtreme(call) ? IndexKey.of(this.context, arguments.get(0)) : null;
		if (key != null && key.sorts() && arguments.get(0).isNumber()) {
			// the engine takes other columns from the row of the extreme
			return arguments.get(0)
				.derived("iif(" + call.name() + "(" + key.sql() + ") IS NULL, NULL, " + arguments.get(0).sql() + ")");
		}
		if (!arguments.isEmpty() && CALCULATIONS.contains(call.name())) {
			arguments.set(0, UntypedOperands.checked(this.context, call.arguments().get(0), arguments.get(0),
					call.name().equals("MOD")));
			return UntypedOperands.result(new SqliteCalls(this.context, call, arguments, text, result).translate(),
					arguments);
		}
		Value value = new SqliteCalls(this.context, call, arguments, text, result).translate();
		return this.context.isStrict() ? fraction(call, value) : value;
	}

	/**
	 * SQLite's {@code random()} is any integer, which is of no use as a factor. So there
	 * it is a fraction even without {@code strict}.
	 */
	public Value fraction(Expression expression, Value value) {
		boolean random = expression instanceof Expression.Call call && call.name().equals("RANDOM")
				&& call.arguments().isEmpty();
		return random
				? this.context.random(Value.of("((random() & 9007199254740991) / 9007199254740992.0)", Kind.DOUBLE))
				: value;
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
		List<Value> results = Coercions.unify(this.context, given);
		return results.get(0).picked(text.put(choice.results(), results.stream().map(Value::sql).toList()).text());
	}

	private Value subquery(Expression.Subquery subquery) throws SQLException {
		if (subquery.exists()) {
			this.context.testForRows(subquery.query());
		}
		TranslatedQuery rows = TranslatedQuery.of(this.context, subquery.query(), this.scope);
		boolean single = rows.relation().complete() && rows.relation().columns().size() == 1;
		String sql = rows.write((index, value) -> single ? value.sql() : DecimalSql.number(this.context, value));
		if (single && !subquery.exists() && this.context.checksOnNode() && rows.mayBeSeveral()) {
			sql = "WITH dqlite_rows(dqlite_value) AS (" + sql
					+ ") SELECT CASE WHEN count(*) > 1 THEN dqlite_fail('21000', "
					+ "'A subquery that is used as a value has more than one row. Narrow it, or add LIMIT 1') "
					+ "ELSE dqlite_value END FROM (SELECT dqlite_value FROM dqlite_rows LIMIT 2)";
		}
		if (!single && !subquery.exists() && ArrayValues.occurIn(rows.firstValues())) {
			throw ArrayValues.refusal("A row with an array as a value");
		}
		String text = new Splice(subquery.place()).put(subquery.query().place(), sql).text();
		return subquery.exists() ? Value.of(text, Kind.BOOLEAN)
				: single ? rows.relation().at(0).picked(text) : Value.of(text, Kind.UNKNOWN);
	}

}
