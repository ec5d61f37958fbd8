package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsException;
import org.jspecify.annotations.Nullable;

/**
 * Performs a TLS handshake of a node with itself. This reports an unusable certificate
 * when the node starts, and not only when other nodes connect.
 */
final class TlsSelfCheck {

	private final ClientTls client;

	private final ServerTls server;

	private final TlsLinks links;

	TlsSelfCheck(ClientTls client, ServerTls server, TlsLinks links) {
		this.client = client;
		this.server = server;
		this.links = links;
	}

	void run(String host, Duration timeout) throws IOException {
		long start = System.nanoTime();
		CompletableFuture<@Nullable IOException> served = new CompletableFuture<>();
		try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Socket dialled = new Socket(listener.getInetAddress(), listener.getLocalPort());
			this.links.closeAfter(dialled, timeout);
			Socket accepted = listener.accept();
			this.links.start(() -> served.complete(serve(accepted)), "dqlite-tls-check");
			IOException clientFailure = dial(dialled, host);
			IOException serverFailure = served.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
			IOException failure = decisive(clientFailure, serverFailure);
			if (failure != null) {
				throw (System.nanoTime() - start >= timeout.toNanos()) ? late(timeout) : failure;
			}
		}
		catch (TimeoutException ex) {
			throw late(timeout);
		}
		catch (ExecutionException ex) {
			throw new IOException("the TLS handshake of the node with itself did not complete", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("interrupted during the TLS handshake of the node with itself", ex);
		}
	}

	private static SocketTimeoutException late(Duration timeout) {
		return new SocketTimeoutException(
				"the TLS handshake of the node with itself took longer than " + timeout.toSeconds() + " s");
	}

	/**
	 * Return the failure of the side that rejected the handshake.
	 */
	private static @Nullable IOException decisive(@Nullable IOException client, @Nullable IOException server) {
		if (client == null || server == null) {
			return (client != null) ? client : server;
		}
		for (Throwable cause = client; cause != null; cause = cause.getCause()) {
			if (cause instanceof CertificateException) {
				return client;
			}
		}
		return (server instanceof TlsException) ? server : client;
	}

	private @Nullable IOException dial(Socket socket, String host) {
		try (socket) {
			// with TLS 1.3, only a response shows that the server accepts the client
			this.client.secure(socket, host, socket.getPort()).getInputStream().read();
			return null;
		}
		catch (IOException ex) {
			return TlsException.explain(ex);
		}
	}

	private @Nullable IOException serve(Socket socket) {
		try (socket) {
			((TlsChannel) this.server.accept(socket, false)).tls().getOutputStream().write(0);
			return null;
		}
		catch (IOException ex) {
			return TlsException.explain(ex);
		}
	}

}
