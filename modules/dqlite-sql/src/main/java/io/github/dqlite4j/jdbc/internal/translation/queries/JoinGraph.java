package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import org.jspecify.annotations.Nullable;

/**
 * The tables of one FROM, and the conditions of ON, USING and WHERE that connect them. A
 * table is known by its position.
 */
final class JoinGraph {

	/**
	 * Stands for all rows from outside this FROM: those of outer queries, and the one
	 * that an UPDATE changes.
	 */
	static final int OUTSIDE = -1;

	/**
	 * The {@link Condition#outerJoin()} of WHERE and of inner joins.
	 */
	static final int INNER = -2;

	/**
	 * Of a condition that is repeated. The engine limits the parameters.
	 */
	private static final int MOST_PARTS = 1000;

	private final Analysis analysis;

	private final List<Query.Source> sources = new ArrayList<>();

	private final List<Condition> conditions = new ArrayList<>();

	JoinGraph(Analysis analysis, Query.From from, @Nullable Expression where) {
		this.analysis = analysis;
		add(from);
		if (where != null) {
			add(where, INNER);
		}
	}

	private void add(Query.From from) {
		for (Query.Source source : from.sources()) {
			Query.From nested = source.nested();
			if (nested != null && source.alias() == null && this.sources.isEmpty()) {
				add(nested);
				continue;
			}
			this.sources.add(source);
			for (JoinedTables.Shared shared : this.analysis.of(source).join().shared()) {
				Equality equality = new Equality(operand(shared.left().get(0)), operand(shared.right()));
				Set<Integer> tables = new HashSet<>(equality.one().tables());
				tables.addAll(equality.other().tables());
				this.conditions
					.add(new Condition(null, null, outerJoin(this.sources.size() - 1), tables, List.of(equality)));
			}
		}
		for (Expression on : from.conditions()) {
			add(on, outerJoin(
					(int) this.sources.stream().filter((each) -> each.place().end() <= on.place().start()).count()
							- 1));
		}
	}

	private void add(Expression filter, int outerJoin) {
		Deque<Expression> open = new ArrayDeque<>(List.of(filter));
		while (!open.isEmpty()) {
			Expression test = open.pop().bare();
			if (test instanceof Expression.Binary and && and.operator().equals("AND")) {
				open.push(and.right());
				open.push(and.left());
			}
			else {
				this.conditions.add(new Condition(test, filter, outerJoin, operand(test).tables(), equalities(test)));
			}
		}
	}

	private List<Equality> equalities(Expression test) {
		if (!(test instanceof Expression.Binary binary) || !Set.of("=", "IS").contains(binary.operator())) {
			return List.of();
		}
		List<Expression> left = Predicates.items(binary.left());
		List<Expression> right = Predicates.items(binary.right());
		return IntStream.range(0, (left.size() == right.size()) ? left.size() : 0)
			.mapToObj((i) -> new Equality(operand(left.get(i)), operand(right.get(i))))
			.toList();
	}

	Operand operand(Expression expression) {
		Set<Integer> tables = new HashSet<>();
		for (Expression part : expression.walk()) {
			Binding binding = this.analysis.binding(part);
			if (binding != Binding.Unresolved.MISSING) {
				tables.add((binding instanceof Binding.Column column) ? table(column) : OUTSIDE);
			}
		}
		return new Operand(expression,
				(this.analysis.binding(expression.bare()) instanceof Binding.Column column) ? column : null, tables);
	}

	private Operand operand(Binding.Column column) {
		return new Operand(null, column, Set.of(table(column)));
	}

	private int table(Binding.Column column) {
		Query.Source wanted = column.table().source();
		for (int i = 0; i < this.sources.size(); i++) {
			Query.From nested = source(i).nested();
			if (source(i) == wanted || nested != null && nested.tables().anyMatch((each) -> each == wanted)) {
				return i;
			}
		}
		return OUTSIDE;
	}

	Query.Source source(int table) {
		return this.sources.get(table);
	}

	List<Query.Source> sources() {
		return this.sources;
	}

	List<Condition> conditions() {
		return this.conditions;
	}

	List<Condition> conditionsOn(int table) {
		return this.conditions.stream().filter((condition) -> condition.tables().contains(table)).toList();
	}

	/**
	 * Return the {@link Condition#outerJoin()} of the conditions that choose a table's
	 * rows.
	 */
	int outerJoin(int table) {
		Query.Join join = source(table).join();
		return (join.keepsRight() || join.words().contains("LEFT")) ? table : INNER;
	}

	/**
	 * Return whether the engine can have a row of some tables at hand before it reads
	 * another one.
	 */
	boolean mayPrecede(Set<Integer> tables, int table) {
		return tables.stream()
			.allMatch((each) -> each < table || each > table && outerJoin(each) == INNER
					&& !source(each).join().words().contains("CROSS") && isIndependent(source(each)));
	}

	private boolean isIndependent(Query.Source source) {
		List<Expression> arguments = source.arguments();
		return arguments == null
				|| arguments.stream().allMatch((each) -> isRepeatable(each) && operand(each).tables().isEmpty());
	}

	/**
	 * Return whether a condition may also be applied to a table before it is joined.
	 */
	boolean filters(Condition condition, int table) {
		Expression test = condition.test();
		return test != null && condition.tables().equals(Set.of(table)) && condition.outerJoin() == outerJoin(table)
				&& isRepeatable(test);
	}

	boolean isRepeatable(Expression test) {
		return Stream.of(Trait.SUBQUERY, Trait.VOLATILE, Trait.ALIAS, Trait.AGGREGATE, Trait.WINDOW)
			.noneMatch(this.analysis.of(test)::has) && test.walk().size() <= MOST_PARTS;
	}

	/**
	 * One of the tests that AND connects, or a column of USING.
	 *
	 * @param test the test; none for USING
	 * @param filter the whole ON or WHERE; none for USING
	 * @param outerJoin the right table of the outer join that it belongs to, or
	 * {@link #INNER}
	 * @param tables those that it names outside of subqueries
	 * @param equalities one if it is an equality, or one for each field of equal rows
	 */
	record Condition(@Nullable Expression test, @Nullable Expression filter, int outerJoin, Set<Integer> tables,
			List<Equality> equalities) {

		/**
		 * Return the equalities, each also with its sides exchanged.
		 */
		List<Equality> bothWays() {
			return this.equalities.stream()
				.flatMap((each) -> Stream.of(each, new Equality(each.other(), each.one())))
				.toList();
		}

		String operator() {
			return (this.test instanceof Expression.Binary binary) ? binary.operator() : (this.test == null) ? "=" : "";
		}

	}

	/**
	 * Two operands that must be equal.
	 */
	record Equality(Operand one, Operand other) {
	}

	/**
	 * A side of a comparison.
	 *
	 * @param node the expression; none for USING
	 * @param column the column, if it is just that
	 * @param tables those that it names outside of subqueries
	 */
	record Operand(@Nullable Expression node, Binding.@Nullable Column column, Set<Integer> tables) {

		/**
		 * Return its only table, and otherwise {@link #OUTSIDE}.
		 */
		int table() {
			return (this.tables.size() == 1) ? this.tables.iterator().next() : OUTSIDE;
		}

		Table.@Nullable Column stored() {
			return (this.column != null) ? this.column.facts().column() : null;
		}

	}

}
