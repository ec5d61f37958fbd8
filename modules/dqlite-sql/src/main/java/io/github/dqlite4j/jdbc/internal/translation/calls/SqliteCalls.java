package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.SqliteTimeFunctions;
import io.github.dqlite4j.jdbc.internal.functions.TextSql;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Arithmetic;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.CommonType;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Reals;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;

/**
 * Translates one call of a function.
 * <p>
 * For a {@code NUMERIC(9,2)}, {@code sum(price)} becomes {@code dqlite_sum(price, 2)},
 * which adds exactly.
 */
public final class SqliteCalls {

	/** These convert their arguments to texts. */
	private static final Set<String> OF_TEXTS = Set.of("GROUP_CONCAT", "STRING_AGG", "LTRIM", "RTRIM", "TRIM",
			"REPLACE", "SUBSTR", "SUBSTRING");

	private static final Map<String, String> ROUNDINGS = Map.of("ROUND", "nearest", "FLOOR", "floor", "CEIL", "ceiling",
			"CEILING", "ceiling", "TRUNC", "zero");

	/** The digits after the point that PostgreSQL 15 gives a whole power. */
	private static final int SCALE_OF_POWERS = 16;

	private final Context context;

	private final Expression.Call call;

	private final List<Value> arguments;

	private final Splice text;

	private final SqlType type;

	/**
	 * Create the translation.
	 * @param text the call, in which all but the name and the arguments is translated
	 * @param type the type of its result
	 */
	SqliteCalls(Context context, Expression.Call call, List<Value> arguments, Splice text, SqlType type) {
		this.context = context;
		this.call = call;
		this.arguments = arguments;
		this.text = text;
		this.type = type;
	}

	public Value translate() throws SQLException {
		String name = this.call.name();
		Value special = this.arguments.isEmpty() ? null : switch (name) {
			case "SUM", "AVG" -> total(name);
			case "MIN", "MAX" -> (this.arguments.size() == 1) ? extreme() : choice(0, true);
			case "COALESCE", "IFNULL" -> choice(0, false);
			case "IIF", "IF" -> (this.arguments.size() <= 3) ? choice(1, false) : null;
			case "NULLIF" -> (this.arguments.size() == 2) ? nullIf() : null;
			case "LAG", "LEAD", "FIRST_VALUE", "LAST_VALUE", "NTH_VALUE" -> neighbour();
			case "ABS" -> absolute();
			case "SIGN" -> sign();
			case "QUOTE" -> (this.arguments.size() == 1) ? quotedDecimal() : null;
			case "ROW" ->
				Value.of(other(name).sql(), SqlType.UNKNOWN, Form.ROW).around(Texts.row(this.context, this.arguments));
			case "SET_CONFIG" -> searchPath();
			case "ROUND", "FLOOR", "CEIL", "CEILING", "TRUNC" -> round(name);
			case "MOD" -> (this.arguments.size() == 2) ? modulo() : null;
			case "LOWER", "UPPER" -> (this.arguments.size() == 1)
					? CaseFolding.of(this.context, name.equals("LOWER"), first(), write(List.of(first().sql()))) : null;
			case "POW", "POWER" -> hasExactPower() ? exactPower("POWER") : power(finite(name));
			case "SQRT", "EXP", "LN", "LOG", "LOG10" -> hasExactPower() ? exactPower(name) : finite(name);
			case "ASIN", "ACOS", "ACOSH", "ATANH" -> finite(name);
			default -> SqliteTimeFunctions.has(name) ? clock(name) : null;
		};
		return (special != null) ? special : other(name);
	}

	private Value result(String sql) {
		return Value.of(sql, this.type, Form.STORED);
	}

	private Value first() {
		return this.arguments.get(0);
	}

	private String write(List<String> sql) throws SQLException {
		return this.text.put(this.call.arguments(), sql).text();
	}

