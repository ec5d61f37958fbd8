package io.github.dqlite4j.client.tls;

import java.net.Socket;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts the public key of a secret, whatever the names and dates of its certificate.
 */
final class SecretTrust extends X509ExtendedTrustManager {

	static final String REFUSAL = "does not have this secret: give both sides the same one";

	private final byte[] key;

	SecretTrust(PublicKey key) {
		this.key = key.getEncoded();
	}

	private void check(X509Certificate[] chain) throws CertificateException {
		if (chain.length == 0 || !Arrays.equals(chain[0].getPublicKey().getEncoded(), this.key)) {
			throw new CertificateException(REFUSAL);
		}
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
		check(chain);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		check(chain);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		check(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
		check(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		check(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		check(chain);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return new X509Certificate[0];
	}

}
