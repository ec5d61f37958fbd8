package io.github.dqlite4j.liquibase;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;
import liquibase.Scope;
import liquibase.database.Database;
import liquibase.database.DatabaseFactory;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.LiquibaseException;
import liquibase.exception.LockException;
import liquibase.lockservice.LockServiceFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for processes that update the same database.
 */
@ExtendWith(TestDatabaseExtension.class)
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("slow")
class ChangeLogLockTests {

	private static final String STARTED = "begun";

	private static final String DONE = "done";

	private final TestDatabase database;

	ChangeLogLockTests(TestDatabase database) {
		this.database = database;
	}

	@Test
	void concurrentProcessesRunEachChangeSetOnce() throws Exception {
		for (int i = 1; i <= 10; i++) {
			this.database.changeSet("id: " + i + ((i == 5) ? "\nrunInTransaction: false" : ""),
					"- sql: {sql: 'create table step" + i + " (id int)'}\n- insert: {tableName: step" + i
							+ ", columns: [{column: {name: id, valueNumeric: 1}}]}\n");
		}
		List<JavaProcess> processes = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			processes.add(startUpdate());
		}
		for (JavaProcess process : processes) {
			try (process) {
				process.awaitLine(DONE);
			}
		}
		assertThat(this.database.query("select id from DATABASECHANGELOG order by ORDEREXECUTED")).containsExactly("1",
				"2", "3", "4", "5", "6", "7", "8", "9", "10");
		assertThat(this.database.query("select count(*) from step10")).containsExactly("1");
	}

	@Test
	void lockIsReleasedWhenItsProcessIsKilled() throws Exception {
		this.database.changeSet("id: 1", "- sql: {sql: 'create table first (id int)'}\n")
			.changeSet("id: 2", "- customChange: {class: " + Interruption.class.getName() + "}\n");
		try (JavaProcess process = startUpdate()) {
			process.awaitLine(STARTED);
			process.kill();
		}
		Interruption.action = () -> {
		};
		this.database.update();
		assertThat(this.database.query("select id from DATABASECHANGELOG order by ORDEREXECUTED")).containsExactly("1",
				"2");
	}

	@Test
	void lockIsReleasedAfterAnotherThreadHasEndedItsUpdate() throws Exception {
		this.database.changeSet("id: 1", "- customChange: {class: " + EndOfOtherUpdate.class.getName() + "}\n")
			.update();
		assertThat(this.database.query("select LOCKED from DATABASECHANGELOGLOCK")).containsExactly("f");
		assertThat(this.database.query("select id from DATABASECHANGELOG")).containsExactly("1");
	}

	@Test
	void failureRollsBackOnlyItsChangeSet() throws Exception {
		this.database.changeSet("id: 1", "- sql: {sql: 'create table one (id int)'}\n")
			.changeSet("id: 2",
					"- sql: {sql: 'create table two (id int)'}\n- sql: {sql: 'insert into absent values (1)'}\n");
		assertThatExceptionOfType(LiquibaseException.class).isThrownBy(this.database::update)
			.withMessageContaining("no such table: absent");
		assertThat(this.database.query("select id from DATABASECHANGELOG")).containsExactly("1");
		assertThat(this.database.query("select name from sqlite_schema where name in ('one', 'two')"))
			.containsExactly("one");
		assertThat(this.database.query("select LOCKED from DATABASECHANGELOGLOCK")).containsExactly("f");
	}

	@Test
	void scriptCanCommit() throws Exception {
		this.database
			.changeSet("id: 1", "- sql: {sql: 'create table one (id int); commit; create table two (id int)'}\n")
			.changeSet("id: 2", "- sql: {sql: 'create table three (id int)'}\n")
			.update();
		assertThat(this.database.query("select id from DATABASECHANGELOG")).containsExactly("1", "2");
		assertThat(this.database.query("select LOCKED from DATABASECHANGELOGLOCK")).containsExactly("f");
	}

	@Test
	void reportsTheOwnerOfTheLock() throws Exception {
		this.database.apply("- sql: {sql: 'create table one (id int)'}\n");
		this.database.execute("update DATABASECHANGELOGLOCK set LOCKED = 1, LOCKEDBY = 'app-1', "
				+ "LOCKGRANTED = '2026-12-01 10:00:00'");
		this.database.changeSet("id: 2", "- sql: {sql: 'create table two (id int)'}\n");
		assertThatExceptionOfType(LiquibaseException.class)
			.isThrownBy(() -> Scope.child("liquibase.changelogLockWaitTimeInMinutes", 0L, this.database::update))
			.withMessageContaining(
					"app-1 has been running a change set outside of a transaction since 2026-12-01T10:00:00Z");
	}

	@Test
	void defaultTimeDoesNotRunWhileTheHolderWorks() throws Exception {
		try (Connection holder = this.database.connect();
				Database waiter = DatabaseFactory.getInstance()
					.findCorrectDatabaseImplementation(
							new JdbcConnection(DriverManager.getConnection(this.database.url() + "?busyTimeout=0")))) {
			holder.setAutoCommit(false);
			Sql.execute(holder, "create table mine (id int)");
			AtomicInteger attempts = new AtomicInteger();
			DqliteLockService service = new DqliteLockService() {
				@Override
				public Long getChangeLogLockWaitTime() {
					// as if the default time were over
					return 0L;
				}

				@Override
				public boolean acquireLock() throws LockException {
					if (attempts.incrementAndGet() == 3) {
						assertThatNoException().isThrownBy(holder::commit);
					}
					return super.acquireLock();
				}
			};
			service.setDatabase(waiter);
			service.waitForLock();
			service.releaseLock();
			assertThat(attempts).hasValue(3);
		}
	}

	private JavaProcess startUpdate() throws Exception {
		return JavaProcess.start(ChangeLogLockTests.class, this.database.url(), this.database.directory().toString());
	}

	public static void main(String[] arguments) throws Exception {
		Interruption.action = () -> {
			print(STARTED);
			LockSupport.park();
		};
		new TestDatabase(arguments[0], Path.of(arguments[1])).update();
		print(DONE);
	}

	private static void print(String line) {
		try (PrintWriter output = new PrintWriter(new FileOutputStream(FileDescriptor.out))) {
			output.println(line);
		}
	}

	/**
	 * Does what Liquibase does at the end of every update.
	 */
	public static class EndOfOtherUpdate extends Interruption {

		@Override
		public void execute(Database database) {
			LockServiceFactory.getInstance().resetAll();
		}

	}

}
