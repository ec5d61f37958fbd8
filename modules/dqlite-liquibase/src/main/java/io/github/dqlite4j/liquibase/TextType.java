package io.github.dqlite4j.liquibase;

import liquibase.database.Database;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.ClobType;

/**
 * Types with text values. With their own names, SQLite would convert text that looks like
 * a number.
 */
@DataTypeInfo(name = "json", aliases = { "jsonb", "xml", "string", "citext" }, minParameters = 0, maxParameters = 1,
		priority = LiquibaseDataType.PRIORITY_DATABASE)
public class TextType extends ClobType {

	@Override
	public boolean supports(Database database) {
		return database instanceof DqliteDatabase;
	}

	@Override
	public DatabaseDataType toDatabaseDataType(Database database) {
		return new DatabaseDataType("TEXT");
	}

}
