package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.NodeIsolation;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.S3Server;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for applications with an archive.
 */
@ExtendWith(OutputCaptureExtension.class)
class ArchiveApplicationTests {

	private static final String NODE = "spring.datasource.dqlite.node.";

	@TempDir
	private Path directory;

	private int lives;

	private @Nullable Supplier<S3Client> client;

	@BeforeEach
	void writeMigration() throws IOException {
		Files.writeString(Files.createDirectory(this.directory.resolve("sql")).resolve("V1__life.sql"),
				"CREATE TABLE life (n INT); INSERT INTO life VALUES (0);");
	}

	@Test
	void comesBackBeforeFlyway(CapturedOutput output) throws IOException {
		Files.createDirectory(this.directory.resolve("archive"));
		live(archive());
		assertThatException().isThrownBy(() -> live(archive()));
		assertThat(output).contains("APPLICATION FAILED TO START", "The property is " + NODE + "restore");
		live(archive(), "restore=latest");
	}

	@Test
	void rehearsalIsHealthyOnlyIfItDoesNotWrite() throws IOException {
		Path archive = Files.createDirectory(this.directory.resolve("archive"));
		live(archive());
		String history = new Archive(ArchiveStore.open("file:" + archive, Map.of())).historyIds().get(0);
		try (ConfigurableApplicationContext staging = start(archive(), "restore=latest", "archive-read-only=true",
				"data-dir=" + this.directory.resolve("reading"))) {
			assertThat(new JdbcTemplate(staging.getBean(DataSource.class)).update("DELETE FROM life")).isEqualTo(2);
			assertThat(health(staging)).startsWith("UP").contains("readOnly=true");
		}
		start(archive(), "restore=latest", "data-dir=" + this.directory.resolve("writing")).close();
		try (ConfigurableApplicationContext production = start(archive(),
				"data-dir=" + this.directory.resolve("data0"))) {
			Awaiting.until("production warns", () -> health(production).contains("Another cluster has written"));
			assertThat(health(production)).startsWith("WARNING");
		}
		assertRefused("is ambiguous", archive(), "restore=latest");
		live(archive(), "restore=latest@" + history);
	}

	@Test
	void startsFromABackupBesideTheScheduledOnes(CapturedOutput output) throws IOException {
		Path file = Files.createDirectory(this.directory.resolve("backups")).resolve("app-20261121T030000Z.db");
		try (ConfigurableApplicationContext first = start()) {
			addLife(first);
			new DatabaseBackup(new Cluster(first.getBean(DqliteConnectionDetails.class).getConnectionOptions()),
					BackupListener.NONE)
				.run(file);
		}
		String backups = "spring.datasource.dqlite.backup.directory=" + file.getParent();
		assertThatException().isThrownBy(() -> live(backups));
		assertThat(output).contains(NODE + "restore=app=" + file);
		live(backups, "restore=" + file);
	}

	@Test
	void acceptsNoSettingWithoutEffect(CapturedOutput output) throws IOException {
		assertRefused("development node can't archive", archive(), "engine=development");
		assertRefused("development node can't restore", "restore=app.db", "engine=development");
		assertRefused("no embedded node", archive(), "spring.datasource.dqlite.nodes=" + FreePort.address());
		assertRefused("Two databases are configured", archive(), "address=" + FreePort.address(),
				"spring.datasource.url=jdbc:postgresql://127.0.0.1:1/shop");
		assertRefused("unknown scheme 'ftp'", "archive=ftp://me:hidden@127.0.0.1/a");
		assertRefused("secret-kye", "s3.secret-kye=hidden");
		assertThat(output).doesNotContain("hidden");
		assertThat(this.directory.toFile().list()).containsExactly("sql");
	}

	@ParameterizedTest
	@EnumSource
	@Tag("s3")
	void comesBackFromS3(NodeIsolation isolation, CapturedOutput output) {
		String[] settings = { "archive=" + S3Server.newArchive(), "restore=", "isolation=" + isolation,
				"s3.endpoint=" + S3Server.endpoint(), "s3.access-key=" + S3Server.ACCESS_KEY,
				"s3.secret-key=" + S3Server.SECRET_KEY };
		live(settings);
		settings[1] = "restore=latest";
		live(settings);
		assertThat(output).doesNotContain(S3Server.ACCESS_KEY, S3Server.SECRET_KEY);
	}

	@Test
	@Tag("s3")
	void usesTheClientOfTheApplicationUntilTheNodeHasStopped() {
		this.client = () -> S3Client.builder()
			.endpointOverride(URI.create(S3Server.endpoint()))
			.forcePathStyle(true)
			.region(Region.US_EAST_1)
			.credentialsProvider(StaticCredentialsProvider
				.create(AwsBasicCredentials.create(S3Server.ACCESS_KEY, S3Server.SECRET_KEY)))
			.build();
		String archive = "archive=" + S3Server.newArchive();
		try (ConfigurableApplicationContext first = start(archive, "archive-interval=1h")) {
			addLife(first);
			assertThat(first.getBeanFactory().getDependentBeans("s3")).contains("dqliteEmbeddedNode");
		}
		live(archive, "restore=latest");
	}

	private static String health(ConfigurableApplicationContext application) {
		return String.valueOf(application.getBean("dqliteArchiveHealthContributor", HealthIndicator.class).health());
	}

	private void assertRefused(String message, String... settings) {
		assertThatException().isThrownBy(() -> start(settings).close()).withStackTraceContaining(message);
	}

	/**
	 * Start with an empty directory, find the rows of all earlier lives, and add one.
	 */
	private void live(String... settings) {
		try (ConfigurableApplicationContext application = start(settings)) {
			addLife(application);
		}
	}

	private void addLife(ConfigurableApplicationContext application) {
		JdbcTemplate jdbc = new JdbcTemplate(application.getBean(DataSource.class));
		assertThat(jdbc.queryForObject("SELECT count(*) FROM life", Integer.class)).isEqualTo(++this.lives);
		jdbc.update("INSERT INTO life VALUES (?)", this.lives);
	}

	private ConfigurableApplicationContext start(String... settings) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.properties(NODE + "data-dir=" + this.directory.resolve("data" + this.lives), NODE + "disk-reserve=0",
					"spring.flyway.locations=filesystem:" + this.directory.resolve("sql"));
		if (this.client != null) {
			application.initializers(
					(context) -> ((GenericApplicationContext) context).registerBean("s3", S3Client.class, this.client));
		}
		return application.run(Stream.of(settings)
			.map((each) -> "--" + (each.startsWith("spring.") ? "" : NODE) + each)
			.toArray(String[]::new));
	}

	private String archive() {
		return "archive=file:" + this.directory.resolve("archive");
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
			FlywayAutoConfiguration.class, DqliteClusterAutoConfiguration.class, DqliteBackupAutoConfiguration.class,
			DqliteArchiveAutoConfiguration.class })
	static class Application {

	}

}
