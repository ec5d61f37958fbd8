package io.github.dqlite4j.node.tls;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.Socket;
import java.util.Arrays;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import org.jspecify.annotations.Nullable;

/**
 * Admits the clients of a node that has a secret. A client's first bytes decide which
 * entry of the list it must satisfy.
 */
final class SecretGate {

	private static final int PLAIN_PREAMBLE = 1;

	private static final int TLS_HANDSHAKE = 22;

	private static final int HEADER = 5;

	private static final int MAX_RECORD = 16 * 1024;

	private final TlsContext.OfNode node;

	private final @Nullable ServerTls certificates;

	SecretGate(TlsContext.OfNode node) {
		this.node = node;
		TlsOptions options = node.certificates();
		this.certificates = (options != null) ? new ServerTls(options) : null;
	}

	void prepare() throws TlsException {
		if (this.certificates != null) {
			this.certificates.prepare();
		}
	}

	TlsChannel accept(Socket socket) throws IOException {
		byte[] hello = readHello(socket);
		if (hello[0] == PLAIN_PREAMBLE && this.node.secret().acceptsPlainText()) {
			PushbackInputStream input = new PushbackInputStream(socket.getInputStream(), hello.length);
			input.unread(hello);
			return new TlsChannel(socket, socket, input, null);
		}
		SSLContext named = this.node.namedIn(hello);
		if (named != null) {
			return shakeHands(named, socket, hello, true);
		}
		if (this.certificates != null) {
			return shakeHands(this.certificates.context(), socket, hello, false);
		}
		try {
			// the handshake tells the client why it is refused
			return shakeHands(this.node.get(), socket, hello, true);
		}
		catch (IOException ex) {
			throw new TlsException(((hello[0] == TLS_HANDSHAKE) ? "has another secret, or none" : "does not use TLS")
					+ ": give it the secret of this cluster", ex);
		}
	}

	/**
	 * Read the first record of TLS, or the first bytes of anything else.
	 */
	private static byte[] readHello(Socket socket) throws IOException {
		DataInputStream in = new DataInputStream(socket.getInputStream());
		byte[] hello = new byte[HEADER];
		in.readFully(hello);
		if (hello[0] == TLS_HANDSHAKE) {
			int length = Math.min((hello[3] & 0xff) << 8 | hello[4] & 0xff, MAX_RECORD);
			hello = Arrays.copyOf(hello, HEADER + length);
			in.readFully(hello, HEADER, length);
		}
		return hello;
	}

	private TlsChannel shakeHands(SSLContext context, Socket socket, byte[] hello, boolean secret) throws IOException {
		SSLSocket secured = (SSLSocket) context.getSocketFactory()
			.createSocket(socket, new ByteArrayInputStream(hello), false);
		secured.setNeedClientAuth(true);
		if (secret) {
			secured.setEnabledProtocols(new String[] { "TLSv1.3" });
		}
		secured.startHandshake();
		return new TlsChannel(socket, secured, secured.getInputStream(),
				secret ? this.node.readerOf(secured.getSession()) : null);
	}

}
