package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeCalls;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeLiterals;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.internal.values.IpAddresses;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Converts a value to a type: for a column, a cast, or beside other values.
 * <p>
 * {@code CAST(name AS integer)} becomes
 * {@code CAST(dqlite_convert(name, 'integer', 32, 'the cast') AS integer)}, which fails
 * for {@code 'abc'}, where SQLite would return 0.
 */
public final class Coercions {

	private static final String CAST = "the cast";

	private static final long EXACT_IN_A_DOUBLE = 1L << 53;

	private static final Pattern OF_NUMBERS = Pattern.compile("(?i)(UN)?SIGNED.*|(DOUBLE|BIT|DECFLOAT|NONE|ANY)\\b.*");

	private static final Pattern WITH_OWN_OPERATORS = Pattern.compile(
			"(?i)(TSVECTOR|TSQUERY|(INT[48]|NUM|TS|TSTZ|DATE)RANGE|GEOMETRY|GEOGRAPHY|POINT|VECTOR|HSTORE|MONEY|INTERVAL)\\b.*");

	private Coercions() {
	}

	/**
	 * Convert a parameter or literal in the driver.
	 */
	public static String known(Context context, Value value, SqlType type, String name) throws SQLException {
		Object literal = Objects.requireNonNull(value.known()).literal();
		if (literal instanceof String text && (type.kind() == Kind.BINARY || type.kind() == Kind.BYTEA)) {
			return context.derive(value, (given) -> StoredValues.bytes(text, type.kind()));
		}
		StoredValues stored = new StoredValues(type, name, context.isStrict());
		if (literal instanceof TypedText number && !type.keepsText()) {
			// as it is written, unless the column changes it
			boolean free = type.kind() == Kind.DECIMAL && type.scale() < 0 && !context.isStrict();
			Object converted = free ? number.text() : stored.apply(number);
			// the engine reads a literal with a point as a double
			boolean changes = converted instanceof Long whole && Math.abs(whole) > EXACT_IN_A_DOUBLE;
			return (changes || converted != null && Decimals.of(converted).compareTo(Decimals.of(number.text())) != 0)
					? SqlLiterals.of(converted) : value.sql();
		}
		return context.derive(value, (literal != null || name.equals(CAST)) ? stored : stored::ofParameter);
	}

	/**
	 * Return the SQL that stores a value in a column.
	 */
	public static String stored(Context context, Value given, SqlType type, String name) throws SQLException {
		if (given.is(Kind.ARRAY) || type.kind() == Kind.ARRAY) {
			return ArrayValues.stored(context, given, type, name);
		}
		if (type.isWide() || given.isWide()) {
			context.noteWideDecimal();
		}
		Value value = withoutTimeWord(context, given, type);
		if (value.known() != null) {
			return known(context, value, type, name);
		}
		if (value.column() != null && value.type().equals(type)) {
			return value.sql();
		}
		String refusing = type.copied() ? null : name;
		return switch (type.kind()) {
			case DECIMAL -> {
				String number = decimal(context, value, type, name);
				number = type.isTrimmed() ? DecimalTexts.trimmed(number) : number;
				yield (type.copied() && (value.type().copied() || value.is(Form.UNTYPED)))
						? CopiedValues.ifNumber(value, number) : number;
			}
			case INTEGER -> checked(
					context, value.is(Kind.DECIMAL)
							? DecimalSql.fit(context, value, SqlType.decimal(0), "exact", name).sql() : value.sql(),
					"integer", type.size(), refusing);
			case TEXT -> (type.size() > 0) ? checked(context, Texts.stored(context, value), "text", type.size(), name)
					: Texts.stored(context, value);
			case DATE, TIME, TIMESTAMP, INSTANT -> time(context, value, type, name, false);
			case BOOLEAN, UUID -> (value.kind() == type.kind() && !value.type().copied()) ? value.sql()
					: converted(context, DecimalSql.number(context, value), type, -1, name);
			case JSON -> checked(context, value.sql(), "json", -1, refusing);
			case DOUBLE -> checked(context, value.sql(), "double", -1, refusing);
			default -> DecimalSql.loose(context, value);
		};
	}

