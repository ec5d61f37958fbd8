package io.github.dqlite4j.jdbc.internal.translation.time;

import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.Context;
import io.github.dqlite4j.jdbc.internal.translation.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.Value;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;
import org.jspecify.annotations.Nullable;

/**
 * The current time, and conversions between the forms of times.
 * <p>
 * With {@code strict}, {@code now()} becomes {@code coalesce(?, dqlite_now())}, whose
 * parameter is the time of the transaction.
 */
public final class TimeSql {

	private static final String MILLISECONDS = "strftime('%Y-%m-%d %H:%M:%f', 'now'";

	private TimeSql() {
	}

	/**
	 * Return the value of a word such as {@code CURRENT_DATE}, or {@code null}.
	 */
	public static @Nullable Value word(Context context, Expression.Name name) {
		String sql = name.place().text();
		if (name.isWord("CURRENT_TIMESTAMP")) {
			return Value.of(sql, SqlType.of(Kind.INSTANT), Form.NOW);
		}
		if (name.isWord("CURRENT_DATE")) {
			return Value.of(context.isStrict() ? "substr(" + localNow(context) + ", 1, 10)" : sql, Kind.DATE);
		}
		if (name.isWord("CURRENT_TIME")) {
			return Value.of(context.isStrict() ? "substr(" + localNow(context) + ", 12)" : sql, Kind.TIME);
		}
		return null;
	}

	/**
	 * Return the value of {@code now()}, which is an instant like any other.
	 */
	public static Value instantNow(Context context) {
		return Value.of(now(context), Kind.INSTANT);
	}

	public static String now(Context context) {
		String stored = context.target().storedClock();
		if (stored != null) {
			return stored;
		}
		if (context.isStrictStatement() && context.hasFunctions()) {
			return context.clock(false);
		}
		return context.hasFunctions() ? "dqlite_now()" : "(" + MILLISECONDS + ") || '000000Z')";
	}

	static String localNow(Context context) {
		context.needsZone();
		if (context.isStored()) {
			return "substr(" + now(context) + ", 1, " + TimeValue.TIMESTAMP_LENGTH + ")";
		}
		return context.hasFunctions() ? "dqlite_shift(" + now(context) + ", " + context.currentOffset() + ", 'local')"
				: "(" + MILLISECONDS + ", " + context.currentOffsetModifier() + ") || '000000')";
	}

	/**
	 * Return whether a value is an instant whose local time differs from its text.
	 */
	static boolean needsZone(Context context, Value value) {
		return value.is(Kind.INSTANT) && !value.is(Form.SPELLED) && !value.is(Form.NOW) && context.hasFunctions()
				&& !context.isInUtc();
	}

	/**
	 * Return the local time of an instant, and any other time as it is.
	 */
	public static String local(Context context, Value value) {
		if (value.is(Kind.INSTANT)) {
			context.needsZone();
		}
		if (!context.hasFunctions() && value.sql().equals(now(context)) && !context.isStored()) {
			return localNow(context);
		}
		if (value.is(Form.NOW)) {
			return context.isStrict() ? localNow(context) : value.sql();
		}
		return needsZone(context, value) ? "dqlite_shift(" + value.sql() + ", " + context.zoneRules() + ", 'local')"
				: value.sql();
	}

	/**
	 * Return a local time in UTC, and any other time as it is.
	 */
	public static String utc(Context context, Value value) {
		if (value.is(Form.NOW)) {
			return now(context);
		}
		boolean local = value.is(Kind.TIMESTAMP) || value.is(Kind.DATE)
				|| value.is(Kind.TEXT) && value.column() != null;
		if (local) {
			context.needsZone();
		}
		return (local && !value.is(Form.SPELLED) && context.hasFunctions() && !context.isInUtc())
				? "dqlite_shift(" + value.sql() + ", " + context.zoneRules() + ", 'utc')" : value.sql();
	}

	/**
	 * Return a time in one spelling, so that texts compare like times.
	 * @param form {@code time}, {@code wall} or {@code utc}
	 */
	public static String spelled(Context context, String sql, String form) {
		if (context.hasFunctions()) {
			return "dqlite_convert(" + sql + ", '" + form + "', -1, NULL)";
		}
		String text = form.equals("time") ? sql + " || substr('00:00:00.000000000', length(" + sql + ") + 1)"
				: "substr(replace(" + sql + ", 'T', ' ') || substr('0000-01-01 00:00:00.000000000', length(" + sql
						+ ") + 1), 1, " + TimeValue.TIMESTAMP_LENGTH + ")";
		return "CASE typeof(" + sql + ") WHEN 'text' THEN " + text + " ELSE " + sql + " END";
	}

	/**
	 * Return a time in the spelling of a parameter. A local time that an earlier release
	 * has stored as an instant stays one.
	 */
	public static Value stored(Context context, Value value) {
		String sql = value.sql();
		if (!context.hasFunctions() || value.known() != null || value.is(Form.NOW) || value.is(Kind.DATE)
				|| !value.kind().isTemporal()) {
			return value;
		}
		String form = value.kind().name().toLowerCase(Locale.ROOT);
		String converted = "dqlite_convert(" + sql + ", '" + form + "', -1, NULL)";
		return value.optional()
			.withSql((value.is(Kind.INSTANT) && value.column() != null)
					? "iif(" + isLocalInstant(sql) + ", " + sql + ", " + converted + ")" : converted);
	}

	/**
	 * Return a time as PostgreSQL writes it: without zeros at the end, and an instant in
	 * the zone of the JVM.
	 */
	public static String text(Context context, Value value) {
		return text(context, value, "");
	}

	/**
	 * Like {@link #text(Context, Value)}, with what follows the hours of an offset that
	 * has no minutes.
	 */
	public static String text(Context context, Value value, String noMinutes) {
		if (!context.hasFunctions() || value.is(Kind.DATE) || value.is(Form.NOW) || value.is(Form.SPELLED)) {
			return value.sql();
		}
		String local = spelled(context, local(context, value), value.is(Kind.TIME) ? "time" : "wall");
		String text = "rtrim(rtrim(" + local + ", '0'), '.')";
		if (value.is(Kind.INSTANT)) {
			String minutes = "((unixepoch(substr(" + local + ", 1, 19)) - unixepoch(substr("
					+ spelled(context, value.sql(), "utc") + ", 1, 19))) / 60)";
			text += " || replace(printf('%s%02d:%02d', iif(" + minutes + " < 0, '-', '+'), abs(" + minutes
					+ ") / 60, abs(" + minutes + ") % 60), ':00', '" + noMinutes + "')";
		}
		return "CASE typeof(" + value.sql() + ") WHEN 'text' THEN " + CopiedValues.ifValid(value, text) + " ELSE "
				+ value.sql() + " END";
	}

	/**
	 * Return the test for a value in a column of instants that an earlier release has
	 * stored as a local time.
	 */
	static String isLocalInstant(String column) {
		return column + " GLOB '????-??-?? ??:??:??.???[0-9]????[0-9]'";
	}

	/**
	 * Return SQL with the time of the statement in place of that of its transaction.
	 */
	public static String ofStatement(Context context, String sql) {
		return context.hasFunctions() ? PrintedSql.replace(sql, now(context), "dqlite_now()") : sql;
	}

	/**
	 * Like {@link #ofStatement}, with a parameter where {@code now()} has one, so that a
	 * replay can store the same time.
	 */
	public static String ofRepeatableStatement(Context context, String sql) {
		return (context.isStrictStatement() && context.hasFunctions())
				? PrintedSql.replace(sql, now(context), context.clock(true)) : ofStatement(context, sql);
	}

}
