package io.github.dqlite4j.engine;

import java.io.File;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import com.sun.jna.Library;
import com.sun.jna.Native;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code undelayed-responses}. The node runs in this process, so the
 * options of its sockets can be read.
 */
@EnabledOnOs(OS.LINUX)
class SocketOptionTests {

	private static final int IPPROTO_TCP = 6;

	private static final int TCP_NODELAY = 1;

	private static final int ADDRESS_SIZE = 128;

	private static final int PORT_IN_ADDRESS = 2;

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private final Sockets sockets = Native.load("c", Sockets.class);

	@Test
	void nodeDoesNotHoldBackSmallResponses() throws Exception {
		try (RawClient client = new RawClient(node.address()).open(node.database())) {
			List<Integer> accepted = descriptors(NodeAddress.parse(node.address()).port(), client.localPort());
			assertThat(accepted).hasSize(1);
			int[] value = new int[1];
			assertThat(this.sockets.getsockopt(accepted.get(0), IPPROTO_TCP, TCP_NODELAY, value,
					new int[] { Integer.BYTES }))
				.isZero();
			assertThat(value[0]).as("TCP_NODELAY").isOne();
		}
	}

	private List<Integer> descriptors(int port, int peerPort) {
		List<Integer> found = new ArrayList<>();
		for (String name : new File("/proc/self/fd").list()) {
			int descriptor = Integer.parseInt(name);
			byte[] own = new byte[ADDRESS_SIZE];
			byte[] peer = new byte[ADDRESS_SIZE];
			if (this.sockets.getsockname(descriptor, own, new int[] { ADDRESS_SIZE }) == 0
					&& this.sockets.getpeername(descriptor, peer, new int[] { ADDRESS_SIZE }) == 0
					&& portOf(own) == port && portOf(peer) == peerPort) {
				found.add(descriptor);
			}
		}
		return found;
	}

	private static int portOf(byte[] address) {
		return ByteBuffer.wrap(address).getChar(PORT_IN_ADDRESS);
	}

	interface Sockets extends Library {

		int getsockname(int socket, byte[] address, int[] length);

		int getpeername(int socket, byte[] address, int[] length);

		int getsockopt(int socket, int level, int option, int[] value, int[] length);

	}

}
