package io.github.dqlite4j.jdbc.internal.translation.casts;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.backend.TimeForm;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Reals;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeLiterals;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeShortcuts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;

/**
 * Converts a value that is no array to the form in which a type stores it.
 * <p>
 * For a {@code NUMERIC(9,2)}, {@code a / 3} is stored as {@code dqlite_fit(…, 9, 2, …)},
 * which rounds it.
 */
public final class Coercions {

	static final String CAST = StoredValues.CAST;

	private static final long EXACT_IN_A_DOUBLE = 1L << 53;

	private Coercions() {
	}

	/**
	 * Convert a parameter or literal in the driver.
	 */
	public static String known(Context context, Value value, SqlType type, String name) throws SQLException {
		if (type.form() == StoredForm.REAL) {
			return FormCasts.sql(context, value, type.form(), name);
		}
		Object literal = Objects.requireNonNull(value.known()).literal();
		if (literal instanceof String text && (type.kind() == Kind.BINARY || type.kind() == Kind.BYTEA)) {
			return context.derive(value, (given) -> StoredValues.bytes(text, type.kind()));
		}
		StoredValues stored = new StoredValues(context.timeRules().target(type), name, context.hasPostgresRules());
		if (literal instanceof TypedText number && !type.keepsText()) {
			// as it is written, unless the column changes it
			boolean free = type.kind() == Kind.DECIMAL && type.scale() < 0 && !context.hasPostgresRules();
			Object converted = free ? number.text() : stored.apply(number);
			// the engine reads a literal with a point as a double
			boolean changes = converted instanceof Long whole && Math.abs(whole) > EXACT_IN_A_DOUBLE;
			return (changes || converted != null && Decimals.of(converted).compareTo(Decimals.of(number.text())) != 0)
					? SqlLiterals.of(converted) : value.sql();
		}
		return context.derive(value, stored);
	}

	/**
	 * Return the SQL that stores a value as a type.
	 */
	public static String stored(Context context, Value given, SqlType type, String name) throws SQLException {
		if (given.is(Kind.ARRAY) || type.kind() == Kind.ARRAY) {
			throw ArrayType.notAnArray(name);
		}
		if (type.isWide() || given.isWide()) {
			context.findings().note(Feature.WIDE_DECIMAL);
		}
		Value value = withoutTimeWord(context, (type.kind() == Kind.DECIMAL) ? forDecimal(context, given) : given,
				type);
		if (value.known() != null) {
			return known(context, value, type, name);
		}
		if (value.column() != null && value.type().equals(type)) {
			return value.sql();
		}
		String refusing = type.copied() ? null : name;
		if (type.form() == StoredForm.REAL || type.form().isAddress()) {
			return FormCasts.sql(context, value, type.form(), name);
		}
		return switch (type.kind()) {
			case DECIMAL -> {
				String number = decimal(context, value, type, name);
				number = type.isTrimmed() ? DecimalTexts.trimmed(number) : number;
				yield (type.copied() && (value.type().copied() || value.is(Form.UNTYPED)))
						? CopiedValues.ifNumber(value, number) : number;
			}
			case INTEGER -> checked(context,
					(value.is(Kind.DECIMAL) || isJsonText(context, value) && !type.copied())
							? DecimalSql.fit(context, value, SqlType.decimal(0), "exact", name).sql() : value.sql(),
					"integer", mayHaveOverflowed(value, type) ? Conversions.EXACT : type.size(), refusing);
			case TEXT -> {
				String text = (value.is(Form.STORED) && !context.isDefinition()) ? Texts.concatenated(context, value)
						: Texts.stored(context, value);
				text = (type.size() > 0) ? checked(context, text, "text", type.size(), name) : text;
				yield (type.form() == StoredForm.CHAR && !value.is(Kind.BINARY)) ? type.form().call(text, name) : text;
			}
			case DATE, TIME, TIMESTAMP, INSTANT -> time(context, value, type, name, false);
			case BOOLEAN, UUID -> (value.kind() == type.kind() && !value.type().copied()) ? value.sql()
					: converted(context, DecimalSql.number(context, value), type, -1, name);
			case JSON -> JsonCoercions.stored(context, value, type, name);
			case DOUBLE -> checked(context, value.sql(), "double", -1, refusing);
			default -> DecimalSql.loose(context, value);
		};
	}

