package io.github.dqlite4j.oracle;

import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.oracle.Node.Trait;

import static io.github.dqlite4j.oracle.Type.BINARY;
import static io.github.dqlite4j.oracle.Type.BOOLEAN;
import static io.github.dqlite4j.oracle.Type.DATE;
import static io.github.dqlite4j.oracle.Type.DECIMAL;
import static io.github.dqlite4j.oracle.Type.INSTANT;
import static io.github.dqlite4j.oracle.Type.INTEGER;
import static io.github.dqlite4j.oracle.Type.JSON;
import static io.github.dqlite4j.oracle.Type.TEXT;
import static io.github.dqlite4j.oracle.Type.TIME;
import static io.github.dqlite4j.oracle.Type.TIMESTAMP;

/**
 * Generates expressions in SQL, or in HQL where that is written alike.
 */
class Expressions {

	private static final List<Type> USUAL = List.of(DECIMAL, DECIMAL, DECIMAL, DECIMAL, DECIMAL, INTEGER, TEXT, TEXT,
			BOOLEAN, DATE, DATE, TIME, TIMESTAMP, TIMESTAMP, INSTANT, INSTANT, Type.UUID, BINARY);

	final Dice dice;

	final Values values;

	private final List<Node> scope;

	private final Table other;

	/**
	 * Create a generator.
	 * @param scope the columns that expressions use
	 * @param other the table of subqueries
	 */
	Expressions(Dice dice, Values values, List<Node> scope, Table other) {
		this.dice = dice;
		this.values = values;
		this.scope = scope;
		this.other = other;
	}

	/**
	 * Return a type whose values can be compared and sorted.
	 */
	Type type() {
		return this.dice.among(USUAL);
	}

	Node column(Type type) {
		return among(this.scope, type);
	}

	Node otherColumn(Type type) {
		return among(this.other.scope("o."), type);
	}

	private Node among(List<Node> columns, Type type) {
		return this.dice.among(columns.stream().filter((column) -> column.type() == type).toList());
	}

	/**
	 * Return an expression or a value, for a place that gives it its type.
	 */
	Node operand(Type type, int depth) {
		return (this.dice.below(5) < 3) ? this.values.any(type) : typed(type, depth);
	}

	/**
	 * Return an expression whose type does not depend on its place.
	 */
	Node typed(Type type, int depth) {
		if (depth <= 0 || this.dice.oneIn(5)) {
			return column(type);
		}
		int below = depth - 1;
		if (this.dice.oneIn(4)) {
			return choice(type, below);
		}
		return switch (type) {
			case DECIMAL -> decimal(below);
			case INTEGER -> integer(below);
			case TEXT -> text(below);
			case BOOLEAN -> truth(below);
			case DATE, TIME, TIMESTAMP, INSTANT -> this.dice.oneIn(2) ? column(type) : time(type, below);
			default -> this.dice.oneIn(6) ? constant(type) : column(type);
		};
	}

	private Node choice(Type type, int depth) {
		return switch (this.dice.below(8)) {
			case 7 -> widened(type, depth);
			case 0, 1 -> Node.of(type, "coalesce(§, §)", typed(type, depth), operand(type, depth));
			case 2 -> Node.of(type, "nullif(§, §)", typed(type, depth), operand(type, depth));
			case 3 -> Node.of(type, "case when § then § else § end", condition(depth), typed(type, depth),
					operand(type, depth));
			case 4 -> {
				Type key = type();
				yield Node.of(type, "case § when § then § end", typed(key, 0), operand(key, 0), typed(type, depth));
			}
			case 5 -> Node.of(type, "(select § from " + this.other.name() + " o where o.id = a.id)", otherColumn(type));
			default -> type.hasExtremes()
					? Node.of(type, "(select " + this.dice.of("min", "max") + "(§) from " + this.other.name() + " o)",
							otherColumn(type))
					: column(type);
		};
	}

	/**
	 * Return a choice between a value of a type and one that is converted to it.
	 */
	private Node widened(Type type, int depth) {
		Node narrow = switch (type) {
			case DECIMAL -> this.dice.oneIn(2) ? this.values.literal(INTEGER) : typed(INTEGER, depth);
			case TIMESTAMP -> typed(DATE, depth);
			case INSTANT -> typed(TIMESTAMP, depth);
			default -> typed(type, depth);
		};
		return this.dice.oneIn(2) ? Node.of(type, "coalesce(§, §)", typed(type, depth), narrow)
				: Node.of(type, "case when § then § else § end", condition(0), narrow, typed(type, depth));
	}

