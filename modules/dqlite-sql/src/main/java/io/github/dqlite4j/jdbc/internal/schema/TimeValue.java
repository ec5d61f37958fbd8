package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Zones;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * A parameter or literal that is a date or time, in the forms in which it is stored. A
 * time without a zone is one of the JVM.
 *
 * @param value a text or a {@link TypedText}
 */
public record TimeValue(Object value) {

	public static final int DATE_LENGTH = 10;

	public static final int TIME_LENGTH = 18;

	public static final int TIMESTAMP_LENGTH = 29;

	private static final DateTimeFormatter OFFSET = new DateTimeFormatterBuilder().appendOffset("+HH:mm:ss", "+00")
		.toFormatter(Locale.ROOT);

	private static final Pattern STORED = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d:\\d\\d\\.\\d{9}Z?");

	private static final Pattern END_OF_DAY = Pattern
		.compile("(?:(\\d{4}-\\d\\d-\\d\\d)[ T])?24:00(?::00(?:\\.0*+)?)?((?:Z|[-+][\\d:]++)?)");

	/**
	 * Read 24:00 as the next day. Without a date, it is what PostgreSQL's driver makes of
	 * it.
	 */
	public TimeValue {
		Matcher end = (value instanceof String text && text.contains("24:00")) ? END_OF_DAY.matcher(text) : null;
		if (end != null && end.matches()) {
			TemporalText.Parts day = (end.group(1) != null) ? parse(end.group(1)) : null;
			value = (day != null) ? day.requireDate().plusDays(1) + " 00:00" + end.group(2)
					: (end.group(1) == null) ? "23:59:59.999999999" + end.group(2) : value;
		}
	}

	/**
	 * Return whether a zone never has an offset.
	 */
	public static boolean isUtc(ZoneId zone) {
		return zone.normalized().equals(ZoneOffset.UTC);
	}

	/**
	 * Return a time in its stored form without the zeros at the end of its fraction, and
	 * any other text as it is.
	 */
	public static String withoutZeros(String text) {
		int end = text.length() - (text.endsWith("Z") ? 1 : 0);
		int point = end - ".000000000".length();
		if (end != TIME_LENGTH && end != TIMESTAMP_LENGTH || text.charAt(point) != '.'
				|| text.charAt(point - ":00".length()) != ':') {
			return text;
		}
		int last = end - 1;
		while (text.charAt(last) == '0') {
			last--;
		}
		return text.substring(0, (last == point) ? point : last + 1) + text.substring(end);
	}

	/**
	 * Return a stored instant as PostgreSQL writes it, such as
	 * {@code 2026-03-28 00:00:00+01}, and any other text as it is.
	 */
	public static String inLocalZone(String text) {
		try {
			TemporalText.Parts parts = TemporalText.parse(text);
			// verbatim SQL stores a bound local time as it is; other texts are in UTC
			Instant instant = (parts.offset() == null && text.length() == TIMESTAMP_LENGTH)
					? Zones.instant(parts.dateTime(), ZoneId.systemDefault()) : parts.offsetDateTime().toInstant();
			ZonedDateTime time = instant.atZone(ZoneId.systemDefault());
			return withoutZeros(TemporalText.of(time.toLocalDateTime())) + OFFSET.format(time);
		}
		catch (DateTimeException ex) {
			return text;
		}
	}

	private Kind kind() {
		return TypedText.kindOf(this.value);
	}

	/**
	 * Return what a column of a type stores, or the value itself if it is no such time.
	 * @param name the name for an error instead of that
	 */
	public Object stored(Kind type, int digits, @Nullable String name) throws SQLException {
		Object plain = TypedText.plain(this.value);
		if (digits < 0 && (kind() == type || type == Kind.TIMESTAMP && kind() == Kind.MOMENT)) {
			return plain;
		}
		Object text = switch (type) {
			case INSTANT -> instant();
			case DATE, TIME -> (kind() == Kind.INSTANT) ? local() : plain;
			default -> plain;
		};
		return Objects.requireNonNull(Conversions.convert(text, type.name().toLowerCase(Locale.ROOT), digits, name));
	}

