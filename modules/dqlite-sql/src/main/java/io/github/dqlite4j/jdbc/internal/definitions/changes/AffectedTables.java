package io.github.dqlite4j.jdbc.internal.definitions.changes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * What a statement does to the definitions of tables, as far as its text says.
 *
 * @param tables the tables that it alters, renames or drops, unless it calls them
 * temporary
 * @param renamedColumns the new names of columns of the first table, by their old ones
 * @param takesValues whether it takes values from the rows in a way that the driver does
 * not announce as a conversion: it drops a table or a column, or changes a column that it
 * has added or renamed
 */
public record AffectedTables(List<String> tables, Map<String, String> renamedColumns, boolean takesValues) {

	/**
	 * Read a statement.
	 * @throws SQLException if the driver refuses it
	 */
	public static AffectedTables of(SqlStatement statement) throws SQLException {
		boolean changes = !statement.words().isEmpty()
				&& Set.of("ALTER", "DROP", "RENAME").contains(statement.words().get(0));
		Statement tree = changes ? StatementParser.read(statement.sql()).tree() : null;
		if (tree instanceof Definition.AlterTable alter && !alter.actions().isEmpty()) {
			Map<String, String> renamed = new LinkedHashMap<>();
			for (TableAction action : alter.actions()) {
				if (action instanceof TableAction.OfColumn change
						&& change.change() instanceof TableAction.Rename rename
						&& !rename.newName().equals(change.column())) {
					renamed.put(change.column(), rename.newName());
				}
			}
			return new AffectedTables(lasting(List.of(ObjectName.of(alter.table()))), renamed,
					takesValues(alter.actions()));
		}
		if (tree instanceof Definition.Drop drop && drop.object().equals("TABLE")) {
			return new AffectedTables(lasting(ObjectName.droppedBy(drop)), Map.of(), true);
		}
		return new AffectedTables(
				(tree instanceof Definition.RenameTables rename) ? lasting(ObjectName.of(rename.tables())) : List.of(),
				Map.of(), false);
	}

	private static boolean takesValues(List<TableAction> actions) {
		List<String> added = new ArrayList<>();
		for (TableAction action : actions) {
			if (action instanceof TableAction.AddColumn add) {
				added.add(Objects.requireNonNull(add.item().column()).name());
			}
			TableAction.Change change = (action instanceof TableAction.OfColumn own) ? own.change() : null;
			boolean renames = change instanceof TableAction.Rename || action instanceof TableAction.RenameTable;
			if (change instanceof TableAction.Drop || renames && actions.size() > 1
					|| action instanceof TableAction.OfColumn own && ObjectName.isAmong(own.column(), added)) {
				return true;
			}
		}
		return false;
	}

	private static List<String> lasting(List<ObjectName> names) {
		return names.stream().filter((name) -> name.isIn("main")).map(ObjectName::text).toList();
	}

}
