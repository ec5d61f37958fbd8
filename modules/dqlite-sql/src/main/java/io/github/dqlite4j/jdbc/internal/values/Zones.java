package io.github.dqlite4j.jdbc.internal.values;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * Time zones as tables that are sent along with a statement, so that the zones that a
 * node knows don't matter. A table consists of big-endian numbers of 64 bits. The low 20
 * bits are an offset in seconds plus 2^19, the others the epoch second from which it
 * applies. The first offset applies from the beginning of time.
 */
public final class Zones {

	private static final Refusal NO_TABLE = new Refusal(SqlState.INVALID_PARAMETER_VALUE,
			"is not the table of a time zone: leave the calls of this function to the driver");

	private static final int OFFSET_BITS = 20;

	private static final int OFFSET_BIAS = 1 << 19;

	/**
	 * The 28 years up to this one have every calendar, and stand for all later years.
	 */
	private static final int LAST_YEAR = 2128;

	private static final Map<ZoneId, byte[]> tables = new ConcurrentHashMap<>();

	private Zones() {
	}

	/**
	 * Return the table of a zone. It is shared and must not be changed.
	 */
	public static byte[] table(ZoneId zone) {
		return tables.computeIfAbsent(zone, (key) -> table(key.getRules()));
	}

	private static byte[] table(ZoneRules rules) {
		Instant start = Instant.parse("0000-01-01T00:00:00Z");
		LongStream.Builder entries = LongStream.builder().add(entry(start, rules.getOffset(start)));
		ZoneOffsetTransition next = rules.nextTransition(start);
		while (next != null && next.getDateTimeAfter().getYear() <= LAST_YEAR + 1) {
			entries.add(entry(next.getInstant(), next.getOffsetAfter()));
			next = rules.nextTransition(next.getInstant());
		}
		long[] all = entries.build().toArray();
		ByteBuffer table = ByteBuffer.allocate(all.length * Long.BYTES);
		table.asLongBuffer().put(all);
		return table.array();
	}

	private static long entry(Instant from, ZoneOffset offset) {
		return (from.getEpochSecond() << OFFSET_BITS) + offset.getTotalSeconds() + OFFSET_BIAS;
	}

	/**
	 * Return the instant of a wall time as PostgreSQL does: in a gap with the offset
	 * before it, in an overlap with the offset after it.
	 */
	public static Instant instant(LocalDateTime wall, ZoneId zone) {
		return wall.atZone(zone).withLaterOffsetAtOverlap().toInstant();
	}

	/**
	 * Return the wall time of an instant (direction {@code local}) or the instant of a
	 * wall time ({@code utc}) in its stored form. Other values are returned unchanged.
	 */
	public static Object shift(Object value, Object zone, String direction) throws SQLException {
		boolean local = direction.equals("local");
		if (!local && !direction.equals("utc")) {
			throw Refusal.UNKNOWN_OPTION.of(direction, null);
		}
		LongBuffer table = entries(zone);
		if (!(value instanceof String text)) {
			return value;
		}
		try {
			TemporalText.Parts parts = TemporalText.parse(text);
			LocalDateTime time = Times.inRange(parts.dateTime());
			ZoneOffset given = parts.offset();
			if (given != null) {
				time = time.minusSeconds(given.getTotalSeconds());
			}
			if (local) {
				time = time.plusSeconds(offsetAt(table, time, false));
			}
			else if (given == null) {
				time = time.minusSeconds(offsetAt(table, time, true));
			}
			return TemporalText.of(Times.inRange(time)) + (local ? "" : "Z");
		}
		catch (DateTimeException ex) {
			return value;
		}
	}

	static LongBuffer entries(Object zone) throws SQLException {
		if (!(zone instanceof byte[] bytes) || bytes.length == 0 || bytes.length % Long.BYTES != 0) {
			throw NO_TABLE.of(zone, null);
		}
		LongBuffer table = ByteBuffer.wrap(bytes).asLongBuffer();
		for (int i = 0; i < table.limit(); i++) {
			if (Math.abs(offset(table.get(i))) > ZoneOffset.MAX.getTotalSeconds()
					|| i > 0 && table.get(i) >> OFFSET_BITS <= table.get(i - 1) >> OFFSET_BITS) {
				throw NO_TABLE.of(zone, null);
			}
		}
		return table;
	}

	static int offsetAt(LongBuffer table, LocalDateTime time, boolean wall) {
		long second = withSameCalendar(time).toEpochSecond(ZoneOffset.UTC);
		int low = 0;
		int high = table.limit();
		while (high - low > 1) {
			int middle = (low + high) >>> 1;
			long entry = table.get(middle);
			if ((entry >> OFFSET_BITS) + (wall ? offset(entry) : 0) <= second) {
				low = middle;
			}
			else {
				high = middle;
			}
		}
		return offset(table.get(low));
	}

	private static LocalDateTime withSameCalendar(LocalDateTime time) {
		if (time.getYear() <= LAST_YEAR) {
			return time;
		}
		LocalDate first = LocalDate.of(time.getYear(), 1, 1);
		LocalDate other = LocalDate.of(LAST_YEAR, 1, 1);
		while (other.getDayOfWeek() != first.getDayOfWeek() || other.isLeapYear() != first.isLeapYear()) {
			other = other.minusYears(1);
		}
		return time.withYear(other.getYear());
	}

	private static int offset(long entry) {
		return (int) (entry & ((1 << OFFSET_BITS) - 1)) - OFFSET_BIAS;
	}

}
