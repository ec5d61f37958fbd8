package io.github.dqlite4j.jdbc.internal.values;

import java.nio.LongBuffer;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.type.TemporalText;
import org.jspecify.annotations.Nullable;

/**
 * The functions {@code dqlite_microseconds} and {@code dqlite_add_interval}.
 *
 * @param time their operand; an instant is in UTC
 * @param hasZ whether a sum is written as an instant
 */
public record TimeArithmetic(LocalDateTime time, boolean hasZ) {

	private static final Set<String> TYPES = Set.of("wall", "timestamp", "instant");

	private static final int FIRST_YEAR = -4713;

	private static final DateTimeFormatter STORED = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSSSS",
			Locale.ROOT);

	/**
	 * Read a value as {@code dqlite_convert} does for a type.
	 */
	public static TimeArithmetic of(Object value, String type) throws SQLException {
		if (!TYPES.contains(type)) {
			throw Refusal.UNKNOWN_OPTION.of(type, null);
		}
		if (Times.convert(value, "timestamp", -1) instanceof Refusal refusal) {
			throw refusal.of(value, null);
		}
		String text = (String) value;
		TemporalText.Parts parts = TemporalText.parse(text);
		ZoneOffset offset = parts.offset();
		if (type.equals("instant")) {
			return new TimeArithmetic(parts.dateTime().minusSeconds((offset != null) ? offset.getTotalSeconds() : 0),
					true);
		}
		return new TimeArithmetic(parts.dateTime(),
				type.equals("timestamp") && (text.contains("Z") || text.contains("z")));
	}

	/**
	 * Return the whole microseconds since 1970.
	 */
	public long microseconds() {
		return this.time.toEpochSecond(ZoneOffset.UTC) * 1_000_000 + this.time.getNano() / 1000;
	}

	/**
	 * Add the parts of an interval one after the other.
	 * @param zone the {@linkplain Zones table} of the zone in which months and days keep
	 * the wall time
	 * @return the stored form, or {@code null} outside the years -4713 to 9999
	 */
	public @Nullable String plus(int months, int days, long microseconds, @Nullable Object zone) throws SQLException {
		LongBuffer table = (zone != null) ? Zones.entries(zone) : null;
		LocalDateTime sum = this.time;
		if (months != 0) {
			LocalDateTime wall = shift(sum, table, false).plusMonths(months);
			if (wall.getYear() < FIRST_YEAR) {
				return null;
			}
			sum = shift(wall, table, true);
		}
		if (days != 0) {
			sum = shift(shift(sum, table, false).plusDays(days), table, true);
		}
		sum = sum.plus(microseconds, ChronoUnit.MICROS);
		return (sum.getYear() < FIRST_YEAR || sum.getYear() > 9999) ? null
				: STORED.format(sum) + (this.hasZ ? "Z" : "");
	}

	private static LocalDateTime shift(LocalDateTime time, @Nullable LongBuffer table, boolean toUtc) {
		int offset = (table != null) ? Zones.offsetAt(table, time, toUtc) : 0;
		return time.plusSeconds(toUtc ? -offset : offset);
	}

}
