package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.tls.TlsOptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Starts nodes for a test, or for all tests of a class if the field is static. Stops them
 * afterwards, and prints their logs when a test fails.
 */
public final class Nodes
		implements BeforeAllCallback, AfterEachCallback, AfterAllCallback, TestExecutionExceptionHandler {

	private static final Path ROOT = Path.of("target", "nodes").toAbsolutePath();

	private static final NodeProcess.Program DEVELOPMENT_NODE = NodeProcess.Program
		.of(DevelopmentNodeMain.class.getName());

	private static final AtomicInteger counter = new AtomicInteger();

	private final List<NodeProcess> processes = new CopyOnWriteArrayList<>();

	private final Path directory = ROOT.resolve(ProcessHandle.current().pid() + "-" + counter.incrementAndGet());

	private int latencyMillis = 50;

	private List<String> databases = List.of();

	private List<String> roles = List.of();

	private @Nullable TlsOptions tls;

	private boolean shared;

	/**
	 * Set the network latency, which determines the duration of an election.
	 * @param millis the latency
	 * @return this
	 */
	public Nodes latency(int millis) {
		this.latencyMillis = millis;
		return this;
	}

	/**
	 * Set the databases whose writers are paused during a handover.
	 * @param names the databases
	 * @return this
	 */
	public Nodes databases(String... names) {
		this.databases = List.of(names);
		return this;
	}

	/**
	 * Set the number of voters and standbys of a cluster. All other nodes are spares.
	 * @param voters the number of voters, odd
	 * @param standbys the number of standbys
	 * @return this
	 */
	public Nodes roles(int voters, int standbys) {
		this.roles = List.of("--voters", Integer.toString(voters), "--standbys", Integer.toString(standbys),
				"--roles-interval", "200");
		return this;
	}

	/**
	 * Enable TLS.
	 * @param options the certificate, its key and the authority
	 * @return this
	 */
	public Nodes tls(TlsOptions options) {
		this.tls = options;
		return this;
	}

	/**
	 * Start a single node.
	 */
	public NodeProcess single() {
		return launch().awaitReady();
	}

	/**
	 * Start a cluster of three nodes.
	 */
	public ClusterProcesses cluster() {
		ClusterProcesses cluster = new ClusterProcesses();
		if (this.tls != null) {
			cluster.useOptions("?sslRootCert=" + this.tls.rootCert() + "&sslCert=" + this.tls.cert() + "&sslKey="
					+ this.tls.key());
		}
		NodeProcess founder = cluster.keep(single());
		for (int i = 0; i < 2; i++) {
			cluster.add(launch("--join", founder.address()));
		}
		cluster.forEach(NodeProcess::awaitReady);
		return cluster;
	}

	/**
	 * Start a node with further flags, without waiting for it.
	 */
	public NodeProcess launch(String... arguments) {
		return launch(InProcessNode.isDevelopment() ? DEVELOPMENT_NODE : NodeProcess.Program.NODE, arguments);
	}

	/**
	 * Start a node as another program.
	 */
	public NodeProcess launch(NodeProcess.Program program, String... arguments) {
		List<String> all = new ArrayList<>(List.of("--latency", Integer.toString(this.latencyMillis)));
		if (!this.databases.isEmpty()) {
			all.addAll(List.of("--database", String.join(",", this.databases)));
		}
		all.addAll(this.roles);
		if (this.tls != null) {
			all.addAll(List.of("--ssl-cert", String.valueOf(this.tls.cert()), "--ssl-key",
					String.valueOf(this.tls.key()), "--ssl-root-cert", String.valueOf(this.tls.rootCert())));
		}
		all.addAll(List.of(arguments));
		if (!all.contains("--address")) {
			all.addAll(List.of("--address", freeAddress()));
		}
		assumeFalse(InProcessNode.isDevelopment() && (all.contains("--join") || all.contains("--listen")),
				"a development node can't have a cluster");
		NodeProcess process = NodeProcess.launch(program, this.directory.resolve("node" + this.processes.size()), all);
		this.processes.add(process);
		return process;
	}

	/**
	 * A port that the system has chosen could go to another process while the node is
	 * stopped.
	 */
	private static String freeAddress() {
		try {
			return FreePort.address();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void beforeAll(ExtensionContext context) {
		this.shared = true;
	}

	@Override
	public void afterEach(ExtensionContext context) {
		if (!this.shared) {
			end();
		}
	}

	@Override
	public void afterAll(ExtensionContext context) {
		end();
	}

	private void end() {
		this.processes.forEach(NodeProcess::close);
		this.processes.clear();
		if (Files.exists(this.directory)) {
			try {
				TemporaryDirectory.remove(this.directory);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
	}

	@Override
	public void handleTestExecutionException(ExtensionContext context, Throwable throwable) throws Throwable {
		throwable.addSuppressed(new Exception(
				this.processes.stream().map(NodeProcess::log).collect(Collectors.joining("\n", "\n", ""))));
		throw throwable;
	}

}
