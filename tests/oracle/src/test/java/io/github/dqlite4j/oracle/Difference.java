package io.github.dqlite4j.oracle;

/**
 * The differences from PostgreSQL that are meant, each a row of
 * {@code docs/differences.md}. {@link Verdict} excuses the first ones where they occur.
 * The generators keep away from the others.
 */
enum Difference {

	/**
	 * Of equal decimals with different scales, {@code DISTINCT}, {@code GROUP BY},
	 * {@code UNION}, {@code min} and {@code max} may return another one, and
	 * {@code ORDER BY} may put another one first.
	 */
	EQUAL_DECIMALS,

	/**
	 * An error in a part of a statement that the answer does not need may not be raised.
	 */
	ORDER_OF_EVALUATION,

	/**
	 * Integers are calculated with 64 bits, and checked when they are cast or stored.
	 */
	INTEGER_WIDTH,

	/**
	 * Types that do not fit are accepted where they have only one meaning, as in
	 * {@code active = 1}. The answer is PostgreSQL's to that meaning.
	 */
	SINGLE_MEANING,

	/**
	 * In a few places, an operand beside an enum or a JSON document is not checked before
	 * the statement runs.
	 */
	UNCHECKED_OPERANDS,

	/**
	 * The label of {@code trim(name)} is {@code trim}, as in the views that are stored.
	 */
	LABEL_OF_TRIM,

	/**
	 * A {@code Double} of more than 15 digits can differ in the last one.
	 */
	DOUBLES,

	/**
	 * An exact half of a calculated time is rounded up. PostgreSQL rounds it down before
	 * the year 2000.
	 */
	HALF_BEFORE_2000,

	/**
	 * An index can have the name of a constraint, or of another table's index, as in
	 * MySQL. {@code SET CONSTRAINTS} accepts the name of any unique key.
	 */
	INDEX_NAMES,

	/**
	 * A view does not prevent the change of a column's type, and follows it.
	 */
	TYPE_BELOW_VIEW,

	/**
	 * A time that is concatenated has its stored form.
	 */
	TIMES_AS_TEXT,

	/**
	 * Not generated: {@code numeric} without a scale, doubles, the clock, {@code ::},
	 * intervals and typed literals. {@code StoredFormTests} has {@code real},
	 * {@code char(n)} and addresses.
	 */
	OTHER_TYPES_AND_SYNTAX

}
