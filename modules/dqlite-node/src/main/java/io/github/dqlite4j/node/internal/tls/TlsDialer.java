package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.internal.CertificateExpiry;
import org.jspecify.annotations.Nullable;

/**
 * Connects to other nodes with TLS.
 */
final class TlsDialer {

	private static final Duration KEEPALIVE = Duration.ofSeconds(14);

	private final ClientTls tls;

	private final TlsLinks links;

	TlsDialer(ClientTls tls, TlsLinks links) {
		this.tls = tls;
		this.links = links;
	}

	/**
	 * Connect to a node.
	 * @param node the node, whose certificate must contain its host name
	 * @param hosts the IP addresses of the host, which are tried in order
	 * @param timeout the timeout for each address, including the handshake
	 * @return the connection, which the caller must close
	 * @throws IOException if the connection fails
	 */
	TlsChannel connect(NodeAddress node, List<InetAddress> hosts, Duration timeout) throws IOException {
		return (TlsChannel) connect(node, hosts, timeout, false);
	}

	private Secured connect(NodeAddress node, List<InetAddress> hosts, Duration timeout, boolean direct)
			throws IOException {
		IOException failure = new UnknownHostException("the host " + node.host() + " has no address");
		for (InetAddress host : hosts) {
			try {
				return connect(node, host, Deadline.within(timeout), direct);
			}
			catch (IOException ex) {
				failure = ex;
			}
		}
		throw failure;
	}

	private Secured connect(NodeAddress node, InetAddress host, Deadline deadline, boolean direct) throws IOException {
		Socket socket = new Socket();
		ScheduledFuture<?> end = this.links.closeAfter(socket,
				Duration.ofMillis(Math.max(1, deadline.remainingMillis())));
		boolean connected = false;
		try {
			SocketSettings.apply(socket, KEEPALIVE);
			socket.connect(new InetSocketAddress(host, node.port()));
			Secured channel = shakeHands(socket, node, direct);
			connected = true;
			return channel;
		}
		catch (IOException ex) {
			if (deadline.isOver() && !(ex instanceof SocketTimeoutException)) {
				SocketTimeoutException late = new SocketTimeoutException("the connection timed out");
				late.initCause(ex);
				throw late;
			}
			throw TlsException.explain(ex);
		}
		finally {
			if (end != null) {
				end.cancel(false);
			}
			if (!connected) {
				socket.close();
			}
		}
	}

	private Secured shakeHands(Socket socket, NodeAddress node, boolean direct) throws IOException {
		SSLEngine cipher = direct ? this.tls.newEngine(node.host(), node.port()) : null;
		SocketDescriptor descriptor = (cipher != null) ? SocketDescriptor.of(socket) : null;
		if (cipher != null && descriptor != null) {
			new RecordExchange(cipher, socket).shakeHands(socket.getInputStream());
			CertificateExpiry.requireValid(cipher.getSession());
			return new DirectChannel(descriptor, cipher, null);
		}
		SSLSocket secured = this.tls.secure(socket, node.host(), node.port());
		secured.startHandshake();
		CertificateExpiry.requireValid(secured.getSession());
		return new TlsChannel(socket, secured);
	}

	/**
	 * Connect the engine to a node.
	 * @param node the node
	 * @param hosts the IP addresses of the host, which are tried in order
	 * @param timeout the timeout for each address
	 * @param direct takes the connection if it needs no relay, and the engine can
	 * @return the descriptor of a connected socket, which must go to the engine
	 * @throws IOException if the connection fails
	 */
	int dial(NodeAddress node, List<InetAddress> hosts, Duration timeout, @Nullable DirectLinks direct)
			throws IOException {
		Secured secured = connect(node, hosts, timeout, direct != null);
		if (secured instanceof DirectChannel channel) {
			try {
				return Objects.requireNonNull(direct).attach("the node at " + node, channel);
			}
			finally {
				TlsLinks.closeQuietly(channel.descriptor().socket());
			}
		}
		return relay(node, (TlsChannel) secured);
	}

	private int relay(NodeAddress node, TlsChannel channel) throws IOException {
		NativeSocket.Pair pair = null;
		TlsLink link = null;
		boolean linked = false;
		try {
			SocketSettings.applyToPeer(channel.socket());
			pair = NativeSocket.pair();
			link = new TlsLink("the node at " + node, channel, pair.own(), this.links);
			this.links.remember(link);
			this.links.start(link::decrypt, "dqlite-tls-from-" + node);
			this.links.start(link::encrypt, "dqlite-tls-to-" + node);
			linked = true;
			return pair.other();
		}
		finally {
			if (!linked) {
				this.links.discard((link != null) ? link : channel);
				if (pair != null) {
					pair.discard();
				}
			}
		}
	}

}
