package io.github.dqlite4j.liquibase;

import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.testing.Sql;
import liquibase.Scope;
import liquibase.changelog.FastCheckService;
import liquibase.exception.LiquibaseException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that Liquibase only takes the write lock if a change set is pending.
 */
@ExtendWith(TestDatabaseExtension.class)
@Timeout(120)
@Tag("slow")
class StartBesideWriterTests {

	private static final String INSERT = "- sql: {sql: 'insert into log values (1)'}\n";

	private final TestDatabase database;

	StartBesideWriterTests(TestDatabase database) {
		this.database = database;
	}

	@Test
	void nothingToUpdateNeedsNoLock() throws Exception {
		this.database.changeSet("id: 1", "- sql: {sql: 'create table log (entry int)'}\n")
			.changeSet("id: 2\nrunOnChange: true", INSERT)
			.changeSet("id: 3\ndbms: oracle", INSERT);
		start();
		try (Connection writer = writer()) {
			start();
		}
		assertThat(this.database.query("select count(*) from log")).containsExactly("1");
	}

	@Test
	void runAlwaysNeedsTheLockAndRunsOnceForEachStart() throws Exception {
		this.database.changeSet("id: 1", "- sql: {sql: 'create table log (entry int)'}\n")
			.changeSet("id: 2\nrunAlways: true", INSERT);
		start();
		try (Connection writer = writer()) {
			assertThatExceptionOfType(LiquibaseException.class).isThrownBy(this::start)
				.withMessageContaining("another connection holds the write lock");
		}
		start();
		assertThat(this.database.query("select count(*) from log")).containsExactly("2");
	}

	/**
	 * Update as a new process would, and fail rather than wait.
	 */
	private void start() throws Exception {
		Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
		TestDatabase impatient = new TestDatabase(this.database.url() + "?busyTimeout=50ms", this.database.directory());
		Scope.child("liquibase.changelogLockWaitTimeInMinutes", 0L, impatient::update);
	}

	private Connection writer() throws SQLException {
		Connection writer = this.database.connect();
		writer.setClientInfo(DqliteConnection.MAY_IDLE, "true");
		writer.setAutoCommit(false);
		Sql.execute(writer, "create table mine (id integer)");
		return writer;
	}

}
