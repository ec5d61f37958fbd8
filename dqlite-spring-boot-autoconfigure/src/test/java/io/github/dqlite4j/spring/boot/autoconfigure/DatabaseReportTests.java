package io.github.dqlite4j.spring.boot.autoconfigure;

import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DatabaseReport}.
 */
@ExtendWith(OutputCaptureExtension.class)
class DatabaseReportTests {

	@Test
	void theStartNamesAnIndexThatMissesItsRows(@TempDir Path directory, CapturedOutput output) throws Exception {
		Path schema = Files.writeString(directory.resolve("schema.sql"), """
				create table member (mail text, deleted boolean);
				create unique index stale on member (mail) where deleted = 'false';
				create unique index repaired on member (mail) where deleted in (0, 'false');
				""");
		SpringApplication
			.run(Application.class, "--spring.main.web-application-type=none",
					"--spring.datasource.dqlite.node.data-dir=" + directory.resolve("data"),
					"--spring.datasource.dqlite.verbatim=true", "--spring.sql.init.mode=always",
					"--spring.sql.init.schema-locations=file:" + schema)
			.close();
		assertThat(output).contains("The unique index stale admits duplicates", "deleted IN (0, 'false')")
			.doesNotContain("index repaired");
	}

	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
			DataSourceInitializationAutoConfiguration.class })
	static class Application {

	}

}
