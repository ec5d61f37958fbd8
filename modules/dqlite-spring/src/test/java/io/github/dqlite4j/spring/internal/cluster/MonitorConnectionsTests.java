package io.github.dqlite4j.spring.internal.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.leader.internal.KeptConnections;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Relay;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.support.StaticListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the connections that the {@link ClusterMonitor} keeps between its polls.
 */
class MonitorConnectionsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final Duration PROMPTLY = Duration.ofSeconds(10);

	private final List<Link> accepted = new CopyOnWriteArrayList<>();

	private DqliteNode node;

	private Relay<Link> relay;

	private NodeAddress address;

	private ClusterObserver observer;

	@BeforeEach
	void start(@TempDir Path directory) throws IOException {
		this.node = DqliteNode.builder(directory).start();
		this.relay = Relay.to(this.node.address(), () -> {
			Link link = new Link();
			this.accepted.add(link);
			return link;
		});
		this.address = NodeAddress.parse(this.relay.address());
		this.observer = new ClusterObserver(
				ConnectionOptions.builder().nodes(List.of(this.address)).database("app").build());
	}

	@AfterEach
	void stop() throws IOException {
		this.relay.close();
		this.node.close();
	}

	@Test
	void pollsShareConnectionsUntilTheMonitorStops() {
		ClusterMonitor monitor = new ClusterMonitor(
				new StaticListableBeanFactory(Map.of("observer", this.observer)).getBeanProvider(ClusterObserver.class),
				(event) -> {
				}, () -> true, Duration.ofMillis(50));
		AtomicInteger polls = new AtomicInteger();
		monitor.afterEachProbe((result) -> polls.incrementAndGet());
		monitor.start();
		try {
			Awaiting.until("the monitor has polled", () -> polls.get() >= 20);
		}
		finally {
			monitor.stop();
		}
		assertThat(this.accepted.size()).isLessThan(polls.get());
		Awaiting.until("the connections are closed", PROMPTLY, () -> this.relay.links().isEmpty());
	}

	@Test
	void brokenOrSilentConnectionIsReplacedWithinTheSameQuestion() throws IOException {
		try (KeptConnections kept = new KeptConnections(Duration.ofHours(1))) {
			ClusterObserver polling = this.observer.keeping(kept);
			polling.status(this.address, TIMEOUT);
			polling.status(this.address, TIMEOUT);
			this.relay.cut((link) -> true);
			assertThat(polling.status(this.address, TIMEOUT)).isPresent();
			this.accepted.forEach((link) -> link.silent = true);
			assertThat(polling.status(this.address, TIMEOUT)).isPresent();
			assertThat(this.accepted).hasSize(3);
		}
	}

	@Test
	void connectionIsReplacedAfterItsLifetime() {
		try (KeptConnections kept = new KeptConnections(Duration.ofMillis(300))) {
			Awaiting.until("another connection is opened", PROMPTLY,
					() -> this.observer.keeping(kept).status(this.address, TIMEOUT).isPresent()
							&& this.accepted.size() > 1);
		}
	}

	@Test
	void otherCallersKeepNoConnection() throws IOException {
		this.observer.status(this.address, TIMEOUT);
		Awaiting.until("the connection is closed", PROMPTLY, () -> this.relay.links().isEmpty());
	}

	@Test
	void inspectionAsksAllItsQuestionsOnOneConnection() throws Exception {
		ClusterObserver.Inspection inspection = new ClusterObserver(this.observer.options(), TIMEOUT).inspect();
		assertThat(inspection.state().members()).hasSize(1);
		assertThat(inspection.report()).isPresent();
		assertThat(this.accepted).hasSize(1);
		Awaiting.until("the connection is closed", PROMPTLY, () -> this.relay.links().isEmpty());
	}

	private static final class Link implements Relay.Link {

		private volatile boolean silent;

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			byte[] bytes = new byte[1024];
			for (int count = client.read(bytes); count >= 0; count = client.read(bytes)) {
				node.write(bytes, 0, this.silent ? 0 : count);
			}
		}

	}

}
