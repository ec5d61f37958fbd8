package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.TimeZone;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeRule;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Converts an {@linkplain TimeRule#OLDER older} column of times so that the application
 * reads each row as it did before, rounded to microseconds.
 * <p>
 * What a row must become depends on who reads it. With the JVM in Berlin and
 * {@code hibernate.jdbc.time_zone=UTC}, the row {@code 12:00} of a summer day becomes
 * {@code 10:00} for a {@code LocalDateTime} attribute, and stays for a {@code Date}. The
 * database does not know that, so its owner has to say it where it matters.
 * <p>
 * All SQL here is to be translated, and does not depend on the zone of its session.
 *
 * @param jvm the zone in which the application runs
 * @param hibernate its {@code hibernate.jdbc.time_zone}, if it has set that
 */
public record TimeConversion(ZoneId jvm, @Nullable ZoneId hibernate) {

	private static final String GREGORIAN = "1582-10-16";

	/**
	 * Return whether a column needs the conversion.
	 */
	public static boolean isOld(Table.Column column) {
		return TimeRule.isOlder(column) && StoredForm.ofType(typeOf(column)) == StoredForm.TIME;
	}

	private static String typeOf(Table.Column column) {
		return SqlType.withoutCopied(column.declaredType());
	}

	/**
	 * Return the action of {@code ALTER TABLE} that converts a column.
	 */
	public String action(Table.Column column, Use use) {
		return "ALTER COLUMN " + Quoting.name(column.name()) + " TYPE " + type(column)
				+ (column.generated() ? "" : " USING " + value(column, use));
	}

	/**
	 * Return the new type of a column, with its mark.
	 */
	public static String type(Table.Column column) {
		return StoredForm.TIME.marked(typeOf(column));
	}

	/**
	 * Return the new value of a row. It fails for a row that can't be converted.
	 */
	public String value(Table.Column column, Use use) {
		String name = Quoting.name(column.name());
		String value = switch (column.type().kind()) {
			case TIME -> timeOfDay(column, use.attribute());
			case TIMESTAMP -> timestamp(name, use);
			default -> name;
		};
		String first = firstDay(column, use.attribute());
		String converted = (first == null) ? value
				: "CASE WHEN " + isBefore(name, first) + " THEN " + refusal(column, first) + " ELSE " + value + " END";
		return "CAST(" + converted + " AS " + switch (column.type().kind()) {
			case TIME -> "time(6)";
			case TIMESTAMP -> "timestamp(6)";
			default -> "timestamptz(6)";
		} + ")";
	}

	/**
	 * Return the condition for the rows whose new value depends on the {@link Attribute},
	 * or {@code null} if there can be none.
	 */
	public @Nullable String needsAttribute(Table.Column column) {
		String name = Quoting.name(column.name());
		Kind kind = column.type().kind();
		if (column.generated() || kind == Kind.TIME && shiftOfDay() == 0) {
			return null;
		}
		if (kind == Kind.TIME || kind == Kind.TIMESTAMP && isShifted()) {
			return name + " IS NOT NULL";
		}
		boolean hasZones = kind == Kind.TIMESTAMP && !TimeValue.isUtc(this.jvm);
		List<String> conditions = Stream
			.concat(Stream.ofNullable(firstDay(column, Attribute.DATE)).map((first) -> isBefore(name, first)),
					hasZones ? Stream.of(hasOffset(name)) : Stream.empty())
			.toList();
		return conditions.stream().collect(Collectors.joining(" OR ", "(", ")"));
	}

	/**
	 * Return the condition for the rows whose new value depends on
	 * {@link Use#defaultsInUtc}, or {@code null} if there can be none.
	 */
	public @Nullable String needsDefaults(Table.Column column) {
		boolean hasClock = String.valueOf(column.defaultValue()).matches("(?is).*(current_timestamp|'now').*");
		return (hasClock && column.type().kind() == Kind.TIMESTAMP && (!TimeValue.isUtc(this.jvm) || isShifted()))
				? hasWholeSeconds(Quoting.name(column.name())) : null;
	}

	private String timestamp(String name, Use use) {
		String local = (use.attribute() == Attribute.LOCAL) ? shifted(name) : name;
		String ofDefault = use.defaultsInUtc() ? " WHEN " + hasWholeSeconds(name) + " THEN "
				+ inZone(inZone(name, ZoneId.of("UTC")), zoneOf(use.attribute())) : "";
		String ofInstant = inZone("CAST(" + name + " AS timestamptz)", zoneOf(use.attribute()));
		// that attribute has shown an instant as a local time of Hibernate's zone
		return "CASE WHEN " + hasOffset(name) + " THEN "
				+ ((use.attribute() == Attribute.LOCAL) ? shifted(ofInstant) : ofInstant) + ofDefault + " ELSE " + local
				+ " END";
	}

	/**
	 * Return the zone in which an attribute stores an instant.
	 */
	private ZoneId zoneOf(Attribute attribute) {
		return switch (attribute) {
			case NONE -> this.jvm;
			case LOCAL, DATE -> zoneOfHibernate();
			case INSTANT -> ZoneId.of("UTC");
		};
	}

	private String shifted(String local) {
		return isShifted() ? inZone(inZone(local, this.jvm), zoneOfHibernate()) : local;
	}

	/**
	 * Hibernate has stored an {@code OffsetTime} with a Z, and reads it in UTC without
	 * one too. Any other offset would be lost.
	 */
	private String timeOfDay(Table.Column column, Attribute attribute) {
		String name = Quoting.name(column.name());
		String local = (attribute == Attribute.LOCAL && shiftOfDay() != 0)
				? name + " + interval '" + shiftOfDay() + " seconds'" : name;
		String refusal = failure("A time in " + column.fullName()
				+ " has an offset, which its type drops. Change the type to TIME WITH TIME ZONE, or remove the offset");
		return "CASE WHEN %1$s GLOB '*[+-]*' THEN %2$s WHEN %1$s GLOB '*Z' THEN CAST(rtrim(%1$s, 'Z') AS time) ELSE %3$s END"
			.formatted(stored(name), refusal, local);
	}

	/**
	 * Return the seconds by which Hibernate moves a {@code LocalTime}, which it puts on
	 * the first day of 1970.
	 */
	private int shiftOfDay() {
		return zoneOfHibernate().getRules().getOffset(Instant.EPOCH).getTotalSeconds()
				- this.jvm.getRules().getOffset(Instant.EPOCH).getTotalSeconds();
	}

	/**
	 * Return the day before which an attribute would get another value, because
	 * {@code Timestamp} has other offsets or days there than SQL.
	 */
	private @Nullable String firstDay(Table.Column column, Attribute attribute) {
		if (column.type().kind() == Kind.TIME || attribute == Attribute.NONE) {
			return null;
		}
		boolean hasOffsets = switch (attribute) {
			case LOCAL -> (column.type().kind() == Kind.TIMESTAMP) ? isShifted() : !TimeValue.isUtc(this.jvm);
			case DATE -> column.type().kind() == Kind.TIMESTAMP && !TimeValue.isUtc(zoneOfHibernate());
			default -> false;
		};
		return hasOffsets ? "1900-01-02" : (attribute != Attribute.LOCAL) ? GREGORIAN : null;
	}

	private ZoneId zoneOfHibernate() {
		return Objects.requireNonNullElse(this.hibernate, this.jvm);
	}

	private boolean isShifted() {
		return !TimeZone.getTimeZone(this.jvm).hasSameRules(TimeZone.getTimeZone(zoneOfHibernate()));
	}

	private static String inZone(String time, ZoneId zone) {
		return "(" + time + " AT TIME ZONE " + Quoting.literal(TimeValue.isUtc(zone) ? "UTC" : zone.getId()) + ")";
	}

	private static String hasOffset(String name) {
		return stored(name) + " GLOB '*:*[Z+-]*'";
	}

	private static String hasWholeSeconds(String name) {
		return stored(name) + " GLOB '????-??-?? ??:??:??'";
	}

	private static String isBefore(String name, String day) {
		return stored(name) + " < '" + day + "'";
	}

	/**
	 * Return the text of a row as it is stored, which a cast would spell anew.
	 */
	private static String stored(String name) {
		return "nullif(printf('%s', " + name + "), '')";
	}

	private static String refusal(Table.Column column, String day) {
		return failure("A time before " + day + " in " + column.fullName() + " would change for its attribute. "
				+ "Set it to NULL or a later time, and let the application write it again afterwards");
	}

	private static String failure(String message) {
		return "dqlite_fail('" + SqlState.DATETIME_FIELD_OVERFLOW + "', " + Quoting.literal(message) + ")";
	}

	/**
	 * The class to which JPA maps a column.
	 */
	public enum Attribute {

		/** The application uses JDBC, R2DBC or Spring Data for them. */
		NONE,

		/** {@code LocalDateTime} or {@code LocalTime}. */
		LOCAL,

		/** {@code Date}, {@code Calendar}, {@code Timestamp} or {@code Time}. */
		DATE,

		/** {@code Instant}, {@code OffsetDateTime} or {@code ZonedDateTime}. */
		INSTANT

	}

	/**
	 * What the owner says about a column.
	 *
	 * @param attribute how the application reads it
	 * @param defaultsInUtc whether its rows without a fraction are from SQLite's
	 * {@code DEFAULT CURRENT_TIMESTAMP}, which is in UTC
	 */
	public record Use(Attribute attribute, boolean defaultsInUtc) {
	}

}
