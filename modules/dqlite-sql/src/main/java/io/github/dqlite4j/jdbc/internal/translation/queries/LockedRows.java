package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Locking;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import org.jspecify.annotations.Nullable;

/**
 * Lets a query lock its rows where PostgreSQL does: after they are sorted, and before
 * LIMIT counts them. {@code SELECT id FROM job ORDER BY due LIMIT 1 FOR UPDATE} becomes
 *
 * <pre>
 * WITH dqlite_found(c1, r1) AS (SELECT id, job._rowid_ FROM job ORDER BY due LIMIT -1),
 *   dqlite_locked AS MATERIALIZED (
 *     SELECT * FROM dqlite_found WHERE dqlite_lock_row('UPDATE', 'WAIT', 'job', r1) LIMIT 1)
 * SELECT c1 AS id FROM dqlite_locked WHERE 1
 * </pre>
 *
 * {@code LIMIT -1} keeps the engine from locking before the other conditions. All rows
 * are locked before the first one is sent, so a statement that has to wait can begin
 * anew. If {@link LimitedLocks an outer LIMIT} takes only some rows, the outer query is
 * the one that is materialized.
 */
final class LockedRows {

	private final Context context;

	private final Query query;

	private final Splice text;

	private final List<String> rowids = new ArrayList<>();

	private final List<String> locks = new ArrayList<>();

	LockedRows(Context context, Query query, Splice text) {
		this.context = context;
		this.query = query;
		this.text = text;
	}

	/**
	 * Return whether a query gets this form.
	 */
	static boolean concerns(Context context, Query query) throws SQLException {
		return locksItself(context, query) || context.locks().hasAny() && new LimitedLocks(context).areLimitedBy(query);
	}

	/**
	 * Return whether a query has a locking clause, or an advisory lock among its columns.
	 * That needs this form too, because the engine does not calculate a column that
	 * nobody uses.
	 */
	static boolean locksItself(Context context, Query query) {
		return !query.locking().clauses().isEmpty() || context.namesLocks() && query.parts()
			.stream()
			.filter((part) -> !(context.sequences().isMain(query) && readsNoRows(part)))
			.flatMap(LockedRows::items)
			.anyMatch(AdvisoryLocks::occurIn);
	}

	/**
	 * Return whether a query takes a lock for each row that it finds, however many.
	 */
	static boolean locksWithoutLimit(Query query) {
		Stream<Expression> conditions = query.parts()
			.stream()
			.map((part) -> (part instanceof Query.Select select) ? select.where() : null)
			.filter(Objects::nonNull);
		return query.limit().isEmpty() && (!query.locking().clauses().isEmpty() || Stream
			.concat(conditions, query.parts().stream().filter((part) -> !readsNoRows(part)).flatMap(LockedRows::items))
			.anyMatch(AdvisoryLocks::occurIn));
	}

	private static boolean readsNoRows(Query.Part part) {
		return !(part instanceof Query.Select select) || select.from().sources().isEmpty();
	}

	private static Stream<Expression> items(Query.Part part) {
		return (part instanceof Query.Select select)
				? select.items().stream().map(Query.Item::expression).filter(Objects::nonNull)
				: ((Query.Values) part).rows().stream().flatMap((row) -> row.items().stream());
	}

	/**
	 * Return the SQL of the query, whose other parts have been written.
	 */
	String write(Relation columns) throws SQLException {
		Locking locking = this.query.locking();
		for (Locking.Clause clause : locking.clauses()) {
			this.text.put(clause.place(), "");
			this.context.locks().replaced(clause.place());
		}
		if (!this.context.namesLocks()) {
			return this.text.text();
		}
		String obstacle = !columns.complete() ? "a * whose columns are not known"
				: this.context.sequences().needsQuery() ? "nextval" : findRows();
		if (obstacle != null || this.locks.isEmpty() && !locking.clauses().isEmpty()) {
			// SELECT 1 FOR UPDATE is the way to ask for the whole lock
			this.context.locks().requireWhole((obstacle != null) ? "A lock in a query with " + obstacle : null);
			return this.text.text();
		}
		List<String> names = new ArrayList<>();
		List<String> results = new ArrayList<>();
		for (Relation.Output column : columns.columns()) {
			names.add("c" + (names.size() + 1));
			results.add("c" + names.size() + " AS " + Quoting.identifier(label(column)));
		}
		for (int i = 1; i <= this.rowids.size(); i++) {
			names.add("r" + i);
		}
		Place whole = this.query.place();
		String with = this.text.text(whole.part(whole.start(), locking.rows().start()));
		LimitedLocks limited = new LimitedLocks(this.context);
		// the engine copies the query of an IN, and would then take this for read twice
		String found = limited.areLimitedBy(this.query) ? ") AS NOT MATERIALIZED (" : ") AS (";
		boolean onDemand = limited.isReadOnDemand(this.query);
		String limit = !this.query.limit().isEmpty() ? " " + this.text.text(locking.limit())
				: onDemand ? " LIMIT -1" : "";
		return (this.query.with().isEmpty() ? "WITH" : with + ",") + " dqlite_found(" + String.join(", ", names) + found
				+ this.text.text(locking.rows()) + " LIMIT -1), dqlite_locked AS " + (onDemand ? "NOT " : "")
				+ "MATERIALIZED (SELECT * FROM dqlite_found WHERE "
				+ (this.locks.isEmpty() ? "1" : String.join(" AND ", this.locks)) + limit + ") SELECT "
				+ String.join(", ", results) + " FROM dqlite_locked WHERE 1";
	}

