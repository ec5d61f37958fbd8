package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.BiConsumer;

/**
 * Makes a node look like that of an earlier release. By default, it lacks the requests
 * for its status and its connections. They get a type that no engine knows, so the
 * refusal is the engine's own.
 */
public final class EarlierEngineProxy implements AutoCloseable {

	private static final int WORD = 8;

	private static final int TYPE = 4;

	private static final byte LEADER = 0;

	private static final byte CONNECTIONS = 101;

	private static final byte STATUS = 103;

	private static final byte INTRODUCE = 104;

	private static final byte UNKNOWN = 127;

	private final Relay<Relay.Link> relay;

	/**
	 * Start a proxy on a free port.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public EarlierEngineProxy(String node) throws IOException {
		this(node, (head, body) -> hideStatus(head));
	}

	private EarlierEngineProxy(String node, BiConsumer<byte[], ByteBuffer> edit) throws IOException {
		this.relay = new Relay<>(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
				() -> Relay.socketAddress(node), () -> new EditingLink(edit));
	}

	/**
	 * Start a proxy for a node that has all requests, but lets each wait at most 2 s for
	 * the write lock.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withLimitedLockWaits(String node) throws IOException {
		return new EarlierEngineProxy(node, (head, body) -> {
			if (head[TYPE] == INTRODUCE) {
				int last = body.limit() - WORD;
				body.putLong(last, Math.min(body.getLong(last), 2000));
			}
		});
	}

	/**
	 * Start a proxy for a node that does not tell the identity of its cluster either.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withoutIdentity(String node) throws IOException {
		return new EarlierEngineProxy(node, (head, body) -> {
			hideStatus(head);
			if (head[TYPE] == LEADER) {
				body.putLong(0, 0);
			}
		});
	}

	private static void hideStatus(byte[] head) {
		if (head[TYPE] >= CONNECTIONS && head[TYPE] <= STATUS) {
			head[TYPE] = UNKNOWN;
		}
	}

	/**
	 * Return the address of the proxy.
	 * @return {@code host:port}
	 */
	public String address() {
		return this.relay.address();
	}

	@Override
	public void close() throws IOException {
		this.relay.close();
	}

	private record EditingLink(BiConsumer<byte[], ByteBuffer> edit) implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			// the version of the protocol
			node.write(client.readNBytes(WORD));
			for (byte[] head = client.readNBytes(WORD); head.length == WORD; head = client.readNBytes(WORD)) {
				byte[] body = client.readNBytes(WORD * ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getInt());
				this.edit.accept(head, ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN));
				node.write(head);
				node.write(body);
			}
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			node.transferTo(client);
		}

	}

}
