package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.net.BindException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.tls.NodeTls;
import io.github.dqlite4j.node.internal.tls.TlsChannel;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connections with TLS. This process encrypts them, and the engine listens on a socket
 * that only this process can reach.
 */
public final class TlsTransport implements Transport {

	private static final Logger logger = LoggerFactory.getLogger(TlsTransport.class);

	private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration READERS_TIMEOUT = Duration.ofSeconds(4);

	private final NodeTls tls;

	private final LocalAddress engine = LocalAddress.random();

	private final boolean acceptsPlainText;

	private final boolean dialsPlainText;

	/**
	 * Create the transport of a node.
	 * @param options the certificate of the node and the trusted authorities
	 * @throws NodeStartException if either is missing
	 */
	public TlsTransport(TlsOptions options) throws NodeStartException {
		TlsContext.OfNode node = (options.sslContext() instanceof TlsContext.OfNode own) ? own : null;
		this.acceptsPlainText = node != null && node.secret().acceptsPlainText();
		this.dialsPlainText = node != null && node.outgoing() == null;
		try {
			this.tls = new NodeTls(options);
		}
		catch (IllegalArgumentException ex) {
			throw new NodeStartException(Reason.TLS_NOT_USABLE, ex.getMessage() + ".",
					"Or use a secret from 'dqlite secret' in place of certificates.", ex);
		}
	}

	/**
	 * Return whether the options of a node ask for this transport.
	 * @param options the options
	 * @return {@code false} if they are those of the secret {@code plain}
	 */
	public static boolean isNeededFor(TlsOptions options) {
		return !(options.sslContext() instanceof TlsContext.OfNode node && node.secret().isPlain());
	}

	@Override
	public void check(NodeAddress address) throws NodeStartException {
		try {
			this.tls.check(address.host());
		}
		catch (SocketTimeoutException ex) {
			throw new NodeStartException(Reason.TLS_NOT_USABLE,
					"The dqlite node at " + address + " cannot start: " + ex.getMessage() + ".",
					"Give the process more CPU time, and start it again.", ex);
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.TLS_NOT_USABLE,
					"The dqlite node at " + address + " cannot use TLS with nodes of the same configuration: "
							+ ex.getMessage() + ".",
					"The certificate of a node must name the host of its address, be valid for TLS servers and clients,"
							+ " and be issued by an authority that all nodes trust.",
					ex);
		}
	}

	@Override
	public NodeEndpoint endpointOf(NodeAddress node) throws IOException {
		return this.dialsPlainText ? TcpAddress.of(node) : new TlsEndpoint(this.tls, node);
	}

	@Override
	public ClusterAdministration administration(List<NodeAddress> nodes, Duration timeout) {
		return this.dialsPlainText ? new ClusterAdministration(nodes, timeout)
				: new ClusterAdministration(nodes, timeout, this.tls.client());
	}

	@Override
	public EngineAddress engineAddress(TcpAddress bind) {
		return this.engine;
	}

	@Override
	public void limitClients(int handshakes, Duration keepalive) {
		this.tls.limitClients(handshakes, keepalive);
	}

	@Override
	public void serve(NativeNode node) {
		this.tls.serve(node);
	}

	@Override
	public void open(TcpAddress bind) throws NodeStartException {
		if (this.acceptsPlainText) {
			logger.warn("The dqlite node on {} still accepts plain text: anyone who reaches this port can read and"
					+ " change all data. Remove the word plain from its secret once all nodes and clients"
					+ " connect with the secret", bind);
		}
		try {
			this.tls.listen(bind.socketAddress(), this.engine.name(), this::readers);
		}
		catch (IOException ex) {
			throw new NodeStartException(
					(ex instanceof BindException) ? Reason.ADDRESS_IN_USE : Reason.ADDRESS_NOT_USABLE,
					"The dqlite node cannot listen on " + bind + ": " + ex.getMessage() + ".",
					"Give the node another address, or stop the process that uses it (find it with 'ss -ltnp').", ex);
		}
	}

	/**
	 * Ask the own engine first: readers only stay connected to the leader.
	 */
	private List<ReaderId> readers() throws IOException {
		try (NodeSession own = new NodeSession(this.engine, READERS_TIMEOUT)) {
			try {
				own.ask(Request.openClusterDatabase(), Response.Empty.class);
				return ReaderTable.read((query) -> own.ask(query, RowBatch.class));
			}
			catch (NodeSession.RefusedException ex) {
				List<NodeAddress> members = own.ask(Request.members(), Response.Members.class)
					.nodes()
					.stream()
					.map((member) -> NodeAddress.parse(member.address()))
					.toList();
				if (members.isEmpty()) {
					throw new IOException("the node knows no leader", ex);
				}
				return administration(members, READERS_TIMEOUT).readersAfter(List.of());
			}
		}
		catch (EngineException ex) {
			throw new IOException(ex.getMessage(), ex);
		}
	}

	@Override
	public @Nullable Dialer dialer() {
		return this.dialsPlainText ? null : (node, hosts) -> this.tls.dial(node, hosts, DIAL_TIMEOUT);
	}

	@Override
	public void close() {
		this.tls.close();
	}

	/**
	 * Another node, reached with TLS.
	 *
	 * @param tls the TLS of this node
	 * @param node the other node
	 */
	private record TlsEndpoint(NodeTls tls, NodeAddress node) implements NodeEndpoint {

		@Override
		public NodeChannel connect(Duration timeout) throws IOException {
			// use the same IP address as a plain-text connection
			TlsChannel channel = this.tls.connect(this.node, List.of(TcpAddress.of(this.node).host()), timeout);
			channel.tls().setSoTimeout((int) timeout.toMillis());
			return new NodeChannel(channel.tls().getInputStream(), channel.tls().getOutputStream(), channel);
		}

		@Override
		public String toString() {
			return this.node.toString();
		}

	}

}
