package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the foreign keys of a DELETE may reach rows that it has selected. SQLite
 * performs them after each row, and PostgreSQL after all. So SQLite neither counts nor
 * returns a reply that went with its comment, and returns NULL for what SET NULL has
 * changed.
 */
public final class OwnCascades {

	private OwnCascades() {
	}

	/**
	 * Return whether the count or the rows of a DELETE could be wrong.
	 */
	public static boolean affect(Context context, Statement.Change delete, Table table) throws SQLException {
		if (context.isInSchema() || !table.hasRowid() || table.column("_rowid_") != null
				|| findsOneRow(delete.where(), table)) {
			return false;
		}
		Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (Constraint key : table.foreignKeys()) {
			Constraint.Reference reference = key.reference();
			boolean shows = reference.onDelete() == Constraint.Action.CASCADE
					|| reference.changesChildren() && !delete.returning().isEmpty();
			if (shows && losesRowsWith(table, reference.parent().text(), context, seen)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Return whether a table is the target, or cascades lead from the target to it.
	 */
	private static boolean losesRowsWith(Table target, String name, Context context, Set<String> seen)
			throws SQLException {
		if (name.equalsIgnoreCase(target.name())) {
			return true;
		}
		Table table = seen.add(name) ? context.table(null, name) : null;
		for (Constraint key : (table != null) ? table.foreignKeys() : List.<Constraint>of()) {
			if (key.reference().onDelete() == Constraint.Action.CASCADE
					&& losesRowsWith(target, key.reference().parent().text(), context, seen)) {
				return true;
			}
		}
		return false;
	}

	private static boolean findsOneRow(@Nullable Expression where, Table table) {
		return table.keys().stream().anyMatch((key) -> key.stream().allMatch((column) -> fixes(where, column)));
	}

	private static boolean fixes(@Nullable Expression condition, String column) {
		if (condition == null || !(condition.bare() instanceof Expression.Binary test)) {
			return false;
		}
		if (test.operator().equals("AND")) {
			return fixes(test.left(), column) || fixes(test.right(), column);
		}
		return test.operator().equals("=") && test.left().bare() instanceof Expression.Name name
				&& name.name().equalsIgnoreCase(column) && (test.right().bare() instanceof Expression.Parameter
						|| test.right().bare() instanceof Expression.Literal);
	}

}
