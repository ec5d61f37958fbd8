package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Backend;
import io.github.dqlite4j.jdbc.internal.translation.backend.TimeForm;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;

/**
 * Starts a {@code generate_series} of dates at an instant, as PostgreSQL does:
 * {@code generate_series(date '2025-01-01', …)} begins at midnight in the zone of the
 * JVM, and a day with a change of the clocks has 23 or 25 hours.
 */
final class SeriesZone {

	private SeriesZone() {
	}

	/**
	 * Replace the first row of a query, if it is such a series.
	 */
	static void put(Context context, Query query, SelectList first, Scope scope) throws SQLException {
		Expression start = context.analysis().series().start(query);
		if (start != null) {
			first.values().set(0, Casts.exactCast(context, new Expressions(context, scope).of(start), "timestamptz"));
		}
	}

	/**
	 * Let USING and NATURAL join such a series with local times. They compare texts, so
	 * the series brings its local time along, and the other table keeps its index. In
	 * {@code SELECT d FROM days JOIN x USING (d)}, {@code days} becomes
	 * {@code (SELECT local(d) AS d FROM days)}, and the result column {@code utc(d)}.
	 */
	static void share(Context context, Splice text, JoinedTables.Join join, Scope scope) throws SQLException {
		if (context.analysis().series().isEmpty()) {
			return;
		}
		for (JoinedTables.Shared shared : join.shared()) {
			List<Binding.Column> columns = Stream.concat(shared.left().stream(), Stream.of(shared.right())).toList();
			boolean local = columns.stream().anyMatch((column) -> scope.value(column).is(Kind.TIMESTAMP));
			for (Binding.Column column : columns) {
				Value value = scope.held(column);
				if (local && value.is(Kind.INSTANT) && value.column() == null && !column.table().isSetReturning()) {
					SharedDecimals.replace(text, column, local(context.backend(), Quoting.identifier(column.name())),
							" LIMIT -1 OFFSET 0");
					scope.holdAsLocalTime(column, (sql) -> instant(context.backend(), sql));
				}
			}
		}
	}

	/**
	 * When the clocks go back, a local time means the later of two instants. The earlier
	 * one stays as it is, and equals no local time.
	 */
	private static String local(Backend backend, String instant) {
		String local = backend.time(backend.toLocal(instant, false), TimeForm.LOCAL);
		return "iif(" + instant(backend, local) + " = " + instant + ", " + local + ", " + instant + ")";
	}

	private static String instant(Backend backend, String local) {
		return backend.convert(backend.toUtc(local), "instant", -1, null);
	}

}
