package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.versions.MergeOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** What caches do when the database is out of reach, or changes without an eviction. */
@Timeout(300)
@Tag("slow")
@Tag("boot-4.0")
class CacheFreshnessTests {

	private final String url = Instance.newDatabase();

	@Test
	void hitThatMayBeStaleNeedsNoRoundTrip() throws IOException {
		AtomicInteger requests = new AtomicInteger();
		String node = URI.create(this.url.substring("jdbc:".length())).getAuthority();
		try (Relay<Counting> relay = Relay.to(node, () -> new Counting(requests));
				Instance a = new Instance(
						this.url.replace(node, relay.address()) + (this.url.contains("?") ? "&" : "?")
								+ "allowedNodes=",
						List.of(Prices.class), Instance.TRUSTING, "spring.datasource.hikari.maximum-pool-size=1")) {
			a.withoutPolls(() -> {
				int beforeMiss = requests.get();
				a.price(1);
				assertThat(requests).hasValueGreaterThan(beforeMiss);
				// the pruner may still be at work
				Awaiting.until("a thousand hits send nothing", () -> {
					int before = requests.get();
					IntStream.range(0, 1000).forEach((i) -> a.price(1));
					return requests.get() == before;
				});
				assertThat(a.prices().loads()).isOne();
			});
		}
	}

	@Test
	void instanceOutOfTouchStopsServingAndRecovers() {
		try (Instance a = new Instance(this.url, List.of(Prices.class));
				Instance b = new Instance(this.url, List.of(Prices.class),
						"spring.datasource.dqlite.cache.max-staleness=500ms")) {
			Awaiting.until("the price is cached", () -> b.price(1) == 0 && b.cache().get(1) != null);
			// as in a paused JVM, no thread of ours runs meanwhile
			b.withoutPolls(() -> {
				a.prices().raise(1);
				long committed = System.nanoTime();
				Awaiting.until("the time is over", () -> System.nanoTime() - committed > 500_000_000);
				assertThat(b.price(1)).isOne();
				a.prices().raise(1);
				assertThat(b.prices().getOnce(1, Instance.NOTHING)).isEqualTo(2);
			});
			Awaiting.until("the cache serves again", () -> b.price(1) == 2 && b.cache().get(1) != null);
		}
	}

	@Test
	void restoreOfOlderDataClears(@TempDir Path directory) throws Exception {
		String address = FreePort.address();
		String own = "jdbc:dqlite://" + address + "/app?leaderTimeout=4m";
		DqliteNode node = DqliteNode.builder(directory.resolve("live")).address(address).start();
		try (Instance a = new Instance(own, List.of(Prices.class))) {
			Instance.createPrices(a.bean(JdbcTemplate.class));
			a.prices().raise(1);
			node.close();
			FileSystemUtils.copyRecursively(directory.resolve("live"), directory.resolve("copy"));
			node = DqliteNode.builder(directory.resolve("live")).address(address).start();
			a.prices().raise(1);
			assertThat(a.catchUp().price(1)).isEqualTo(2);
			node.close();
			node = DqliteNode.builder(directory.resolve("copy")).address(address).start();
			assertThat(a.catchUp().price(1)).isOne();
		}
		finally {
			node.close();
		}
	}

	@Test
	void timeThatPollsCannotMeetIsRefused() {
		assertThatException()
			.isThrownBy(() -> new Instance(this.url, List.of(), "spring.datasource.dqlite.cache.max-staleness=5"))
			.withStackTraceContaining("max-staleness is 5ms");
	}

	@Test
	void branchesBypassCachesAndRewritesClearThem() {
		try (Instance a = new Instance(this.url, List.of(Prices.class), Instance.TRUSTING,
				"spring.datasource.dqlite.versions.enabled=true")) {
			JdbcTemplate jdbc = a.bean(JdbcTemplate.class);
			VersionsTemplate versions = a.bean(VersionsTemplate.class);
			jdbc.execute("call dolt_commit('-Am', 'Prices')");
			jdbc.execute("call dolt_branch('draft')");
			assertThat(a.price(1)).isZero();
			versions.on("draft", () -> a.prices().write(1) + a.prices().raiseAndPut(2));
			assertThat(versions.on("draft", () -> a.price(1))).isOne();
			assertThat(List.of(a.price(1), a.price(2))).containsOnly(0);
			versions.on("draft", () -> versions.commit("Raise"));
			versions.merge("draft", MergeOptions.DEFAULT.asDryRun());
			a.catchUp().price(1);
			a.withoutPolls(() -> {
				versions.merge("draft", MergeOptions.DEFAULT);
				assertThat(a.price(1)).isOne();
			});
			assertThat(a.catchUp().price(1)).isOne();
			jdbc.execute("call dolt_revert('HEAD')");
			assertThat(a.catchUp().price(1)).isZero();
			jdbc.execute("call dolt_reset('--hard', 'HEAD~1')");
			assertThat(a.catchUp().price(1)).isOne();
			a.prices().raiseAndPut(1);
			assertThat(versions.at("HEAD", () -> a.price(1))).isOne();
			jdbc.execute("call dolt_checkout('price')");
			assertThat(a.catchUp().price(1)).isOne();
		}
	}

	private record Counting(AtomicInteger requests) implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			byte[] buffer = new byte[4096];
			for (int count = client.read(buffer); count >= 0; count = client.read(buffer)) {
				this.requests.incrementAndGet();
				node.write(buffer, 0, count);
			}
		}

	}

}
