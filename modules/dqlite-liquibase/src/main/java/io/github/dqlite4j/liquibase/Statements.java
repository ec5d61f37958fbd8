package io.github.dqlite4j.liquibase;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import liquibase.GlobalConfiguration;
import liquibase.sqlgenerator.core.InsertGenerator;
import liquibase.statement.core.AddUniqueConstraintStatement;
import liquibase.statement.core.CreateViewStatement;
import liquibase.statement.core.InsertOrUpdateStatement;
import liquibase.statement.core.RenameTableStatement;
import liquibase.statement.core.RenameViewStatement;
import liquibase.statement.core.SetNullableStatement;
import liquibase.statement.core.TagDatabaseStatement;

/**
 * Statements for which only the syntax differs.
 */
final class Statements {

	private Statements() {
	}

	static List<String> renameTable(RenameTableStatement statement, List<String> standard, DqliteDatabase database) {
		return List
			.of("ALTER TABLE " + database.escapeTableName(null, statement.getSchemaName(), statement.getOldTableName())
					+ " RENAME TO " + database.escapeTableName(null, null, statement.getNewTableName()));
	}

	static List<String> renameView(RenameViewStatement statement, List<String> standard, DqliteDatabase database) {
		return List
			.of("ALTER VIEW " + database.escapeViewName(null, statement.getSchemaName(), statement.getOldViewName())
					+ " RENAME TO " + database.escapeViewName(null, null, statement.getNewViewName()));
	}

	static List<String> createView(CreateViewStatement statement, List<String> standard, DqliteDatabase database) {
		String create = standard.get(0).replaceFirst("(?i)^\\s*CREATE\\s+OR\\s+REPLACE\\s", "CREATE ");
		if (!statement.isReplaceIfExists()) {
			return List.of(create);
		}
		return GlobalConfiguration.ALWAYS_DROP_INSTEAD_OF_REPLACE.getCurrentValue()
				? List.of(
						"DROP VIEW IF EXISTS "
								+ database.escapeViewName(null, statement.getSchemaName(), statement.getViewName()),
						create)
				: List.of(create.replaceFirst("(?i)\\bCREATE\\s+VIEW\\b", "CREATE OR REPLACE VIEW"));
	}

	static List<String> setNullable(SetNullableStatement statement, List<String> standard, DqliteDatabase database) {
		return List.of(TableChanges.alterColumn(statement.getSchemaName(), statement.getTableName(),
				statement.getColumnName(), database) + (statement.isNullable() ? "DROP NOT NULL" : "SET NOT NULL"));
	}

	/**
	 * Create a unique index, with the mark of a unique constraint.
	 */
	static List<String> addUniqueConstraint(AddUniqueConstraintStatement statement, List<String> standard,
			DqliteDatabase database) {
		String name = Objects.requireNonNullElseGet(statement.getConstraintName(),
				() -> "uc_" + statement.getTableName() + "_" + statement.getColumnNames().replaceAll("\\W+", "_"));
		return List.of("CREATE UNIQUE INDEX " + database.escapeIndexName(null, null, name) + SchemaObject.CONSTRAINT
				+ " ON " + database.escapeTableName(null, statement.getSchemaName(), statement.getTableName()) + " ("
				+ database.escapeColumnNameList(statement.getColumnNames()) + ")");
	}

	/**
	 * Update or insert a row. The columns that identify the row do not have to be a key.
	 */
	static List<String> insertOrUpdate(InsertOrUpdateStatement statement, List<String> standard,
			DqliteDatabase database) {
		List<String> keys = Arrays.stream(statement.getPrimaryKey().split(",")).map(String::strip).toList();
		Map<String, Object> values = statement.getColumnValues();
		String table = database.escapeTableName(null, statement.getSchemaName(), statement.getTableName());
		String row = keys.stream()
			.map((column) -> assign(column, " IS ", values.get(column), database))
			.collect(Collectors.joining(" AND ", " WHERE ", ""));
		String changes = values.keySet()
			.stream()
			.filter((column) -> !keys.contains(column) && statement.getAllowColumnUpdate(column))
			.map((column) -> assign(column, " = ", values.get(column), database))
			.collect(Collectors.joining(", "));
		List<String> script = new ArrayList<>();
		if (!changes.isEmpty()) {
			script.add("UPDATE " + table + " SET " + changes + row);
		}
		if (!statement.getOnlyUpdate()) {
			script.add("INSERT INTO " + table + " ("
					+ values.keySet()
						.stream()
						.map((column) -> database.escapeColumnName(null, null, null, column))
						.collect(Collectors.joining(", "))
					+ ") SELECT "
					+ values.values()
						.stream()
						.map((value) -> literal(value, database))
						.collect(Collectors.joining(", "))
					+ " WHERE NOT EXISTS (SELECT 1 FROM " + table + row + ")");
		}
		return script;
	}

	private static String assign(String column, String operator, Object value, DqliteDatabase database) {
		return database.escapeColumnName(null, null, null, column) + operator + literal(value, database);
	}

	private static String literal(Object value, DqliteDatabase database) {
		StringBuilder sql = new StringBuilder();
		new InsertGenerator().appendValue(sql, database, value);
		return sql.toString();
	}

	/**
	 * Tag the last change set. Its time is not unique, so the order is also used.
	 */
	static List<String> tagDatabase(TagDatabaseStatement statement, List<String> standard, DqliteDatabase database) {
		String table = database.escapeTableName(null, null, database.getDatabaseChangeLogTableName());
		return List.of("UPDATE " + table + " SET TAG = '" + database.escapeStringForDatabase(statement.getTag())
				+ "' WHERE rowid = (SELECT rowid FROM " + table
				+ " ORDER BY DATEEXECUTED DESC, ORDEREXECUTED DESC LIMIT 1)");
	}

}
