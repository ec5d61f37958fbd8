package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.spring.boot.autoconfigure.tls.PemCertificates;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.micrometer.metrics.autoconfigure.ssl.SslMetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Raises the alarms about the memory, the disk, the backups and the certificate of a
 * node.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class NodeAlarmTests {

	private static final long MEBIBYTE = 1024 * 1024;

	@TempDir
	private Path directory;

	@Test
	void databaseGrowsInTheMemoryOfAChildProcess() {
		Alarm memory = Alarm.named("memory");
		embedded("node.isolation=process").run((application) -> {
			JdbcTemplate jdbc = Monitored.jdbc(application);
			jdbc.execute("CREATE TABLE picture (content BLOB)");
			double before = memory.value(application);
			for (int i = 0; i < 30; i++) {
				jdbc.update("INSERT INTO picture VALUES (randomblob(5000000))");
			}
			assertThat(memory.value(application)).isGreaterThan(before + 100 * MEBIBYTE);
		});
	}

	@Test
	void dataDirectoryGrows() {
		Alarm growing = Alarm.named("DqliteGrowingDataDirectory");
		growing.names("> 2^30 + 10 * dqlite_node_snapshot_size_bytes");
		embedded("node.snapshot-threshold=8").run((application) -> {
			Callable<Boolean> fires = () -> growing.value(application) > 1024 * MEBIBYTE
					+ 10 * Monitored.gauge(application, "dqlite.node.snapshot.size");
			JdbcTemplate jdbc = Monitored.jdbc(application);
			jdbc.execute("CREATE TABLE picture (content BLOB)");
			for (int i = 0; i < 20; i++) {
				jdbc.update("INSERT INTO picture VALUES (randomblob(200000))");
			}
			Awaiting.until("there is a snapshot",
					() -> Monitored.gauge(application, "dqlite.node.snapshot.size") > MEBIBYTE);
			assertThat(fires.call()).isFalse();
			Path copies = Files.createDirectory(this.directory.resolve("data/copies"));
			try (RandomAccessFile sparse = new RandomAccessFile(copies.resolve("forgotten").toFile(), "rw")) {
				sparse.setLength(1100 * MEBIBYTE);
			}
			assertThat(fires.call()).isTrue();
		});
	}

	@Test
	void holesInThePageFileDoNotCount() {
		embedded().run((application) -> {
			Monitored.jdbc(application).execute("CREATE TABLE note (text TEXT)");
			// as after a large table was dropped
			try (RandomAccessFile pages = new RandomAccessFile(this.directory.resolve("data/pages").toFile(), "rw")) {
				pages.setLength(1100 * MEBIBYTE);
			}
			Awaiting.until("the member has answered",
					() -> Monitored.gauge(application, "dqlite.cluster.pages.disk") >= 0);
			assertThat(Alarm.named("DqliteGrowingDataDirectory").value(application)).isLessThan(1024.0 * MEBIBYTE);
		});
	}

	@Test
	void diskFillsUp() throws Exception {
		assumeThat(onSmallDisk(List.of("true"))).as("file systems can be mounted in user namespaces").isEmpty();
		assertThat(onSmallDisk(JavaProcess.command("-cp", System.getProperty("java.class.path"),
				FillingDiskMain.class.getName(), this.directory.resolve("disk").toString())))
			.contains(FillingDiskMain.DONE)
			.contains(Alarm.named("DqliteFullDisk").names("DiskWatch"));
	}

	@Test
	void runningNodeCannotWriteAFile() throws Exception {
		String detail = Alarm.named("failing disk").names("`disk`").replace("`", "");
		Path obstacle = Files.createDirectories(this.directory.resolve("data/dqlite-members.txt.new"));
		embedded().run((application) -> {
			assertThat(Monitored.awaitHealth(application, Monitored.WARNING, "").getDetails().get(detail)).asString()
				.contains("dqlite-members.txt can't be written");
			Files.delete(obstacle);
			Monitored.awaitHealth(application, Status.UP, "");
		});
	}

	@Test
	void backupsFailAndThenAreMissing() {
		Alarm failed = Alarm.named("DqliteFailedBackup");
		Alarm missing = Alarm.named("DqliteMissingBackup");
		missing.names("> 2 * 86400");
		Path backups = this.directory.resolve("backups");
		embedded().run((application) -> Monitored.jdbc(application).execute("CREATE TABLE note (text TEXT)"));
		embedded("backup.directory=" + backups, "backup.schedule=* * * * * *").run((application) -> {
			Callable<Boolean> overdue = () -> Instant.now().getEpochSecond() - missing.value(application) > 2;
			Awaiting.until("there is a recent backup", () -> !overdue.call());
			assertThat(failed.value(application)).isZero();
			Awaiting.until("a file takes the place of the directory", () -> {
				Files.move(backups, this.directory.resolve("moved" + System.nanoTime()));
				return Files.exists(Files.createFile(backups));
			});
			Awaiting.until("a backup fails", () -> failed.value(application) > 0);
			Awaiting.until("the newest is too old", overdue);
			assertThat(application.getBean("dqliteBackupHealthContributor", HealthIndicator.class).health().getStatus())
				.isEqualTo(Monitored.WARNING);
		});
	}

	@Test
	void certificateExpires(CapturedOutput log) throws Exception {
		Alarm expiring = Alarm.named("DqliteExpiringCertificate");
		PemCertificates certificates = new PemCertificates(this.directory).authority("root")
			.issue("node", "root", "ip:127.0.0.1", "last-day")
			.issue("late", "root", "ip:127.0.0.1", "expired");
		embedded("node.ssl.bundle=dqlite")
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, SslMetricsAutoConfiguration.class))
			.withPropertyValues(certificates.bundle("dqlite", "node", "root").toArray(String[]::new))
			.run((application) -> {
				assertThat(expiring.value(application)).isBetween(1.0, 2 * 86_400.0);
				assertThat(expiring.fires(application)).isTrue();
				String warning = expiring.names("No TLS connection with");
				assertThat(log).doesNotContain(warning);
				String url = "jdbc:dqlite://" + application.getBean(LocalNode.class).address() + "/app?sslRootCert="
						+ certificates.certificate("root") + "&sslCert=" + certificates.certificate("late") + "&sslKey="
						+ certificates.key("late");
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(url, "SELECT 1"));
				Awaiting.until("the node warns", () -> log.getAll().contains(warning));
			});
	}

	private ApplicationContextRunner embedded(String... properties) {
		return Monitored.application(properties)
			.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + this.directory.resolve("data"));
	}

	private String onSmallDisk(List<String> program) throws Exception {
		List<String> command = new ArrayList<>(List.of("unshare", "--user", "--map-root-user", "--mount", "sh", "-c",
				"mount -t tmpfs -o size=400m disk \"$1\" && shift && exec \"$@\"", "sh",
				Files.createDirectories(this.directory.resolve("disk")).toString()));
		command.addAll(program);
		Path output = this.directory.resolve("output");
		Process process;
		try {
			process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
		}
		catch (IOException ex) {
			return "There is no unshare: " + ex.getMessage();
		}
		try {
			assertThat(process.waitFor(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS)).as("it ends").isTrue();
			return Files.readString(output);
		}
		finally {
			process.destroyForcibly();
		}
	}

}
