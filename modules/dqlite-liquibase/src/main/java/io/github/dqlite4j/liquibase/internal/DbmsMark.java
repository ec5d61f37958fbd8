package io.github.dqlite4j.liquibase.internal;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import liquibase.Scope;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.executor.ExecutorService;
import liquibase.statement.core.RawParameterizedSqlStatement;

/**
 * Records that a database runs what a change log has for PostgreSQL. The history has no
 * row for a skipped change set, so without the mark a new one at the end of the change
 * log looks like one that was skipped.
 * <p>
 * The mark is an index without rows on the history table, and so is copied and dropped
 * with it. It names its change log, because several can share a history.
 */
enum DbmsMark {

	/** The database has no history table. */
	NO_HISTORY,

	/** The history has no mark, or there is no connection to look for it. */
	ABSENT,

	/** The history has the mark. */
	PRESENT;

	private static final String OBJECTS = SqlParser
		.verbatim("SELECT count(*), max(name = ? COLLATE NOCASE) FROM sqlite_schema WHERE tbl_name = ? COLLATE NOCASE");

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
	 * Mark the history, unless it has the mark or does not exist yet.
	 * @param database a database whose connection holds the write lock
	 */
	static void record(Database database, String changeLog) {
		if (of(database, changeLog) == ABSENT) {
			String sql = "CREATE INDEX " + Quoting.name(index(database, changeLog)) + " ON "
					+ Quoting.name(database.getDatabaseChangeLogTableName()) + " (ID) WHERE 0";
			try {
				Scope.getCurrentScope()
					.getSingleton(ExecutorService.class)
					.getExecutor("jdbc", database)
					.execute(new RawParameterizedSqlStatement(SqlParser.verbatim(sql)));
				database.commit();
			}
			catch (DatabaseException ex) {
				throw new UnexpectedLiquibaseException("The history can't be marked: " + sql, ex);
			}
		}
	}

	private static String index(Database database, String changeLog) {
		return database.getDatabaseChangeLogTableName() + " postgresql " + DatabaseChangeLog.normalizePath(changeLog);
	}

}
