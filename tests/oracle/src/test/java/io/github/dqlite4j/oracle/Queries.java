package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.oracle.QueryScope.Source;
import io.github.dqlite4j.oracle.QueryScope.Term;
import org.jspecify.annotations.Nullable;

/**
 * Generates one query of the kinds that the rewrites and the edits of the planner are
 * for. It has only one right answer: rows that its order does not tell apart look the
 * same.
 */
final class Queries {

	private final Dice dice;

	private final QuerySchema schema;

	private final QueryConditions conditions;

	private final QueryScope empty;

	private final List<Node> commonTables = new ArrayList<>();

	/**
	 * The table that a result of {@code WITH} hides, so that its keys do not apply.
	 */
	private @Nullable String hidden;

	private int aliases;

	private boolean ordered;

	private boolean picks;

	private Queries(Dice dice, QuerySchema schema) {
		this.dice = dice;
		this.schema = schema;
		this.conditions = new QueryConditions(dice, this::source);
		List<QueryColumn> columns = new ArrayList<>(List.of(dice.oneIn(2) ? QueryColumn.ID : QueryColumn.PARENT));
		dice.among(schema.tables()).keys().forEach((key) -> columns.add(dice.among(key.columns())));
		for (int i = 0; i < 3; i++) {
			columns.add(dice.among(List.of(QueryColumn.values())));
		}
		this.empty = new QueryScope(dice, List.of(), columns);
	}

	static QueryCase next(Dice dice, QuerySchema schema) {
		return new Queries(dice, schema).generate();
	}

	private QueryCase generate() {
		int kind = this.dice.below(25);
		if (kind < 24 && this.dice.oneIn(15)) {
			this.hidden = "w";
			this.commonTables.add(Node.text("w as (select * from " + this.dice.among(QuerySchema.VIEWS) + ")"));
		}
		Node statement = switch (kind) {
			case 0, 1, 2, 3, 4, 5 -> page(from());
			case 6, 7 -> rows(from());
			case 8, 9, 10, 11, 12, 13 -> groups(from());
			case 14, 15 -> totals(from());
			case 16, 17 -> distinct(from());
			case 18 -> nested(from());
			case 19, 20 -> parentsWithChild();
			case 21, 22 -> pageOfParents(parentWithChildren());
			case 23 -> extremes();
			default -> write();
		};
		if (!this.commonTables.isEmpty()) {
			statement = Node.text("with § §", Node.list(this.commonTables), statement);
		}
		return QueryCase.of(statement, this.ordered, this.picks);
	}

	private Source table() {
		QueryTable table = this.schema.tables().get(this.dice.oneIn(15) ? 3 : this.dice.below(3));
		String alias = alias();
		return new Source(alias, Node.text(table.name() + " " + alias),
				table.name().equals(this.hidden) ? null : table);
	}

	private String alias() {
		return "x" + this.aliases++;
	}

	private Source source() {
		if (this.aliases > 4 || !this.dice.oneIn(6)) {
			return table();
		}
		String alias = alias();
		if (this.dice.oneIn(3)) {
			return new Source(alias, Node.text(this.dice.among(QuerySchema.VIEWS) + " " + alias), null);
		}
		Source inner = table();
		QueryScope scope = this.empty.plus(inner);
		Node query = Node.text("select * from §§", inner.sql(), this.conditions.where(scope));
		if (this.dice.oneIn(2)) {
			query = Node.text("§ order by " + order(List.of(scope.term(), inner.tieBreaker())) + "§", query, limit());
		}
		if (this.dice.oneIn(2)) {
			return new Source(alias, Node.text("(§) " + alias, query), null);
		}

		String name = "c" + alias;
		this.commonTables.add(Node.text(name + " as " + this.dice.of("", "", "materialized ") + "(§)", query));
		return new Source(alias, Node.text(name + " " + alias), null);
	}

