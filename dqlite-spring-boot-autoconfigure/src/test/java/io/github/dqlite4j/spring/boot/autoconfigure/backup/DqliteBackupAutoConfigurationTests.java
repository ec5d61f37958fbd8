package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Objects;

import javax.sql.DataSource;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.BranchArchive;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.internal.backup.BackupScheduler;
import io.github.dqlite4j.spring.internal.backup.IntegrityCheck;
import io.github.dqlite4j.spring.internal.backup.LeaderBackupSource;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link DqliteBackupAutoConfiguration}, on the real engine.
 */
@Tag("slow")
@Tag("boot-4.0")
class DqliteBackupAutoConfigurationTests {

	@TempDir
	private Path directory;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner().withConfiguration(
			AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
					DqliteClusterAutoConfiguration.class, DqliteBackupAutoConfiguration.class));

	private ApplicationContextRunner embedded() {
		return this.contextRunner.withPropertyValues(
				"spring.datasource.dqlite.node.data-dir=" + this.directory.resolve("data"),
				"spring.datasource.dqlite.backup.directory=" + this.directory.resolve("backup"));
	}

	@Test
	void isDisabledByDefault() {
		this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=10.0.0.1")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(BackupScheduler.class));
	}

	@Test
	void loggerHasTheReleasedName() {
		assertThat(ReflectionTestUtils.getField(BackupScheduler.class, "logger"))
			.isSameAs(LoggerFactory.getLogger("io.github.dqlite4j.spring.boot.autoconfigure.backup.ScheduledBackup"));
	}

	@Test
	void leaderWritesABackupThatSqliteCanRead() {
		embedded().withPropertyValues("spring.datasource.dqlite.backup.schedule=0 0 0 1 1 *").run((context) -> {
			JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
			jdbc.execute("CREATE TABLE note (text TEXT)");
			jdbc.update("INSERT INTO note VALUES ('kept')");
			Path file = this.directory.resolve("copy.db");
			LeaderBackupSource source = new LeaderBackupSource(
					Cluster.shared(context.getBean(ClusterObserver.class).options()), () -> true,
					new IntegrityCheck(null));
			assertThat(source.copyTo("app", file).file()).isEqualTo(file);
			try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
					Statement statement = connection.createStatement();
					ResultSet rows = statement.executeQuery("SELECT text FROM note")) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getString(1)).isEqualTo("kept");
			}
		});
	}

	@Test
	void scheduledBackupAppearsInTheHealth() throws Exception {
		Path data = this.directory.resolve("data");
		try (DqliteNode node = DqliteNode.builder(data).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app");
				Statement statement = connection.createStatement()) {
			statement.execute("CREATE TABLE note (text TEXT)");
		}
		embedded().withPropertyValues("spring.datasource.dqlite.backup.schedule=1h").run((context) -> {
			BackupScheduler backup = context.getBean(BackupScheduler.class);
			Awaiting.until("a backup is taken",
					() -> backup.status().successes() == 1 && backup.status().problem() == null);
			assertThat(backup.status().lastFile()).isRegularFile().hasParent(this.directory.resolve("backup"));
			assertThat(context.getBean("dqliteBackupHealthContributor", HealthIndicator.class).health())
				.satisfies((health) -> {
					assertThat(Objects.requireNonNull(health).getStatus()).isEqualTo(Status.UP);
					assertThat(health.getDetails()).containsEntry("taken", 1L).containsKeys("newest", "file", "size");
				});
		});
	}

	@Test
	void scheduledBackupHasBranchesAndTags() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("data")).start();
				Connection connection = DriverManager
					.getConnection("jdbc:dqlite://" + node.address() + "/app?versions=true")) {
			Sql.execute(connection, "CREATE TABLE note (text TEXT)", "CALL dolt_commit('-Am', 'first')",
					"CALL dolt_tag('v1')", "CALL dolt_checkout('-b', 'draft')", "INSERT INTO note VALUES ('draft')");
		}
		embedded()
			.withPropertyValues("spring.datasource.dqlite.backup.schedule=1h",
					"spring.datasource.dqlite.versions.enabled=true")
			.run((context) -> {
				BackupScheduler backup = context.getBean(BackupScheduler.class);
				Awaiting.until("a backup is taken", () -> backup.status().successes() == 1);
				BranchArchive archive = BranchArchive.unpack(
						DatabaseBackup.branchesOf(Objects.requireNonNull(backup.status().lastFile())), this.directory);
				assertThat(Sql.rows("jdbc:sqlite:" + archive.registry().path(), "SELECT name FROM tag"))
					.containsExactly("v1");
				assertThat(Sql.rows("jdbc:sqlite:" + archive.branches().get(1).path(), "SELECT text FROM note"))
					.containsExactly("draft");
			});
	}

	@Test
	void followerTakesNoBackup() throws Exception {
		try (DqliteNode leader = DqliteNode.builder(this.directory.resolve("leader")).start()) {
			embedded()
				.withPropertyValues("spring.datasource.dqlite.node.join=" + leader.address(),
						"spring.datasource.dqlite.backup.schedule=1h")
				.run((context) -> {
					Sql.execute("jdbc:dqlite://" + leader.address() + "/app", "CREATE TABLE note (text TEXT)");
					BackupScheduler backup = context.getBean(BackupScheduler.class);
					Awaiting.until("the missing backup is reported",
							() -> String.valueOf(backup.status().problem()).contains("no backup yet"));
					assertThat(backup.status().successes()).isZero();
				});
		}
	}

	@Test
	void coversAllDatabasesAndRefusesToStartEmptyBesideThem() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("data")).start()) {
			for (String database : new String[] { "app", "second" }) {
				Sql.execute("jdbc:dqlite://" + node.address() + "/" + database, "CREATE TABLE note (text TEXT)");
			}
		}
		embedded().withPropertyValues("spring.datasource.dqlite.backup.schedule=1h").run((context) -> {
			BackupScheduler backup = context.getBean(BackupScheduler.class);
			Awaiting.until("both backups are taken", () -> backup.status().successes() == 2);
			assertThat(this.directory.resolve("backup")).isDirectoryContaining("glob:**/app-*.db")
				.isDirectoryContaining("glob:**/second-*.db");
		});
		embedded().withPropertyValues("spring.datasource.dqlite.node.data-dir=" + this.directory.resolve("new"))
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(DqliteConfigurationException.class)
				.hasMessageContainingAll("[app, second]", "dqlite restore", "move the backups away"));
		embedded().run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void rejectsAUrlAsTheDirectory() {
		embedded().withPropertyValues("spring.datasource.dqlite.backup.directory=s3://bucket/app")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContaining("is a URL with the scheme 's3'"));
	}

	@Test
	void rejectsABackupTakenDuringARestoreAlsoWithoutTheCheck() {
		embedded().withPropertyValues("spring.datasource.dqlite.backup.schedule=0 0 0 1 1 *").run((context) -> {
			JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
			LeaderBackupSource source = new LeaderBackupSource(
					Cluster.shared(context.getBean(ClusterObserver.class).options()), () -> true, BackupListener.NONE);
			// the schema grows from one page to several
			for (int i = 0; i < 6; i++) {
				Path file = this.directory.resolve(i + ".db");
				jdbc.execute("CREATE TABLE dqlite_unfinished_restore (source TEXT)");
				jdbc.execute("CREATE TABLE t" + i + " (a TEXT DEFAULT '" + "x".repeat(1900) + "')");
				assertThatIOException().isThrownBy(() -> source.copyTo("app", file))
					.withMessageContaining("was not finished");
				assertThat(file).doesNotExist();
				jdbc.execute("DROP TABLE dqlite_unfinished_restore");
				assertThat(source.copyTo("app", file).file()).exists();
			}
		});
	}

	@Test
	void rejectsAnInvalidSchedule() {
		embedded().withPropertyValues("spring.datasource.dqlite.backup.schedule=often")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.satisfies((ex) -> assertThat(context.getStartupFailure())
					.hasStackTraceContaining(InvalidConfigurationPropertyValueException.class.getName())
					.hasStackTraceContaining("such as '6h'")));
	}

	@Test
	void requiresSqliteForChecks() {
		embedded().withClassLoader(new FilteredClassLoader(SQLiteConfig.class))
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(DqliteConfigurationException.class)
				.hasMessageContaining("Add the dependency org.xerial:sqlite-jdbc"));
	}

	@Test
	void checksCanBeDisabled() {
		embedded().withClassLoader(new FilteredClassLoader(SQLiteConfig.class))
			.withPropertyValues("spring.datasource.dqlite.backup.check=false")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(BackupScheduler.class));
	}

}
