package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import io.github.dqlite4j.oracle.Node.Trait;

import static io.github.dqlite4j.oracle.Type.DECIMAL;
import static io.github.dqlite4j.oracle.Type.INTEGER;

/**
 * Generates the statements of cases, over two tables and the view {@code v}.
 */
final class Cases {

	private static final Node ID = Node.of(INTEGER, "a.id").result();

	private final Dice dice;

	private final Values values;

	private final Table table;

	private final Table other;

	private final boolean hql;

	private final Function<List<Node>, Expressions> over;

	private final Expressions expressions;

	private final List<Node> viewColumns = new ArrayList<>();

	Cases(Dice dice, Values values, Table table, Table other, boolean hql) {
		this.dice = dice;
		this.values = values;
		this.table = table;
		this.other = other;
		this.hql = hql;
		this.over = (scope) -> hql ? new HqlExpressions(dice, values, scope, other)
				: new Expressions(dice, values, scope, other);
		this.expressions = this.over.apply(table.scope("a."));
	}

	/**
	 * Return the definition of a view with the table's columns and some calculated ones.
	 */
	String view() {
		this.viewColumns.addAll(this.table.scope("a."));
		StringBuilder sql = new StringBuilder("create view v as select t.*");
		for (Column column : List.of(
				new Column("cost", DECIMAL,
						this.dice.of("price * qty", "price - rate", "round(price * 0.19, 2)", "total + price",
								"price / 4")),
				new Column("folded", Type.TEXT, this.dice.of("lower(name)", "upper(name)")),
				new Column("since", Type.TIMESTAMP, "coalesce(created, '2024-03-01T10:00')"))) {
			sql.append(", ").append(column.declaration()).append(" as ").append(column.name());
			this.viewColumns.add(column.in("a."));
		}
		return sql + " from t";
	}

	Case next() {
		return switch (this.dice.below(24)) {
			case 0, 1, 2, 3, 4 -> query(true, "select §, § from " + this.table.name() + " a order by a.id", ID,
					any(1 + this.dice.below(3)).result());
			case 5, 6, 7, 8, 9 ->
				query(true, "select § from " + this.table.name() + " a where § order by a.id", ID, condition());
			case 10 -> query(true, "select § from " + this.table.name() + " a order by § " + direction() + ", a.id"
					+ this.dice.of("", " limit 3"), ID, any(2));
			case 11, 12 -> aggregates();
			case 13 -> groups();
			case 14 -> sets();
			case 15 -> window();
			case 16 -> join();
			case 17 -> derived();
			case 18, 19 -> insert();
			case 20, 21 -> update();
			case 22 -> this.dice.oneIn(2) ? upsert()
					: write(List.of(this.table.columns().get(0)), "delete from " + target() + " where §", condition());
			default -> doubtful();
		};
	}

	private Node any(int depth) {
		return this.expressions.typed(this.expressions.type(), depth);
	}

	private Node condition() {
		return this.expressions.condition(this.dice.below(3));
	}

	private String direction() {
		String direction = this.dice.of("asc", "desc");
		String nulls = this.dice.of(" nulls first", " nulls last");
		boolean usual = direction.equals("asc") == nulls.endsWith("last");
		return usual ? direction : direction + nulls;
	}

	private String from() {
		return " from " + this.table.name() + " a";
	}

	private String target() {
		return this.table.name() + " as a";
	}

	private Case query(boolean ordered, String template, Node... children) {
		return new Case(Node.text(template, children), null, ordered, !this.hql && this.dice.oneIn(4));
	}

	private Case aggregates() {
		Node aggregate = this.expressions.aggregate("").result();
		return this.dice.oneIn(2) ? query(true, "select §" + from(), aggregate)
				: query(true, "select §" + from() + " where §", aggregate, condition());
	}

	private Case groups() {
		Node aggregate = this.expressions.aggregate("");
		if (this.dice.oneIn(2)) {
			return query(false, "select §, §" + from() + " group by 1", any(1).result().with(Trait.PICKS),
					aggregate.result());
		}
		Node key = any(0);
		return this.dice.oneIn(3)
				? query(true, "select §" + from() + " group by § order by § " + direction() + ", min(a.id)",
						key.result(), key, aggregate)
				: query(false, "select §" + from() + " group by § having § " + this.expressions.comparison() + " §",
						key.result(), key, aggregate, this.values.any(aggregate.type()));
	}

