package io.github.dqlite4j.node.internal.tls;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.internal.CertificateExpiry;
import org.jspecify.annotations.Nullable;

/**
 * The first record of a client, or its first bytes if it does not speak TLS.
 */
final class ClientHello {

	private static final int PLAIN_PREAMBLE = 1;

	private static final int TLS_HANDSHAKE = 22;

	private static final int MAX_RECORD = 16 * 1024;

	private final Socket socket;

	private final byte[] bytes;

	private ClientHello(Socket socket, byte[] bytes) {
		this.socket = socket;
		this.bytes = bytes;
	}

	static ClientHello read(Socket socket) throws IOException {
		DataInputStream in = new DataInputStream(socket.getInputStream());
		byte[] bytes = new byte[RecordExchange.HEADER];
		in.readFully(bytes);
		if (bytes[0] == TLS_HANDSHAKE) {
			int length = Math.min(RecordExchange.bodyLength(bytes), MAX_RECORD);
			bytes = Arrays.copyOf(bytes, RecordExchange.HEADER + length);
			in.readFully(bytes, RecordExchange.HEADER, length);
		}
		return new ClientHello(socket, bytes);
	}

	byte[] bytes() {
		return this.bytes;
	}

	boolean isTls() {
		return this.bytes[0] == TLS_HANDSHAKE;
	}

	/**
	 * Return whether the client says that it is a node. It has proved nothing yet.
	 */
	boolean isOfMember() {
		return new String(this.bytes, StandardCharsets.ISO_8859_1).contains(ClientTls.MEMBER_PROTOCOL);
	}

	boolean asksAboutRestore() {
		return NodeTls.RESTORE_QUESTION.startsWith(new String(this.bytes, StandardCharsets.ISO_8859_1));
	}

	boolean isPlainText() {
		return this.bytes[0] == PLAIN_PREAMBLE;
	}

	TlsChannel goOnInPlainText() throws IOException {
		return new TlsChannel(this.socket, this.socket, inputFromStart(), null);
	}

	/**
	 * Perform the handshake.
	 * @param context checks the client's certificate
	 * @param secrets those of the node if the context is that of a secret
	 * @param direct whether the engine should take the connection over
	 */
	Secured answer(SSLContext context, TlsContext.@Nullable OfNode secrets, boolean direct) throws IOException {
		SocketDescriptor descriptor = (direct && isTls()) ? SocketDescriptor.of(this.socket) : null;
		if (descriptor != null) {
			SSLEngine cipher = context.createSSLEngine();
			cipher.setUseClientMode(false);
			cipher.setSSLParameters(restrict(cipher.getSSLParameters(), secrets));
			new RecordExchange(cipher, this.socket).shakeHands(inputFromStart());
			CertificateExpiry.requireValid(cipher.getSession());
			return new DirectChannel(descriptor, cipher,
					(secrets != null) ? secrets.readerOf(cipher.getSession()) : null);
		}
		SSLSocket secured = (SSLSocket) context.getSocketFactory()
			.createSocket(this.socket, new ByteArrayInputStream(this.bytes), false);
		secured.setSSLParameters(restrict(secured.getSSLParameters(), secrets));
		secured.startHandshake();
		CertificateExpiry.requireValid(secured.getSession());
		return new TlsChannel(this.socket, secured, secured.getInputStream(),
				(secrets != null) ? secrets.readerOf(secured.getSession()) : null);
	}

	private static SSLParameters restrict(SSLParameters parameters, TlsContext.@Nullable OfNode secrets) {
		parameters.setNeedClientAuth(true);
		if (secrets != null) {
			parameters.setProtocols(new String[] { "TLSv1.3" });
		}
		return parameters;
	}

	private InputStream inputFromStart() throws IOException {
		PushbackInputStream input = new PushbackInputStream(this.socket.getInputStream(), this.bytes.length);
		input.unread(this.bytes);
		return input;
	}

}
