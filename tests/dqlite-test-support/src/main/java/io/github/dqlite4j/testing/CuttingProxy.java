package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A proxy for a node that can drop data without an error on either side. When it is
 * healed, it closes the connections that have lost data, as a real network eventually
 * would.
 */
public final class CuttingProxy implements AutoCloseable {

	/**
	 * The first bytes from a client: the protocol version, the header of a request and
	 * the first word of its body. For a CONNECT request, this word is the id of another
	 * node.
	 */
	private static final int OPENING = 24;

	private static final int CONNECT = 11;

	private static final long NO_NODE = 0;

	private final Relay<LossyLink> relay;

	private final AtomicInteger broken = new AtomicInteger();

	private volatile LongPredicate losesRequestsOf = (peer) -> false;

	private volatile LongPredicate losesResponsesTo = (peer) -> false;

	private volatile IntPredicate losesPort = (port) -> false;

	/**
	 * Start a proxy on a free port.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public CuttingProxy(String node) throws IOException {
		this.relay = Relay.to(node, LossyLink::new);
	}

	/**
	 * Return the address of the proxy.
	 * @return {@code host:port}
	 */
	public String address() {
		return this.relay.address();
	}

	/**
	 * Drop all data from now on, in both directions.
	 */
	public void cut() {
		cutFrom((peer) -> true);
	}

	/**
	 * Drop all requests from now on.
	 */
	public void loseRequests() {
		this.losesRequestsOf = (peer) -> true;
	}

	/**
	 * Drop all responses from now on.
	 */
	public void loseResponses() {
		this.losesResponsesTo = (peer) -> true;
	}

	/**
	 * Drop all data from and to another node from now on.
	 * @param node the id of the other node
	 */
	public void cutFrom(long node) {
		cutFrom((peer) -> peer == node);
	}

	/**
	 * Drop all data from and to some peers from now on.
	 * @param peers selects the peers by id; the id of every client is 0
	 */
	public void cutFrom(LongPredicate peers) {
		this.losesRequestsOf = peers;
		this.losesResponsesTo = peers;
	}

	/**
	 * Drop the data of connections by their source port, which also works with TLS.
	 * @param ports selects the ports
	 */
	public void cutPorts(IntPredicate ports) {
		this.losesPort = ports;
	}

	/**
	 * Let open connections break at one of their next requests. The client's side is
	 * closed, but the node does not notice that, and gets the request afterwards.
	 * @param ports selects the connections by their source port
	 * @param breaks returns the plan for each of them
	 */
	public void breakPorts(IntPredicate ports, Supplier<Break> breaks) {
		this.relay.links()
			.stream()
			.filter((link) -> ports.test(link.port))
			.forEach((link) -> link.planned.set(breaks.get()));
	}

	/**
	 * Return the number of connections that have broken as planned.
	 */
	public int broken() {
		return this.broken.get();
	}

	/**
	 * Close the connections of all clients, and leave those of other nodes.
	 */
	public void closeClients() {
		this.relay.cut((link) -> link.peer == NO_NODE);
	}

	/**
	 * Return whether the node's side of a broken connection is still open.
	 */
	public boolean isHoldingRequests() {
		return this.relay.links().stream().anyMatch((link) -> link.isBroken);
	}

	/**
	 * Wait until a connection that is still open has lost data.
	 */
	public void awaitLoss() {
		Awaiting.until("data is lost", () -> this.relay.links().stream().anyMatch((link) -> link.hasLostData));
	}

	/**
	 * Forward all data again.
	 */
	public void heal() {
		cutFrom((peer) -> false);
		cutPorts((port) -> false);
		this.relay.links().forEach((link) -> link.planned.set(null));
		this.relay.cut((link) -> link.hasLostData);
	}

	@Override
	public void close() throws IOException {
		this.relay.close();
	}

	/**
	 * How a connection breaks.
	 *
	 * @param passing the number of requests that still pass
	 * @param delay for how long the next one is held back
	 * @param linger for how long the node's side stays open after that
	 */
	public record Break(int passing, Duration delay, Duration linger) {
	}

	/**
	 * A connection through the proxy.
	 */
	private final class LossyLink implements Relay.Link {

		private volatile long peer = NO_NODE;

		private volatile boolean hasLostData;

		private volatile int port;

		private final AtomicReference<@Nullable Break> planned = new AtomicReference<>();

		private volatile boolean isBroken;

		@Override
		public Socket accept(Socket client) {
			this.port = client.getPort();
			return client;
		}

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			byte[] opening = client.readNBytes(OPENING);
			if (opening.length == OPENING && opening[12] == CONNECT) {
				this.peer = ByteBuffer.wrap(opening).order(ByteOrder.LITTLE_ENDIAN).getLong(16);
			}
			if (!loses(CuttingProxy.this.losesRequestsOf)) {
				node.write(opening);
			}
			forward(client, node, true);
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			forward(node, client, false);
		}

		private void forward(InputStream in, OutputStream out, boolean requests) throws IOException {
			byte[] buffer = new byte[16 * 1024];
			for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
				Break due = requests ? countDown() : null;
				if (due != null) {
					deliverLate(due, Arrays.copyOf(buffer, count), in, out);
					return;
				}
				if (!this.isBroken
						&& !loses(requests ? CuttingProxy.this.losesRequestsOf : CuttingProxy.this.losesResponsesTo)) {
					out.write(buffer, 0, count);
				}
			}
		}

		private @Nullable Break countDown() {
			Break plan = this.planned
				.getAndUpdate((old) -> (old != null) ? new Break(old.passing() - 1, old.delay(), old.linger()) : null);
			return (plan != null && plan.passing() == 0) ? plan : null;
		}

		private void deliverLate(Break plan, byte[] request, InputStream client, OutputStream node) throws IOException {
			this.isBroken = true;
			CuttingProxy.this.broken.incrementAndGet();
			client.close();
			try {
				TimeUnit.NANOSECONDS.sleep(plan.delay().toNanos());
				node.write(request);
				TimeUnit.NANOSECONDS.sleep(plan.linger().toNanos());
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

		private boolean loses(LongPredicate rule) {
			IntPredicate ports = CuttingProxy.this.losesPort;
			// the test of a port may be slow, and the proxy be healed meanwhile
			if (rule.test(this.peer) || (ports.test(this.port) && ports == CuttingProxy.this.losesPort)) {
				this.hasLostData = true;
			}
			return this.hasLostData;
		}

	}

}
