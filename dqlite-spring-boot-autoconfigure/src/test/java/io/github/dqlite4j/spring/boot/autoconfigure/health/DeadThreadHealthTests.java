package io.github.dqlite4j.spring.boot.autoconfigure.health;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.MembershipChangedEvent;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Injects errors into the scheduled tasks of the starter.
 */
@ExtendWith(OutputCaptureExtension.class)
class DeadThreadHealthTests {

	@Test
	void monitorSurvivesLackOfMemoryAndItsDeathShows(@TempDir Path directory, CapturedOutput log) throws IOException {
		Queue<Error> errors = new ConcurrentLinkedQueue<>(
				List.of(new OutOfMemoryError("injected"), new NoClassDefFoundError("Missing")));
		try (DqliteNode node = DqliteNode.builder(directory).start()) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
						DataSourceAutoConfiguration.class, DqliteClusterAutoConfiguration.class,
						DqliteHealthContributorAutoConfiguration.class))
				.withPropertyValues("spring.datasource.dqlite.monitor-interval=50ms",
						"spring.datasource.dqlite.nodes=" + node.address())
				.run((context) -> {
					HealthIndicator indicator = context.getBean("dqliteHealthContributor", HealthIndicator.class);
					Awaiting.until("the members are known",
							() -> indicator.health().getDetails().containsKey("members"));
					assertThat(indicator.health().getDetails()).doesNotContainKey("threads");
					context.addApplicationListener(ApplicationListener.forPayload((Object event) -> {
						if (event instanceof MembershipChangedEvent) {
							throw errors.remove();
						}
					}));
					ClusterAdministration cluster = new ClusterAdministration(
							List.of(NodeAddress.parse(node.address())), Awaiting.DEADLINE);
					cluster.add(2, NodeAddress.parse(FreePort.address()));
					Awaiting.until("a round has failed", () -> errors.size() == 1);
					cluster.remove(2);
					Awaiting.until("the death is logged",
							() -> log.getAll().contains("dqlite-cluster-monitor has died"));
					Awaiting.until("health warns", () -> indicator.health().getStatus().getCode().equals("WARNING"));
					assertThat(indicator.health().getDetails().get("threads")).asString()
						.contains("dqlite-cluster-monitor", "NoClassDefFoundError: Missing", "Restart this instance");
				});
		}
		assertThat(BackgroundTask.deaths()).isEmpty();
	}

}
