package io.github.dqlite4j.liquibase;

import java.sql.SQLException;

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
		try {
			boolean any = new TableRebuild(((DqliteDatabase) database).connection(), "dqlite_sequence")
				.definition() != null;
			return new RawParameterizedSqlStatement(any
					? "SELECT name AS SEQUENCE_NAME, start_value AS START_VALUE, increment_by AS INCREMENT_BY FROM dqlite_sequence"
					: "SELECT NULL AS SEQUENCE_NAME WHERE 0");
		}
		catch (SQLException | DatabaseException ex) {
			throw new UnexpectedLiquibaseException("The sequences can't be read", ex);
		}
	}

}
