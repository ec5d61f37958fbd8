package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

import io.github.dqlite4j.client.tls.TlsOptions;

/**
 * Decrypts what a caller sends to a node whose engine does not run yet. It admits the
 * same callers as {@link NodeTls}.
 */
public final class IncomingTls {

	private final ServerTls server;

	/**
	 * Create the server side of a node's TLS.
	 * @param options the secret or the certificates of the node
	 */
	public IncomingTls(TlsOptions options) {
		this.server = new ServerTls(options);
	}

	/**
	 * Perform the handshake.
	 * @param socket an accepted socket, which the caller closes
	 * @return what the other side sends
	 * @throws IOException if it is not admitted
	 */
	public InputStream open(Socket socket) throws IOException {
		return ((TlsChannel) this.server.accept(socket, false)).input();
	}

}
