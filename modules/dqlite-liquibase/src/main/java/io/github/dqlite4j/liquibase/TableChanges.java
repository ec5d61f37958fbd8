package io.github.dqlite4j.liquibase;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import liquibase.change.ColumnConfig;
import liquibase.datatype.DataTypeFactory;
import liquibase.exception.DatabaseException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.sqlgenerator.core.AddColumnGenerator;
import liquibase.statement.ForeignKeyConstraint;
import liquibase.statement.core.AddAutoIncrementStatement;
import liquibase.statement.core.AddColumnStatement;
import liquibase.statement.core.AddDefaultValueStatement;
import liquibase.statement.core.AddForeignKeyConstraintStatement;
import liquibase.statement.core.AddPrimaryKeyStatement;
import liquibase.statement.core.AddUniqueConstraintStatement;
import liquibase.statement.core.DropColumnStatement;
import liquibase.statement.core.DropDefaultValueStatement;
import liquibase.statement.core.DropForeignKeyConstraintStatement;
import liquibase.statement.core.DropPrimaryKeyStatement;
import liquibase.statement.core.DropTableStatement;
import liquibase.statement.core.DropUniqueConstraintStatement;
import liquibase.statement.core.ModifyDataTypeStatement;

/**
 * Table changes that {@code ALTER TABLE} does not support in SQLite, or only in simple
 * cases.
 */
final class TableChanges {