	/**
	 * PostgreSQL reads some words as times, which could not be read again here.
	 */
	private static Value withoutTimeWord(Context context, Value value, SqlType type) throws SQLException {
		String text = type.kind().isTemporal() ? value.text() : null;
		String word = (text != null) ? text.strip().toLowerCase(Locale.ROOT) : "";
		if (!type.copied()
				&& Set.of("infinity", "-infinity", "epoch", "today", "tomorrow", "yesterday").contains(word)) {
			throw SqlExceptions.data(
					"The time '" + word + "' is not supported. Use current_date, or a date in the years 0000 to 9999",
					SqlState.INVALID_DATETIME_FORMAT);
		}
		return (word.equals("now") || word.equals("now()")) ? TimeSql.instantNow(context)
				: (text != null) ? TimeLiterals.standard(value) : value;
	}

	private static String decimal(Context context, Value value, SqlType type, String name) throws SQLException {
		if (type.isCopiedNumeric() || type.copied() && value.is(Kind.TEXT)) {
			return (type.scale() < 0 || value.is(Kind.TEXT)) ? DecimalSql.loose(context, value)
					: DecimalSql.fit(context, value, type, "near", name).sql();
		}
		if (type.isWide()) {
			return context.hasFunctions() ? DecimalSql.fit(context, value, type, "text", name).sql()
					: StoredDecimals.stored(context, value, type);
		}
		boolean asText = type.keepsText();
		if (!context.isStrict() && (value.is(Kind.TEXT)
				|| !asText && (value.is(Kind.INTEGER) || type.scale() < 0 && !value.is(Form.DIGITS)))) {
			return value.sql();
		}
		String storage = asText ? "text" : (type.scale() >= 0 || context.isStrict()) ? "exact" : "near";
		return (asText && !context.hasFunctions() && value.is(Form.DIGITS)) ? value.sql()
				: DecimalSql.fit(context, value, type, storage, name).sql();
	}

	private static String checked(Context context, String sql, String kind, int size, @Nullable String name) {
		return context.checksOnNode() ? call(sql, kind, size, name) : sql;
	}

	private static String converted(Context context, String sql, SqlType type, int size, String name) {
		return context.hasFunctions() ? call(sql, type.kind().name().toLowerCase(Locale.ROOT), size,
				(context.isStrict() && !type.copied()) ? name : null) : sql;
	}

	private static String call(String sql, String kind, int size, @Nullable String name) {
		return "dqlite_convert(" + sql + ", '" + kind + "', " + size + ", "
				+ ((name != null) ? Quoting.literal(name) : "NULL") + ")";
	}

	private static String time(Context context, Value value, SqlType type, String name, boolean casts)
			throws SQLException {
		int digits = StoredValues.digits(type, context.isStrict());
		boolean shifts = value.kind().isTemporal() && value.is(Kind.INSTANT) != (type.kind() == Kind.INSTANT)
				|| context.isStrictTrigger() && !value.is(Kind.INSTANT) && value.origin()
					.hasPart((part) -> part instanceof Expression.Literal word && word.value().equals("now"));
		if (context.isStrictTrigger() && !casts && shifts && !value.is(Form.SPELLED)) {
			context.needsZone();
		}
		if (type.kind() == Kind.INSTANT) {
			String utc = TimeSql.utc(context, value);
			return (value.is(Form.NOW) && digits < 0) ? utc : converted(context, utc, type, digits, name);
		}
		String local = TimeSql.local(context, value);
		if (value.is(Form.NOW) && type.kind() == Kind.TIMESTAMP && digits < 0 && !casts || value.is(Kind.DATE)
				&& type.kind() == Kind.DATE && value.column() == null && !value.type().copied()) {
			return local;
		}
		if (type.kind() == Kind.TIMESTAMP && value.is(Kind.INSTANT) && value.is(Form.STORED)
				&& context.hasFunctions()) {
			return call(local, "wall", digits, null);
		}
		if (!context.hasFunctions() && (casts || value.kind().isTemporal())) {
			return switch (type.kind()) {
				case DATE -> value.is(Kind.DATE) && !casts ? local : "date(" + local + ")";
				case TIME -> value.is(Kind.TIME) ? local : "strftime('%H:%M:%f000000', " + local + ")";
				default -> local;
			};
		}
		return converted(context, DecimalSql.number(context, value.withSql(local)), type, digits, name);
	}