	/**
	 * SQLite would make a double of a wide decimal.
	 */
	private @Nullable Value quotedDecimal() throws SQLException {
		if (!first().isWide() || first().type().copied() || !this.context.backend().hasExactDecimals()) {
			return null;
		}
		this.context.findings().note(Feature.WIDE_DECIMAL);
		return result("ifnull(" + DecimalTexts.trimmed(Texts.text(this.context, first())) + ", 'NULL')");
	}

	private Value other(String name) throws SQLException {
		boolean textual = OF_TEXTS.contains(name);
		boolean positions = name.startsWith("SUBSTR");
		List<String> sql = new ArrayList<>();
		for (Value argument : this.arguments) {
			if (name.equals("COUNT")) {
				sql.add(this.call.distinct() ? Comparisons.group(this.context, argument) : argument.sql());
			}
			else if (argument.is(Kind.BOOLEAN) && name.startsWith("CONCAT") && this.context.hasPostgresRules()) {
				sql.add(CopiedValues.ifValid(argument, "substr(" + Texts.text(this.context, argument) + ", 1, 1)"));
			}
			else if (name.startsWith("CONCAT")) {
				sql.add(Texts.concatenated(this.context, argument));
			}
			else if (argument.is(Kind.BYTEA) && (positions || name.equals("LENGTH"))) {
				sql.add(argument.sql());
			}
			else if ((textual || name.equals("LENGTH")) && !(positions && !sql.isEmpty())) {
				sql.add(cutsStoredText(name) ? Texts.stored(this.context, argument)
						: Texts.text(this.context, argument));
			}
			else if (argument.kind().isTemporal() && writesValues(name)
					|| name.equals("INSTR") && Texts.isOfSeries(argument)) {
				sql.add(Texts.text(this.context, argument));
			}
			else {
				sql.add(forFunction(name, argument));
			}
		}
		if (positions && sql.size() >= 2 && sql.size() <= 3) {
			Value.Known start = this.arguments.get(1).known();
			boolean fromEnd = start == null || !(start.literal() instanceof Long number) || number < 1;
			// SQLite counts a negative start from the end, and only it has negative
			// lengths
			boolean backwards = sql.size() == 3 && this.arguments.get(2).origin().beginsWithMinus();
			String part = (fromEnd && !backwards && this.context.hasPostgresRules())
					? TextSql.substring(sql.get(0), sql.get(1), (sql.size() == 3) ? sql.get(2) : null) : write(sql);
			return result(part);
		}
		return result(write(sql));
	}

	/**
	 * Return the argument of a function of SQLite, which must not take a wide decimal for
	 * a text: {@code json_array(a)} becomes {@code json_array(json(a))}.
	 */
	private String forFunction(String function, Value value) throws SQLException {
		if (!value.isWide()) {
			return DecimalSql.loose(this.context, value);
		}
		this.context.findings().note(Feature.WIDE_DECIMAL);
		return function.startsWith("JSON") ? "json(" + Texts.text(this.context, value) + ")"
				: DecimalSql.number(this.context, value);
	}

	/**
	 * Return whether a time keeps its zeros. PostgreSQL neither trims nor cuts times, and
	 * Hibernate's dialect takes their parts in this way.
	 */
	private boolean cutsStoredText(String name) {
		boolean restOfColumn = this.arguments.size() == 2 && first().column() != null;
		return name.endsWith("TRIM") || name.startsWith("SUBSTR") && !restOfColumn;
	}

	private static boolean writesValues(String name) {
		return name.startsWith("JSON_") || name.equals("QUOTE") || name.equals("PRINTF") || name.equals("FORMAT");
	}

	private boolean hasExactPower() {
		return this.type.kind() == Kind.DECIMAL && this.context.target().hasForms()
				&& this.context.backend().hasExactDecimals() && !this.context.indexes().has(this.call);
	}

