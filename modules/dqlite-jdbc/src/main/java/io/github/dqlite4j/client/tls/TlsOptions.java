package io.github.dqlite4j.client.tls;

import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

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
 * encrypted
 * @param verifyHostName whether the certificate of a node must contain the host name used
 * to connect. If not, every holder of a trusted certificate can impersonate a node
 */
public record TlsOptions(@Nullable Supplier<SSLContext> sslContext, @Nullable Path rootCert, @Nullable Path cert,
		@Nullable Path key, @Nullable Password keyPassword, boolean verifyHostName) {

	/**
	 * Create options.
	 * @throws IllegalArgumentException if options contradict each other; the message
	 * names them and the remedy
	 */
	public TlsOptions {
		refuse((cert == null) != (key == null), "sslCert and sslKey belong together: set both of them or none");
		refuse(keyPassword != null && key == null, "sslKeyPassword is set without sslKey: add the key");
		refuse(sslContext != null && (rootCert != null || cert != null),
				"an SSLContext and certificate files are both set: remove one of them");
	}

	private static void refuse(boolean contradiction, String message) {
		if (contradiction) {
			throw new IllegalArgumentException(message);
		}
	}

	SSLContext load() throws TlsException {
		try {
			if (this.rootCert == null && this.cert == null) {
				return SSLContext.getDefault();
			}
			List<X509Certificate> authorities = (this.rootCert != null)
					? Pem.read("sslRootCert", this.rootCert).certificates() : List.of();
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
	 * Return options that use PEM files and verify host names.
	 * @param rootCert the certificates of trusted authorities
	 * @param cert the own certificate, followed by its intermediate certificates
	 * @param key the private key of that certificate in PKCS#8
	 * @return the options
	 */
	public static TlsOptions of(Path rootCert, Path cert, Path key) {
		return new TlsOptions(null, rootCert, cert, key, null, true);
	}

}
