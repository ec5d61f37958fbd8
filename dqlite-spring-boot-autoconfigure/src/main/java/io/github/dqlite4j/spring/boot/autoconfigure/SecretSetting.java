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
 * Finds the secret of the cluster: in its own property, or else in a password, or else in
 * {@code DQLITE_SECRET}. The variable comes last, because a shell may have it for the
 * tool while the application names a reader's token or another cluster's secret.
 */
final class SecretSetting {

	static final String PROPERTY = DqliteProperties.PREFIX + ".secret";

	static final String VARIABLE = "DQLITE_SECRET";

	private static final List<String> PASSWORDS = List.of("spring.datasource.password", "spring.r2dbc.password");

	private static final Logger logger = LoggerFactory.getLogger(SecretSetting.class);

	private SecretSetting() {
	}

	static @Nullable ClusterSecret read(DqliteProperties properties, Environment environment,
			@Nullable TlsOptions certificates) {
		return read(properties, environment, certificates, environment.getProperty(VARIABLE));
	}

	/**
	 * Find the secret.
	 * @param variable the value of the variable, or {@code null} if it is not set or does
	 * not apply
	 */
	static @Nullable ClusterSecret read(DqliteProperties properties, Environment environment,
			@Nullable TlsOptions certificates, @Nullable String variable) {
		List<String> entries = properties.getSecret();
		if (entries != null) {
			return parse(PROPERTY, String.join(",", entries), certificates);
		}
		String inUrl = R2dbcUrl.selectsCluster(environment) ? R2dbcUrl.password(environment) : "";
		if (ClusterSecret.isIn(inUrl)) {
			return parse(R2dbcUrl.PROPERTY, inUrl, certificates);
		}
		for (String property : PASSWORDS) {
			String password = password(environment, property);
			if (ClusterSecret.isIn(password)) {
				return parse(property, password, certificates);
			}
		}
		if (variable != null) {
			return parse(VARIABLE, variable, certificates);
		}
		for (String property : PASSWORDS) {
			if (!password(environment, property).isEmpty()) {
				logger.warn("{} protects nothing in dqlite, which has no users. For a secret from 'dqlite secret',"
						+ " set {} or {}", property, VARIABLE, PROPERTY);
			}
		}
		return null;
	}

	private static String password(Environment environment, String property) {
		return Binder.get(environment).bind(property, String.class).orElseGet(() -> "");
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
