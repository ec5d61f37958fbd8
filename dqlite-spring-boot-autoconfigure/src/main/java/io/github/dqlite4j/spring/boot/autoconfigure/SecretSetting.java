package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.List;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.R2dbcUrl;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Finds the secret of the cluster: in its own property, or else in a password.
 */
final class SecretSetting {

	static final String PROPERTY = DqliteProperties.PREFIX + ".secret";

	private static final Logger logger = LoggerFactory.getLogger(SecretSetting.class);

	private SecretSetting() {
	}

	static @Nullable ClusterSecret read(DqliteProperties properties, Environment environment,
			@Nullable TlsOptions certificates) {
		List<String> entries = properties.getSecret();
		if (entries != null) {
			return parse(PROPERTY, String.join(",", entries), certificates);
		}
		String inUrl = R2dbcUrl.selectsCluster(environment) ? R2dbcUrl.password(environment) : "";
		if (ClusterSecret.isIn(inUrl)) {
			return parse(R2dbcUrl.PROPERTY, inUrl, certificates);
		}
		for (String property : List.of("spring.datasource.password", "spring.r2dbc.password")) {
			String password = Binder.get(environment).bind(property, String.class).orElseGet(() -> "");
			if (ClusterSecret.isIn(password)) {
				return parse(property, password, certificates);
			}
			if (!password.isEmpty()) {
				logger
					.warn("{} protects nothing in dqlite, which has no users. To close the cluster, set {} to a secret"
							+ " from 'dqlite secret'", property, PROPERTY);
			}
		}
		return null;
	}

	static @Nullable ClusterSecret readForNode(DqliteProperties properties, Environment environment,
			@Nullable TlsOptions certificates) {
		ClusterSecret secret = read(properties, environment, certificates);
		if (secret != null && secret.isToken()) {
			throw new DqliteConfigurationException("An application with a reader's token can't run a dqlite node.",
					"Set " + DqliteProperties.PREFIX
							+ ".nodes to the nodes of the cluster and remove the settings of the node, or use the secret.");
		}
		return secret;
	}

	private static ClusterSecret parse(String property, String text, @Nullable TlsOptions certificates) {
		try {
			ClusterSecret secret = ClusterSecret.parse(text);
			// finds a contradiction before a node starts
			secret.forClient(certificates);
			return secret;
		}
		catch (IllegalArgumentException ex) {
			throw new DqliteConfigurationException(property + " can't be used: " + ex.getMessage() + ".",
					"Correct the setting.", ex);
		}
	}

}
