package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.client.tls.internal.CertificateExpiry;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS of a node, with the same certificate in both directions: connects to other
 * nodes, and accepts connections for the engine. Thread-safe.
 */
public final class NodeTls implements Closeable {

	/**
	 * What a joining node asks the others in plain text, also if it has TLS. It is one
	 * word that is no version of the protocol, so a running node closes the connection.
	 */
	public static final String RESTORE_QUESTION = "restore?";

	private static final Logger logger = LoggerFactory.getLogger(NodeTls.class);

	private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * The first handshake loads the classes of TLS, which takes long with a small share
	 * of a core. An unusable certificate fails without waiting for this.
	 */
	private static final Duration SELF_CHECK_TIMEOUT = Duration.ofMinutes(2);

	private static final int MAX_HANDSHAKES = 128;

	private final TlsOptions options;

	private final ClientTls client;

	private final ServerTls server;

	private final TlsLinks links = new TlsLinks();

	private final TlsDialer dialer;

	private final Duration handshakeTimeout;

	private volatile int maxHandshakes;

	private volatile Duration keepalive = Duration.ZERO;

	private volatile @Nullable String advertisedHost;

	private volatile @Nullable DirectLinks direct;

	/**
	 * Create the TLS of a node. Reads no files and starts no threads yet.
	 * @param options the trusted authorities and the certificate of the node
	 * @throws IllegalArgumentException if either is missing
	 */
	public NodeTls(TlsOptions options) {
		this(options, HANDSHAKE_TIMEOUT, MAX_HANDSHAKES);
	}

	/**
	 * Create the TLS of a node.
	 * @param options the trusted authorities and the certificate of the node
	 * @param handshakeTimeout how long the handshake with a client may take
	 * @param maxHandshakes the maximum number of concurrent handshakes
	 */
	public NodeTls(TlsOptions options, Duration handshakeTimeout, int maxHandshakes) {
		this.options = options;
		TlsOptions outgoing = (options.sslContext() instanceof TlsContext.OfNode node) ? node.outgoing() : null;
		this.client = new ClientTls((outgoing != null) ? outgoing : options, true);
		this.server = new ServerTls(options);
		this.dialer = new TlsDialer(this.client, this.links);
		this.handshakeTimeout = handshakeTimeout;
		this.maxHandshakes = maxHandshakes;
	}

	/**
	 * Set the limits for clients, before {@link #listen}.
	 * @param handshakes how many concurrent handshakes the process has room for
	 * @param keepalive how long the machine of a client may be silent, 0 for no limit
	 */
	public void limitClients(int handshakes, Duration keepalive) {
		this.maxHandshakes = Math.min(this.maxHandshakes, handshakes);
		this.keepalive = keepalive;
	}

	/**
	 * Return the TLS for connections to other nodes.
	 * @return the client side
	 */
	public ClientTls client() {
		return this.client;
	}

	/**
	 * Make sure that nodes with the same configuration accept the certificate of this
	 * node, both as a server and as a client.
	 * @param host the host name at which others reach the node
	 * @throws TlsException if they would not accept it, or a file can't be used
	 * @throws IOException if the check fails for another reason
	 */
	public void check(String host) throws IOException {
		this.advertisedHost = host;
		this.client.prepare();
		this.server.prepare();
		new TlsSelfCheck(this.client, this.server, this.links).run(host, SELF_CHECK_TIMEOUT);
	}

	/**
	 * Let the engine of a node read and write the connections itself, before it starts.
	 * Otherwise they are relayed.
	 * @param node the node
	 */
	public void serve(NativeNode node) {
		this.direct = DirectLinks.of(node, this.links);
	}

	/**
	 * Accept connections for the engine until this object is closed.
	 * @param address the address to listen on
	 * @param engine the abstract local socket on which the engine listens
	 * @param readers tells whose tokens are valid
	 * @throws IOException if it is not possible to listen on the address
	 */
	public void listen(InetSocketAddress address, String engine, Readers readers) throws IOException {
		ReaderGate gate = new ReaderGate(readers);
		this.links.every(ReaderGate.CHECK_INTERVAL, "dqlite-tls-readers", gate::check);
		this.links.every(Duration.ofSeconds(1), "dqlite-tls-links", this.links::checkEngine);
		DirectLinks direct = this.direct;
		if (direct != null) {
			this.links.remember(direct);
			this.links.every(Duration.ofSeconds(1), "dqlite-tls-keys", direct::forgetClosed);
		}
		Handshakes handshakes = new Handshakes(this.server, this.links, this.handshakeTimeout, this.maxHandshakes);
		new TlsListener(new AcceptedSocket.Server(), engine, direct, handshakes, gate, this.links, this.keepalive)
			.listen(address);
		if (this.options.sslContext() instanceof TlsContext.OfNode secrets) {
			new LocalClients(secrets, address, this.advertisedHost, engine, this.links).open();
		}
		this.links.every(Duration.ofDays(1), "dqlite-tls-expiry",
				() -> CertificateExpiry.warning(this.options).ifPresent(logger::warn));
	}

	/**
	 * Connect to a node.
	 * @param node the node, whose certificate must contain its host name
	 * @param hosts the IP addresses of the host, which are tried in order
	 * @param timeout the timeout for each address, including the handshake
	 * @return the connection, which the caller must close
	 * @throws TlsException if the node is reached but the handshake fails
	 * @throws IOException if the node is not reached
	 */
	public TlsChannel connect(NodeAddress node, List<InetAddress> hosts, Duration timeout) throws IOException {
		return this.dialer.connect(node, hosts, timeout);
	}

	/**
	 * Connect the engine to a node.
	 * @param node the node, whose certificate must contain its host name
	 * @param hosts the IP addresses of the host, which are tried in order
	 * @param timeout the timeout for each address, including the handshake
	 * @return the descriptor of a connected socket, which the engine closes; -1 if the
	 * handshake failed, which is logged
	 * @throws IOException if the node is not reached
	 */
	public int dial(NodeAddress node, List<InetAddress> hosts, Duration timeout) throws IOException {
		try {
			return this.dialer.dial(node, hosts, timeout, this.direct);
		}
		catch (TlsException ex) {
			this.links.failures().report("the node at " + node, ex);
			return -1;
		}
	}

	/**
	 * Stop listening, close all connections except those returned by {@link #connect},
	 * and wait a few seconds for their threads.
	 */
	@Override
	public void close() {
		this.links.close();
	}

	/**
	 * Asks the leader for the readers of the cluster, within a few seconds.
	 */
	@FunctionalInterface
	public interface Readers {

		List<ReaderId> list() throws IOException;

	}

}