	/**
	 * Translate a cast.
	 * @param plain writes the engine's cast of another operand
	 */
	static Value cast(Context context, Value given, SqlType type, Cast plain) throws SQLException {
		Value value = withoutTimeWord(context, given, type);
		return switch (type.kind()) {
			case DECIMAL -> StoredDecimals.castOf(context, value, castToDecimal(context, value, type, plain));
			case INTEGER -> Value.of(plain.of(whole(context, value, type)), castType(type), Form.STORED);
			case TEXT -> {
				if (value.is(Kind.BINARY) && value.column() != null) {
					Difference.BYTES_AS_TEXT.appliesTo(value.column().fullName());
				}
				String text = plain
					.of(value.kind().isTemporal() ? TimeSql.text(context, value) : Texts.text(context, value));
				yield Value.of((type.size() > 0) ? "substr(" + text + ", 1, " + type.size() + ")" : text, Kind.TEXT);
			}
			case DATE, TIME, TIMESTAMP, INSTANT -> {
				String sql = (value.known() != null) ? known(context, value, type, CAST)
						: time(context, value, type, CAST, true);
				boolean spelled = value.is(Form.NOW) && (type.kind() == Kind.INSTANT || !context.isStrict());
				yield Value.of("(" + sql + ")", SqlType.of(type.kind()), spelled ? Form.SPELLED : Form.STORED);
			}
			case BOOLEAN ->
				Value.of((value.is(Kind.INTEGER) || value.isWidenedInteger()) ? "((" + value.sql() + ") <> 0)"
						: plain.of(stored(context, textOf(context, value), type, CAST)), Kind.BOOLEAN);
			case UUID, JSON -> Value.of(
					"(" + stored(context, textOf(context, value), new SqlType(type.kind(), -1, -1, true), CAST) + ")",
					type.kind());
			case BYTEA -> Value.of("CAST(" + stored(context, value, type, CAST) + " AS BLOB)", Kind.BYTEA);
			case DOUBLE -> Value.of(plain.of(real(context, value)), Kind.DOUBLE);
			default -> Value.of(plain.of(value.sql()), type.kind());
		};
	}

	/**
	 * Translate a cast that is written with {@code ::}, which refuses invalid values.
	 */
	public static Value exactCast(Context context, Value given, String declared) throws SQLException {
		SqlType type = SqlType.declared(declared);
		SemanticDifferences.inType(declared);
		Value value = TimeCalls.precise(context, textOf(context, given));
		if (isOfOtherDatabase(declared, type)) {
			return unchanged(context, value, declared);
		}
		if (type.kind() == Kind.TEXT && type.size() < 0 && !declared.matches("(?i)char(acter)?")
				&& (value.text() != null || value.is(Kind.TEXT)
						&& (value.column() != null || value.known() != null && IpAddresses.isType(declared)))
				&& EnumOrder.forSorting(value) == null) {
			// an index on the column or on lower(column) still fits
			return (value.known() != null && declared.equalsIgnoreCase("text"))
					? Value.of(value.sql(), type, value.form()).knownAs(value.known()) : value;
		}
		return context.strictly(() -> {
			boolean number = value.is(Kind.INTEGER) || value.is(Kind.DECIMAL) || value.is(Kind.BOOLEAN);
			if (type.kind() == Kind.DOUBLE || type.kind() == Kind.INTEGER && !value.is(Kind.DECIMAL)) {
				String sql = (value.known() != null && !number) ? known(context, value, type, CAST)
						: (type.kind() == Kind.DOUBLE && (number || value.is(Kind.DOUBLE))) ? value.sql()
								: stored(context, value.derived(value.sql()), type, CAST);
				boolean rounds = type.kind() == Kind.INTEGER && value.is(Kind.DOUBLE) && !context.hasFunctions();
				return StoredDecimals.castOf(context, value,
						Value.of(
								"CAST(" + (rounds ? "round(" + sql + ")" : sql)
										+ ((type.kind() == Kind.DOUBLE) ? " AS REAL)" : " AS INTEGER)"),
								castType(type), Form.STORED));
			}
			String name = (type.kind() == Kind.TEXT) ? "TEXT" : declared;
			return cast(context, value, declared.matches("(?i)char(acter)?") ? SqlType.declared("char(1)") : type,
					(operand) -> "CAST(" + operand + " AS " + name + ")");
		});
	}

	/**
	 * Return whether a type is an enum, a domain or another one that the engine would
	 * take for a number.
	 */
	static boolean isOfOtherDatabase(String declared, SqlType type) {
		return type.kind() == Kind.UNKNOWN && !declared.isEmpty() && !OF_NUMBERS.matcher(declared).matches();
	}

