package io.github.dqlite4j.node.internal.tls;

import java.net.Socket;
import java.net.StandardSocketOptions;
import java.time.Duration;

import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the detection of lost connections.
 */
class SocketSettingsTests {

	@Test
	void idleConnectionsAreProbed() throws Exception {
		try (Socket socket = new Socket()) {
			SocketSettings.apply(socket, Duration.ofSeconds(30));
			assertThat(socket.getOption(StandardSocketOptions.SO_KEEPALIVE)).isTrue();
			assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(10);
			assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL)).isEqualTo(5);
			assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPCOUNT)).isEqualTo(4);
			assertThat(socket.getTcpNoDelay()).isTrue();
		}
	}

}
