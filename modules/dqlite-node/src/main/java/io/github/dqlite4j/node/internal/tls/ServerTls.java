package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.Socket;

import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.client.tls.internal.CertificateExpiry;
import org.jspecify.annotations.Nullable;

/**
 * The TLS layer for connections that a node accepts. Clients must present a certificate
 * of a trusted authority, or have the secret.
 */
final class ServerTls {

	private final TlsContext context;

	private final @Nullable SecretGate gate;

	/**
	 * Create the TLS layer. No file is read yet.
	 * @throws IllegalArgumentException if the certificate or the trusted authorities are
	 * missing. The default authorities of the JVM would admit every holder of a public
	 * web certificate
	 */
	ServerTls(TlsOptions options) {
		boolean hasCertificate = options.cert() != null || options.keyStore() != null;
		boolean hasAuthority = options.rootCert() != null || options.trustStore() != null;
		if (options.sslContext() == null && !(hasCertificate && hasAuthority)) {
			throw new IllegalArgumentException("A node with TLS needs a certificate and a trusted authority for the "
					+ "certificates of its clients: set sslCert, sslKey and sslRootCert, or sslKeyStore and sslTrustStore");
		}
		this.context = new TlsContext(options);
		this.gate = (options.sslContext() instanceof TlsContext.OfNode node) ? new SecretGate(node) : null;
	}

	/**
	 * Load the certificates, so that an invalid file is reported before a client
	 * connects.
	 */
	void prepare() throws TlsException {
		this.context.get();
		if (this.gate != null) {
			this.gate.prepare();
		}
	}

	/**
	 * Perform the handshake on an accepted socket.
	 * @param socket the socket; the caller closes it after the returned one. After a
	 * failed handshake, closing it with unread data would discard the alert that tells
	 * the client why
	 * @param direct whether the engine can take the connection over
	 */
	Secured accept(Socket socket, boolean direct) throws IOException {
		if (this.gate != null) {
			return this.gate.accept(ClientHello.read(socket), direct);
		}
		if (direct && this.context.suitsEngines()) {
			return answer(ClientHello.read(socket), true);
		}
		SSLSocket secured = (SSLSocket) this.context.get()
			.getSocketFactory()
			.createSocket(socket, socket.getInetAddress().getHostAddress(), socket.getPort(), false);
		secured.setUseClientMode(false);
		secured.setNeedClientAuth(true);
		secured.startHandshake();
		CertificateExpiry.requireValid(secured.getSession());
		return new TlsChannel(socket, secured);
	}

	/**
	 * Perform the handshake with a client that has a certificate.
	 */
	Secured answer(ClientHello hello, boolean direct) throws IOException {
		return hello.answer(this.context.get(), null, direct && this.context.suitsEngines());
	}

}
