package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * Finds the names that PostgreSQL takes for columns. Unlike SQLite, it only knows the
 * alias of a result column as a whole term of ORDER BY or GROUP BY.
 */
public final class ColumnNames {

	private ColumnNames() {
	}

	/**
	 * Return those of a statement in lower case, each with its qualifier.
	 * @param sql its text, which tells its own names from those in its views
	 */
	public static Set<String> of(Analysis analysis, String sql) {
		Set<Expression> terms = Collections.newSetFromMap(new IdentityHashMap<>());
		analysis.clauses(Query.class).forEach((query) -> terms.addAll(query.order()));
		analysis.clauses(Query.Select.class).forEach((select) -> terms.addAll(select.groups()));
		Set<String> names = new HashSet<>();
		for (Expression expression : analysis.expressions()) {
			Binding binding = analysis.binding(expression);
			if (expression instanceof Expression.Name name && name.place().sql().equals(sql)
					&& (binding instanceof Binding.Column
							|| binding instanceof Binding.ResultColumn && terms.contains(name)
							|| binding == Binding.Unresolved.UNCERTAIN && SetReturningCalls.hide(name.name()))) {
				String qualifier = (name.qualifier() != null) ? name.qualifier() + "." : "";
				names.add((qualifier + name.name()).toLowerCase(Locale.ROOT));
			}
		}
		return names;
	}

}
