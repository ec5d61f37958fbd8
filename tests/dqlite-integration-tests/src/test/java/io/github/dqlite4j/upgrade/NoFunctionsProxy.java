package io.github.dqlite4j.upgrade;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import io.github.dqlite4j.testing.Relay;

/**
 * Makes a node look like one without the functions of translated statements, by clearing
 * their bit in its answer to the introduction.
 */
final class NoFunctionsProxy implements AutoCloseable {

	private static final int WORD = 8;

	private static final int TYPE = 4;

	private static final byte EMPTY = 8;

	private static final byte FUNCTIONS = 2;

	private final Relay<Relay.Link> relay;

	NoFunctionsProxy(String node) throws IOException {
		this.relay = new Relay<>(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
				() -> Relay.socketAddress(node), ClearingLink::new);
	}

	/**
	 * Return a URL with which the driver does not go to the node's own address.
	 */
	String url(String database) {
		return "jdbc:dqlite://" + this.relay.address() + "/" + database + "?allowedNodes=";
	}

	@Override
	public void close() throws IOException {
		this.relay.close();
	}

	private static final class ClearingLink implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			client.transferTo(node);
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			for (byte[] head = node.readNBytes(WORD); head.length == WORD; head = node.readNBytes(WORD)) {
				byte[] body = node.readNBytes(WORD * ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getInt());
				if (head[TYPE] == EMPTY) {
					body[0] &= ~FUNCTIONS;
				}
				client.write(head);
				client.write(body);
			}
		}

	}

}
