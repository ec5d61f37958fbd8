package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.jna.Memory;
import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.transport.PeerDialer;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that a lack of threads, memory or descriptors only costs the connection that
 * meets it.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TlsShortageTests {

	private static final String ENGINE = "test-" + UUID.randomUUID();

	private static final ClusterSecret SECRET = ClusterSecret.generate();

	private static NativeNode engine;

	private final ClientTls client = new ClientTls(SECRET.forClient(null));

	private final ServerTls server = new ServerTls(SECRET.forNode(null));

	private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

	private final AtomicInteger failingListenerStart = new AtomicInteger();

	private final AtomicInteger failingDialerStart = new AtomicInteger();

	private final TlsLinks accepting = links(this.failingListenerStart);

	private final TlsLinks dialing = links(this.failingDialerStart);

	private final TlsDialer dialer = new TlsDialer(this.client, this.dialing);

	private NodeAddress address;

	@BeforeAll
	static void startEngine(@TempDir Path directory) throws Exception {
		engine = NativeNode.create(EngineLoader.shared().load(null), 1, "127.0.0.1:1", directory);
		engine.bind("@" + ENGINE);
		engine.start();
	}

	@AfterAll
	static void stopEngine() {
		engine.close();
	}

	@AfterEach
	void closeLinks() {
		this.dialing.close();
		this.accepting.close();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void listenerSurvivesAFailedThreadStart(int start) throws Exception {
		listen(new AcceptedSocket.Server());
		this.failingListenerStart.set(start);
		assertThatThrownBy(this::ask).isInstanceOf(IOException.class);
		assertRecovers();
	}

	@Test
	void listenerSurvivesFailedAccepts() throws Exception {
		AtomicInteger calls = new AtomicInteger();
		listen(new AcceptedSocket.Server() {
			@Override
			public AcceptedSocket accept() throws IOException {
				return switch (calls.incrementAndGet()) {
					case 1 -> throw new IOException("Too many open files");
					case 2 -> throw new OutOfMemoryError("Java heap space");
					default -> super.accept();
				};
			}
		});
		assertRecovers();
	}

	@Test
	void clientThatConnectsDuringTheStopCausesNoWarning() throws Exception {
		Logger logger = (Logger) LoggerFactory.getLogger(TlsFailureLog.class);
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.start();
		logger.addAppender(log);
		CompletableFuture<AcceptedSocket> late = new CompletableFuture<>();
		try {
			listen(new AcceptedSocket.Server() {
				@Override
				public AcceptedSocket accept() {
					return late.join();
				}

				@Override
				public void close() throws IOException {
					late.complete(new AcceptedSocket());
					Awaiting.until("the listener has met the client",
							() -> TlsShortageTests.this.threads.element().getState() == Thread.State.TIMED_WAITING
									|| !TlsShortageTests.this.threads.element().isAlive());
					super.close();
				}
			});
			this.accepting.close();
		}
		finally {
			logger.detachAppender(log);
		}
		assertThat(log.list).noneMatch((event) -> event.getThreadName().equals(this.threads.element().getName()));
	}

	@Test
	void deadListenerIsReported() throws Exception {
		listen(new AcceptedSocket.Server() {
			@Override
			public AcceptedSocket accept() {
				throw new NoClassDefFoundError(ENGINE);
			}
		});
		this.threads.element().join();
		assertThat(BackgroundTask.deaths()).anyMatch((death) -> death.contains(ENGINE));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void failedThreadStartIsAFailedDial(int start) throws Exception {
		listen(new AcceptedSocket.Server());
		this.failingDialerStart.set(start);
		PeerDialer peers = new PeerDialer((node, hosts) -> this.dialer.dial(node, hosts, Awaiting.DEADLINE, null),
				true);
		try (Memory name = new Memory(64); Memory descriptor = new Memory(Integer.BYTES)) {
			name.setString(0, this.address.toString());
			assertThat(peers.invoke(null, name, descriptor)).isNotZero();
		}
		assertRecovers();
	}

	@Test
	void selfCheckSaysThatTheTimeRanOut() {
		try (TlsLinks starved = new TlsLinks((thread) -> {
		})) {
			TlsSelfCheck check = new TlsSelfCheck(this.client, this.server, starved);
			assertThatThrownBy(() -> check.run("127.0.0.1", Duration.ofMillis(10)))
				.isInstanceOf(SocketTimeoutException.class)
				.hasMessageContaining("took longer than");
		}
	}

	private TlsLinks links(AtomicInteger failingStart) {
		return new TlsLinks((thread) -> {
			if (failingStart.decrementAndGet() == 0) {
				throw new OutOfMemoryError("unable to create native thread");
			}
			this.threads.add(thread);
			thread.start();
		});
	}

	private void listen(AcceptedSocket.Server socket) throws IOException {
		Handshakes handshakes = new Handshakes(this.server, this.accepting, Awaiting.DEADLINE, 4);
		new TlsListener(socket, ENGINE, null, handshakes, new ReaderGate(List::of), this.accepting, Duration.ZERO)
			.listen(new InetSocketAddress("127.0.0.1", 0));
		this.address = NodeAddress.parse("127.0.0.1:" + socket.getLocalPort());
	}

	private void assertRecovers() throws IOException {
		assertThat(ask()).isInstanceOf(Response.Leader.class);
		Awaiting.until("only the listener is left", () -> this.threads.stream().filter(Thread::isAlive).count() == 1);
	}

	private Response ask() throws IOException {
		List<InetAddress> hosts = List.of(InetAddress.getByName(this.address.host()));
		try (NativeSocket link = new NativeSocket(this.dialer.dial(this.address, hosts, Duration.ofMinutes(1), null))) {
			FrameWriter request = new FrameWriter(1024);
			request.appendHandshake();
			request.append(Request.leader());
			request.flushTo(link.output());
			return Response.decode(new FrameReader(1024).read(link.input()));
		}
	}

}
