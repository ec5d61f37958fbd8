package io.github.dqlite4j.jdbc.internal.translation.time;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.backend.Backend;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * The current time.
 * <p>
 * In a statement, {@code now()} becomes {@code coalesce(?, dqlite_now())}, whose
 * parameter is the time of the transaction.
 */
public final class ClockSql {

	private ClockSql() {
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
			return Value.of(context.hasPostgresRules() ? "substr(" + localNow(context) + ", 1, 10)" : sql, Kind.DATE);
		}
		if (name.isWord("CURRENT_TIME")) {
			return Value.of(context.hasPostgresRules() ? "substr(" + localNow(context) + ", 12)" : sql, Kind.TIME);
		}
		return null;
	}

	/**
	 * Return the value of {@code now()}, which is an instant like any other.
	 */
	public static Value instantNow(Context context) {
		return Value.clock(now(context));
	}

	public static String now(Context context) {
		return context.backend().now(Backend.Moment.TRANSACTION);
	}

	static String localNow(Context context) {
		return context.backend().localNow();
	}

	/**
	 * Return {@code CURRENT_TIMESTAMP} with the digits and the zone of {@code now()}.
	 */
	public static Value precise(Context context, Value time) {
		return time.is(Form.NOW) ? instantNow(context) : time;
	}

	/**
	 * Return a reading of the clock.
	 */
	public static Value read(Context context, SystemValue clock) {
		return switch (clock) {
			case LOCAL -> Value.of(localNow(context), Kind.TIMESTAMP);
			case UTC -> Value.of(withoutZone(now(context)), Kind.TIMESTAMP);
			case DATE -> Value.of("substr(" + localNow(context) + ", 1, 10)", Kind.DATE);
			case TIME -> Value.of("substr(" + localNow(context) + ", 12)", Kind.TIME);
			default -> instantNow(context);
		};
	}

	/**
	 * Return SQL with the time of the statement in place of that of its transaction.
	 */
	public static String ofStatement(Context context, String sql) {
		return PrintedSql.replace(sql, now(context), context.backend().now(Backend.Moment.EXECUTION));
	}

	/**
	 * Like {@link #ofStatement}, with a parameter where {@code now()} has one, so that a
	 * replay can store the same time.
	 */
	public static String ofRepeatableStatement(Context context, String sql) {
		return PrintedSql.replace(sql, now(context), context.backend().now(Backend.Moment.STATEMENT));
	}

	/**
	 * Return a reading of the clock without its Z.
	 */
	static String withoutZone(String now) {
		return "substr(" + now + ", 1, " + TimeValue.TIMESTAMP_LENGTH + ")";
	}

}
