package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes without the edit {@code large-batches} send a result in messages of 4 KiB, and
 * each waits until the previous one is acknowledged. The kernel delays this by 40 ms
 * unless the driver prevents it.
 */
@Tag("alone")
@Tag("slow")
class DelayedAcknowledgementTests {

	private static final int MESSAGE = 4096;

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	@Test
	void resultOfSeveralMessagesIsNotDelayed() throws Exception {
		InetSocketAddress target = Relay.socketAddress(node.address());
		try (Relay<SmallMessages> relay = new Relay<>(new InetSocketAddress("127.0.0.1", 0), () -> target,
				SmallMessages::new);
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + relay.address() + "/db")) {
			long one = medianNanos(connection, "SELECT 1");
			long several = medianNanos(connection, "SELECT zeroblob(%1$d), zeroblob(%1$d)".formatted(MESSAGE));
			assertThat(several).isLessThan(20 * one);
		}
	}

	private static long medianNanos(Connection connection, String query) throws SQLException {
		long[] nanos = new long[51];
		for (int i = 0; i < nanos.length; i++) {
			long start = System.nanoTime();
			assertThat(Sql.rows(connection, query)).hasSize(1);
			nanos[i] = System.nanoTime() - start;
		}
		Arrays.sort(nanos);
		return nanos[nanos.length / 2];
	}

	/**
	 * Splits responses into small messages and sends them with Nagle's algorithm.
	 */
	private static final class SmallMessages implements Relay.Link {

		@Override
		public Socket accept(Socket client) throws IOException {
			client.setTcpNoDelay(false);
			return client;
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			byte[] buffer = new byte[MESSAGE];
			for (int count = node.read(buffer); count >= 0; count = node.read(buffer)) {
				client.write(buffer, 0, count);
			}
		}

	}

}
