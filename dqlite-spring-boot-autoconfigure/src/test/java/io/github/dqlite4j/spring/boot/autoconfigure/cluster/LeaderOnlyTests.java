package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderOnly}, with two instances of an application.
 */
class LeaderOnlyTests {

	private static final Duration DEADLINE = Duration.ofSeconds(60);

	@TempDir
	private Path directory;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DataSourceAutoConfiguration.class, DqliteClusterAutoConfiguration.class, AopAutoConfiguration.class));

	private ApplicationContextRunner instance(String name) {
		return this.contextRunner.withUserConfiguration(Housekeeping.class)
			.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + this.directory.resolve(name),
					"spring.datasource.dqlite.node.network-latency=200ms");
	}

	@Test
	void scheduledMethodFollowsTheLeader() {
		instance("first").run((one) -> {
			LocalNode first = one.getBean(LocalNode.class);
			instance("second").withPropertyValues("spring.datasource.dqlite.node.join=" + first.address())
				.run((other) -> {
					AtomicInteger runs = one.getBean(Housekeeping.class).runs();
					AtomicInteger otherRuns = other.getBean(Housekeeping.class).runs();
					Awaiting.until("it runs on the leader", () -> runs.get() > 2);
					assertThat(otherRuns).hasValue(0);
					new ClusterAdministration(List.of(first.address()), DEADLINE).transferLeadership(0);
					Awaiting.until("it runs on the next leader", () -> otherRuns.get() > 0);
					// a run that began before the transfer may still be under way
					Housekeeping former = one.getBean(Housekeeping.class);
					int ticks = former.ticks();
					Awaiting.until("the former leader ticks", () -> former.ticks() > ticks);
					int before = runs.get();
					int otherBefore = otherRuns.get();
					Awaiting.until("it goes on running", () -> otherRuns.get() > otherBefore + 2);
					assertThat(runs).hasValue(before);
				});
		});
	}

	@Test
	void requiresANode() {
		this.contextRunner.withUserConfiguration(Housekeeping.class)
			.withPropertyValues("spring.datasource.dqlite.nodes=10.0.0.1")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(DqliteConfigurationException.class)
				.hasMessageContaining(
						"Housekeeping.tidyUp is @LeaderOnly, but this application connects to a cluster"));
	}

	@Test
	void requiresAMethodWithoutResult() {
		this.contextRunner.withUserConfiguration(Counting.class)
			.withPropertyValues("spring.datasource.dqlite.nodes=10.0.0.1")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(DqliteConfigurationException.class)
				.hasMessageContaining("Counting.count is @LeaderOnly, but returns a value"));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Housekeeping {

		private final AtomicInteger runs = new AtomicInteger();

		private final AtomicInteger ticks = new AtomicInteger();

		@LeaderOnly
		@Scheduled(fixedDelay = 20)
		void tidyUp() {
			this.runs.incrementAndGet();
		}

		/**
		 * Runs on the same thread, on every instance.
		 */
		@Scheduled(fixedDelay = 20)
		void tick() {
			this.ticks.incrementAndGet();
		}

		int ticks() {
			return this.ticks.get();
		}

		AtomicInteger runs() {
			return this.runs;
		}

	}

	static class Counting {

		@LeaderOnly
		int count() {
			return 1;
		}

	}

}
