package io.github.dqlite4j.jdbc;

import java.math.BigDecimal;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.CalendarTime;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.metadata.CatalogColumn;
import io.github.dqlite4j.jdbc.type.ColumnReader;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.jdbc.type.TemporalReader;
import io.github.dqlite4j.jdbc.type.TemporalText;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.ValueType;

/**
 * Reads values whose type only the translation of their query knows: calculated decimals,
 * and instants without an offset.
 */
final class TypedValues {

	private static final int LOCAL_LENGTH = "2026-11-21 14:30:00.000000000".length();

	private static final int UUID_LENGTH = 36;

	private TypedValues() {
	}

	/**
	 * Return a decimal with its scale, or {@code null} if the value is none.
	 */
	static @Nullable BigDecimal decimal(@Nullable SqlType type, RowBatch row, int column) {
		if (type == null || type.kind() != SqlType.Kind.DECIMAL) {
			return null;
		}
		try {
			BigDecimal read = ColumnReader.getBigDecimal(row, column);
			// the zero in 1.0E-4 is no digit of the value
			BigDecimal value = (read != null && read.scale() > 0 && row.type(column) == ValueType.FLOAT)
					? read.stripTrailingZeros() : read;
			return (value != null && value.scale() < type.leastScale() && value.scale() > -Short.MAX_VALUE)
					? value.setScale(type.leastScale()) : value;
		}
		catch (SQLException ex) {
			// the engine stores any value in any column
			return null;
		}
	}

	/**
	 * Return an instant, or {@code null} if the value is none. A text without an offset
	 * is in UTC, unless it is stored as a local time.
	 */
	static @Nullable Instant instant(@Nullable SqlType type, RowBatch row, int column) {
		if (type == null || type.kind() != SqlType.Kind.INSTANT || row.type(column) != ValueType.TEXT) {
			return null;
		}
		String text = row.getText(column);
		try {
			TemporalText.Parts parts = TemporalText.parse(text);
			return (parts.offset() == null && text.length() == LOCAL_LENGTH) ? null
					: parts.offsetDateTime().toInstant();
		}
		catch (DateTimeException ex) {
			// the reader of the stored value reports it
			return null;
		}
	}

	/**
	 * Return an instant as a class without a zone, or {@code null} for other classes.
	 */
	static <T> @Nullable T local(Instant instant, Class<T> type) {
		LocalDateTime local = LocalDateTime.ofInstant(instant, ZoneId.systemDefault());
		Object value = (type == LocalDate.class) ? local.toLocalDate()
				: (type == LocalTime.class) ? local.toLocalTime() : local;
		return isLocal(type) ? type.cast(value) : null;
	}

	/**
	 * Read a {@link Timestamp} as PostgreSQL's driver does.
	 */
	static @Nullable Timestamp timestamp(RowBatch row, int column, @Nullable Calendar calendar) throws SQLException {
		return TemporalReader.read(row, column, "a timestamp",
				(parts) -> (parts.offset() != null) ? Timestamp.from(parts.offsetDateTime().toInstant())
						: (calendar == null) ? Timestamp.valueOf(parts.dateTime())
								: Timestamp.from(CalendarTime.instant(parts.dateTime(), calendar.getTimeZone())));
	}

	/**
	 * Read a local time of the JVM as an {@link Instant} or a {@code ZonedDateTime}, as
	 * PostgreSQL's driver for R2DBC does. That for JDBC reads neither.
	 */
	static <T> @Nullable T ofLocalTime(RowBatch row, int column, Class<T> type) throws SQLException {
		return TemporalReader.read(row, column, "an instant", (parts) -> {
			Instant instant = parts.dateTime()
				.atZone((parts.offset() != null) ? parts.offset() : ZoneId.systemDefault())
				.toInstant();
			return type.cast((type == Instant.class) ? instant : instant.atZone(ZoneOffset.UTC));
		});
	}

	/**
	 * Return a UUID, or the text if it is none.
	 */
	static Object uuid(String text) {
		try {
			return (text.length() == UUID_LENGTH) ? UUID.fromString(text) : text;
		}
		catch (IllegalArgumentException ex) {
			return text;
		}
	}

	/**
	 * Return a {@link Time}, or the text if it is no local time of day.
	 */
	static Object timeOfDay(String text) {
		try {
			return new ExactTime(LocalTime.parse(text));
		}
		catch (DateTimeException ex) {
			return text;
		}
	}

