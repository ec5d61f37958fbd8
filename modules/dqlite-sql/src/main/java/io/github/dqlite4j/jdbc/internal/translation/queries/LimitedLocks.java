package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import org.jspecify.annotations.Nullable;

/**
 * Finds the locking queries of which an outer LIMIT takes only some rows, as in
 * {@code WITH free AS (SELECT id FROM job FOR UPDATE SKIP LOCKED) SELECT id FROM free LIMIT 2}.
 * PostgreSQL locks a row only when the outer query asks for it. So {@link LockedRows}
 * lets such an inner query deliver its rows on demand, and materializes the outer one
 * instead.
 * <p>
 * If the outer query sorts or joins, or has a condition that PostgreSQL would move below
 * the lock, the locked rows depend on its plan. Locking all would leave other workers
 * without rows, so a statement that skips locked rows then takes the whole lock.
 *
 * @param context the statement
 */
record LimitedLocks(Context context) {

	/**
	 * Return whether the LIMIT of a query decides how many rows an inner one locks.
	 */
	boolean areLimitedBy(Query outer) throws SQLException {
		return !onDemandOf(outer).isEmpty();
	}

	/**
	 * Return whether an outer LIMIT decides how many rows of a query are read and locked.
	 */
	boolean isReadOnDemand(Query inner) throws SQLException {
		for (Query outer : this.context.analysis().clauses(Query.class)) {
			if (onDemandOf(outer).stream().anyMatch((query) -> query == inner)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Ask for the whole lock if a query may leave rows that an inner one has claimed.
	 */
	void check(Query outer, Query.Select select) throws SQLException {
		if (!this.context.locks().hasAny()) {
			return;
		}
		boolean filters = select.where() != null && select.from().sources().size() == 1;
		for (Query.Source source : select.from().tables().toList()) {
			List<Link> way = wayToLock(source);
			if (!way.isEmpty() && way.getLast().query().claimsAllRows()
					&& (!outer.limit().isEmpty() || filters && way.getLast().takesConditions())
					&& !isReadOnDemand(way.getLast().query())) {
				this.context.locks()
					.requireWhole("A condition, join or order outside a query with SKIP LOCKED and without LIMIT");
			}
		}
	}

	/**
	 * Return the queries from below a LIMIT down to the locking one, if each only passes
	 * on the rows of the next one as they come.
	 */
	private List<Query> onDemandOf(Query outer) throws SQLException {
		Query.Source source = (this.context.namesLocks() && !outer.limit().isEmpty()) ? onlySource(outer) : null;
		List<Link> way = (source != null) ? wayToLock(source) : List.of();
		Query reader = outer;
		for (Link link : way) {
			boolean filters = ((Query.Select) reader.parts().getFirst()).where() != null;
			if (!reader.order().isEmpty() || filters && way.getLast().takesConditions() || readers(link.query()) > 1) {
				return List.of();
			}
			reader = link.query();
		}
		return way.stream().map(Link::query).toList();
	}

	/**
	 * Follow queries with one source to one that locks.
	 * @return an empty list if there is none
	 */
	private List<Link> wayToLock(Query.Source first) throws SQLException {
		List<Link> way = new ArrayList<>();
		Link link = follow(first);
		// a view may read itself
		while (link != null && !way.contains(link)) {
			way.add(link);
			if (LockedRows.locksItself(this.context, link.query())) {
				return way;
			}
			Query.Source next = link.query().limit().isEmpty() ? onlySource(link.query()) : null;
			link = sources().stream().anyMatch((source) -> source == next) ? follow(Objects.requireNonNull(next))
					: null;
		}
		return List.of();
	}

	private static Query.@Nullable Source onlySource(Query query) {
		return (query.parts().size() == 1 && query.parts().getFirst() instanceof Query.Select select
				&& select.from().sources().size() == 1) ? select.from().sources().getFirst() : null;
	}

	private @Nullable Link follow(Query.Source source) throws SQLException {
		if (source.query() != null) {
			return new Link(source.query(), false);
		}
		if (source.nested() != null || source.arguments() != null) {
			return null;
		}
		Query.CommonTable common = (source.schema() == null)
				? this.context.analysis().of(source).names().commonTable(source.name()) : null;
		if (common != null) {
			return new Link(common.query(), true);
		}
		Table table = this.context.table(source.schema(), source.name());
		Statement.Derived view = (table != null) ? table.view() : null;
		return (view != null) ? new Link(view.query(), false) : null;
	}

	/**
	 * Return the analyzed sources, which those of an earlier state of a table are not.
	 */
	private List<Query.Source> sources() {
		return this.context.analysis().clauses(Query.Source.class);
	}

	private int readers(Query query) throws SQLException {
		int count = 0;
		for (Query.Source source : sources()) {
			Link link = follow(source);
			count += (link != null && link.query() == query) ? 1 : 0;
		}
		return count;
	}

	/**
	 * The query that a source stands for.
	 *
	 * @param query the query
	 * @param common whether it is a table of WITH
	 */
	private record Link(Query query, boolean common) {

		/**
		 * Return whether PostgreSQL tests an outer condition before it locks a row.
		 */
		boolean takesConditions() {
			return !this.common && this.query.limit().isEmpty();
		}

	}

}
