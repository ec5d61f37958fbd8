package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables.Shared;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Keeps the columns of USING where {@link RightJoinKeys} joins with ON instead. After
 * {@code a FULL JOIN b USING (n)}, the name {@code n} becomes
 * {@code (SELECT b.n WHERE a.n ISNULL UNION ALL SELECT a.n COLLATE BINARY)}. Unlike
 * {@code coalesce}, that has the affinity of the column, by which {@code n = '7'} holds.
 * The collation only hides the declared type, which the values of {@code b} may exceed.
 */
final class MergedColumns {

	private final Analysis analysis;

	private final Scope scope;

	private final Query.Select select;

	private final Query.Source source;

	MergedColumns(Context context, Scope scope, Query.Select select, Query.Source source) {
		this.analysis = context.analysis();
		this.scope = scope;
		this.select = select;
		this.source = source;
	}

	/**
	 * Return whether every name keeps its meaning. The conditions of later joins are
	 * translated already, so only the last join can give up its USING.
	 */
	boolean isPossible() {
		List<Query.Source> sources = this.select.from().sources();
		if (sources.stream().anyMatch((each) -> each != this.source && each.join().keepsRight() && shares(each))) {
			return false;
		}
		return !shares(this.source) || this.source == sources.get(sources.size() - 1)
				&& shared().size() == this.source.join().using().size() && shared().stream().allMatch(this::isPossible)
				&& this.select.items().stream().noneMatch((item) -> item.expression() == null && item.name() != null);
	}

	private static boolean shares(Query.Source source) {
		return !source.join().using().isEmpty() || source.join().words().contains("NATURAL");
	}

	private List<Shared> shared() {
		return this.analysis.of(this.source).join().shared();
	}

	private boolean isPossible(Shared shared) {
		Binding.Column left = shared.left().get(0);
		return shared.left().size() == 1 && this.scope.value(left).is(this.scope.value(shared.right()).kind())
				&& isPlain(left) && isPlain(shared.right()) && !isNamedInSubquery(left) && !isOnlyLabel(left.name());
	}

	/**
	 * {@link SharedDecimals} and {@link SeriesZone} rely on USING.
	 */
	private boolean isPlain(Binding.Column column) {
		Value value = this.scope.value(column);
		return !column.table().name().isEmpty() && column.facts().collation() == null && !value.is(Value.Form.DIGITS)
				&& !value.isWide() && this.scope.held(column).is(value.kind());
	}

	/**
	 * A table of that subquery could have the name of a joined one.
	 */
	private boolean isNamedInSubquery(Binding.Column left) {
		return this.analysis.expressions()
			.stream()
			.filter((part) -> part instanceof Expression.Name name && name.qualifier() == null
					&& this.analysis.binding(name) instanceof Binding.Column column && column.index() == left.index()
					&& column.table().source() == left.table().source())
			.anyMatch((name) -> RepeatedTables.subqueries(this.analysis)
				.anyMatch((subquery) -> RepeatedTables.contains(subquery, name.place())));
	}

	/**
	 * In {@code SELECT a.n … ORDER BY n}, the engine would find no alias, and two
	 * columns.
	 */
	private boolean isOnlyLabel(String shared) {
		List<Expression.Name> names = this.select.items()
			.stream()
			.filter((item) -> item.name() == null)
			.flatMap((item) -> Stream.ofNullable(item.expression()))
			.map(Expression::bare)
			.filter(Expression.Name.class::isInstance)
			.map(Expression.Name.class::cast)
			.filter((name) -> name.name().equalsIgnoreCase(shared))
			.toList();
		return !names.isEmpty() && names.stream().allMatch((name) -> name.qualifier() != null);
	}

	/**
	 * Replace USING by a clause, and tell the scope what its columns have become.
	 */
	void put(Splice text, String clause) {
		Place table = this.source.place();
		SqlTokens tokens = new SqlTokens(table.sql().substring(table.end()));
		while (!tokens.isAt("USING")) {
			tokens.next();
		}
		int start = tokens.start();
		tokens.next();
		tokens.skipOne();
		text.put(table.part(table.end() + start, table.end() + tokens.previousEnd()), clause);
		for (Shared shared : shared()) {
			String left = qualified(shared.left().get(0));
			String right = qualified(shared.right());
			this.scope.merge(shared.left().get(0), this.source.join().words().contains("FULL")
					? "(SELECT " + right + " WHERE " + left + " ISNULL UNION ALL SELECT " + left + " COLLATE BINARY)"
					: right);
		}
	}

	static String qualified(Binding.Column column) {
		return Quoting.identifier(column.table().name()) + "." + Quoting.identifier(column.name());
	}

}