	private Case sets() {
		Type type = this.expressions.type();
		Node first = this.expressions.typed(type, 1).result().with(Trait.PICKS);
		boolean ordered = !this.hql && this.dice.oneIn(2);
		String order = ordered ? " order by 1 " + direction() : "";
		if (this.dice.oneIn(3)) {
			return query(ordered, "select distinct §" + from() + order, first);
		}
		return query(ordered, "select §" + from() + " " + this.dice.of("union", "union all", "intersect", "except")
				+ " select § from " + this.other.name() + " a" + order, first, this.expressions.typed(type, 1));
	}

	private Case window() {
		Node key = any(0);
		Node value = any(1);
		String order = "order by " + key.sql() + " " + direction();
		Node call = switch (this.dice.below(4)) {
			case 0 -> Node.of(INTEGER,
					this.dice.of("rank()", "dense_rank()") + " over (order by § " + direction() + ")", value);
			case 1 -> Node.of(value.type(),
					this.dice.of("lag", "lead", "first_value") + "(§) over (" + order + ", a.id)", value);
			default -> this.expressions.aggregate(" over (" + this.dice.of("", "partition by " + key.sql(), order,
					"order by a.id rows between 1 preceding and current row") + ")");
		};
		return query(true, "select §, §" + from() + " order by a.id", ID, call.result());
	}

	private Case join() {
		Type type = this.expressions.type();
		Expressions right = this.over.apply(this.other.scope("b."));
		Expressions both = this.over
			.apply(Stream.concat(this.table.scope("a.").stream(), this.other.scope("b.").stream()).toList());
		if (!this.hql && this.dice.oneIn(6)) {
			return query(
					false, "select §, §" + from() + " join u b using ("
							+ this.expressions.column(type).sql().substring(2) + ")",
					ID, Node.of(INTEGER, "b.id").result());
		}
		return query(false,
				"select §, §, §" + from() + this.dice.of(" join ", " left join ") + this.other.name() + " b on § "
						+ this.expressions.comparison() + " §",
				ID, Node.of(INTEGER, "b.id").result(), both.typed(both.type(), 1).result(),
				this.expressions.typed(type, 1), right.typed(type, this.dice.below(2)));
	}

	private Case derived() {
		if (!this.hql && this.dice.oneIn(2)) {
			Expressions view = this.over.apply(this.viewColumns);
			return query(true, "select §, § from v a where § order by a.id", ID, view.typed(view.type(), 1).result(),
					view.condition(1));
		}
		Node inner = any(2);
		Node outer = Node.of(inner.type(), "d.x");
		outer = inner.isDeclaredDecimal() ? outer.with(Trait.DECLARED) : outer;
		String select = "(select a.id as id, § as x" + from() + ")";
		String rest = " d where d.x " + this.expressions.comparison() + " § order by d.x " + direction() + ", d.id";
		Node value = this.values.any(inner.type());
		return this.dice.oneIn(2) ? query(true, "select § from " + select + rest, outer.result(), inner, value)
				: query(true, "with w as " + select + " select § from w" + rest, inner, outer.result(), value);
	}

	/**
	 * The table is also searched for a value, since a row may read right and not be
	 * found.
	 */
	private Case write(List<Column> changed, String template, Node... children) {
		Column column = changed.get(0);
		Node read = (column.type() == Type.JSON || this.dice.oneIn(2)) ? this.table.read(changed)
				: Node.text(
						"select §, §, §" + from() + " order by § nulls first, a.id", ID, column.in("a.").result(), Node
							.of(INTEGER, "(select count(*) from " + this.table.name() + " b where § = §)",
									column.in("b."), column.in("a."))
							.result(),
						column.in("a."));
		return new Case(read, Node.text(template, children), true, !this.hql && this.dice.oneIn(4));
	}

