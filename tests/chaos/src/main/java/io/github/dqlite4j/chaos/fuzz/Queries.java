package io.github.dqlite4j.chaos.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.fuzz.Relation.Column;

/**
 * Writes queries. The columns of each are named {@code r1}, {@code r2} and so on.
 */
final class Queries {

	private final Dice dice;

	private final Generator generator;

	Queries(Dice dice, Generator generator) {
		this.dice = dice;
		this.generator = generator;
	}

	Relation any(Scope scope) {
		int width = this.dice.percent(3) ? this.dice.between(15, 70) : this.dice.between(1, 4);
		return of(Stream.generate(() -> this.dice.percent(40) ? Kind.ANY : this.dice.oneOf(Kind.SPECIFIC))
			.limit(width)
			.toList(), (width > 4) ? scope.deeper().deeper() : scope);
	}

	/**
	 * Return a query with one column, and mostly one row.
	 */
	String value(Kind kind, Scope scope) {
		return select(List.of(kind), scope) + (this.dice.percent(85) ? " limit 1" : "");
	}

	Relation of(List<Kind> kinds, Scope outer) {
		List<String> named = new ArrayList<>();
		Scope scope = with(outer, named);
		StringBuilder sql = new StringBuilder(prefix(named)).append(select(kinds, scope));
		while (scope.depth() > 0 && this.dice.percent(15)) {
			sql.append(this.dice.oneOf(" union ", " union all ", " union all ", " intersect ", " except "))
				.append(select(kinds, scope.deeper()));
		}
		if (this.dice.percent(30)) {
			sql.append(" order by ")
				.append(this.generator.list(1, 2,
						() -> this.dice.between(1, kinds.size()) + this.generator.rule("direction", scope)));
		}
		if (this.dice.percent(25)) {
			sql.append(' ').append(this.generator.rule("limit", scope));
		}
		return new Relation(sql.toString(), "query", columns(kinds));
	}

	private static List<Column> columns(List<Kind> kinds) {
		List<Column> columns = new ArrayList<>();
		for (Kind kind : kinds) {
			columns.add(new Column("r" + (columns.size() + 1), kind));
		}
		return columns;
	}

	static String prefix(List<String> named) {
		return named.isEmpty() ? "" : "with recursive " + String.join(", ", named) + " ";
	}

	/**
	 * Add some named queries to a list, or none.
	 * @return the scope that has them
	 */
	Scope with(Scope outer, List<String> named) {
		Scope scope = outer;
		while (scope.depth() > 0 && named.size() < 5 && this.dice.percent(25)) {
			String name = this.generator.newName("w");
			Scope inner = scope.only(List.of()).deeper();
			Relation query = this.dice.percent(45) ? recursive(name, inner) : any(inner);
			named.add(name + (this.dice.percent(30) ? "(" + String.join(", ", query.names()) + ")" : "") + " as "
					+ this.dice.oneOf("", "", "materialized ", "not materialized ") + "(" + query.sql() + ")");
			scope = scope.with(new Relation(name, "query", query.columns()));
		}
		return scope;
	}

	private Relation recursive(String name, Scope scope) {
		List<Kind> kinds = Stream.generate(() -> this.dice.oneOf(Kind.SPECIFIC))
			.limit(this.dice.between(1, 3))
			.toList();
		Relation self = new Relation(name, "query", columns(kinds));
		StringBuilder sql = new StringBuilder(select(kinds, scope));
		String operator = this.dice.oneOf(" union ", " union all ");
		do {
			List<Column> columns = new ArrayList<>(self.as(name));
			String joined = this.dice.percent(50) ? ", " + source(scope, columns) : "";
			Scope step = scope.only(columns).deeper();
			sql.append(operator)
				.append("select ")
				.append(kinds.stream()
					.map((kind) -> this.generator.expression(kind, step))
					.collect(Collectors.joining(", ")))
				.append(" from " + name + joined + this.generator.fill("{| where {boolean}}", step));
		}
		while (this.dice.percent(15));
		// few have no end, because each takes the whole query timeout
		String limit = (this.dice.between(1, 300) == 1) ? "" : " limit " + this.dice.between(1, 12);
		return new Relation(sql + this.dice.oneOf("", "", " order by 1", " order by 1 desc") + limit, "query",
				self.columns());
	}

