package io.github.dqlite4j.client.tls;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import io.github.dqlite4j.client.internal.ReaderId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the SSL context for TLS options. Files are read on first use, and again when
 * they have changed. If changed files can't be used, the previous certificates stay in
 * use. Thread-safe.
 */
public final class TlsContext {

	private static final Logger logger = LoggerFactory.getLogger(TlsContext.class);

	private final TlsOptions options;

	private volatile @Nullable Loaded loaded;

	/**
	 * Create an instance. No file is read yet.
	 * @param options the TLS options
	 */
	public TlsContext(TlsOptions options) {
		this.options = options;
	}

	/**
	 * Return the context for new connections.
	 * @return the context
	 * @throws TlsException if a file can't be used; the message names it and the remedy
	 */
	public SSLContext get() throws TlsException {
		if (this.options.sslContext() != null) {
			return this.options.sslContext().get();
		}
		List<Long> times = this.options.files().stream().map((file) -> file.toFile().lastModified()).toList();
		Loaded current = this.loaded;
		if (current == null || !current.times().equals(times)) {
			current = new Loaded(times, load(current));
			this.loaded = current;
		}
		return current.context();
	}

	/**
	 * Return whether an {@code SSLEngine} decides like a socket. That is not known for an
	 * application's context: its key and trust managers have other methods for engines,
	 * which may be missing or check less.
	 * @return {@code true} for secrets, tokens, files and bundles
	 */
	public boolean suitsEngines() {
		Object source = this.options.sslContext();
		return (source == null) ? !this.options.files().isEmpty()
				: source instanceof KeyContext || source instanceof OfNode || source instanceof RenewableSslContext;
	}

	private SSLContext load(@Nullable Loaded before) throws TlsException {
		try {
			return this.options.load();
		}
		catch (TlsException ex) {
			if (before == null) {
				throw ex;
			}
			logger.warn("New connections to dqlite nodes use the previous certificates, because {}", ex.getMessage());
			return before.context();
		}
	}

	/**
	 * The source of contexts in the options of a node with a secret.
	 *
	 * @param secret what the node accepts
	 * @param certificates the certificates that it also accepts, if any
	 * @param outgoing how it connects, or {@code null} for plain text
	 */
	public record OfNode(ClusterSecret secret, @Nullable TlsOptions certificates,
			@Nullable TlsOptions outgoing) implements Supplier<SSLContext> {

		@Override
		public SSLContext get() {
			return first().get();
		}

		SecretContext first() {
			return this.secret.secretsOfNode().get(0);
		}

		/**
		 * Return whether a client in this JVM has one of the secrets.
		 * @param client the source of contexts in its options
		 * @return {@code false} for another secret, a token or certificates
		 */
		public boolean includes(Supplier<SSLContext> client) {
			return this.secret.secretsOfNode().stream().anyMatch((each) -> each.equals(client));
		}

		/**
		 * Find the secret that a client names. This grants nothing: the client has yet to
		 * prove that it has the key.
		 * @param hello the first record of the client
		 * @return the context, or {@code null} if it names none of the secrets
		 */
		public @Nullable SSLContext namedIn(byte[] hello) {
			String text = new String(hello, StandardCharsets.ISO_8859_1);
			return this.secret.secretsOfNode()
				.stream()
				.filter((each) -> text.contains(each.name()))
				.findFirst()
				.map(SecretContext::get)
				.orElse(null);
		}

		/**
		 * Tell who a client is, also if it has resumed a session, which no trust manager
		 * sees.
		 * @param session its session after the handshake
		 * @return the reader, or {@code null} if it has a secret
		 * @throws SSLPeerUnverifiedException if it is neither
		 */
		public @Nullable ReaderId readerOf(SSLSession session) throws SSLPeerUnverifiedException {
			X509Certificate client = (X509Certificate) session.getPeerCertificates()[0];
			for (SecretContext each : this.secret.secretsOfNode()) {
				ReaderId reader = each.readerOf(client);
				if (reader != null || each.isMember(client)) {
					return reader;
				}
			}
			throw new SSLPeerUnverifiedException("has neither the secret nor a token");
		}

	}

	/**
	 * A context that was created from files.
	 *
	 * @param times the modification times of the files
	 * @param context the context
	 */
	private record Loaded(List<Long> times, SSLContext context) {
	}

}
