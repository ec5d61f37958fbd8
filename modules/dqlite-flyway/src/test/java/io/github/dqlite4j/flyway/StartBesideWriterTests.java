package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.testing.Sql;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that Flyway only takes the write lock if it has something to write.
 */
@ExtendWith(TestDatabaseExtension.class)
@Timeout(120)
@Tag("slow")
class StartBesideWriterTests {

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final TestDatabase database;

	StartBesideWriterTests(TestDatabase database) {
		this.database = database.script("V2__log.sql", "create table log (entry text)")
			.script("R__again.sql", "insert into log values ('again')");
	}

	@AfterEach
	void endThreads() {
		this.threads.shutdownNow();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "group", "baseline", "schema" })
	void nothingToMigrateNeedsNoLock(String variant) throws SQLException {
		if (variant.equals("baseline")) {
			this.database.execute("create table older (id integer)");
		}
		FluentConfiguration configuration = impatient().group(variant.equals("group"))
			.baselineOnMigrate(variant.equals("baseline"))
			.defaultSchema(variant.equals("schema") ? "shop" : null);
		assertThat(configuration.load().migrate().migrationsExecuted).isEqualTo(2);
		try (Connection writer = writer()) {
			Flyway flyway = configuration.load();
			assertThat(flyway.migrate().migrationsExecuted).isZero();
			assertThat(flyway.validateWithResult().validationSuccessful).isTrue();
			assertThat(flyway.info().pending()).isEmpty();
		}
	}

	@Test
	void callbacksThatDoNotWriteRunBesideAWriter() throws SQLException {
		this.database.flyway().migrate();
		Events events = new Events();
		this.database.script("beforeValidate.sql", "select 1; select count(*) from log;")
			.script("afterMigrate.sql", "select count(*) from log");
		impatient().callbacks(events).load().migrate();
		List<Event> alone = List.copyOf(events.seen);
		events.seen.clear();
		try (Connection writer = writer()) {
			impatient().callbacks(events).load().migrate();
			assertThat(events.seen).isEqualTo(alone)
				.containsOnlyOnce(Event.BEFORE_VALIDATE, Event.BEFORE_MIGRATE, Event.AFTER_MIGRATE);
			this.database.script("afterMigrate.sql", "select * from nowhere");
			assertThatExceptionOfType(FlywayException.class).isThrownBy(impatient().load()::migrate)
				.withMessageContaining("nowhere");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "select 1; insert into log values ('callback') | select count(*) from log | 2",
					"select setval('counter', 7) | select nextval('counter') | 8" })
	void callbackThatWritesWaitsBeyondTheBusyTimeout(String script, String query, String expected) throws Exception {
		this.database.flyway().migrate();
		this.database.execute("create sequence counter");
		this.database.script("afterMigrate.sql", script);
		assertThat(migrateBehindAWriter(1, false, new Events())).isZero();
		assertThat(this.database.query(query)).containsExactly(expected);
	}

	@Test
	void javaCallbackReadsWithTheLock() throws Exception {
		this.database.flyway().migrate();
		BaseCallback seed = new BaseCallback() {

			@Override
			public boolean supports(Event event, Context context) {
				return event == Event.AFTER_VALIDATE;
			}

			@Override
			public void handle(Event event, Context context) {
				try (PreparedStatement query = context.getConnection()
					.prepareStatement("select 1 from log where entry = 'seed'");
						ResultSet rows = query.executeQuery()) {
					if (!rows.next()) {
						Sql.execute(context.getConnection(), "insert into log values ('seed')");
					}
				}
				catch (SQLException ex) {
					throw new IllegalStateException(ex);
				}
			}

		};
		migrateBehindAWriter(3, false, seed);
		assertThat(this.database.query("select entry from log")).containsExactly("again", "seed");
	}

	/**
	 * All three have found the script pending before any of them gets the lock.
	 */
	@ParameterizedTest
	@CsvSource({ "V3__next.sql, true, false", "V3__next.sql, false, false", "V3__next.sql, true, true",
			"R__again.sql, true, false", "R__again.sql, false, false", "R__again.sql, true, true" })
	void pendingScriptAndItsCallbacksRunOnce(String name, boolean inTransaction, boolean group) throws Exception {
		this.database.flyway().migrate();
		this.database.script(name, "insert into log values ('next')")
			.script(name + ".conf", "executeInTransaction=" + inTransaction);
		Events events = new Events();
		assertThat(migrateBehindAWriter(3, group, events)).isOne();
		assertThat(this.database.query("select entry from log")).containsExactly("again", "next");
		assertThat(events.seen).containsOnlyOnce(Event.BEFORE_EACH_MIGRATE, Event.AFTER_EACH_MIGRATE)
			.doesNotContain(Event.AFTER_EACH_MIGRATE_ERROR, Event.AFTER_MIGRATE_ERROR)
			.filteredOn(Event.AFTER_MIGRATE::equals)
			.hasSize(3);
		assertThat(events.seen).filteredOn(Event.BEFORE_REPEATABLES::equals).hasSize(name.startsWith("R") ? 1 : 0);
	}

	/**
	 * Start instances, and end a writer when all have waited for it.
	 * @return how many scripts they have run
	 */
	private int migrateBehindAWriter(int instances, boolean group, BaseCallback callback) throws Exception {
		List<Future<Integer>> running = new ArrayList<>();
		try (CapturedLog log = CapturedLog.of(WriteLock.class); Connection writer = writer()) {
			for (int i = 0; i < instances; i++) {
				Flyway flyway = impatient().lockRetryCount(50).group(group).callbacks(callback).load();
				running.add(this.threads.submit(() -> flyway.migrate().migrationsExecuted));
				assertThat(log.next()).contains("Waiting for the write lock");
			}
			writer.rollback();
		}
		int executed = 0;
		for (Future<Integer> instance : running) {
			executed += instance.get();
		}
		return executed;
	}

	private FluentConfiguration impatient() {
		return new TestDatabase(this.database.url() + "?busyTimeout=50ms", this.database.directory()).configure()
			.lockRetryCount(0);
	}

	private Connection writer() throws SQLException {
		Connection writer = this.database.connect();
		writer.setClientInfo(DqliteConnection.MAY_IDLE, "true");
		writer.setAutoCommit(false);
		Sql.execute(writer, "create table mine (id integer)");
		return writer;
	}

	private static final class Events extends BaseCallback {

		private final List<Event> seen = new CopyOnWriteArrayList<>();

		@Override
		public void handle(Event event, Context context) {
			this.seen.add(event);
		}

	}

}
