package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.PropertyNames;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.StrayProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

/**
 * Tests for variables and properties with a wrong name.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class StrayPropertiesTests {

	private static final String VARIABLE = "SPRING_DATASOURCE_DQLITE_";

	private static final String OTHER = "127.0.0.1:1";

	private static final PropertyNames NAMES = PropertyNames.of(DqliteProperties.PREFIX, DqliteProperties.class);

	@TempDir
	Path directory;

	@ParameterizedTest
	@ValueSource(strings = { VARIABLE + "JOIN", VARIABLE + "NODES_JOIN", VARIABLE + "NODE_JOINS", VARIABLE + "JOIN_0",
			VARIABLE + "JOIN_0_", VARIABLE + "NODE_JOIN0", VARIABLE + "NODE_JION", VARIABLE + "NODEJOIN",
			VARIABLE + "NODE_JOIN_NODES", VARIABLE + "CLUSTER_JOIN", "spring_datasource_dqlite_join",
			"SPRING_DQLITE_NODE_JOIN", "SPRING_DATASOURCE_NODE_JOIN", "SPRING_DATASORUCE_DQLITE_NODE_JOIN",
			"SPRING_DATA_SOURCE_DQLITE_NODE_JOIN", "SPRING_DATASOURCE_SQLITE_NODE_JOIN", "DQLITE_JOIN", "NODE_JOIN",
			"JOIN" })
	void misplacedJoinVariableFoundsNoCluster(String name) {
		assertThat(refusal(variable(name, OTHER))).contains("The environment variable " + name + " is " + OTHER,
				"would found a cluster", "Did you mean SPRING_DATASOURCE_DQLITE_NODE_JOIN");
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.datasource.join", "spring.datasource.node.join[0]", "spring.dqlite.node.join",
			"dqlite.node.join", "dqlite.nodeJoin", VARIABLE + "NODE_JOIN" })
	void misplacedJoinInAFileFoundsNoCluster(String name) {
		assertThat(refusal(runner().withPropertyValues(name + "=" + OTHER))).contains("The property " + name,
				"Did you mean spring.datasource.dqlite.node.join?");
	}

	@Test
	void misplacedJoinAsSystemPropertyFoundsNoCluster() {
		assertThat(refusal(runner().withInitializer((context) -> context.getEnvironment()
			.getPropertySources()
			.replace("systemProperties",
					new MapPropertySource("systemProperties", Map.of("spring.datasource.dqlite.join", OTHER))))))
			.contains("The system property spring.datasource.dqlite.join is " + OTHER);
	}

	@Test
	void listOfVariablesWithoutItsFirstEntryFoundsNoCluster() {
		variable(VARIABLE + "NODE_JOIN_1", OTHER)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("node.join[1]"));
	}

	@Test
	void misplacedJoinFoundsNoClusterIfTheRightOneNamesOnlyTheNodeItself() {
		assertThat(refusal(variable(VARIABLE + "JOIN", OTHER).withPropertyValues(
				"spring.datasource.dqlite.node.address=127.0.0.1:2", "spring.datasource.dqlite.node.join=127.0.0.1:2")))
			.contains("would found a cluster");
	}

	@Test
	void misplacedJoinFoundsNoClusterOnANewVolume() throws IOException {
		Files.createDirectories(data().resolve("lost+found"));
		variable(VARIABLE + "JOIN", OTHER)
			.run((context) -> assertThat(catchException(() -> context.getBean(EmbeddedNode.class)))
				.hasRootCauseInstanceOf(DqliteConfigurationException.class));
	}

	@ParameterizedTest
	@CsvSource({ "DATA_DIR, SPRING_DATASOURCE_DQLITE_NODE_DATA_DIR", "NODE_DATABASE, SPRING_DATASOURCE_DQLITE_DATABASE",
			"ADDRESS, SPRING_DATASOURCE_DQLITE_NODE_ADDRESS", "NODE_NODES, SPRING_DATASOURCE_DQLITE_NODES",
			"URL, SPRING_DATASOURCE_URL" })
	void variableThatPutsTheDataElsewhereStopsANewNode(String name, String meant) {
		assertThat(refusal(variable(VARIABLE + name, "elsewhere"))).contains(VARIABLE + name + " is elsewhere",
				"Did you mean " + meant + " (");
	}

	@ParameterizedTest
	@CsvSource({ "DATABSE, shop, would use the database app", "HOSTS, 127.0.0.2, would connect to [127.0.0.1:1]" })
	void variableThatNamesOtherDataStopsAClient(String name, String value, String consequence) {
		assertThat(refusal(variable(VARIABLE + name, value).withPropertyValues(DatabaseSelection.NODES + "=" + OTHER)))
			.contains(consequence);
	}

	@Test
	void nodeWithDataStartsWithAWarning(CapturedOutput output) throws IOException {
		DqliteNode.builder(data()).diskReserve(0).start().close();
		variables(Map.of(VARIABLE + "JOIN", OTHER, VARIABLE + "DATA_DIR", "elsewhere"))
			.run((context) -> assertThat(context.getBean(EmbeddedNode.class).address()).isNotNull());
		assertThat(output).contains(VARIABLE + "JOIN is ignored", VARIABLE + "DATA_DIR is ignored",
				"Existing data does not move");
	}

	@Test
	void harmlessVariablesAreReportedWithoutTheirValues(CapturedOutput output) {
		variables(Map.of(VARIABLE + "BUSY_TIMOUT", "9s", VARIABLE + "PASSWORD", "sesame", VARIABLE + "JOIN", " ",
				VARIABLE + "JOIN_TIMEOUT", "5s"))
			.run((context) -> assertThat(context.getBean(EmbeddedNode.class).address()).isNotNull());
		assertThat(output)
			.contains("Did you mean SPRING_DATASOURCE_DQLITE_BUSY_TIMEOUT (spring.datasource.dqlite.busy-timeout)?",
					"Did you mean SPRING_DATASOURCE_DQLITE_NODE_JOIN_TIMEOUT", VARIABLE + "PASSWORD is ignored")
			.doesNotContain("sesame");
	}

	@Test
	void variablesThatNameWhatIsUsedAnywayAreHarmless(CapturedOutput output) {
		variables(Map.of(VARIABLE + "NODE_DATABASE", "app", VARIABLE + "DATA_DIR", data() + "/."))
			.run((context) -> assertThat(context.getBean(EmbeddedNode.class).address()).isNotNull());
		assertThat(output).contains(VARIABLE + "NODE_DATABASE is ignored", VARIABLE + "DATA_DIR is ignored");
	}

	@Test
	void variableThatAPlaceholderUsesIsNotReported(CapturedOutput output) throws IOException {
		try (DqliteNode first = DqliteNode.builder(this.directory.resolve("first")).diskReserve(0).start()) {
			variable("DQLITE_JOIN", first.address()).withPropertyValues(DatabaseSelection.NODE_JOIN + "=${DQLITE_JOIN}")
				.run((context) -> assertThat(context.getBean(EmbeddedNode.class).address()).isNotNull());
		}
		assertThat(output).doesNotContain("is ignored");
	}

	@Test
	void spellingsThatBootBindsAreNotReported() {
		for (String property : NAMES.all()) {
			String legacy = property.replaceAll("[.-]", "_");
			String modern = property.replace("-", "").replace('.', '_');
			List<String> spellings = new ArrayList<>(List.of(legacy.toUpperCase(Locale.ROOT),
					modern.toUpperCase(Locale.ROOT), legacy, modern, property));
			if (NAMES.lists().contains(property)) {
				spellings.addAll(List.of(spellings.get(0) + "_0", spellings.get(1) + "_0", spellings.get(1) + "_0_"));
			}
			for (String spelling : spellings) {
				ConfigurableEnvironment environment = withVariables(new StandardEnvironment(), Map.of(spelling, "x"));
				assertThat(Binder.get(environment).bind(property, String[].class).get()).as(spelling)
					.containsExactly("x");
				assertThat(StrayProperty.findAll(environment, NAMES)).isEmpty();
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "spring.datasource.dqlite.node.dataDir, x", "spring.datasource.dqlite.node.data_dir, x",
			"spring.datasource.dqlite.node.join[1], x", "DQLITE_NODES, a:1", "DQLITE_DATABASE, shop", "JOIN, inner",
			"CONSUL_RETRY_JOIN, a:1", "logging.level.io.github.dqlite4j.node.membership.ClusterJoin, debug",
			"spring.ssl.bundle.pem.dqlite.keystore.certificate, x", "spring.datasource.hikari.login-timeout, 1",
			"spring.datasource.p6spy.join-lines, true", "DQLITE_JOIN_TIMEOUT, 5s" })
	void otherNamesAreNotReported(String name, String value) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().addFirst(new MapPropertySource("file", Map.of(name, value)));
		assertThat(StrayProperty.findAll(environment, NAMES)).isEmpty();
	}

	private String refusal(ApplicationContextRunner runner) {
		List<Exception> failures = new ArrayList<>();
		runner.run((context) -> failures.add(catchException(() -> context.getBean(DqliteConnectionDetails.class))));
		assertThat(failures.get(0)).hasRootCauseInstanceOf(DqliteConfigurationException.class);
		assertThat(data()).doesNotExist();
		return NestedExceptionUtils.getMostSpecificCause(failures.get(0)).getMessage();
	}

	private Path data() {
		return this.directory.resolve("data");
	}

	private ApplicationContextRunner runner() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class))
			.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + data(),
					"spring.datasource.dqlite.node.disk-reserve=0");
	}

	private ApplicationContextRunner variable(String name, String value) {
		return variables(Map.of(name, value));
	}

	private ApplicationContextRunner variables(Map<String, Object> variables) {
		return runner().withInitializer((context) -> withVariables(context.getEnvironment(), variables));
	}

	private static ConfigurableEnvironment withVariables(ConfigurableEnvironment environment,
			Map<String, Object> variables) {
		environment.getPropertySources()
			.replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", variables));
		return environment;
	}

}
