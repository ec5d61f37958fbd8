package io.github.dqlite4j.client.tls;

import java.nio.file.Path;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * Builds {@link TlsOptions}.
 */
public final class TlsOptionsBuilder {

	private boolean disabled;

	private @Nullable Supplier<SSLContext> sslContext;

	private @Nullable Path rootCert;

	private @Nullable Path trustStore;

	private @Nullable Password trustStorePassword;

	private @Nullable Path cert;

	private @Nullable Path key;

	private @Nullable Path keyStore;

	private @Nullable Password keyStorePassword;

	private @Nullable Password keyPassword;

	private boolean verifyHostName = true;

	TlsOptionsBuilder() {
	}

	TlsOptionsBuilder(TlsOptions options) {
		this.sslContext = options.sslContext();
		this.rootCert = options.rootCert();
		this.trustStore = options.trustStore();
		this.trustStorePassword = options.trustStorePassword();
		this.cert = options.cert();
		this.key = options.key();
		this.keyStore = options.keyStore();
		this.keyStorePassword = options.keyStorePassword();
		this.keyPassword = options.keyPassword();
		this.verifyHostName = options.verifyHostName();
	}

	/**
	 * Set whether connections are encrypted. Default true; with false any other option is
	 * a contradiction.
	 * @param enabled whether they are
	 * @return this
	 */
	public TlsOptionsBuilder enabled(boolean enabled) {
		this.disabled = !enabled;
		return this;
	}

	/**
	 * Use the certificates of one context instead of files.
	 * @param sslContext the context for all connections
	 * @return this
	 */
	public TlsOptionsBuilder sslContext(SSLContext sslContext) {
		return sslContext(new FixedContext(sslContext));
	}

	/**
	 * Use the certificates of a context that may change, instead of files.
	 * @param sslContext supplies the context for each connection
	 * @return this
	 */
	public TlsOptionsBuilder sslContext(Supplier<SSLContext> sslContext) {
		this.sslContext = sslContext;
		return this;
	}

	/**
	 * Set the file of trusted authorities.
	 * @param rootCert a PEM file with one or more certificates
	 * @return this
	 */
	public TlsOptionsBuilder rootCert(Path rootCert) {
		this.rootCert = rootCert;
		return this;
	}

	/**
	 * Set the key store of trusted authorities.
	 * @param trustStore a file in any format that the JVM detects, such as PKCS#12 or JKS
	 * @return this
	 */
	public TlsOptionsBuilder trustStore(Path trustStore) {
		this.trustStore = trustStore;
		return this;
	}

	/**
	 * Set the password of the trust store.
	 * @param password the password
	 * @return this
	 */
	public TlsOptionsBuilder trustStorePassword(Password password) {
		this.trustStorePassword = password;
		return this;
	}

	/**
	 * Set the own certificate.
	 * @param cert a PEM file with the certificate and its intermediate certificates
	 * @return this
	 */
	public TlsOptionsBuilder cert(Path cert) {
		this.cert = cert;
		return this;
	}

	/**
	 * Set the private key of the own certificate.
	 * @param key a PEM file with the key in PKCS#8
	 * @return this
	 */
	public TlsOptionsBuilder key(Path key) {
		this.key = key;
		return this;
	}

	/**
	 * Set the key store with the own certificate and private key.
	 * @param keyStore a file in any format that the JVM detects, such as PKCS#12 or JKS
	 * @return this
	 */
	public TlsOptionsBuilder keyStore(Path keyStore) {
		this.keyStore = keyStore;
		return this;
	}

	/**
	 * Set the password of the key store.
	 * @param password the password
	 * @return this
	 */
	public TlsOptionsBuilder keyStorePassword(Password password) {
		this.keyStorePassword = password;
		return this;
	}

	/**
	 * Set the password of the private key, in a PEM file or in a key store.
	 * @param password the password
	 * @return this
	 */
	public TlsOptionsBuilder keyPassword(Password password) {
		this.keyPassword = password;
		return this;
	}

	/**
	 * Set whether the certificate of a node must contain the host name used to connect.
	 * Default true. If not, every holder of a trusted certificate can impersonate a node.
	 * @param verifyHostName whether it must
	 * @return this
	 */
	public TlsOptionsBuilder verifyHostName(boolean verifyHostName) {
		this.verifyHostName = verifyHostName;
		return this;
	}

	/**
	 * Build the options.
	 * @return the options, or {@code null} if connections are not to be encrypted
	 * @throws IllegalArgumentException if the options contradict each other; the message
	 * names them and the remedy
	 */
	public @Nullable TlsOptions build() {
		TlsOptions options = new TlsOptions(this.sslContext, this.rootCert, this.cert, this.key, this.keyPassword,
				this.verifyHostName, this.trustStore, this.trustStorePassword, this.keyStore, this.keyStorePassword);
		if (!this.disabled) {
			return options;
		}
		if (!options.equals(new TlsOptionsBuilder().build())) {
			throw new IllegalArgumentException("ssl=false is set together with other ssl options: remove it or them");
		}
		return null;
	}

}
