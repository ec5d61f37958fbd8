package io.github.dqlite4j.client.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.internal.LocalNodes;
import io.github.dqlite4j.client.internal.ReaderId;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS to connections to a cluster. Thread-safe.
 */
public final class ClientTls {

	/**
	 * The name of the protocol (ALPN) by which a node tells that it is no client. Nobody
	 * answers it, and it grants nothing but a handshake that waits for no client's.
	 */
	public static final String MEMBER_PROTOCOL = "dqlite4j-member";

	private final TlsContext context;

	private final boolean isMember;

	private final boolean verifyHostName;

	private final @Nullable KeyContext secret;

	/**
	 * Create an instance. No file is read yet.
	 * @param options the TLS options
	 */
	public ClientTls(TlsOptions options) {
		this(options, false);
	}

	/**
	 * Create an instance. No file is read yet.
	 * @param options the TLS options
	 * @param isMember whether it is for the connections of a node
	 */
	public ClientTls(TlsOptions options, boolean isMember) {
		this.isMember = isMember;
		this.context = new TlsContext(options);
		this.verifyHostName = options.verifyHostName();
		Object source = (options.sslContext() instanceof TlsContext.OfNode node) ? node.first() : options.sslContext();
		this.secret = (source instanceof KeyContext own) ? own : null;
	}

	/**
	 * Load the certificates, so that an invalid file is reported before a connection is
	 * made.
	 * @throws TlsException if a file can't be used; the message names the file, the
	 * problem and the remedy
	 */
	public void prepare() throws TlsException {
		this.context.get();
	}

	/**
	 * Return the token of a reader.
	 * @param reader the reader
	 * @return the token
	 * @throws IllegalStateException unless this client {@linkplain #hasSecret() has the
	 * secret}
	 */
	public String tokenOf(ReaderId reader) {
		if (this.secret instanceof SecretContext own) {
			return own.tokenOf(reader);
		}
		throw new IllegalStateException("Only the secret makes tokens");
	}

	/**
	 * Return whether this client connects with a secret.
	 * @return {@code false} for certificates or a token
	 */
	public boolean hasSecret() {
		return this.secret instanceof SecretContext;
	}

	/**
	 * Return whether options have a reader's token.
	 * @param options the options, or {@code null} for plain text
	 * @return whether their connections can only query
	 */
	public static boolean hasToken(@Nullable TlsOptions options) {
		return options != null && options.sslContext() instanceof ReaderToken;
	}

	/**
	 * Connect without TLS, if the node runs in this JVM and has this client's secret.
	 * @param host the IP address of the node
	 * @param port its port
	 * @return a socket for plain text, or {@code null} if the client must use TLS
	 */
	public @Nullable Socket connectLocally(InetAddress host, int port) {
		if (this.secret instanceof SecretContext own) {
			for (LocalNodes.Node node : LocalNodes.onPort(port)) {
				Socket socket = node.connect(host, own);
				if (socket != null) {
					return socket;
				}
			}
		}
		return null;
	}

	/**
	 * Add TLS to a connected socket. The caller performs the handshake.
	 * @param socket the socket; closed together with the returned one
	 * @param host the host name used to connect, which the certificate must contain
	 * @param port the port used to connect
	 * @return the TLS socket
	 * @throws TlsException if the certificates can't be used
	 * @throws IOException if the socket is not connected
	 */
	public SSLSocket secure(Socket socket, String host, int port) throws IOException {
		SSLSocket secured = (SSLSocket) this.context.get()
			.getSocketFactory()
			.createSocket(socket, certifiedName(host), port, true);
		if (this.secret != null || this.verifyHostName || this.isMember) {
			secured.setSSLParameters(configure(secured.getSSLParameters()));
		}
		return secured;
	}

	/**
	 * Create the TLS of a connection whose socket the caller reads and writes.
	 * @param host the host name used to connect, which the certificate must contain
	 * @param port the port used to connect
	 * @return {@code null} unless the context {@linkplain TlsContext#suitsEngines() suits
	 * engines}
	 * @throws TlsException if the certificates can't be used
	 */
	public @Nullable SSLEngine newEngine(String host, int port) throws TlsException {
		if (!this.context.suitsEngines()) {
			return null;
		}
		SSLEngine engine = this.context.get().createSSLEngine(certifiedName(host), port);
		engine.setUseClientMode(true);
		engine.setSSLParameters(configure(engine.getSSLParameters()));
		return engine;
	}

	private SSLParameters configure(SSLParameters parameters) {
		if (this.isMember) {
			parameters.setApplicationProtocols(new String[] { MEMBER_PROTOCOL });
		}
		if (this.secret != null) {
			this.secret.configureClient(parameters);
		}
		else if (this.verifyHostName) {
			parameters.setEndpointIdentificationAlgorithm("HTTPS");
		}
		return parameters;
	}

	/**
	 * Certificates do not contain the trailing dot of an absolute name.
	 */
	private static String certifiedName(String host) {
		return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
	}

}
