package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * An expression that only other databases parse.
 */
public sealed interface DialectExpression extends Expression, Spelling {

	/**
	 * Return the name that PostgreSQL gives a result column, or an empty text.
	 */
	static String label(Expression expression) {
		Expression bare = expression.bare();
		if (bare instanceof Expression.Call call) {
			return call.name().toLowerCase(Locale.ROOT);
		}
		return (bare instanceof Name name) ? ColumnLabels.ofName(name.name(), name.place())
				: (bare instanceof DialectExpression foreign) ? foreign.label() : "";
	}

	/**
	 * Return the name of a result column with this expression, or an empty text.
	 */
	default String label() {
		return "";
	}

	/**
	 * {@code a::type}, or a literal behind the name of its type.
	 */
	record Typed(Place place, Expression operand, TypeName type) implements DialectExpression {

		@Override
		public String label() {
			return DialectExpression.label(this.operand);
		}

	}

	/**
	 * {@code percentile_cont(fraction) WITHIN GROUP (ORDER BY value)}, without its
	 * FILTER.
	 */
	record Percentile(Place place, Expression fraction, Expression value,
			boolean descending) implements DialectExpression {
	}

	/**
	 * {@code AT TIME ZONE}.
	 */
	record InZone(Place place, Expression time, Expression zone) implements DialectExpression {

		@Override
		public String label() {
			return "timezone";
		}

	}

	/**
	 * SIMILAR, or {@code ~} and {@code ~~} with or without {@code *}.
	 */
	record Match(Place place, Expression value, boolean negated, String operator,
			Expression pattern) implements DialectExpression {
	}

	/**
	 * A path, or a test for keys, containment or overlap.
	 */
	record JsonOperation(Place place, Expression left, String operator, Expression right) implements DialectExpression {
	}

	/**
	 * ANY or ALL behind an operator. It has either a query or an array.
	 */
	record Quantified(Place place, Expression value, String operator, boolean all, @Nullable Query query,
			@Nullable Array array) implements DialectExpression {
	}

	/**
	 * {@code = ANY}, or its negation {@code <> ALL}, of a parameter, a column or another
	 * array whose items are not written out.
	 */
	record Membership(Place place, Expression value, boolean negated, Expression array) implements DialectExpression {
	}

	/**
	 * {@code ARRAY[…]} as a value.
	 */
	record Constructed(Place place, Array array) implements DialectExpression {

		@Override
		public String label() {
			return "array";
		}

	}

	/**
	 * {@code ARRAY(SELECT …)}.
	 */
	record Collected(Place place, Query query) implements DialectExpression {

		@Override
		public String label() {
			return "array";
		}

	}

	/**
	 * An array that is only written to pick one of its items. The scanner takes the
	 * subscript for a name, so it is a text.
	 */
	record Element(Place place, Array array, String subscript) implements DialectExpression {

		@Override
		public String label() {
			return "array";
		}

	}

	/**
	 * An item of an array, or a part of JSON. The scanner takes the subscript for a name,
	 * so it is a text.
	 */
	record Subscript(Place place, Expression value, String subscript) implements DialectExpression {

		@Override
		public String label() {
			return DialectExpression.label(this.value);
		}

	}

	/**
	 * INTERVAL with a text, or with an amount and its unit.
	 */
	record Interval(Place place, boolean negative, SqlToken amount,
			@Nullable String unit) implements DialectExpression {
	}

	/**
	 * {@code make_interval} with named arguments.
	 */
	record IntervalOfParts(Place place, List<String> units, List<Expression> amounts) implements DialectExpression {

		@Override
		public String label() {
			return "make_interval";
		}

	}

	/**
	 * NEXT VALUE FOR or CURRENT VALUE FOR. The label is {@code nextval} or
	 * {@code currval}.
	 */
	record SequenceValue(Place place, String label, SqlToken sequence) implements DialectExpression {
	}

	/**
	 * MySQL's {@code VALUES(column)} for a value of the new row.
	 */
	record NewValue(Place place, String column) implements DialectExpression {
	}

	/**
	 * A call of a function with a schema.
	 */
	record Qualified(Place place, Expression call) implements DialectExpression {
	}

	/**
	 * A text behind the name of its character set.
	 */
	record Introduced(Place place, Expression text) implements DialectExpression {
	}

	/**
	 * A literal that continues on other lines.
	 */
	record Continued(Place place, String value) implements DialectExpression {
	}

	/**
	 * {@code extract(field FROM source)}.
	 */
	record Extract(Place place, String field, Expression source) implements DialectExpression {

		@Override
		public String label() {
			return "extract";
		}

	}

	/**
	 * A call whose first argument is a unit of time without quotes.
	 */
	record CallWithUnit(Place place, Place unit) implements DialectExpression {
	}

	/**
	 * {@code position(part IN text)}.
	 */
	record Position(Place place, Expression part, Expression text) implements DialectExpression {

		@Override
		public String label() {
			return "position";
		}

	}

	/**
	 * {@code trim} with words. The label is {@code ltrim}, {@code rtrim} or
	 * {@code btrim}.
	 */
	record Trim(Place place, String label, @Nullable Expression characters,
			Expression text) implements DialectExpression {
	}

	/**
	 * {@code substring} with FROM or FOR.
	 */
	record Substring(Place place, Expression text, @Nullable Expression start,
			@Nullable Expression length) implements DialectExpression {

		@Override
		public String label() {
			return "substring";
		}

	}

	/**
	 * An array whose items are written out: as expressions, or in one text such as
	 * {@code '{a,b}'}. The casts are in the order in which they apply.
	 */
	record Array(List<Expression> items, List<String> texts, List<TypeName> casts) {

		/**
		 * Return whether it has no items.
		 */
		public boolean isEmpty() {
			return this.items.isEmpty() && this.texts.isEmpty();
		}

	}

	/**
	 * {@code a # b}.
	 */
	record BitXor(Place place, Expression left, Expression right) implements DialectExpression {
	}

	/**
	 * BETWEEN SYMMETRIC.
	 */
	record Symmetric(Place place, Between test) implements DialectExpression {
	}

	/**
	 * {@code overlay(text PLACING part FROM start FOR length)}.
	 */
	record Overlay(Place place, Expression text, Expression part, Expression start,
			@Nullable Expression length) implements DialectExpression {

		@Override
		public String label() {
			return "overlay";
		}

	}

	/**
	 * {@code (start, end) OVERLAPS (start, end)}.
	 */
	record Overlaps(Place place, List<Expression> first, List<Expression> second) implements DialectExpression {
	}

	/**
	 * {@code > ALL} or another comparison with an array whose items are not written out.
	 */
	record ComparedItems(Place place, Expression value, String operator, boolean all,
			Expression array) implements DialectExpression {
	}

	/**
	 * {@code generate_series} in an expression.
	 */
	record Series(Place place, List<Expression> arguments) implements DialectExpression {

		/**
		 * The function that it is respelled as, whose argument is a query of the series.
		 */
		public static final String RESPELLED = "PG_SERIES";

		@Override
		public String label() {
			return "generate_series";
		}

	}

	/**
	 * {@code a ^ b}.
	 */
	record Power(Place place, Expression base, Expression exponent) implements DialectExpression {

		@Override
		public String label() {
			return "?column?";
		}

	}

}
