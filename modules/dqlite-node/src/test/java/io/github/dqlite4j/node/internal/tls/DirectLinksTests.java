package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for failures of Java while the engine has an encrypted socket.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DirectLinksTests {

	private static final ClusterSecret SECRET = ClusterSecret.generate();

	private final TlsLinks links = new TlsLinks();

	private NativeNode engine;

	private DirectLinks direct;

	private boolean isStopped;

	@BeforeEach
	void start(@TempDir Path directory) throws Exception {
		this.engine = NativeNode.create(EngineLoader.shared().load(null), 1, "127.0.0.1:1", directory);
		this.engine.bind("@test-" + UUID.randomUUID());
		this.direct = DirectLinks.of(this.engine, this.links);
		this.engine.start();
	}

	@AfterEach
	void stop() {
		if (!this.isStopped) {
			this.engine.close();
		}
		this.links.close();
	}

	@Test
	void exceptionInTheCipherClosesOnlyItsLink() throws Exception {
		try (Ends broken = shakeHands(); Ends other = shakeHands()) {
			// an engine without a mode throws IllegalStateException
			SSLEngine useless = SECRET.forNode(null).sslContext().get().createSSLEngine();
			admit(new DirectChannel(broken.server().descriptor(), useless, null));
			admit(other.server());
			assertThatIOException().isThrownBy(broken::ask);
			assertThat(other.ask()).isInstanceOf(Response.Leader.class);
		}
	}

	@Test
	void openLinkKeepsItsKeysAndEndsWithTheTransport() throws Exception {
		try (Ends ends = shakeHands()) {
			admit(ends.server());
			this.direct.forgetClosed();
			assertThat(ends.ask()).isInstanceOf(Response.Leader.class);
			this.direct.close();
			assertThat(ends.client().getInputStream().read()).isEqualTo(-1);
		}
	}

	@Test
	void stoppedNodeTakesNoSocket() throws Exception {
		try (Ends ends = shakeHands()) {
			this.isStopped = true;
			this.engine.close();
			assertThatExceptionOfType(SocketException.class).isThrownBy(() -> admit(ends.server()))
				.withMessageContaining("stopping");
			assertThat(ends.client().getInputStream().read()).isEqualTo(-1);
		}
	}

	private void admit(DirectChannel channel) throws IOException {
		this.direct.admit("a client", channel, new ReaderGate(List::of));
	}

	private static Ends shakeHands() throws Exception {
		try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			FutureTask<Secured> server = new FutureTask<>(
					() -> new ServerTls(SECRET.forNode(null)).accept(listener.accept(), true));
			new Thread(server).start();
			int port = listener.getLocalPort();
			SSLSocket client = new ClientTls(SECRET.forClient(null)).secure(new Socket(listener.getInetAddress(), port),
					"localhost", port);
			client.startHandshake();
			return new Ends(client, (DirectChannel) server.get());
		}
	}

	private record Ends(Socket client, DirectChannel server) implements AutoCloseable {

		Response ask() throws IOException {
			FrameWriter request = new FrameWriter(1024);
			request.appendHandshake();
			request.append(Request.leader());
			request.flushTo(this.client.getOutputStream());
			return Response.decode(new FrameReader(1024).read(this.client.getInputStream()));
		}

		@Override
		public void close() {
			TlsLinks.closeQuietly(this.client);
		}

	}

}