	/**
	 * {@code sqrt(price)} becomes {@code dqlite_sqrt(price, 2)}.
	 */
	private Value exactPower(String name) throws SQLException {
		boolean ofTen = name.startsWith("LOG") && this.arguments.size() == 1;
		StringJoiner sql = new StringJoiner(", ",
				ofTen ? "dqlite_log(10, 0, " : "dqlite_" + name.toLowerCase(Locale.ROOT) + "(", ")");
		for (Value argument : this.arguments) {
			sql.add(DecimalSql.operand(this.context, argument) + ", " + argument.type().leastScale());
		}
		return DecimalSql.result(sql.toString(), -1, this.arguments.stream().allMatch(DecimalSql::isSoft));
	}

	/**
	 * SQLite's functions give NULL or an infinity where they have no result.
	 */
	private Value finite(String name) throws SQLException {
		Value result = Value.of(other(name).sql(), SqlType.of(Kind.DOUBLE), Form.STORED);
		if (this.type.kind() == Kind.DECIMAL
				&& this.arguments.stream().anyMatch((value) -> !DecimalSql.isSoft(value))) {
			Difference.APPROXIMATE.appliesTo(name.toLowerCase(Locale.ROOT));
		}
		if (!this.context.checksOnNode() || this.context.indexes().has(this.call)) {
			return result;
		}
		return result.derived(Arithmetic.orFailure(this.context, "nullif(nullif(" + result.sql() + ", 9e999), -9e999)",
				this.arguments, SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
				name.toLowerCase(Locale.ROOT) + " has no result that a double holds. Check its arguments first"));
	}

	/**
	 * A whole power of a decimal is a decimal, and can end in an exact half. The double
	 * of {@code power(1.035, 2)} is slightly too small, but its first 15 digits give
	 * 1.071225. A whole result keeps all digits that an integer holds.
	 */
	private Value power(Value approximate) throws SQLException {
		if (this.arguments.size() != 2 || !first().is(Kind.DECIMAL) || DecimalSql.scale(this.arguments.get(1)) != 0
				|| !this.context.backend().hasExactDecimals() || this.context.indexes().has(this.call)) {
			return approximate;
		}
		Difference.APPROXIMATE.appliesTo("power");
		String number = "iif(%1$s = CAST(%1$s AS INTEGER), CAST(%1$s AS INTEGER), %2$s)".formatted(this.text.text(),
				approximate.sql());
		return DecimalSql.result(this.context.backend().digits(number, SCALE_OF_POWERS), -1, true);
	}

	private @Nullable Value total(String name) throws SQLException {
		Value value = first();
		boolean sums = name.equals("SUM");
		if (this.arguments.size() > 1 || !value.isNumber()) {
			return null;
		}
		if (sums && value.is(Kind.INTEGER)) {
			// in PostgreSQL, a sum has the next wider type
			boolean decimal = value.isBigint() && this.context.isQueryOrWrite();
			return Value.of(write(List.of(value.sql())), decimal ? SqlType.decimal(0) : SqlType.BIGINT, Form.STORED);
		}
		if (sums && Reals.isReal(value)) {
			return Reals.calculated(this.context, value.derived(write(List.of(value.sql()))));
		}
		if (value.is(Kind.DOUBLE) || value.is(Kind.INTEGER) && !this.context.backend().hasExactDecimals()) {
			return Value.of(write(List.of(value.sql())), Kind.DOUBLE).softIf(value.soft());
		}
		int scale = sums ? DecimalSql.scale(value) : -1;
		if (!this.context.backend().hasExactDecimals()) {
			String sql = write(List.of(DecimalSql.number(this.context, value)));
			return Value.of(sums ? DecimalSql.rounded(sql, scale) : sql, SqlType.decimal(scale), Form.STORED)
				.softIf(value.soft());
		}
		String arguments = DecimalSql.aggregated(this.context, value, this.call.distinct());
		Place whole = this.call.place();
		Place start = new Place(whole.sql(), whole.start(), this.call.arguments().get(0).place().end());
		return DecimalSql.result(this.text.put(start, (sums ? "dqlite_sum(" : "dqlite_avg(") + arguments).text(), scale,
				DecimalSql.isSoft(value));
	}

