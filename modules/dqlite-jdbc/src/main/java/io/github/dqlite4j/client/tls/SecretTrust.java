package io.github.dqlite4j.client.tls;

import java.net.Socket;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

import io.github.dqlite4j.client.internal.Sha256;

/**
 * Trusts public keys, whatever the issuers and dates of their certificates.
 */
final class SecretTrust extends X509ExtendedTrustManager {

	private final Predicate<X509Certificate> nodes;

	private final Predicate<X509Certificate> clients;

	private final String refusal;

	SecretTrust(Predicate<X509Certificate> nodes, Predicate<X509Certificate> clients, String refusal) {
		this.nodes = nodes;
		this.clients = clients;
		this.refusal = refusal;
	}

	static byte[] fingerprint(PublicKey key) {
		return Sha256.newDigest().digest(key.getEncoded());
	}

	static boolean hasKey(X509Certificate certificate, byte[] fingerprint) {
		return MessageDigest.isEqual(fingerprint(certificate.getPublicKey()), fingerprint);
	}

	private void check(Predicate<X509Certificate> trusted, X509Certificate[] chain) throws CertificateException {
		if (chain.length == 0 || !trusted.test(chain[0])) {
			throw new WrongKeyException(this.refusal);
		}
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
		check(this.clients, chain);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		check(this.clients, chain);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		check(this.clients, chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
		check(this.nodes, chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		check(this.nodes, chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		check(this.nodes, chain);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return new X509Certificate[0];
	}

	/**
	 * Thrown for another key. Its message continues a sentence about the other side.
	 */
	static final class WrongKeyException extends CertificateException {

		private static final long serialVersionUID = 1L;

		WrongKeyException(String message) {
			super(message);
		}

	}

}
