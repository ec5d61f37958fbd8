package io.github.dqlite4j.jdbc.internal.translation.casts;

import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TimeRule;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import io.github.dqlite4j.jdbc.internal.values.IpAddresses;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Translates {@code CAST} and {@code ::}.
 * <p>
 * {@code CAST(name AS integer)} becomes
 * {@code CAST(dqlite_convert(name, 'integer', 32, 'the cast') AS integer)}, which fails
 * for {@code 'abc'}, where SQLite would return 0.
 */
public final class Casts {

	private static final String CAST = Coercions.CAST;

	private static final Pattern OF_NUMBERS = Pattern.compile("(?i)(UN)?SIGNED.*|(DOUBLE|BIT|DECFLOAT|NONE|ANY)\\b.*");

	private static final Pattern WITH_OWN_OPERATORS = Pattern.compile(
			"(?i)(TSVECTOR|TSQUERY|(INT[48]|NUM|TS|TSTZ|DATE)RANGE|GEOMETRY|GEOGRAPHY|POINT|VECTOR|HSTORE|MONEY)\\b.*");

	private Casts() {
	}

	/**
	 * Translate a cast.
	 * @param plain writes the engine's cast of another operand
	 */
	public static Value cast(Context context, Value given, SqlType type, Cast plain) throws SQLException {
		Value value = Coercions.withoutTimeWord(context, given, type);
		return switch (type.kind()) {
			case DECIMAL -> StoredDecimals.castOf(context, value,
					castToDecimal(context, Coercions.forDecimal(context, value), type, plain));
			case INTEGER -> Value.of(plain.of(whole(context, value, type)), castType(type), Form.STORED);
			case TEXT -> {
				boolean isRespelled = value.kind().isTemporal() && !context.isForOtherEngine();
				String text = plain
					.of(isRespelled ? TimeSql.text(context, value) : Texts.text(context, withoutBytes(context, value)));
				yield Value.of((type.size() > 0) ? "substr(" + text + ", 1, " + type.size() + ")" : text, Kind.TEXT);
			}
			case DATE, TIME, TIMESTAMP, INSTANT -> castToTime(context, value, type);
			case BOOLEAN ->
				Value.of((value.is(Kind.INTEGER) || value.isWidenedInteger()) ? "((" + value.sql() + ") <> 0)"
						: plain.of(truth(context, textOf(context, value), type)), Kind.BOOLEAN);
			case JSON -> JsonCoercions.cast(context, textOf(context, value), type);
			case UUID -> Value.of("("
					+ Coercions.stored(context, textOf(context, value), new SqlType(type.kind(), -1, -1, true), CAST)
					+ ")", type.kind());
			case BYTEA -> Value.of("CAST(" + Coercions.stored(context, value, type, CAST) + " AS BLOB)", Kind.BYTEA);
			case DOUBLE -> Value.of(plain.of(real(context, value)), Kind.DOUBLE);
			default -> Value.of(plain.of(value.sql()), type.kind());
		};
	}

	/**
	 * Return whether {@code CAST} must be translated like {@code ::} to give the same
	 * answer. SQLite's own would take the leading digits of a text, even of an IP
	 * address, and cut a fraction off. An index, a view and what is stored already keep
	 * their bytes, and a value that only SQLite has, such as a {@code julianday}, keeps
	 * SQLite's cast.
	 */
	public static boolean needsExactCast(Context context, Value value, String declared) {
		SqlType type = SqlType.declared(declared);
		if (FormCasts.formOfCast(context, declared) != StoredForm.NONE) {
			return true;
		}
		if (context.isDefinition()) {
			return false;
		}
		boolean ofSqlite = value.is(Kind.UNKNOWN) && !value.is(Form.UNTYPED);
		return !ofSqlite && switch (type.kind()) {
			case INTEGER -> !value.is(Kind.INTEGER) || type.size() < Long.SIZE;
			case DOUBLE -> !value.isNumber();
			default -> declared.matches("(?i)char(acter)?") || IpAddresses.isType(declared) && value.is(Kind.TEXT);
		};
	}