	private From from() {
		if (this.dice.oneIn(4)) {
			return parentWithChildren();
		}
		Source first = source();
		QueryScope scope = this.empty.plus(first);
		Node sql = first.sql();
		for (int joins = this.dice.among(List.of(0, 0, 0, 1, 1, 1, 2)); joins > 0; joins--) {
			Source next = source();
			Node right = next.sql();
			Node on = this.conditions.link(scope, next);
			scope = scope.plus(next);
			if (joins == 2 && this.dice.oneIn(3)) {
				joins--;
				Source inner = table();
				right = Node.text("(§ " + join() + " § on §)", right, inner.sql(),
						this.conditions.link(scope.with(List.of(next)), inner));
				scope = scope.plus(inner);
			}
			else if (joins == 1 && scope.sources().size() == 2 && this.dice.oneIn(8)) {
				return new From(scope, Node
					.text("§ " + join() + " § using (" + this.dice.of("id", "parent", "id, qty") + ")", sql, right));
			}
			if (this.dice.oneIn(4)) {
				// a FULL JOIN needs the equality, so no smaller case may lose it
				on = Node.text(on.template() + " and §", this.conditions.next(scope));
			}
			sql = Node.text("§ " + join() + " § on §", sql, right, on);
		}
		return new From(scope, sql);
	}

	/**
	 * Return left joins of which a query uses only the first table, except in aggregates.
	 */
	private From parentWithChildren() {
		Source first = source();
		QueryScope all = this.empty.plus(first);
		Node sql = first.sql();
		for (int joins = 1 + this.dice.below(2); joins > 0; joins--) {
			Source next = source();
			Node on = this.conditions.link(all, next);
			all = all.plus(next);
			sql = Node.text(
					"§ " + this.dice.of("left join", "left join", "left join", "left outer join", "left join", "join")
							+ " § on §",
					sql, next.sql(), this.dice.oneIn(4) ? QueryConditions
						.condition(this.dice.of("§ and §", "§ and §", "§ or §"), on, this.conditions.simple(all)) : on);
		}
		QueryScope own = this.empty.plus(first);
		return new From(own, this.dice.oneIn(2) ? own : all, false, sql);
	}

	private String join() {
		return this.dice.of("join", "join", "join", "left join", "left join", "left join", "right join", "full join");
	}

	private Node page(From from) {
		QueryScope scope = from.scope();
		List<Term> keys = new ArrayList<>(some(0, 2, scope, QueryScope::term));
		Node results;
		if (!keys.isEmpty() && this.dice.oneIn(5)) {
			keys.forEach(this::pick);
			results = Node.text(list(keys));
		}
		else {
			scope.sources().forEach((source) -> keys.add(source.tieBreaker()));
			results = results(from);
		}
		Node where = this.dice.oneIn(4) ? Node.text(" where §",
				this.conditions.keyset(scope, keys.subList(0, Math.min(3, keys.size())), this.dice.of(">", "<")))
				: this.conditions.where(scope);
		this.ordered = true;
		return Node.text("select § from §§ order by " + order(keys) + "§", results, from.sql(), where, limit());
	}

	/**
	 * Return a page that is filtered and sorted by plain columns of the first table.
	 */
	private Node pageOfParents(From from) {
		QueryScope scope = from.scope();
		Source parent = scope.source();
		List<Term> order = new ArrayList<>(some(1, 2, scope, QueryScope::column));
		order.removeIf((term) -> term.type() == QueryColumn.DOC);
		order.add(parent.tieBreaker());
		Node where = this.dice.oneIn(2) ? Node.text("")
				: Node.text(" where §", this.conditions.simple(this.dice.oneIn(4) ? from.counted() : scope));
		this.ordered = true;
		if (this.dice.oneIn(3)) {
			return Node.text("select " + list(order) + " from §§ order by " + order(order) + "§", from.sql(), where,
					limit());
		}
		if (this.dice.oneIn(2)) {
			// it may be only a part of the key, or none
			order.set(order.size() - 1, parent.column(QueryColumn.ID));
			order.forEach(this::pick);
		}
		List<Term> groups = new ArrayList<>(order);
		if (this.dice.oneIn(5)) {
			groups.add(from.counted().source().column(QueryColumn.QTY));
			order.add(groups.getLast());
		}
		return Node.text(
				"select " + list(order) + ", § from §§ group by " + list(groups) + "§ order by " + order(order) + "§",
				aggregate(from.counted()), from.sql(), where, having(from.counted(), groups), limit());
	}

