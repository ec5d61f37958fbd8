package io.github.dqlite4j.client.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;

/**
 * The TLS of one secret: both sides prove that they have the key that is derived from it.
 * Equal for equal secrets, so that their connections share a cluster.
 */
final class SecretContext implements Supplier<SSLContext> {

	private final byte[] secret;

	private final String name;

	private volatile @Nullable SSLContext context;

	SecretContext(String text) {
		this.secret = SecretText.decode(text);
		this.name = HexFormat.of().formatHex(derive("dqlite4j name"), 0, 8) + ".dqlite.invalid";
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

	/**
	 * Return the public name by which a client tells a node which secret it has.
	 */
	String name() {
		return this.name;
	}

	KeyMaterial material() throws GeneralSecurityException {
		return SeededKey.of(derive("dqlite4j member"));
	}

	void configureClient(SSLSocket socket) {
		SSLParameters parameters = socket.getSSLParameters();
		parameters.setProtocols(new String[] { "TLSv1.3" });
		parameters.setServerNames(List.of(new SNIHostName(this.name)));
		socket.setSSLParameters(parameters);
	}

	@Override
	public SSLContext get() {
		SSLContext current = this.context;
		if (current == null) {
			try {
				KeyMaterial material = material();
				current = SSLContext.getInstance("TLSv1.3");
				current.init(new KeyManager[] { new OwnKey(material) },
						new TrustManager[] { new SecretTrust(material.chain().get(0).getPublicKey()) }, null);
			}
			catch (GeneralSecurityException ex) {
				throw unsupported(ex);
			}
			this.context = current;
		}
		return current;
	}

	private static IllegalStateException unsupported(GeneralSecurityException cause) {
		return new IllegalStateException("A secret needs HMAC-SHA256, Ed25519 and TLS 1.3 of the JDK: use a runtime"
				+ " with the module jdk.crypto.ec, or use certificates", cause);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof SecretContext that && MessageDigest.isEqual(that.secret, this.secret);
	}

	@Override
	public int hashCode() {
		return this.name.hashCode();
	}

}