	/**
	 * The engine labels a column as its table spells it.
	 */
	private String label(Relation.Output output) {
		Table.Column column = output.value().column();
		boolean isAlias = this.query.parts().get(0) instanceof Query.Select select && select.items()
			.stream()
			.anyMatch((item) -> item.expression() != null && output.name().equals(item.name()));
		return (!isAlias && column != null && column.name().equalsIgnoreCase(output.name())) ? column.name()
				: output.name();
	}

	/**
	 * Add the rowids to the result columns.
	 * @return what keeps the rows from being told, or {@code null}
	 */
	private @Nullable String findRows() throws SQLException {
		if (this.query.parts().size() > 1 || !(this.query.parts().get(0) instanceof Query.Select select)) {
			return "UNION, INTERSECT, EXCEPT or VALUES";
		}
		if (this.query.locking().clauses().isEmpty()) {
			return null;
		}
		if (combinesRows(select)) {
			return "DISTINCT, GROUP BY, an aggregate or a window";
		}
		for (Locking.Clause clause : this.query.locking().clauses()) {
			List<Query.Source> sources = select.from()
				.tables()
				.filter((source) -> clause.tables().isEmpty()
						|| clause.tables().stream().anyMatch(source.aliasOrName()::equalsIgnoreCase))
				.toList();
			if (sources.size() < clause.tables().size() || hidesTables(select.from())) {
				return "a name behind OF or in FROM that is not a table";
			}
			for (Query.Source source : sources) {
				if (!lock(source, clause)) {
					return "a view, a query in FROM, a calculated key of a join, or a table without a rowid";
				}
			}
		}
		int end = select.items().get(select.items().size() - 1).place().end();
		this.rowids.forEach((rowid) -> this.text.put(this.query.place().part(end, end), ", " + rowid));
		return null;
	}

	private boolean combinesRows(Query.Select select) {
		return select.distinct() || !select.groups().isEmpty() || select.having() != null
				|| Stream.concat(items(select), this.query.order().stream())
					.map(this.context.analysis()::of)
					.anyMatch((facts) -> facts.has(Facts.Trait.AGGREGATE) || facts.has(Facts.Trait.WINDOW));
	}

	private static boolean hidesTables(Query.From from) {
		return from.sources()
			.stream()
			.anyMatch((source) -> source.nested() != null && (source.alias() != null || hidesTables(source.nested())));
	}

	/**
	 * As in PostgreSQL, a table of WITH or of values has no rows to lock.
	 * @return whether the rows of the source can be told
	 */
	private boolean lock(Query.Source source, Locking.Clause clause) throws SQLException {
		if (source.query() != null || source.arguments() != null) {
			return !readsTable(source);
		}
		if (source.schema() == null && this.context.analysis().of(source).names().commonTable(source.name()) != null
				|| Sources.isDual(this.context, source)) {
			return true;
		}
		Table table = this.context.table(source.schema(), source.name());
		if (table == null || table.view() != null || table.columns().isEmpty() || !table.hasRowid()
				|| table.column("_rowid_") != null || this.text.text(source.place()).strip().startsWith("(")) {
			return false;
		}
		this.rowids.add(Quoting.identifier(source.aliasOrName()) + "._rowid_");
		this.locks.add("dqlite_lock_row('%s', '%s', %s, r%d)".formatted(clause.strength(), clause.policy(),
				Quoting.literal(table.name()), this.rowids.size()));
		return true;
	}

	private boolean readsTable(Query.Source source) throws SQLException {
		for (String name : StatementParser.read("SELECT 1 FROM " + source.place().text()).tables()) {
			if (this.context.table(null, name) != null) {
				return true;
			}
		}
		return false;
	}

}
