package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.oracle.QueryCase.Argument;
import io.github.dqlite4j.oracle.QueryScope.Source;
import io.github.dqlite4j.oracle.QueryScope.Term;
import org.jspecify.annotations.Nullable;

/**
 * Generates conditions. Most have the shape that a rewrite looks for, or miss it by one
 * detail. Only conditions have the type {@link Type#BOOLEAN}, and a case keeps one right
 * answer if any of them is replaced.
 */
final class QueryConditions {

	private final Dice dice;

	private final Supplier<Source> sources;

	private int depth;

	/**
	 * Create the generator.
	 * @param sources gives what a subquery reads
	 */
	QueryConditions(Dice dice, Supplier<Source> sources) {
		this.dice = dice;
		this.sources = sources;
	}

	static Node condition(String template, Node... children) {
		return Node.of(Type.BOOLEAN, template, children);
	}

	/**
	 * Return a {@code WHERE} clause, or nothing.
	 */
	Node where(QueryScope scope) {
		return this.dice.oneIn(5) ? Node.text("") : Node.text(" where §", all(scope));
	}

	Node all(QueryScope scope) {
		return this.dice.oneIn(3) ? condition("§ and §", next(scope), next(scope)) : next(scope);
	}

	Node next(QueryScope scope) {
		this.depth++;
		Node next = switch (this.dice.below((this.depth > 2) ? 11 : 20)) {
			case 0, 1, 2, 3, 4 -> simple(scope);
			case 5, 6, 7 -> optional(scope);
			case 8 -> flagged(scope);
			case 9, 10 -> keyset(scope);
			case 11, 12, 13, 14 -> exists(scope);
			case 15 -> in(scope);
			case 16 -> condition("(§ or §)", next(scope), next(scope));
			case 17 -> alternatives(scope);
			case 18 -> condition("not (§)", all(scope));
			default -> condition(this.dice.of("((§) is not true)", "((§) is null)", "((§) = false)",
					"coalesce(§, true)", "(case when § then 0 else 1 end = 1)"), next(scope));
		};
		this.depth--;
		return next;
	}

	Node simple(QueryScope scope) {
		Term term = scope.term();
		if (scope.columns().contains(QueryColumn.DOC) && this.dice.oneIn(5)) {
			return condition(scope.source().column(QueryColumn.DOC).sql() + this.dice.of("", "", " -> 'o'", " -> 'a'")
					+ this.dice.of(" ?? 's'", " ?? 'n'", " @> '{\"s\": \"anna\"}'", " @> '[\"s\"]'", " @> '{\"n\": 9}'",
							" is null"));
		}
		return switch (this.dice.below(12)) {
			case 0 -> condition(term.sql() + this.dice.of(" is null", " is not null"));
			case 1 -> condition(term.sql() + " " + operator() + " " + scope.columnLike(term).sql());
			case 2 -> condition(term.sql() + this.dice.of(" is", " is not") + " distinct from §", value(term.type()));
			// the value decides whether an index on an expression, or a partial one, fits
			case 3 -> condition(this.dice.of("%s.qty %% § = 1", "%s.qty = §").formatted(scope.source().alias()),
					parameter(QueryColumn.QTY, () -> this.dice.of("1", "2", "3")));
			default -> test(term, () -> value(term.type()));
		};
	}

	private Node test(Term term, Supplier<Node> values) {
		String sql = term.sql();
		if (term.type().isText() && this.dice.oneIn(3)) {
			Node pattern = parameter(QueryColumn.NAME, () -> this.dice.of("a%", "an%", "A%", "ab%", "%", "%a", "É%",
					"a\\_%", "a_%", "anna", "", "1%", "Z%"));
			return condition(
					sql + this.dice.of(" like §", " like §", " like §", " ilike §", " not like §", " like (§ || '%')"),
					pattern);
		}
		return switch (this.dice.below(10)) {
			case 0 -> condition(sql + " between § and §", values.get(), values.get());
			case 1 -> condition("(" + sql + " >= § and " + sql + " < §)", values.get(), values.get());
			case 2 -> condition(sql + this.dice.of(" in", " in", " not in") + " (§, §, §)", values.get(), values.get(),
					values.get());
			default -> condition(sql + " " + operator() + " §", values.get());
		};
	}

	String operator() {
		return this.dice.of("=", "=", "=", "<>", "<", "<=", ">", ">=");
	}

