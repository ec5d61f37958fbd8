package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * One SELECT of a statement.
 *
 * @param query the query of which it is a part, and which has ORDER BY and LIMIT
 * @param select the SELECT
 * @param analysis that of the statement
 */
record Block(Query query, Query.Select select, Analysis analysis) {

	/**
	 * Return whether no UNION or its like connects it with others.
	 */
	boolean isWholeQuery() {
		return this.query.parts().size() == 1;
	}

	List<Expression> order() {
		return isWholeQuery() ? this.query.order() : List.of();
	}

	List<Query.Source> sources() {
		return this.select.from().sources();
	}

	/**
	 * Return the text from behind the result columns to the end of FROM.
	 */
	Place fromClause() {
		Place end = this.select.behindFrom();
		return end.part(this.select.items().getLast().place().end(), end.end());
	}

	JoinedTables tables() {
		return this.analysis.of(this.select).names().tables();
	}

	/**
	 * Return the stored table that a source is, or {@code null}. A view, a query and a
	 * table of WITH have no keys.
	 */
	@Nullable Table table(Query.Source source) {
		Table table = this.analysis.of(source).row().table();
		boolean common = source.schema() == null
				&& this.analysis.of(this.select).names().commonTable(source.name()) != null;
		return (table != null && !common && table.name().equalsIgnoreCase(source.name())) ? table : null;
	}

	/**
	 * Return whether it has only commas, and inner and left joins with ON, all without
	 * parentheses.
	 */
	boolean hasPlainJoins() {
		return sources().stream()
			.allMatch((source) -> source.nested() == null && source.arguments() == null && !source.join().keepsRight()
					&& source.join().using().isEmpty() && !source.join().words().contains("NATURAL"));
	}

	/**
	 * Return the expressions that are calculated after the rows are grouped: the result
	 * columns, HAVING and ORDER BY.
	 */
	Stream<Expression> results() {
		return Stream
			.of(this.select.items().stream().flatMap((item) -> Stream.ofNullable(item.expression())),
					Stream.ofNullable(this.select.having()), order().stream())
			.flatMap((each) -> each);
	}

	/**
	 * Return the aggregates among its results, without those inside subqueries and window
	 * definitions.
	 */
	Stream<Expression.Call> aggregates() {
		return results().filter((result) -> this.analysis.of(result).has(Facts.Trait.AGGREGATE))
			.flatMap((result) -> result.walk().stream())
			.filter(Expression.Call.class::isInstance)
			.map(Expression.Call.class::cast)
			.filter((call) -> call.window() == null && Signatures.isAggregate(call.name(), call.arguments().size()));
	}

	boolean isGrouped() {
		return !this.select.groups().isEmpty() || this.select.having() != null
				|| results().anyMatch((result) -> this.analysis.of(result).has(Facts.Trait.AGGREGATE));
	}

	/**
	 * Return whether a result column has a function such as {@code unnest}.
	 */
	boolean expandsRows() {
		return this.analysis.of(this.select).setReturning() != null;
	}

	boolean has(Query.@Nullable Source source) {
		return sources().stream().anyMatch((each) -> each == source);
	}

	/**
	 * Return the primary key of a source, if that is one column whose value finds each
	 * row; otherwise {@code null}.
	 */
	@Nullable StoredColumn key(Query.Source source) {
		if (table(source) instanceof Table table && table.key(null).size() == 1
				&& table.column(table.key(null).getFirst()) instanceof Table.Column column) {
			StoredColumn key = new StoredColumn(source, table, column, Joins.isLeft(source));
			return (key.isRequired() && key.hasExactEquality()) ? key : null;
		}
		return null;
	}

	/**
	 * Return whether no two rows of FROM have the same value in a column.
	 */
	boolean isIdentifiedBy(StoredColumn column) {
		Joins joins = new Joins(this);
		return hasPlainJoins() && column.isSame(key(sources().getFirst()))
				&& joins.joined().stream().allMatch(joins::isToOne);
	}

	boolean hasStar() {
		return this.select.items().stream().anyMatch((item) -> item.expression() == null);
	}

	/**
	 * Return the result column that a term of GROUP BY or ORDER BY names by its alias or
	 * position, or else the term.
	 */
	Expression meant(Expression term) {
		return (this.analysis.binding(term) instanceof Binding.ResultColumn result
				&& result.query() == this.analysis.of(this.select).names() && !hasStar())
						? Objects.requireNonNull(this.select.items().get(result.index()).expression()) : term;
	}

	/**
	 * Return the column of a stored table in this FROM that an expression is, or
	 * {@code null}.
	 */
	@Nullable StoredColumn stored(Expression expression) {
		if (this.analysis.binding(expression.bare()) instanceof Binding.Column column && tables().contains(column)
				&& column.table().source() instanceof Query.Source source && table(source) instanceof Table table
				&& table.column(column.name()) instanceof Table.Column stored) {
			return new StoredColumn(source, table, stored, column.table().nullable());
		}
		return null;
	}

}
