package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * Refuses an order that has more than one meaning.
 *
 * @param analysis has the facts of the terms
 */
record OrderCheck(Analysis analysis) {

	/**
	 * Check a name in ORDER BY or GROUP BY that means a result column. Several may have
	 * it only if they are the same.
	 */
	void alias(Expression.Name name, RowType row, List<ResultTerm> results) throws SQLException {
		ResultTerm first = null;
		for (int i = 0; i < results.size(); i++) {
			if (row.fields().get(i).name().equalsIgnoreCase(name.name())) {
				first = (first != null) ? first : results.get(i);
				if (!first.isSame(this.analysis, results.get(i))) {
					this.analysis.refuse(JoinedTables.ambiguousLabel(name));
				}
			}
		}
	}

	/**
	 * Check a DISTINCT ON, which has become a window that numbers the rows of each key.
	 * Its order must begin with its keys, or have nothing else.
	 */
	void distinctOn(Query.Item item) throws SQLException {
		if (!DialectClause.DistinctOn.NUMBER.equals(item.name()) || !(item.expression() instanceof Expression.Call call)
				|| call.window() == null) {
			return;
		}
		List<Expression> keys = call.window().partition();
		List<Expression> order = call.window().order();
		List<Expression> leading = order.stream().takeWhile((term) -> has(keys, term)).toList();
		if (leading.size() < order.size() && !keys.stream().allMatch((key) -> has(leading, key))) {
			this.analysis.refuse(SqlErrors.syntax(
					"The ORDER BY of a DISTINCT ON must begin with its keys. "
							+ "For another order of the result, sort in an outer query",
					SqlState.INVALID_COLUMN_REFERENCE));
		}
	}

	private boolean has(List<Expression> terms, Expression wanted) {
		return terms.stream().anyMatch((term) -> ResultTerm.of(term).isSame(this.analysis, ResultTerm.of(wanted)));
	}

}
