package io.github.dqlite4j.client.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

import org.jspecify.annotations.Nullable;

/**
 * Key manager with a single certificate. Those of the JDK need a key store, which can't
 * hold a key that stays on its device (PKCS#11).
 */
final class OwnKey extends X509ExtendedKeyManager {

	private static final String ALIAS = "own";

	private final KeyMaterial material;

	OwnKey(KeyMaterial material) {
		this.material = material;
	}

	@Override
	public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers,
			@Nullable Socket socket) {
		String algorithm = this.material.chain().get(0).getPublicKey().getAlgorithm();
		return Arrays.asList(keyTypes).contains(algorithm) ? ALIAS : null;
	}

	@Override
	public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
		return chooseClientAlias(new String[] { keyType }, issuers, socket);
	}

	@Override
	public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal @Nullable [] issuers,
			@Nullable SSLEngine engine) {
		return chooseClientAlias(keyTypes, issuers, null);
	}

	@Override
	public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers,
			@Nullable SSLEngine engine) {
		return chooseServerAlias(keyType, issuers, null);
	}

	@Override
	public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
		return new String[] { ALIAS };
	}

	@Override
	public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
		return new String[] { ALIAS };
	}

	@Override
	public X509Certificate[] getCertificateChain(String alias) {
		return this.material.chain().toArray(X509Certificate[]::new);
	}

	@Override
	public @Nullable PrivateKey getPrivateKey(String alias) {
		return this.material.key();
	}

}
