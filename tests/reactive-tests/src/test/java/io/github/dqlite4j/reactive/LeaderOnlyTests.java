package io.github.dqlite4j.reactive;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.LeaderOnly;
import io.github.dqlite4j.spring.boot.autoconfigure.r2dbc.DqliteR2dbcAutoConfiguration;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.github.dqlite4j.reactive.ApplicationTests.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link LeaderOnly} methods that return a publisher.
 */
@Tag("slow")
class LeaderOnlyTests {

	@TempDir
	private Path directory;

	@Test
	void eachSubscriptionFollowsTheLeader() {
		instance("first").run((one) -> {
			LocalNode first = one.getBean(LocalNode.class);
			instance("second").withPropertyValues("spring.datasource.dqlite.node.join=" + first.address())
				.run((other) -> {
					Housekeeping former = one.getBean(Housekeeping.class);
					Housekeeping next = other.getBean(Housekeeping.class);
					Flux<String> ofFormer = former.names();
					Flux<String> ofNext = next.names();
					Awaiting.until("the leader repeats its job", () -> former.runs() > 2);
					assertThat(await(ofFormer.collectList())).containsExactly("a", "b");
					assertThat(await(ofNext.collectList())).isEmpty();
					assertThat(next.runs()).isZero();

					new ClusterAdministration(List.of(first.address()), Awaiting.DEADLINE).transferLeadership(0);
					Awaiting.until("the next leader repeats the job", () -> next.runs() > 2);
					assertThat(await(ofFormer.collectList())).isEmpty();
					assertThat(await(ofNext.collectList())).containsExactly("a", "b");
				});
		});
	}

	@Test
	void failureGoesToTheSubscriber() {
		instance("alone").run((context) -> {
			Mono<String> failing = context.getBean(Housekeeping.class).fail();
			assertThatIllegalStateException().isThrownBy(() -> await(failing)).withMessage("failed");
		});
	}

	private ApplicationContextRunner instance(String name) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
					DqliteR2dbcAutoConfiguration.class, R2dbcAutoConfiguration.class,
					DqliteClusterAutoConfiguration.class, AopAutoConfiguration.class))
			.withUserConfiguration(Housekeeping.class)
			.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + this.directory.resolve(name),
					"spring.datasource.dqlite.node.network-latency=200ms",
					"spring.datasource.dqlite.node.disk-reserve=0");
	}

	@EnableScheduling
	static class Housekeeping {

		private final AtomicInteger runs = new AtomicInteger();

		@LeaderOnly
		@Scheduled(fixedDelay = 20)
		Mono<Void> tidyUp() {
			return Mono.fromRunnable(this.runs::incrementAndGet);
		}

		@LeaderOnly
		Flux<String> names() {
			return Flux.just("a", "b");
		}

		@LeaderOnly
		Mono<String> fail() {
			throw new IllegalStateException("failed");
		}

		int runs() {
			return this.runs.get();
		}

	}

}
