package io.github.dqlite4j.liquibase.internal;

import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.liquibase.DqliteDatabase;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.ClobType;
import liquibase.datatype.core.DateTimeType;
import liquibase.datatype.core.TimestampType;
import liquibase.datatype.core.UUIDType;
import liquibase.exception.UnexpectedLiquibaseException;

/**
 * The types of which Liquibase would leave out a part for a database that it does not
 * know. They get the declarations that they have on PostgreSQL.
 */
public final class ColumnTypes {

	private static final Pattern ZONE = Pattern.compile("(?i)timestamptz|with[\\s_]+time\\s*zone");

	private ColumnTypes() {
	}

	/**
	 * Return whether a database is dqlite with PostgreSQL's dialect. To verbatim SQL, the
	 * names of these types mean numbers.
	 */
	private static boolean isTranslated(Database database) {
		try {
			return database instanceof DqliteDatabase && !(database.getConnection() instanceof JdbcConnection connection
					&& connection.getUnderlyingConnection().unwrap(DqliteConnection.class).options().verbatim());
		}
		catch (SQLException ex) {
			throw new UnexpectedLiquibaseException("The options of the dqlite connection can't be read", ex);
		}
	}

	private static boolean hasZone(LiquibaseDataType type) {
		return ZONE.matcher(String.valueOf(type.getRawDefinition())).find();
	}

	private static DatabaseDataType timestamp(LiquibaseDataType type) {
		Object[] sizes = type.getParameters();
		return new DatabaseDataType("TIMESTAMP" + ((sizes.length > 0) ? "(" + sizes[sizes.length - 1] + ")" : "")
				+ (hasZone(type) ? " WITH TIME ZONE" : ""));
	}

	/**
	 * A timestamp that keeps its zone.
	 */
	@DataTypeInfo(name = "timestamp", aliases = { "timestamptz", "java.sql.Types.TIMESTAMP_WITH_TIMEZONE" },
			minParameters = 0, maxParameters = 1, priority = LiquibaseDataType.PRIORITY_DEFAULT + 1)
	public static final class Timestamp extends TimestampType {

		@Override
		public boolean supports(Database database) {
			return database instanceof DqliteDatabase;
		}

		@Override
		public DatabaseDataType toDatabaseDataType(Database database) {
			return supports(database) ? timestamp(this) : super.toDatabaseDataType(database);
		}

	}

	/**
	 * A timestamp that keeps its precision.
	 */
	@DataTypeInfo(name = "datetime", aliases = { "datetime2" }, minParameters = 0, maxParameters = 1,
			priority = LiquibaseDataType.PRIORITY_DEFAULT + 1)
	public static final class DateTime extends DateTimeType {

		@Override
		public boolean supports(Database database) {
			return isTranslated(database);
		}

		@Override
		public DatabaseDataType toDatabaseDataType(Database database) {
			return supports(database) ? timestamp(this) : super.toDatabaseDataType(database);
		}

	}

	/**
	 * JSON, which is then checked and compared by value.
	 */
	@DataTypeInfo(name = "json", aliases = "jsonb", minParameters = 0, maxParameters = 0,
			priority = LiquibaseDataType.PRIORITY_DATABASE + 1)
	public static final class Json extends ClobType {

		@Override
		public boolean supports(Database database) {
			return isTranslated(database);
		}

		@Override
		public DatabaseDataType toDatabaseDataType(Database database) {
			return new DatabaseDataType(getRawDefinition().toUpperCase(Locale.ROOT));
		}

	}

	/**
	 * A UUID, instead of a text of its length.
	 */
	@DataTypeInfo(name = "uuid", aliases = { "uniqueidentifier", "java.util.UUID" }, minParameters = 0,
			maxParameters = 0, priority = LiquibaseDataType.PRIORITY_DEFAULT + 1)
	public static final class Uuid extends UUIDType {

		@Override
		public boolean supports(Database database) {
			return isTranslated(database);
		}

		@Override
		public DatabaseDataType toDatabaseDataType(Database database) {
			return supports(database) ? new DatabaseDataType("UUID") : super.toDatabaseDataType(database);
		}

	}

}
