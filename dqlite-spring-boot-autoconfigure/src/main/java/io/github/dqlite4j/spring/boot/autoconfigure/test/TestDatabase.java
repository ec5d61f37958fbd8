package io.github.dqlite4j.spring.boot.autoconfigure.test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.container.ContainerImageMetadata;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.util.FileSystemUtils;

/**
 * Gives the embedded node its own data directory, unless the application has configured
 * one, and deletes it after the test. Boot treats the database as a test database, so
 * that test slices do not replace it.
 * <p>
 * Runs after the conditions of all auto-configurations, which must not see the new
 * properties. Created before the node, and therefore destroyed after it.
 */
final class TestDatabase implements BeanDefinitionRegistryPostProcessor, DisposableBean {

	private static final String NODE = DqliteProperties.PREFIX + ".node";

	private static final Logger logger = LoggerFactory.getLogger(TestDatabase.class);

	private static final List<String> SOURCES_OF_A_TEST = List.of("Inlined Test Properties", "Dynamic Test Properties",
			"commandLineArgs");

	private final ConfigurableEnvironment environment;

	private final Path directory = newDirectory();

	TestDatabase(ConfigurableEnvironment environment) {
		this.environment = environment;
	}

	static Path newDirectory() {
		return Path.of(System.getProperty("java.io.tmpdir"), "dqlite-test-" + UUID.randomUUID());
	}

	@Override
	public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
		use(this.directory, registry);
	}

	boolean lacksDirectory(BeanDefinitionRegistry registry) {
		return registry.containsBeanDefinition("dqliteEmbeddedNode")
				&& !this.environment.containsProperty(NODE + ".data-dir");
	}

	void use(Path temporary, BeanDefinitionRegistry registry) {
		Stream.of(NODE + ".archive", NODE + ".restore").forEach(this::ignoreUnlessSetByTest);
		if (lacksDirectory(registry)) {
			this.environment.getPropertySources()
				.addFirst(new MapPropertySource("dqliteTestDatabase", Map.of(NODE + ".data-dir", temporary.toString(),
						NODE + ".disk-reserve", "0", NODE + ".disposable", "true")));
			new ContainerImageMetadata(null).addTo(registry.getBeanDefinition("dqliteConnectionDetails"));
		}
	}

	/**
	 * A test's cluster would become the newest history of the production archive.
	 */
	private void ignoreUnlessSetByTest(String name) {
		MutablePropertySources sources = this.environment.getPropertySources();
		if (!Binder.get(this.environment).bind(name, String.class).orElse("").isBlank() && sources.stream()
			.noneMatch((source) -> SOURCES_OF_A_TEST.contains(source.getName()) && source.containsProperty(name))) {
			logger.warn(
					"{} is ignored in this test, because it may be meant for production. To use it, set it in the"
							+ " properties of the test's annotation, with @DynamicPropertySource, or as an argument.",
					name);
			sources.addFirst(new MapPropertySource("ignored " + name, Map.of(name, "")));
		}
	}

	@Override
	public void destroy() throws IOException {
		FileSystemUtils.deleteRecursively(this.directory);
	}

}
