package io.github.dqlite4j.client.tls;

import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * The TLS options of connections. Immutable and validated. The files are read for the
 * first connection. Error messages use the option names of the JDBC URL.
 *
 * @param sslContext supplies a context with its own certificates for each connection, or
 * {@code null} to use the files
 * @param rootCert a PEM file with the certificates of trusted authorities, or {@code
 * null} for those of the JVM
 * @param cert a PEM file with the own certificate and its intermediate certificates, or
 * {@code null}
 * @param key a PEM file with the private key of that certificate in PKCS#8, or
 * {@code null}
 * @param keyPassword the password of the private key, or {@code null} if it is not
 * encrypted or has the password of its key store
 * @param verifyHostName whether the certificate of a node must contain the host name used
 * to connect. If not, every holder of a trusted certificate can impersonate a node
 * @param trustStore a key store with the certificates of trusted authorities, instead of
 * {@code rootCert}, or {@code null}
 * @param trustStorePassword the password of the trust store, or {@code null}
 * @param keyStore a key store with the own certificate and private key, instead of
 * {@code cert} and {@code key}, or {@code null}
 * @param keyStorePassword the password of the key store, or {@code null}
 */
public record TlsOptions(@Nullable Supplier<SSLContext> sslContext, @Nullable Path rootCert, @Nullable Path cert,
		@Nullable Path key, @Nullable Password keyPassword, boolean verifyHostName, @Nullable Path trustStore,
		@Nullable Password trustStorePassword, @Nullable Path keyStore, @Nullable Password keyStorePassword) {

	/**
	 * Create options.
	 * @throws IllegalArgumentException if options contradict each other; the message
	 * names them and the remedy
	 */
	public TlsOptions {
		refuse(rootCert != null && trustStore != null,
				"sslRootCert and sslTrustStore are both set: remove one of them");
		refuse(cert != null && keyStore != null, "sslCert and sslKeyStore are both set: remove one of them");
		refuse((cert == null) != (key == null), "sslCert and sslKey belong together: set both of them or none");
		refuse(keyPassword != null && key == null && keyStore == null,
				"sslKeyPassword is set without sslKey or sslKeyStore: add the key");
		refuse(trustStorePassword != null && trustStore == null,
				"sslTrustStorePassword is set without sslTrustStore: add the store");
		refuse(keyStorePassword != null && keyStore == null,
				"sslKeyStorePassword is set without sslKeyStore: add the store");
		refuse(sslContext != null && (rootCert != null || trustStore != null || cert != null || keyStore != null),
				"an SSLContext and certificate files are both set: remove one of them");
	}

	/**
	 * Create options without key stores.
	 * @throws IllegalArgumentException if options contradict each other
	 */
	public TlsOptions(@Nullable Supplier<SSLContext> sslContext, @Nullable Path rootCert, @Nullable Path cert,
			@Nullable Path key, @Nullable Password keyPassword, boolean verifyHostName) {
		this(sslContext, rootCert, cert, key, keyPassword, verifyHostName, null, null, null, null);
	}

	private static void refuse(boolean contradiction, String message) {
		if (contradiction) {
			throw new IllegalArgumentException(message);
		}
	}

	/**
	 * Return whether the options name files with certificates.
	 * @return whether there is a PEM file or a key store
	 */
	public boolean hasFiles() {
		return !files().isEmpty();
	}

	List<Path> files() {
		return Stream.of(this.rootCert, this.trustStore, this.cert, this.key, this.keyStore)
			.filter(Objects::nonNull)
			.toList();
	}

	private List<X509Certificate> authorities() throws TlsException {
		if (this.trustStore != null) {
			return new KeyStoreFile("sslTrustStore", this.trustStore, this.trustStorePassword).authorities();
		}
		return (this.rootCert != null) ? Pem.read("sslRootCert", this.rootCert).certificates() : List.of();
	}

	/**
	 * Return the certificates that are presented or trusted. Files are read anew.
	 * @return the certificates, without those of the JVM and of a plain
	 * {@link SSLContext}
	 * @throws TlsException if a file can't be read
	 */
	public List<X509Certificate> certificates() throws TlsException {
		List<X509Certificate> all = new ArrayList<>(authorities());
		if (this.sslContext instanceof RenewableSslContext renewable) {
			KeyMaterial material = renewable.material();
			all.addAll(material.authorities());
			all.addAll(material.chain());
		}
		if (this.cert != null) {
			all.addAll(Pem.read("sslCert", this.cert).certificates());
		}
		if (this.keyStore != null) {
			all.addAll(new KeyStoreFile("sslKeyStore", this.keyStore, this.keyStorePassword).chains());
		}
		return List.copyOf(all);
	}

	SSLContext load() throws TlsException {
		try {
			if (!hasFiles()) {
				return SSLContext.getDefault();
			}
			List<X509Certificate> authorities = authorities();
			if (this.keyStore != null) {
				KeyStoreFile store = new KeyStoreFile("sslKeyStore", this.keyStore, this.keyStorePassword);
				return new KeyMaterial(null, List.of(), authorities).toContext(store.keyManagers(this.keyPassword));
			}
			if (this.cert == null || this.key == null) {
				return new KeyMaterial(null, List.of(), authorities).toContext();
			}
			List<X509Certificate> chain = Pem.read("sslCert", this.cert).certificates();
			PrivateKey privateKey = Pem.read("sslKey", this.key)
				.privateKey(chain.get(0).getPublicKey().getAlgorithm(), this.keyPassword);
			return new KeyMaterial(privateKey, chain, authorities).toContext();
		}
		catch (IllegalArgumentException ex) {
			throw new TlsException(
					"sslCert=" + this.cert + " and sslKey=" + this.key + " can't be used: " + ex.getMessage(), ex);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new TlsException("The JVM can't set up TLS: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Return options that use the certificates of a context and verify host names.
	 * @param context supplies the context for each connection
	 * @return the options
	 */
	public static TlsOptions of(Supplier<SSLContext> context) {
		return new TlsOptions(context, null, null, null, null, true);
	}

	/**
	 * Return options that use the certificates of one context and verify host names.
	 * @param context the context for all connections
	 * @return the options
	 */
	public static TlsOptions of(SSLContext context) {
		return of(new FixedContext(context));
	}

	/**
	 * Return options that use PEM files and verify host names.
	 * @param rootCert the certificates of trusted authorities
	 * @param cert the own certificate, followed by its intermediate certificates
	 * @param key the private key of that certificate in PKCS#8
	 * @return the options
	 */
	public static TlsOptions of(Path rootCert, Path cert, Path key) {
		return new TlsOptions(null, rootCert, cert, key, null, true);
	}

	/**
	 * Return a builder with the defaults.
	 * @return a new builder
	 */
	public static TlsOptionsBuilder builder() {
		return new TlsOptionsBuilder();
	}

	/**
	 * Return a builder with these options.
	 * @return a new builder
	 */
	public TlsOptionsBuilder toBuilder() {
		return new TlsOptionsBuilder(this);
	}

}
