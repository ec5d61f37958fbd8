package io.github.dqlite4j.jdbc.internal.translation.time;

import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import org.jspecify.annotations.Nullable;

/**
 * The current time.
 * <p>
 * With {@code strict}, {@code now()} becomes {@code coalesce(?, dqlite_now())}, whose
 * parameter is the time of the transaction.
 */
public final class ClockSql {

	private static final String MILLISECONDS = "strftime('%Y-%m-%d %H:%M:%f', 'now'";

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
			return context.slots().clock(false);
		}
		return context.hasFunctions() ? "dqlite_now()" : "(" + MILLISECONDS + ") || '000000Z')";
	}

	static String localNow(Context context) {
		TimeSql.warnOfStoredZone(context);
		if (context.isStored()) {
			return withoutZone(now(context));
		}
		return context.hasFunctions()
				? "dqlite_shift(" + now(context) + ", " + context.slots().currentOffset() + ", 'local')"
				: "(" + MILLISECONDS + ", " + context.slots().currentOffsetModifier() + ") || '000000')";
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
		return context.hasFunctions() ? PrintedSql.replace(sql, now(context), "dqlite_now()") : sql;
	}

	/**
	 * Like {@link #ofStatement}, with a parameter where {@code now()} has one, so that a
	 * replay can store the same time.
	 */
	public static String ofRepeatableStatement(Context context, String sql) {
		return (context.isStrictStatement() && context.hasFunctions())
				? PrintedSql.replace(sql, now(context), context.slots().clock(true)) : ofStatement(context, sql);
	}

	/**
	 * Return a reading of the clock without its Z.
	 */
	static String withoutZone(String now) {
		return "substr(" + now + ", 1, " + TimeValue.TIMESTAMP_LENGTH + ")";
	}

}
