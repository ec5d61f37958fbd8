package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.SeriesBounds;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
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

	private static final Set<String> OF_SQLITE = Set.of("STRFTIME", "DATETIME", "TIME", "JULIANDAY", "UNIXEPOCH",
			"TIMEDIFF");

	private SeriesZone() {
	}

	/**
	 * Replace the first row of a query, if it is such a series.
	 */
	static void put(Context context, Query query, SelectList first, Scope scope) throws SQLException {
		SeriesBounds series = SeriesBounds.of(query);
		if (series != null && context.backend().convertsTimes() && series.gainsZone(context.analysis())
				&& !sharesLocalTime(context.analysis())
				&& context.analysis().expressions().stream().noneMatch(SeriesZone::readsInUtc)) {
			Value start = new Expressions(context, scope).of(series.start());
			first.values().set(0, Casts.exactCast(context, start, "timestamptz"));
		}
	}

	/**
	 * SQLite's own functions would read midnight in Berlin as the day before. A statement
	 * that has one is not PostgreSQL's.
	 */
	private static boolean readsInUtc(Expression part) {
		return part instanceof Expression.Call call
				&& (OF_SQLITE.contains(call.name()) || call.name().equals("DATE") && call.arguments().size() > 1);
	}

	/**
	 * Return whether USING or NATURAL joins an instant with a local time. That would be
	 * refused, while a series that stays local finds the right rows.
	 */
	private static boolean sharesLocalTime(Analysis analysis) {
		return analysis.clauses(Query.Source.class)
			.stream()
			.flatMap((source) -> analysis.of(source).join().shared().stream())
			.anyMatch((shared) -> Stream.concat(shared.left().stream(), Stream.of(shared.right()))
				.map((column) -> column.facts().type().kind())
				.toList()
				.containsAll(List.of(Kind.INSTANT, Kind.TIMESTAMP)));
	}

}
