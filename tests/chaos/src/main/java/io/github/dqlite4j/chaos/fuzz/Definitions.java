package io.github.dqlite4j.chaos.fuzz;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.chaos.fuzz.Relation.Column;
import io.github.dqlite4j.chaos.fuzz.Scope.Place;

/**
 * Writes statements that change the schema.
 */
final class Definitions {

	private final Dice dice;

	private final Generator generator;

	private final Queries queries;

	private final Writes writes;

	Definitions(Dice dice, Generator generator, Queries queries, Writes writes) {
		this.dice = dice;
		this.generator = generator;
		this.queries = queries;
		this.writes = writes;
	}

	String any(Scope scope) {
		int choice = this.dice.between(1, 100);
		if (choice <= 8) {
			return table(scope);
		}
		if (choice <= 12) {
			return "create table " + this.generator.newName("t") + " as select * from ("
					+ this.queries.any(scope.in(Place.STRING)).sql() + ") limit 10";
		}
		if (choice <= 30) {
			Relation query = this.queries.any(scope.in(Place.PROGRAM));
			return "create " + temporary() + "view " + this.generator.newName("v")
					+ (this.dice.percent(30) ? "(" + String.join(", ", query.names()) + ")" : "") + " as "
					+ query.sql();
		}
		if (choice <= 45) {
			return trigger(scope.in(Place.PROGRAM));
		}
		if (choice <= 55) {
			return "create virtual table " + this.generator.newName("f") + " using "
					+ this.generator.rule("virtual.table", scope);
		}
		return this.generator.rule("definition",
				scope.about(this.dice.oneOf(Generator.ofType(scope, "table")), Place.TABLE));
	}

	private String temporary() {
		return this.dice.percent(4) ? "temp " : "";
	}

	String table(Scope outer) {
		String name = this.generator.newName("t");
		String key = this.dice.oneOf("", " primary key", " primary key", " primary key autoincrement",
				" primary key desc");
		List<Column> columns = new ArrayList<>(List.of(new Column("id", Kind.NUMBER)));
		List<String> parts = new ArrayList<>(List.of("id integer" + key));
		Scope scope = outer.about(new Relation(name, "table", columns), Place.TABLE).deeper();
		boolean strict = this.dice.percent(6);
		for (int count = this.dice.between(2, 7); count > 0; count--) {
			String type = strict ? this.dice.oneOf("any", "text", "real") : this.generator.rule("column.type", scope);
			Column column = new Column(this.generator.newName("c"), Kind.declared(type));
			int choice = this.dice.between(1, 100);
			String more = (choice <= 8)
					? " as (" + this.generator.expression(column.kind(), scope) + ")" + this.dice.oneOf("", " stored")
					: (choice <= 20)
							? " default (" + this.generator.expression(column.kind(), scope.only(List.of())) + ")"
							: this.generator.rule("column.constraint", scope);
			parts.add(column.sql() + " " + type + more);
			columns.add(column);
		}
		while (this.dice.percent(25)) {
			parts.add(this.generator.rule("table.constraint", scope));
		}
		String options = strict ? " strict"
				: (key.equals(" primary key") && this.dice.percent(15)) ? " without rowid" : "";
		return "create " + temporary() + "table " + name + " (" + String.join(", ", parts) + ")" + options;
	}

	private String trigger(Scope outer) {
		List<Relation> views = Generator.ofType(outer, "view");
		Relation table = this.dice
			.oneOf((!views.isEmpty() && this.dice.percent(35)) ? views : Generator.ofType(outer, "table"));
		String event = this.dice.oneOf("insert", "update", "delete",
				"update of " + this.dice.oneOf(table.columns()).sql());
		Scope scope = outer.seeing(event.equals("insert") ? List.of() : table.as("old"))
			.seeing(event.equals("delete") ? List.of() : table.as("new"))
			.deeper();
		StringBuilder body = new StringBuilder();
		do {
			body.append(this.dice.percent(75) ? this.writes.any(scope)
					: this.generator
						.fill("{{query.any}|select raise({ignore|ignore|abort, 'no'|fail, {text}|rollback, 'no'}) "
								+ "where {boolean} and {boolean}}", scope))
				.append("; ");
		}
		while (this.dice.percent(25));
		return "create " + temporary() + "trigger " + this.generator.newName("g") + " "
				+ (table.is("view") ? "instead of" : this.dice.oneOf("before", "after")) + " " + event + " on "
				+ table.sql() + this.generator.fill("{| for each row}{| when {boolean}}", scope) + " begin " + body
				+ "end";
	}

}