	/**
	 * A dump of PostgreSQL sets the path of schemas with a function, and then writes the
	 * schema in each name.
	 */
	private @Nullable Value searchPath() throws SQLException {
		boolean path = this.arguments.size() == 3 && "search_path".equalsIgnoreCase(first().text());
		if (path && !String.valueOf(this.arguments.get(1).text()).matches("(public)?")) {
			throw Unsupported.of("set_config of the search_path", "Write SET search_path");
		}
		return path ? result(this.arguments.get(1).sql()) : null;
	}

	private Value extreme() throws SQLException {
		EnumOrder labels = EnumOrder.forComparing(this.arguments);
		if (labels != null) {
			return labels.label(write(labels.positions(this.arguments)), first());
		}
		Value value = DecimalSql.withAllDigits(this.context, first());
		Value ordered = (value.isIndexedColumn() && !value.is(Form.DIGITS)) ? value
				: Comparisons.distinct(this.context, value);
		return ordered.derived(write(List.of(ordered.sql())));
	}

	/**
	 * Translate a function that returns one of its arguments.
	 */
	private Value choice(int from, boolean compares) throws SQLException {
		EnumOrder labels = compares ? EnumOrder.forChoice(this.arguments) : null;
		if (labels != null) {
			return labels.label(write(labels.positions(this.arguments)), first());
		}
		List<Value> results = CommonType.unify(this.context, this.arguments.subList(from, this.arguments.size()));
		List<String> sql = new ArrayList<>(this.arguments.subList(0, from).stream().map(Value::sql).toList());
		for (Value result : results) {
			sql.add(compares ? Comparisons.distinct(this.context, result).sql() : result.sql());
		}
		if (compares && StoredDecimals.apply(this.context, results.get(0))) {
			return Comparisons.distinct(this.context, results.get(0)).derived(write(sql));
		}
		return results.isEmpty() ? Value.of(write(sql), Kind.UNKNOWN)
				: compares ? results.get(0).derived(write(sql)) : results.get(0).picked(write(sql));
	}

	private Value nullIf() throws SQLException {

		List<String> forms = Comparisons.forms(this.context, this.arguments, false);
		Value value = DecimalSql.withAllDigits(this.context, first());
		// nullif(qty, 0.0) has the wider type, so a division by it keeps the fraction
		boolean widens = value.is(Kind.INTEGER)
				&& (this.type.kind() == Kind.DECIMAL || this.type.kind() == Kind.DOUBLE);
		// only the operator lets a column make a number of a text
		boolean quoted = !this.context.isDefinition() && value.isNumber() && this.arguments.get(1).is(Kind.TEXT);
		return (widens ? heldAsInteger("") : value).picked((forms.get(0).equals(value.sql()) && !quoted) ? write(forms)
				: "CASE WHEN (" + forms.get(0) + ") = (" + forms.get(1) + ") THEN NULL ELSE " + value.sql() + " END");
	}

	private Value neighbour() throws SQLException {
		List<String> sql = new ArrayList<>(this.arguments.stream().map(Value::sql).toList());
		Value result = DecimalSql.withAllDigits(this.context, first());
		sql.set(0, result.sql());
		if (sql.size() == 3) {
			List<Value> both = CommonType.unify(this.context, List.of(first(), this.arguments.get(2)));
			result = both.get(0);
			sql.set(0, result.sql());
			sql.set(2, both.get(1).sql());
		}
		return result.picked(write(sql));
	}

	private @Nullable Value absolute() throws SQLException {
		Value value = DecimalSql.withAllDigits(this.context, first());
		if (this.arguments.size() > 1 || !value.isNumber()) {
			return null;
		}
		return value.derived(value.is(Form.DIGITS) ? "ltrim(" + value.sql() + ", '-')" : write(List.of(value.sql())));
	}

