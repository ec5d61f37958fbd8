package io.github.dqlite4j.flyway;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for migrations on a cluster of three nodes whose leader is killed.
 */
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@Tag("slow")
class ClusterMigrationTests {

	private static final int STEPS = 6;

	private static final int ROWS = 400;

	@TempDir
	private Path directory;

	private final ClusterProcesses nodes = new ClusterProcesses();

	private TestDatabase database;

	@BeforeEach
	void startNodes() throws Exception {
		// no election on a busy machine
		this.nodes.start(3, this.directory, "--latency", "100");
		this.database = new TestDatabase(this.nodes.url("app"),
				Files.createDirectory(this.directory.resolve("migrations")));
	}

	@AfterEach
	void stopNodes() {
		this.nodes.close();
	}

	@Test
	void rollsBackAMigrationWhenTheLeaderIsKilled() throws SQLException {
		this.database.script("V1__log.sql", "create table log(entry text)");
		V2__Interrupted migration = new V2__Interrupted(this::killLeader);
		Flyway interrupted = this.database.configure().javaMigrations(migration).load();
		assertThatExceptionOfType(FlywayException.class).isThrownBy(interrupted::migrate);
		assertThat(this.database.objects()).containsExactly("table log");
		assertThat(this.database.applied()).containsExactly("1 log 1");
		Flyway undisturbed = this.database.configure().javaMigrations(new V2__Interrupted(() -> {
		})).load();
		assertThat(undisturbed.migrate().migrationsExecuted).isEqualTo(1);
		assertThat(this.database.objects()).containsExactly("table interrupted", "table log");
		assertThat(this.database.query("select count(*) from log")).containsExactly("2");
		assertThat(this.database.applied()).containsExactly("1 log 1", "2 Interrupted 1");
	}

	@Test
	void rollsBackAMigrationWhenTheLeaderIsKilledBeforeTheCommit() throws SQLException {
		this.database.script("V1__log.sql", "create table log(entry text)")
			.script("V3__after.sql", "insert into log values ('after')")
			.script("afterMigrate.sql", "insert into log values ('end')");
		V2__Interrupted migration = new V2__Interrupted(() -> {
		});
		Flyway flyway = this.database.configure()
			.javaMigrations(migration)
			.callbacks(new AfterVersion("2", this::killLeader))
			.load();
		assertThatExceptionOfType(FlywayException.class).isThrownBy(flyway::migrate);
		assertThat(this.database.applied()).containsExactly("1 log 1");
		assertThat(this.database.configure().javaMigrations(migration).load().migrate().migrationsExecuted)
			.isEqualTo(2);
		assertThat(this.database.query("select entry from log order by rowid")).containsExactly("before", "later",
				"after", "end");
	}

	/**
	 * The leader is killed at a random time.
	 */
	@RepeatedTest(2)
	void migrationsAreAtomicWhenTheLeaderIsKilled(RepetitionInfo repetition) throws Exception {
		for (int version = 1; version <= STEPS; version++) {
			String insert = "insert into step" + version + " values (1);\n";
			this.database.script("V" + version + "__step.sql",
					"create table step" + version + "(id integer);\n" + insert.repeat(ROWS));
		}
		int rounds = Integer.getInteger("dqlite.test.repetitions", 1);
		for (int round = 0; round < rounds; round++) {
			if (round > 0) {
				this.database.flyway().clean();
			}
			long delay = new SplittableRandom(repetition.getCurrentRepetition() * 1000L + round).nextLong(300);
			NodeProcess leader = killLeaderWhileMigrating(delay);
			assertThat(completeSteps()).as("killed after %d ms", delay).isEqualTo(appliedVersions());
			leader.restart();
			this.database.flyway().migrate();
			assertThat(completeSteps()).isEqualTo(appliedVersions()).isEqualTo(List.of("1", "2", "3", "4", "5", "6"));
		}
	}

	private NodeProcess killLeaderWhileMigrating(long delayMillis) throws Exception {
		NodeProcess leader = this.nodes.leader();
		ExecutorService executor = Executors.newSingleThreadExecutor();
		try {
			CountDownLatch begun = new CountDownLatch(1);
			Flyway flyway = this.database.configure().callbacks(new AfterVersion("1", begun::countDown)).load();
			Future<?> migration = executor.submit(flyway::migrate);
			assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
			try {
				migration.get(delayMillis, TimeUnit.MILLISECONDS);
			}
			catch (TimeoutException ex) {
				// the leader is killed now
			}
			leader.kill();
			try {
				migration.get(1, TimeUnit.MINUTES);
			}
			catch (ExecutionException ex) {
				assertThat(ex).hasCauseInstanceOf(FlywayException.class);
			}
		}
		finally {
			executor.shutdownNow();
		}
		return leader;
	}

	private void killLeader() {
		this.nodes.leader().kill();
	}

	private List<String> completeSteps() throws SQLException {
		List<String> complete = new ArrayList<>();
		for (String table : this.database.objects()) {
			String name = table.substring(table.indexOf(' ') + 1);
			assertThat(this.database.query("select count(*) from " + name)).containsExactly(String.valueOf(ROWS));
			complete.add(name.substring("step".length()));
		}
		return complete;
	}

	private List<String> appliedVersions() throws SQLException {
		return this.database.query("select version from flyway_schema_history where success order by installed_rank");
	}

	private static final class V2__Interrupted extends BaseJavaMigration {

		private final Runnable interruption;

		private V2__Interrupted(Runnable interruption) {
			this.interruption = interruption;
		}

		@Override
		public void migrate(Context context) throws Exception {
			Connection connection = context.getConnection();
			try (Statement statement = connection.createStatement()) {
				statement.execute("create table interrupted(id integer primary key)");
				statement.executeUpdate("insert into log values ('before')");
				this.interruption.run();
				statement.executeUpdate("insert into log values ('later')");
			}
		}

	}

}
