package io.github.dqlite4j.jdbc;

import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.tls.ClusterSecret;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The password of JDBC: the secret of a cluster, or a text without effect.
 */
final class Passwords {

	private static final Logger logger = LoggerFactory.getLogger(Passwords.class);

	private static final AtomicBoolean warned = new AtomicBoolean();

	private Passwords() {
	}

	static ConnectionOptions apply(ConnectionOptions options, @Nullable String password) {
		if (password == null || password.isEmpty() || password.equals("plain")) {
			return options;
		}
		if (ClusterSecret.isIn(password)) {
			try {
				return options.withSecret(ClusterSecret.parse(password));
			}
			catch (IllegalArgumentException ex) {
				throw new IllegalArgumentException("The password can't be used: " + ex.getMessage(), ex);
			}
		}
		if (!warned.getAndSet(true)) {
			logger.warn(
					"The password for {} protects nothing, because dqlite has no users. To protect a cluster, give its"
							+ " nodes a secret from 'dqlite secret', and use that as the password",
					options.nodes());
		}
		return options;
	}

}
