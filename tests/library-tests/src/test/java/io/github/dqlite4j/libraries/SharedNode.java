package io.github.dqlite4j.libraries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Provides each application with its own database on a shared node.
 */
class SharedNode implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	private static final Path DIRECTORY = createDirectory();

	private static Path createDirectory() {
		try {
			return Files.createTempDirectory(Files.createDirectories(Path.of("target", "nodes")), "node");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		TestPropertyValues
			.of("spring.datasource.dqlite.node.data-dir=" + DIRECTORY,
					"spring.datasource.dqlite.database=" + UUID.randomUUID())
			.applyTo(context);
	}

}
