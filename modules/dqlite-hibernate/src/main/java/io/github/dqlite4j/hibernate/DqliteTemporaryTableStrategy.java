package io.github.dqlite4j.hibernate;

import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.hibernate.dialect.temptable.StandardLocalTemporaryTableStrategy;
import org.hibernate.query.sqm.mutation.spi.AfterUseAction;

/**
 * Temporary tables for bulk operations on entities with several tables. They belong to
 * one connection, are kept in the memory of the leader and are not replicated. A
 * connection reuses them. They are empty between operations and created again if they are
 * missing, so the driver may replace a session that has them.
 */
final class DqliteTemporaryTableStrategy extends StandardLocalTemporaryTableStrategy {

	static final DqliteTemporaryTableStrategy INSTANCE = new DqliteTemporaryTableStrategy();

	private DqliteTemporaryTableStrategy() {
	}

	@Override
	public String getTemporaryTableCreateCommand() {
		return SqlStatement.CREATE_SCRATCH_TABLE;
	}

	@Override
	public AfterUseAction getTemporaryTableAfterUseAction() {
		return AfterUseAction.CLEAN;
	}

}
