package io.github.dqlite4j.jdbc.internal.analysis;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;

/**
 * What a name in an expression refers to.
 */
public sealed interface Binding {

	/**
	 * A column of a table in FROM.
	 *
	 * @param table the table
	 * @param index the position in its {@link RowType}
	 * @param needsTable whether the engine could mistake it without the name of its table
	 */
	record Column(FromItem table, int index, boolean needsTable) implements Binding {

		/**
		 * Return the name that its table gives it.
		 */
		public String name() {
			return this.table.row().fields().get(this.index).name();
		}

		/**
		 * Return what is known of its values.
		 */
		public Facts facts() {
			return this.table.row().fields().get(this.index).facts();
		}

		RowType.Field field() {
			return this.table.row().fields().get(this.index);
		}

		/**
		 * Return whether a name that is bound to this column is only its label, which the
		 * engine does not know.
		 */
		public boolean isCalledByLabel(Expression.Name name) {
			return field().hasLabel(name) && !name().equalsIgnoreCase(name.name());
		}

		Column withTable(boolean needed) {
			return new Column(this.table, this.index, needed);
		}

		boolean isSame(Column other) {
			return this.table.isSame(other.table) && this.index == other.index;
		}

	}

	/**
	 * A result column, which a later clause names by its alias or position.
	 *
	 * @param query the namespace of its SELECT
	 * @param index its position among the known columns, from 0
	 */
	record ResultColumn(Namespace query, int index) implements Binding {
	}

	/**
	 * PostgreSQL's {@code ctid} or {@code tableoid}.
	 */
	record SystemColumn(Table table, boolean isRowId) implements Binding {
	}

	/**
	 * Why a name has no column.
	 */
	enum Unresolved implements Binding {

		/**
		 * A table whose columns are not all known may have it.
		 */
		UNCERTAIN,

		/**
		 * Only LATERAL would find it, in an earlier table of the outer FROM.
		 */
		LATERAL,

		/**
		 * It is the name of a table.
		 */
		WHOLE_ROW,

		/**
		 * Nothing has it. It is a word such as TRUE, or a mistake.
		 */
		MISSING

	}

}
