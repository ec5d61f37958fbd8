package io.github.dqlite4j.engine;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClosedNode;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Relay;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.WatchedNode.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for the edit {@code tls-links}.
 */
@Timeout(180)
class EncryptedLinkTests {

	private static final String DONE = "type 6";

	private static ClosedNode node;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		node = ClosedNode.start(directory);
		node.execute("app", "CREATE TABLE t (a)");
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@Test
	void connectionsNeedNoThreads() throws Exception {
		try (RawClient client = client(node.node().address())) {
			List<String> names = List.of("dqlite-tls-from-" + client.localPort(),
					"dqlite-tls-to-" + client.localPort());
			Awaiting.until("the thread of the handshake has ended",
					() -> Thread.getAllStackTraces().keySet().stream().map(Thread::getName).noneMatch(names::contains));
			assertThat(client.values("SELECT 7")).containsExactly(7L);
		}
	}

	/**
	 * A wrong tag, an empty record, one that is too long, an alert without encryption, a
	 * handshake, and plain text.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "1703030014" + "0123456789abcdef0123456789abcdef01234567", "1703030000", "170303ffff",
			"15030300020100", "160303000401000000", "0100000000000000" })
	void badRecordClosesOnlyItsLink(String record) throws Exception {
		try (RawClient bad = client(node.node().address()); RawClient other = client(node.node().address())) {
			assertThat(bad.exec("BEGIN; INSERT INTO t VALUES ('never')")).isEqualTo(DONE);
			bad.sendRecord(HexFormat.of().parseHex(record));
			assertThatIOException().isThrownBy(bad::receive).isInstanceOf(EOFException.class);
			assertThat(other.exec("INSERT INTO t VALUES (1)")).isEqualTo(DONE);
			assertThat(other.values("SELECT count(*) FROM t WHERE a = 'never'")).containsExactly(0L);
		}
	}

	@Test
	void keysCanChangeOften() throws Exception {
		try (RawClient client = client(node.node().address())) {
			for (long i = 0; i < 150; i++) {
				client.renewKeys();
				client.renewKeys();
				assertThat(client.values("SELECT ?", i)).containsExactly(i);
			}
		}
	}

	@Test
	void clientThatOnlyAsksForNewKeysIsClosed() throws Exception {
		try (RawClient client = client(node.node().address())) {
			assertThatIOException().isThrownBy(() -> {
				for (int i = 0; i < 1000; i++) {
					client.renewKeys();
				}
				client.values("SELECT 1");
			});
		}
	}

	@Test
	void requestsThatShareARecordAreAllAnswered() throws Exception {
		try (RawClient client = client(node.node().address())) {
			// two requests for the leader, each of a header and a word
			client.sendBytes(RawClient.words(1, 0, 1, 0));
			assertThat(List.of(client.receive(), client.receive())).containsOnly("type 1");
		}
	}

	/**
	 * The result is far larger than the buffers of the sockets, so records are half
	 * written.
	 */
	@Test
	void resultArrivesWholeAfterTheClientHasPaused() throws Exception {
		try (RawClient client = client(node.node().address())) {
			client.sendQuery(numbers(300) + "SELECT printf('%.*c', 50000 + i, char(97 + i % 26)) FROM n");
			Awaiting.until("all buffers are full",
					() -> node.administration()
						.connections()
						.stream()
						.anyMatch((open) -> open.address().endsWith(":" + client.localPort())
								&& open.stateAge().toMillis() >= 500));
			List<Object> values = client.receiveValues();
			assertThat(values).hasSize(300);
			for (int i = 1; i <= 300; i++) {
				assertThat(values.get(i - 1).equals(Character.toString('a' + i % 26).repeat(50000 + i))).as("row " + i)
					.isTrue();
			}
		}
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void valuesComeBackHoweverTheRecordsAreCut(long seed) throws Exception {
		Random random = new Random(seed);
		List<String> values = new ArrayList<>();
		for (int i = 0; i < 60; i++) {
			byte[] bytes = new byte[random.nextInt(2 << random.nextInt(17))];
			random.nextBytes(bytes);
			values.add(HexFormat.of().formatHex(bytes));
		}
		try (Relay<Shredder> relay = Relay.to(node.node().address(), () -> new Shredder(seed));
				RawClient client = client(relay.address())) {
			FutureTask<Object> sending = new FutureTask<>(() -> {
				for (String value : values) {
					client.sendQuery("SELECT ?", new Object[] { value });
				}
				return values;
			});
			new Thread(sending).start();
			for (String value : values) {
				assertThat(client.receiveValues()).containsExactly(value);
			}
			sending.get();
		}
	}

	private static RawClient client(String address) throws IOException {
		return new RawClient(address, new ClientTls(node.secret().forClient(null))).open("app");
	}

	/**
	 * Passes bytes on in pieces of any size, and lets the node read some of them alone.
	 */
	private record Shredder(long seed) implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			Random random = new Random(this.seed);
			byte[] bytes = new byte[1 << 15];
			for (int count = 0; count >= 0; count = client.read(bytes, 0,
					1 + random.nextInt(1 << random.nextInt(16)))) {
				node.write(bytes, 0, count);
				LockSupport.parkNanos(random.nextInt(200_000));
			}
		}

	}

}
