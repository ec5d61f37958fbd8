package io.github.dqlite4j.tool.backup;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * A table with rows that an INSERT would reject or change: NULL in a column that is NOT
 * NULL, a stored column whose expression now has another value, or a virtual column whose
 * expression fails. They are written under a definition without these clauses, which
 * stores rows in the same way.
 *
 * @param storedColumns the generated columns that are stored, whose values are copied
 * @param failingColumns the virtual columns that can't be computed for all rows
 */
record RelaxedTable(List<String> storedColumns, Set<String> failingColumns) {

	private static final int VIRTUAL = 2;

	private static final int STORED = 3;

	/**
	 * Look at the rows of a table.
	 * @return {@code null} if its own definition accepts them all as they are
	 */
	static @Nullable RelaxedTable ifNeeded(SourceFile source, SchemaObject table) throws SQLException {
		String from = " FROM main." + Quoting.name(table.name()) + " NOT INDEXED";
		List<String> stored = new ArrayList<>();
		Set<String> failing = new HashSet<>();
		List<String> misfits = new ArrayList<>();
		try (Statement statement = source.connection().createStatement();
				ResultSet columns = statement
					.executeQuery("PRAGMA main.table_xinfo(" + Quoting.name(table.name()) + ")")) {
			while (columns.next()) {
				String name = columns.getString("name");
				String type = "typeof(" + Quoting.name(name) + ")";
				if (columns.getInt("hidden") == STORED) {
					stored.add(name);
				}
				if (columns.getInt("hidden") == VIRTUAL
						&& source.numberIfComputable("SELECT max(" + type + ")" + from).isEmpty()) {
					failing.add(name);
				}
				if (columns.getBoolean("notnull")) {
					// SQLite would answer IS NULL from the definition
					misfits.add(type + " = 'null'");
				}
			}
		}
		for (Clause clause : clauses(table.sql())) {
			if (clause.expression() != null && stored.contains(clause.column())) {
				misfits.add(Quoting.name(clause.column()) + " IS NOT " + clause.expression() + " COLLATE BINARY");
			}
		}
		boolean needed = !failing.isEmpty() || !misfits.isEmpty()
				&& source.numberIfComputable("SELECT 1" + from + " WHERE 1 IN (" + String.join(", ", misfits) + ")")
					.orElse(1) == 1;
		return needed ? new RelaxedTable(stored, failing) : null;
	}

	/**
	 * Return the definition under which the rows are written.
	 * @param sql the CREATE statement of the table
	 */
	String relax(String sql) {
		StringBuilder relaxed = new StringBuilder();
		int copied = 0;
		for (Clause clause : clauses(sql)) {
			boolean dropped = clause.expression() == null || this.storedColumns.contains(clause.column());
			if (dropped || this.failingColumns.contains(clause.column())) {
				// NULL is a constraint that demands nothing
				relaxed.append(sql, copied, clause.start()).append(dropped ? " NULL " : " AS (NULL) ");
				copied = clause.end();
			}
		}
		return relaxed.append(sql, copied, sql.length()).toString();
	}

	private static List<Clause> clauses(String sql) {
		List<Clause> clauses = new ArrayList<>();
		for (TableDefinition.Column column : TableDefinition.parse(sql).columns()) {
			for (Constraint constraint : column.constraints()) {
				Expression expression = constraint.expression();
				if (constraint.kind() == Constraint.Kind.NOT_NULL
						|| constraint.kind() == Constraint.Kind.GENERATED && expression != null) {
					clauses.add(new Clause(column.name(), constraint.place().start(), constraint.place().end(),
							(expression != null) ? "(" + expression.place().text() + ")" : null));
				}
			}
		}
		return clauses;
	}

	/**
	 * A clause of a column that is NOT NULL or generates it.
	 *
	 * @param column the name of the column
	 * @param start the start of the clause in the statement
	 * @param end its end
	 * @param expression the expression in its parentheses; {@code null} for NOT NULL
	 */
	private record Clause(String column, int start, int end, @Nullable String expression) {

	}

}
