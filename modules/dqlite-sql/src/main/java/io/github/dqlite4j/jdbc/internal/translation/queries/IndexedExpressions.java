package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Arithmetic;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Use;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey.Fit;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link IndexKey} of the expressions of one scope. A new index has the values
 * themselves, as {@link IndexEntries}. The rest of this class is for an index with the
 * rules of SQLite: an older one, or one on another engine. If its entries may be far from
 * the values, as for {@code price / 4}, it gives no key.
 * <p>
 * With such an index on {@code round(price)}, the test {@code round(price) = 3} becomes
 * {@code dqlite_round(price, …) … = '3' AND …}, followed by a range of SQLite's own
 * {@code round(price)} around 3.
 */
public final class IndexedExpressions {

	private static final Set<String> CONTINUOUS = Set.of("+", "-", "*", "ABS", "COALESCE", "IFNULL", "MIN", "MAX");

	private static final Set<String> ROUNDINGS = Set.of("CAST", "ROUND", "FLOOR", "CEIL", "CEILING", "TRUNC");

	private final Context context;

	private final Scope scope;

	private final Map<Expression, Value> values = new IdentityHashMap<>();

	IndexedExpressions(Context context, Scope scope) {
		this.context = context;
		this.scope = scope;
	}

	/**
	 * Return a value with its key. The operands of its expression must have come before.
	 */
	Value withKey(Expression expression, Value value) {
		if (!this.context.indexes().mayHave(expression)) {
			return (value.indexed() != null) ? value.indexedAs(null) : value;
		}
		this.values.put(expression, value);
		if (expression instanceof Expression.Name || expression instanceof Expression.Group || value.known() != null) {
			return value;
		}
		Value translated = IndexEntries.indexed(this.context, this.scope, expression, value);
		return (translated != null) ? translated : value.indexedAs(key(expression, value));
	}

	private @Nullable IndexKey key(Expression expression, Value value) {
		Value inner = value.inner();
		String written = expression.place().text();
		if (inner != null && CaseFolding.isFolded(value)) {
			Fit fit = value.is(Form.LOWER) ? Fit.LOWER : Fit.UPPER;
			if (this.context.indexes().has(CaseFolding.builtIn(value))) {
				return new IndexKey(CaseFolding.builtIn(value), fit, false, inner.is(Kind.TEXT) ? inner.column() : null,
						false);
			}
			return (inner.is(Form.JSON_PART) && this.context.indexes().has(written))
					? new IndexKey(written, fit, false, null, true) : null;
		}
		if (value.is(Form.JSON_PART)) {
			String part = Texts.jsonValue(this.context, value);
			return this.context.indexes().has(part) ? new IndexKey("(" + part + ")", Fit.SAME, false, null, true)
					: null;
		}
		if (!value.is(Form.DIGITS) && this.context.indexes().has(value.sql()) && storedCast(expression) == null) {
			return new IndexKey("(" + value.sql() + ")", Fit.SAME, !value.is(Kind.JSON));
		}
		if (value.is(Kind.DATE) && Set.of("CAST", "DATE").contains(operation(expression))) {
			return day(expression);
		}
		String same = isCalendarPart(expression) ? asInIndex(expression, this.scope)
				: this.context.backend().checksValues() ? ofCast(expression, this.scope) : null;
		if (same != null && this.context.indexes().has(same)) {
			return new IndexKey("(" + same + ")", Fit.SAME, true);
		}
		String stored = stored(expression);
		if (stored == null) {
			return null;
		}
		if (picksTime(expression)) {
			return new IndexKey(stored, Fit.DAY, false);
		}
		if (value.is(Kind.DECIMAL) && operation(expression).equals("CAST") && isNear(expression, true)
				&& (isText(operands(expression).get(0)) || value.column() != null)) {
			return new IndexKey("(" + stored + ")", Fit.NEAREST, false);
		}
		if (isSame(expression) || isNear(expression, true)) {
			return new IndexKey("(" + stored + ")", value.is(Kind.DECIMAL) ? Fit.NEAR : Fit.SAME,
					isNear(expression, false) || !value.is(Kind.DECIMAL));
		}
		return isRounded(expression) ? new IndexKey("(" + stored + ")", Fit.ROUNDED, false) : null;
	}

