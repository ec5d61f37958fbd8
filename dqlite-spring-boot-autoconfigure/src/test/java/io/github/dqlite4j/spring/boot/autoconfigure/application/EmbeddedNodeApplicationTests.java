package io.github.dqlite4j.spring.boot.autoconfigure.application;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a complete application with an embedded node.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class EmbeddedNodeApplicationTests {

	@TempDir
	Path directory;

	@Test
	void dataSurvivesARestart() {
		try (ConfigurableApplicationContext context = run("db/notes")) {
			NoteRepository notes = context.getBean(NoteRepository.class);
			assertThat(notes.save(new Note("written by JPA")).getId()).isEqualTo(2);
			assertThat(notes.findByTextContaining("written")).hasSize(2);
		}
		try (ConfigurableApplicationContext context = run("db/notes")) {
			assertThat(context.getBean(NoteRepository.class).findAll()).extracting(Note::getText)
				.containsExactly("written by Flyway", "written by JPA");
		}
	}

	@Test
	void contextsWithTheSameDirectoryShareTheNode() {
		try (ConfigurableApplicationContext first = run("db/notes")) {
			try (ConfigurableApplicationContext second = run("db/notes")) {
				assertThat(url(second)).isEqualTo(url(first));
				second.getBean(NoteRepository.class).save(new Note("written by the second"));
			}
			assertThat(first.getBean(NoteRepository.class).findByTextContaining("second")).hasSize(1);
		}
	}

	@Test
	void nodeStopsAfterThePoolAndReleasesTheDirectory(CapturedOutput output) throws Exception {
		run("db/notes").close();
		assertThat(output.toString().indexOf("Shutdown completed")).isPositive()
			.isLessThan(output.toString().indexOf("Stopped dqlite node"));
		assertThat(output).doesNotContain("Exception");
		DqliteNode.builder(this.directory).start().close();
	}

	@Test
	void replacesTheVendorPlaceholder() {
		try (ConfigurableApplicationContext context = run("db/vendor/{vendor}")) {
			assertThat(tables(context)).contains("found_by_vendor");
		}
	}

	@Test
	void failedMigrationIsReportedAndRolledBack(CapturedOutput output) {
		assertThatExceptionOfType(Exception.class).isThrownBy(() -> run("db/broken"));
		assertThat(output)
			.contains("The migration db/broken/V2__broken.sql failed at line 3: near \"CREAT\": syntax error")
			.contains("    CREAT TABLE broken (id INTEGER PRIMARY KEY)")
			.contains("The whole script was rolled back")
			.doesNotContain("\tat org.springframework");
		try (ConfigurableApplicationContext context = run("db/broken", "spring.flyway.enabled=false")) {
			assertThat(tables(context)).contains("fine").doesNotContain("half_created");
		}
	}

	@Test
	void missingLeaderIsReportedForEachNode(CapturedOutput output) throws Exception {
		String address = FreePort.address();
		assertThatExceptionOfType(Exception.class).isThrownBy(() -> run("db/notes",
				"spring.datasource.dqlite.nodes=" + address, "spring.datasource.dqlite.leader-timeout=3s"));
		assertThat(output).contains("No leader of the dqlite cluster was found. Its nodes:")
			.containsPattern("\n    " + address + ": .*refused")
			.contains("increase spring.datasource.dqlite.leader-timeout")
			.doesNotContain("\tat org.springframework");
	}

	@Test
	void failedJoinIsReportedWithItsOwnRemedy(CapturedOutput output) throws Exception {
		String node = "spring.datasource.dqlite.node.";
		String founder = FreePort.address();
		assertThatExceptionOfType(Exception.class)
			.isThrownBy(() -> run("db/notes", node + "join=" + founder, node + "join-timeout=2s"));
		assertThat(output.toString().split("APPLICATION FAILED TO START")[1])
			.contains("could not join the cluster of [" + founder + "]", "founds the cluster", node + "join")
			.doesNotContain("leader-timeout");
	}

	private ConfigurableApplicationContext run(String location, String... properties) {
		Stream<String> own = Stream.of("spring.datasource.dqlite.node.data-dir=" + this.directory,
				"spring.flyway.locations=classpath:" + location);
		return new SpringApplicationBuilder(NoteApplication.class).web(WebApplicationType.NONE)
			.properties(Stream.concat(own, Stream.of(properties)).toArray(String[]::new))
			.run();
	}

	private static String url(ConfigurableApplicationContext context) {
		return context.getBean(HikariDataSource.class).getJdbcUrl();
	}

	private static List<String> tables(ConfigurableApplicationContext context) {
		return context.getBean(JdbcClient.class)
			.sql("SELECT name FROM sqlite_master WHERE type = 'table'")
			.query(String.class)
			.list();
	}

}
