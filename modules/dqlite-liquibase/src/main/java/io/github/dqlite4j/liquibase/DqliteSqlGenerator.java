package io.github.dqlite4j.liquibase;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.exception.Warnings;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGenerator;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.AddAutoIncrementStatement;
import liquibase.statement.core.AddColumnStatement;
import liquibase.statement.core.AddUniqueConstraintStatement;
import liquibase.statement.core.CreateTableStatement;
import liquibase.statement.core.CreateViewStatement;
import liquibase.statement.core.DropDefaultValueStatement;
import liquibase.statement.core.InsertOrUpdateStatement;
import liquibase.statement.core.ModifyDataTypeStatement;
import liquibase.statement.core.RenameTableStatement;
import liquibase.statement.core.RenameViewStatement;
import liquibase.statement.core.SetColumnRemarksStatement;
import liquibase.statement.core.SetNullableStatement;
import liquibase.statement.core.SetTableRemarksStatement;
import liquibase.statement.core.TagDatabaseStatement;

/**
 * Generates the statements that differ from other databases. The other ones are standard
 * SQL, which Liquibase generates and the driver supports.
 * <p>
 * A single generator for all types, because Liquibase only asks a generator without a
 * type parameter about statements of several types.
 */
@SuppressWarnings({ "rawtypes", "unchecked" })
public class DqliteSqlGenerator implements SqlGenerator {

	private static final Map<Class<?>, Translation> TRANSLATIONS = new HashMap<>();

	static {
		translate(CreateTableStatement.class, TableChanges::createTable);
		translate(RenameTableStatement.class, Statements::renameTable);
		translate(RenameViewStatement.class, Statements::renameView);
		translate(CreateViewStatement.class, Statements::createView);
		translate(SetNullableStatement.class, Statements::setNullable);
		translate(AddUniqueConstraintStatement.class, Statements::addUniqueConstraint);
		translate(InsertOrUpdateStatement.class, Statements::insertOrUpdate);
		translate(TagDatabaseStatement.class, Statements::tagDatabase);
		// remarks are not supported
		translate(SetTableRemarksStatement.class, (statement, standard, database) -> List.of());
		translate(SetColumnRemarksStatement.class, (statement, standard, database) -> List.of());
		translate(AddColumnStatement.class, TableChanges::addColumn);
		translate(ModifyDataTypeStatement.class, TableChanges::modifyDataType);
		translate(AddAutoIncrementStatement.class, TableChanges::addAutoIncrement);
		translate(DropDefaultValueStatement.class, TableChanges::dropDefaultValue);
	}

	private static <T extends SqlStatement> void translate(Class<T> type, Translation<T> translation) {
		TRANSLATIONS.put(type, translation);
	}

	@Override
	public int getPriority() {
		return PRIORITY_DATABASE + 1;
	}

	@Override
	public boolean supports(SqlStatement statement, Database database) {
		return database instanceof DqliteDatabase && TRANSLATIONS.containsKey(statement.getClass());
	}

	@Override
	public boolean generateStatementsIsVolatile(Database database) {
		return false;
	}

	@Override
	public boolean generateRollbackStatementsIsVolatile(Database database) {
		return false;
	}

	@Override
	public ValidationErrors validate(SqlStatement statement, Database database, SqlGeneratorChain chain) {
		return chain.validate(statement, database);
	}

	@Override
	public Warnings warn(SqlStatement statement, Database database, SqlGeneratorChain chain) {
		return chain.warn(statement, database);
	}

	@Override
	public Sql[] generateSql(SqlStatement statement, Database database, SqlGeneratorChain chain) {
		List<String> standard = Stream.ofNullable(chain.generateSql(statement, database))
			.flatMap(Arrays::stream)
			.map(Sql::toSql)
			.toList();
		List<String> script = TRANSLATIONS.get(statement.getClass())
			.translate(statement, standard, (DqliteDatabase) database);
		return script.stream().map(UnparsedSql::new).toArray(Sql[]::new);
	}

	/**
	 * Generates the SQL for a type of statement.
	 */
	@FunctionalInterface
	private interface Translation<T extends SqlStatement> {

		/**
		 * Return the SQL statements.
		 * @param standard the statements that Liquibase generates for an unknown database
		 */
		List<String> translate(T statement, List<String> standard, DqliteDatabase database);

	}

}
