package io.github.dqlite4j.client;

import java.nio.file.Path;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

import io.github.dqlite4j.testing.TestCertificates;

/**
 * The certificate of a {@link ScriptedServer}.
 */
public final class ServerKeys {

	private final SSLContext context;

	private final Path certificate;

	private ServerKeys(SSLContext context, Path certificate) {
		this.context = context;
		this.certificate = certificate;
	}

	/**
	 * Create a self-signed certificate for the loopback address.
	 * @param directory the directory for its files
	 */
	public static ServerKeys make(Path directory) throws Exception {
		TestCertificates certificates = new TestCertificates(directory).issue("server", "server", "ip:127.0.0.1");
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(certificates.keys(), certificates.password());
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(keys.getKeyManagers(), null, null);
		return new ServerKeys(context, certificates.cert("server"));
	}

	SSLContext context() {
		return this.context;
	}

	/**
	 * Return the URL option that makes a client trust the certificate.
	 */
	public String clientOption() {
		return "sslRootCert=" + this.certificate;
	}

}
