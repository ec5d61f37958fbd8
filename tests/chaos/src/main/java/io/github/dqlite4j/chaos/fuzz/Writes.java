package io.github.dqlite4j.chaos.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.chaos.fuzz.Relation.Column;
import io.github.dqlite4j.chaos.fuzz.Scope.Place;

/**
 * Writes {@code INSERT}, {@code UPDATE} and {@code DELETE}.
 */
final class Writes {

	private static final String RESOLUTION = "{||||| or ignore| or ignore| or replace| or replace| or abort| or fail| or rollback}";

	private final Dice dice;

	private final Generator generator;

	private final Queries queries;

	Writes(Dice dice, Generator generator, Queries queries) {
		this.dice = dice;
		this.generator = generator;
		this.queries = queries;
	}

	String any(Scope outer) {
		List<Relation> others = Generator.ofType(outer, this.dice.percent(85) ? "virtual" : "view");
		Relation table = this.dice
			.oneOf((!others.isEmpty() && this.dice.percent(12)) ? others : Generator.ofType(outer, "table"));
		boolean inTrigger = outer.place() == Place.PROGRAM;
		List<String> named = new ArrayList<>();
		Scope scope = (!inTrigger && this.dice.percent(30)) ? this.queries.with(outer, named) : outer;
		Scope row = scope.seeing(table.as(table.sql()));
		String returning = (!inTrigger && this.dice.percent(25)) ? this.generator
			.fill(" returning {*|{column}|{any}, {any}|{any} as r1, *}", scope.only(table.columns())) : "";
		int choice = this.dice.between(1, 100);
		if (choice <= 65) {
			return Queries.prefix(named) + insert(table, scope) + returning;
		}
		String limit = (!inTrigger && this.dice.percent(10)) ? this.generator.fill("{| order by {column}} {limit}", row)
				: "";
		return Queries.prefix(named)
				+ ((choice <= 90) ? update(table, row)
						: "delete from " + table.sql() + this.generator.fill(" where {boolean}{| and {boolean}}", row))
				+ returning + limit;
	}

	private List<Column> some(Relation table, int percent) {
		List<Column> chosen = table.columns()
			.stream()
			.filter((column) -> column.writable() && this.dice.percent(column.key() ? percent / 3 : percent))
			.toList();
		return chosen.isEmpty() ? List.of(table.columns().get(0)) : chosen;
	}

	private static String names(List<Column> columns) {
		return columns.stream().map(Column::sql).collect(Collectors.joining(", ", "(", ")"));
	}

	private String values(List<Column> columns, Scope scope) {
		return columns.stream()
			.map((column) -> (column.key() && column.kind() == Kind.NUMBER && this.dice.percent(90))
					? Integer.toString(this.dice.between(1, 60))
					: this.dice.percent(8) ? "null" : this.generator.expression(column.kind(), scope.deeper()))
			.collect(Collectors.joining(", ", "(", ")"));
	}

	private String insert(Relation table, Scope scope) {
		String head = this.generator.fill("insert" + RESOLUTION, scope) + " into " + table.sql() + " ";
		if (scope.place() != Place.PROGRAM && this.dice.percent(3)) {
			return head + "default values";
		}
		List<Column> columns = some(table, 85);
		// without a limit, each statement could multiply the rows
		String rows = this.dice.percent(75) ? "values " + this.generator.list(1, 3, () -> values(columns, scope))
				: "select * from (" + this.queries.of(columns.stream().map(Column::kind).toList(), scope.deeper()).sql()
						+ ") where true limit 5";
		String sql = head + names(columns) + " " + rows;
		if (!table.is("table") || this.dice.percent(70)) {
			return sql;
		}
		List<Column> key = table.columns().stream().filter(Column::key).toList();
		Scope both = scope.seeing(table.as(table.sql())).seeing(table.as("excluded"));
		return sql + " on conflict " + ((!key.isEmpty() && this.dice.percent(60)) ? names(key) : "")
				+ (this.dice.percent(30) ? " do nothing" : " do update set " + assignments(table, both)
						+ this.generator.fill("{| where {boolean}}", both));
	}

	private String update(Relation table, Scope row) {
		List<Column> joined = new ArrayList<>();
		String from = this.dice.percent(20) ? " from " + this.queries.from(row.only(List.of()).deeper(), joined) : "";
		Scope scope = row.seeing(joined);
		return this.generator.fill("update" + RESOLUTION, scope) + " " + table.sql() + " set "
				+ assignments(table, scope) + from + this.generator.fill("{| where {boolean}}", scope);
	}

	private String assignments(Relation table, Scope scope) {
		List<Column> columns = some(table, 30);
		if (this.dice.percent(15)) {
			return names(columns) + " = " + (this.dice.percent(50) ? values(columns, scope)
					: "(" + this.queries.of(columns.stream().map(Column::kind).toList(), scope.deeper()).sql() + ")");
		}
		return columns.stream()
			.map((column) -> column.sql() + " = " + this.generator.expression(column.kind(), scope))
			.collect(Collectors.joining(", "));
	}

}
