package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * An expression. Operators and the names of functions are in upper case.
 */
public sealed interface Expression permits Expression.Literal, Expression.Parameter, Expression.Name, Expression.Unary,
		Expression.Binary, Expression.Like, Expression.Between, Expression.In, Expression.Call, Expression.Cast,
		Expression.Case, Expression.Group, Expression.Subquery, Expression.Unread, DialectExpression {

	/**
	 * Return where the expression stands.
	 * @return the place
	 */
	Place place();

	/**
	 * Return this expression without the parentheses around it.
	 * @return the expression inside them, or this one
	 */
	default Expression bare() {
		return (this instanceof Group group && group.items().size() == 1) ? group.items().get(0).bare() : this;
	}

	/**
	 * Return whether this is one of {@code + - * / %}, or a minus sign.
	 */
	default boolean isArithmetic() {
		return this instanceof Unary sign && sign.operator().equals("-");
	}

	/**
	 * Return the type of a cast, or {@code null} for another expression. It may be
	 * {@code CAST(a AS int)}, or the {@code pg_cast(a, 'int')} that stands for
	 * {@code a::int}.
	 */
	default @Nullable String castType() {
		if (this instanceof Cast cast) {
			return cast.type().text();
		}
		return (this instanceof Call call && call.name().equals("PG_CAST") && call.arguments().size() == 2
				&& call.arguments().get(1) instanceof Literal type) ? type.value() : null;
	}

	/**
	 * Return this expression and all in it, except those in queries, windows and foreign
	 * spellings.
	 */
	default List<Expression> walk() {
		List<Expression> all = new ArrayList<>(List.of(this));
		for (int i = 0; i < all.size(); i++) {
			all.addAll(operands(all.get(i)));
		}
		return all;
	}

	/**
	 * Return the tests that AND or OR connects, in their order; otherwise this
	 * expression.
	 */
	default List<Expression> connectedBy(String operator) {
		List<Expression> tests = new ArrayList<>();
		Deque<Expression> open = new ArrayDeque<>(List.of(this));
		while (!open.isEmpty()) {
			Expression next = open.pop();
			if (next.bare() instanceof Binary both && both.operator.equals(operator)) {
				open.push(both.right);
				open.push(both.left);
			}
			else {
				tests.add(next);
			}
		}
		return tests;
	}

	/**
	 * Return the expressions directly below one.
	 */
	static List<Expression> operands(Expression expression) {
		if (expression instanceof Unary unary) {
			return List.of(unary.operand);
		}
		if (expression instanceof Binary binary) {
			return List.of(binary.left, binary.right);
		}
		if (expression instanceof Like like) {
			return Stream.concat(Stream.of(like.value, like.pattern), Stream.ofNullable(like.escape)).toList();
		}
		if (expression instanceof Between between) {
			return List.of(between.value, between.low, between.high);
		}
		if (expression instanceof In in) {
			return Stream.concat(Stream.of(in.value), in.items.stream()).toList();
		}
		if (expression instanceof Case choice) {
			return Stream
				.concat(Stream.ofNullable(choice.subject),
						Stream.concat(choice.conditions.stream(), choice.results.stream()))
				.toList();
		}
		return (expression instanceof Call call) ? call.arguments : (expression instanceof Cast cast)
				? List.of(cast.operand) : (expression instanceof Group group) ? group.items : List.of();
	}

	/**
	 * Return whether it may read a column of some name.
	 */
	default boolean uses(String column) {
		return walk().stream()
			.anyMatch((part) -> part instanceof Name name && name.name.equalsIgnoreCase(column)
					|| part instanceof Unread && SqlTokens.all(part.place().text())
						.stream()
						.anyMatch((token) -> token.name().equalsIgnoreCase(column)));
	}

	/**
	 * A number, a text, bytes or NULL.
	 */
	record Literal(Place place, Kind kind, String value) implements Expression {

		/**
		 * The kinds of literals.
		 */
		public enum Kind {

			NUMBER, TEXT, BYTES, NULL

		}

	}

	/**
	 * A parameter with its number, from 1.
	 */
	record Parameter(Place place, int number) implements Expression {
	}

	/**
	 * A column, or a word such as TRUE or CURRENT_DATE.
	 */
	record Name(Place place, @Nullable String qualifier, String name) implements Expression {

		/**
		 * Return whether this is a whole row, as in {@code count(t.*)}.
		 */
		public boolean isStar() {
			return this.name.equals("*") && this.place.text().endsWith("*");
		}

		/**
		 * Return whether this is a word without quotes.
		 * @param word the word, in any case
		 * @return whether it is
		 */
		public boolean isWord(String word) {
			return this.place.end() - this.place.start() == word.length() && this.name.equalsIgnoreCase(word);
		}

	}

	/**
	 * A sign, NOT, a test for NULL, a collation, or IN with the name of a table.
	 */
	record Unary(Place place, String operator, Expression operand) implements Expression {

		/**
		 * Return the name behind COLLATE, without quotes.
		 */
		public String collation() {
			List<SqlToken> words = SqlTokens
				.all(this.place.sql().substring(this.operand.place().end(), this.place.end()));
			return words.get(words.size() - 1).name();
		}

	}

	/**
	 * Operators with several spellings have one: {@code =}, {@code <>}, {@code IS} and
	 * {@code IS NOT}.
	 */
	record Binary(Place place, Expression left, String operator, Expression right) implements Expression {

		private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

		@Override
		public boolean isArithmetic() {
			return this.operator.length() == 1 && "+-*/%".contains(this.operator);
		}

		/**
		 * Return whether the operator compares its operands, as {@code IS} does too.
		 */
		public boolean isComparison() {
			return COMPARISONS.contains(this.operator) || this.operator.startsWith("IS");
		}

	}

	/**
	 * LIKE, ILIKE, GLOB, MATCH or REGEXP.
	 */
	record Like(Place place, Expression value, boolean negated, String operator, Expression pattern,
			@Nullable Expression escape) implements Expression {
	}

	/**
	 * BETWEEN.
	 */
	record Between(Place place, Expression value, boolean negated, Expression low,
			Expression high) implements Expression {
	}

	/**
	 * Has either items or a query.
	 */
	record In(Place place, Expression value, boolean negated, List<Expression> items,
			@Nullable Query query) implements Expression {
	}

	/**
	 * A call of a function. The end of its arguments is before FILTER and OVER.
	 */
	record Call(Place place, String name, boolean distinct, List<Expression> arguments, List<Expression> order,
			int argumentsEnd, @Nullable Expression filter, @Nullable Window window) implements Expression {
	}

	/**
	 * A cast, with its type as it is written.
	 */
	record Cast(Place place, Expression operand, Place type) implements Expression {
	}

	/**
	 * The last result is that of ELSE if there are more results than conditions.
	 */
	record Case(Place place, @Nullable Expression subject, List<Expression> conditions,
			List<Expression> results) implements Expression {
	}

	/**
	 * Parentheses around one expression or a row.
	 */
	record Group(Place place, List<Expression> items) implements Expression {
	}

	/**
	 * A query as a value, or after EXISTS.
	 */
	record Subquery(Place place, boolean exists, Query query) implements Expression {
	}

	/**
	 * An expression in a definition for which the parser has no tree.
	 */
	record Unread(Place place) implements Expression {
	}

	/**
	 * The definition of a window. A frame with an offset calculates with its order.
	 */
	record Window(List<Expression> partition, List<Expression> order, List<Expression> rangeOffsets) {
	}

}
