package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.DoubleText;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Value} was translated from. A rule asks this instead of searching the
 * value's SQL, where {@code 'collateral'} would look like a collation.
 *
 * @param node the expression, or {@code null} for a value that a rule has made up
 * @param traits what the analysis has found in it
 * @param additions what rules have added to it, also inside its subqueries
 * @param doubleText whether it may be SQLite's text of a double
 */
public record Origin(@Nullable Expression node, Set<Trait> traits, List<Addition> additions, DoubleText doubleText) {

	static final Origin NONE = new Origin(null, Set.of(), List.of(), DoubleText.POSSIBLE);

	/**
	 * The volatile functions that give the same value in a subquery.
	 */
	private static final Set<String> COUNTERS = Set.of("NEXTVAL", "CURRVAL", "SETVAL", "LASTVAL", "LAST_INSERT_ID",
			"LAST_INSERT_ROWID", "CHANGES", "TOTAL_CHANGES");

	private static final int MOST_REPEATED = 2;

	/**
	 * Return the origin of a result column, with what its query knows of it. That is more
	 * for a star or a UNION.
	 */
	public Origin inResult(Facts column) {
		Set<Trait> all = Stream.concat(this.traits.stream(), column.traits().stream()).collect(Collectors.toSet());
		return new Origin(this.node, all, this.additions, column.doubleText());
	}

	public boolean has(Trait trait) {
		return this.traits.contains(trait);
	}

	public boolean has(Addition addition) {
		return this.additions.contains(addition);
	}

	/**
	 * Return whether the expression has a part outside of its subqueries.
	 */
	public boolean hasPart(Predicate<Expression> test) {
		return this.node != null && this.node.walk().stream().anyMatch(test);
	}

	public boolean isWord(String word) {
		return this.node instanceof Expression.Name name && name.isWord(word);
	}

	public boolean isConstant() {
		return !has(Trait.SUBQUERY) && !hasPart(Expression.Name.class::isInstance);
	}

	public boolean beginsWithMinus() {
		Expression first = this.node;
		while (first instanceof Expression.Binary binary) {
			first = binary.left();
		}
		return first instanceof Expression.Unary sign && sign.operator().equals("-");
	}

	/**
	 * Return whether it can't move into a subquery. There {@code count(*)} would see
	 * other rows, and {@code random()} would be calculated once for all rows.
	 */
	public boolean isBoundToRows() {
		return has(Trait.ALIAS) && (has(Trait.AGGREGATE) || has(Trait.WINDOW)) || has(Addition.ROW_NUMBER)
				|| this.node != null && isBoundToRows(this.node);
	}

	public static boolean isBoundToRows(Expression expression) {
		List<Expression> parts = new ArrayList<>(List.of(expression));
		for (int i = 0; i < parts.size(); i++) {
			Expression.Call call = (parts.get(i) instanceof Expression.Call found) ? found : null;
			if (call != null && (call.window() != null || Signatures.isAggregate(call.name(), call.arguments().size())
					|| Signatures.has(call.name(), SqlFunction.Trait.FULL_TEXT)
					|| Signatures.has(call.name(), SqlFunction.Trait.VOLATILE) && !COUNTERS.contains(call.name()))) {
				return true;
			}
			// initcap(max(name)) may move into a subquery, where its column still tells
			// whose rows are meant. reverse(count(*)) has no such column
			if (call == null || !Set.of("INITCAP", "REVERSE").contains(call.name())
					|| call.walk().stream().anyMatch(Origin::countsRows)) {
				parts.addAll(Expression.operands(parts.get(i)));
			}
		}
		return false;
	}

	private static boolean countsRows(Expression part) {
		return part instanceof Expression.Call call
				&& (call.window() != null || Signatures.isAggregate(call.name(), call.arguments().size())
						&& call.walk().stream().noneMatch(Expression.Name.class::isInstance));
	}

	/**
	 * Return whether its query may run twice. It must give the same rows again, and
	 * nested queries must not double with each level.
	 */
	public boolean isRepeatable() {
		return !has(Trait.VOLATILE) && repeatedQueries() <= MOST_REPEATED;
	}

	int repeatedQueries() {
		return Collections.frequency(this.additions, Addition.REPEATED_QUERY);
	}

	/**
	 * Something that a rule prints, and that other rules must know of.
	 */
	public enum Addition {

		/** {@code COLLATE dqlite_decimal}. */
		DECIMAL_COLLATION,

		/** {@code COLLATE dqlite_jsonb}. */
		JSONB_COLLATION,

		/** {@code COLLATE RTRIM}. */
		PADDED_COLLATION,

		/** The window function that numbers the rows for {@code nextval}. */
		ROW_NUMBER,

		/** A copy of a query, by which an index is searched. */
		REPEATED_QUERY

	}

}
