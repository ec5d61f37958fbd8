package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of a {@code generate_series} of times. They are read from the recursive
 * query that it is respelled as, which is also what a stored view has:
 * {@code SELECT (start) + 0 * (step) WHERE … <= (end) UNION ALL … FROM dqlite_series}.
 *
 * @param start the first argument
 * @param end the second one
 */
record SeriesBounds(Expression start, Expression end) {

	/**
	 * Return the bounds, or {@code null} for any other query.
	 */
	static @Nullable SeriesBounds of(Query query) {
		boolean series = query.parts().size() == 2 && query.parts().get(1) instanceof Query.Select next
				&& next.from().tables().anyMatch((table) -> table.name().equals("dqlite_series"));
		if (series && query.parts().get(0) instanceof Query.Select first
				&& first.where() instanceof Expression.Binary test
				&& first.items().get(0).expression() instanceof Expression.Binary sum
				&& sum.right().walk().stream().anyMatch((part) -> "interval".equalsIgnoreCase(part.castType()))) {
			return new SeriesBounds(sum.left().bare(), test.right().bare());
		}
		return null;
	}

	/**
	 * Return whether the series has instants, although its start is none. PostgreSQL has
	 * no series of dates, and prefers {@code timestamptz} unless a bound is a
	 * {@code timestamp}.
	 */
	boolean gainsZone(Analysis analysis) {
		Kind first = analysis.of(this.start).type().kind();
		Kind last = analysis.of(this.end).type().kind();
		Set<Kind> open = Set.of(Kind.DATE, Kind.TEXT, Kind.MOMENT);
		return (last == Kind.INSTANT) ? open.contains(first) || first == Kind.TIMESTAMP
				: open.contains(first) && open.contains(last);
	}

}
