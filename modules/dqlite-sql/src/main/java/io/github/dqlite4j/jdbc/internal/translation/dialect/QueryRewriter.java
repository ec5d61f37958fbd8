package io.github.dqlite4j.jdbc.internal.translation.dialect;

import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.analysis.SetReturningCalls;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Spelling;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import org.jspecify.annotations.Nullable;

/**
 * Writes the parts of queries that only other databases have.
 * <p>
 * {@code FROM (VALUES (1)) v(n)} becomes
 * {@code FROM (WITH dqlite_named(`n`) AS (VALUES (1)) SELECT * FROM dqlite_named) …}.
 */
final class QueryRewriter {

	private final DialectRewriter text;

	private final ExpressionRewriter expressions;

	private final Catalog catalog;

	QueryRewriter(DialectRewriter text, ExpressionRewriter expressions, Catalog catalog) {
		this.catalog = catalog;
		this.text = text;
		this.expressions = expressions;
	}

	/**
	 * Replace a spelling, and return whether it is a part of a query.
	 */
	boolean put(Spelling spelling) throws SQLException {
		if (spelling instanceof DialectClause.Unnamed item) {
			this.text.append(item.place(), " AS " + Quoting.identifier(item.label()));
			return true;
		}
		String sql = of(spelling);
		if (sql != null) {
			this.text.put(spelling.place(), sql);
		}
		return sql != null;
	}

	private @Nullable String of(Spelling spelling) throws SQLException {
		if (spelling instanceof DialectClause.Parentheses part) {
			String query = this.text.of(part.query().place());
			return part.needless() ? query : "SELECT * FROM (" + query + ") WHERE true";
		}
		if (spelling instanceof DialectClause.NamedColumns named) {
			return "(WITH dqlite_named(" + DialectRewriter.list(named.columns()) + ") AS ("
					+ this.text.of(named.query().place()) + ") SELECT * FROM dqlite_named) AS "
					+ Quoting.identifier(named.alias());
		}
		if (spelling instanceof DialectClause.Series series) {
			String alias = series.alias();
			String rows = new SeriesRewriter(this.text, series.arguments()).query(series.column());
			return (alias != null) ? rows + " AS " + Quoting.identifier(alias) : "* FROM " + rows + " WHERE true";
		}
		if (spelling instanceof DialectClause.Unnest unnest) {
			return unnest(unnest);
		}
		if (spelling instanceof DialectClause.Members members) {
			return setReturning(members, this.text.of(members.argument()));
		}
		if (spelling instanceof DialectClause.Lateral lateral) {
			String rows = this.text.of(lateral.rows());
			return setReturning(lateral, lateral.scalar() ? "(SELECT " + rows + ")"
					: lateral.series() ? "(SELECT * FROM " + rows + ")" : rows);
		}
		if (spelling instanceof DialectClause.DistinctOn select) {
			return new DistinctOn(this.text, select, this.catalog).sql();
		}
		if (spelling instanceof DialectClause.OneGroup group) {
			// without an aggregate the engine refuses HAVING, instead of giving each row
			return group.filtered() ? "" : "HAVING true";
		}
		if (spelling instanceof DialectClause.WithTies ties) {
			return limit(ties);
		}
		if (spelling instanceof DialectClause.Limit limit) {
			return "LIMIT " + ((limit.count() != null) ? this.text.of(limit.count()) : "-1")
					+ ((limit.offset() != null) ? " OFFSET " + this.text.of(limit.offset()) : "");
		}
		if (spelling instanceof DialectClause.Overriding) {
			return DialectClause.Overriding.COMMENT;
		}
		return (spelling instanceof DialectClause.Value) ? "VALUES"
				: (spelling instanceof DialectClause.Redundant) ? "" : null;
	}

	/**
	 * Return a LIMIT that runs the query once more, and counts the rows whose rank is
	 * within the wanted number. The query itself stays as it is, also with a star.
	 */
	private String limit(DialectClause.WithTies ties) throws SQLException {
		Query.Select select = ties.select();
		StringJoiner rank = new StringJoiner(", ", "rank() OVER (ORDER BY ", ") AS dqlite_rank ");
		for (Expression term : ties.order()) {
			if (term instanceof Expression.Literal
					&& (select == null || select.items().stream().anyMatch((item) -> item.expression() == null))) {
				throw Unsupported.of("WITH TIES and a position in this ORDER BY", "Name the column");
			}
			rank.add(this.text.of((select != null) ? select.meantOrLabelled(term) : term) + Query.direction(term));
		}
		Place rows = ties.rows();
		String ranked = "SELECT " + rank + "FROM (" + this.text.of(rows) + ")";
		if (select != null) {
			int end = select.items().get(select.items().size() - 1).place().end();
			ranked = this.text.of(rows.part(rows.start(), end)) + ", " + rank
					+ this.text.of(rows.part(end, rows.end()));
		}
		String count = (ties.count() != null) ? this.text.of(ties.count()) : "1";
		// this limit keeps the only row, and is there to have a negative count refused
		String check = count.matches("\\d+") ? "" : " LIMIT coalesce(nullif(" + count + ", 0), 1)";
		return "LIMIT (SELECT max(count(*) - %3$s, 0) FROM (%1$s) WHERE %2$s > 0 AND dqlite_rank <= %2$s + %3$s%4$s) OFFSET %3$s"
			.formatted(ranked, count,
					(ties.offset() != null) ? "coalesce(" + this.text.of(ties.offset()) + ", 0)" : "0", check);
	}

	private String unnest(DialectClause.Unnest unnest) throws SQLException {
		List<String> items = this.expressions.items(unnest.array());
		String rows = "column1 AS " + Quoting.identifier(unnest.column()) + " FROM " + (items.isEmpty()
				? "(SELECT NULL AS column1 WHERE false)" : "(VALUES (" + String.join("), (", items) + "))");
		String alias = unnest.alias();
		return (alias != null) ? "(SELECT " + rows + ") AS " + Quoting.identifier(alias) : rows + " WHERE true";
	}

	static String setReturning(DialectClause.Members members, String argument) {
		return setReturning(members.function(), argument, members.numbered(), members.alias(), members.columns());
	}

	private static String setReturning(DialectClause.Lateral lateral, String query) {
		return setReturning(lateral.series() ? SetReturningCalls.SERIES : SetReturningCalls.LATERAL, query, false,
				lateral.alias(), lateral.columns());
	}

	private static String setReturning(String function, String argument, boolean numbered, String alias,
			List<String> columns) {
		return SetReturningCalls.RESPELLED + "('" + function + "', " + argument + (numbered ? ", 1" : ", 0")
				+ columns.stream().map((name) -> ", " + Quoting.literal(name)).collect(Collectors.joining()) + ") AS "
				+ Quoting.identifier(alias);
	}

}
