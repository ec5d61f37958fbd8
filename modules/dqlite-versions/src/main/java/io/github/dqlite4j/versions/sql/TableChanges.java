package io.github.dqlite4j.versions.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.versions.history.TableChange;

/**
 * Runs the statements that change or drop a table, or give it a trigger or a unique
 * index, so that its history stays complete.
 *
 * @param connection a connection to the branch
 */
record TableChanges(Connection connection) {

	private static final Set<String> CONSTRAINTS = Set.of("constraint", "primary", "unique", "foreign", "check", "(");

	static boolean concern(SqlStatement statement) {
		List<String> words = statement.words();
		return words.size() > 1 && switch (words.get(0)) {
			case "ALTER", "DROP", "RENAME" -> words.get(1).equals("TABLE");
			case "CREATE" -> words.get(1).equals("UNIQUE") || words.get(1).equals("TRIGGER")
					|| words.size() > 3 && words.subList(1, 4).equals(List.of("OR", "REPLACE", "TRIGGER"));
			default -> false;
		};
	}

	void run(SqlText text, Execution execution) throws SQLException {
		try (TableChange change = new TableChange(this.connection)) {
			if (text.has(0, "alter")) {
				beforeAlter(text);
			}
			else if (!text.has(0, "create")) {
				for (SqlText table : text.from(text.has(2, "if", "exists") ? 4 : 2).split()) {
					TableChange.saveRows(this.connection, table.token(table.has(1, ".") ? 2 : 0).name());
				}
			}
			execution.proceed();
			change.complete();
		}
	}

	/**
	 * Save the rows of a table before its definition changes. This is not needed for a
	 * new column or name.
	 */
	private void beforeAlter(SqlText text) throws SQLException {
		int name = text.has(2, "if", "exists") ? 4 : 2;
		name += text.has(name, "only") ? 1 : 0;
		name += text.has(name + 1, ".") ? 2 : 0;
		String table = text.token(name).name();
		SqlText action = text.from(name + 1);
		boolean keepsRows = action.has(0, "add") && !action.isAny(1, CONSTRAINTS)
				|| action.has(0, "rename") && !action.has(1, "constraint");
		if (!keepsRows || action.split().size() > 1) {
			TableChange.saveRows(this.connection, table);
		}
		int column = action.has(1, "column") ? 2 : 1;
		if (action.has(0, "rename") && action.has(column + 1, "to")) {
			TableChange.recordRename(this.connection, table, action.token(column).name(),
					action.token(column + 2).name());
		}
	}

}