	/**
	 * Return a filter that a NULL turns off, as in {@code ? is null or owner = ?}.
	 */
	private Node optional(QueryScope scope) {
		Term term = scope.term();
		QueryColumn type = term.type();
		Node given = parameter(type, () -> this.dice.oneIn(2) ? null : this.dice.among(type.texts));
		Node asked = this.dice.oneIn(4) ? parameter(type, () -> this.dice.oneIn(2) ? null : type.texts.getFirst())
				: given;
		if (this.dice.oneIn(5)) {
			asked = Node.text("cast(§ as " + ((type == QueryColumn.TAG) ? "text" : type.type()) + ")", asked);
		}
		Node test = this.dice.oneIn(6) ? next(scope) : test(term, () -> given);
		return switch (this.dice.below(12)) {
			case 0, 1 -> condition("(§ or § is null)", test, asked);
			case 2 -> condition("(§ is not null and §)", asked, test);
			case 3 -> condition("(§ is not null or §)", asked, test);
			case 4 -> condition("(§ is null and " + term.sql() + " is null or §)", asked, test);
			case 5 -> condition("(§ is null or § or §)", asked, test, simple(scope));
			case 6, 8 -> condition(this.dice.of("%1$s %2$s coalesce(§, %1$s)", "coalesce(§, %1$s) %2$s %1$s")
				.formatted(term.sql(), operator()), given);
			case 7 -> condition(this.dice.of("(coalesce(§, null) is null or §)", "(not (§ is not null) or §)",
					"(case when § is null then true else § end)"), asked, test);
			default -> condition("(§ is null or §)", asked, test);
		};
	}

	/**
	 * Return a filter that a value turns off, as in {@code ? = '' or owner = ?}.
	 */
	private Node flagged(QueryScope scope) {
		QueryColumn type = this.dice
			.among(List.of(QueryColumn.ACTIVE, QueryColumn.NAME, QueryColumn.QTY, QueryColumn.AMOUNT));
		List<String> texts = type.texts.subList(0, (type == QueryColumn.ACTIVE) ? 2 : 4);
		Node flag = parameter(type, () -> this.dice.oneIn(4) ? null : this.dice.among(texts));
		String literal = type.literal(this.dice.among(texts));
		String template = switch (type) {
			case ACTIVE -> this.dice.of("§", "not §", "§ = %s", "§ is %s", "§ is not %s", "§ <> %s");
			case NAME -> this.dice.of("§ = %s", "%s <> §", "cast(§ as text) = %s", "cast(§ as varchar(4)) = %s",
					"cast(§ as citext) = %s", "coalesce(§, 'anna') = %s", "§ is distinct from %s");
			default ->
				this.dice.of("§ = %s", "§ <> %s", "not (§ = %s)", "nullif(§, %s) is null", "§ is not distinct from %s");
		};
		Node test = condition(template.formatted(literal), flag);
		return switch (this.dice.below(5)) {
			case 0 -> condition("(§ and § or §)", test, simple(scope), simple(scope));
			case 1 -> condition("(case when § then § " + this.dice.of("end)", "else true end)"), test, simple(scope));
			default -> condition("(§ or §)", test, next(scope));
		};
	}

	/**
	 * Return an {@code OR} whose branches test the same two terms, or nearly so.
	 */
	private Node alternatives(QueryScope scope) {
		Term first = scope.term();
		Term second = scope.term();
		Function<Term, Node> tested = (term) -> this.dice.oneIn(6) ? simple(scope)
				: test(term, () -> value(term.type()));
		return condition(this.dice.of("(§ and § or § and §)", "((§ and §) or (§ and §))", "(§ and § or § or §)"),
				tested.apply(first), tested.apply(second), tested.apply(second), tested.apply(first));
	}

	private Node keyset(QueryScope scope) {
		return keyset(scope, List.of(scope.term(), scope.source().tieBreaker()), this.dice.of(">", "<"));
	}

	/**
	 * Return the rows behind a position, as in {@code t > ? or t = ? and id > ?}.
	 */
	Node keyset(QueryScope scope, List<Term> keys, String operator) {
		Term key = keys.getFirst();
		Node value = value(key.type());
		if (keys.size() == 1) {
			return condition(key.sql() + " " + operator + this.dice.of("", "", "=") + " §", value);
		}
		List<Term> rest = keys.subList(1, keys.size());
		Node same = this.dice.oneIn(4) ? value(key.type()) : sometimesOther(value);
		String equal = this.dice.oneIn(10) ? scope.source().column(key.type()).sql() : key.sql();
		Node beyond = condition(key.sql() + " " + operator + " §", value);
		Node tie = condition(equal + (this.dice.oneIn(10) ? " " + operator() + " §" : " = §"), same);
		Node later = keyset(scope, rest, this.dice.oneIn(6) ? this.dice.of(">", "<") : operator);
		return switch (this.dice.below(12)) {
			case 0 -> condition("(" + key.sql() + ", " + rest.getFirst().sql() + ") " + operator + " (§, §)", value,
					value(rest.getFirst().type()));
			case 1 -> condition("(§ and § or §)", tie, later, beyond);
			case 2 -> condition("(§ " + operator + " " + key.sql() + " or § and §)", value, later, tie);
			case 3 -> condition("(§ or § and § or §)", beyond, tie, later,
					this.dice.oneIn(2) ? condition(key.sql() + " is null") : simple(scope));
			case 4 -> condition("(§ or § and § or § and §)", beyond, tie, simple(scope),
					condition(key.sql() + " = §", sometimesOther(value)), later);
			case 5, 6 -> condition("((§) or (§ and §))", beyond, tie, later);
			default -> condition("(§ or § and §)", beyond, tie, later);
		};
	}

