package io.github.dqlite4j.client.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

import org.jspecify.annotations.Nullable;

/**
 * Certificates, a private key, or both in the PEM format. Certificates can also be in
 * DER.
 */
public final class Pem {

	private static final String NO_CERTIFICATE = "a file with certificates in PEM or DER is needed";

	private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

	/**
	 * The JDK takes every block for a certificate, also a key in the same file.
	 */
	private static final Pattern OTHER_BLOCK = Pattern
		.compile("(?s)-----BEGIN (?!CERTIFICATE-)([A-Z0-9 ]+)-----.*?-----END \\1-----");

	private final String source;

	private final String text;

	/**
	 * Create an instance from a text.
	 * @param source where the text comes from, for messages
	 * @param text the text, which may contain comments between the blocks
	 */
	public Pem(String source, String text) {
		this.source = source;
		this.text = text;
	}

	static Pem read(String option, Path file) throws TlsException {
		String source = option + "=" + file;
		try {
			return new Pem(source, Files.readString(file, StandardCharsets.ISO_8859_1));
		}
		catch (IOException ex) {
			throw new TlsException(source + " can't be read: " + ex, ex);
		}
	}

	/**
	 * Encode content as a PEM block.
	 * @param label the type of the content, such as {@code CERTIFICATE}
	 * @param content the content
	 * @return the block
	 */
	public static String block(String label, byte[] content) {
		return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
				+ label + "-----\n";
	}

	/**
	 * Return the certificates in order.
	 * @return the certificates; at least one
	 * @throws TlsException if there is none or one can't be decoded
	 */
	public List<X509Certificate> certificates() throws TlsException {
		// it skips a block that does not begin its line, as after a byte order mark
		String content = OTHER_BLOCK.matcher(this.text).replaceAll("").replace("-----BEGIN", "\n-----BEGIN");
		List<X509Certificate> certificates;
		try {
			certificates = CertificateFactory.getInstance("X.509")
				.generateCertificates(new ByteArrayInputStream(content.getBytes(StandardCharsets.ISO_8859_1)))
				.stream()
				.map(X509Certificate.class::cast)
				.toList();
		}
		catch (GeneralSecurityException ex) {
			throw unusable(ex + ": " + NO_CERTIFICATE, ex);
		}
		if (certificates.isEmpty()) {
			throw unusable(NO_CERTIFICATE, null);
		}
		return certificates;
	}

	/**
	 * Return the private key.
	 * @param algorithm the algorithm of its certificate
	 * @param password the password of an encrypted key, or {@code null}
	 * @return the key
	 * @throws TlsException if there is no PKCS#8 key or it can't be decrypted
	 */
	public PrivateKey privateKey(String algorithm, @Nullable Password password) throws TlsException {
		try {
			for (byte[] block : blocks("PRIVATE KEY")) {
				return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(block));
			}
			for (byte[] block : blocks("ENCRYPTED PRIVATE KEY")) {
				if (password == null) {
					throw unusable("the key is encrypted: set sslKeyPassword", null);
				}
				return KeyFactory.getInstance(algorithm).generatePrivate(decrypt(block, password));
			}
		}
		catch (TlsException ex) {
			throw ex;
		}
		catch (IOException | GeneralSecurityException | IllegalArgumentException ex) {
			throw unusable(ex + ": check sslKeyPassword, and that the key belongs to the certificate", ex);
		}
		throw unusable("it has no PKCS#8 PRIVATE KEY block: convert the key with 'openssl pkcs8 -topk8 -nocrypt'",
				null);
	}

	private static PKCS8EncodedKeySpec decrypt(byte[] content, Password password)
			throws IOException, GeneralSecurityException {
		EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(content);
		// for PBES2, only the parameters have the name that the JVM understands
		String algorithm = info.getAlgName().startsWith("PBEWith") ? info.getAlgName()
				: info.getAlgParameters().toString();
		Cipher cipher = Cipher.getInstance(algorithm);
		cipher.init(Cipher.DECRYPT_MODE,
				SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password.value().toCharArray())),
				info.getAlgParameters());
		return info.getKeySpec(cipher);
	}

	private List<byte[]> blocks(String label) {
		List<byte[]> blocks = new ArrayList<>();
		Matcher matcher = BLOCK.matcher(this.text);
		while (matcher.find()) {
			if (matcher.group(1).equals(label)) {
				blocks.add(Base64.getMimeDecoder().decode(matcher.group(2)));
			}
		}
		return blocks;
	}

	private TlsException unusable(String reason, @Nullable Exception cause) {
		return new TlsException(this.source + " can't be used: " + reason, cause);
	}

}
