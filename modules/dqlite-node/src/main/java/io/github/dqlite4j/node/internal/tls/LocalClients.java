package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.github.dqlite4j.client.internal.LocalNodes;
import io.github.dqlite4j.client.tls.TlsContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the clients in the node's own JVM directly to the engine, if they have one of
 * its secrets. This class refuses nobody: all others go on to the {@link TlsListener},
 * which admits them or tells them why not.
 */
final class LocalClients implements LocalNodes.Node, Closeable {

	private static final Logger logger = LoggerFactory.getLogger(LocalClients.class);

	private final ExecutorService pollers = Executors
		.newCachedThreadPool((task) -> TlsLinks.daemon(task, "dqlite-local-poller"));

	private final TlsContext.OfNode secrets;

	private final InetSocketAddress bound;

	private final @Nullable String advertisedHost;

	private final String engine;

	private final TlsLinks links;

	LocalClients(TlsContext.OfNode secrets, InetSocketAddress bound, @Nullable String advertisedHost, String engine,
			TlsLinks links) {
		this.secrets = secrets;
		this.bound = bound;
		this.advertisedHost = advertisedHost;
		this.engine = engine;
		this.links = links;
	}

	/**
	 * Accept clients until the links are closed.
	 */
	void open() throws IOException {
		LocalNodes.add(this);
		this.links.remember(this);
	}

	@Override
	public int port() {
		return this.bound.getPort();
	}

	@Override
	public @Nullable Socket connect(InetAddress host, Supplier<SSLContext> secret) {
		try {
			if (this.secrets.includes(secret) && listensOn(host)) {
				return LocalClientSocket.open(new InetSocketAddress(host, port()), this.engine, this.links,
						this.pollers);
			}
		}
		catch (IOException ex) {
			logger.debug("A client in this process uses TLS to reach {}: {}", this.bound, ex.getMessage());
		}
		return null;
	}

	/**
	 * For a node on {@code 0.0.0.0}, an address must be both advertised and of this
	 * machine. The first alone may be a proxy, and the second alone may be the virtual
	 * address of a load balancer that leads to another node.
	 */
	boolean listensOn(InetAddress host) throws IOException {
		if (!this.bound.getAddress().isAnyLocalAddress()) {
			return this.bound.getAddress().equals(host);
		}
		return host.isLoopbackAddress()
				|| this.advertisedHost != null && NetworkInterface.getByInetAddress(host) != null
						&& List.of(InetAddress.getAllByName(this.advertisedHost)).contains(host);
	}

	@Override
	public void close() {
		LocalNodes.remove(this);
		this.pollers.shutdown();
	}

}
