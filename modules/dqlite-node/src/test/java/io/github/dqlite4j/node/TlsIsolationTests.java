package io.github.dqlite4j.node;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.internal.tls.NodeCertificates;
import io.github.dqlite4j.node.internal.transport.LocalAddress;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the connection between TLS and the engine.
 */
class TlsIsolationTests {

	private static final int INODE = 6;

	private static final int CONNECTIONS = 200;

	private static final int AT_ONCE = 20;

	@TempDir
	private static Path certificateDirectory;

	private static NodeCertificates certificates;

	@TempDir
	private Path directory;

	@BeforeAll
	static void makeCertificates() throws Exception {
		certificates = NodeCertificates.make(certificateDirectory);
	}

	@Test
	void engineOnlyAcceptsThisProcess() throws Exception {
		List<String> before = localSockets();
		try (DqliteNode node = start(certificates.options("node", "root"))) {
			List<String> added = localSockets();
			added.removeAll(before);
			assertThat(added).hasSize(1);
			LocalAddress inner = new LocalAddress(added.get(0).substring(1));
			assertThat(new NodeClient(inner, Duration.ofSeconds(10)).leader().address()).isEqualTo(node.address());
			assertThat(askFromAnotherProcess(inner.name())).startsWith("refused");
		}
		assertThat(localSockets()).isEqualTo(before);
	}

	/**
	 * Return the names of the local sockets of this process.
	 */
	private static List<String> localSockets() throws Exception {
		Set<String> own = ownSockets();
		return new ArrayList<>(Files.readAllLines(Path.of("/proc/self/net/unix"), StandardCharsets.ISO_8859_1)
			.stream()
			.filter((line) -> own.contains("socket:[" + line.strip().split("\\s+")[INODE] + "]"))
			.map((line) -> line.substring(line.lastIndexOf(' ') + 1))
			.filter((name) -> name.startsWith("@dqlite4j-"))
			.distinct()
			.sorted()
			.toList());
	}

	private static Set<String> ownSockets() throws IOException {
		Set<String> sockets = new HashSet<>();
		try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
			for (Path descriptor : descriptors) {
				try {
					sockets.add(Files.readSymbolicLink(descriptor).toString());
				}
				catch (NoSuchFileException ex) {
					// closed in the meantime
				}
			}
		}
		return sockets;
	}

	private static String askFromAnotherProcess(String name) throws Exception {
		try (JavaProcess process = JavaProcess.start(LocalSocketMain.class, name)) {
			return process.awaitEnd();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	void closedConnectionsLeakNoThreadsOrDescriptors(boolean relayed) throws Exception {
		TlsOptions files = certificates.options("node", "root");
		try (DqliteNode node = start(relayed ? TlsOptions.of(new TlsContext(files).get()) : files)) {
			connect(node, relayed);
			awaitEndOfLinks();
			long descriptors = count("fd");
			for (int i = 0; i < CONNECTIONS / AT_ONCE; i++) {
				connect(node, relayed);
			}
			awaitEndOfLinks();
			Awaiting.until("no more than " + descriptors + " descriptors, but for the JVM's own",
					() -> count("fd") < descriptors + AT_ONCE / 2);
		}
		Awaiting.until("all threads have ended", () -> threads("dqlite-tls-").isEmpty());
	}

	private static void connect(DqliteNode node, boolean relayed) throws Exception {
		List<Connection> connections = new ArrayList<>();
		for (int i = 0; i < AT_ONCE; i++) {
			connections.add(DriverManager
				.getConnection("jdbc:dqlite://" + node.address() + "/app" + certificates.url("node", "root")));
		}
		assertThat(threads("dqlite-tls-to-").size() >= AT_ONCE).isEqualTo(relayed);
		for (Connection connection : connections) {
			connection.close();
		}
	}

	private static void awaitEndOfLinks() throws Exception {
		Awaiting.until("all links have ended",
				() -> threads("dqlite-tls-from-").isEmpty() && threads("dqlite-tls-to-").isEmpty());
	}

	private static List<String> threads(String prefix) {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.map(Thread::getName)
			.filter((name) -> name.startsWith(prefix))
			.toList();
	}

	private static long count(String kind) {
		String[] names = new File("/proc/self/" + kind).list();
		assertThat(names).isNotNull();
		return names.length;
	}

	private DqliteNode start(TlsOptions tls) throws Exception {
		return DqliteNode.builder(this.directory.resolve("node")).tls(tls).start();
	}

}
