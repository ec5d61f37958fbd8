package io.github.dqlite4j.spring.boot.autoconfigure.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import io.github.dqlite4j.spring.internal.node.LocalNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the data directory of an application that a test starts by itself.
 */
@Tag("slow")
class StartedByTestTests {

	@Test
	void applicationGetsATemporaryDirectoryThatOutlastsARestart() {
		try (ConfigurableApplicationContext context = start(Application.class)) {
			assertThat(context.getBean(LocalNode.class).dataDirectory().getFileName().toString())
				.startsWith("dqlite-test-");
			context.getBean(JdbcTemplate.class).execute("create table started_by_test as select 7 as n");
		}
		try (ConfigurableApplicationContext context = start(Application.class)) {
			assertThat(context.getBean(JdbcTemplate.class).queryForObject("select n from started_by_test", int.class))
				.isEqualTo(7);
		}
	}

	@Test
	void configuredDirectoryAndItsArchiveAreUsed(@TempDir Path directory) throws IOException {
		Files.createDirectory(directory.resolve("archive"));
		String node = "--spring.datasource.dqlite.node.";
		try (ConfigurableApplicationContext context = start(Application.class, node + "data-dir=" + directory + "/own",
				node + "archive=file:" + directory + "/archive")) {
			assertThat(context.getBean(LocalNode.class).dataDirectory().getFileName()).hasToString("own");
			assertThat(context.getEnvironment().getProperty("spring.datasource.dqlite.node.archive")).isNotEmpty();
		}
	}

	@Test
	void junitOnTheClassPathMakesNoTest() {
		assertThat(looksForADirectory()).isTrue();
		assertThat(CompletableFuture.supplyAsync(this::looksForADirectory, (task) -> new Thread(task).start()).join())
			.isFalse();
	}

	private boolean looksForADirectory() {
		try (AbstractApplicationContext context = (AbstractApplicationContext) start(Object.class)) {
			return context.getBeanFactoryPostProcessors().toString().contains("TestDatabaseInitializer");
		}
	}

	private static ConfigurableApplicationContext start(Class<?> source, String... arguments) {
		return new SpringApplicationBuilder(source).web(WebApplicationType.NONE).run(arguments);
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
