package io.github.dqlite4j.hibernate.json;

import java.util.List;

import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.Clause;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.JsonPathPassingClause;
import org.hibernate.sql.ast.tree.expression.JsonQueryEmptyBehavior;
import org.hibernate.sql.ast.tree.expression.JsonQueryWrapMode;
import org.hibernate.sql.ast.tree.expression.JsonValueEmptyBehavior;
import org.hibernate.sql.ast.tree.predicate.Predicate;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/**
 * Generates the common parts of the JSON functions.
 */
final class JsonArguments {

	static final String CAST = "cast(";

	static final String AS_JSONB = " as jsonb)";

	private JsonArguments() {
	}

	/**
	 * Return the SQL of a document as a {@code jsonb}, which the functions are on
	 * PostgreSQL.
	 */
	static String asJsonb(String document) {
		return CAST + document + AS_JSONB;
	}

	/**
	 * Append a value that becomes part of a document.
	 * @param sql the target
	 * @param value the value
	 * @param translator the translator
	 */
	static void appendValue(SqlAppender sql, SqlAstNode value, SqlAstTranslator<?> translator) {
		new PatternRenderer(JsonComponents.write("?1", typeCode(value))).render(sql, List.of(value), translator);
	}

	/**
	 * Append an array or an object without the values that are NULL. SQLite has no such
	 * function, so its text is joined.
	 * @param keys the keys of an object, or {@code null} for an array
	 */
	static void appendWithoutNulls(SqlAppender sql, @Nullable List<? extends SqlAstNode> keys,
			List<? extends SqlAstNode> values, SqlAstTranslator<?> translator) {
		sql.appendSql(CAST + ((keys != null) ? "'{'" : "'['") + "||substr(''");
		for (int i = 0; i < values.size(); i++) {
			SqlAstNode value = values.get(i);
			new PatternRenderer(
					"||case when (?1) is null then '' else ','||" + ((keys != null) ? "json_quote(?2)||':'||" : "")
							+ "json_quote(" + JsonComponents.write("?1", typeCode(value)) + ") end")
				.render(sql, (keys != null) ? List.of(value, keys.get(i)) : List.of(value), translator);
		}
		sql.appendSql(",2)||" + ((keys != null) ? "'}'" : "']'") + AS_JSONB);
	}

	static int typeCode(SqlAstNode value) {
		JdbcMappingContainer type = (value instanceof Expression expression) ? expression.getExpressionType() : null;
		return (type != null && type.getJdbcTypeCount() == 1)
				? type.getSingleJdbcMapping().getJdbcType().getDefaultSqlTypeCode() : SqlTypes.OTHER;
	}

	/**
	 * Append the filter of an aggregate function.
	 * @param sql the target
	 * @param filter the filter in the query, or {@code null}
	 * @param notNull a value whose NULLs are skipped, or {@code null} to keep them
	 * @param translator the translator
	 */
	static void appendFilter(SqlAppender sql, @Nullable Predicate filter, @Nullable Expression notNull,
			SqlAstTranslator<?> translator) {
		if (filter == null && notNull == null) {
			return;
		}
		translator.getCurrentClauseStack().push(Clause.WHERE);
		sql.appendSql(" filter (where ");
		if (filter != null) {
			filter.accept(translator);
		}
		if (notNull != null) {
			sql.appendSql((filter != null) ? " and " : "");
			notNull.accept(translator);
			sql.appendSql(" is not null");
		}
		sql.appendSql(')');
		translator.getCurrentClauseStack().pop();
	}

	/**
	 * Reject a clause that SQLite does not support.
	 * @param clause the clause, or {@code null} if the query does not contain it
	 * @param function the name of the function
	 */
	static void reject(@Nullable Object clause, String function) {
		if (clause != null) {
			throw new UnsupportedOperationException(function + " on dqlite does not accept the clause " + name(clause)
					+ ". Leave it out, or use a native query");
		}
	}

	private static String name(Object clause) {
		if (clause instanceof String name) {
			return name;
		}
		if (clause instanceof JsonPathPassingClause) {
			return "passing";
		}
		if (clause instanceof JsonQueryWrapMode) {
			return "wrapper";
		}
		return (clause instanceof JsonValueEmptyBehavior || clause instanceof JsonQueryEmptyBehavior) ? "on empty"
				: "on error";
	}

}
