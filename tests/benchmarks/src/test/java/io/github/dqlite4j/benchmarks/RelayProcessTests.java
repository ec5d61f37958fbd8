package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Relay;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RelayProcess}.
 */
@Tag("slow")
class RelayProcessTests {

	@TempDir
	Path directory;

	@Test
	void neverDeliversEarly() throws IOException {
		assertThat(RelayProcess.ping(this.directory, Duration.ofMillis(2)).millis(0)).isGreaterThanOrEqualTo(2);
	}

	@Test
	void deliversMoreThanTheSocketsHoldAndThenTheEnd() throws IOException {
		byte[] data = new byte[32 * 1024 * 1024];
		new Random(1).nextBytes(data);
		try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
				RelayProcess relay = new RelayProcess(this.directory, Duration.ofMillis(2),
						List.of("127.0.0.1:" + listener.getLocalPort()));
				Socket client = new Socket()) {
			client.connect(Relay.socketAddress(relay.addresses().get(0)));
			try (Socket server = listener.accept()) {
				server.setSoTimeout((int) Awaiting.DEADLINE.toMillis());
				// the server reads nothing until all is sent
				client.getOutputStream().write(data);
				client.shutdownOutput();
				assertThat(server.getInputStream().readAllBytes()).isEqualTo(data);
			}
		}
	}

}
