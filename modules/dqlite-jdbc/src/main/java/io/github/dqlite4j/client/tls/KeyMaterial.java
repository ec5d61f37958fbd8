package io.github.dqlite4j.client.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

import org.jspecify.annotations.Nullable;

/**
 * Certificates and a private key in memory.
 *
 * @param key the private key of the own certificate, or {@code null}
 * @param chain the own certificate followed by its intermediate certificates; empty if
 * there is none
 * @param authorities the trusted CA certificates; empty for those of the JVM
 */
public record KeyMaterial(@Nullable PrivateKey key, List<X509Certificate> chain, List<X509Certificate> authorities) {

	private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA",
			"EdDSA", "EdDSA");

	/**
	 * Create key material.
	 * @throws IllegalArgumentException if only one of key and certificate is present, or
	 * if they do not match
	 */
	public KeyMaterial {
		chain = List.copyOf(chain);
		authorities = List.copyOf(authorities);
		if ((key == null) != chain.isEmpty()) {
			throw new IllegalArgumentException("there is " + ((key != null) ? "a private key without its certificate"
					: "a certificate without its private key"));
		}
		if (key != null && !matches(chain.get(0).getPublicKey(), key)) {
			throw new IllegalArgumentException("the private key does not match the certificate of "
					+ chain.get(0).getSubjectX500Principal() + ": use the key that the certificate was issued for");
		}
	}

	private static boolean matches(PublicKey publicKey, PrivateKey key) {
		String algorithm = SIGNATURES.get(publicKey.getAlgorithm());
		if (algorithm == null) {
			return true;
		}
		try {
			byte[] sample = { 1, 2, 3 };
			Signature signature = Signature.getInstance(algorithm);
			signature.initSign(key);
			signature.update(sample);
			byte[] signed = signature.sign();
			// use any provider, because that of a device may not support public keys
			Signature verification = Signature.getInstance(algorithm);
			verification.initVerify(publicKey);
			verification.update(sample);
			return verification.verify(signed);
		}
		catch (GeneralSecurityException ex) {
			// the algorithms differ
			return false;
		}
	}

	SSLContext toContext() throws TlsException {
		return toContext((this.key != null) ? new KeyManager[] { new OwnKey(this) } : null);
	}

	/**
	 * Create a context that trusts the authorities and takes its keys from elsewhere.
	 */
	SSLContext toContext(KeyManager @Nullable [] keys) throws TlsException {
		try {
			SSLContext context = SSLContext.getInstance("TLS");
			context.init(keys, trustManagers(), null);
			return context;
		}
		catch (GeneralSecurityException | IOException ex) {
			throw new TlsException("The JVM can't set up TLS: " + ex.getMessage(), ex);
		}
	}

	private TrustManager @Nullable [] trustManagers() throws GeneralSecurityException, IOException {
		if (this.authorities.isEmpty()) {
			return null;
		}
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		for (X509Certificate authority : this.authorities) {
			store.setCertificateEntry(Integer.toString(store.size()), authority);
		}
		TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		factory.init(store);
		return factory.getTrustManagers();
	}

	/**
	 * Return a description of the certificates for messages, without the private key.
	 * @return a text for messages
	 */
	@Override
	public String toString() {
		return (this.chain.isEmpty() ? "no certificate"
				: "the certificate of " + this.chain.get(0).getSubjectX500Principal() + ", valid until "
						+ this.chain.get(0).getNotAfter().toInstant())
				+ ", and trust " + (this.authorities.isEmpty() ? "the authorities of the JVM"
						: this.authorities.stream().map(X509Certificate::getSubjectX500Principal).toList());
	}

}