	/**
	 * Return what to index for a cast that SQLite lacks, or {@code null} for any other
	 * expression. SQLite itself would index the year of a date, and 0 for most booleans
	 * and UUIDs.
	 */
	public static @Nullable String ofCast(Expression expression, Scope scope) {
		Kind target = target(expression);
		if (target == Kind.DATE) {
			return asInIndex(expression, scope);
		}
		Value operand = (target != null) ? valueInIndex(operands(expression).get(0), scope) : null;
		if (operand == null || !operand.is(Kind.TEXT) && !operand.is(Form.JSON_PART) || CaseFolding.isFolded(operand)) {
			return null;
		}
		String text = "lower(trim(" + operand.sql() + ", char(9, 10, 11, 12, 13, 32, 123, 125)))";
		return (target == Kind.BOOLEAN) ? "(%1$s GLOB '[ty1]*' OR %1$s = 'on') + 0".formatted(text)
				: Stream.of("1, 8", "9, 4", "13, 4", "17, 4", "21")
					.map((part) -> "substr(replace(" + text + ", '-', ''), " + part + ")")
					.collect(Collectors.joining(" || '-' || "));
	}

	/**
	 * Return what an index stores for an expression with a foreign spelling, or
	 * {@code null} if no index can have it.
	 */
	static @Nullable String asInIndex(Expression expression, Scope scope) {
		Value value = valueInIndex(expression, scope);
		return (value != null) ? value.sql() : null;
	}

	static @Nullable Value valueInIndex(Expression expression, Scope scope) {
		if (SqlTokens.all(expression.place().text())
			.stream()
			.anyMatch((token) -> token.is("SELECT") || token.text().startsWith("?"))) {
			return null;
		}
		try {
			Context context = StatementEnvironment.newContext(Catalog.NONE, new Target(Use.OLD_INDEX),
					Arguments.none());
			Value value = new Expressions(context, scope).of(expression);
			return context.slots().isEmpty() ? value : null;
		}
		catch (SQLException ex) {
			return null;
		}
	}

	/**
	 * Return the type of such a cast.
	 */
	public static @Nullable Kind target(Expression expression) {
		Expression bare = expression.bare();
		String type = (bare instanceof Expression.Cast cast) ? cast.type().text()
				: (operation(bare).equals("CAST") && bare instanceof Expression.Call call
						&& call.arguments().get(call.arguments().size() - 1) instanceof Expression.Literal name)
								? name.value() : "";
		Kind kind = type.isEmpty() ? null : SqlType.declared(type).kind();
		return (kind == Kind.DATE || kind == Kind.BOOLEAN || kind == Kind.UUID) ? kind : null;
	}

	/**
	 * Let a test of a query select a partial index, whose condition the engine only finds
	 * by its text. {@code a > 0} becomes {@code (test AND CAST(+(a) AS NUMERIC) > 0)}.
	 */
	static String withIndexCondition(Context context, Scope scope, Expression written, List<Value> operands,
			String test) throws SQLException {
		Table.Column column = operands.get(0).isWide() ? operands.get(0).column() : null;
		boolean exact = column != null
				&& operands.stream().allMatch((value) -> value.isWide() || StoredDecimals.literal(value) != null);
		Table table = (column != null && exact) ? context.table(null, column.table()) : null;
		List<String> conditions = (table == null) ? List.of()
				: table.indexes()
					.stream()
					.flatMap((index) -> Stream.ofNullable(index.where()))
					.flatMap((where) -> where.walk().stream())
					.filter(written.getClass()::isInstance)
					.map(Table::signature)
					.toList();
		String stored = conditions.isEmpty() ? null : asInIndex(written, scope);
		return (stored != null && conditions.contains(Table.signature(stored))) ? "(" + test + " AND " + stored + ")"
				: test;
	}

