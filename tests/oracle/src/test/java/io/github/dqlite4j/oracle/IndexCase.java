package io.github.dqlite4j.oracle;

import java.util.regex.Pattern;

/**
 * A query of the table {@code t}, and the column or expression to index for it.
 *
 * @param condition its condition, or {@code null} if the index is to give its order
 * @param released whether the index is stored as releases without translation did
 */
record IndexCase(Node key, Node query, Node condition, boolean released) {

	private static final Node ID = Node.of(Type.INTEGER, "a.id").result();

	static IndexCase next(Dice dice, Values values, Expressions expressions) {
		while (true) {
			Node key = expressions.typed(expressions.type(), dice.below(2));
			boolean released = dice.oneIn(4);
			Node condition = switch (dice.below(8)) {
				case 0, 1 -> null;
				case 2 ->
					Node.of(Type.BOOLEAN, "(§ = § or § = §)", key, values.any(key.type()), key, values.any(key.type()));
				default -> expressions.condition(dice.below(2));
			};
			if (condition != null) {
				key = key(condition);
			}
			if (key != null && isIndexable(key)) {
				return new IndexCase(key,
						(condition != null) ? Node.text("select § from t a where §", ID, condition) : order(dice, key),
						condition, released);
			}
		}
	}

	private static Node key(Node condition) {
		if (condition.template().matches("\\((not )?§ (and|or) §\\)")) {
			return key(condition.children().get(0));
		}
		Node first = condition.children().stream().filter(IndexCase::isIndexable).findFirst().orElse(null);
		return (first != null && condition.template().matches("\\((lower|upper)\\(.*"))
				? Node.of(Type.TEXT, condition.template().substring(1, 6) + "(§)", first) : first;
	}

	private static boolean isIndexable(Node key) {
		return key.sql().contains("a.") && key.parameters().isEmpty() && !key.sql().contains("select ");
	}

	private static Node order(Dice dice, Node key) {
		String direction = dice.of("", " desc");
		return switch (dice.below(key.type().hasExtremes() ? 4 : 3)) {
			case 0 -> Node.text("select § from t a order by §" + direction + " limit 3", key.result(), key);
			case 1 -> Node.text("select § from t a order by §" + direction + ", a.id", ID, key);
			case 2 -> Node.text("select distinct § from t a order by 1" + direction + " limit 3", key.result());
			default -> Node.text("select § from t a", Node.of(key.type(), dice.of("min(§)", "max(§)"), key).result());
		};
	}

	String index() {
		String term = this.key.sql().replaceAll("\\ba\\.", "");
		return "create index probe on t (" + (isColumn() ? term : "(" + term + ")") + ")";
	}

	boolean isColumn() {
		return this.key.is(Node.Trait.COLUMN);
	}

	Case question() {
		return new Case(this.query, null, this.condition == null, false);
	}

	/**
	 * Return whether a plan of SQLite or PostgreSQL takes only the wanted rows from the
	 * index, or takes their order from it.
	 */
	boolean isServedBy(String plan) {
		if (plan.contains("cost=")) {
			return (this.condition != null) ? has(plan, "(using|on) probe.*\\n\\s*Index Cond")
					: plan.contains("using probe") && !has(plan, "(?<!Incremental )Sort  |Aggregate");
		}
		String index = " a USING (COVERING )?INDEX (probe|dqlite_sort_\\w+)";
		return has(plan, "SEARCH" + index + " \\(")
				|| this.condition == null && has(plan, index) && !plan.contains("B-TREE FOR ORDER BY");
	}

	static boolean has(String text, String pattern) {
		return Pattern.compile(pattern).matcher(text).find();
	}

	String describe() {
		return (this.released ? "released: " : "") + index() + "; " + this.query.describe();
	}

}
