package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.spring.boot.autoconfigure.internal.PropertyNames;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.StrayProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

/**
 * Tests for variables and properties with a wrong name. No node starts.
 */
@Tag("boot-4.0")
class StrayPropertiesTests {

	private static final String PREFIX = DqliteProperties.PREFIX + ".";

	private static final String VARIABLE = "SPRING_DATASOURCE_DQLITE_";

	private static final String VALUE = "sesame";

	private static final PropertyNames NAMES = PropertyNames.of(DqliteProperties.PREFIX, DqliteProperties.class);

	@TempDir
	Path directory;

	@ParameterizedTest
	@CsvSource({ "NODE_ARCHIVE_URL, NODE_ARCHIVE", "BUSY_TIMOUT, BUSY_TIMEOUT", "SECRETS, SECRET", "JOIN, NODE_JOIN",
			"NODE_JOIN0, NODE_JOIN", "NODEJOIN, NODE_JOIN", "NODE_JOIN_1, NODE_JOIN", "DATA_DIR, NODE_DATA_DIR",
			"ALLOWED_NODES_1, ALLOWED_NODES", "DATABASE_0, DATABASE", "NODE, NODES" })
	void unknownVariableStopsTheStart(String name, String meant) {
		assertThat(refusal(variables(Map.of(VARIABLE + name, VALUE)))).contains(
				"The environment variable " + VARIABLE + name + " is not a property of dqlite",
				"Did you mean " + VARIABLE + meant + " (");
	}

	@Test
	void allUnknownNamesAreReportedAtOnce() {
		assertThat(refusal(variables(Map.of(VARIABLE + "PASSWORD", VALUE, VARIABLE + "KUBERNETES", ""))))
			.contains(VARIABLE + "PASSWORD", VARIABLE + "KUBERNETES", "docs/properties.md")
			.doesNotContain("Did you mean");
	}

	@Test
	void unknownNameIsRefusedInEverySourceOfAnApplication() throws IOException {
		String name = PREFIX + "node.archiveUrl";
		Path file = Files.writeString(this.directory.resolve("app.properties"), name + "=" + VALUE);
		Path tree = Files.createDirectory(this.directory.resolve("tree"));
		Files.writeString(tree.resolve(name), VALUE);
		String json = "{\"" + name + "\":\"" + VALUE + "\"}";
		String property = "The name " + name + " in ";
		assertThat(refusal(application(Map.of()), "--" + name + "=" + VALUE)).contains(property, "commandLineArgs");
		assertThat(refusal(application(Map.of()), "--spring.config.import=file:" + file)).contains(property,
				file.toString());
		assertThat(refusal(application(Map.of()), "--spring.config.import=configtree:" + tree + "/")).contains(property,
				tree.toString());
		assertThat(refusal(application(Map.of("SPRING_APPLICATION_JSON", json)))).contains(property,
				"spring.application.json", "Did you mean " + PREFIX + "node.archive");
		assertThat(refusal(runner().withSystemProperties(name + "=" + VALUE))).contains("The system property " + name);
	}

	@Test
	void variablesOfAnApplicationWithItsOwnPrefixAreChecked() {
		SpringApplication wrong = application(Map.of("SHOP_" + VARIABLE + "DATABSE", VALUE));
		wrong.setEnvironmentPrefix("shop");
		assertThat(refusal(wrong)).contains("SHOP_" + VARIABLE + "DATABSE", "SHOP_" + VARIABLE + "DATABASE");
		SpringApplication right = application(Map.of("SHOP_" + VARIABLE + "DATABASE", "shop", VARIABLE + "X", "x"));
		right.setEnvironmentPrefix("shop");
		try (ConfigurableApplicationContext context = right.run()) {
			assertThat(context.getBean(DqliteProperties.class).getDatabase()).isEqualTo("shop");
		}
	}

