package io.github.dqlite4j.client.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;

/**
 * The TLS of a secret or of a reader's token. Equal for equal texts, so that their
 * connections share a cluster.
 */
abstract sealed class KeyContext implements Supplier<SSLContext> permits SecretContext, ReaderToken {

	static final int NAME_BYTES = 8;

	private final byte[] text;

	private volatile @Nullable SSLContext context;

	KeyContext(String text) {
		this.text = text.getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * Return the bytes of the {@link #name()}.
	 */
	abstract byte[] nameBytes();

	abstract KeyMaterial material() throws GeneralSecurityException;

	abstract SecretTrust trust();

	/**
	 * Return the public name by which a client tells a node which secret it means.
	 */
	final String name() {
		return HexFormat.of().formatHex(nameBytes()) + ".dqlite.invalid";
	}

	final void configureClient(SSLParameters parameters) {
		parameters.setProtocols(new String[] { "TLSv1.3" });
		parameters.setServerNames(List.of(new SNIHostName(name())));
	}

	@Override
	public final SSLContext get() {
		SSLContext current = this.context;
		if (current == null) {
			try {
				current = SSLContext.getInstance("TLSv1.3");
				current.init(new KeyManager[] { new OwnKey(material()) }, new TrustManager[] { trust() }, null);
			}
			catch (GeneralSecurityException ex) {
				throw unsupported(ex);
			}
			this.context = current;
		}
		return current;
	}

	static IllegalStateException unsupported(GeneralSecurityException cause) {
		return new IllegalStateException("A secret needs HMAC-SHA256, Ed25519 and TLS 1.3 of the JDK: allow them"
				+ " in its security settings, or use certificates", cause);
	}

	@Override
	public final boolean equals(@Nullable Object other) {
		return other instanceof KeyContext that && MessageDigest.isEqual(that.text, this.text);
	}

	@Override
	public final int hashCode() {
		return Arrays.hashCode(nameBytes());
	}

}
