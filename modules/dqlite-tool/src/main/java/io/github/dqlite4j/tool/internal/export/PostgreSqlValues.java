package io.github.dqlite4j.tool.internal.export;

import java.nio.charset.StandardCharsets;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.schema.ArrayText;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Zones;
import io.github.dqlite4j.jdbc.type.TemporalText;
import org.jspecify.annotations.Nullable;

/**
 * Spells the stored values of one column for PostgreSQL. It refuses what no column there
 * can hold, and what would be read with another meaning, such as the date
 * {@code 'today'}. Whether a value fits its column is decided during the load.
 */
final class PostgreSqlValues {

	/**
	 * Written for a {@code Timestamp}, also in a column of instants by earlier releases.
	 */
	private static final Pattern LOCAL = Pattern.compile(".{19}\\.\\d{9}");

	private static final Pattern SPECIAL_TIME = Pattern
		.compile("(?i)-?infinity|24:00(:00)?|\\d{4}-\\d\\d-\\d\\d[-+:. \\d]* BC");

	/**
	 * From the year 1 to this one, {@link LocalDate#toString()} has the spelling of
	 * {@link #DATE}, and is faster.
	 */
	private static final int LAST_PLAIN_YEAR = 9999;

	private static final DateTimeFormatter DATE = new DateTimeFormatterBuilder()
		.appendValue(ChronoField.YEAR_OF_ERA, 4, 10, SignStyle.NORMAL)
		.appendPattern("-MM-dd")
		.toFormatter(Locale.ROOT);

	private final SqlType type;

	private final @Nullable Kind elements;

	private final @Nullable ZoneId zone;

	private boolean nanoseconds;

	PostgreSqlValues(SqlType type, @Nullable ZoneId zone) {
		ArrayType array = type.array();
		this.type = type;
		this.elements = (array != null) ? array.elements().kind() : null;
		this.zone = zone;
	}

	/**
	 * Return a text or bytes. The load takes a field that begins with {@code \x} for
	 * bytes, so such a text is returned in UTF-8.
	 * @throws SQLDataException with the reason and the remedy
	 */
	Object convert(Object value) throws SQLException {
		Kind kind = this.type.kind();
		if (value instanceof byte[]) {
			return value;
		}
		if (kind == Kind.DECIMAL && value instanceof Double number && Double.isFinite(number)) {
			return Decimals.of(number).toPlainString();
		}
		String text = value.toString();
		if (kind == Kind.BYTEA) {
			// earlier releases stored the literal '\x00ff' as a text
			return StoredValues.bytes(text, kind);
		}
		String spelled = (this.elements != null) ? array(text, this.elements) : scalar(text, kind);
		return spelled.startsWith("\\x") ? spelled.getBytes(StandardCharsets.UTF_8) : spelled;
	}

	boolean hasMetNanoseconds() {
		return this.nanoseconds;
	}

	private String array(String json, Kind kind) throws SQLException {
		List<@Nullable String> spelled = new ArrayList<>();
		for (String element : ArrayText.parse(json)) {
			spelled.add((element != null) ? scalar(element, kind) : null);
		}
		return ArrayText.literal(spelled);
	}

	private String scalar(String text, Kind kind) throws SQLDataException {
		if (text.indexOf('\0') >= 0) {
			throw new SQLDataException("the text has the character U+0000. Remove it, or store the value as bytes");
		}
		return (kind.isTemporal() && !isSpecialTime(text)) ? time(text, kind) : text;
	}

	/**
	 * The pattern is slow, and the end of a text rules out most.
	 */
	private static boolean isSpecialTime(String text) {
		return !text.isEmpty() && ("yYcC".indexOf(text.charAt(text.length() - 1)) >= 0 || text.startsWith("24:"))
				&& SPECIAL_TIME.matcher(text).matches();
	}

	private String time(String text, Kind kind) throws SQLDataException {
		TemporalText.Parts parts = TimeValue.parse(text);
		if (parts == null) {
			throw new SQLDataException(
					"'" + SqlErrors.shorten(text) + "' is not a date or time. Write it like 2026-11-21 14:30:00");
		}
		LocalDate date = parts.date();
		LocalTime time = parts.time();
		// as PostgreSQL's driver writes LocalDate.MAX and LocalDate.MIN
		if (date != null && Math.abs(date.getYear()) == Year.MAX_VALUE) {
			return (date.getYear() > 0) ? "infinity" : "-infinity";
		}
		if (kind == Kind.INSTANT && parts.offset() == null && LOCAL.matcher(text).matches()) {
			if (this.zone == null) {
				throw new SQLDataException(
						"'" + text + "' is a local time. Name the application's zone with --time-zone");
			}
			return time(TemporalText.of(Zones.instant(parts.dateTime(), this.zone)), kind);
		}
		StringBuilder spelled = new StringBuilder();
		if (date != null) {
			spelled.append((date.getYear() >= 1 && date.getYear() <= LAST_PLAIN_YEAR) ? date : DATE.format(date))
				.append(' ');
		}
		if (time != null) {
			this.nanoseconds |= time.getNano() % 1000 != 0;
			appendTime(spelled, time);
			spelled.append(' ');
		}
		if (parts.offset() != null) {
			spelled.append(parts.offset()).append(' ');
		}
		return (date != null && date.getYear() < 1) ? spelled + "BC" : spelled.substring(0, spelled.length() - 1);
	}

	/**
	 * Append a time as {@link DateTimeFormatter#ISO_LOCAL_TIME} does, but faster: with
	 * its seconds, and without zeros at the end of its fraction.
	 */
	private static void appendTime(StringBuilder text, LocalTime time) {
		text.append(time);
		if (time.getNano() == 0 && time.getSecond() == 0) {
			text.append(":00");
		}
		while (time.getNano() != 0 && text.charAt(text.length() - 1) == '0') {
			text.setLength(text.length() - 1);
		}
	}

}
