package io.github.dqlite4j.liquibase.internal;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import liquibase.Scope;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.database.AbstractJdbcDatabase;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.executor.ExecutorService;
import liquibase.statement.core.RawParameterizedSqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Records that a database runs what a change log has for PostgreSQL. The history has no
 * row for a skipped change set, so without the mark a new one at the end of the change
 * log looks like one that was skipped.
 * <p>
 * The mark is an index without rows on the history table, and so is copied and dropped
 * with it. It names its change log, because several can share a history.
 */
public enum DbmsMark {

	/** The database has no history table. */
	NO_HISTORY,

	/** The history has no mark, or there is no connection to look for it. */
	ABSENT,

	/** The history has the mark. */
	PRESENT;

	private static final String OBJECTS = SqlParser
		.verbatim("SELECT count(*), max(name = ? COLLATE NOCASE) FROM sqlite_schema WHERE tbl_name = ? COLLATE NOCASE");

	private static final String CHANGE_LOG = "dqlite.changeLog";

	static DbmsMark of(Database database, String changeLog) {
		if (!(database.getConnection() instanceof JdbcConnection connection)) {
			return ABSENT;
		}
		try (PreparedStatement query = connection.getUnderlyingConnection().prepareStatement(OBJECTS)) {
			query.setString(1, index(database, changeLog));
			query.setString(2, database.getDatabaseChangeLogTableName());
			try (ResultSet objects = query.executeQuery()) {
				objects.next();
				return (objects.getInt(1) == 0) ? NO_HISTORY : objects.getBoolean(2) ? PRESENT : ABSENT;
			}
		}
		catch (SQLException ex) {
			throw new UnexpectedLiquibaseException(
					"The definition of " + database.getDatabaseChangeLogTableName() + " can't be read", ex);
		}
	}

	/**
	 * Choose the change log that the next lock records, or none.
	 */
	static void prepare(AbstractJdbcDatabase database, @Nullable String changeLog) {
		database.set(CHANGE_LOG, changeLog);
	}

	/**
	 * Mark the history if an update has read its change log as on PostgreSQL.
	 * @param database a database whose connection holds the write lock
	 */
	public static void record(AbstractJdbcDatabase database) throws DatabaseException {
		if (database.get(CHANGE_LOG) instanceof String changeLog && of(database, changeLog) == ABSENT) {
			String sql = "CREATE INDEX " + Quoting.name(index(database, changeLog)) + " ON "
					+ Quoting.name(database.getDatabaseChangeLogTableName()) + " (ID) WHERE 0";
			Scope.getCurrentScope()
				.getSingleton(ExecutorService.class)
				.getExecutor("jdbc", database)
				.execute(new RawParameterizedSqlStatement(SqlParser.verbatim(sql)));
			database.commit();
		}
	}

	private static String index(Database database, String changeLog) {
		return database.getDatabaseChangeLogTableName() + " postgresql " + DatabaseChangeLog.normalizePath(changeLog);
	}

}
