package io.github.dqlite4j.liquibase;

import java.util.Locale;

import io.github.dqlite4j.liquibase.internal.ColumnTypes;
import liquibase.database.Database;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.ClobType;

/**
 * Types with text values. With their own names, SQLite would convert text that looks like
 * a number. With {@code strict}, JSON keeps its type, to be checked and compared by
 * value.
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
		String name = String.valueOf(getRawDefinition()).strip().toUpperCase(Locale.ROOT);
		return new DatabaseDataType((name.startsWith("JSON") && ColumnTypes.isStrict(database)) ? name : "TEXT");
	}

}
