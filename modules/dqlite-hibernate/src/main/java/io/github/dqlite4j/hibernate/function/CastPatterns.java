package io.github.dqlite4j.hibernate.function;

import org.hibernate.query.sqm.CastType;
import org.jspecify.annotations.Nullable;

/**
 * Patterns for the casts of booleans, dates and times. They also work on a node whose
 * engine has only SQLite's functions.
 */
public final class CastPatterns {

	// the driver knows more words for true, and refuses all others
	private static final String STRING_TO_BOOLEAN = "case when lower(trim(?1)) in ('true','t','y','1') then 1 "
			+ "when lower(trim(?1)) in ('false','fals','fal','fa','f','no','n','off','of','0') then 0 "
			+ "else nullif(cast(?1 as boolean),0) end";

	// without an offset, the driver only applies the zone to a text that is not
	// calculated
	private static final String MISTAKEN_FOR_UTC = "length(?1)>=10 and ltrim(substr(?1,11),' T0123456789:.')='' "
			+ "and cast(?1 as timestamp with time zone)=" + TemporalSql.utc("?1");

	private CastPatterns() {
	}

	/**
	 * Return the pattern for a cast.
	 * @param from the type of the operand
	 * @param to the target type
	 * @return a pattern with the operand as {@code ?1}, or {@code null} for the standard
	 * cast
	 */
	public static @Nullable String pattern(CastType from, CastType to) {
		return switch (to) {
			case DATE -> toDate(from);
			case TIME -> toTime(from);
			case TIMESTAMP -> toTimestamp(from);
			case OFFSET_TIMESTAMP, ZONE_TIMESTAMP -> toInstant(from);
			case STRING -> toText(from);
			case BOOLEAN -> toBoolean(from);
			case INTEGER, LONG -> (from == CastType.BOOLEAN) ? "?1" : null;
			default -> null;
		};
	}

	private static String toDate(CastType from) {
		return switch (from) {
			case DATE -> "?1";
			case TIMESTAMP -> TemporalSql.date("?1");
			case OFFSET_TIMESTAMP, ZONE_TIMESTAMP -> "date(" + TemporalSql.date(toTimestamp(from)) + ")";
			default -> "cast(?1 as date)";
		};
	}

	private static String toTime(CastType from) {
		return switch (from) {
			case TIME -> "?1";
			case DATE -> "'00:00:00" + TemporalSql.NO_FRACTION + "'";
			case TIMESTAMP -> "substr(" + TemporalSql.timestamp("?1") + ",12,18)";
			case OFFSET_TIMESTAMP, ZONE_TIMESTAMP -> "substr(" + toTimestamp(from) + ",12,18)";
			default -> "cast(?1 as time)";
		};
	}

	private static String toTimestamp(CastType from) {
		return switch (from) {
			case TIMESTAMP -> "?1";
			case OFFSET_TIMESTAMP, ZONE_TIMESTAMP -> TemporalSql.toLocal("?1");
			case DATE -> TemporalSql.timestamp(TemporalSql.date("?1") + "||'" + TemporalSql.MIDNIGHT + "'");
			case TIME -> TemporalSql.timestamp("date('now','localtime')||' '||?1");
			default -> TemporalSql.withoutZ(TemporalSql.timestamp("?1"));
		};
	}

	private static String toInstant(CastType from) {
		return switch (from) {
			case OFFSET_TIMESTAMP, ZONE_TIMESTAMP -> "?1";
			case TIMESTAMP, DATE, TIME -> TemporalSql.toInstant(toTimestamp(from));
			case STRING -> "case when " + MISTAKEN_FOR_UTC + " then " + TemporalSql.toInstant("?1") + " else "
					+ toInstant(CastType.OTHER) + " end";
			default -> TemporalSql.withZ("cast(?1 as timestamp with time zone)");
		};
	}

	private static @Nullable String toText(CastType from) {
		return switch (from) {
			case BOOLEAN -> "case ?1 when 1 then 'true' when 0 then 'false' end";
			case TIME -> "cast(cast(?1 as time) as ?2)";
			case TIMESTAMP -> "cast(" + TemporalSql.timestamp("?1") + " as ?2)";
			case OFFSET_TIMESTAMP, ZONE_TIMESTAMP -> "cast(" + TemporalSql.utc("?1") + " as ?2)";
			default -> null;
		};
	}

	private static @Nullable String toBoolean(CastType from) {
		return switch (from) {
			case BOOLEAN -> "?1";
			case STRING -> STRING_TO_BOOLEAN;
			default -> null;
		};
	}

}