	private Node parentsWithChild() {
		From from = from();
		Node test = this.conditions.plainExists(from.scope());
		return Node.text(
				"select " + this.dice.of("count(*)", from.scope().source().tieBreaker().sql()) + " from § where §",
				from.sql(), this.dice.oneIn(3)
						? QueryConditions.condition("§ and §", this.conditions.simple(from.scope()), test) : test);
	}

	private Node rows(From from) {
		return Node.text("select § from § where §", results(from), from.sql(), this.conditions.all(from.scope()));
	}

	private Node results(From from) {
		QueryScope scope = from.scope();
		String terms = list(some(1, 3, scope, QueryScope::term));
		return switch (this.dice.below(12)) {
			case 0 -> Node.text(from.usesAll() ? "*" : terms);
			case 1 -> Node.text(scope.source().alias() + ".*" + this.dice.of("", ", " + terms));
			case 2 -> Node.text(terms + ", § as holds", this.conditions.next(scope));
			case 3 -> Node.text(terms + ", count(" + this.dice.of("*", scope.column().sql()) + ") over ("
					+ this.dice.of("", "partition by " + scope.term().sql()) + ")");
			case 4 -> {
				Source child = source();
				yield Node.text(terms + ", (select count(" + scope.plus(child).with(List.of(child)).column().sql()
						+ ") from § where §) as children", child.sql(), this.conditions.link(scope, child));
			}
			default -> Node.text(scope.source().tieBreaker().sql() + ", " + terms);
		};
	}

	private Node groups(From from) {
		QueryScope scope = from.scope();
		List<Term> keys = new ArrayList<>();
		List<Term> dependent = new ArrayList<>();
		if (this.dice.oneIn(from.usesAll() ? 2 : 5)) {
			keys.addAll(some(1, 2, scope, QueryScope::term));
		}
		else {
			Source owner = scope.source();
			keys.addAll(keyOf(owner));
			QueryTable table = owner.table();
			QueryScope own = scope.with(List.of(owner));
			if (table != null && !table.primaryKey().isEmpty()
					&& keys.containsAll(table.primaryKey().stream().map(owner::column).toList())) {
				dependent.addAll(some(0, 1, own, QueryScope::term));
			}
			for (Term other : some(0, 3, this.dice.oneIn(3) ? scope : own, QueryScope::term)) {
				keys.add(this.dice.oneIn(4) ? 0 : keys.size(), other);
			}
		}
		keys.forEach(this::pick);
		List<Term> shown = Stream.concat(keys.stream().filter((key) -> !this.dice.oneIn(8)), dependent.stream())
			.toList();
		List<Node> results = new ArrayList<>(shown.stream().map((term) -> Node.text(term.sql())).toList());
		String grouping = (shown.containsAll(keys) && this.dice.oneIn(6))
				? keys.stream().map((key) -> Integer.toString(shown.indexOf(key) + 1)).collect(Collectors.joining(", "))
				: list(keys);
		for (int i = (shown.isEmpty() || !this.dice.oneIn(8)) ? 1 + this.dice.below(3) : 0; i > 0; i--) {
			results.add(aggregate(from.counted()));
		}
		if (this.dice.oneIn(10)) {
			results.add(Node.text(this.dice.of("sum(count(%s)) over ()", "rank() over (order by count(%s))")
				.formatted(scope.column().sql())));
		}
		Term plain = keys.getLast();
		if (!plain.sql().contains("(") && this.dice.oneIn(8)) {
			results.add(Node.text(
					"(select count(y.id) from w y where y." + plain.type().sql() + " = " + plain.sql() + ") as alike"));
		}
		Node query = Node.text("select § from §§ group by " + grouping + "§", Node.list(results), from.sql(),
				this.conditions.where(scope), having(scope, keys));
		if (this.dice.oneIn(3)) {
			return query;
		}
		this.ordered = true;
		List<Term> order = new ArrayList<>(keys);
		Collections.rotate(order, this.dice.oneIn(4) ? 1 : 0);
		if (this.dice.oneIn(4)) {
			order.addFirst(new Term("count(" + this.dice.of("*", scope.column().sql()) + ")", QueryColumn.QTY));
		}
		return Node.text("§ order by " + order(order) + "§", query, this.dice.oneIn(3) ? Node.text("") : limit());
	}