	/**
	 * Return whether a value may be the text of a JSON number. Unlike the text
	 * {@code '1.5'}, that number can be rounded to an integer.
	 */
	static boolean isJsonText(Context context, Value value) {
		return value.is(Kind.JSON) && (value.column() == null || value.type().keepsText()) && context.checksOnNode();
	}

	/**
	 * Return what a conversion to a decimal starts from. An amount of {@code money} has
	 * two places, and PostgreSQL writes it like {@code -$1,234.50}.
	 */
	static Value forDecimal(Context context, Value value) throws SQLException {
		if (value.column() == null || FormlessType.of(value.column()) != FormlessType.MONEY) {
			return Reals.forDecimal(context, value);
		}
		String number = "iif(typeof(%1$s) = 'text', replace(replace(replace(replace(%1$s, '$', ''), ',', ''), '(', '-'), ')', ''), %1$s)";
		return DecimalSql.fit(context, Value.of(number.formatted(value.sql()), Kind.UNKNOWN), SqlType.decimal(2),
				"text", value.column().fullName());
	}

	/**
	 * SQLite makes a double of {@code -9223372036854775807 - 5}, which would fit a
	 * bigint.
	 */
	private static boolean mayHaveOverflowed(Value value, SqlType type) {
		Expression source = value.origin().node();
		return source != null && source.bare().isArithmetic() && (value.is(Kind.INTEGER) || value.is(Kind.UNKNOWN))
				&& type.size() != Short.SIZE && type.size() != Integer.SIZE && !type.copied();
	}

	/**
	 * PostgreSQL reads some words as times, which could not be read again here.
	 */
	static Value withoutTimeWord(Context context, Value value, SqlType type) throws SQLException {
		String text = type.kind().isTemporal() ? value.text() : null;
		String word = (text != null) ? text.strip().toLowerCase(Locale.ROOT) : "";
		if (!type.copied() && (Set.of("infinity", "-infinity", "today", "tomorrow", "yesterday").contains(word)
				|| word.equals("epoch") && type.kind() == Kind.TIME)) {
			throw SqlErrors.data(
					"The time '" + word + "' is not supported. Use current_date, or a date in the years 0000 to 9999",
					SqlState.INVALID_DATETIME_FORMAT);
		}
		return (word.equals("now") || word.equals("now()")) ? ClockSql.instantNow(context)
				: (text != null) ? TimeLiterals.standard(value) : value;
	}

	private static String decimal(Context context, Value value, SqlType type, String name) throws SQLException {
		if (type.isCopiedNumeric() || type.copied() && value.is(Kind.TEXT)) {
			return (type.scale() < 0 || value.is(Kind.TEXT)) ? DecimalSql.loose(context, value)
					: DecimalSql.fit(context, value, type, "near", name).sql();
		}
		if (type.isWide()) {
			return context.backend().hasExactDecimals() ? DecimalSql.fit(context, value, type, "text", name).sql()
					: StoredDecimals.stored(context, value, type);
		}
		boolean asText = type.keepsText();
		if (!context.hasPostgresRules() && (value.is(Kind.TEXT)
				|| !asText && (value.is(Kind.INTEGER) || type.scale() < 0 && !value.is(Form.DIGITS)))) {
			return value.sql();
		}
		String storage = asText ? "text" : (type.scale() >= 0 || context.hasPostgresRules()) ? "exact" : "near";
		return (asText && !context.backend().hasExactDecimals() && value.is(Form.DIGITS)) ? value.sql()
				: DecimalSql.fit(context, value, type, storage, name).sql();
	}

