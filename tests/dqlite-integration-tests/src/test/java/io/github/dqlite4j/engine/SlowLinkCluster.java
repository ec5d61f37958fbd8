package io.github.dqlite4j.engine;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Relay;

/**
 * Three nodes behind relays that count what the nodes receive, and can slow it down.
 */
final class SlowLinkCluster extends ClusterProcesses {

	private static final int TERM_IN_METADATA = 16;

	private final List<Relay<Relay.Link>> relays = new ArrayList<>();

	private final AtomicLong received = new AtomicLong();

	private volatile long bytesPerSecond = Long.MAX_VALUE;

	private IntFunction<Relay.Link> links = SlowLink::new;

	private volatile IntPredicate isLimited = (node) -> true;

	private NodeProcess.Program program = NodeProcess.Program.NODE;

	private final Properties credentials = new Properties();

	/**
	 * Let all links go through a gate instead. Call this before the start.
	 */
	SlowLinkCluster behind(EntryGate gate) {
		this.links = (node) -> gate;
		return this;
	}

	/**
	 * Let all links go through a trap instead. Call this before the start.
	 */
	SlowLinkCluster behind(RequestTrap trap) {
		this.links = (node) -> trap.link();
		return this;
	}

	/**
	 * Encrypt all links. Call this before the start.
	 */
	void useSecret() {
		String secret = ClusterSecret.generate().text();
		this.program = this.program.wrappedBy(List.of("env", "DQLITE_SECRET=" + secret));
		this.credentials.setProperty("password", secret);
		useSecret(secret);
	}

	void start(Path directory, String... settings) throws IOException {
		useOptions("?readTimeout=4m");
		for (int i = 0; i < 3; i++) {
			int number = i;
			String bind = FreePort.address();
			Relay<Relay.Link> relay = Relay.to(bind, () -> this.links.apply(number));
			this.relays.add(relay);
			List<String> arguments = new ArrayList<>(List.of(settings));
			arguments.addAll(List.of("--address", relay.address(), "--bind", bind));
			if (i > 0) {
				arguments.addAll(List.of("--join", this.relays.get(0).address()));
			}
			add(NodeProcess.launch(this.program, directory.resolve("node" + i), arguments));
		}
		forEach(NodeProcess::awaitReady);
		awaitVoters();
	}

	/**
	 * Make each transaction one entry, as beside an earlier release, until the leader
	 * changes.
	 */
	void switchPartsOff() throws Exception {
		try (RawClient client = new RawClient(leader().address()).open(".cluster")) {
			Awaiting.until("a large transaction stays in memory", () -> {
				client.exec("PRAGMA user_version = 0");
				client.exec("BEGIN; CREATE TABLE probe AS SELECT zeroblob(20000000)");
				long spilled = WatchedNode.status(leader(), "temporary_bytes");
				client.exec("ROLLBACK");
				return spilled == 0;
			});
		}
	}

	Connection connect() throws SQLException {
		return DriverManager.getConnection(url("app"), this.credentials);
	}

	void limitLinksTo(long bytesPerSecond) {
		this.bytesPerSecond = bytesPerSecond;
	}

	void limitLinksOf(NodeProcess node, long bytesPerSecond) {
		this.isLimited = (number) -> get(number) == node;
		limitLinksTo(bytesPerSecond);
	}

	long bytesReceived() {
		return this.received.get();
	}

	/**
	 * Return the highest term that a node has stored. Each election raises it.
	 */
	long term() throws IOException {
		long term = 0;
		for (NodeProcess node : this) {
			for (String name : List.of("metadata1", "metadata2")) {
				Path file = node.directory().resolve(name);
				if (Files.exists(file)) {
					ByteBuffer metadata = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
					term = Math.max(term, metadata.getLong(TERM_IN_METADATA));
				}
			}
		}
		return term;
	}

	ClusterAdministration administration() {
		return new ClusterAdministration(new Cluster(DqliteUrl.parse(url("app"), this.credentials)),
				Duration.ofSeconds(30));
	}

	@Override
	public void close() {
		super.close();
		for (Relay<Relay.Link> relay : this.relays) {
			try {
				relay.close();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
	}

	private final class SlowLink implements Relay.Link {

		private final int number;

		SlowLink(int number) {
			this.number = number;
		}

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			byte[] bytes = new byte[64 * 1024];
			for (int count = client.read(bytes); count > 0; count = client.read(bytes)) {
				node.write(bytes, 0, count);
				SlowLinkCluster.this.received.addAndGet(count);
				if (SlowLinkCluster.this.isLimited.test(this.number)) {
					LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(count) / SlowLinkCluster.this.bytesPerSecond);
				}
			}
		}

	}

}
