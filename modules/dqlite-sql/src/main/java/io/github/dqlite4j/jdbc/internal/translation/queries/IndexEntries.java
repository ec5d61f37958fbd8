package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Part;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Use;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey.Fit;
import io.github.dqlite4j.jdbc.internal.translation.model.KnownIndexes;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * Translates an expression as an index stores it: like that of a statement, but without
 * parameters and without what only serves one. The engine finds an index by the trees of
 * its terms and its condition, so a query repeats this translation.
 * <p>
 * For an index with {@code WHERE level > 'low'}, a query with that test gets
 * {@code … AND CASE level WHEN 'low' THEN 0 … END > 0}.
 */
public final class IndexEntries {

	private IndexEntries() {
	}

	/**
	 * Return the term of an index for a value: the form in which equal values are one,
	 * without the collation of a text.
	 */
	public static String term(Context stored, Value value) throws SQLException {
		return (value.is(Kind.TEXT) || value.is(Kind.UNKNOWN) && value.interval() == null) ? value.sql()
				: Comparisons.group(stored, value);
	}

	/**
	 * Return the value of a query as an index has it, with its key; {@code null} if no
	 * index has it.
	 */
	static @Nullable Value indexed(Context query, Scope scope, Expression expression, Value value) {
		return translated(query, scope, expression, (stored, same) -> {
			String term = term(stored, same);
			if (!query.indexes().has(term) && !query.indexes().has(same.sql()) || same.kind() != value.kind()
					|| same.form() != value.form() || value.interval() != null) {
				return null;
			}
			return value.withSql(same.sql()).indexedAs(key(query.indexes(), same, term));
		});
	}

	private static IndexKey key(KnownIndexes indexes, Value value, String term) {
		if (value.is(Form.DIGITS)) {
			return new IndexKey(term, Fit.COLLATED, true);
		}
		if (value.is(Kind.TEXT) && CollationNames.ALPHABETICAL.equals(indexes.collation(term))) {
			return new IndexKey("(" + term + ") COLLATE " + CollationNames.ALPHABETICAL, Fit.COLLATED, false);
		}
		return new IndexKey("(" + term + ")", Fit.SAME, !value.is(Kind.JSON));
	}

	/**
	 * Let a filter select the partial indexes that have some of its tests.
	 * @param sql its translation
	 */
	static String withConditions(Context query, Scope scope, Expression filter, String sql) {
		if (!query.indexes().hasPartial()) {
			return sql;
		}
		List<String> added = new ArrayList<>();
		for (Expression test : filter.connectedBy("AND")) {
			String same = translated(query, scope, test, (_, value) -> value.sql());
			if (same != null && query.indexes().hasTest(same) && besideText(query, test) == null
					&& !isIn(sql, same, test)) {
				added.add("(" + same + ")");
			}
		}
		return added.isEmpty() ? sql : "(" + sql + ") AND " + String.join(" AND ", added);
	}

	/**
	 * The parts of an OR may stand in subqueries, which a signature does not show.
	 */
	private static boolean isIn(String filter, String sql, Expression test) {
		return test.connectedBy("OR").size() == 1
				&& (" " + Table.signature(filter) + " ").contains(" " + Table.signature(sql) + " ");
	}

	/**
	 * Return the kind of a boolean or UUID that a test compares with texts. Its statement
	 * then also finds older spellings, which an index may lack.
	 */
	public static @Nullable Kind besideText(Context context, Expression test) {
		List<Expression> operands = Expression.operands(test.bare());
		List<Kind> kinds = operands.stream().map((operand) -> context.analysis().of(operand).type().kind()).toList();
		boolean simple = (test.bare() instanceof Expression.In
				|| test.bare() instanceof Expression.Binary binary && binary.isComparison())
				&& operands.stream()
					.allMatch((each) -> each.bare() instanceof Expression.Name
							|| each.bare() instanceof Expression.Literal);
		return (simple && kinds.contains(Kind.TEXT))
				? Stream.of(Kind.BOOLEAN, Kind.UUID).filter(kinds::contains).findFirst().orElse(null) : null;
	}

	/**
	 * Return the translation of a part of a statement for an index, or {@code null} if no
	 * index can have it.
	 */
	public static @Nullable Expression tree(Context query, Scope scope, Expression part) {
		return translated(query, scope, part, (_, value) -> StatementParser.expression(value.sql()));
	}

	private static <T> @Nullable T translated(Context query, Scope scope, Expression expression, Result<T> result) {
		if (query.target().use() != Use.STATEMENT || !query.indexes().mayHaveColumnsOf(expression)) {
			return null;
		}
		try {
			Context stored = StatementEnvironment.newContext(query.catalog(), query.target().in(Part.INDEX),
					Arguments.none());
			Value value = new Expressions(stored, scope).orArray(expression);
			return stored.slots().isEmpty() ? result.of(stored, value) : null;
		}
		catch (SQLException ex) {
			// then no index has it
			return null;
		}
	}

	@FunctionalInterface
	private interface Result<T> {

		@Nullable T of(Context stored, Value value) throws SQLException;

	}

}
