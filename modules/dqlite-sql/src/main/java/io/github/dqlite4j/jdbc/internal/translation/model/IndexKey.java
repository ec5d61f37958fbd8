package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import org.jspecify.annotations.Nullable;

/**
 * What an index holds for a value. An older index is calculated by the rules of SQLite,
 * so that is often not the value itself.
 *
 * @param sql the expression that the engine finds in the index
 * @param fit what it tells about the value
 * @param sorts whether ORDER BY may use it
 * @param column the column, if the key is just its {@code lower} or {@code upper}
 * @param ofJson whether it is made of a part of JSON, which has numbers in place of their
 * texts
 */
public record IndexKey(String sql, Fit fit, boolean sorts, Table.@Nullable Column column, boolean ofJson) {

	public IndexKey(String sql, Fit fit, boolean sorts) {
		this(sql, fit, sorts, null, false);
	}

	/**
	 * Return this key as a column of a view.
	 */
	public IndexKey named(String name) {
		return new IndexKey(name, this.fit, this.sorts && (this.fit == Fit.SAME || this.fit == Fit.COLLATED),
				this.column, this.ofJson);
	}

	/**
	 * Return whether the engine finds a value in the index as it is translated.
	 */
	public boolean isValue(Value value) {
		return this.sql.equals(value.sql()) || this.sql.equals("(" + value.sql() + ")");
	}

	public boolean isFolded() {
		return this.fit == Fit.LOWER || this.fit == Fit.UPPER;
	}

	public String function() {
		return this.fit.name().toLowerCase(Locale.ROOT);
	}

	/**
	 * How far the entry of an index may be from the value.
	 */
	public enum Fit {

		/** It is the value, unless the calculation of that fails. */
		SAME,

		/**
		 * It is the value under a collation, which a search must name: a text in the
		 * alphabetical order, or the digits of a decimal.
		 */
		COLLATED,

		/** It is the {@linkplain SortKeys sort key} of a decimal. */
		DIGITS,

		/** Only ASCII is folded. */
		LOWER, UPPER,

		/**
		 * It is the nearest double, so it has the order of the values, but takes some for
		 * equal.
		 */
		NEAREST,

		/** It is calculated with doubles. */
		NEAR,

		/** It is also rounded in another way. */
		ROUNDED,

		/**
		 * It is less than two days away, or NULL for a spelling that SQLite can't read.
		 */
		DAY,

		/** It is the year, which SQLite makes of a cast to a date. */
		YEAR

	}

}