	private String select(List<Kind> kinds, Scope outer) {
		List<Column> own = new ArrayList<>();
		String from = this.dice.percent(90) ? " from " + from(outer, own) : "";
		Scope scope = outer.seeing(own);
		// an aggregate of outer columns would belong to the outer query
		Scope local = outer.only(own);
		boolean grouped = this.dice.percent(18);
		boolean windowed = this.dice.percent(18);
		List<String> results = new ArrayList<>();
		for (Column column : columns(kinds)) {
			boolean free = column.kind() == Kind.ANY || column.kind() == Kind.NUMBER;
			String sql = (free && grouped && this.dice.percent(70)) ? this.generator.rule("grouped", local.deeper())
					: (free && windowed && this.dice.percent(70)) ? this.generator.rule("windowed", local.deeper())
							: this.generator.expression(column.kind(), scope);
			results.add(sql + " as " + column.sql());
		}
		String sql = "select " + this.dice.oneOf("", "", "", "", "distinct ", "all ") + String.join(", ", results)
				+ from + this.generator.fill("{|| where {boolean}}", scope);
		if (grouped && !own.isEmpty() && this.dice.percent(70)) {
			sql += this.generator.fill(" group by {column}{||, {text}}{|| having {grouped} {comparison} {number}}",
					local.deeper());
		}
		return (windowed && this.dice.percent(20)) ? sql + this.generator.fill(" window w as {window}", local.deeper())
				: sql;
	}

	/**
	 * Return one source or a join of several, and add their columns to a list.
	 */
	String from(Scope scope, List<Column> columns) {
		StringBuilder sql = new StringBuilder(source(scope, columns));
		for (int joins = 0; joins < 2 && this.dice.percent(25); joins++) {
			String join = this.dice.oneOf(", ", " cross join ", " join ", " join ", " left join ", " left join ",
					" right join ", " full outer join ", " natural join ", " natural left join ");
			sql.append(join).append(source(scope, columns));
			if (!join.contains("natural") && !join.equals(", ")) {
				sql.append(this.generator.fill(" on {{boolean}|{column} = {column}}", scope.only(columns).deeper()));
			}
		}
		return sql.toString();
	}

	private String source(Scope outer, List<Column> columns) {
		Scope inner = outer.only(List.of()).deeper();
		int choice = this.dice.between(1, 100);
		Relation relation;
		if (choice <= 14 && outer.depth() > 0) {
			Relation query = any(inner);
			relation = new Relation("(" + query.sql() + ")", "query", query.columns());
		}
		else if (choice > 96) {
			relation = new Relation(
					"(values " + this.generator.list(1, 4, () -> this.generator.fill("({number}, {any})", inner)) + ")",
					"query", List.of(new Column("column1", Kind.NUMBER), new Column("column2", Kind.ANY)));
		}
		else if (choice > 89 && outer.depth() > 0 || outer.relations().isEmpty()) {
			relation = function(inner);
		}
		else {
			relation = this.dice.oneOf(outer.relations());
		}
		String alias = this.generator.newName("s");
		columns.addAll(relation.as(alias));
		return relation.sql() + this.dice.oneOf(" ", " as ") + alias
				+ ((relation.is("table") && this.dice.percent(3)) ? " not indexed" : "");
	}

	private Relation function(Scope scope) {
		String[] parts = Grammar.choose(this.dice, "function.source", scope.place(), this.generator.isTranslated())
			.split("; ");
		return new Relation(this.generator.fill(parts[0], scope), "query",
				Stream.of(parts[1].split(", "))
					.map((column) -> column.split(" "))
					.map((words) -> new Column(words[0], Kind.named(words[1])))
					.toList());
	}

}
