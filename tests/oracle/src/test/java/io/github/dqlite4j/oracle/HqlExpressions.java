package io.github.dqlite4j.oracle;

import java.time.ZoneId;
import java.util.List;

import static io.github.dqlite4j.oracle.Type.BOOLEAN;
import static io.github.dqlite4j.oracle.Type.DATE;
import static io.github.dqlite4j.oracle.Type.DECIMAL;
import static io.github.dqlite4j.oracle.Type.INSTANT;
import static io.github.dqlite4j.oracle.Type.INTEGER;
import static io.github.dqlite4j.oracle.Type.TEXT;
import static io.github.dqlite4j.oracle.Type.TIME;
import static io.github.dqlite4j.oracle.Type.TIMESTAMP;

/**
 * The expressions that HQL writes differently.
 */
final class HqlExpressions extends Expressions {

	HqlExpressions(Dice dice, Values values, List<Node> scope, Table other) {
		super(dice, values, scope, other);
	}

	@Override
	Node truth(int depth) {
		return Node.of(BOOLEAN, "case when § then true else false end", condition(depth));
	}

	@Override
	Node remainder(Node first, int depth) {
		return Node.of(DECIMAL, "(§ * " + this.dice.of("19 / 100", "1.19", "0.5") + ")", first);
	}

	@Override
	Node toDecimal(Node number) {
		return Node.of(DECIMAL, this.dice.of("cast(§ as BigDecimal)", "cast(§ as BigDecimal(15,3))"), number);
	}

	@Override
	Node toInteger(Node decimal) {
		return Node.of(INTEGER, this.dice.of("cast(§ as Long)", "cast(§ as Integer)"), decimal);
	}

	@Override
	Node ofTimes(int depth) {
		return switch (this.dice.below(3)) {
			case 0 -> Node.of(INTEGER, "((§ - §) by day)", typed(DATE, depth), column(DATE));
			case 1 -> Node.of(INTEGER, this.dice.of("year(§)", "month(§)", "day(§)"), typed(DATE, depth));
			default -> Node.of(INTEGER, this.dice.of("day(§)", "hour(§)", "minute(§)"),
					typed(this.dice.oneIn(2) ? TIMESTAMP : INSTANT, depth));
		};
	}

	@Override
	Node toText(int depth) {
		return Node.of(TEXT, "cast(§ as String)", typed(this.dice.oneIn(2) ? DECIMAL : type(), depth));
	}

	@Override
	Node time(Type type, int depth) {
		if (type == TIME) {
			// on PostgreSQL, Hibernate rounds this cast to seconds
			return Node.of(TIME, "cast(trunc(§, second) as LocalTime)", typed(TIMESTAMP, depth));
		}
		if (type == INSTANT && !ZoneId.systemDefault().getId().equals("UTC")) {
			// on PostgreSQL, Hibernate's result is off by the zone's offset
			return column(type);
		}
		if (type != INSTANT && this.dice.oneIn(3)) {
			return (type == DATE)
					? Node.of(DATE, "cast(§ as LocalDate)", typed(this.dice.oneIn(2) ? TIMESTAMP : INSTANT, depth))
					: Node.of(TIMESTAMP, "cast(§ as LocalDateTime)", typed(DATE, depth));
		}
		String unit = (type == DATE) ? this.dice.of("day", "month", "year")
				: this.dice.of("day", "month", "hour", "minute");
		return Node.of(type, "(§ " + this.dice.of("+ ", "- ") + this.dice.of("1 ", "2 ", "30 ") + unit + ")",
				typed(type, depth));
	}

	@Override
	Node constant(Type type) {
		return column(type);
	}

	/**
	 * Hibernate converts a parameter to the type of what it is compared with.
	 */
	@Override
	Node mixed(int depth) {
		String template = "(§ " + comparison() + " §)";
		return switch (this.dice.below(4)) {
			case 0 -> Node.of(BOOLEAN, template, typed(DECIMAL, depth), this.values.literal(INTEGER));
			case 1 -> Node.of(BOOLEAN, template, typed(INTEGER, depth), typed(DECIMAL, depth));
			case 2 -> Node.of(BOOLEAN, template, typed(DATE, depth), typed(TIMESTAMP, depth));
			default -> Node.of(BOOLEAN, template, typed(TIMESTAMP, depth), typed(INSTANT, depth));
		};
	}

	@Override
	Node special(Type type) {
		return this.dice.oneIn(2) ? Node.of(BOOLEAN, this.dice.of("(§ is true)", "(§ is not false)"), column(BOOLEAN))
				: Node.of(BOOLEAN, "((§, a.id) " + comparison() + " (§, 3))", column(type), this.values.any(type));
	}

}