	private Column column() {
		return this.table.columns().get(this.dice.below(this.dice.oneIn(3) ? 3 : this.table.columns().size()));
	}

	private Node fitting(Column column) {
		return this.values.spell(column.type(), this.values.fitting(column));
	}

	/**
	 * Return an expression that PostgreSQL can assign to a column.
	 */
	private Node assigned(Column column) {
		Type type = column.type();
		if (!this.hql && this.dice.oneIn(4)) {
			Type from = switch (type) {
				case DECIMAL -> INTEGER;
				case INTEGER, TEXT -> DECIMAL;
				case DATE, INSTANT -> Type.TIMESTAMP;
				case TIMESTAMP -> Type.DATE;
				default -> type;
			};
			return this.expressions.operand(from, 1);
		}
		return this.dice.oneIn(4) ? fitting(column) : this.expressions.typed(type, 2);
	}

	private Case insert() {
		Column column = column();
		String into = "insert into " + this.table.name() + " (id, " + column.name() + ") ";
		return switch (this.dice.below(4)) {
			case 0 -> write(List.of(column), into + "select a.id + 100, § from " + this.other.name() + " a",
					assigned(column));
			case 1 -> write(List.of(column), into + "values (100, §), (101, §)", fitting(column), fitting(column));
			default -> write(List.of(column, column()), into + "values (100, §)", fitting(column));
		};
	}

	private Case update() {
		Column column = column();
		String update = "update " + target() + " set " + column.name() + " = §";
		if (!this.hql && this.dice.oneIn(6)) {
			return write(List.of(column), update + " where a.id = 1 returning §", assigned(column),
					column.in("").result());
		}
		return this.dice.oneIn(3) ? write(List.of(column), update + " where §", assigned(column), condition())
				: write(List.of(column), update, assigned(column));
	}

	private Case upsert() {
		Column column = column();
		Node excluded = column.in("excluded.");
		Node value = (column.type() == DECIMAL)
				? Node.of(DECIMAL, "§ " + this.dice.of("+", "-", "*") + " §", column.in("a."), excluded)
				: this.dice.oneIn(2) ? excluded : fitting(column);
		return write(List.of(column), "insert into " + target() + " (id, " + column.name() + ") values ("
				+ this.dice.of("1", "2", "100") + ", §) on conflict (id) do update set " + column.name() + " = §",
				fitting(column), value);
	}

	/**
	 * Return a case that PostgreSQL is likely to refuse.
	 */
	private Case doubtful() {
		Column column = column();
		String name = this.table.name();
		if (this.hql) {
			column = this.dice.among(this.table.columns()
				.stream()
				.filter((each) -> each.type() == DECIMAL || each.type() == Type.TEXT)
				.toList());
		}
		List<Column> changed = List.of(column);
		return switch (this.dice.below(12)) {
			case 0 -> query(true, "select §" + from() + " order by a.id",
					Node.of(DECIMAL, "§ / §", this.expressions.column(DECIMAL), this.values.spell(INTEGER, 0L))
						.result());
			case 1 -> write(List.of(this.table.columns().get(3), this.table.columns().get(4)),
					"update " + target() + " set "
							+ this.dice.of("qty = qty + 2147483647",
									"big = big + 9223372036854775807" + (this.hql ? "L" : ""), "qty = qty / 0",
									"qty = qty % 0"));
			case 2 -> write(changed, "insert into " + name + " (id, " + column.name() + ") values ("
					+ this.dice.of("null", "1") + ", §)", fitting(column));
			case 3 -> query(true,
					"select §" + from() + " where "
							+ this.dice.of("a.qty = (select o.qty from " + this.other.name() + " o)",
									this.hql ? "a.qty / 0 = 1" : "\"nmae\" <> 'a'")
							+ " order by a.id",
					ID);
			case 4, 5, 6 -> write(changed, "update " + target() + " set " + column.name() + " = § where a.id = 1",
					this.values.doubtful(column));
			default -> write(changed, "insert into " + name + " (id, " + column.name() + ") values (100, §)",
					this.values.doubtful(column));
		};
	}

}