	/**
	 * Translate a cast that is written with {@code ::}, which refuses invalid values.
	 */
	public static Value exactCast(Context context, Value given, String declared) throws SQLException {
		SqlType type = SqlType.declared(declared);
		Value formed = FormCasts.cast(context, given, declared);
		if (formed != null) {
			return formed;
		}
		Value value = ClockSql.precise(context,
				(type.kind() == Kind.INSTANT) ? given : checkedOnWrites(context, textOf(context, given), type));
		if (isOfOtherDatabase(declared, type)) {
			return unchanged(context, value, declared);
		}
		if (type.kind() == Kind.TEXT && type.size() < 0 && !declared.matches("(?i)char(acter)?")
				&& (value.text() != null || value.is(Kind.TEXT)
						&& (value.column() != null || value.known() != null && IpAddresses.isType(declared)))
				&& EnumOrder.forSorting(value) == null && !value.type().form().isSimple()) {
			// an index on the column or on lower(column) still fits
			return (value.known() != null && declared.equalsIgnoreCase("text"))
					? Value.of(value.sql(), type, value.form()).knownAs(value.known()) : value;
		}
		return context.byPostgresRules(() -> {
			boolean number = value.is(Kind.INTEGER) || value.is(Kind.DECIMAL) || value.is(Kind.BOOLEAN);
			if (type.kind() == Kind.DOUBLE || type.kind() == Kind.INTEGER && !value.is(Kind.DECIMAL)) {
				String sql = (value.known() != null && !number) ? Coercions.known(context, value, type, CAST)
						: (type.kind() == Kind.DOUBLE && (number || value.is(Kind.DOUBLE))) ? value.sql()
								: Coercions.stored(context, value.derived(value.sql()), type, CAST);
				boolean rounds = type.kind() == Kind.INTEGER && value.is(Kind.DOUBLE);
				return StoredDecimals.castOf(context, value,
						Value.of(
								"CAST(" + (rounds ? context.backend().rounded(sql) : sql)
										+ ((type.kind() == Kind.DOUBLE) ? " AS REAL)" : " AS INTEGER)"),
								castType(type), Form.STORED));
			}
			String name = (type.kind() == Kind.TEXT) ? "TEXT" : declared;
			return cast(context, value, declared.matches("(?i)char(acter)?") ? SqlType.declared("char(1)") : type,
					(operand) -> "CAST(" + operand + " AS " + name + ")");
		});
	}

	/**
	 * Return a text that a CHECK, generated column or trigger casts to a number, so that
	 * any SQLite refuses it unless it is one. A text equals its cast only if all of it is
	 * numeric.
	 */
	private static Value checkedOnWrites(Context context, Value value, SqlType type) {
		if (!context.failsClosed() || !value.is(Kind.TEXT) || value.known() != null || !type.kind().isNumber()) {
			return value;
		}
		boolean whole = type.kind() == Kind.INTEGER;
		String failure = context.backend()
			.failure(SqlState.INVALID_TEXT_REPRESENTATION, "A text in a CHECK, generated column or trigger is not "
					+ (whole ? "an integer" : "a number") + ". Correct it");
		String text = "(" + value.sql() + ")";
		return value.derived("iif(CAST(" + text + " AS NUMERIC) <> " + text
				+ (whole ? " OR " + text + " GLOB '*[.eE]*'" : "") + ", " + failure + ", " + text + ")");
	}

	/**
	 * Return whether a type is an enum, a domain or another one that the engine would
	 * take for a number.
	 */
	public static boolean isOfOtherDatabase(String declared, SqlType type) {
		return type.kind() == Kind.UNKNOWN && !declared.isEmpty() && !OF_NUMBERS.matcher(declared).matches();
	}

	/**
	 * Translate a cast to such a type. Its values are checked by the column that gets
	 * them.
	 */
	public static Value unchanged(Context context, Value value, String declared) throws SQLException {

		if (new SqlTokens(declared).isAt("INTERVAL")) {
			throw Unsupported.of("A cast to " + declared + ", which cuts off a part of the interval,",
					"Cast a text such as '1 year 2 months' to interval");
		}
		if (WITH_OWN_OPERATORS.matcher(declared).matches()) {
			throw Unsupported.of("The type " + declared,
					"Keep such values as TEXT or JSON, and calculate in the application");
		}
		Value same = (value.known() != null || value.column() != null) ? value : value.withSql("(" + value.sql() + ")");
		List<String> labels = context.labels(new SqlTokens(declared).takeQualifiedName());
		if (context.isQueryOrWrite() && value.known() != null && !labels.isEmpty()) {
			same = same.withSql(context.derive(value, (given) -> new EnumOrder(labels).checked(given, declared)));
		}
		return labels.isEmpty() ? same : same.sortedBy(new EnumOrder(labels));
	}

	/**
	 * SQLite reads bytes as UTF-8, and PostgreSQL writes their digits. Programs mean
	 * either by a {@code BLOB}, and also keep texts in one.
	 */
	private static Value withoutBytes(Context context, Value value) {
		if (!value.is(Kind.BINARY) || value.column() == null || !context.isQueryOrWrite()) {
			return value;
		}
		return value.withSql("iif(typeof(%1$s) = 'blob', %2$s, %1$s)".formatted(value.sql(), context.backend()
			.failure(SqlState.NOT_SUPPORTED, "Casting the bytes of " + value.column().fullName()
					+ " to a text is not supported. Write encode(value, 'hex'), or value || '' to read them as UTF-8")));
	}