	/**
	 * Return a condition as a value.
	 */
	Node truth(int depth) {
		return condition(depth);
	}

	Node number(int depth) {
		return operand(this.dice.oneIn(3) ? INTEGER : DECIMAL, depth);
	}

	Node divisor(Node number) {
		return this.dice.oneIn(8) ? number : Node.of(number.type(), "nullif(§, 0)", number);
	}

	Node decimal(int depth) {
		Node first = typed(DECIMAL, depth);
		return switch (this.dice.below(14)) {
			case 0, 1, 2 -> Node.of(DECIMAL, "(§ " + this.dice.of("+", "-", "*") + " §)", first, number(depth));
			case 3 -> Node.of(DECIMAL, "(§ " + this.dice.of("+", "-", "*") + " §)", number(depth), first);
			case 4 -> Node.of(DECIMAL, "(§ / §)", first, divisor(number(depth)));
			case 5 ->
				Node.of(DECIMAL, this.dice.of("(§ * § / 100)", "(§ - § * 2)", "(§ / 3 + §)"), first, number(depth));
			case 6 -> remainder(first, depth);
			case 7, 8 -> Node.of(DECIMAL, "round(§, " + this.dice.of("2", "2", "0", "1", "4", "-1", "-2") + ")", first);
			case 9 ->
				Node.of(DECIMAL, this.dice.of("round(§)", "floor(§)", "ceiling(§)", "trunc(§)", "trunc(§, 1)"), first);
			case 10 -> Node.of(DECIMAL, this.dice.of("abs(§)", "(- §)"), first);
			case 11 -> Node.of(DECIMAL, "(§ " + this.dice.of("*", "+", "/") + " §)", typed(INTEGER, depth),
					this.values.any(DECIMAL));
			default -> toDecimal(number(depth)).with(Trait.DECLARED);
		};
	}

	Node remainder(Node first, int depth) {
		return Node.of(DECIMAL, this.dice.of("(§ % §)", "mod(§, §)"), first, divisor(number(depth)));
	}

	Node toDecimal(Node number) {
		return Node.of(DECIMAL,
				"cast(§ as " + this.dice.of("numeric(15,2)", "decimal(14,4)", "numeric(38,2)", "numeric(15)") + ")",
				number);
	}

	Node integer(int depth) {
		return switch (this.dice.below(8)) {
			case 0, 1 -> Node.of(INTEGER, "(§ " + this.dice.of("+", "-", "*") + " §)", typed(INTEGER, depth),
					operand(INTEGER, depth));
			case 2 -> Node.of(INTEGER, this.dice.of("(§ / §)", "(§ % §)", "mod(§, §)"), typed(INTEGER, depth),
					divisor(operand(INTEGER, depth)));
			case 3, 4 -> toInteger(typed(DECIMAL, depth));
			case 5 -> Node.of(INTEGER, "length(§)", typed(TEXT, depth));
			case 6 -> ofTimes(depth);
			default -> Node.of(INTEGER, this.dice.of("abs(§)", "(- §)"), typed(INTEGER, depth));
		};
	}

	Node toInteger(Node decimal) {
		return Node.of(INTEGER, this.dice.of("cast(§ as bigint)", "cast(§ as integer)"), decimal);
	}

	Node ofTimes(int depth) {
		return Node.of(INTEGER, "(§ - §)", typed(DATE, depth), operand(DATE, depth));
	}

	Node text(int depth) {
		return switch (this.dice.below(9)) {
			case 0, 1, 2 -> Node.of(TEXT, this.dice.of("lower(§)", "upper(§)"), operand(TEXT, depth));
			case 3 -> Node.of(TEXT, "(§ || §)", typed(TEXT, depth), operand(TEXT, depth));
			case 4 -> Node.of(TEXT, this.dice.of("trim(§)", "substring(§, 2, 3)", "replace(§, 'ü', 'ue')"),
					typed(TEXT, depth));
			default -> toText(depth);
		};
	}

