package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

import io.github.dqlite4j.client.tls.KeyMaterial;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.testing.TestCertificates;

/**
 * Certificates for nodes and their clients.
 */
public final class NodeCertificates {

	private final TestCertificates certificates;

	private NodeCertificates(TestCertificates certificates) {
		this.certificates = certificates;
	}

	/**
	 * Create the authorities {@code root} and {@code other}, and the certificate
	 * {@code node} for this machine.
	 */
	public static NodeCertificates make(Path directory) throws Exception {
		return new NodeCertificates(new TestCertificates(directory).authority("root")
			.authority("other")
			.issue("node", "root", "dns:localhost", "ip:127.0.0.1", "serverAuth", "clientAuth"));
	}

	/**
	 * Issue a certificate.
	 * @param options see {@link TestCertificates#issue}
	 */
	public void issue(String alias, String authority, String... options) throws Exception {
		this.certificates.issue(alias, authority, options);
	}

	public Path cert(String alias) {
		return this.certificates.cert(alias);
	}

	public Path key(String alias) {
		return this.certificates.key(alias);
	}

	/**
	 * Replace a file atomically by the concatenation of others.
	 */
	public void replace(Path file, Path... contents) throws IOException {
		this.certificates.replace(file, contents);
	}

	/**
	 * Return options with a certificate and a trusted authority.
	 */
	public TlsOptions options(String alias, String authority) {
		return TlsOptions.of(cert(authority), cert(alias), key(alias));
	}

	/**
	 * Return a certificate and a trusted authority in memory.
	 */
	public KeyMaterial material(String alias, String authority) throws Exception {
		KeyStore keys = this.certificates.keys();
		return new KeyMaterial((PrivateKey) keys.getKey(alias, this.certificates.password()),
				List.of((X509Certificate) keys.getCertificate(alias)),
				List.of((X509Certificate) keys.getCertificate(authority)));
	}

	/**
	 * Return the options of a JDBC URL with a certificate and a trusted authority.
	 */
	public String url(String alias, String authority) {
		return "?sslRootCert=" + cert(authority) + "&sslCert=" + cert(alias) + "&sslKey=" + key(alias);
	}

}
