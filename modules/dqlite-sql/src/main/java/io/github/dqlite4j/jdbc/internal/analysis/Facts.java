package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;

/**
 * What is known of an expression.
 *
 * @param operand its type, and whether it is a literal or parameter
 * @param column the stored column, if it is just that
 * @param collation the name from its COLLATE or that of its column, or {@code null}. The
 * alphabetical order of a column does not count, because it leaves equality as it is
 * @param traits what it contains
 * @param orders what gives it its order, if it is a text
 * @param doubleText whether it may be SQLite's text of a double
 * @param otherKinds what it may {@linkplain OtherKinds also stand for}
 */
public record Facts(Operand operand, Table.@Nullable Column column, @Nullable String collation, Set<Trait> traits,
		Set<OrderSource> orders, DoubleText doubleText, Set<SqlType.Kind> otherKinds) {

	static final Facts UNKNOWN = of(SqlType.UNKNOWN);

	/**
	 * Return the facts of a value of which only the type is known.
	 */
	public static Facts of(SqlType type) {
		return of(Operand.of(type));
	}

	static Facts of(Operand operand) {
		return new Facts(operand, null, null, Set.of(), Set.of(), DoubleText.of(operand, null), OtherKinds.of(operand));
	}

	static Facts of(Table table, Table.Column column) {
		Operand operand = Operand.of(column.type());
		String collation = table.collation(column);
		return new Facts(operand, column, CollationNames.isAlphabetical(collation) ? null : collation, Set.of(),
				OrderSource.ofColumn(column, collation), DoubleText.of(operand, column), OtherKinds.of(operand));
	}

	/**
	 * Return its type.
	 */
	public SqlType type() {
		return this.operand.type();
	}

	/**
	 * Return whether the expression or one of its operands has a trait.
	 */
	public boolean has(Trait trait) {
		return this.traits.contains(trait);
	}

	Facts with(Trait trait) {
		return with(Set.of(trait));
	}

	Facts with(Set<Trait> more) {
		if (more.isEmpty() || this.traits.containsAll(more)) {
			return this;
		}
		Set<Trait> all = EnumSet.copyOf(more);
		all.addAll(this.traits);
		return new Facts(this.operand, this.column, this.collation, all, this.orders, this.doubleText, this.otherKinds);
	}

	Facts with(DoubleText text) {
		return (text == this.doubleText) ? this
				: new Facts(this.operand, this.column, this.collation, this.traits, this.orders, text, this.otherKinds);
	}

	/**
	 * Return a column that may also get values from elsewhere, as in a recursive query.
	 */
	Facts withAnyValues() {
		return with(DoubleText.POSSIBLE);
	}

	/**
	 * Return a column whose JSON is written again, as it is to find duplicates.
	 */
	Facts respelled() {
		return (type().kind() == SqlType.Kind.JSON && this.doubleText != DoubleText.NEVER) ? with(DoubleText.POSSIBLE)
				: this;
	}

	Facts orAs(Set<SqlType.Kind> kinds) {
		return kinds.isEmpty() ? this : new Facts(this.operand, this.column, this.collation, this.traits, this.orders,
				this.doubleText, kinds);
	}

	/**
	 * Return these facts with another collation, or with none.
	 */
	public Facts collated(@Nullable String name) {
		return new Facts(this.operand, this.column, name, this.traits, this.orders, this.doubleText, this.otherKinds);
	}

	/**
	 * Add the orders of a value that this one is made of.
	 */
	Facts orderedLike(Facts source) {
		boolean text = type().kind() == SqlType.Kind.TEXT || type().kind() == SqlType.Kind.UNKNOWN
				|| type().kind() == SqlType.Kind.ARRAY;
		if (!text || this.orders.containsAll(source.orders)) {
			return this;
		}
		Set<OrderSource> all = EnumSet.copyOf(source.orders);
		all.addAll(this.orders);
		return ordered(all);
	}

	Facts ordered(Set<OrderSource> sources) {
		return new Facts(this.operand, this.column, this.collation, this.traits, sources, this.doubleText,
				this.otherKinds);
	}

	/**
	 * Add what an operand passes on: its traits, and the first explicit collation.
	 */
	Facts over(Facts operand) {
		boolean passes = this.collation == null && operand.has(Trait.COLLATE);
		return (passes ? collated(operand.collation) : this).with(operand.traits);
	}

	/**
	 * Return a result column as an outer query sees it: a value that is calculated
	 * already.
	 */
	Facts fromOutside() {
		return new Facts(Operand.of(type()), this.column, this.collation, lastingTraits(), this.orders, this.doubleText,
				this.otherKinds);
	}

	/**
	 * Return the traits that are about the value, and not about how it is calculated.
	 */
	private Set<Trait> lastingTraits() {
		return this.traits.isEmpty() ? this.traits
				: Stream.of(Trait.JSON_TEXT, Trait.SERIES).filter(this::has).collect(Collectors.toSet());
	}

	/**
	 * Something in an expression that limits where a rule may move or repeat it.
	 */
	public enum Trait {

		/**
		 * A function such as {@code random()}, also in a subquery or in a view that it
		 * reads.
		 */
		VOLATILE,

		/**
		 * An aggregate outside of subqueries.
		 */
		AGGREGATE,

		/**
		 * A window function outside of subqueries.
		 */
		WINDOW,

		/**
		 * A subquery.
		 */
		SUBQUERY,

		/**
		 * A written COLLATE, also in a subquery or in a view that it reads.
		 */
		COLLATE,

		/**
		 * JSON as a text, which has other blanks and another order of keys than in
		 * PostgreSQL.
		 */
		JSON_TEXT,

		/**
		 * An instant of a {@link ZonedSeries}. Its text is in the zone of the JVM: in
		 * UTC, midnight in Berlin would show as the day before.
		 */
		SERIES,

		/**
		 * The alias of a result column, also in a subquery.
		 */
		ALIAS

	}

}
