package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;

/**
 * Certificate authorities and the certificates that they issue. All are in one key store,
 * and each certificate and its key are also available as PEM files.
 */
public final class TestCertificates {

	private static final String PASSWORD = "of the test";

	private final Path directory;

	private final KeyStore keys;

	private final Map<String, X509Bundle> authorities = new HashMap<>();

	/**
	 * Create an object without certificates.
	 * @param directory the directory for the files
	 */
	public TestCertificates(Path directory) throws GeneralSecurityException, IOException {
		this.directory = directory;
		this.keys = empty();
	}

	/**
	 * Create an authority.
	 * @param alias its alias
	 * @return this object
	 */
	public TestCertificates authority(String alias) throws Exception {
		return authority(alias, "CN=" + alias);
	}

	/**
	 * Create an authority.
	 * @param alias its alias
	 * @param subject the subject of its certificate
	 * @return this object
	 */
	public TestCertificates authority(String alias, String subject) throws Exception {
		return issueTo(subject, alias, alias);
	}

	/**
	 * Issue a certificate.
	 * @param alias its alias and common name
	 * @param authority the alias of the authority, or the same alias for a self-signed
	 * certificate
	 * @param options the names, purposes and validity, such as {@code ip:127.0.0.1},
	 * {@code dns:localhost}, {@code serverAuth} or {@code expired}
	 * @return this object
	 */
	public TestCertificates issue(String alias, String authority, String... options) throws Exception {
		return issueTo("CN=" + alias, alias, authority, options);
	}

	/**
	 * Issue a certificate.
	 * @param subject the subject
	 * @param alias its alias
	 * @param authority the alias of the authority, or the same alias for a self-signed
	 * certificate
	 * @param options the names, purposes and validity
	 * @return this object
	 */
	public TestCertificates issueTo(String subject, String alias, String authority, String... options)
			throws Exception {
		CertificateBuilder builder = builder(options).subject(subject);
		X509Bundle issued = alias.equals(authority) ? builder.setIsCertificateAuthority(true).buildSelfSigned()
				: builder.buildIssuedBy(this.authorities.get(authority));
		if (issued.isCertificateAuthority()) {
			this.authorities.put(alias, issued);
		}
		PrivateKey key = issued.getKeyPair().getPrivate();
		this.keys.setKeyEntry(alias, key, password(), issued.getCertificatePath());
		Files.writeString(cert(alias), pem("CERTIFICATE", issued.getCertificate().getEncoded()));
		Files.writeString(key(alias), pem("PRIVATE KEY", key.getEncoded()));
		return this;
	}

	private static CertificateBuilder builder(String... options) {
		CertificateBuilder builder = new CertificateBuilder().ecp256().notAfter(day(365));
		for (String option : options) {
			String value = option.substring(option.indexOf(':') + 1);
			switch (option.split(":")[0]) {
				case "dns" -> builder.addSanDnsName(value);
				case "ip" -> builder.addSanIpAddress(value);
				case "serverAuth" -> builder.addExtendedKeyUsageServerAuth();
				case "clientAuth" -> builder.addExtendedKeyUsageClientAuth();
				case "expiring" -> builder.notAfter(day(29));
				case "last-day" -> builder.notAfter(day(1));
				case "seconds" -> builder.notAfter(Instant.now().plusSeconds(Long.parseLong(value)));
				case "expired" -> builder.notBefore(day(-10)).notAfter(day(-5));
				case "early" -> builder.notBefore(day(10)).notAfter(day(90));
				default -> throw new IllegalArgumentException(option);
			}
		}
		return builder;
	}

	private static Instant day(int fromNow) {
		return Instant.now().plus(fromNow, ChronoUnit.DAYS);
	}

	/**
	 * Return the file of a certificate.
	 */
	public Path cert(String alias) {
		return this.directory.resolve(alias + ".pem");
	}

	/**
	 * Return the file of a private key.
	 */
	public Path key(String alias) {
		return this.directory.resolve(alias + "-key.pem");
	}

	/**
	 * Atomically replace a file with the concatenated content of others.
	 */
	public void replace(Path file, Path... contents) throws IOException {
		Path complete = Files.createTempFile(this.directory, "new", ".pem");
		for (Path content : contents) {
			Files.write(complete, Files.readAllBytes(content), StandardOpenOption.APPEND);
		}
		Files.move(complete, file, StandardCopyOption.ATOMIC_MOVE);
	}

	/**
	 * Write a key store with all certificates and their keys.
	 * @return the file
	 */
	public Path store() throws GeneralSecurityException, IOException {
		return save(this.keys, "all.jks");
	}

	/**
	 * Write a key store that trusts an authority.
	 * @return the file
	 */
	public Path trustStore(String authority) throws GeneralSecurityException, IOException {
		KeyStore trusted = empty();
		trusted.setCertificateEntry(authority, this.keys.getCertificate(authority));
		return save(trusted, authority + "-trust.jks");
	}

	private static KeyStore empty() throws GeneralSecurityException, IOException {
		// encrypting a key takes ten times as long with PKCS #12
		KeyStore store = KeyStore.getInstance("JKS");
		store.load(null, null);
		return store;
	}

	private Path save(KeyStore store, String name) throws GeneralSecurityException, IOException {
		Path file = this.directory.resolve(name);
		try (OutputStream out = Files.newOutputStream(file)) {
			store.store(out, password());
		}
		return file;
	}

	/**
	 * Return the password of the key stores and of each key.
	 */
	public char[] password() {
		return PASSWORD.toCharArray();
	}

	/**
	 * Return all certificates with their keys.
	 */
	public KeyStore keys() {
		return this.keys;
	}

	/**
	 * Encode data as PEM.
	 * @param label the label in upper case
	 * @param content the DER encoding
	 * @return the text
	 */
	public static String pem(String label, byte[] content) {
		return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
				+ label + "-----\n";
	}

}