	/**
	 * All spellings of a local time have the same text up to the hour.
	 */
	private boolean isCalendarPart(Expression expression) {
		List<Value> operands = operands(expression).stream().map(this::value).toList();
		return Set.of("DATE_TRUNC", "EXTRACT", "DATE_PART").contains(operation(expression)) && operands.size() == 2
				&& String.valueOf(operands.get(0).text()).matches("(?i)year|quarter|month|week|day|dow|isodow|doy|hour")
				&& operands.get(1).column() != null
				&& (operands.get(1).is(Kind.TIMESTAMP) || operands.get(1).is(Kind.DATE))
				&& !value(expression).is(Kind.INSTANT);
	}

	private @Nullable IndexKey day(Expression cast) {
		List<Expression> operands = operands(cast);
		if (operands.size() != 1 || !value(operands.get(0)).kind().isTemporal()) {
			return null;
		}
		Value time = value(operands.get(0));
		if (this.context.indexes().has("date(" + time.sql() + ")")) {
			return new IndexKey("date(" + time.sql() + ")", Fit.DAY, false);
		}
		String year = "CAST(" + time.sql() + " AS date)";
		return this.context.indexes().has(year) ? new IndexKey(year, Fit.YEAR, false) : null;
	}

	/**
	 * Return an expression as an index has it, or {@code null} if none does.
	 */
	private @Nullable String stored(Expression expression) {
		String cast = storedCast(expression);
		if (cast != null) {
			return cast;
		}
		if (this.context.indexes().has(expression)) {
			return expression.place().text();
		}
		if (!value(expression).isNumber()
				|| expression.walk().stream().noneMatch((part) -> operation(part).equals("CAST"))
				|| !isSame(expression) && !isNear(expression, true) && !isRounded(expression)) {
			return null;
		}
		String sql = asInIndex(expression, this.scope);
		return (sql != null && this.context.indexes().has(sql)) ? sql : null;
	}

	/**
	 * Return the cast of a text to a number with the type as an index spells it. The
	 * engine tells even {@code int} from {@code INT}.
	 */
	private @Nullable String storedCast(Expression expression) {
		Value value = value(expression);
		if (!operation(expression).equals("CAST") || !value.isNumber() || !isText(operands(expression).get(0))) {
			return null;
		}
		Expression text = operands(expression).get(0);
		List<String> forms = List.of(text.place().text(), value(text).sql());
		for (Expression.Cast cast : this.context.indexes().casts()) {
			SqlType type = SqlType.declared(cast.type().text());
			for (String form : forms) {
				if (value.is(type.kind()) && !type.keepsText()
						&& Table.signature(form).equals(Table.signature(cast.operand()))) {
					return "CAST(" + form + " AS " + cast.type().text() + ")";
				}
			}
		}
		return null;
	}

	/**
	 * Return whether the engine calculates an expression with doubles as it is written.
	 */
	private boolean isReal(Expression expression) {
		String operation = operation(expression.bare());
		return Set.of("+", "-", "*", "/", "%").contains(operation)
				? operands(expression.bare()).stream().anyMatch(this::isReal)
				: operation.equals("ROUND") || Arithmetic.isReal(value(expression));
	}

