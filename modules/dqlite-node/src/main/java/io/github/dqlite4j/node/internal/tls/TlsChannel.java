package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.internal.ReaderId;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted connection after its handshake. One thread can read and another one can
 * write, while any thread can close the connection, which wakes up the other two. For a
 * client that is admitted in plain text, both sockets are the same. The reader is that of
 * a client with a token.
 */
public record TlsChannel(Socket socket, Socket tls, InputStream input,
		@Nullable ReaderId reader) implements Secured, Closeable {

	TlsChannel(Socket socket, SSLSocket tls) throws IOException {
		this(socket, tls, tls.getInputStream(), null);
	}

	/**
	 * Close the connection immediately, without a TLS closure alert, which could block.
	 * @throws IOException if the socket can't be closed
	 */
	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
