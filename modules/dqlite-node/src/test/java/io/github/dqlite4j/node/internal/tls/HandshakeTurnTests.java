package io.github.dqlite4j.node.internal.tls;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.internal.tls.Turns.Turn;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.TestCertificates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for the order in which handshakes compute.
 */
class HandshakeTurnTests {

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

	private final List<String> served = new CopyOnWriteArrayList<>();

	private final AtomicInteger checkedClients = new AtomicInteger();

	@AfterEach
	void endThreads() {
		this.gate.complete(true);
		this.threads.shutdown();
	}

	/**
	 * The check of each client's certificate lasts until the gate opens.
	 */
	@Test
	void memberPassesClientsThatWaitForTheirTurn(@TempDir Path directory) throws Exception {
		TestCertificates certificates = new TestCertificates(directory).authority("root")
			.issue("member", "root", "ip:127.0.0.1", "serverAuth", "clientAuth")
			.issue("client", "root", "clientAuth");
		int turns = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
		InetSocketAddress address = new InetSocketAddress("127.0.0.1", FreePort.next());
		try (NodeTls node = new NodeTls(TlsOptions.of(context(certificates)), Awaiting.DEADLINE, 1000)) {
			node.listen(address, "nobody", List::of);
			try (Socket silent = new Socket(address.getAddress(), address.getPort())) {
				silent.getOutputStream().write(new byte[] { 22, 3, 1 });
				for (int i = 0; i < turns + 3; i++) {
					connect(new ClientTls(options(certificates, "client")), address);
				}
				Awaiting.until("the first clients are checked", () -> this.checkedClients.get() >= turns);
				connect(new ClientTls(options(certificates, "member"), true), address);
				Awaiting.until("the member is checked", () -> this.served.contains("CN=member"));
				assertThat(Awaiting.holdsWithin(Duration.ofMillis(300), () -> this.checkedClients.get() > turns))
					.isFalse();
				this.gate.complete(true);
				Awaiting.until("all clients are checked", () -> this.checkedClients.get() == turns + 3);
			}
			finally {
				this.gate.complete(true);
			}
		}
	}

	@Test
	void begunHandshakeGoesFirstAndThenTheOldest() throws Exception {
		assertThat(order(Awaiting.DEADLINE)).containsExactly("begun", "first", "second");
	}

	@Test
	void newestGoesFirstIfTheOldestHasWaitedLong() throws Exception {
		assertThat(order(Duration.ZERO)).containsExactly("begun", "second", "first");
	}

	@Test
	void endedTurnIsPassedOnAndCantBeTaken() throws Exception {
		Turns turns = new Turns(1, Awaiting.DEADLINE);
		Turn closed = turns.newTurn();
		closed.take();
		closed.end();
		assertThatIOException().isThrownBy(closed::take);
		turns.newTurn().take();
	}

	private List<String> order(Duration longWait) throws Exception {
		Turns turns = new Turns(1, longWait);
		Turn begun = turns.newTurn();
		begun.take();
		begun.pause();
		Turn holder = turns.newTurn();
		holder.take();
		List<Thread> waiting = new ArrayList<>();
		waiting.add(queue("first", turns.newTurn()));
		waiting.add(queue("second", turns.newTurn()));
		waiting.add(queue("begun", begun));
		holder.end();
		for (Thread thread : waiting) {
			thread.join();
		}
		return this.served;
	}

	private Thread queue(String name, Turn turn) {
		Thread thread = new Thread(new FutureTask<>(() -> {
			turn.take();
			this.served.add(name);
			turn.end();
			return true;
		}));
		thread.start();
		Awaiting.until(name + " waits", () -> thread.getState() == Thread.State.WAITING);
		return thread;
	}

	private void connect(ClientTls tls, InetSocketAddress address) {
		this.threads.submit(() -> {
			try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
				return tls.secure(socket, "127.0.0.1", address.getPort()).getInputStream().read();
			}
		});
	}

	private static TlsOptions options(TestCertificates certificates, String alias) {
		return TlsOptions.of(certificates.cert("root"), certificates.cert(alias), certificates.key(alias));
	}

	private SSLContext context(TestCertificates certificates) throws Exception {
		certificates.keys().deleteEntry("root");
		certificates.keys().deleteEntry("client");
		KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
		keys.init(certificates.keys(), certificates.password());
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(keys.getKeyManagers(), new TrustManager[] { new SlowTrust() }, null);
		return context;
	}

	private final class SlowTrust implements X509TrustManager {

		@Override
		public void checkClientTrusted(X509Certificate[] chain, String type) {
			String subject = chain[0].getSubjectX500Principal().getName();
			HandshakeTurnTests.this.served.add(subject);
			if (subject.equals("CN=client")) {
				HandshakeTurnTests.this.checkedClients.incrementAndGet();
				HandshakeTurnTests.this.gate.join();
			}
		}

		@Override
		public void checkServerTrusted(X509Certificate[] chain, String type) {
			throw new UnsupportedOperationException();
		}

		@Override
		public X509Certificate[] getAcceptedIssuers() {
			return new X509Certificate[0];
		}

	}

}