	/**
	 * Return whether the rules only add checks to the calculation of a number.
	 */
	private boolean isSame(Expression expression) {
		Value value = value(expression);
		if (!value.is(Kind.INTEGER) && !value.is(Kind.DOUBLE)) {
			return false;
		}
		String operation = operation(expression);
		List<Expression> operands = operands(expression);
		if (operation.equals("CAST")) {
			Expression operand = operands.get(0);
			return isText(operand) || isSame(operand) && (value.is(Kind.DOUBLE) || value(operand).is(Kind.INTEGER));
		}
		if (operation.equals("/")
				&& operands.stream().map(this::value).anyMatch((each) -> each.is(Kind.DOUBLE) && each.soft())
				&& !isReal(expression)) {
			// an index on floor(qty) / 2 has dropped the fraction
			return isUnchanged(expression);
		}
		boolean alike = operands.stream().allMatch((operand) -> value(operand).is(value.kind()));
		boolean plain = Set.of("+", "-", "*", "/").contains(operation) || alike && (CONTINUOUS.contains(operation)
				|| operation.equals("NULLIF") || operation.equals("%") && value.is(Kind.INTEGER));
		return isUnchanged(expression) || plain && operands.stream().allMatch(this::isSame);
	}

	/**
	 * Return whether doubles give almost the same decimal.
	 * @param anySize whether operands may have more digits than a double. A difference
	 * would lose them
	 */
	private boolean isNear(Expression expression, boolean anySize) {
		Value value = value(expression);
		String operation = operation(expression);
		List<Expression> operands = operands(expression);
		if (!value.is(Kind.DECIMAL)) {
			return isSame(expression);
		}
		if (expression.bare() instanceof Expression.Name || expression.bare() instanceof Expression.Literal) {
			return anySize || !value.is(Form.DIGITS);
		}
		if (operation.equals("CAST")) {
			Expression operand = operands.get(0);
			boolean rounds = value.type().scale() >= 0 && value.type().scale() != DecimalSql.scale(value(operand));
			return !rounds && (anySize && isText(operand) || isNear(operand, anySize));
		}
		boolean keepsSize = operation.equals("*") || operands.size() == 1;
		return CONTINUOUS.contains(operation)
				&& operands.stream().allMatch((operand) -> isNear(operand, anySize && keepsSize));
	}

	private boolean picksTime(Expression expression) {
		return Set.of("COALESCE", "IFNULL").contains(operation(expression)) && value(expression).kind().isTemporal()
				&& operands(expression).stream()
					.map(this::value)
					.allMatch((time) -> time.column() != null
							|| String.valueOf(time.text()).matches("\\d{4}-\\d\\d-\\d\\d.*"));
	}

	private boolean isRounded(Expression expression) {
		List<Expression> operands = operands(expression);
		Value value = value(expression);
		return ROUNDINGS.contains(operation(expression)) && (value.is(Kind.DECIMAL) || value.is(Kind.INTEGER))
				&& (isText(operands.get(0)) || isNear(operands.get(0), true))
				&& operands.stream().skip(1).allMatch((digits) -> digits.place().text().matches("\\d"));
	}

	private boolean isText(Expression expression) {
		Value value = value(expression);
		return value.is(Form.JSON_PART) || (value.is(Kind.TEXT) || operation(expression).equals("->"))
				&& (isUnchanged(expression) || value.sql().equals(asInIndex(expression, this.scope)));
	}

	private boolean isUnchanged(Expression expression) {
		return value(expression).sql().equals(expression.place().text());
	}

	private Value value(Expression expression) {
		return this.values.getOrDefault(expression, Value.untyped(""));
	}

	private static String operation(Expression expression) {
		Expression bare = expression.bare();
		if (bare instanceof Expression.Call call) {
			return call.arguments().isEmpty() ? "" : call.name().replace("PG_CAST", "CAST");
		}
		if (bare instanceof Expression.Binary binary) {
			return binary.operator();
		}
		return (bare instanceof Expression.Unary unary && unary.operator().equals("-")) ? "-"
				: (bare instanceof Expression.Cast) ? "CAST" : "";
	}

	private static List<Expression> operands(Expression expression) {
		List<Expression> operands = Expression.operands(expression.bare());
		return operation(expression).equals("CAST") ? operands.subList(0, 1) : operands;
	}

}
