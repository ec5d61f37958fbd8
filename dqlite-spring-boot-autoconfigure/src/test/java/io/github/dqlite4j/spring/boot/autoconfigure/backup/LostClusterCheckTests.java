package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

import javax.sql.DataSource;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.tls.PemCertificates;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LostClusterCheck}, on the real engine.
 */
@Tag("slow")
@Tag("boot-4.0")
class LostClusterCheckTests {

	private static final String NODE = "spring.datasource.dqlite.node.";

	@TempDir
	private Path lost;

	@TempDir
	private Path directory;

	private ApplicationContextRunner application() {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
							DqliteClusterAutoConfiguration.class, DqliteBackupAutoConfiguration.class))
			.withPropertyValues("spring.datasource.dqlite.backup.directory=" + this.lost.resolve("backup"));
	}

	@BeforeEach
	void backUpAClusterThatIsThenLost() throws Exception {
		Files.createDirectory(this.lost.resolve("backup"));
		try (DqliteNode node = DqliteNode.builder(this.lost.resolve("data")).diskReserve(0).start()) {
			for (String database : List.of("app", "app-2")) {
				Sql.execute(url(node, database), "CREATE TABLE note (text TEXT)");
				for (int day = 1; day <= 2; day++) {
					new DatabaseBackup(new Cluster(DqliteUrl.parse(url(node, database))), BackupListener.NONE)
						.run(backup(database, day));
				}
			}
		}
		Files.writeString(backup("app-2", 3), "damaged");
	}

	private Path backup(String database, int day) {
		return this.lost.resolve("backup/" + database + "-2020010" + day + "T000000Z.db");
	}

	private static String url(DqliteNode node, String database) {
		return "jdbc:dqlite://" + node.address() + "/" + database;
	}

	private ApplicationContextRunner instance(String name) {
		return application().withPropertyValues(NODE + "data-dir=" + this.directory.resolve(name));
	}

	private static String refusal(ApplicationContextRunner runner) {
		AtomicReference<String> message = new AtomicReference<>();
		runner.run((context) -> assertThat(context.getStartupFailure()).rootCause()
			.isInstanceOf(DqliteConfigurationException.class)
			.satisfies((ex) -> message.set(ex.getMessage())));
		return message.get();
	}

	@Test
	void singleInstanceFoundsNothingAndNamesTheNewestWholeBackupOfEachDatabase() {
		assertThat(refusal(instance("data"))).contains(
				"dqlite server --data-dir " + this.directory.resolve("data") + " --address 127.0.0.1:9099",
				"dqlite restore -n 127.0.0.1:9099 -d app " + backup("app", 2),
				"dqlite restore -n 127.0.0.1:9099 -d app-2 " + backup("app-2", 2));
		assertThat(this.directory).isEmptyDirectory();
	}

	@Test
	void threeInstancesFoundNothingAndAllSayWhy() throws Exception {
		List<String> addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			List<CompletableFuture<String>> refusals = addresses.stream()
				.map((address) -> instance("data" + addresses.indexOf(address)).withPropertyValues(
						NODE + "address=" + address, NODE + "join=" + String.join(",", addresses),
						NODE + "join-timeout=2s"))
				.map((runner) -> CompletableFuture.supplyAsync(() -> refusal(runner), threads))
				.toList();
			assertThat(refusals.stream().map(CompletableFuture::join))
				.allSatisfy((message) -> assertThat(message).contains("has no data", "-d app ", "-d app-2 "));
		}
		finally {
			threads.shutdownNow();
		}
		assertThat(this.directory).isEmptyDirectory();
	}

	@Test
	void restoredInstanceMovesToItsAddressAndAnEmptyOneJoinsItWithTls() throws Exception {
		try (DqliteNode server = DqliteNode.builder(this.directory.resolve("first")).diskReserve(0).start()) {
			Sql.execute(url(server, "app"), "CREATE TABLE note AS SELECT 'restored' AS text");
		}
		String address = FreePort.address();
		String[] bundle = new PemCertificates(this.directory).authority("root")
			.issue("node", "root", "ip:127.0.0.1")
			.bundle("dqlite", "node", "root")
			.toArray(String[]::new);
		Function<String, ApplicationContextRunner> encrypted = (name) -> instance(name)
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
			.withPropertyValues(bundle)
			.withPropertyValues(NODE + "ssl.bundle=dqlite");
		encrypted.apply("first").withPropertyValues(NODE + "address=" + address).run((first) -> {
			assertThat(first).hasNotFailed();
			encrypted.apply("second")
				.withPropertyValues(NODE + "join=" + address)
				.run((second) -> assertThat(new JdbcTemplate(second.getBean(DataSource.class))
					.queryForObject("SELECT text FROM note", String.class)).isEqualTo("restored"));
		});
	}

	@Test
	void clusterThatExistsIsToldWhichOfItsDatabasesAreEmpty() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("data")).diskReserve(0).start()) {
			ApplicationContextRunner client = application()
				.withPropertyValues("spring.datasource.dqlite.nodes=" + node.address());
			// an application with events creates this table before the check
			Sql.execute(url(node, "app"), EventTable.CREATE);
			String restore = "dqlite restore -n " + node.address() + " -d ";
			assertThat(refusal(client)).contains("'app' is empty", "more than half",
					restore + "app " + backup("app", 2), restore + "app-2 ");
			Sql.execute(url(node, "app-2"), "CREATE TABLE note (text TEXT)");
			assertThat(refusal(client)).doesNotContain("-d app-2");
		}
	}

}