	/**
	 * Translate a cast to such a type. Its values are checked by the column that gets
	 * them.
	 */
	static Value unchanged(Context context, Value value, String declared) throws SQLException {

		if (WITH_OWN_OPERATORS.matcher(declared).matches()) {
			throw Unsupported.of("The type " + declared,
					"Keep such values as TEXT or JSON, and calculate in the application");
		}
		Value same = (value.known() != null || value.column() != null) ? value : value.withSql("(" + value.sql() + ")");
		List<String> labels = context.labels(new SqlTokens(declared).takeQualifiedName());
		if (labels.isEmpty() && !context.isDefinition()) {
			Difference.AS_WRITTEN.appliesTo("A cast to " + declared);
		}
		else if (context.isStrictStatement() && value.known() != null && !labels.isEmpty()) {
			same = same.withSql(context.derive(value, (given) -> new EnumOrder(labels).checked(given, declared)));
		}
		return labels.isEmpty() ? same : same.sortedBy(new EnumOrder(labels));
	}

	private static Value textOf(Context context, Value value) throws SQLException {
		return value.is(Form.JSON_PART) ? Value.of(Texts.text(context, value), Kind.TEXT) : value;
	}

	private static Value castToDecimal(Context context, Value value, SqlType type, Cast plain) throws SQLException {
		if (type.scale() < 0 && value.is(Kind.DECIMAL)) {
			if (value.known() != null && value.known().literal() instanceof TypedText literal && context.hasFunctions()
					&& Decimals.of(literal.text()).precision() > Decimals.DOUBLE_DIGITS) {
				// the engine would read it as a double
				return DecimalSql.digits(context, value).softIf(false);
			}
			return (value.column() != null) ? value
					: value.derived(value.is(Form.DIGITS) ? value.sql() : plain.of(value.sql())).softIf(false);
		}
		if (type.scale() < 0 && value.is(Kind.INTEGER)) {
			return Value.of(plain.of(value.sql()), SqlType.decimal(0), Form.STORED);
		}
		if (!context.hasFunctions()) {
			Value number = StoredDecimals.apply(context, value) ? value
					: Value.of(plain.of(value.sql()), SqlType.decimal(DecimalSql.scale(value)), Form.STORED);
			return DecimalSql.fit(context, number, type, "text", CAST);
		}
		return DecimalSql.fit(context, textOf(context, value), type, "text", CAST);
	}

	/**
	 * The engine takes any text for a number.
	 */
	private static String real(Context context, Value value) {
		boolean given = value.column() != null || value.known() != null;
		return (given && (value.is(Kind.TEXT) || value.is(Kind.JSON)))
				? checked(context, value.sql(), "double", -1, CAST) : value.sql();
	}

	/**
	 * The engine cuts the fraction off, and takes any text for a number.
	 */
	private static String whole(Context context, Value value, SqlType type) throws SQLException {
		String sql = value.is(Kind.DECIMAL) ? DecimalSql.round(context, value, "0", 0, "nearest").sql() : value.sql();
		boolean given = value.column() != null || value.known() != null || value.is(Kind.DECIMAL);
		if (given && value.is(Kind.DOUBLE)) {
			return converted(context, sql, type, context.isStrict() ? type.size() : Long.SIZE, CAST);
		}
		return (given && !value.is(Kind.INTEGER)) ? checked(context, sql, "integer", type.size(), CAST) : sql;
	}

