package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.alarm.Alarm;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Evaluates the alert rule {@code DqliteMissingVoter} on three nodes.
 */
@Tag("slow")
class MissingVoterAlarmTests {

	private static final String RESPONDING = "dqlite.cluster.members.responding";

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DataSourceAutoConfiguration.class, DqliteClusterAutoConfiguration.class, MetricsAutoConfiguration.class,
				CompositeMeterRegistryAutoConfiguration.class, SimpleMetricsExportAutoConfiguration.class))
		.withPropertyValues("spring.datasource.dqlite.monitor-interval=100ms");

	@TempDir
	private Path directory;

	@Test
	void firesWhileANodeIsDeadOrHangs() throws IOException {
		Alarm alarm = Alarm.named("DqliteMissingVoter");
		try (DqliteNode first = DqliteNode.builder(this.directory.resolve("a")).start();
				NodeProcess third = NodeProcess.launch(this.directory.resolve("c"), "--address", FreePort.address(),
						"--join", first.address());
				DqliteNode second = DqliteNode.builder(this.directory.resolve("b"))
					.join(List.of(first.address()))
					.start()) {
			third.awaitReady();
			this.contextRunner
				.withPropertyValues("spring.datasource.dqlite.nodes=" + first.address() + "," + second.address())
				.run((context) -> {
					MeterRegistry meters = context.getBean(MeterRegistry.class);
					Gauge watched = gauge(meters, RESPONDING, "voter");
					awaitValue(watched, 3);
					assertThat(alarm.fires(context)).isFalse();
					third.kill();
					awaitValue(watched, 2);
					assertThat(alarm.fires(context)).isTrue();
					assertThat(gauge(meters, "dqlite.cluster.members", "voter").value()).isEqualTo(3);
					third.restart();
					awaitValue(watched, 3);
					third.pause();
					awaitValue(watched, 2);
					third.resume();
					awaitValue(watched, 3);
				});
		}
	}

	@Test
	void membersAreCountedByRole() throws IOException {
		try (DqliteNode node = DqliteNode.builder(this.directory).start()) {
			this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=" + node.address()).run((context) -> {
				MeterRegistry meters = context.getBean(MeterRegistry.class);
				new ClusterAdministration(List.of(NodeAddress.parse(node.address())), Awaiting.DEADLINE).add(4711,
						NodeAddress.parse(FreePort.address()));
				awaitValue(gauge(meters, "dqlite.cluster.members", "spare"), 1);
				awaitValue(gauge(meters, RESPONDING, "voter"), 1);
				assertThat(gauge(meters, RESPONDING, "spare").value()).isZero();
			});
		}
	}

	@Test
	void valueIsUnknownUntilTheMembersAreKnown() throws IOException {
		this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=" + FreePort.address())
			.run((context) -> assertThat(gauge(context.getBean(MeterRegistry.class), RESPONDING, "voter").value())
				.isNaN());
	}

	private static Gauge gauge(MeterRegistry meters, String name, String role) {
		return meters.get(name).tag("role", role).gauge();
	}

	private static void awaitValue(Gauge gauge, int value) {
		Awaiting.until(gauge.getId() + " is " + value, () -> gauge.value() == value);
	}

}
