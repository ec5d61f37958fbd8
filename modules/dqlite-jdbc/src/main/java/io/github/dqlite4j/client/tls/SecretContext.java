package io.github.dqlite4j.client.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import io.github.dqlite4j.client.internal.ReaderId;
import org.jspecify.annotations.Nullable;

/**
 * The TLS of one secret, from which the key of the members and a key for each reader are
 * derived.
 */
final class SecretContext extends KeyContext {

	private static final String MEMBER = "dqlite4j member";

	private static final String READER = "dqlite4j reader ";

	private final byte[] secret;

	private final byte[] name;

	private volatile byte @Nullable [] memberKey;

	SecretContext(String text) {
		super(text);
		this.secret = SecretText.decode(text);
		this.name = Arrays.copyOf(derive("dqlite4j name"), NAME_BYTES);
	}

	/**
	 * One block of HKDF-Expand (RFC 5869). A uniformly random secret needs no extraction.
	 */
	private byte[] derive(String purpose) {
		try {
			Mac mac = Mac.getInstance("HmacSHA256");
			mac.init(new SecretKeySpec(this.secret, "HmacSHA256"));
			mac.update(purpose.getBytes(StandardCharsets.US_ASCII));
			return mac.doFinal(new byte[] { 1 });
		}
		catch (GeneralSecurityException ex) {
			throw unsupported(ex);
		}
	}

	private byte[] fingerprint(String purpose) {
		try {
			return SecretTrust.fingerprint(SeededKey.pair(derive(purpose)).getPublic());
		}
		catch (GeneralSecurityException ex) {
			throw unsupported(ex);
		}
	}

	private byte[] memberKey() {
		byte[] key = this.memberKey;
		if (key == null) {
			key = fingerprint(MEMBER);
			this.memberKey = key;
		}
		return key;
	}

	@Override
	byte[] nameBytes() {
		return this.name;
	}

	@Override
	KeyMaterial material() throws GeneralSecurityException {
		return SeededKey.of(derive(MEMBER), "dqlite secret");
	}

	@Override
	SecretTrust trust() {
		return new SecretTrust(this::isMember, (client) -> isMember(client) || readerOf(client) != null,
				"does not have this secret: give both sides the same one");
	}

	boolean isMember(X509Certificate certificate) {
		return SecretTrust.hasKey(certificate, memberKey());
	}

	/**
	 * Return the reader that a certificate names, if it has that reader's key.
	 */
	@Nullable ReaderId readerOf(X509Certificate certificate) {
		try {
			ReaderId reader = ReaderId.parse(certificate.getSubjectX500Principal().getName().replaceFirst("^CN=", ""));
			return SecretTrust.hasKey(certificate, fingerprint(READER + reader.text())) ? reader : null;
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

	String tokenOf(ReaderId reader) {
		return ReaderToken.encode(reader, this.name, memberKey(), derive(READER + reader.text()));
	}

}
