package io.github.dqlite4j.failover;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the TLS handshakes of a process whose busy connections lose their leader. A node
 * that answers too slowly causes further ones, so no other test may take the CPU.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "needs a cluster")
@Tag("alone")
@Tag("slow")
class FailoverHandshakeTests {

	private static final Logger logger = LoggerFactory.getLogger(FailoverHandshakeTests.class);

	private static final int CONNECTIONS = 48;

	private static final int DATABASES = 4;

	private final String secret = ClusterSecret.generate().text();

	private final ClusterProcesses nodes = new ClusterProcesses();

	private final List<Relay<Counter>> relays = new ArrayList<>();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final AtomicInteger handshakes = new AtomicInteger();

	private final AtomicIntegerArray commits = new AtomicIntegerArray(CONNECTIONS);

	private final AtomicBoolean over = new AtomicBoolean();

	@AfterEach
	void stop() throws IOException {
		this.over.set(true);
		this.threads.shutdown();
		for (Relay<Counter> relay : this.relays) {
			relay.close();
		}
		this.nodes.close();
	}

	/**
	 * The election takes more than a second, in which the search asks again and again.
	 */
	@Test
	void failoverCostsAboutOneHandshakeForEachConnection(@TempDir Path directory) throws Exception {
		this.nodes.useSecret(this.secret);
		this.nodes.startThreeTogether(
				NodeProcess.Program.NODE.wrappedBy(List.of("env", "DQLITE_SECRET=" + this.secret)), directory,
				"--network-latency", "200ms", "--disk-reserve", "0");
		this.nodes.awaitVoters();
		for (NodeProcess node : this.nodes) {
			this.relays.add(Relay.to(node.address(), Counter::new));
		}
		List<Future<?>> writers = new ArrayList<>();
		for (int i = 0; i < CONNECTIONS; i++) {
			int number = i;
			writers.add(this.threads.submit(() -> write(number)));
		}
		awaitCommitsOfAll(writers);
		NodeProcess leader = this.nodes.leader();
		int before = this.handshakes.get();
		leader.kill();
		awaitCommitsOfAll(writers);
		int count = this.handshakes.get() - before;
		logger.info("{} connections have made {} handshakes", CONNECTIONS, count);
		assertThat(count).isBetween(CONNECTIONS, CONNECTIONS * 3 / 2);
	}

	private int write(int number) throws Exception {
		String addresses = this.relays.stream().map(Relay::address).collect(Collectors.joining(","));
		try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + addresses + "/app"
				+ number % DATABASES + "?allowedNodes=&leaderTimeout=4m&busyTimeout=4m&connectTimeout=1m", null,
				this.secret)) {
			Sql.execute(connection, "CREATE TABLE IF NOT EXISTS t (writer int)");
			while (!this.over.get()) {
				Sql.execute(connection, "INSERT INTO t VALUES (" + number + ")");
				this.commits.incrementAndGet(number);
			}
			return number;
		}
	}

	private void awaitCommitsOfAll(List<Future<?>> writers) throws Exception {
		int[] before = IntStream.range(0, CONNECTIONS).map(this.commits::get).toArray();
		// one commit may have been answered before
		Awaiting.until("each connection has committed", () -> writers.stream().anyMatch(Future::isDone)
				|| IntStream.range(0, CONNECTIONS).allMatch((i) -> this.commits.get(i) > before[i] + 1));
		for (Future<?> writer : writers) {
			assertThat(writer.isDone() ? writer.get() : null).isNull();
		}
	}

	/**
	 * Counts a connection that has reached its node.
	 */
	private final class Counter implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			FailoverHandshakeTests.this.handshakes.incrementAndGet();
			client.transferTo(node);
		}

	}

}