	static @Nullable DqliteArray array(@Nullable SqlType type, RowBatch row, int column) throws SQLException {
		String text = ColumnReader.getString(row, column);
		ArrayType array = (type != null) ? type.array() : null;
		if (text != null && array == null) {
			throw SqlExceptions.data(
					"The value of " + row.columnNames().get(column)
							+ " is not an array: declare its column with brackets, like text[]",
					SqlState.DATATYPE_MISMATCH);
		}
		return (text != null && array != null) ? new DqliteArray(array, text) : null;
	}

	static boolean isLocal(Class<?> type) {
		return type == LocalDateTime.class || type == LocalDate.class || type == LocalTime.class;
	}

	static Date date(Instant instant, @Nullable Calendar calendar) {
		ZoneId zone = zone(calendar);
		return new Date(LocalDate.ofInstant(instant, zone).atStartOfDay(zone).toInstant().toEpochMilli());
	}

	static Time time(Instant instant, @Nullable Calendar calendar) {
		ZoneId zone = zone(calendar);
		return new Time(
				LocalDate.EPOCH.atTime(LocalTime.ofInstant(instant, zone)).atZone(zone).toInstant().toEpochMilli());
	}

	private static ZoneId zone(@Nullable Calendar calendar) {
		return (calendar != null) ? calendar.getTimeZone().toZoneId() : ZoneId.systemDefault();
	}

	/**
	 * Return whether a result column has 64 bits, and the column that the engine names
	 * has fewer. For a UNION, it names that of one part.
	 */
	static boolean isWidened(ResultType known, @Nullable CatalogColumn origin) {
		return origin != null && origin.type().javaType() == Integer.class
				&& known.type().kind() == SqlType.Kind.INTEGER && known.type().size() == Long.SIZE;
	}

	/**
	 * Return the declaration of a result column.
	 * @param origin the column of a table that the engine names
	 */
	static @Nullable CatalogColumn declaration(@Nullable SqlType type, @Nullable CatalogColumn origin, String name) {
		if (type != null && origin != null && origin.table().equals("vc_type")) {
			// this table only lends an affinity to the rows of another version
			return declaration(type, null, name);
		}
		if (type != null && type.kind() == SqlType.Kind.UUID) {
			return new CatalogColumn((origin != null) ? origin.table() : "", (origin != null) ? origin.name() : name,
					CatalogType.UUID, "UUID", UUID_LENGTH, 0, origin != null && origin.nullable(), false,
					origin != null && origin.generated());
		}
		if (type == null || origin != null && (type.kind() != SqlType.Kind.DECIMAL || origin.type().isNumeric())) {
			return origin;
		}
		ArrayType array = type.array();
		if (array != null) {
			return new CatalogColumn("", name, CatalogType.ARRAY, "_" + array.element().typeName(),
					CatalogType.ARRAY.precision(), 0, false, false, false);
		}
		CatalogType declared = switch (type.kind()) {
			case BOOLEAN -> CatalogType.BOOLEAN;
			case INTEGER -> (type.size() == Long.SIZE) ? CatalogType.BIGINT : CatalogType.INTEGER;
			case DATE -> CatalogType.DATE;
			case TIME -> CatalogType.TIME;
			case TIMESTAMP, MOMENT -> CatalogType.TIMESTAMP;
			case INSTANT -> CatalogType.TIMESTAMP_WITH_TIMEZONE;
			default -> CatalogType.NUMERIC;
		};
		int size = (declared == CatalogType.NUMERIC) ? Math.max(type.size(), 0) : declared.precision();
		return (origin != null)
				? new CatalogColumn(origin.table(), origin.name(), declared, origin.typeName(), size, type.leastScale(),
						origin.nullable(), false, origin.generated())
				: new CatalogColumn("", name, declared,
						declared.name().replace("_TIMEZONE", " TIME ZONE").replace('_', ' '), size, type.leastScale(),
						false, false, false);
	}

	/**
	 * A time that keeps all its digits for {@link #toLocalTime()}.
	 */
	private static final class ExactTime extends Time {

		private static final long serialVersionUID = 1;

		private final int nanos;

		ExactTime(LocalTime time) {
			super(LocalDate.EPOCH.atTime(time).atZone(ZoneId.systemDefault()).toInstant().toEpochMilli());
			this.nanos = time.getNano() % 1_000_000;
		}

		@Override
		public LocalTime toLocalTime() {
			return super.toLocalTime().withNano(Math.floorMod(getTime(), 1000) * 1_000_000 + this.nanos);
		}

	}

}
