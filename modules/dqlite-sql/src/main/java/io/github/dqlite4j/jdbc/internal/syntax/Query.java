package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * A query: one or more parts that UNION or its like connect.
 *
 * @param place the text
 * @param with the tables of WITH
 * @param parts the parts
 * @param operators what connects the parts, such as {@code UNION ALL}
 * @param order the expressions of ORDER BY
 * @param limit the expressions of LIMIT and OFFSET
 * @param locking its FOR UPDATE and the like
 */
public record Query(Place place, List<CommonTable> with, List<Part> parts, List<String> operators,
		List<Expression> order, List<Expression> limit, Locking locking) implements Statement {

	/**
	 * Return whether an operator other than UNION ALL connects parts.
	 */
	public boolean comparesRows() {
		return !this.operators.stream().allMatch("UNION ALL"::equals);
	}

	/**
	 * Return whether it has SKIP LOCKED without a LIMIT, and so leaves no row to others.
	 */
	public boolean claimsAllRows() {
		return this.limit.isEmpty()
				&& this.locking.clauses().stream().anyMatch((clause) -> clause.policy().equals("SKIP LOCKED"));
	}

	/**
	 * Return whether it compares rows, or has DISTINCT.
	 */
	public boolean removesDuplicates() {
		return comparesRows()
				|| this.parts.stream().anyMatch((part) -> part instanceof Select select && select.distinct());
	}

	/**
	 * Return whether an expression of {@link #limit()} is the offset. That comes first in
	 * {@code LIMIT 20, 10}.
	 */
	public boolean isOffset(Expression term) {
		return isOffset(this.limit, term);
	}

	/**
	 * Return whether a term is the offset among those of a LIMIT.
	 */
	public static boolean isOffset(List<Expression> limit, Expression term) {
		if (limit.size() < 2) {
			return false;
		}
		Place between = term.place().part(limit.get(0).place().end(), limit.get(1).place().start());
		return term == limit.get(new SqlTokens(between.text()).is(',') ? 0 : 1);
	}

	/**
	 * Return the words behind a term of ORDER BY, with a blank before them.
	 */
	public static String direction(Expression term) {
		String rest = term.place().sql().substring(term.place().end());
		SqlTokens tokens = new SqlTokens(rest);
		StringBuilder words = new StringBuilder();
		while (tokens.isAny(Set.of("ASC", "DESC", "NULLS", "FIRST", "LAST"))) {
			words.append(' ').append(tokens.takeName().toUpperCase(Locale.ROOT));
		}
		return words.toString();
	}

	/**
	 * Return the words that sort NULL above all values, to follow the direction of a
	 * term; none if it has its own.
	 */
	public static String nullsHighest(Expression term) {
		String direction = direction(term);
		return direction.contains("NULLS") ? "" : direction.contains("DESC") ? " NULLS FIRST" : " NULLS LAST";
	}

	/**
	 * Return the empty place behind a term of ORDER BY and its ASC or DESC.
	 */
	public static Place behindDirection(Expression term) {
		String sql = term.place().sql();
		SqlTokens tokens = new SqlTokens(sql.substring(term.place().end()));
		int end = term.place().end() + (tokens.skipAny(Set.of("ASC", "DESC")) ? tokens.previousEnd() : 0);
		return new Place(sql, end, end);
	}

	/**
	 * Return the result column that a term such as {@code 2} names, from 0, or -1.
	 */
	public static int position(Expression term) {
		return (term instanceof Expression.Literal literal && literal.kind() == Expression.Literal.Kind.NUMBER
				&& literal.value().matches("\\d{1,4}")) ? Integer.parseInt(literal.value()) - 1 : -1;
	}

	/**
	 * A SELECT or VALUES.
	 */
	public sealed interface Part {

	}

	/**
	 * A SELECT without ORDER BY and LIMIT.
	 */
	public record Select(boolean distinct, List<Item> items, From from, Place behindFrom, @Nullable Expression where,
			List<Expression> groups, @Nullable Expression having, List<Expression.Window> windows) implements Part {

		/**
		 * Return the result column that a term names by its alias or position, or the
		 * term.
		 */
		public Expression meant(Expression term) {
			for (int i = 0; i < this.items.size(); i++) {
				Item item = this.items.get(i);
				boolean named = term instanceof Expression.Name name && name.qualifier() == null
						&& name.name().equalsIgnoreCase(item.name());
				if (item.expression() != null && (named || term.place().text().equals(Integer.toString(i + 1)))) {
					return item.expression();
				}
			}
			return term;
		}

		/**
		 * Like {@link #meant}, and also for the label of a calculated column. In
		 * {@code SELECT made::date … ORDER BY made}, that is the date.
		 */
		public Expression meantOrLabelled(Expression term) {
			if (meant(term) != term || !(term instanceof Expression.Name name) || name.qualifier() != null) {
				return meant(term);
			}
			List<Expression> labelled = this.items.stream()
				.filter((item) -> item.name() == null)
				.flatMap((item) -> Stream.ofNullable(item.expression()))
				.filter((expression) -> ColumnLabels.of(expression).equalsIgnoreCase(name.name()))
				.toList();
			return (labelled.size() == 1 && !(labelled.get(0).bare() instanceof Expression.Name)) ? labelled.get(0)
					: term;
		}

	}

	/**
	 * The rows of VALUES.
	 */
	public record Values(List<Expression.Group> rows) implements Part {
	}

	/**
	 * A table of WITH, with the names that it gives its columns, and whether its WITH
	 * says RECURSIVE.
	 */
	public record CommonTable(String name, List<String> columns, Query query, boolean recursive) {

		/**
		 * Return whether a FROM of its query names it.
		 */
		public boolean readsItself() {
			return this.query.parts()
				.stream()
				.anyMatch((part) -> part instanceof Select select && select.from()
					.tables()
					.anyMatch((source) -> source.schema() == null && source.name().equalsIgnoreCase(this.name)));
		}

	}

	/**
	 * A result column. Without an expression it is a star, and the name is its table.
	 */
	public record Item(Place place, @Nullable Expression expression, @Nullable String name) {
	}

	/**
	 * The joined tables and the conditions of their joins.
	 */
	public record From(List<Source> sources, List<Expression> conditions) {

		public static final From NONE = new From(List.of(), List.of());

		/**
		 * Return the sources, with those inside parentheses in place of the parentheses.
		 */
		public Stream<Source> tables() {
			return this.sources.stream()
				.flatMap((source) -> (source.nested() != null) ? source.nested().tables() : Stream.of(source));
		}

	}

	/**
	 * A table, a function with arguments, a query, or joins in parentheses. The place has
	 * no alias.
	 */
	public record Source(Place place, @Nullable String schema, String name, @Nullable String alias,
			@Nullable List<Expression> arguments, @Nullable Query query, @Nullable From nested, Join join) {

		/**
		 * Return the name by which expressions refer to it.
		 */
		public String aliasOrName() {
			return (this.alias != null) ? this.alias : this.name;
		}

		Source joined(Join how) {
			return new Source(this.place, this.schema, this.name, this.alias, this.arguments, this.query, this.nested,
					how);
		}

	}

	/**
	 * How a source is joined to those before it.
	 *
	 * @param words JOIN and the words before it, in upper case; none for a comma and for
	 * the first source
	 * @param using the columns of USING
	 */
	public record Join(Set<String> words, List<String> using) {

		public static final Join NONE = new Join(Set.of(), List.of());

		/**
		 * Return whether rows of this source stay that have no partner.
		 */
		public boolean keepsRight() {
			return this.words.contains("RIGHT") || this.words.contains("FULL");
		}

	}

}