	/**
	 * Return the columns of a key, or only some of them.
	 */
	private List<Term> keyOf(Source source) {
		QueryTable table = source.table();
		if (table == null || table.keys().isEmpty() || this.dice.oneIn(4)) {
			return List.of(source.column(QueryColumn.ID));
		}
		List<QueryColumn> columns = this.dice.among(table.keys()).columns();
		return columns.stream().limit(this.dice.oneIn(4) ? 1 : columns.size()).map(source::column).toList();
	}

	private Node having(QueryScope scope, List<Term> keys) {
		Term key = this.dice.among(keys);
		// PostgreSQL does not find a key with COLLATE in a comparison
		return switch (this.dice.below(10) + (key.sql().contains("collate") ? 2 : 0)) {
			case 0 -> Node.text(" having §", QueryConditions.condition(
					"count(" + this.dice.of("*", scope.column().sql()) + ") " + this.conditions.operator() + " §",
					this.conditions.value(QueryColumn.QTY)));
			case 1 -> Node.text(" having §",
					QueryConditions.condition("(§ is null or " + key.sql() + " " + this.conditions.operator() + " §)",
							this.conditions.value(key.type()), this.conditions.value(key.type())));
			default -> Node.text("");
		};
	}

	private Node aggregate(QueryScope scope) {
		Term term = scope.term();
		String sql = term.sql();
		QueryColumn type = term.type();
		String call = switch (this.dice.below(12)) {
			case 0 -> this.dice.of("count(*)", "count(*)", "count(1)", "count(distinct 1)");
			case 1, 2 -> "count(" + scope.source().column(QueryColumn.ID).sql() + ")";
			case 3, 4 -> "count(distinct " + this.dice.of(sql, sql, scope.source().column(QueryColumn.ID).sql()) + ")";
			case 5, 6 -> type.hasExtremes() ? this.dice.of("min(", "max(") + pick(term) + ")" : "count(" + sql + ")";
			case 7, 8 -> !type.isNumber() ? "count(" + sql + ")" : this.dice.oneIn(4)
					? "sum(distinct " + pick(term) + ")" : this.dice.of("sum(", "sum(", "avg(") + sql + ")";
			case 9 -> "sum("
					+ scope.product(scope.source().column(this.dice.oneIn(3) ? QueryColumn.TOTAL : QueryColumn.PRICE))
					+ ")";
			case 10 -> this.dice.of("bool_or(%s.active)", "string_agg(%1$s.code, ',' order by %1$s.code)")
				.formatted(scope.source().alias());
			default -> "count(" + scope.column().sql() + ")";
		};
		return this.dice.oneIn(5) ? Node.text(call + " filter (where §)", this.conditions.next(scope))
				: Node.text(call);
	}

	private Node totals(From from) {
		return Node.text("select § from §§", Node.list(some(1, 3, from.counted(), this::aggregate)), from.sql(),
				this.conditions.where(from.scope()));
	}

	private Node extremes() {
		Source source = source();
		QueryTable table = source.table();
		List<QueryColumn> columns = Stream.of(QueryColumn.values())
			.filter((column) -> column == QueryColumn.ID
					|| table != null && table.leadsIndex(column) && column.hasExtremes())
			.toList();
		QueryScope scope = new QueryScope(this.dice, List.of(source), columns);
		List<Node> results = some(2, 3, scope,
				(each) -> Node.text(this.dice.of("min(", "max(") + pick(each.column()) + this.dice.of(")", ") as m")));
		return Node.text("select § from §§§", Node.list(results), source.sql(),
				this.dice.oneIn(3) ? this.conditions.where(scope) : Node.text(""),
				this.dice.oneIn(5) ? limit() : Node.text(""));
	}

	private Node distinct(From from) {
		QueryScope scope = from.scope();
		List<Term> terms = new ArrayList<>(this.dice.oneIn(3) ? keyOf(scope.source()) : List.of());
		terms.addAll(some(1, 2, scope, QueryScope::term));
		terms.forEach(this::pick);
		Node query = Node.text("select distinct " + list(terms) + " from §§", from.sql(), this.conditions.where(scope));
		if (this.dice.oneIn(3)) {
			return query;
		}
		this.ordered = true;
		Collections.rotate(terms, this.dice.below(2));
		return Node.text("§ order by " + order(terms) + "§", query, this.dice.oneIn(3) ? Node.text("") : limit());
	}