	Node toText(int depth) {
		return switch (this.dice.below(6)) {
			case 0 -> Node.of(TEXT, "('No. ' || § + §)", typed(INTEGER, 0), number(0));
			case 1 -> Node.of(TEXT, "(§ || §)", typed(TEXT, 0), printable(depth));
			case 2 -> member();
			case 3 -> Node.of(TEXT, "cast(§ as varchar)", typed(DECIMAL, depth));
			default -> Node.of(TEXT, this.dice.of("cast(§ as text)", "cast(§ as varchar(50))"), typed(type(), depth));
		};
	}

	/**
	 * See {@link Difference#TIMES_AS_TEXT}.
	 */
	private Node printable(int depth) {
		Type type = type();
		return typed((type == TIME || type == TIMESTAMP || type == INSTANT) ? DECIMAL : type, depth);
	}

	private Node member() {
		return Node.of(TEXT, "(§ " + this.dice.of("->> 'n'", "->> 's'", "->> 'ok'", "-> 'o' ->> 'n'", "->> 1", "->> 0",
				"->> 'o'", "::text") + ")", column(JSON));
	}

	Node time(Type type, int depth) {
		if (this.dice.oneIn(4)) {
			return constant(type);
		}
		return switch (type) {
			case DATE ->
				this.dice.oneIn(2) ? Node.of(DATE, this.dice.of("(§ + §)", "(§ - §)"), typed(DATE, depth), days())
						: Node.of(DATE, this.dice.of("cast(§ as date)", "date(§)"),
								typed(this.dice.oneIn(2) ? TIMESTAMP : INSTANT, depth));
			case TIME -> cast(typed(TIMESTAMP, depth), TIME);
			case TIMESTAMP -> cast(typed(this.dice.oneIn(2) ? DATE : INSTANT, depth), TIMESTAMP);
			default -> cast(typed(this.dice.oneIn(2) ? DATE : TIMESTAMP, depth), INSTANT);
		};
	}

	/**
	 * PostgreSQL adds no {@code bigint} to a date.
	 */
	private Node days() {
		int days = this.dice.below(400);
		return this.dice.oneIn(2) ? Node.parameter(INTEGER, days) : this.values.literal(INTEGER, days);
	}

	Node constant(Type type) {
		return cast(this.values.any(type), type);
	}

	private Node cast(Node value, Type type) {
		String name = switch (type) {
			case INSTANT -> "timestamp with time zone";
			case JSON -> "jsonb";
			case BINARY -> "bytea";
			default -> type.name().toLowerCase(Locale.ROOT);
		};
		return Node.of(type, "cast(§ as " + name + ")", value);
	}

	String comparison() {
		return this.dice.of("=", "=", "=", "<>", "<", "<=", ">", ">=");
	}

	Node condition(int depth) {
		Type type = type();
		String not = this.dice.of("", "", "not ");
		return switch (this.dice.below(20)) {
			case 0, 1 -> (depth > 0) ? Node.of(BOOLEAN, this.dice.of("(§ and §)", "(§ or §)", "(not § or §)"),
					condition(depth - 1), condition(depth - 1)) : condition(0);
			case 2, 3 -> Node.of(BOOLEAN, "(§ " + not + "between § and §)", typed(type, depth), operand(type, 0),
					operand(type, 0));
			case 4, 5 -> Node.of(BOOLEAN, "(§ " + not + "in (§, §, §))", typed(type, depth), this.values.any(type),
					this.values.any(type), operand(type, 0));
			case 6 -> Node.of(BOOLEAN, "(§ " + not + "in (select § from " + this.other.name() + " o))",
					typed(type, depth), otherColumn(type));
			case 7 -> Node.of(BOOLEAN,
					"(" + not + "exists (select 1 from " + this.other.name() + " o where § " + comparison() + " §))",
					otherColumn(type), typed(type, depth));
			case 8 -> this.dice.oneIn(2) ? Node.of(BOOLEAN, "(§ is " + not + "null)", typed(type, depth))
					: Node.of(BOOLEAN, "(§ is " + not + "distinct from §)", typed(type, depth), operand(type, depth));
			case 9 -> like(not);
			case 10 ->
				Node.of(BOOLEAN, this.dice.of("(lower(§) = lower(§))", "(upper(§) = upper(§))", "(lower(§) = §)"),
						column(TEXT), this.values.any(TEXT));
			case 11, 12 -> mixed(depth);
			case 13 -> special(type);
			case 14 -> Node.of(BOOLEAN, "(§ " + comparison() + " §)", this.values.any(type), typed(type, depth));
			default -> Node.of(BOOLEAN, "(§ " + comparison() + " §)", typed(type, depth), operand(type, depth));
		};
	}