	private static Value textOf(Context context, Value value) throws SQLException {
		return value.is(Form.JSON_PART) ? Value.of(Texts.text(context, value), Kind.TEXT) : value;
	}

	/**
	 * Return the operand of a cast to a boolean. SQLite alone would read {@code 'true'}
	 * as 0, so for another engine or a definition {@code word} becomes
	 * {@code CASE lower(trim(word, …)) WHEN 'true' THEN 1 … END}.
	 */
	private static String truth(Context context, Value value, SqlType type) throws SQLException {
		String stored = Coercions.stored(context, value, type, CAST);
		boolean isStored = value.is(Kind.TEXT) && context.target().decidesOnRows();
		if (!context.isForOtherEngine() && !isStored || value.known() != null || value.is(Kind.BOOLEAN)) {
			return stored;
		}
		StringBuilder sql = new StringBuilder("CASE lower(trim(" + stored + ", char(9, 10, 11, 12, 13, 32)))");
		Conversions.TRUE_WORDS.forEach((word) -> sql.append(" WHEN '" + word + "' THEN 1"));
		Conversions.FALSE_WORDS.forEach((word) -> sql.append(" WHEN '" + word + "' THEN 0"));
		String invalid = (!context.hasPostgresRules() && !isStored) ? stored : context.backend()
			.failure(SqlState.INVALID_TEXT_REPRESENTATION, "A value of the cast is not a boolean: use true or false");
		return sql + " ELSE iif((" + stored + ") IS NULL, NULL, " + invalid + ") END";
	}

	private static Value castToTime(Context context, Value value, SqlType type) throws SQLException {
		TimeRule rule = context.timeRules().of(null);
		boolean hasOlder = context.timeRules().hasOlder() || context.isDefinition();
		if (value.known() != null) {
			String sql = (!hasOlder && (type.kind() == Kind.TIMESTAMP || type.kind() == Kind.TIME)
					&& rule == TimeRule.NONE) ? context.derive(value, (given) -> timeWithoutTable(given, type))
							: Coercions.known(context, value, type, CAST);
			return Value.of("(" + sql + ")", type.kind());
		}
		String sql = Coercions.time(context, (type.kind() == Kind.INSTANT) ? TimeSql.ofText(context, value) : value,
				type, CAST, true);
		// Hibernate compares this instant with those that it has stored in UTC
		boolean spelled = value.is(Form.NOW) && (!context.hasPostgresRules()
				|| type.kind() == Kind.INSTANT && (hasOlder || GeneratedSql.isRunning()));
		return Value.of("(" + sql + ")", SqlType.of(type.kind()), spelled ? Form.SPELLED : Form.STORED);
	}

	/**
	 * Cast a literal or parameter as PostgreSQL does, in a statement without columns of
	 * times. An {@code Instant}, which its driver does not take, stays one.
	 */
	private static @Nullable Object timeWithoutTable(Object given, SqlType type) throws SQLException {
		boolean stays = given instanceof TypedText time && time.instant() == null;
		return new StoredValues(stays ? type : type.withForm(StoredForm.TIME), CAST, true).apply(given);
	}

	private static Value castToDecimal(Context context, Value value, SqlType type, Cast plain) throws SQLException {
		if (type.scale() < 0 && value.is(Kind.DECIMAL)) {
			if (value.known() != null && value.known().literal() instanceof TypedText literal
					&& context.backend().hasExactDecimals()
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
		if (!context.backend().hasExactDecimals()) {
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
				? Coercions.checked(context, value.sql(), "double", -1, CAST) : value.sql();
	}

	/**
	 * The engine cuts the fraction off, and takes any text for a number.
	 */
	private static String whole(Context context, Value value, SqlType type) throws SQLException {
		if (Coercions.isJsonText(context, value)) {
			return Coercions.stored(context, value, type, CAST);
		}
		String sql = value.is(Kind.DECIMAL) ? DecimalSql.round(context, value, "0", 0, "nearest").sql() : value.sql();
		boolean given = value.column() != null || value.known() != null || value.is(Kind.DECIMAL);
		if (given && value.is(Kind.DOUBLE)) {
			return Coercions.converted(context, sql, type, context.hasPostgresRules() ? type.size() : Long.SIZE, CAST);
		}
		return (given && !value.is(Kind.INTEGER)) ? Coercions.checked(context, sql, "integer", type.size(), CAST) : sql;
	}

	private static SqlType castType(SqlType number) {
		return (number.kind() == Kind.INTEGER) ? number : SqlType.of(number.kind());
	}

	/**
	 * Writes the cast as the statement has it, with other SQL for its operand.
	 */
	@FunctionalInterface
	public interface Cast {

		String of(String operand) throws SQLException;

	}

}
