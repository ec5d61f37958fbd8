package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;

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

	private volatile LongPredicate losesRequestsOf = (peer) -> false;

	private volatile LongPredicate losesResponsesTo = (peer) -> false;

	private volatile IntPredicate losesPort = (port) -> false;

	/**
	 * Start a proxy on a free port.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public CuttingProxy(String node) throws IOException {
		InetSocketAddress target = Relay.socketAddress(node);
		this.relay = new Relay<>(new InetSocketAddress("127.0.0.1", 0), () -> target, LossyLink::new);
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
		this.relay.cut((link) -> link.hasLostData);
	}

	@Override
	public void close() throws IOException {
		this.relay.close();
	}

	/**
	 * A connection through the proxy.
	 */
	private final class LossyLink implements Relay.Link {

		private volatile long peer = NO_NODE;

		private volatile boolean hasLostData;

		private volatile int port;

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
				if (!loses(requests ? CuttingProxy.this.losesRequestsOf : CuttingProxy.this.losesResponsesTo)) {
					out.write(buffer, 0, count);
				}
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
