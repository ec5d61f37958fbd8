package io.github.dqlite4j.node.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;

import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsException;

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
		IOException failure = new UnknownHostException("the host " + node.host() + " has no address");
		for (InetAddress host : hosts) {
			try {
				return connect(node, host, Deadline.within(timeout));
			}
			catch (IOException ex) {
				failure = ex;
			}
		}
		throw failure;
	}

	private TlsChannel connect(NodeAddress node, InetAddress host, Deadline deadline) throws IOException {
		Socket socket = new Socket();
		ScheduledFuture<?> end = this.links.closeAfter(socket,
				Duration.ofMillis(Math.max(1, deadline.remainingMillis())));
		boolean connected = false;
		try {
			SocketSettings.apply(socket, KEEPALIVE);
			socket.connect(new InetSocketAddress(host, node.port()));
			SSLSocket secured = this.tls.secure(socket, node.host(), node.port());
			secured.startHandshake();
			TlsChannel channel = new TlsChannel(socket, secured);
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

	/**
	 * Connect the engine to a node.
	 * @param node the node
	 * @param hosts the IP addresses of the host, which are tried in order
	 * @param timeout the timeout for each address
	 * @return the descriptor of a connected socket, which the caller must close
	 * @throws IOException if the connection fails
	 */
	int dial(NodeAddress node, List<InetAddress> hosts, Duration timeout) throws IOException {
		TlsChannel channel = connect(node, hosts, timeout);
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
