package io.github.dqlite4j.spring.boot.autoconfigure.isolation;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.health.DqliteHealthContributorAutoConfiguration;
import io.github.dqlite4j.spring.internal.node.NodeStatus;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A crash of the engine in a separate process does not stop the application.
 */
@Tag("slow")
class IsolatedNodeTests {

	private static final Duration DEADLINE = Duration.ofSeconds(60);

	private static final String CHILD = "io.github.dqlite4j.node.supervisor.ChildMain";

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
				DqliteClusterAutoConfiguration.class, DqliteHealthContributorAutoConfiguration.class))
		.withPropertyValues("spring.datasource.dqlite.node.isolation=process");

	@Test
	void applicationSurvivesACrashOfTheEngine(@TempDir Path directory) {
		this.contextRunner.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + directory).run((context) -> {
			JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
			jdbc.execute("CREATE TABLE note (text)");
			jdbc.update("INSERT INTO note VALUES (?)", "kept");
			ProcessHandle child = children().get(0);
			assertThat(health(context.getBean(HealthIndicator.class)).getDetails().get("node"))
				.isEqualTo("in process " + child.pid() + "; restarts: 0");
			assertThat(new ProcessBuilder("sh", "-c", "kill -ABRT " + child.pid()).start().waitFor()).isZero();
			assertThat(child.onExit().get(DEADLINE.toSeconds(), java.util.concurrent.TimeUnit.SECONDS)).isNotNull();
			assertThat(jdbc.queryForObject("SELECT text FROM note", String.class)).isEqualTo("kept");
			jdbc.update("INSERT INTO note VALUES (?)", "new");
			Awaiting.untilAsserted("the health is UP",
					() -> assertThat(health(context.getBean(HealthIndicator.class)).getStatus()).isEqualTo(Status.UP));
			// the node may respond shortly before its supervisor notices
			Awaiting.untilAsserted("the restart is reported",
					() -> assertThat(context.getBean(NodeStatus.class).describe())
						.startsWith("in process " + children().get(0).pid())
						.contains("restarts: 1", "ended by signal 6"));
		});
		Awaiting.until("the node's process has ended", () -> children().isEmpty());
	}

	private static Health health(HealthIndicator indicator) {
		return Objects.requireNonNull(indicator.health());
	}

	private static List<ProcessHandle> children() {
		return ProcessHandle.current()
			.children()
			.filter((child) -> child.info().commandLine().orElse("").contains(CHILD))
			.toList();
	}

}
