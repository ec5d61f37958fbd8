package io.github.dqlite4j.spring.internal.versions;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.history.BranchVersions;
import liquibase.GlobalConfiguration;
import liquibase.integration.spring.SpringLiquibase;

import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Commits a version of the data after Liquibase has run change sets, as
 * {@link MigrationCommit} does for Flyway. A changed change log table shows that there
 * were any.
 *
 * @param dataSource the data source of the application, because the one of Liquibase may
 * be closed
 */
public record LiquibaseCommit(Supplier<DataSource> dataSource) implements BeanPostProcessor {

	private static final Author LIQUIBASE = new Author("Liquibase", "");

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		return commit(bean, true);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		return commit(bean, false);
	}

	/**
	 * Commit if the bean is that of Liquibase.
	 * @param onlyFirst whether to commit only if there is no version yet
	 */
	private Object commit(Object bean, boolean onlyFirst) {
		if (bean instanceof SpringLiquibase liquibase) {
			String table = liquibase.getDatabaseChangeLogTable();
			try (Connection connection = this.dataSource.get().getConnection()) {
				if (connection.isWrapperFor(Versions.class)) {
					commitInTurn(connection, (table != null) ? table : "DATABASECHANGELOG", onlyFirst);
				}
			}
			catch (SQLException ex) {
				throw new BeanInitializationException("The changed data could not be committed as a version", ex);
			}
		}
		return bean;
	}

	/**
	 * Wait for other instances as long as Liquibase waits for its own lock.
	 */
	private static void commitInTurn(Connection connection, String table, boolean onlyFirst) throws SQLException {
		Duration waitTime = Duration.ofMinutes(GlobalConfiguration.CHANGELOGLOCK_WAIT_TIME.getCurrentValue());
		boolean isDefault = GlobalConfiguration.CHANGELOGLOCK_WAIT_TIME.getCurrentConfiguredValue()
			.wasDefaultValueUsed();
		Deadline deadline = Deadline.within(waitTime);
		connection.setAutoCommit(true);
		while (true) {
			try {
				commit(connection, table, onlyFirst);
				return;
			}
			catch (SQLException ex) {
				if (FailureOutcome.of(ex) != FailureOutcome.ROLLED_BACK || deadline.isOver()
						|| Thread.currentThread().isInterrupted()) {
					throw ex;
				}
				if (isDefault && connection.unwrap(HookableConnection.class).otherClients().isWriterWorking()) {
					deadline = Deadline.within(waitTime);
				}
				LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
			}
		}
	}

	private static void commit(Connection connection, String table, boolean onlyFirst) throws SQLException {
		BranchVersions versions = connection.unwrap(BranchVersions.class);
		if (onlyFirst && !versions.resolve("HEAD").parents().isEmpty()
				|| versions.status().stream().noneMatch((status) -> status.table().equalsIgnoreCase(table))) {
			return;
		}
		try (Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery(
						"SELECT id FROM \"" + table.replace("\"", "\"\"") + "\" ORDER BY orderexecuted DESC LIMIT 1")) {
			versions.commitMigrations(LIQUIBASE, "Change sets" + (rows.next() ? " up to " + rows.getString(1) : ""));
		}
	}

}
