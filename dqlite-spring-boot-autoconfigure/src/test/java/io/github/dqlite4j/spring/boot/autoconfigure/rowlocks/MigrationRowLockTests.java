package io.github.dqlite4j.spring.boot.autoconfigure.rowlocks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

import javax.sql.DataSource;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.PausedWork;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a migration keeps the whole lock, even if it only writes rows.
 */
@Tag("slow")
class MigrationRowLockTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "flyway", "liquibase" })
	void migrationWaitsForOpenWritersAndStopsNoNewOne(String tool) throws Exception {
		DataSource source = new DriverManagerDataSource(node.url() + "?busyTimeout=4m");
		JdbcTemplate jdbc = new JdbcTemplate(source);
		migrate(tool, source, 1, "create table price (amount int)");
		try (PausedWork open = PausedWork.start((pause) -> new TransactionTemplate(new JdbcTransactionManager(source))
			.executeWithoutResult((status) -> {
				jdbc.update("insert into price values (1)");
				pause.run();
			}))) {
			FutureTask<?> migration = startWaiting(
					() -> migrate(tool, source, 2, "update price set amount = amount * 100"));
			jdbc.update("insert into price values (2)");
			open.finish();
			migration.get();
		}
		assertThat(jdbc.queryForList("select amount from price", Integer.class)).containsExactlyInAnyOrder(100, 200);
	}

	private static FutureTask<?> startWaiting(Callable<?> work) {
		FutureTask<?> task = new FutureTask<>(work);
		new Thread(task).start();
		ClusterAdministration leader = new ClusterAdministration(NodeAddress.parseList(node.address()),
				Awaiting.DEADLINE);
		Awaiting.until("it waits",
				() -> task.isDone() || leader.connections().stream().anyMatch(OpenConnection::waitsForLock));
		assertThat(task).isNotDone();
		return task;
	}

	private boolean migrate(String tool, DataSource source, int version, String sql) throws Exception {
		Path script = Files.writeString(this.directory.resolve("V" + version + "__step.sql"),
				"--liquibase formatted sql\n--changeset test:" + version + "\n" + sql + ";\n");
		if (tool.equals("flyway")) {
			return Flyway.configure()
				.dataSource(source)
				.locations("filesystem:" + this.directory)
				.load()
				.migrate().success;
		}
		SpringLiquibase liquibase = new SpringLiquibase();
		liquibase.setDataSource(source);
		liquibase.setResourceLoader(new DefaultResourceLoader());
		liquibase.setChangeLog("file:" + script);
		liquibase.afterPropertiesSet();
		return true;
	}

}
