package io.github.dqlite4j.spring.boot.autoconfigure.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.backup.DqliteBackupAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.LeashedMain;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * An application starts before the other members of its cluster, with a secret and an
 * archive.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class BootOrderTests {

	private static final String NODE = "--spring.datasource.dqlite.node.";

	private static final String WAITING = "is waiting for its cluster";

	private static final String NO_FLYWAY = "--spring.flyway.enabled=false";

	private final ClusterSecret secret = ClusterSecret.generate();

	private final List<String> addresses = new ArrayList<>();

	@TempDir
	private Path directory;

	@BeforeEach
	void foundAndStopCluster() throws IOException {
		Files.createDirectory(this.directory.resolve("archive"));
		this.addresses.addAll(List.of(FreePort.address(), FreePort.address(), FreePort.address()));
		// the application's node stops first, so it can't lead alone
		try (DqliteNode first = member(0); DqliteNode second = member(1)) {
			member(2).close();
		}
	}

	/**
	 * Without Flyway, Hibernate connects first, and ignores a failure.
	 */
	@ParameterizedTest
	@ValueSource(strings = { NODE + "isolation=process", NO_FLYWAY })
	void waitsForItsPeersAndStopsOnSigterm(String setting) throws IOException {
		Path hosts = Files.createFile(this.directory.resolve("hosts"));
		try (JavaProcess application = launch("first.log", hosts, setting)) {
			assertThat(application.awaitLine("WARN The dqlite node at " + this.addresses.get(2) + " " + WAITING))
				.contains(this.addresses.subList(0, 2))
				.contains("unresolved:9001 (unknown host");
			application.terminate();
			assertThat(application.awaitEnd()).contains("Stopped dqlite node", "ending the wait")
				.doesNotContain("Application run failed", "is killed", "may lack", "Started BootOrderTests");
			assertThat(application.exitStatus()).isEqualTo(143);
		}
		try (JavaProcess application = launch("second.log", hosts, setting)) {
			application.awaitLine("WARN The dqlite node at " + this.addresses.get(2) + " " + WAITING);
			whileOthersRun(() -> application.awaitLine("INFO Started BootOrderTests"));
		}
	}

	@Test
	void applicationThatDoesNotConnectStartsAloneAndItsRequestsFail(CapturedOutput log) {
		try (ConfigurableApplicationContext context = jdbcOnly()
			.run(arguments("--spring.datasource.dqlite.leader-timeout=200ms"))) {
			assertThatException().isThrownBy(context.getBean(DataSource.class)::getConnection)
				.withStackTraceContaining("No leader was found");
		}
		assertThat(log).doesNotContain(WAITING);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void runnerWaitsUntilTheQuorumTimeout(int seconds, CapturedOutput log) {
		assertThatException()
			.isThrownBy(() -> withRunner().run(arguments(NODE + "quorum-timeout=" + seconds + "s",
					"--spring.datasource.dqlite.leader-timeout=200ms")))
			.withStackTraceContaining("No leader was found");
		assertThat(log.getAll().contains("no longer waits for its cluster")).isEqualTo(seconds > 0);
	}

	@Test
	void backupsOfALostClusterAreNoticedAfterTheWait(CapturedOutput log) throws Exception {
		Path backups = Files.createDirectory(this.directory.resolve("backups"));
		try (DqliteNode lost = DqliteNode.builder(this.directory.resolve("lost")).diskReserve(0).start()) {
			String url = "jdbc:dqlite://" + lost.address() + "/app";
			Sql.execute(url, "CREATE TABLE note (text TEXT)");
			new DatabaseBackup(new Cluster(DqliteUrl.parse(url)), BackupListener.NONE)
				.run(backups.resolve("app-20200101T000000Z.db"));
		}
		CompletableFuture<Void> start = CompletableFuture.runAsync(
				() -> withRunner().run(arguments("--spring.datasource.dqlite.backup.directory=" + backups)).close());
		Awaiting.until("it waits", () -> start.isDone() || log.getAll().contains(WAITING));
		whileOthersRun(() -> Awaiting.until("the start ends", start::isDone));
		assertThatException().isThrownBy(start::join).withStackTraceContaining("'app' is empty");
	}

	private void whileOthersRun(Runnable action) throws IOException {
		try (DqliteNode first = member(0); DqliteNode second = member(1)) {
			action.run();
		}
	}

	private DqliteNode member(int index) throws IOException {
		return DqliteNode
			.builder(NodeOptions.of(this.directory.resolve("data" + index)).with(NodeKey.ARCHIVE, archive()))
			.address(this.addresses.get(index))
			.join(this.addresses.subList(0, index))
			.diskReserve(0)
			.tls(this.secret.forNode(null))
			.start();
	}

	private String archive() {
		return "file:" + this.directory.resolve("archive");
	}

	private String[] arguments(String... more) {
		return Stream.concat(Stream.of(NODE + "data-dir=" + this.directory.resolve("data2"),
				NODE + "address=" + this.addresses.get(2), NODE + "archive=" + archive(),
				"--spring.datasource.dqlite.secret=" + this.secret.text()), Stream.of(more))
			.toArray(String[]::new);
	}

	private JavaProcess launch(String log, Path hosts, String setting) throws IOException {
		List<String> program = new ArrayList<>(List.of("-Djdk.net.hosts.file=" + hosts, "-cp",
				System.getProperty("java.class.path"), LeashedMain.class.getName(), Main.class.getName()));
		program.addAll(List.of(arguments(setting, NODE + "join=unresolved:9001", "--spring.jpa.hibernate.ddl-auto=none",
				"--spring.flyway.locations=classpath:db/notes", "--logging.pattern.console=%p %m%n")));
		return JavaProcess.start(this.directory.resolve(log), List.of(), program);
	}

	private static SpringApplicationBuilder jdbcOnly() {
		return new SpringApplicationBuilder(JdbcOnly.class).web(WebApplicationType.NONE);
	}

	private static SpringApplicationBuilder withRunner() {
		return jdbcOnly().initializers((context) -> context.getBeanFactory()
			.registerSingleton("runner",
					(CommandLineRunner) (args) -> context.getBean(DataSource.class).getConnection().close()));
	}

	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
			DqliteClusterAutoConfiguration.class, DqliteBackupAutoConfiguration.class })
	static class JdbcOnly {

	}

	public static final class Main {

		private Main() {
		}

		public static void main(String[] args) {
			new SpringApplicationBuilder(NoteApplication.class).web(WebApplicationType.NONE).run(args).close();
		}

	}

}
