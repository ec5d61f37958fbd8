package io.github.dqlite4j.liquibase;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import liquibase.change.ColumnConfig;
import liquibase.datatype.DataTypeFactory;
import liquibase.sqlgenerator.core.AddColumnGenerator;
import liquibase.statement.ForeignKeyConstraint;
import liquibase.statement.core.AddAutoIncrementStatement;
import liquibase.statement.core.AddColumnStatement;
import liquibase.statement.core.AddUniqueConstraintStatement;
import liquibase.statement.core.CreateTableStatement;
import liquibase.statement.core.DropDefaultValueStatement;
import liquibase.statement.core.ModifyDataTypeStatement;
import org.jspecify.annotations.Nullable;

/**
 * Changes of tables for which Liquibase has no standard SQL. The driver does the work.
 */
final class TableChanges {

	private static final Pattern DEFERRED = Pattern.compile("(DEFERRABLE )?INITIALLY DEFERRED( DEFERRABLE)?");

	private TableChanges() {
	}

	/**
	 * Declare a primary key as NOT NULL, as it is in other databases, and put the words
	 * of a deferred key into SQLite's order.
	 */
	static List<String> createTable(CreateTableStatement statement, List<String> standard, DqliteDatabase database) {
		String sql = DEFERRED.matcher(standard.get(0)).replaceAll("DEFERRABLE INITIALLY DEFERRED");
		TableDefinition table = TableDefinition.parse(sql);
		List<String> key = table.primaryColumns();
		StringBuilder text = new StringBuilder(sql);
		for (TableDefinition.Column column : table.columns()) {
			if (!column.notNull() && key.stream().anyMatch(column.name()::equalsIgnoreCase)) {
				text.insert(column.place().end() + text.length() - sql.length(), " NOT NULL");
			}
		}
		return List.of(text.toString());
	}

	static List<String> addColumn(AddColumnStatement statement, List<String> standard, DqliteDatabase database) {
		List<AddColumnStatement> columns = statement.isMultiple() ? statement.getColumns() : List.of(statement);
		String schema = columns.get(0).getSchemaName();
		String table = columns.get(0).getTableName();
		List<String> script = new ArrayList<>();
		script.add(columns.stream()
			.map((column) -> " ADD COLUMN " + ColumnText.of(column, database))
			.collect(Collectors.joining(",", "ALTER TABLE " + database.escapeTableName(null, schema, table), "")));
		columns.stream()
			.filter(AddColumnStatement::isUnique)
			.map((column) -> new AddUniqueConstraintStatement(null, schema, table,
					ColumnConfig.arrayFromNames(column.getColumnName()), column.getUniqueStatementName()))
			.forEach((unique) -> script.addAll(Statements.addUniqueConstraint(unique, List.of(), database)));
		return script;
	}

	static List<String> modifyDataType(ModifyDataTypeStatement statement, List<String> standard,
			DqliteDatabase database) {
		return List
			.of(alterColumn(statement.getSchemaName(), statement.getTableName(), statement.getColumnName(), database)
					+ "TYPE "
					+ DataTypeFactory.getInstance()
						.fromDescription(statement.getNewDataType(), database)
						.toDatabaseDataType(database));
	}

	static List<String> addAutoIncrement(AddAutoIncrementStatement statement, List<String> standard,
			DqliteDatabase database) {
		return List.of(alterColumn(statement.getSchemaName(), statement.getTableName(), statement.getColumnName(),
				database) + "ADD "
				+ database.getAutoIncrementClause(statement.getStartWith(), statement.getIncrementBy(), null, null));
	}

	static List<String> dropDefaultValue(DropDefaultValueStatement statement, List<String> standard,
			DqliteDatabase database) {
		return List
			.of(alterColumn(statement.getSchemaName(), statement.getTableName(), statement.getColumnName(), database)
					+ "DROP DEFAULT");
	}

	static String alterColumn(@Nullable String schema, String table, String column, DqliteDatabase database) {
		return "ALTER TABLE " + database.escapeTableName(null, schema, table) + " ALTER COLUMN "
				+ database.escapeColumnName(null, null, null, column) + " ";
	}

	/**
	 * The definition of a new column with its foreign key, which then needs no rebuild.
	 */
	private static final class ColumnText extends AddColumnGenerator {

		static String of(AddColumnStatement column, DqliteDatabase database) {
			return new ColumnText().generateSingleColumnSQL(column, database).replaceFirst("^ ADD ", "")
					+ column.getConstraints()
						.stream()
						.filter(ForeignKeyConstraint.class::isInstance)
						.map((key) -> references((ForeignKeyConstraint) key, database))
						.collect(Collectors.joining());
		}

		private static String references(ForeignKeyConstraint key, DqliteDatabase database) {
			String parent = Objects.requireNonNullElseGet(key.getReferences(),
					() -> database.escapeTableName(null, null, key.getReferencedTableName()) + " ("
							+ database.escapeColumnNameList(key.getReferencedColumnNames()) + ")");
			return " CONSTRAINT " + database.escapeConstraintName(key.getForeignKeyName()) + " REFERENCES " + parent
					+ (key.isDeleteCascade() ? " ON DELETE CASCADE" : "") + (key.isInitiallyDeferred()
							? " DEFERRABLE INITIALLY DEFERRED" : key.isDeferrable() ? " DEFERRABLE" : "");
		}

	}

}
