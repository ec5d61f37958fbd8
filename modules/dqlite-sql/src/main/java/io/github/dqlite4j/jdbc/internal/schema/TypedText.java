package io.github.dqlite4j.jdbc.internal.schema;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * The value of a parameter that the engine gets as text, although it is none. A
 * {@code float} and a boolean are also kept like this, to tell them from the double and
 * the integer that the engine gets.
 *
 * @param kind what it is
 * @param text the text for the engine
 * @param instant the instant of a {@link Kind#MOMENT}, or of a time with an offset or a
 * zone
 * @param formed the time that takes its place under {@link TimeRule#POSTGRESQL}, if that
 * is another one
 */
public record TypedText(Kind kind, String text, @Nullable Instant instant, @Nullable TypedText formed) {

	private static final TypedText TRUE = new TypedText(Kind.BOOLEAN, "true", null);

	private static final TypedText FALSE = new TypedText(Kind.BOOLEAN, "false", null);

	/**
	 * Create a value that is the same for all columns.
	 */
	public TypedText(Kind kind, String text, @Nullable Instant instant) {
		this(kind, text, instant, null);
	}

	/**
	 * Return a boolean.
	 */
	public static TypedText of(boolean value) {
		return value ? TRUE : FALSE;
	}

	/**
	 * Add the type to a converted value.
	 * @param given the value of the application
	 * @param converted the value for the engine
	 * @return a typed text, or the converted value if that says all
	 */
	public static @Nullable Object of(@Nullable Object given, @Nullable Object converted) {
		if (given instanceof Boolean truth) {
			return of(truth);
		}
		if (given instanceof Float && converted instanceof Double) {
			return new TypedText(Kind.DOUBLE, converted.toString(), null);
		}
		if (!(converted instanceof String text) || given instanceof String) {
			return converted;
		}
		if (given instanceof BigDecimal) {
			return decimal(text);
		}
		Instant instant = instant(given);
		Kind kind = (instant == null && !(given instanceof TemporalAccessor)) ? Kind.TEXT : switch (text.length()) {
			case TimeValue.DATE_LENGTH -> Kind.DATE;
			case TimeValue.TIME_LENGTH -> Kind.TIME;
			case TimeValue.TIMESTAMP_LENGTH -> (instant != null) ? Kind.MOMENT : Kind.TIMESTAMP;
			default ->
				(text.length() == TimeValue.TIMESTAMP_LENGTH + 1 && text.endsWith("Z")) ? Kind.INSTANT : Kind.TEXT;
		};
		if (kind == Kind.INSTANT && given instanceof Instant exact) {
			return new TypedText(kind, text, null, new TypedText(kind, text, exact));
		}
		return (kind != Kind.TEXT) ? new TypedText(kind, text, instant).in(null) : text;
	}

	/**
	 * Return a time of the classes before {@code java.time} with what PostgreSQL's driver
	 * sends for it, and any other value as it is.
	 * @param zone that of its calendar, or {@code null} for that of the JVM
	 */
	public TypedText in(@Nullable TimeZone zone) {
		if (this.kind != Kind.MOMENT || this.instant == null || !CalendarTime.isEarly(this.instant)) {
			return this;
		}
		LocalDateTime sent = CalendarTime.local(this.instant, (zone != null) ? zone : TimeZone.getDefault());
		return new TypedText(this.kind, this.text, this.instant,
				new TypedText(this.kind, TemporalText.of(sent), CalendarTime.sent(this.instant)));
	}

	/**
	 * Return the value of a parameter under a rule.
	 * @throws SQLException if the rule is not known, and it matters
	 */
	public TypedText under(TimeRule rule) throws SQLException {
		if (this.formed == null) {
			return this;
		}
		boolean differs = rule == TimeRule.MIXED && (!this.formed.text.equals(this.text)
				|| this.kind == Kind.INSTANT && !TimeValue.isUtc(ZoneId.systemDefault()));
		if (differs) {
			throw TimeRule.ambiguity();
		}
		if (rule == TimeRule.OF_INSTANT && this.kind == Kind.TIMESTAMP && this.formed.instant != null) {
			return new TypedText(this.kind,
					TemporalText.of(LocalDateTime.ofInstant(this.formed.instant, ZoneId.systemDefault())),
					this.formed.instant);
		}
		return rule.hasForm() ? this.formed : this;
	}

	/**
	 * Return whether PostgreSQL's driver sends this time without a type, as it does a
	 * {@code Timestamp}. Beside a date, it is then a date.
	 */
	public boolean takesTypeOfDate() {
		return this.kind == Kind.MOMENT || this.kind == Kind.TIMESTAMP && (this.instant != null || this.formed != null);
	}

	/**
	 * Return the text, for those who log the parameters of a statement.
	 */
	@Override
	public String toString() {
		return this.text;
	}

	private static @Nullable Instant instant(@Nullable Object given) {
		if (given instanceof OffsetDateTime || given instanceof ZonedDateTime) {
			return Instant.from((TemporalAccessor) given);
		}
		if (given instanceof Timestamp timestamp) {
			return timestamp.toInstant();
		}
		if (given instanceof java.util.Date date) {
			return Instant.ofEpochMilli(date.getTime());
		}
		return (given instanceof Calendar calendar) ? calendar.toInstant() : null;
	}

	/**
	 * Add the type to a value that was converted to a JDBC type.
	 * @param given the value of the application
	 * @param converted the value for the engine
	 * @param type the constant of {@link Types}
	 * @return a typed text, or the converted value if that says all
	 */
	public static @Nullable Object of(@Nullable Object given, @Nullable Object converted, int type) {
		if ((type == Types.DECIMAL || type == Types.NUMERIC) && converted instanceof String text) {
			return decimal(text);
		}
		if ((type == Types.BOOLEAN || type == Types.BIT) && converted instanceof Long number) {
			return of(number != 0);
		}
		boolean becameOther = given instanceof Boolean && type != Types.OTHER && type != Types.JAVA_OBJECT;
		return (becameOther || CatalogType.of(type).isCharacter() || type == Types.DOUBLE) ? converted
				: of(given, converted);
	}

	/**
	 * Return values whose translation also serves all executions of a batch.
	 * @param executions the values of each, at least one
	 * @return for each parameter, the value that asks for most
	 */
	public static @Nullable Object[] typical(List<@Nullable Object[]> executions) {
		@Nullable Object[] typical = executions.get(0).clone();
		for (@Nullable
		Object[] values : executions) {
			for (int i = 0; i < values.length; i++) {
				typical[i] = (rank(values[i]) > rank(typical[i])) ? values[i] : typical[i];
			}
		}
		return typical;
	}

	private static int rank(@Nullable Object value) {
		if (value instanceof TypedText typed && typed.kind != Kind.BOOLEAN) {
			return (typed.kind == Kind.DOUBLE) ? 2 : 3 + typed.kind.ordinal();
		}
		return (value == null) ? 0 : (value instanceof Double) ? 2 : 1;
	}

	/**
	 * Return a decimal with the given digits.
	 */
	public static TypedText decimal(String text) {
		return new TypedText(Kind.DECIMAL, text, null);
	}

	/**
	 * Return an array, in PostgreSQL's spelling.
	 */
	public static TypedText array(List<@Nullable String> elements) {
		return new TypedText(Kind.ARRAY, ArrayText.literal(elements), null);
	}

	/**
	 * Return a value as the engine gets it.
	 */
	public static Object plain(Object value) {
		if (value instanceof TypedText typed) {
			return switch (typed.kind) {
				case DOUBLE -> Double.valueOf(typed.text);
				case BOOLEAN -> Long.valueOf(typed.equals(TRUE) ? 1 : 0);
				default -> typed.text;
			};
		}
		return value;
	}

	/**
	 * Return what the value of a parameter is.
	 */
	public static Kind kindOf(@Nullable Object value) {
		if (value instanceof Long) {
			return Kind.INTEGER;
		}
		if (value instanceof String) {
			return Kind.TEXT;
		}
		if (value instanceof TypedText typed) {
			return typed.kind;
		}
		return (value == null) ? Kind.NULL : (value instanceof Double) ? Kind.DOUBLE : Kind.BINARY;
	}

}
