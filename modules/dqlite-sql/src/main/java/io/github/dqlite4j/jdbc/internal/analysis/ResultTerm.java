package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import org.jspecify.annotations.Nullable;

/**
 * What a result column or a key calculates: an expression, or a column of a star.
 *
 * @param expression the expression, or {@code null} for a column of a star
 * @param column that column
 */
record ResultTerm(@Nullable Expression expression, Binding.@Nullable Column column) {

	static ResultTerm of(Expression expression) {
		return new ResultTerm(expression, null);
	}

	/**
	 * Return the result columns of a SELECT; none unless all are known.
	 */
	static List<ResultTerm> of(Query.Select select, Namespace names) {
		List<ResultTerm> terms = new ArrayList<>();
		for (Query.Item item : select.items()) {
			if (item.expression() != null) {
				terms.add(of(item.expression()));
				continue;
			}
			JoinedTables.Star star = names.star(item.name());
			if (!star.complete()) {
				return List.of();
			}
			star.columns().forEach((column) -> terms.add(new ResultTerm(null, column)));
		}
		return terms;
	}

	Facts facts(Analysis analysis) {
		return (this.expression != null) ? analysis.of(this.expression) : Objects.requireNonNull(this.column).facts();
	}

	/**
	 * Return the column of a table in FROM, if it is just that.
	 */
	Binding.@Nullable Column plainColumn(Analysis analysis) {
		return (this.expression == null) ? this.column
				: (analysis.binding(plain(analysis, this.expression)) instanceof Binding.Column bound) ? bound : null;
	}

	/**
	 * Return whether two terms calculate the same, as {@code (t.a) + 1} and {@code A+1}
	 * do.
	 */
	boolean isSame(Analysis analysis, ResultTerm other) {
		Binding.Column own = plainColumn(analysis);
		Binding.Column partner = other.plainColumn(analysis);
		if (own != null || partner != null || this.expression == null || other.expression == null) {
			return own != null && partner != null && own.isSame(partner);
		}
		Expression first = plain(analysis, this.expression);
		Expression second = plain(analysis, other.expression);
		List<Expression> left = Expression.operands(first);
		List<Expression> right = Expression.operands(second);
		if (isCast(first) && isCast(second)) {
			return analysis.of(first).type().equals(analysis.of(second).type())
					&& of(left.get(0)).isSame(analysis, of(right.get(0)));
		}
		boolean same = first.getClass() == second.getClass() && left.size() == right.size()
				&& (symbol(first).equals(symbol(second))
						// Hibernate binds a parameter of HQL once for each use
						|| first instanceof Expression.Parameter && GeneratedSql.isRunning());
		for (int i = left.size() - 1; same && i >= 0; i--) {
			boolean unit = i == 0 && symbol(first).equals("EXTRACT");
			same = unit ? symbol(left.get(i)).equalsIgnoreCase(symbol(right.get(i)))
					: of(left.get(i)).isSame(analysis, of(right.get(i)));
		}
		return same;
	}

	/**
	 * Return an expression without parentheses, and without casts that change nothing.
	 * Hibernate's dialect selects a decimal as it is, but groups and sorts by its cast.
	 */
	private static Expression plain(Analysis analysis, Expression written) {
		Expression bare = written.bare();
		String declared = bare.castType();
		if (declared == null) {
			return bare;
		}
		Expression operand = Expression.operands(bare).get(0);
		SqlType from = analysis.of(operand).type();
		SqlType to = analysis.of(bare).type();
		boolean keeps = (to.size() < 0 || to.kind() == Kind.INTEGER) && !declared.matches("(?i)char(acter)?")
				&& (from.kind() == to.kind() || to.kind() == Kind.DECIMAL && from.kind() != Kind.DOUBLE
						&& analysis.of(operand).column() != null);
		return keeps ? plain(analysis, operand) : bare;
	}

	private static boolean isCast(Expression node) {
		return node.castType() != null
				|| node instanceof Expression.Call call && call.name().equals("DATE") && call.arguments().size() == 1;
	}

	/**
	 * Return what tells a node from others of its class with the same operands.
	 */
	private static String symbol(Expression node) {
		return switch (node) {
			case Expression.Call call -> call.name().replaceFirst("^PG_|^B(?=TRIM)", "");
			case Expression.Binary binary -> binary.operator();
			case Expression.Unary unary -> unary.operator();
			default -> Expression.operands(node).isEmpty() ? Table.signature(node) : "";
		};
	}

}
