package io.github.dqlite4j.client.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

import org.jspecify.annotations.Nullable;

/**
 * A key store in a format that the JVM detects, such as PKCS#12 or JKS.
 *
 * @param option the URL key that names the file, for messages
 * @param file the file
 * @param password the password of the store, or {@code null}
 */
record KeyStoreFile(String option, Path file, @Nullable Password password) {

	/**
	 * Read the certificates to trust.
	 * @return at least one certificate
	 */
	List<X509Certificate> authorities() throws TlsException {
		KeyStore store = read();
		List<X509Certificate> authorities = new ArrayList<>();
		try {
			for (String alias : Collections.list(store.aliases())) {
				if (store.getCertificate(alias) instanceof X509Certificate certificate) {
					authorities.add(certificate);
				}
			}
		}
		catch (KeyStoreException ex) {
			throw unusable(ex.toString(), ex);
		}
		if (authorities.isEmpty()) {
			throw lacks("certificate");
		}
		return authorities;
	}

	/**
	 * Read the certificates of the private keys, with their intermediate certificates.
	 */
	List<X509Certificate> chains() throws TlsException {
		KeyStore store = read();
		List<X509Certificate> certificates = new ArrayList<>();
		try {
			for (String alias : Collections.list(store.aliases())) {
				Certificate[] chain = store.getCertificateChain(alias);
				for (Certificate link : (chain != null) ? chain : new Certificate[0]) {
					if (link instanceof X509Certificate certificate) {
						certificates.add(certificate);
					}
				}
			}
		}
		catch (KeyStoreException ex) {
			throw unusable(ex.toString(), ex);
		}
		return certificates;
	}

	/**
	 * Read the private keys with their certificates. If there are several, the managers
	 * choose one that the other side accepts.
	 * @param keyPassword the password of the keys, or {@code null} for that of the store
	 */
	KeyManager[] keyManagers(@Nullable Password keyPassword) throws TlsException {
		KeyStore store = read();
		Password used = (keyPassword != null) ? keyPassword : this.password;
		try {
			if (!hasKey(store)) {
				throw lacks("private key with a certificate");
			}
			KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
			factory.init(store, (used != null) ? used.value().toCharArray() : new char[0]);
			return factory.getKeyManagers();
		}
		catch (UnrecoverableKeyException ex) {
			throw unusable("a private key can't be decrypted: check sslKeyPassword", ex);
		}
		catch (GeneralSecurityException ex) {
			throw unusable(ex.toString(), ex);
		}
	}

	private static boolean hasKey(KeyStore store) throws KeyStoreException {
		for (String alias : Collections.list(store.aliases())) {
			if (store.isKeyEntry(alias) && store.getCertificate(alias) != null) {
				return true;
			}
		}
		return false;
	}

	private KeyStore read() throws TlsException {
		if (!Files.isRegularFile(this.file) || !Files.isReadable(this.file)) {
			throw new TlsException(
					this.option + "=" + this.file + " can't be read: check the path and the permissions of the file",
					null);
		}
		try {
			return KeyStore.getInstance(this.file.toFile(),
					(this.password != null) ? this.password.value().toCharArray() : null);
		}
		catch (KeyStoreException ex) {
			throw unusable("it is not a key store such as PKCS#12 or JKS: "
					+ "for PEM files use sslRootCert, sslCert and sslKey", ex);
		}
		catch (IOException | GeneralSecurityException ex) {
			throw unusable((ex.getCause() instanceof UnrecoverableKeyException)
					? "the password is wrong: check " + this.option + "Password" : ex.toString(), ex);
		}
	}

	/**
	 * Without its password, a PKCS#12 store seems to have no certificates.
	 */
	private TlsException lacks(String content) {
		return unusable("it has no " + content + ((this.password != null) ? ": import one"
				: " that can be read without a password: set " + this.option + "Password"), null);
	}

	private TlsException unusable(String reason, @Nullable Exception cause) {
		return new TlsException(this.option + "=" + this.file + " can't be used: " + reason, cause);
	}

}
