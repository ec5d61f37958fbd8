package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The tree of a statement.
 */
public sealed interface Statement permits Query, Statement.Insert, Statement.Change, Statement.Derived, Statement.Index,
		Statement.Command, Statement.Unknown {

	/**
	 * A statement that is neither a query nor a write, and of which only the first words
	 * were read.
	 */
	record Command() implements Statement {
	}

	/**
	 * A statement with a mistake, or with SQL that the parser lacks.
	 */
	record Unknown(Doubt doubt) implements Statement {
	}

	/**
	 * An INSERT. The names are the text in its list of columns. Without a query it has
	 * DEFAULT VALUES, which are at the place of the names.
	 */
	record Insert(List<Query.CommonTable> with, Query.Source target, List<String> columns, @Nullable Place names,
			@Nullable Query query, List<Upsert> upserts, List<Query.Item> returning) implements Statement {
	}

	/**
	 * ON CONFLICT. DO NOTHING has no assignments. The key and its condition are those of
	 * the index, if the clause names one.
	 */
	record Upsert(List<Expression> key, @Nullable Expression condition, List<Assignment> assignments,
			@Nullable Expression where) {
	}

	/**
	 * An UPDATE, or a DELETE if it has no assignments.
	 */
	record Change(List<Query.CommonTable> with, Query.Source target, List<Assignment> assignments, Query.From from,
			@Nullable Expression where, List<Query.Item> returning, List<Expression> order) implements Statement {

		/**
		 * The name of the column that marks the condition of a DELETE with USING.
		 */
		public static final String USING = "dqlite_using";

		/**
		 * Return whether FROM or USING adds tables whose columns RETURNING could name.
		 */
		public boolean joins() {
			return !this.from.sources().isEmpty() || this.where instanceof Expression.Subquery using
					&& using.query().parts().get(0) instanceof Query.Select select
					&& USING.equals(select.items().get(0).name());
		}

	}

	/**
	 * An item of SET, for one column or a row.
	 */
	record Assignment(List<String> columns, Expression value) {
	}

	/**
	 * The definition of a view, or of a table by a query.
	 */
	record Derived(boolean view, List<String> columns, Query query) implements Statement {
	}

	/**
	 * The definition of an index.
	 */
	record Index(String name, boolean unique, String table, List<Expression> terms,
			@Nullable Expression where) implements Statement {
	}

}
