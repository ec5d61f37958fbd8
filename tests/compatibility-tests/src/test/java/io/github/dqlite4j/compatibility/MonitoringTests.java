package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterWide;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.TestCertificates;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.RequiredSearch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application has the meters, and Actuator's routes and fields, of the
 * releases.
 */
@Tag("slow")
class MonitoringTests {

	private static final HttpClient client = HttpClient.newHttpClient();

	private static ConfigurableApplicationContext application;

	@TempDir
	static Path directory;

	@BeforeAll
	static void start() throws Exception {
		TestCertificates certificates = new TestCertificates(directory).authority("ca")
			.issue("node", "ca", "ip:127.0.0.1");
		application = SpringApplication.run(Application.class, "--server.address=127.0.0.1", "--server.port=0",
				"--server.shutdown=immediate", "--spring.main.banner-mode=off", "--logging.level.root=warn",
				"--management.endpoints.web.exposure.include=*", "--management.endpoint.health.show-details=always",
				"--spring.datasource.dqlite.versions.enabled=true",
				"--spring.ssl.bundle.pem.node.keystore.certificate=file:" + certificates.cert("node"),
				"--spring.ssl.bundle.pem.node.keystore.private-key=file:" + certificates.key("node"),
				"--spring.ssl.bundle.pem.node.truststore.certificate=file:" + certificates.cert("ca"),
				"--spring.datasource.dqlite.node.ssl.bundle=node",
				"--spring.datasource.dqlite.node.archive=file:" + Files.createDirectory(directory.resolve("archive")),
				"--spring.datasource.dqlite.node.memory=2GB",
				"--spring.datasource.dqlite.node.data-dir=" + directory.resolve("data"),
				"--spring.datasource.dqlite.backup.directory=" + directory.resolve("backups"),
				"--spring.datasource.dqlite.backup.schedule=* * * * * *");
		application.getBean(JdbcTemplate.class).execute("create table uncommitted (id integer primary key)");
		Awaiting.until("a backup is taken",
				() -> get("/actuator/health/dqliteBackup").at("/details/taken").asInt(0) > 0);
		// some meters only exist once the leader has reported
		MeterRegistry registry = application.getBean(MeterRegistry.class);
		Awaiting.until("the leader has reported", () -> registry.find("dqlite.cluster.lock.timeouts").meter() != null);
	}

	@AfterAll
	static void stop() {
		if (application != null) {
			application.close();
		}
	}

	@ParameterizedTest
	@MethodSource
	void meterIsPresent(String line) {
		String[] words = line.split(" ");
		RequiredSearch search = application.getBean(MeterRegistry.class).get(words[0]);
		if (words.length > 2) {
			search = words[2].contains("=") ? search.tags(words[2].split("=")) : search.tagKeys(words[2]);
		}
		assertThat(search.meter().getId().getType()).hasToString(words[1]);
	}

	static List<String> meterIsPresent() throws IOException {
		return Released.lines("meters.txt");
	}

	@ParameterizedTest
	@MethodSource
	void fieldIsPresent(String line) throws Exception {
		String[] words = line.split(" ");
		JsonNode response = get(words[0]);
		assertThat(response.at(words[1]).getNodeType()).as("%s of %s", words[1], response).hasToString(words[2]);
	}

	static List<String> fieldIsPresent() throws IOException {
		return Released.lines("actuator.txt");
	}

	private static JsonNode get(String route) throws IOException, InterruptedException {
		URI uri = URI
			.create("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port") + route);
		HttpResponse<String> response = client.send(HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(1)).build(),
				BodyHandlers.ofString());
		assertThat(response.statusCode()).as("status of %s", route).isEqualTo(200);
		return JsonMapper.shared().readTree(response.body());
	}

	/**
	 * Only an application with an event has the meters of events.
	 */
	@ClusterWide
	record Changed() {

	}

	@EnableAutoConfiguration
	static class Application {

		/**
		 * A backup that finds no table fails, and is only repeated after a minute.
		 */
		@Bean
		InitializingBean tableForTheFirstBackup(JdbcTemplate jdbc) {
			return () -> jdbc.execute("create table item (id integer primary key)");
		}

	}

}