	/**
	 * Return a query whose groups or limit are in a subquery or a compound.
	 */
	private Node nested(From from) {
		QueryScope scope = from.scope();
		Term key = scope.term();
		Node where = this.conditions.where(scope);
		Node keys = Node.text(pick(key) + " as k from §§", from.sql(), where);
		Node counts = Node.text("select count(" + scope.column().sql() + ") as c, § group by " + key.sql(), keys);
		Source other = table();
		String match = scope.with(List.of(other)).columnLike(key).sql();
		return switch (this.dice.below(6)) {
			case 0 ->
				Node.text("select count(*) from (select " + this.dice.of("", "distinct ") + "§§) s", keys, limit());
			case 1 -> Node.text("select c, count(*), count(k) from (§) s group by c", counts);
			case 2 -> Node.text("select " + other.tieBreaker().sql() + ", s.c from § "
					+ this.dice.of("join", "left join") + " (§) s on s.k = " + match, other.sql(), counts);
			case 3 -> Node.text("select " + other.tieBreaker().sql() + ", (select count(*) from " + "(select 1 from u y"
					+ " where y.parent <= " + other.alias() + ".id group by y." + scope.column().type().sql()
					+ "§) s) as c from §", limit(), other.sql());
			default -> {
				Node compound = Node.text("select § " + this.dice.of("union", "union all", "except", "intersect")
						+ " select " + other.column(key.type()).sql() + " from §", keys, other.sql());
				// the driver refuses to sort the enum of a compound
				this.ordered = key.type() != QueryColumn.MOOD;
				yield this.ordered ? Node.text("§ order by 1" + this.dice.of("", " desc") + "§", compound, limit())
						: compound;
			}
		};
	}

	private Node write() {
		Source target = table();
		return Node.text(this.dice.of("delete from §", "update § set n = n + 1000") + " where § returning n",
				target.sql(), this.conditions.all(this.empty.plus(target)));
	}

	private String order(List<Term> keys) {
		String direction = this.dice.of("", " desc");
		return keys.stream()
			.map((key) -> key.sql()
					+ (this.dice.oneIn(6) ? this.dice.of("", " desc", " nulls first", " desc nulls last") : direction))
			.collect(Collectors.joining(", "));
	}

	private Node limit() {
		Node rows = number("0", "1", "1", "2", "3", "5", "5", "10", "20", "1000", "2147483647");
		Node skipped = number("0", "0", "1", "2", "7", "30");
		return switch (this.dice.below(8)) {
			case 0 -> Node.text(" fetch first § rows only", rows);
			case 1 -> Node.text(" offset § rows fetch first § rows only", skipped, rows);
			case 2, 3 -> Node.text(" limit § offset §", rows, skipped);
			case 4 -> Node.text(" limit §", QueryConditions.parameter(QueryColumn.BIG,
					() -> this.dice.oneIn(4) ? null : this.dice.of("1", "4", "9223372036854775807")));
			default -> Node.text(" limit §", rows);
		};
	}

	private Node number(String... numbers) {
		return this.dice.oneIn(3) ? Node.text(this.dice.of(numbers))
				: QueryConditions.parameter(QueryColumn.QTY, () -> this.dice.of(numbers));
	}

	/**
	 * Note that the answer has one of the equal values of a term, and return its SQL.
	 */
	private String pick(Term term) {
		this.picks |= term.type().hasLookAlikes();
		return term.sql();
	}

	private <T> List<T> some(int least, int most, QueryScope scope, Function<QueryScope, T> next) {
		return Stream.generate(() -> next.apply(scope)).limit(least + this.dice.below(most - least + 1)).toList();
	}

	private static String list(List<Term> terms) {
		return terms.stream().map(Term::sql).collect(Collectors.joining(", "));
	}

	/**
	 * A FROM clause.
	 *
	 * @param scope what the query uses of it
	 * @param counted what its aggregates use
	 * @param usesAll whether the scope has all of its sources
	 */
	private record From(QueryScope scope, QueryScope counted, boolean usesAll, Node sql) {

		From(QueryScope scope, Node sql) {
			this(scope, scope, true, sql);
		}

	}

}