	/**
	 * Like {@link #stored}, for a type with the form {@link StoredForm#TIME}. An instant
	 * becomes a local time, except that Hibernate's counts in UTC.
	 */
	public Object formed(Kind type, int digits, @Nullable String name) throws SQLException {
		boolean isLocal = kind() == Kind.TIMESTAMP || kind() == Kind.MOMENT;
		Object time = (type != Kind.TIMESTAMP || isLocal) ? stored(type, -1, name)
				: (kind() == Kind.INSTANT && ((TypedText) this.value).instant() != null)
						? new TimeValue(local()).wall(name) : wall(name);
		Object rounded = inMicroseconds((type == Kind.TIME) ? withoutOffset(time) : time);
		if (digits < 0) {
			return rounded;
		}
		// PostgreSQL rounds a half away from the year 2000
		if (type != Kind.TIME && rounded instanceof String text && STORED.matcher(text).matches()
				&& text.compareTo("0001") > 0 && text.compareTo("2000") < 0) {
			rounded = TemporalText.of(TemporalText.parse(text).dateTime().minusNanos(1));
		}
		return Objects.requireNonNull(Conversions.convert(rounded, type.name().toLowerCase(Locale.ROOT), digits, name));
	}

	/**
	 * Return a time of day without its offset, and any other value as it is.
	 */
	private static Object withoutOffset(Object time) {
		TemporalText.Parts parts = (time instanceof String text && text.length() == TIME_LENGTH
				&& STORED.matcher(text).matches()) ? null : parse(time);
		return (parts != null && parts.date() == null && parts.time() != null) ? TemporalText.of(parts.time()) : time;
	}

	/**
	 * Round a time in its stored spelling to microseconds. The end of a day stands for
	 * 24:00 and stays, and that of the last year is rounded down.
	 */
	public static Object inMicroseconds(Object time) {
		if (!(time instanceof String text)) {
			return time;
		}
		int end = text.length() - (text.endsWith("Z") ? 1 : 0);
		int micros = end - "000".length();
		if (end != TIME_LENGTH && end != TIMESTAMP_LENGTH || text.startsWith("000", micros)
				|| !STORED.matcher(text).matches()) {
			return text;
		}
		String zeros = "000" + text.substring(end);
		char last = text.charAt(micros - 1);
		if (text.charAt(micros) < '5' || text.startsWith("9999-12-31 23:59:59.999999")) {
			return text.substring(0, micros) + zeros;
		}
		if (last < '9') {
			return text.substring(0, micros - 1) + (char) (last + 1) + zeros;
		}
		if (end == TIME_LENGTH) {
			LocalTime next = LocalTime.parse(text.substring(0, micros)).plusNanos(1000);
			return TemporalText.of(next.equals(LocalTime.MIDNIGHT) ? LocalTime.MAX : next) + text.substring(end);
		}
		return TemporalText.of(TemporalText.parse(text.substring(0, micros)).dateTime().plusNanos(1000))
				+ text.substring(end);
	}

	/**
	 * Return the date and time as they are written, without an offset.
	 */
	public Object wall(@Nullable String name) throws SQLException {
		return Objects.requireNonNull(Conversions.convert(TypedText.plain(this.value), "wall", -1, name));
	}

	/**
	 * Return the date and time in UTC, without an offset.
	 */
	public Object utc(@Nullable String name) throws SQLException {
		return Objects.requireNonNull(Conversions.convert(instant(), "utc", -1, name));
	}

	/**
	 * Return the local time of an instant.
	 */
	public String local() {
		Instant instant = TemporalText.parse(TypedText.plain(this.value).toString()).offsetDateTime().toInstant();
		return TemporalText.of(LocalDateTime.ofInstant(instant, ZoneId.systemDefault()));
	}

	private Object instant() {
		if (this.value instanceof TypedText typed && typed.takesTypeOfDate() && typed.instant() != null) {
			return TemporalText.of(typed.instant());
		}
		Object plain = TypedText.plain(this.value);
		TemporalText.Parts parts = (kind() == Kind.INSTANT) ? null : parse(plain);
		return (parts == null || parts.date() == null || parts.offset() != null) ? plain
				: TemporalText.of(Zones.instant(parts.dateTime(), ZoneId.systemDefault()));
	}

	/**
	 * Return the parts of a date or time, or {@code null} for any other value.
	 */
	public static TemporalText.@Nullable Parts parse(Object value) {
		try {
			return (value instanceof String text) ? TemporalText.parse(text) : null;
		}
		catch (DateTimeException ex) {
			return null;
		}
	}

}
