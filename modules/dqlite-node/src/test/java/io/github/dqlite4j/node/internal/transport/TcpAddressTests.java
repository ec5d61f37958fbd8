package io.github.dqlite4j.node.internal.transport;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class TcpAddressTests {

	@ParameterizedTest
	@CsvSource({ "127.0.0.1:9002, 127.0.0.1:9002", "10.1.2.3, 10.1.2.3:9001", "[::1]:9002, [0:0:0:0:0:0:0:1]:9002" })
	void returnsTheNumericAddress(String address, String numeric) throws Exception {
		assertThat(TcpAddress.resolve(address)).hasToString(numeric);
	}

	@Test
	void resolvesAName() throws Exception {
		assertThat(TcpAddress.resolve("localhost:9002").host().isLoopbackAddress()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.0.0.0:9001", "[::]:9001" })
	void givesTheEngineAWildcardToListenOn(String bind) throws Exception {
		TcpAddress address = TcpAddress.bind(bind);
		assertThat(address.host().isAnyLocalAddress()).isTrue();
		assertThat(address.port()).isEqualTo(9001);
		assertThat(new PlainTransport().engineAddress(address)).isEqualTo(address);
	}

	/**
	 * The listener stands for a node that listens on all interfaces.
	 */
	@Test
	void reachesAWildcardThroughLoopback() throws Exception {
		try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
				NodeChannel channel = TcpAddress.bind("0.0.0.0:" + node.getLocalPort()).connect(Awaiting.DEADLINE);
				Socket accepted = node.accept()) {
			accepted.getOutputStream().write(7);
			assertThat(channel.input().read()).isEqualTo(7);
		}
	}

	@ParameterizedTest
	@CsvSource({ "0.0.0.0:9001, not possible with a wildcard", "[::]:9001, not possible with a wildcard",
			"127.0.0.1:0, the port 0 is not valid", "127.0.0.1:65536, the port 65536 is not valid",
			"127.0.0.1:http, the port 'http' is not valid", "::1:9001, is not valid",
			"there-is-no.invalid:9001, cannot be resolved" })
	void rejectsInvalidAddresses(String address, String why) {
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> TcpAddress.resolve(address))
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(Reason.ADDRESS_NOT_USABLE);
				assertThat(ex.problem()).contains("'" + address + "'", why);
				assertThat(ex.remedy()).contains("host:port");
			});
	}

}