	/**
	 * Definitions that {@code ADD COLUMN} rejects if the table has rows.
	 */
	private static final Pattern NOT_ADDABLE = Pattern
		.compile("DEFAULT (\\(|CURRENT_)|DEFAULT.* REFERENCES|PRIMARY KEY", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

	private TableChanges() {
	}

	static List<String> addColumn(AddColumnStatement statement, List<String> standard, DqliteDatabase database) {
		List<AddColumnStatement> columns = statement.isMultiple() ? statement.getColumns() : List.of(statement);
		String table = columns.get(0).getTableName();
		List<String> definitions = columns.stream().map((column) -> ColumnText.of(column, database)).toList();
		List<String> script = new ArrayList<>();
		if (definitions.stream().anyMatch((definition) -> NOT_ADDABLE.matcher(definition).find())) {
			script.addAll(rebuild(table, standard, database, (definition) -> definitions.forEach(definition::add)));
		}
		else {
			String alter = "ALTER TABLE " + database.escapeTableName(null, null, table) + " ADD COLUMN ";
			definitions.forEach((definition) -> script.add(alter + definition));
		}
		columns.stream()
			.filter(AddColumnStatement::isUnique)
			.map((column) -> new AddUniqueConstraintStatement(null, null, table,
					ColumnConfig.arrayFromNames(column.getColumnName()), column.getUniqueStatementName()))
			.forEach((unique) -> script.addAll(Statements.addUniqueConstraint(unique, List.of(), database)));
		return script;
	}

	static List<String> dropColumn(DropColumnStatement statement, List<String> standard, DqliteDatabase database) {
		List<DropColumnStatement> columns = statement.isMultiple() ? statement.getColumns() : List.of(statement);
		List<String> names = columns.stream().map(DropColumnStatement::getColumnName).toList();
		String name = columns.get(0).getTableName();
		return read(name, database, (table) -> {
			CreateTable definition = table.definition();
			if (definition != null && names.stream().anyMatch(definition::isPartOfKey)) {
				return rebuild(name, standard, database, (changed) -> names.forEach(changed::removeColumn));
			}
			List<String> script = new ArrayList<>();
			for (String column : names) {
				table.indexesOf(column).forEach((index) -> script.add("DROP INDEX " + Quoting.name(index)));
			}
			script.addAll(standard);
			return script;
		});
	}

	/**
	 * Drop a table. SQLite would keep the foreign keys that refer to it, and reject all
	 * inserts into their tables.
	 */
	static List<String> dropTable(DropTableStatement statement, List<String> standard, DqliteDatabase database) {
		List<String> script = new ArrayList<>();
		if (statement.isCascadeConstraints()) {
			String name = statement.getTableName();
			read(name, database, TableRebuild::referrers).forEach((referrer) -> script
				.addAll(rebuild(referrer, standard, database, (table) -> table.removeReferences(name))));
		}
		script.addAll(standard);
		return script;
	}

	static List<String> modifyDataType(ModifyDataTypeStatement statement, List<String> standard,
			DqliteDatabase database) {
		String type = DataTypeFactory.getInstance()
			.fromDescription(statement.getNewDataType(), database)
			.toDatabaseDataType(database)
			.toString();
		return rebuild(statement.getTableName(), standard, database, (table) -> {
			if (!table.isRowId(statement.getColumnName()) || !type.toUpperCase(Locale.ROOT).contains("INT")) {
				table.setType(statement.getColumnName(), type);
			}
		});
	}

	static List<String> addAutoIncrement(AddAutoIncrementStatement statement, List<String> standard,
			DqliteDatabase database) {
		return rebuild(statement.getTableName(), standard, database, (table) -> {
			table.removeConstraints(null, CreateTable.PRIMARY_KEY);
			table.setType(statement.getColumnName(), "INTEGER " + database
				.getAutoIncrementClause(statement.getStartWith(), statement.getIncrementBy(), null, null));
			table.setClause(statement.getColumnName(), CreateTable.PRIMARY_KEY, "PRIMARY KEY");
		});
	}

	static List<String> addDefaultValue(AddDefaultValueStatement statement, List<String> standard,
			DqliteDatabase database) {
		String value = standard.get(0).replaceFirst("(?s).*? SET DEFAULT ", "DEFAULT ");
		return rebuild(statement.getTableName(), standard, database,
				(table) -> table.setClause(statement.getColumnName(), "DEFAULT", value));
	}

	static List<String> dropDefaultValue(DropDefaultValueStatement statement, List<String> standard,
			DqliteDatabase database) {
		return rebuild(statement.getTableName(), standard, database,
				(table) -> table.setClause(statement.getColumnName(), "DEFAULT", null));
	}

	static List<String> addPrimaryKey(AddPrimaryKeyStatement statement, List<String> standard,
			DqliteDatabase database) {
		return rebuild(statement.getTableName(), standard, database, (table) -> table.add(afterAdd(standard)));
	}

	static List<String> dropPrimaryKey(DropPrimaryKeyStatement statement, List<String> standard,
			DqliteDatabase database) {
		return rebuild(statement.getTableName(), standard, database,
				(table) -> table.removeConstraints(null, CreateTable.PRIMARY_KEY));
	}

	static List<String> addForeignKey(AddForeignKeyConstraintStatement statement, List<String> standard,
			DqliteDatabase database) {
		return rebuild(statement.getBaseTableName(), standard, database, (table) -> table.add(afterAdd(standard)));
	}

	private static String afterAdd(List<String> standard) {
		return standard.get(0).replaceFirst("(?s).*? ADD ", "");
	}

	static List<String> dropForeignKey(DropForeignKeyConstraintStatement statement, List<String> standard,
			DqliteDatabase database) {
		return rebuild(statement.getBaseTableName(), standard, database,
				(table) -> remove(table, statement.getConstraintName(), "FOREIGN", "REFERENCES"));
	}

	static List<String> dropUniqueConstraint(DropUniqueConstraintStatement statement, List<String> standard,
			DqliteDatabase database) {
		String name = statement.getConstraintName();
		if (read(statement.getTableName(), database, (rebuild) -> rebuild.hasIndex(name))) {
			return List.of("DROP INDEX " + database.escapeIndexName(null, null, name));
		}
		return rebuild(statement.getTableName(), standard, database, (table) -> remove(table, name, "UNIQUE"));
	}

	private static void remove(CreateTable table, String name, String... kinds) {
		if (!table.removeConstraints(name, kinds)) {
			throw new UnexpectedLiquibaseException("There is no constraint " + name + " of this kind in " + table);
		}
	}

	/**
	 * Change the definition of a table.
	 * @return the statements; the standard ones if the table does not exist
	 */
	private static List<String> rebuild(String table, List<String> standard, DqliteDatabase database,
			Consumer<CreateTable> change) {
		return read(table, database, (rebuild) -> {
			CreateTable definition = rebuild.definition();
			if (definition == null) {
				return standard;
			}
			if (database.isAutoCommit()) {
				throw new UnexpectedLiquibaseException(
						"The table " + table + " can only be changed in this way within a "
								+ "transaction. Remove runInTransaction=\"false\" from the change set");
			}
			change.accept(definition);
			return rebuild.script(definition);
		});
	}

	private static <T> T read(String table, DqliteDatabase database, SchemaReader<T> reader) {
		try {
			return reader.read(new TableRebuild(database.connection(), table));
		}
		catch (SQLException | DatabaseException ex) {
			throw new UnexpectedLiquibaseException("The table " + table + " can't be read", ex);
		}
	}

	@FunctionalInterface
	private interface SchemaReader<T> {

		T read(TableRebuild rebuild) throws SQLException, DatabaseException;

	}

	/**
	 * The definition of a new column with its foreign key.
	 */
	private static final class ColumnText extends AddColumnGenerator {

		static String of(AddColumnStatement column, DqliteDatabase database) {
			String text = new ColumnText().generateSingleColumnSQL(column, database).replaceFirst("^ ADD ", "");
			String references = column.getConstraints()
				.stream()
				.filter(ForeignKeyConstraint.class::isInstance)
				.map((key) -> references((ForeignKeyConstraint) key, database))
				.collect(Collectors.joining());
			CreateTable normal = CreateTable.ofBody(text + references);
			normal.normalize();
			return normal.body();
		}

		private static String references(ForeignKeyConstraint key, DqliteDatabase database) {
			String parent = Objects.requireNonNullElseGet(key.getReferences(),
					() -> database.escapeTableName(null, null, key.getReferencedTableName()) + " ("
							+ database.escapeColumnNameList(key.getReferencedColumnNames()) + ")");
			return " CONSTRAINT " + database.escapeConstraintName(key.getForeignKeyName()) + " REFERENCES " + parent
					+ (key.isDeleteCascade() ? " ON DELETE CASCADE" : "")
					+ (key.isInitiallyDeferred() ? " DEFERRABLE INITIALLY DEFERRED" : "");
		}

	}

}
