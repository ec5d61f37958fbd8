package io.github.dqlite4j.client.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.Arrays;
import java.util.List;

import javax.security.auth.x500.X500Principal;

/**
 * Makes an Ed25519 key from its 32 bytes, and the self-signed certificate that carries it
 * in TLS. The JDK has no API that writes a certificate.
 */
final class SeededKey {

	private static final int INTEGER = 0x02;

	private static final int BIT_STRING = 0x03;

	private static final int UTC_TIME = 0x17;

	private static final int GENERALIZED_TIME = 0x18;

	private static final int SEQUENCE = 0x30;

	private static final byte[] ED25519 = { SEQUENCE, 5, 6, 3, 0x2b, 0x65, 0x70 };

	private SeededKey() {
	}

	static KeyMaterial of(byte[] seed, String subject) throws GeneralSecurityException {
		KeyPair pair = pair(seed);
		return new KeyMaterial(pair.getPrivate(), List.of(certificate(pair, subject)), List.of());
	}

	static KeyPair pair(byte[] seed) throws GeneralSecurityException {
		// the JDK computes a public key only while it generates a pair
		KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519", "SunEC");
		generator.initialize(NamedParameterSpec.ED25519, new SecureRandom() {

			@Override
			public void nextBytes(byte[] bytes) {
				System.arraycopy(seed, 0, bytes, 0, bytes.length);
			}

		});
		KeyPair pair = generator.generateKeyPair();
		PrivateKey key = KeyFactory.getInstance("Ed25519", "SunEC")
			.generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed));
		if (!key.equals(pair.getPrivate())) {
			throw new GeneralSecurityException("The generator of Ed25519 did not use the given bytes as the key");
		}
		return pair;
	}

	private static X509Certificate certificate(KeyPair pair, String subject) throws GeneralSecurityException {
		byte[] name = new X500Principal("CN=" + subject).getEncoded();
		byte[] always = der(SEQUENCE, der(UTC_TIME, "700101000000Z".getBytes(StandardCharsets.US_ASCII)),
				der(GENERALIZED_TIME, "99991231235959Z".getBytes(StandardCharsets.US_ASCII)));
		byte[] content = der(SEQUENCE, der(INTEGER, new byte[] { 1 }), ED25519, name, always, name,
				pair.getPublic().getEncoded());
		Signature signature = Signature.getInstance("Ed25519");
		signature.initSign(pair.getPrivate());
		signature.update(content);
		byte[] signed = der(SEQUENCE, content, ED25519, der(BIT_STRING, new byte[] { 0 }, signature.sign()));
		return (X509Certificate) CertificateFactory.getInstance("X.509")
			.generateCertificate(new ByteArrayInputStream(signed));
	}

	/**
	 * Encode a value of less than 64 KiB.
	 */
	private static byte[] der(int tag, byte[]... parts) {
		int length = Arrays.stream(parts).mapToInt((part) -> part.length).sum();
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		out.write(tag);
		if (length > 255) {
			out.write(0x82);
			out.write(length >> 8);
		}
		else if (length > 127) {
			out.write(0x81);
		}
		out.write(length);
		Arrays.stream(parts).forEach(out::writeBytes);
		return out.toByteArray();
	}

}
