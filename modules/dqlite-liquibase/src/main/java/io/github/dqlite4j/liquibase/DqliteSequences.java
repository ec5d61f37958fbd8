package io.github.dqlite4j.liquibase;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import liquibase.database.Database;
import liquibase.exception.DatabaseException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.snapshot.SnapshotGenerator;
import liquibase.snapshot.jvm.SequenceSnapshotGenerator;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.RawParameterizedSqlStatement;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Schema;

/**
 * Finds the sequences, which the driver stores in a table.
 */
@SuppressWarnings({ "rawtypes", "unchecked" })
public class DqliteSequences extends SequenceSnapshotGenerator {

	private static final String TABLE = "SELECT 1 FROM sqlite_schema WHERE name = 'dqlite_sequence'";

	private static final String SELECT = """
			SELECT name AS SEQUENCE_NAME, start_value AS START_VALUE, increment_by AS INCREMENT_BY,
				nullif(minimum_value, -9223372036854775808) AS MIN_VALUE,
				nullif(maximum_value, 9223372036854775807) AS MAX_VALUE, iif(cycles, 'Y', NULL) AS WILL_CYCLE
			FROM dqlite_sequence""";

	@Override
	public int getPriority(Class<? extends DatabaseObject> objectType, Database database) {
		return (database instanceof DqliteDatabase) ? super.getPriority(objectType, database) : PRIORITY_NONE;
	}

	@Override
	public Class<? extends SnapshotGenerator>[] replaces() {
		return new Class[] { SequenceSnapshotGenerator.class };
	}

	@Override
	protected SqlStatement getSelectSequenceStatement(Schema schema, Database database) {
		try (Statement statement = ((DqliteDatabase) database).connection().createStatement();
				ResultSet table = statement.executeQuery(SqlParser.verbatim(TABLE))) {
			boolean any = table.next();
			return new RawParameterizedSqlStatement(
					any ? SqlParser.verbatim(SELECT) : "SELECT NULL AS SEQUENCE_NAME WHERE 0");
		}
		catch (SQLException | DatabaseException ex) {
			throw new UnexpectedLiquibaseException("The sequences can't be read", ex);
		}
	}

}