	/**
	 * Give values that are results of one expression, or of one column, the same type and
	 * form.
	 */
	public static List<Value> unify(Context context, List<Value> given) throws SQLException {
		if (ArrayValues.occurIn(given)) {
			return ArrayValues.unify(context, given);
		}
		given.stream()
			.map(Value::column)
			.filter(Objects::nonNull)
			.forEach((column) -> SemanticDifferences.inType(column.declaredType()));
		List<Value> values = (context.isStrict() && !context.isDefinition()) ? SqlLiterals.besideNumbers(given) : given;
		if (values.stream().anyMatch((value) -> value.is(Kind.DECIMAL))) {
			return unifyNumbers(context, values.stream().map(SqlLiterals::unquoted).toList());
		}
		List<Value> typed = typed(values);
		boolean soft = hasSoftDouble(typed);
		if ((context.isStrict() || soft) && !context.isDefinition()
				&& typed.stream()
					.map(Value::kind)
					.collect(Collectors.toSet())
					.equals(Set.of(Kind.INTEGER, Kind.DOUBLE))) {
			return values.stream()
				.map((value) -> Value
					.of((value.is(Kind.INTEGER) && !soft) ? "((" + value.sql() + ") + 0.0)" : value.sql(), Kind.DOUBLE)
					.softIf(soft))
				.toList();
		}
		List<Value> fixed = typed.stream().filter((value) -> value.known() == null && !value.is(Form.NOW)).toList();
		List<Value> leading = fixed.isEmpty() ? typed : fixed;
		Value widest = leading.stream()
			.max(Comparator.comparing((value) -> value.derived("").kind()))
			.orElse(Value.of("", Kind.NULL))
			.derived("");
		boolean times = widest.kind().isTemporal();
		boolean converts = times || StoredValues.hasSpellings(widest.kind());
		boolean alike = typed.stream()
			.allMatch((value) -> value.kind() == widest.kind() || times && value.kind().isTemporal()
					|| widest.is(Kind.JSON) && context.isStrictStatement() && value.is(Kind.TEXT)
							&& value.known() != null
					|| converts && value.known() != null
							&& (value.is(Kind.TEXT) || widest.is(Kind.BOOLEAN) && value.is(Kind.INTEGER)
									|| widest.is(Kind.BYTEA) && value.is(Kind.BINARY)));
		SqlType type = typed.stream().anyMatch(Value::isBigint) ? SqlType.BIGINT
				: (widest.isInt() && typed.stream().allMatch(Value::isInt)) ? SqlType.INTEGER
						: SqlType.of(widest.kind());
		Value common = alike ? Value.of("", type.copiedIf(CopiedValues.occurIn(values)), widest.form()) : mixed(typed);
		common = common.sortedBy(EnumOrder.forChoice(values)).softIf(soft);
		List<Value> unified = new ArrayList<>();
		for (Value value : values) {
			boolean other = value.kind() != widest.kind() || value.is(Form.NOW);
			unified.add(common.withSql((alike && converts && other && !widest.is(Form.SPELLED))
					? stored(context, value, common.type(), "the expression") : value.sql()));
		}
		return unified;
	}

	/**
	 * Return what stands for values of several kinds. PostgreSQL would give them one
	 * type, unless one of them is only SQLite's.
	 */
	private static Value mixed(List<Value> values) {
		boolean numbers = values.stream()
			.allMatch((value) -> value.is(Kind.INTEGER) || value.is(Kind.DOUBLE) || value.is(Kind.BOOLEAN));
		return (numbers || values.stream().anyMatch((value) -> value.is(Kind.UNKNOWN) && !value.is(Form.UNTYPED)))
				? Value.of("", Kind.UNKNOWN) : Value.untyped("");
	}

	private static boolean hasSoftDouble(List<Value> values) {
		return values.stream().anyMatch((value) -> value.is(Kind.DOUBLE) && value.soft());
	}

	private static SqlType castType(SqlType number) {
		return (number.kind() == Kind.INTEGER) ? number : SqlType.of(number.kind());
	}

	private static List<Value> typed(List<Value> values) {
		return values.stream().filter((value) -> !value.is(Kind.NULL)).toList();
	}

	private static List<Value> unifyNumbers(Context context, List<Value> values) throws SQLException {
		List<Value> typed = typed(values);
		boolean soft = typed.stream().allMatch(DecimalSql::isSoft);
		boolean exact = typed.stream()
			.allMatch((value) -> value.is(Kind.DECIMAL) || value.is(Kind.INTEGER) || !soft && value.isWidenedInteger());
		int least = typed.stream().mapToInt(DecimalSql::scale).min().orElse(-1);
		int most = typed.stream().mapToInt(DecimalSql::scale).max().orElse(-1);
		boolean asDigits = exact && context.hasFunctions()
				&& (typed.stream().anyMatch((value) -> value.is(Form.DIGITS)) || least != most && !soft);
		boolean approximate = typed.stream().anyMatch((value) -> value.is(Kind.DOUBLE));
		SqlType type = SqlType.decimal((least == most) ? least : -1).copiedIf(CopiedValues.occurIn(values));
		if (exact && typed.stream().anyMatch((value) -> StoredDecimals.apply(context, value))) {
			return values.stream()
				.map((value) -> StoredDecimals.result(context, value, (least < 0) ? -1 : most))
				.toList();
		}
		List<Value> unified = new ArrayList<>();
		for (Value value : values) {
			String sql = CopiedValues.ifValid(value,
					asDigits ? DecimalSql.digits(context, value).sql() : DecimalSql.number(context, value));
			unified.add(exact ? Value.of(sql, type, asDigits ? Form.DIGITS : Form.STORED).softIf(soft) : approximate
					? Value.of(sql, Kind.DOUBLE).softIf(hasSoftDouble(typed)) : mixed(typed).withSql(sql));
		}
		return unified;
	}

	@FunctionalInterface
	interface Cast {

		String of(String operand) throws SQLException;

	}

}
