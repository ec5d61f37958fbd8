package io.github.dqlite4j.jdbc.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.testing.TestCertificates;
import org.jspecify.annotations.Nullable;

/**
 * Valid and invalid certificates of servers and clients.
 */
public final class Certificates {

	private final Path directory;

	private final TestCertificates issued;

	private Certificates(Path directory, TestCertificates issued) {
		this.directory = directory;
		this.issued = issued;
	}

	/**
	 * Create all certificates.
	 * @param directory the directory for their files
	 */
	public static Certificates make(Path directory) throws Exception {
		return new Certificates(directory,
				new TestCertificates(directory).authority("root", "CN=Test Root")
					.authority("namesake", "CN=Test Root")
					.authority("other", "CN=Other Root")
					.issueTo("CN=node", "server", "root", "dns:localhost", "ip:127.0.0.1")
					.issueTo("CN=node", "elsewhere", "root", "dns:elsewhere.example", "ip:192.0.2.1")
					.issueTo("CN=node", "expired", "root", "ip:127.0.0.1", "expired")
					.issueTo("CN=node", "early", "root", "ip:127.0.0.1", "early")
					.issueTo("CN=node", "strange", "other", "ip:127.0.0.1")
					.issueTo("CN=node", "forged", "namesake", "ip:127.0.0.1")
					.issueTo("CN=application", "client", "root", "clientAuth")
					.issueTo("CN=stranger", "stranger", "other", "clientAuth"));
	}

	/**
	 * Return the options for nodes on this machine and their clients.
	 */
	public TlsOptions node() {
		return TlsOptions.of(cert("root"), cert("server"), key("server"));
	}

	Path cert(String alias) {
		return this.issued.cert(alias);
	}

	Path key(String alias) {
		return this.issued.key(alias);
	}

	void replaceCert(Path file, String alias) throws IOException {
		this.issued.replace(file, cert(alias));
	}

	byte[] privateKey(String alias) throws GeneralSecurityException {
		return this.issued.keys().getKey(alias, this.issued.password()).getEncoded();
	}

	/**
	 * Write a PEM file.
	 */
	Path write(String name, String label, byte[] content) {
		try {
			return Files.writeString(this.directory.resolve(name), TestCertificates.pem(label, content));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the context of a server.
	 * @param alias its certificate
	 * @param trust validates clients, or {@code null} to trust the authority {@code root}
	 */
	SSLContext server(String alias, @Nullable TrustManager trust) throws Exception {
		char[] password = this.issued.password();
		KeyStore own = emptyStore();
		own.setKeyEntry(alias, this.issued.keys().getKey(alias, password), password,
				this.issued.keys().getCertificateChain(alias));
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(own, password);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(keys.getKeyManagers(), (trust != null) ? new TrustManager[] { trust } : trust("root"), null);
		return context;
	}

	/**
	 * Return the context of a client that trusts an authority.
	 */
	SSLContext client(String authority) throws Exception {
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(null, trust(authority), null);
		return context;
	}

	private TrustManager[] trust(String authority) throws Exception {
		KeyStore trusted = emptyStore();
		trusted.setCertificateEntry(authority, this.issued.keys().getCertificate(authority));
		TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		factory.init(trusted);
		return factory.getTrustManagers();
	}

	private static KeyStore emptyStore() throws Exception {
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		return store;
	}

}
