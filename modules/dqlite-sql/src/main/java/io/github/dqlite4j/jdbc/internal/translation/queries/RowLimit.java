package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;

/**
 * Translates the number of LIMIT or OFFSET. SQLite ignores a negative one, so
 * {@code LIMIT (SELECT count(*) - 100 FROM log)} would give all rows of a short log. Here
 * it fails. The driver checks a parameter, so {@code LIMIT ?} keeps its text and its
 * plan.
 *
 * @param context the statement
 * @param term the number as it is written
 * @param isOffset whether it counts the rows to skip
 */
public record RowLimit(Context context, Expression term, boolean isOffset) {

	/**
	 * Check the LIMIT of an UPDATE or DELETE. Only SQLite has it, so NULL stays an error,
	 * and does not come to mean all rows.
	 */
	public static void put(Context context, Splice text, Statement.Change change, Scope scope) throws SQLException {
		if (context.isDefinition()) {
			return;
		}
		for (Expression term : change.limit()) {
			Value count = new Expressions(context, scope).of(term);
			text.put(term, new RowLimit(context, term, Query.isOffset(change.limit(), term)).checked(count,
					DecimalSql.number(context, count), null));
		}
	}

	/**
	 * Return the SQL of the number.
	 * @param hidden whether SQLite's own planner must not see it. For a small limit that
	 * it knows, it would rather read all rows than finish the order that an index begins.
	 * That of the bundled engine looks into the coalesce, and costs such a plan rightly
	 */
	String sql(Scope scope, boolean hidden) throws SQLException {
		Value count = new Expressions(this.context, scope).of(this.term);

		if (this.context.isDefinition()) {
			return DecimalSql.number(this.context, count);
		}
		boolean rounds = count.is(Kind.DOUBLE) || count.is(Kind.DECIMAL);
		String sql = DecimalSql.number(this.context, rounds ? Casts.exactCast(this.context, count, "bigint") : count);
		if (!count.is(Kind.NULL)) {
			sql = checked(count, sql, -1L);
		}
		// NULL is no limit, which the engine writes as -1
		Value.Known known = count.known();
		boolean mayBeNull = count.is(Kind.NULL) || known == null || known.parameter() > 0 && !count.is(Kind.INTEGER);
		return (hidden || mayBeNull) ? "coalesce(" + sql + ", -1)" : sql;
	}

	private String checked(Value count, String sql, @Nullable Long ofNull) throws SQLException {
		Value.Known known = count.known();
		if (known != null && known.parameter() > 0 && count.is(Kind.INTEGER)) {
			return this.context.derive(count, new NotNegative(this.isOffset, ofNull));
		}
		int least = asksForAllRows() ? -1 : 0;
		Object literal = (known != null) ? known.literal() : null;
		if (literal instanceof Long number && number >= least) {
			return sql;
		}
		String failure = this.context.backend()
			.failure(state(this.isOffset), message(this.isOffset, (literal instanceof Long) ? literal : "below 0"));
		return "(SELECT iif(dqlite_count + 0 < " + least + ", " + failure + ", dqlite_count) FROM (SELECT " + sql
				+ " AS dqlite_count))";
	}

	/**
	 * Return whether the limit has SQLite's spelling of {@code LIMIT ALL}, as in
	 * {@code LIMIT -1 OFFSET 5} or {@code LIMIT coalesce(?, -1)}. Dialects and our own
	 * rewrites write it, because SQLite has no OFFSET without a LIMIT.
	 */
	private boolean asksForAllRows() {
		Expression bare = this.term.bare();
		List<Expression> results = (bare instanceof Expression.Case choice) ? choice.results()
				: (bare instanceof Expression.Call call && call.name().matches("COALESCE|IFNULL|IIF"))
						? call.arguments() : List.of(bare);
		return !this.isOffset && results.stream().anyMatch((result) -> result.place().text().equals("-1"));
	}

	private static String state(boolean isOffset) {
		return isOffset ? SqlState.INVALID_ROW_COUNT_IN_RESULT_OFFSET_CLAUSE
				: SqlState.INVALID_ROW_COUNT_IN_LIMIT_CLAUSE;
	}

	private static String message(boolean isOffset, Object value) {
		return (isOffset ? "OFFSET" : "LIMIT") + " must not be negative, but is " + value + ". Write greatest(n, 0)"
				+ (isOffset ? "" : " for no rows, or nullif(n, -1) if -1 stands for all rows");
	}

	/**
	 * Checks a parameter. It is cached with the translation, so it must not hold on to
	 * the context, and also gets the NULL of a later execution.
	 */
	private record NotNegative(boolean isOffset, @Nullable Long ofNull) implements Slot.Conversion {

		@Override
		public Object apply(Object value) throws SQLException {
			if (value instanceof Number number && number.longValue() < 0) {
				throw SqlErrors.data(message(this.isOffset, "below 0"), state(this.isOffset));
			}
			return TypedText.plain(value);
		}

	}

}