	@ParameterizedTest
	@CsvSource({ "SPRING_DQLITE_NODE_JOIN, node.join", "SPRING_DQLITE_DATA_DIR, node.data-dir",
			"SPRING_DATASORUCE_DQLITE_BACKUP_DIRECTORY, backup.directory", "SPRING_DATASOURCE_DQLTE_SECRET, secret",
			"SPRING_DATASOURCE_NODE_JOIN_0, node.join", "SPRING_DATASOURCE_SQLITE_NODE_JOIN, node.join",
			"DQLITE_JOIN, node.join", "DQLITE_NODE_ARCHIVE, node.archive", "dqlite.node.join, node.join",
			"DQLITE_SECRETS, secret" })
	void propertyWithAWrongPrefixStopsTheStartUnlessTheRightOneIsSet(String name, String meant) {
		ApplicationContextRunner runner = variables(Map.of(name, VALUE));
		assertThat(refusal(runner)).contains(name + " is not a property of dqlite", "(" + PREFIX + meant + ")");
		runner.withPropertyValues(PREFIX + meant + "=x").run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@ValueSource(strings = { VARIABLE + "NODE_ARCHIVE_URL", PREFIX + "node.archive-url",
			"other:${" + VARIABLE + "NODE_ARCHIVE_URL:none}" })
	void variableThatAPlaceholderUsesIsAccepted(String key) {
		variables(Map.of(VARIABLE + "NODE_ARCHIVE_URL", "file:/x"))
			.withPropertyValues(PREFIX + "node.archive=${" + key + "}")
			.run((context) -> assertThat(context.getBean(DqliteProperties.class).getNode().getArchive())
				.isEqualTo("file:/x"));
	}

	@Test
	void propertyOfAFileThatAPlaceholderUsesIsAccepted() {
		runner().withPropertyValues(PREFIX + "myBase=/x", PREFIX + "node.archive=file:${" + PREFIX + "my-base}")
			.withInitializer((context) -> ConfigurationPropertySources.attach(context.getEnvironment()))
			.run((context) -> assertThat(context.getBean(DqliteProperties.class).getNode().getArchive())
				.isEqualTo("file:/x"));
	}

	@Test
	void spellingsThatBootBindsAreAccepted() {
		List<UnaryOperator<String>> styles = List.of((name) -> name, (name) -> name.replaceAll("[.-]", "_"),
				(name) -> name.replace("-", "").replace('.', '_'));
		for (String property : NAMES.all()) {
			List<String> spellings = new ArrayList<>();
			styles.forEach((style) -> spellings.add(style.apply(property)));
			styles.forEach((style) -> spellings.add(style.apply(property).toUpperCase(Locale.ROOT)));
			if (NAMES.lists().contains(property)) {
				spellings.addAll(List.of(spellings.get(4) + "_0", spellings.get(5) + "_0", spellings.get(5) + "_0_"));
			}
			for (String spelling : spellings) {
				ConfigurableEnvironment alone = withVariables(new StandardEnvironment(), Map.of(spelling, "x"));
				assertThat(Binder.get(alone).bind(property, String[].class).get()).as(spelling).containsExactly("x");
				assertThat(StrayProperty.findAll(ConfigurationPropertySources.get(alone), NAMES)).isEmpty();
			}
		}
	}

	@Test
	void otherNamesAreAccepted() {
		Map<String, Object> variables = new HashMap<>();
		for (String name : List.of("DQLITE_NODES", "DQLITE_DATABASE", "DQLITE_URL", "DQLITE_S3_ACCESS_KEY",
				"DQLITE_PORT", "DQLITE_SERVICE_HOST", "DQLITE_PORT_9001_TCP_ADDR", "DQLITE_NODE_PORT",
				"DQLITE_NODE_SERVICE_HOST", "DQLITE_JOIN_TIMEOUT", "SQLITE_SECRET", "NODE_ADDRESS", "JOIN",
				"CONSUL_RETRY_JOIN", VARIABLE + "NODE_JOIN_0", VARIABLE + "NODE_JOIN_1")) {
			variables.put(name, "a:1");
		}
		variables(variables).withPropertyValues(PREFIX + "node.dataDir=x", PREFIX + "node.failure_domain=x",
				DqliteProperties.PREFIX + "=", PREFIX + "per-instance[0]=a", PREFIX + "per-instance[1]=b",
				"spring.datasource.sqlite.database=x", "spring.datasource.read-timeout=1",
				"spring.datasource.dqlite2.database=x", "spring.datasource.dqlite-audit.nodes=x", "dqlite.test.node=x",
				"dqlite.library.path=x", "spring.ssl.bundle.pem.dqlite.keystore.certificate=x",
				"logging.level.io.github.dqlite4j.node.membership.ClusterJoin=debug")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@ValueSource(strings = { "ssl", "node", "node.data.dir", "secret[1]", "secret[a]", "secret.first" })
	void valueOfAGroupOrOfAWrongEntryStopsTheStart(String name) {
		assertThat(refusal(runner().withPropertyValues(PREFIX + name + "=" + VALUE))).contains(PREFIX + name + " in ");
	}

	private static String refusal(ApplicationContextRunner runner) {
		List<Throwable> failures = new ArrayList<>();
		runner.run((context) -> failures.add(context.getStartupFailure()));
		return message(failures.get(0));
	}

	private static String refusal(SpringApplication application, String... arguments) {
		return message(catchException(() -> application.run(arguments).close()));
	}

	private static String message(Throwable failure) {
		assertThat(failure).hasRootCauseInstanceOf(DqliteConfigurationException.class);
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			assertThat(cause).hasMessageNotContaining(VALUE);
		}
		return NestedExceptionUtils.getMostSpecificCause(failure).getMessage();
	}

	private static SpringApplication application(Map<String, Object> variables) {
		SpringApplication application = new SpringApplication(RemovedPropertiesTests.Binding.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		application.setEnvironment(withVariables(new StandardEnvironment(), variables));
		return application;
	}

	private static ApplicationContextRunner runner() {
		return new ApplicationContextRunner().withConfiguration(AutoConfigurations
			.of(DqliteDataSourceAutoConfiguration.class, PropertyPlaceholderAutoConfiguration.class));
	}

	private static ApplicationContextRunner variables(Map<String, Object> variables) {
		return runner().withInitializer((context) -> withVariables(context.getEnvironment(), variables));
	}

	private static ConfigurableEnvironment withVariables(ConfigurableEnvironment environment,
			Map<String, Object> variables) {
		environment.getPropertySources()
			.replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", variables));
		return environment;
	}

}
