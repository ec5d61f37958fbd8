package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * What a statement does to the definitions of tables, as far as its text says.
 *
 * @param tables the tables that it alters, renames or drops, unless it calls them
 * temporary
 * @param renamedColumns the new names of columns of the first table, by their old ones
 * @param onlyAppends whether it only adds a last column with one value for all rows
 */
public record Affected(List<String> tables, Map<String, String> renamedColumns, boolean onlyAppends) {

	/**
	 * Read a statement.
	 * @throws SQLException if the driver refuses it
	 */
	public static Affected of(SqlStatement statement) throws SQLException {
		SchemaChange change = TableRules.plan(statement);
		if (change instanceof AlterTable alter) {
			return new Affected(lasting(List.of(alter.name())), alter.actions().renamedColumns(),
					alter.actions().onlyAppends());
		}
		if (change instanceof DropTables drop) {
			return new Affected(lasting(drop.names()), Map.of(), false);
		}
		return new Affected((change instanceof RenameTables rename) ? lasting(rename.names()) : List.of(), Map.of(),
				false);
	}

	private static List<String> lasting(List<Name> names) {
		return names.stream().filter((name) -> name.isIn("main")).map(Name::text).toList();
	}

}
