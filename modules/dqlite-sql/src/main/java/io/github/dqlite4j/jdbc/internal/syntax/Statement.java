package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The tree of a statement.
 */
public sealed interface Statement permits Query, Statement.Insert, Statement.Change, Statement.Derived, Statement.Index,
		TableDefinition, SequenceCommand, Definition, Statement.Command, Statement.Unknown {

	/**
	 * A statement of SQLite that has nothing to translate, such as PRAGMA, COMMIT or
	 * CREATE VIRTUAL TABLE. Only its first words were read.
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
	 * DEFAULT VALUES, which are at the place of the names. It overrides if it says
	 * OVERRIDING SYSTEM VALUE.
	 */
	record Insert(List<Query.CommonTable> with, Query.Source target, List<String> columns, @Nullable Place names,
			boolean overrides, @Nullable Query query, List<Upsert> upserts,
			List<Query.Item> returning) implements Statement {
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
			@Nullable Expression where, List<Query.Item> returning, List<Expression> order,
			List<Expression> limit) implements Statement {

		/**
		 * The name of the column that marks the condition of a DELETE with USING.
		 */
		public static final String USING = "dqlite_using";

		/**
		 * Return whether FROM or USING adds tables whose columns RETURNING could name.
		 */
		public boolean joins() {
			return !this.from.sources().isEmpty() || this.where instanceof Expression.Subquery using
					&& using.query().parts().get(0) instanceof Query.Select select && isUsing(select);
		}

		/**
		 * Return whether a query has the tables behind the USING of a DELETE.
		 */
		public static boolean isUsing(Query.Select select) {
			return USING.equals(select.items().get(0).name());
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
	record Derived(boolean view, List<String> columns, Query query, Written written) implements Statement {

		/**
		 * How it is written.
		 *
		 * @param head what stands before its columns
		 * @param selection the query with the parentheses around it and the option behind
		 * it
		 * @param lacksAs whether AS is left out
		 * @param empty whether it says WITH NO DATA
		 */
		public record Written(Definition.Head head, Place selection, boolean lacksAs, boolean empty) {
		}

	}

	/**
	 * The definition of an index. Its name is empty if it has none.
	 */
	record Index(String name, boolean unique, String table, List<Term> list, @Nullable Expression where,
			Written written) implements Statement {

		/**
		 * Read an index that the engine has accepted.
		 */
		public static Index parse(String stored) {
			Cursor cursor = new Cursor(stored, false);
			try {
				cursor.expect("CREATE");
				return new IndexParser(cursor, new QueryParser(cursor).expressions()).index();
			}
			catch (SQLException | NotUnderstoodException ex) {
				throw new IllegalArgumentException("This is no index: " + stored, ex);
			}
		}

		/**
		 * Return the expressions of the list.
		 */
		public List<Expression> terms() {
			return this.list.stream().map(Term::expression).toList();
		}

		/**
		 * How it is written.
		 *
		 * @param body the text from the list to the end
		 * @param condition WHERE with its expression, or an empty place
		 * @param conditional whether it says IF NOT EXISTS
		 * @param method the kind of index in upper case, such as {@code BTREE}
		 * @param nullsEqual whether it says NULLS NOT DISTINCT
		 * @param foreign whether it has words outside its list that SQLite lacks
		 */
		public record Written(Place body, Place condition, boolean conditional, String method, boolean nullsEqual,
				boolean foreign) {
		}

	}

}
