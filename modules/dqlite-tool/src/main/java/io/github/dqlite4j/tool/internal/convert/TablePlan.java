package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * What the conversion changes in the definition of one table.
 *
 * @param before the table as it is, with its indexes and triggers
 * @param after the table as it will be
 * @param columns its old columns
 * @param values the SQL with which the engine calculates their new values from the old
 * row, unless the values stay
 * @param alteration the one statement that changes it, or {@code null} if none is needed
 * @param indexes the indexes that it will have, also those of its constraints
 */
record TablePlan(Table before, Table after, List<ColumnConversion> columns, Map<String, String> values,
		@Nullable String alteration, List<Index> indexes) {

	String name() {
		return this.before.name();
	}

	/**
	 * Return whether the change of its type gives a column new values.
	 */
	boolean converts(String column) {
		return this.columns.stream().anyMatch((old) -> old.column().equals(column) && old.value() != null);
	}

	/**
	 * An index.
	 *
	 * @param subject what it is, such as {@code index by_name} or {@code key (a, b)}
	 * @param unique whether it is
	 * @param isNew whether its stored definition changes
	 * @param terms the SQL of its columns and expressions, each with its collation
	 * @param condition the rows that it has
	 */
	record Index(String subject, boolean unique, boolean isNew, List<String> terms, String condition) {

		/**
		 * Read those of a table from its converted copy. Only SQLite knows the collation
		 * of each term.
		 */
		static List<Index> allOf(String table, Schema before, Schema after, Statements copy) throws SQLException {
			List<Index> indexes = new ArrayList<>();
			for (List<String> index : copy.rows("SELECT name, \"unique\" FROM pragma_index_list("
					+ Quoting.literal(table) + ") ORDER BY seq DESC")) {
				SchemaObject stored = after.like(new SchemaObject("main", "index", index.getFirst(), table, ""));
				Statement.Index tree = (stored != null) ? Statement.Index.parse(stored.sql()) : null;
				List<String> columns = new ArrayList<>();
				List<String> terms = new ArrayList<>();
				for (List<String> term : copy.rows("SELECT name, coll FROM pragma_index_xinfo("
						+ Quoting.literal(index.getFirst()) + ") WHERE key ORDER BY seqno")) {
					String value = (tree != null) ? "(" + tree.list().get(terms.size()).value().place().text() + ")"
							: Quoting.identifier(term.getFirst());
					columns.add(term.getFirst());
					terms.add(value + " COLLATE " + Quoting.name(term.getLast()));
				}
				Expression condition = (tree != null) ? tree.where() : null;
				indexes.add(new Index(
						(stored != null) ? "index " + stored.name() : "key (" + String.join(", ", columns) + ")",
						index.getLast().equals("1"), stored != null && !before.has(stored), terms,
						(condition != null) ? "(" + condition.place().text() + ")" : "1"));
			}
			return indexes;
		}

	}

}
