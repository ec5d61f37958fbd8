package io.github.dqlite4j.jdbc.internal.translation.time;

import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.SqliteTimeFunctions;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.backend.TimeForm;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;

/**
 * Converts between the forms of times.
 * <p>
 * In Berlin, the local time of the instant {@code made} is
 * {@code dqlite_shift(made, ?, 'local')}, with the rules of the zone as the parameter.
 */
public final class TimeSql {

	private TimeSql() {
	}

	/**
	 * Return the local time of an instant, and any other time as it is.
	 */
	public static String local(Context context, Value value) {
		if (!value.is(Kind.INSTANT)) {
			return value.sql();
		}
		if (value.is(Form.NOW)) {
			return context.hasPostgresRules() ? ClockSql.localNow(context) : value.sql();
		}
		return value.is(Form.SPELLED) ? value.sql() : context.backend().toLocal(value.sql(), value.isClock());
	}

	/**
	 * Return a local time in UTC, and any other time as it is.
	 */
	public static String utc(Context context, Value value) {
		if (value.is(Form.NOW)) {
			return ClockSql.now(context);
		}
		boolean local = value.is(Kind.TIMESTAMP) || value.is(Kind.DATE)
				|| value.is(Kind.TEXT) && value.column() != null;
		return (local && !value.is(Form.SPELLED)) ? context.backend().toUtc(value.sql()) : value.sql();
	}

	/**
	 * Return a calculated text without an offset in UTC, and any other value as it is.
	 * The texts of SQLite's time functions are in UTC already, and so are those that the
	 * dialect for Hibernate has put into {@code trim}.
	 */
	public static Value ofText(Context context, Value value) {
		Expression node = (value.origin().node() != null) ? value.origin().node().bare() : null;
		boolean isLocal = (value.is(Kind.TEXT) && value.column() == null || value.is(Form.JSON_PART))
				&& !context.isDefinition()
				&& !value.origin()
					.hasPart((part) -> part instanceof Expression.Call inner && SqliteTimeFunctions.has(inner.name()))
				&& !(node instanceof Expression.Call call && call.name().equals("TRIM") && GeneratedSql.isRunning());
		return isLocal ? value.withSql(context.backend().toUtc(value.sql())) : value;
	}

	/**
	 * Return a stored time in the one spelling that its value has.
	 */
	public static String byValue(Context context, Kind kind, String sql) {
		return context.backend()
			.time(sql, (kind == Kind.TIME) ? TimeForm.TIME : (kind == Kind.INSTANT) ? TimeForm.UTC : TimeForm.LOCAL);
	}

	/**
	 * Return whether a time is held as in a column. Literals, parameters and the clock
	 * have rules of their own.
	 */
	public static boolean isPlain(Value time) {
		return (time.is(Kind.TIMESTAMP) || time.is(Kind.INSTANT) || time.is(Kind.DATE)) && time.is(Form.STORED)
				&& time.known() == null && !time.isClock();
	}

	/**
	 * Return whether a value is a column of timestamps in a query or write.
	 */
	public static boolean isRowOfStatement(Context context, Value value) {
		return !context.isDefinition() && value.column() != null
				&& (value.is(Kind.TIMESTAMP) || value.is(Kind.INSTANT));
	}

	/**
	 * Return a calculated text that fails on another engine unless it begins with a day
	 * that exists. Any other value stays as it is.
	 */
	public static Value withValidDay(Context context, Value text) {
		if (!context.isForOtherEngine() || !text.is(Kind.TEXT) || text.known() != null) {
			return text;
		}
		return text.withSql("iif(date(substr(%1$s, 1, 10), '+0 days') IS substr(%1$s, 1, 10), %1$s, %2$s)"
			.formatted(text.sql(), context.backend()
				.failure(SqlState.DATETIME_FIELD_OVERFLOW, "A text is no valid date. Write it like 2026-11-21")));
	}

	/**
	 * Return a time in the spelling of a parameter. A local time that an earlier release
	 * has stored as an instant stays one.
	 */
	public static Value stored(Context context, Value value) {
		String sql = value.sql();
		if (!context.backend().convertsTimes() || value.known() != null || value.is(Form.NOW) || value.is(Kind.DATE)
				|| !value.kind().isTemporal()) {
			return value;
		}
		String converted = context.backend().convert(sql, value.kind().name().toLowerCase(Locale.ROOT), -1, null);
		return value.optional()
			.withSql((value.is(Kind.INSTANT) && value.column() != null)
					? "iif(" + isLocalInstant(context, value) + ", " + sql + ", " + converted + ")" : converted);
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
		if (!context.backend().convertsTimes() || value.is(Kind.DATE) || value.is(Form.NOW) || value.is(Form.SPELLED)) {
			return value.sql();
		}
		String local = context.backend()
			.time(local(context, value), value.is(Kind.TIME) ? TimeForm.TIME : TimeForm.LOCAL);
		String text = "rtrim(rtrim(" + local + ", '0'), '.')";
		if (value.is(Kind.INSTANT)) {
			String minutes = "((unixepoch(substr(" + local + ", 1, 19)) - unixepoch(substr("
					+ context.backend().time(value.sql(), TimeForm.UTC) + ", 1, 19))) / 60)";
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
	public static String isLocalInstant(Context context, Value column) {
		return TimeShortcuts.zoneTest(context, column, false,
				column.sql() + " GLOB '????-??-?? ??:??:??.???[0-9]????[0-9]'");
	}

}