	static String checked(Context context, String sql, String kind, int size, @Nullable String name) {
		return context.hasPostgresRules() ? context.backend().convert(sql, kind, size, name) : sql;
	}

	static String converted(Context context, String sql, SqlType type, int size, String name) {
		return context.backend()
			.convert(sql, type.kind().name().toLowerCase(Locale.ROOT), size,
					(context.hasPostgresRules() && !type.copied()) ? name : null);
	}

	static String time(Context context, Value given, SqlType type, String name, boolean casts) throws SQLException {
		Value value = (casts && type.kind() != Kind.TIME) ? TimeSql.withValidDay(context, given) : given;
		boolean hasForm = context.timeRules().target(type).form() == StoredForm.TIME
				&& context.backend().convertsTimes();
		int declared = StoredValues.digits(type, context.hasPostgresRules());
		// the clock has no more digits
		int digits = (declared < 0 && hasForm && !value.is(Form.NOW) && !value.isClock()) ? StoredValues.MICROSECONDS
				: declared;
		if (type.kind() == Kind.INSTANT) {
			String utc = TimeSql.utc(context, value);
			return (value.is(Form.NOW) && digits < 0) ? utc : converted(context, utc, type, digits, name);
		}
		// the dialect for Hibernate casts an instant to complete its spelling
		if (hasForm && type.kind() == Kind.TIMESTAMP && !value.kind().isTemporal()
				&& !(casts && GeneratedSql.isRunning())) {
			return context.backend()
				.convert(DecimalSql.number(context, value), TimeForm.LOCAL.conversion(), digits,
						context.hasPostgresRules() ? name : null);
		}
		if (hasForm && type.kind() == Kind.TIME && !value.kind().isTemporal()) {
			// a time of day keeps its offset, but that of a timestamp loses it
			String time = converted(context, DecimalSql.number(context, value), type, digits, name);
			return context.backend().convert("('2000-01-01 ' || " + time + ")", "time", digits, null);
		}
		if (hasForm && !casts && value.is(Kind.INSTANT) && value.is(Form.SPELLED)) {
			value = Value.of(value.sql(), Kind.INSTANT);
		}
		String local = TimeSql.local(context, value);
		if (value.is(Form.NOW) && type.kind() == Kind.TIMESTAMP && digits < 0 && !casts || value.is(Kind.DATE)
				&& type.kind() == Kind.DATE && value.column() == null && !value.type().copied()) {
			return local;
		}
		if (type.kind() == Kind.TIMESTAMP && value.is(Kind.INSTANT) && value.is(Form.STORED)) {
			return context.backend().convert(local, TimeForm.LOCAL.conversion(), digits, null);
		}
		if (!context.backend().convertsTimes() && (casts || value.kind().isTemporal())) {
			return switch (type.kind()) {
				case DATE -> value.is(Kind.DATE) && !casts ? local : "date(" + local + ")";
				case TIME -> value.is(Kind.TIME) ? local : "strftime('%H:%M:%f000000', " + local + ")";
				default -> local;
			};
		}
		String time = converted(context, DecimalSql.number(context, value.withSql(local)), type, digits, name);
		if (casts && type.kind() == Kind.DATE) {
			return TimeShortcuts.date(context, value, time);
		}
		boolean mayBeInstant = hasForm && type.kind() == Kind.TIMESTAMP && context.timeRules().hasOlder()
				&& !context.isInSchema();
		return mayBeInstant ? withoutInstant(context, time, name) : time;
	}

	/**
	 * Refuse an instant of an older column for one with the mark. Its local time depends
	 * on who reads it.
	 */
	private static String withoutInstant(Context context, String time, String name) {
		return context.backend()
			.unless(time + " GLOB '*Z'", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
					"An older column holds an instant, but " + name + " takes local times. Run 'dqlite convert', "
							+ "or cast the value to timestamptz to store its time in the zone of the JVM",
					time);
	}

}
