package io.github.dqlite4j.spring.boot.autoconfigure;

import java.nio.file.Path;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.address.Exposure;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Chooses the secret of an embedded node. A developer's shell may have
 * {@code DQLITE_SECRET} for some cluster, and tests and a first try must start there too.
 * So the temporary database of a test and the development node ignore a secret in that
 * variable while they listen on loopback, where a node without a secret admits only its
 * own user.
 */
final class NodeSecret {

	/**
	 * The property source with which a test gets its temporary directory.
	 */
	private static final String TEST_DATABASE = "dqliteTestDatabase";

	private NodeSecret() {
	}

	/**
	 * Add the secret to the other settings of a node.
	 * @throws NodeStartException if its address can't be used
	 * @throws DqliteConfigurationException if the secret can't be used
	 */
	static EmbeddedNodeSettings addTo(EmbeddedNodeSettings settings, DqliteProperties properties,
			Environment environment) throws NodeStartException {
		BundleTls tls = settings.tls();
		ClusterSecret secret = SecretSetting.read(properties, environment, (tls != null) ? tls.options() : null,
				variable(settings, environment));
		if (secret != null && secret.isToken()) {
			throw new DqliteConfigurationException("An application with a reader's token can't run a dqlite node.",
					"Set " + DqliteProperties.PREFIX
							+ ".nodes to the nodes of the cluster and remove the settings of the node, or use the secret.");
		}
		return settings.withSecret(secret);
	}

	private static @Nullable String variable(EmbeddedNodeSettings settings, Environment environment)
			throws NodeStartException {
		String variable = environment.getProperty(SecretSetting.VARIABLE);
		if (variable == null || variable.strip().equals("plain") || !isDevelopment(settings) && !isTest(environment)) {
			return variable;
		}
		NodeOptions node = settings.node();
		return (Exposure.beyondLoopback(node.dataDirectory(), node.get(NodeKey.ADDRESS),
				node.get(NodeKey.BIND)) != null) ? variable : null;
	}

	private static boolean isTest(Environment environment) {
		return environment instanceof ConfigurableEnvironment sources
				&& sources.getPropertySources().contains(TEST_DATABASE);
	}

	private static boolean isDevelopment(EmbeddedNodeSettings settings) {
		if (settings.engine() != null) {
			return settings.engine() == NodeEngine.DEVELOPMENT;
		}
		Path directory = settings.node().dataDirectory();
		return !"Linux".equalsIgnoreCase(System.getProperty("os.name"))
				|| DataDirectory.holdsDevelopmentNode(directory);
	}

}