	/**
	 * Return a parameter that has the values of another in most executions.
	 */
	private Node sometimesOther(Node value) {
		if (!(value.value() instanceof Argument argument)) {
			return value;
		}
		List<@Nullable String> texts = new ArrayList<>(argument.texts());
		texts.set(this.dice.below(texts.size()), this.dice.among(argument.type().texts));
		return Node.parameter(null, new Argument(argument.type(), texts));
	}

	private Node exists(QueryScope outer) {
		Source source = this.sources.get();
		QueryScope inner = outer.with(List.of(source));
		Node from = source.sql();
		if (this.dice.oneIn(6)) {
			Source joined = this.sources.get();
			from = Node.text("§ " + this.dice.of("join", "left join", "right join") + " § on §", from, joined.sql(),
					link(this.dice.oneIn(4) ? outer : inner, joined));
			inner = inner.plus(joined);
		}
		Node link = link(outer, inner.source());
		Node where = switch (this.dice.below(10)) {
			case 0, 1, 2 -> condition("§ and §", link, next(inner));
			case 3 -> condition("§ and §", next(outer.plus(source)), link);
			case 4 -> condition("§ and §", link, link(outer, source));
			case 5 -> condition(this.dice.of("§ or §", "§ and not (§)"), link, simple(inner));
			default -> link;
		};
		String query = this.dice.oneIn(5)
				? this.dice.of("count(*) from § where §", "max(%s) from § where §", "1 from § where § limit 0",
						"1 from § where § limit 1", "1 from § where § limit 5 offset 1", "distinct %s from § where §",
						"1 from § where § group by %s having count(*) > 1",
						"count(*) from § where § having count(*) = 0", "1 from § where § group by %s",
						"1 from § where § order by %s", "1 from § where § union all select 1 from tiny",
						"1 from § where § except select qty from w", "row_number() over () from § where §")
				: this.dice.of("1", "1", "*", "%s", "null") + " from § where §";
		return condition(this.dice.of("", "not ") + "exists (select "
				+ query.formatted(source.column(QueryColumn.QTY).sql()) + ")", from, where);
	}

	/**
	 * Return an {@code EXISTS} with one equality of plain columns, which may be NULL.
	 */
	Node plainExists(QueryScope outer) {
		Source source = this.sources.get();
		QueryScope inner = outer.with(List.of(source));
		Term key = outer.source()
			.column(this.dice
				.among(List.of(QueryColumn.ID, QueryColumn.PARENT, QueryColumn.QTY, QueryColumn.BIG, QueryColumn.NAME,
						QueryColumn.CODE, QueryColumn.MAIL, QueryColumn.REF, QueryColumn.MOOD, QueryColumn.CREATED)));
		Node link = condition(inner.columnLike(key).sql() + " = " + key.sql());
		return condition(this.dice.of("", "not ") + "exists (select 1 from § where §)", source.sql(), this.dice.oneIn(3)
				? link : condition("§ and §", link, this.dice.oneIn(3) ? next(inner) : simple(inner)));
	}

	private Node in(QueryScope outer) {
		Source source = this.sources.get();
		QueryScope inner = outer.with(List.of(source));
		Term term = outer.term();
		Node where = this.dice.oneIn(3) ? Node.text(" where §", link(outer, source)) : where(inner);
		if (this.dice.oneIn(5)) {
			return condition("(select count(" + inner.column().sql() + ") from §§) " + operator() + " §", source.sql(),
					where, value(QueryColumn.QTY));
		}
		return condition(term.sql() + this.dice.of(" in", " not in") + " (select " + this.dice.of("", "", "distinct ")
				+ inner.columnLike(term).sql() + " from §§)", source.sql(), where);
	}

	/**
	 * Return an equality that relates a source to those before it.
	 */
	Node link(QueryScope before, Source source) {
		Term left = before.source().column(QueryColumn.ID);
		Term right = source.column(QueryColumn.PARENT);
		int kind = this.dice.below(10);
		if (kind < 2) {
			left = before.source().column(QueryColumn.PARENT);
			right = source.column(QueryColumn.ID);
		}
		else if (kind < 4 && source.table() instanceof QueryTable table && !table.keys().isEmpty()) {
			List<QueryColumn> key = this.dice.among(table.keys()).columns();
			return condition(key.stream()
				.limit(this.dice.oneIn(4) ? 1 : key.size())
				.map((column) -> source.column(column).sql() + " = " + before.columnLike(source.column(column)).sql())
				.collect(Collectors.joining(" and ")));
		}
		else if (kind < 7) {
			left = before.term();
			right = before.with(List.of(source)).columnLike(left);
		}
		return condition(this.dice.oneIn(2) ? left.sql() + " = " + right.sql() : right.sql() + " = " + left.sql());
	}

	Node value(QueryColumn type) {
		return this.dice.oneIn(3) ? Node.text(type.literal(this.dice.among(type.texts)))
				: parameter(type, () -> this.dice.oneIn(12) ? null : this.dice.among(type.texts));
	}

	static Node parameter(QueryColumn type, Supplier<@Nullable String> texts) {
		return Node.parameter(null, new Argument(type, Stream.generate(texts).limit(QueryCase.EXECUTIONS).toList()));
	}

}