	private Node like(String not) {
		String pattern = this.dice.of("mü%", "%LL%", "%иван%", "É%", "_zil", "an%", "%a", "a_b", "a\\_b", "%\\%", "%ß%",
				"%");
		List<String> forms = List.of("(lower(§) like lower(§))", "(upper(§) like upper(§))",
				"(upper(§) like upper(§) escape '\\')", "(§ ilike §)", "(§ like §)", "(lower(§) like §)");
		return Node.of(BOOLEAN, this.dice.among(forms).replaceFirst("i?like", not + "$0"), column(TEXT),
				this.values.spell(TEXT, pattern));
	}

	/**
	 * Compare values of different types.
	 */
	Node mixed(int depth) {
		String template = "(§ " + comparison() + " §)";
		return switch (this.dice.below(7)) {
			case 0, 1 -> Node.of(BOOLEAN, template, typed(DECIMAL, depth), operand(INTEGER, depth));
			case 2 -> Node.of(BOOLEAN, template, typed(INTEGER, depth), operand(DECIMAL, depth));
			case 3 -> Node.of(BOOLEAN, template, typed(DATE, depth), operand(TIMESTAMP, depth));
			case 4 -> Node.of(BOOLEAN, template, typed(this.dice.oneIn(2) ? TIMESTAMP : INSTANT, depth),
					operand(DATE, depth));
			case 5 -> Node.of(BOOLEAN, template, typed(INSTANT, depth), operand(TIMESTAMP, depth));
			default -> Node.of(BOOLEAN, template, typed(TIMESTAMP, depth), typed(INSTANT, depth));
		};
	}

	Node special(Type type) {
		return switch (this.dice.below(6)) {
			case 0 ->
				Node.of(BOOLEAN, this.dice.of("§", "(not §)", "(§ is true)", "(§ is not false)"), column(BOOLEAN));
			case 1 -> Node.of(BOOLEAN, "(§ = §)", member(),
					this.values.spell(TEXT, this.dice.of("5", "true", "1.10", "10", "Müller", "9")));
			case 2 ->
				Node.of(BOOLEAN, "(cast(§ ->> 'n' as numeric(10,2)) " + comparison() + " §)", column(JSON), number(0));
			case 3 -> Node.of(BOOLEAN, "(§ = §)", column(JSON), this.values.any(JSON));
			case 4 -> Node.of(BOOLEAN, "(§ " + comparison() + " '" + this.dice.of("10", "0.10", "19.99") + "')",
					typed(DECIMAL, 1));
			default -> Node.of(BOOLEAN, "((§, a.id) " + comparison() + " (§, 3))", column(type), this.values.any(type));
		};
	}

	/**
	 * Return an aggregate.
	 * @param suffix what follows the call, such as a window
	 */
	Node aggregate(String suffix) {
		Type type = type();
		boolean plain = suffix.isEmpty();
		return switch (this.dice.below(8)) {
			case 0, 1, 2 -> Node.of(DECIMAL, "sum(§)" + suffix, typed(DECIMAL, 1));
			case 3 -> average(typed(this.dice.oneIn(4) ? INTEGER : DECIMAL, 1), suffix);
			case 4 -> Node.of(INTEGER, (plain ? "count(distinct §)" : "count(§)") + suffix, typed(type, 1));
			case 5 -> plain
					? Node.of(DECIMAL,
							this.dice.of("sum(distinct §)", "(sum(§) / count(*))", "round(sum(§) * 0.19, 2)",
									"coalesce(sum(§), 0)"),
							column(DECIMAL))
					: Node.of(INTEGER, "sum(§)" + suffix, column(INTEGER));
			default -> type.hasExtremes()
					? Node.of(type, this.dice.of("min(§)", "max(§)") + suffix, typed(type, 1)).with(Trait.PICKS)
					: Node.of(INTEGER, "count(*)" + suffix);
		};
	}

	Node average(Node number, String suffix) {
		return Node.of(DECIMAL, "avg(§)" + suffix, number);
	}

}
