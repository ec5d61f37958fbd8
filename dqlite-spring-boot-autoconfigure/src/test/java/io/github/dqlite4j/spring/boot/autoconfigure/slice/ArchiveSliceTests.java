package io.github.dqlite4j.spring.boot.autoconfigure.slice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a test only uses an archive that it has named itself.
 */
@ExtendWith(OutputCaptureExtension.class)
class ArchiveSliceTests {

	private static final String NODE = "spring.datasource.dqlite.node.";

	@TempDir
	private static Path directory;

	@Test
	void ignoresTheArchiveOfTheApplication(CapturedOutput output) throws IOException {
		Files.createDirectory(directory.resolve("production"));
		run(Plain.class);
		assertThat(directory.resolve("production")).isEmptyDirectory();
		assertThat(output).contains(NODE + "archive is ignored", NODE + "restore is ignored");
	}

	@Test
	void usesItsOwnArchive() throws IOException {
		Files.createDirectory(directory.resolve("own"));
		run(WithArchive.class);
		assertThat(directory.resolve("own")).isNotEmptyDirectory();
	}

	private static void run(Class<?> slice) {
		TestContext test = new TestContextManager(slice).getTestContext();
		test.getApplicationContext().getBean(JdbcClient.class).sql("CREATE TABLE t (x INT)").update();
		test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
	}

	@JdbcTest(properties = "spring.flyway.enabled=false")
	@ContextConfiguration(initializers = Production.class)
	static class Plain {

	}

	static class WithArchive extends Plain {

		@DynamicPropertySource
		static void archive(DynamicPropertyRegistry properties) {
			properties.add(NODE + "archive", () -> "file:" + directory.resolve("own"));
		}

	}

	static class Production implements ApplicationContextInitializer<ConfigurableApplicationContext> {

		@Override
		public void initialize(ConfigurableApplicationContext context) {
			context.getEnvironment()
				.getPropertySources()
				.addLast(new MapPropertySource("application", Map.of(NODE + "archive",
						"file:" + directory.resolve("production"), NODE + "restore", "latest")));
		}

	}

}
