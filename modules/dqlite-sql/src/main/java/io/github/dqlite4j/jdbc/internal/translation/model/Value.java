package io.github.dqlite4j.jdbc.internal.translation.model;

import io.github.dqlite4j.jdbc.internal.functions.Interval;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import org.jspecify.annotations.Nullable;

/**
 * A translated expression.
 *
 * @param sql its SQL, which can stand where the expression stood
 * @param type its type
 * @param form how the engine holds its values
 * @param soft whether no column, parameter or cast has declared it a decimal. For a
 * double, whether it is calculated from integers, so that the engine may hold it as one
 * @param column the column, if it is just that
 * @param known the parameter or literal, if it is just that
 * @param inner the argument of {@code lower} and {@code upper}, or a part of JSON in its
 * other form
 * @param indexed what an index on this expression holds
 * @param interval its parts, if it is an interval
 * @param labels its order, if it is of a named enum
 * @param origin what it was translated from
 * @param isClock whether it is just the current instant, as {@code now()} gives it
 */
public record Value(String sql, SqlType type, Form form, boolean soft, Table.@Nullable Column column,
		@Nullable Known known, @Nullable Value inner, @Nullable IndexKey indexed, @Nullable Interval interval,
		@Nullable EnumOrder labels, Origin origin, boolean isClock) {

	public static Value of(String sql, Kind kind) {
		return of(sql, SqlType.of(kind), Form.STORED);
	}

	public static Value of(String sql, SqlType type, Form form) {
		return new Value(sql, type, form, false, null, null, null, null, null, null, Origin.NONE, false);
	}

	public static Value ofInt(String sql) {
		return of(sql, SqlType.INTEGER, Form.STORED);
	}

	public static Value untyped(String sql) {
		return of(sql, SqlType.UNKNOWN, Form.UNTYPED);
	}

	public static Value of(Table.Column column) {
		boolean digits = column.type().kind() == Kind.DECIMAL && column.type().keepsText();
		boolean untyped = column.type().kind() == Kind.UNKNOWN;
		return new Value("", column.type(), digits ? Form.DIGITS : untyped ? Form.UNTYPED : Form.STORED, false, column,
				null, null, null, null,
				(column.enumName() != null && !column.labels().isEmpty()) ? new EnumOrder(column) : null, Origin.NONE,
				false);
	}

	public static Value of(String sql, Interval interval) {
		return new Value(sql, SqlType.UNKNOWN, Form.STORED, false, null, null, null, null, interval, null, Origin.NONE,
				false);
	}

	/**
	 * Return the current instant.
	 * @param sql how the back end spells it
	 */
	public static Value clock(String sql) {
		return new Value(sql, SqlType.of(Kind.INSTANT), Form.STORED, false, null, null, null, null, null, null,
				Origin.NONE, true);
	}

	public Kind kind() {
		return this.type.kind();
	}

	public boolean is(Kind kind) {
		return kind() == kind;
	}

	public boolean is(Form other) {
		return this.form == other;
	}

	public boolean isNumber() {
		return is(Kind.DECIMAL) || is(Kind.INTEGER) || is(Kind.DOUBLE);
	}

	/**
	 * Return whether only PostgreSQL's signatures make this more than an integer, as for
	 * {@code floor(qty)} and {@code sign(price)}. A division keeps its fraction, but it
	 * is still taken where an integer is needed, and leaves a declared decimal exact.
	 */
	public boolean isWidenedInteger() {
		return this.soft && (is(Kind.DOUBLE) || is(Kind.DECIMAL) && is(Form.STORED) && this.type.scale() == 0);
	}

	/**
	 * Return whether this makes a double of a decimal beside it.
	 */
	public boolean isDeclaredDouble() {
		return is(Kind.DOUBLE) && !this.soft;
	}

	public boolean isWide() {
		return is(Form.DIGITS) && this.type.isWide();
	}

	public boolean isBigint() {
		return is(Kind.INTEGER) && this.type.size() == Long.SIZE;
	}

	/**
	 * Return whether this is an integer that has at most 32 bits in PostgreSQL.
	 */
	public boolean isInt() {
		return is(Kind.INTEGER) && this.type.size() > 0 && this.type.size() <= Integer.SIZE;
	}

	public boolean isIndexedColumn() {
		return this.column != null && this.column.use() != Table.Use.NONE;
	}

	/**
	 * Return the same value under another text.
	 */
	public Value withSql(String text) {
		return new Value(text, this.type, this.form, this.soft, this.column, this.known, this.inner, this.indexed,
				this.interval, this.labels, this.origin, staysClock(text));
	}

	/**
	 * Return a value of the same type that is calculated from this one.
	 */
	public Value derived(String text) {
		Form kept = switch (this.form) {
			case DIGITS, SPELLED, UNTYPED -> this.form;
			case NOW -> Form.SPELLED;
			default -> (this.known != null && is(Kind.INSTANT)) ? Form.SPELLED : Form.STORED;
		};
		return new Value(text, is(Kind.MOMENT) ? SqlType.of(Kind.TIMESTAMP) : this.type, kept, this.soft, null, null,
				null, null, null, null, this.origin, staysClock(text));
	}

	private boolean staysClock(String text) {
		return this.isClock && text.equals(this.sql);
	}

	/**
	 * Return an expression that picks this value or another one of its type.
	 */
	public Value picked(String text) {
		return derived(text).sortedBy(this.labels);
	}

	public Value from(Origin source) {
		return new Value(this.sql, this.type, this.form, this.soft, this.column, this.known, this.inner, this.indexed,
				this.interval, this.labels, source, this.isClock);
	}

	public Value sortedBy(@Nullable EnumOrder order) {
		return new Value(this.sql, this.type, this.form, this.soft, this.column, this.known, this.inner, this.indexed,
				this.interval, order, this.origin, this.isClock);
	}

	/**
	 * Return this value as an outer query sees it.
	 */
	public Value fromOutside() {
		return ((this.column != null) ? indexedAs(null) : picked("")).from(Origin.NONE);
	}

	/**
	 * Return this value where NULL may take its place, as in an outer join.
	 */
	public Value optional() {
		return (this.column == null) ? this
				: new Value(this.sql, this.type, this.form, this.soft, this.column.optional(), this.known, this.inner,
						this.indexed, this.interval, this.labels, this.origin, this.isClock);
	}

	public Value withType(Kind kind) {
		return new Value(this.sql, SqlType.of(kind), Form.STORED, false, this.column, null, null, null, null, null,
				this.origin, this.isClock);
	}

	public Value softIf(boolean isSoft) {
		return new Value(this.sql, this.type, this.form, isSoft, this.column, this.known, this.inner, this.indexed,
				this.interval, this.labels, this.origin, this.isClock);
	}

	/**
	 * Return the text if this is a literal that is one.
	 */
	public @Nullable String text() {
		return (this.known != null && this.known.literal() instanceof String text) ? text : null;
	}

	/**
	 * Return an interval with the number that takes its place where its times are
	 * numbers.
	 */
	public Value orNumber(String number, Form held) {
		return new Value(this.sql, this.type, held, false, null, null, untyped(number), null, this.interval, null,
				this.origin, this.isClock);
	}

	public Value knownAs(Known source) {
		return new Value(this.sql, this.type, this.form, this.soft, null, source, null, null, null, null, this.origin,
				this.isClock);
	}

	public Value around(Value argument) {
		return new Value(this.sql, this.type, this.form, this.soft, null, null, argument, null, null, null, this.origin,
				this.isClock);
	}

	public Value indexedAs(@Nullable IndexKey key) {
		return new Value(this.sql, this.type, this.form, this.soft, this.column, this.known, this.inner, key,
				this.interval, this.labels, this.origin, this.isClock);
	}

	/**
	 * How the engine holds values.
	 */
	public enum Form {

		/** As a column of their type does. */
		STORED,

		/** Decimals as text, with all their digits. */
		DIGITS,

		/** Times that no zone is applied to. */
		SPELLED,

		/** {@code CURRENT_TIMESTAMP}, which is in UTC and has whole seconds. */
		NOW,

		/**
		 * In no known way, although PostgreSQL would know a type. What only SQLite has,
		 * such as a column of {@code json_each}, is {@link #STORED}.
		 */
		UNTYPED,

		LOWER, UPPER,

		/** An aggregate of differences of times, which is a number if they are epochs. */
		DIFFERENCES,

		/** {@code ROW(a, b)}, which can only be selected. Its inner value is its text. */
		ROW,

		/** The result of {@code ->>}, which may be a number. */
		JSON_PART

	}

	/**
	 * A value that the driver has in hand.
	 *
	 * @param parameter the number of the parameter, or 0
	 * @param literal otherwise the value, like that of a parameter
	 */
	public record Known(int parameter, @Nullable Object literal) {
	}

}
