package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the engine of a node responds at all.
 */
final class EnginePing {

	private static final int PROTOCOL_VERSION = 1;

	/** A request of one word and type 0, which asks for the leader. */
	private static final int LEADER_REQUEST_WORDS = 1;

	private static final int REQUEST_BYTES = 3 * Long.BYTES;

	private EnginePing() {
	}

	/**
	 * Send a request that a node answers in any state.
	 * @param address the address of the node
	 * @param tls the TLS of the cluster, if any
	 * @param timeout the time limit
	 * @return whether the node has responded
	 */
	static boolean isAnswered(NodeAddress address, @Nullable ClientTls tls, Duration timeout) {
		int millis = (int) timeout.toMillis();
		ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.LITTLE_ENDIAN);
		request.putLong(PROTOCOL_VERSION).putInt(LEADER_REQUEST_WORDS);
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(address.host(), address.port()), millis);
			socket.setSoTimeout(millis);
			Socket secured = (tls != null) ? tls.secure(socket, address.host(), address.port()) : socket;
			secured.getOutputStream().write(request.array());
			return secured.getInputStream().read() >= 0;
		}
		catch (IOException ex) {
			// no response
			return false;
		}
	}

}
