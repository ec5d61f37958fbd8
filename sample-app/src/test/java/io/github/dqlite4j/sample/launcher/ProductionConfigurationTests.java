package io.github.dqlite4j.sample.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.testing.ProductionConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the pages, the sample's cluster and the files for deployment with the
 * configuration in the production checklist. Chaos and benchmarks each have a test of the
 * same name.
 */
class ProductionConfigurationTests {

	private static final String PREFIX = "spring.datasource.dqlite";

	@ParameterizedTest
	@ValueSource(strings = { "README.md", "docs/tutorial.md", "docs/production.md" })
	void pagePrintsIt(String page) throws IOException {
		String block = find("(?s)```yaml\n(.*?)```", read(page));
		Map<String, String> settings = yaml(block);
		settings.put("secret", find("(DQLITE_SECRET)", block));
		assertIsProduction(settings);
	}

	@Test
	void clusterOfTheSampleRunsIt(@TempDir Path directory) throws IOException {
		Layout layout = Layout.of(directory, "8081", "9081");
		layout.createFiles();
		MockEnvironment environment = new MockEnvironment().withProperty("spring.config.location",
				"file:src/main/resources/");
		environment.getPropertySources()
			.addFirst(new SimpleCommandLinePropertySource(layout.arguments(1).toArray(String[]::new)));
		ConfigDataEnvironmentPostProcessor.applyTo(environment);
		assertIsProduction(settings(environment.getPropertySources()), "monitor-interval", "versions.enabled",
				"versions.branch-parameter");
	}

	@Test
	void statefulSetRunsIt() throws IOException {
		String manifest = read("deploy/kubernetes.yaml").replace("\\\n", "");
		String options = find("exec dqlite server (.*)", manifest).replace("$DQLITE_NODES",
				find("name: DQLITE_NODES\\s+value: (.*)", manifest));
		assertIsProduction(standAlone(options, find("name: DQLITE_SECRET\\s+valueFrom:\\s+(secretKeyRef)", manifest)),
				"node.join-timeout", "node.ready-file");
		assertThat(manifest).contains("replicas: 3\n", "mountPath: " + find("--archive file:(\\S+)", options) + "\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { "deploy/dqlite.service", "docs/deployment.md" })
	void systemdUnitRunsItWithTheVariablesOf(String file) throws IOException {
		String unit = read("deploy/dqlite.service");
		String options = find("ExecStart=\\S+ server (.*)", unit).replace("$DQLITE_SERVER_OPTIONS",
				find("DQLITE_SERVER_OPTIONS=(.*)", read(file)));
		assertIsProduction(standAlone(options, find("DQLITE_SECRET=(.*)", read(file))));
		assertThat(unit).contains("\nReadWritePaths=-" + find("--archive file:(\\S+)", options) + "\n");
	}

	@Test
	void imageProposesItForAMember() throws IOException {
		String image = read("deploy/Dockerfile");
		assertIsProduction(standAlone(find("# +server (.*)", image), find("docker run -e (DQLITE_SECRET)", image)));
	}

	/**
	 * Return the settings of a stand-alone node together with those of its clients.
	 */
	private static Map<String, String> standAlone(String options, String secret) throws IOException {
		Map<String, String> settings = yaml(read("deploy/application.yml"));
		// counts only if both the clients and the node have it
		settings.replace("secret", secret);
		Pattern.compile("--(\\S+) +(\\S+)")
			.matcher(options)
			.results()
			.forEach((option) -> settings.put("node." + option.group(1), option.group(2)));
		settings.keySet().removeAll(List.of("nodes", "node.bind"));
		return settings;
	}

	private static void assertIsProduction(Map<String, String> settings, String... additions) throws IOException {
		settings.keySet().removeAll(List.of(additions));
		assertThat(ProductionConfiguration.comparable(settings))
			.isEqualTo(ProductionConfiguration.read(Path.of("../docs/production.md")));
	}

	private static Map<String, String> yaml(String text) throws IOException {
		// the tutorial's placeholders are not valid in a path or a URL
		byte[] resolved = text.replaceAll("\\$\\{.*?}", "1").getBytes(StandardCharsets.UTF_8);
		return settings(new YamlPropertySourceLoader().load("example", new ByteArrayResource(resolved)));
	}

	private static Map<String, String> settings(Iterable<PropertySource<?>> sources) {
		Binder binder = new Binder(ConfigurationPropertySources.from(sources));
		binder.bind(PREFIX, Bindable.of(DqliteProperties.class), new NoUnboundElementsBindHandler(BindHandler.DEFAULT));
		return new HashMap<>(binder.bind(PREFIX, Bindable.mapOf(String.class, String.class)).get());
	}

	private static String find(String pattern, String text) {
		Matcher matcher = Pattern.compile(pattern).matcher(text);
		assertThat(matcher.find()).as(pattern).isTrue();
		return matcher.group(1);
	}

	private static String read(String file) throws IOException {
		return Files.readString(Path.of("..", file));
	}

}
