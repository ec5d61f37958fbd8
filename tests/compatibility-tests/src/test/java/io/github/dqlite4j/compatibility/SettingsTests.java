package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

import com.sun.jna.Platform;
import io.github.dqlite4j.client.internal.RemovedSetting;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCertificates;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the URL keys, properties and node flags of the releases are accepted, the
 * removed ones with the value that always holds. The tool has such a test of its own.
 */
class SettingsTests {

	private static final String PREFIX = "spring.datasource.dqlite";

	private static final Map<String, JsonNode> metadata = new HashMap<>();

	@BeforeAll
	static void readMetadata() throws IOException {
		for (URL file : Collections
			.list(SettingsTests.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
			try (InputStream in = file.openStream()) {
				JsonMapper.shared()
					.readTree(in)
					.path("properties")
					.forEach((property) -> metadata.put(property.path("name").asString(), property));
			}
		}
	}

	@ParameterizedTest
	@MethodSource
	void urlKeyIsAccepted(String parameters) throws SQLException {
		String url = "jdbc:dqlite://db1:9001/app?" + parameters;
		assertThat(DqliteUrl.parse(url).database().value()).isEqualTo("app");
		DriverPropertyInfo[] known = new DqliteDriver().getPropertyInfo(url, new Properties());
		for (String parameter : parameters.split("&")) {
			String key = parameter.split("=")[0];
			assertThat(Stream.of(known).anyMatch((info) -> info.name.equals(key))).as("%s is offered", key)
				.isEqualTo(RemovedSetting.ofUrlKey(key).isEmpty());
		}
	}

	static List<String> urlKeyIsAccepted() throws IOException {
		return Released.lines("url-keys.txt");
	}

	@ParameterizedTest
	@MethodSource
	void propertyIsAccepted(String line) {
		String[] property = line.split("=", 2);
		boolean removed = Stream.of(RemovedSetting.values())
			.anyMatch((setting) -> property[0].equals(PREFIX + "." + setting.property()));
		assertThat(metadata.containsKey(property[0])).as("%s is offered", property[0]).isEqualTo(!removed);
		if (property[0].startsWith(PREFIX)) {
			new ApplicationContextRunner().withUserConfiguration(Binding.class)
				.withPropertyValues(line)
				.run((context) -> assertThat(context).hasSingleBean(DqliteProperties.class));
		}
	}

	static List<String> propertyIsAccepted() throws IOException {
		return Released.lines("properties.txt");
	}

	@Test
	void nodeStartsWithAllFlags(@TempDir Path directory) throws Exception {
		TestCertificates certificates = new TestCertificates(directory).authority("ca")
			.issue("node", "ca", "ip:127.0.0.1");
		String address = FreePort.address();
		Map<String, String> values = Map.of("{address}", address, "{cert}", certificates.cert("node").toString(),
				"{key}", certificates.key("node").toString(), "{authority}", certificates.cert("ca").toString(),
				"{library}", copyOfTheEngine(directory).toString(), "{archive}",
				"file:" + Files.createDirectory(directory.resolve("archive")));
		// the flags restore from the archive
		try (NodeProcess lost = NodeProcess.launch(directory.resolve("lost"), "--archive", values.get("{archive}"))) {
			Sql.execute("jdbc:dqlite://" + lost.awaitReady().address() + "/app", "CREATE TABLE t (a int)");
			lost.stop();
		}
		List<String> arguments = new ArrayList<>();
		for (String line : Released.lines("node-flags.txt")) {
			String[] flag = line.split(" ");
			arguments.addAll(List.of(flag[0], values.getOrDefault(flag[1], flag[1])));
		}
		try (NodeProcess node = NodeProcess.launch(directory.resolve("data"), arguments.toArray(String[]::new))) {
			assertThat(node.awaitReady().address()).isEqualTo(address);
		}
	}

	private static Path copyOfTheEngine(Path directory) throws IOException {
		Path copy = directory.resolve("libdqlite.so.0");
		try (InputStream in = SettingsTests.class
			.getResourceAsStream("/io/github/dqlite4j/native/" + Platform.RESOURCE_PREFIX + "/libdqlite.so.0")) {
			Files.copy(in, copy);
		}
		return copy;
	}

	/**
	 * Binds the properties as the starter does, and starts nothing.
	 */
	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties(DqliteProperties.class)
	static class Binding {

		@Bean
		static ConfigurationPropertiesBindHandlerAdvisor advisor() {
			return Objects.requireNonNull(ReflectionTestUtils.invokeMethod(DqliteDataSourceAutoConfiguration.class,
					"dqliteTypedValuesAdvisor"));
		}

	}

}
