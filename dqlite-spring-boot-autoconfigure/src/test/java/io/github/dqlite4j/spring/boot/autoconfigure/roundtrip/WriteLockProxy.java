package io.github.dqlite4j.spring.boot.autoconfigure.roundtrip;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Relay;

/**
 * A proxy that counts the round trips under the write lock. Before it forwards what a
 * client has sent at once, it asks the node whether the lock is held. So an INSERT and
 * its COMMIT count as one: the lock waits for the answer to the first to reach the
 * client, and for the second to come back.
 */
final class WriteLockProxy implements AutoCloseable {

	private static final int TYPE_OFFSET = 4;

	/**
	 * The request for the leader, which the driver adds after a pause, as on a busy
	 * machine.
	 */
	private static final int LEADER = 0;

	private final AtomicInteger roundTrips = new AtomicInteger();

	private final NodeAddress node;

	private final ClusterAdministration administration;

	private final Relay<CountingLink> relay;

	WriteLockProxy(String node) throws IOException {
		this.node = NodeAddress.parse(node);
		this.administration = new ClusterAdministration(List.of(this.node), Duration.ofSeconds(60));
		this.relay = Relay.to(node, CountingLink::new);
	}

	String url() {
		return "jdbc:dqlite://" + this.relay.address() + "/app";
	}

	int roundTripsUnderLock(Runnable action) {
		this.roundTrips.set(0);
		action.run();
		return this.roundTrips.get();
	}

	private boolean isLocked() throws IOException {
		try {
			return this.administration.connections(this.node).stream().anyMatch(OpenConnection::holdsWriteLock);
		}
		catch (EngineException ex) {
			throw new IOException(ex);
		}
	}

	@Override
	public void close() throws IOException {
		this.relay.close();
	}

	private final class CountingLink implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			byte[] sent = new byte[64 * 1024];
			for (int length = client.read(sent); length >= 0; length = client.read(sent)) {
				if (sent[TYPE_OFFSET] != LEADER && isLocked()) {
					WriteLockProxy.this.roundTrips.incrementAndGet();
				}
				node.write(sent, 0, length);
			}
		}

	}

}