	/**
	 * The engine's sign is an integer, but {@code sign(price) / 2} is 0.5.
	 */
	private Value sign() throws SQLException {
		Value sign = other("SIGN");
		return sign.is(Kind.UNKNOWN) ? sign.withType(Kind.INTEGER) : heldAsInteger(sign.sql());
	}

	private Value heldAsInteger(String sql) {
		return Value.of(sql, (this.type.kind() == Kind.DECIMAL) ? SqlType.decimal(0) : this.type, Form.STORED)
			.softIf(true);
	}

	private @Nullable Value round(String name) throws SQLException {
		Value value = first();
		int count = this.arguments.size();
		boolean tens = count == 2 && value.is(Kind.INTEGER);
		if (value.is(Kind.DOUBLE) && count == 1 && name.equals("ROUND")) {
			// half to even
			return Value
				.of(write(List.of(this.context.backend().convert(value.sql(), "integer", Long.SIZE, null))),
						Kind.DOUBLE)
				.softIf(value.soft());
		}
		if (!value.is(Kind.DECIMAL) && !tens || count > 2
				|| count == 2 && !name.equals("ROUND") && !name.equals("TRUNC")) {
			// the engine leaves an integer as it is
			return value.is(Kind.DOUBLE) ? Value.of(other(name).sql(), Kind.DOUBLE).softIf(value.soft())
					: other(name).softIf(this.type.kind().isNumber());
		}
		Value digits = (count == 2) ? this.arguments.get(1) : SqlLiterals.number("0", "0");
		int scale = (digits.known() != null && digits.known().literal() instanceof Long number)
				? (int) Math.max(Math.min(number, Short.MAX_VALUE), 0) : -1;
		return DecimalSql.round(this.context, value, DecimalSql.number(this.context, digits), scale,
				Objects.requireNonNull(ROUNDINGS.get(name)));
	}

	private Value modulo() throws SQLException {
		Value divisor = this.arguments.get(1);
		// SQLite's function calculates with doubles
		boolean whole = first().is(Kind.INTEGER) && divisor.is(Kind.INTEGER) || this.type.kind() == Kind.INTEGER;
		return Arithmetic.of(this.context, first(), "%", divisor,
				(left, right) -> whole ? "((" + left + ") % (" + right + "))" : "mod(" + left + ", " + right + ")");
	}

	/**
	 * In SQLite's functions of dates, the local time is that of the application, not of
	 * the node that happens to lead.
	 */
	private Value clock(String name) throws SQLException {
		List<String> sql = new ArrayList<>();
		for (Value argument : this.arguments) {
			sql.add(DecimalSql.loose(this.context, argument));
		}
		int index = name.equals("STRFTIME") ? 1 : 0;
		if (index + 1 < sql.size() && isText(index + 1, "localtime")) {
			Value time = this.arguments.get(index);
			if (isText(index, "now") || time.is(Form.NOW)) {
				sql.set(index + 1, this.context.slots().currentOffsetModifier());
			}
			else if (time.kind().isTemporal() && this.context.backend().convertsTimes()) {
				sql.set(index, "dqlite_shift(" + time.sql() + ", " + this.context.slots().zoneRules() + ", 'local')");
				sql.set(index + 1, "'0 seconds'");
			}
		}
		else if (name.equals("DATE") && sql.size() == 1) {
			// PostgreSQL takes this for a cast, where SQLite gives NULL for any other
			// spelling
			if (first().is(Kind.TEXT) && this.context.checksOnNode() && !GeneratedSql.isRunning()) {
				return Casts.exactCast(this.context, first(), "date");
			}
			sql.set(0, TimeSql.local(this.context, first().withSql(sql.get(0))));
		}
		return Value.of(write(sql), this.type, name.equals("DATETIME") ? Form.SPELLED : Form.STORED);
	}

	private boolean isText(int index, String word) {
		Value.Known known = this.arguments.get(index).known();
		return known != null && known.literal() instanceof String literal && literal.equalsIgnoreCase(word);
	}

}
