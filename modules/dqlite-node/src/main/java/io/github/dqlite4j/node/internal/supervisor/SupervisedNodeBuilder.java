package io.github.dqlite4j.node.internal.supervisor;

import java.io.IOException;
import java.nio.file.Path;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.RenewableSslContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.node.NodeBuilder;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.address.Exposure;
import io.github.dqlite4j.node.internal.memory.Hosting;
import io.github.dqlite4j.node.internal.store.NodeStore;
import org.jspecify.annotations.Nullable;

/**
 * Builds and starts a {@link SupervisedNode}. Can be used for several starts, by one
 * thread at a time.
 */
public final class SupervisedNodeBuilder extends NodeBuilder<SupervisedNodeBuilder> {

	private @Nullable RenewableSslContext tls;

	private @Nullable ClusterSecret secret;

	private Path java = Path.of(System.getProperty("java.home"), "bin", "java");

	SupervisedNodeBuilder(Path dataDirectory) {
		super(dataDirectory.toAbsolutePath());
	}

	SupervisedNodeBuilder(NodeOptions options) {
		this(options.dataDirectory());
		apply(options);
	}

	@Override
	protected SupervisedNodeBuilder self() {
		return this;
	}

	/**
	 * Set the certificates for TLS. They are sent to the standard input of the process,
	 * again whenever the context is renewed.
	 * @param context the certificates, or {@code null} for plain text
	 * @return this builder
	 */
	public SupervisedNodeBuilder tls(@Nullable RenewableSslContext context) {
		this.tls = context;
		return this;
	}

	/**
	 * Set the secret of the cluster. The process receives it on its standard input.
	 * @param secret the secret, or {@code null} for none
	 * @return this builder
	 */
	public SupervisedNodeBuilder secret(@Nullable ClusterSecret secret) {
		if (secret != null && secret.isToken()) {
			throw new IllegalArgumentException("a node needs the secret of its cluster, not a reader's token");
		}
		this.secret = secret;
		return this;
	}

	@Override
	public SupervisedNodeBuilder library(@Nullable Path file) {
		return super.library((file != null) ? file.toAbsolutePath() : null);
	}

	/**
	 * Set the Java executable for the process.
	 * @param program the executable; by default that of this JVM
	 * @return this builder
	 */
	public SupervisedNodeBuilder java(Path program) {
		this.java = program.toAbsolutePath();
		return this;
	}

	/**
	 * Start the process and wait until the node accepts requests.
	 * @return the running node
	 * @throws NodeStartException if it cannot be started; nothing is left behind
	 */
	public SupervisedNode start() throws NodeStartException {
		if (this.tls == null && this.secret == null) {
			// the node would refuse too, but its libraries may be copied to its directory
			// first
			Exposure.requireLoopback(options().dataDirectory(), options().get(NodeKey.ADDRESS),
					options().get(NodeKey.BIND));
		}
		NodeStore archive = NodeStore.of(archiveStore(), options().get(NodeKey.ARCHIVE));
		try {
			return start(new ChildSettings(withMemory(options()), this.tls, archive, this.secret));
		}
		catch (NodeStartException | RuntimeException ex) {
			archive.close();
			throw ex;
		}
	}

	/**
	 * The node's process does not know how much of the container the application takes.
	 */
	private static NodeOptions withMemory(NodeOptions options) {
		return options.isFixed(NodeKey.MEMORY) ? options
				: options.with(NodeKey.MEMORY, Hosting.SUPERVISED.budget().bytes() + "B");
	}

	private SupervisedNode start(ChildSettings settings) throws NodeStartException {
		requireMessage(settings);
		ChildClassPath classPath = classPath();
		ChildLauncher launcher = new ChildLauncher(this.java, classPath, settings);
		boolean started = false;
		try {
			SupervisedNode node = launcher.launchFirst();
			started = true;
			return node;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new NodeStartException(Reason.ENGINE_FAILED,
					"The start of the dqlite node in " + options().dataDirectory() + " was interrupted.",
					"Start it again.", ex);
		}
		finally {
			if (!started) {
				classPath.close();
			}
		}
	}

	private static void requireMessage(ChildSettings settings) throws NodeStartException {
		try {
			settings.message();
		}
		catch (TlsException ex) {
			throw new NodeStartException(Reason.TLS_NOT_USABLE,
					"The dqlite node in " + settings.node().dataDirectory() + " can't use the certificates: "
							+ ex.getMessage() + ".",
					"Use a private key from a file, or run the node in the application's process.", ex);
		}
	}

	private ChildClassPath classPath() throws NodeStartException {
		try {
			return ChildClassPath.find(SupervisedNode.class.getClassLoader(), options().dataDirectory());
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.ENGINE_FAILED,
					"The libraries for the process of the dqlite node in " + options().dataDirectory()
							+ " can't be found or copied: " + ex.getMessage() + ".",
					"Run the node in the application's process, or start the application from jars, from classes or"
							+ " from an executable Spring Boot jar. Make sure that the system property java.io.tmpdir"
							+ " names a writable directory with free space.",
					ex);
		}
	}

}
