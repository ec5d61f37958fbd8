package io.github.dqlite4j.jdbc.internal.translation.verbatim;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Set;
import java.util.function.Predicate;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import org.jspecify.annotations.Nullable;

/**
 * The two forms in which the engine compares and sorts decimals with all their digits.
 * The collation is short and quick. The {@linkplain SortKeys sort key} is what indexes
 * hold, and the only form that a view, a trigger or another engine can use.
 * <p>
 * The methods take an operand with its SQL, in which parts may have been replaced.
 *
 * @param analysis the statement
 * @param catalog the tables
 * @param trigger whether it is part of a trigger, from which {@code ALTER COLUMN … TYPE}
 * takes the keys out again
 * @param isText whether an expression may give the text of a wide decimal
 */
record ValueForms(Analysis analysis, Catalog catalog, boolean trigger, Predicate<Expression> isText) {

	/**
	 * Return the number of a literal, also with a sign or in quotes, or {@code null}.
	 */
	static @Nullable BigDecimal literal(Expression operand) {
		Expression bare = operand.bare();
		return Decimals.parse((bare instanceof Expression.Literal text) ? text.value() : bare.place().text());
	}

	/**
	 * Return whether an operand may have more digits than a number of SQLite, or is a
	 * constant. Any other one, such as {@code price * 2}, is such a number already.
	 */
	boolean hasDigits(Expression operand) {
		return this.isText.test(operand) || literal(operand) != null || maySpellANumber(operand)
				|| this.analysis.of(operand).type().kind() == Kind.NULL;
	}

	/**
	 * A column of numbers would convert such an operand, as in {@code a = trim(?)}.
	 */
	boolean maySpellANumber(Expression operand) {
		Facts facts = this.analysis.of(operand);
		return operand.bare() instanceof Expression.Parameter
				|| !facts.has(Facts.Trait.VOLATILE) && Set.of(Kind.TEXT, Kind.UNKNOWN).contains(facts.type().kind());
	}

	/**
	 * Return whether an operand is a column whose sort key an index holds.
	 */
	boolean isIndexed(Expression operand) throws SQLException {
		Table.Column column = column(operand);
		Table table = (column != null) ? this.catalog.table(null, column.table()) : null;
		return column != null && table != null && table.hasSortKey(column);
	}

	private Table.@Nullable Column column(Expression operand) {
		Facts facts = this.analysis.of(operand);
		return (operand.bare() instanceof Expression.Name && facts.type().isWide()) ? facts.column() : null;
	}

	String collated(Expression operand, String sql) {
		return "CAST(" + spelled(operand, sql) + " AS TEXT)" + DecimalSql.COLLATION;
	}

	/**
	 * A key repeats its operand some thirty times, so a subquery calculates that first.
	 * An aggregate can't move there.
	 */
	boolean hasKey(Expression operand) {
		Facts facts = this.analysis.of(operand);
		return !facts.has(Facts.Trait.AGGREGATE) && !facts.has(Facts.Trait.WINDOW);
	}

	String key(Expression operand, String sql) {
		BigDecimal literal = literal(operand);
		if (literal != null) {
			String key = Quoting.literal(SortKeys.of(literal));
			return this.trigger ? DecimalTexts.keyOfLiteral(sql, key) : key;
		}
		return (column(operand) != null) ? DecimalTexts.key(sql) : "(SELECT " + DecimalTexts.key("dqlite_item")
				+ " FROM (SELECT " + spelled(operand, sql) + " AS dqlite_item))";
	}

	/**
	 * Return the query for the keys of the values of another one.
	 */
	static String keysOf(String query) {
		return "WITH dqlite_items(item) AS (" + query + ") SELECT " + DecimalTexts.key("item")
				+ " FROM (SELECT DISTINCT " + shortest("item") + " AS item FROM dqlite_items)";
	}

	String behindKey(Expression operand, String sql) {
		return DecimalTexts.behindKey(key(operand, sql), spelled(operand, sql));
	}

	/**
	 * Return an operand whose text has the right digits. The engine would read a long
	 * literal as a double, and write some doubles with 17 digits where 15 do.
	 */
	private String spelled(Expression operand, String sql) {
		BigDecimal literal = literal(operand);
		if (literal != null) {
			return Quoting.literal(literal.toPlainString());
		}
		return (column(operand) != null) ? sql
				: this.isText.test(operand) ? DecimalTexts.scientific(sql) : shortest(sql);
	}

	static String shortest(String value) {
		return "iif(typeof(%1$s) = 'real' AND printf('%%.14e', (%1$s)) + 0 = (%1$s), printf('%%.14e', (%1$s)), (%1$s))"
			.formatted(value);
	}

}
