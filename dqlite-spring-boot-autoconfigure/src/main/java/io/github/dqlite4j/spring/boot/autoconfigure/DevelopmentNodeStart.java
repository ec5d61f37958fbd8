package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.List;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.ClassUtils;

/**
 * Starts the development node, which replaces a node with the dqlite engine: because it
 * is configured, or because the engine can't be loaded on this machine.
 */
final class DevelopmentNodeStart {

	private static final Logger logger = LoggerFactory.getLogger(DevelopmentNodeStart.class);

	private static final String MODULE = "io.github.dqlite4j:dqlite-development-node";

	private static final boolean PRESENT = ClassUtils.isPresent("io.github.dqlite4j.development.DevelopmentNode",
			DevelopmentNodeStart.class.getClassLoader());

	private final EmbeddedNodeSettings settings;

	DevelopmentNodeStart(EmbeddedNodeSettings settings) {
		this.settings = settings;
	}

	/**
	 * Start the development node because it is configured.
	 * @return the running node
	 * @throws NodeStartException if it can't be started
	 * @throws DqliteConfigurationException if another setting requires the dqlite engine
	 */
	StartedNode chosen() throws NodeStartException {
		String problem = DatabaseSelection.NODE_ENGINE + " is development, but ";
		if (!PRESENT) {
			throw new DqliteConfigurationException(problem + "the development node is not on the class path.",
					"Add the dependency " + MODULE + ".");
		}
		if (needsEngine()) {
			throw new DqliteConfigurationException(problem + asksForMore(),
					"Remove that setting, or set the engine to dqlite.");
		}
		return start();
	}

	/**
	 * Return whether the development node can replace the dqlite engine.
	 * @param failure why the node did not start
	 * @return {@code true} if no engine is configured and the dqlite engine can't be
	 * loaded on this machine, or the data is a development node's from a time when it
	 * could not
	 */
	boolean isFor(NodeStartException failure) {
		boolean hasItsData = PRESENT && !needsEngine()
				&& DataDirectory.holdsDevelopmentNode(this.settings.node().dataDirectory());
		return this.settings.engine() == null && (hasItsData || failure.reason() == Reason.UNSUPPORTED_PLATFORM
				|| failure.reason() == Reason.ENGINE_NOT_AVAILABLE && setting(NodeKey.LIBRARY) == null);
	}

	/**
	 * Start the development node because the dqlite engine can't be loaded.
	 * @param failure why it can't be loaded
	 * @return the running node
	 * @throws NodeStartException if the development node can't be started either
	 */
	StartedNode insteadOfEngine(NodeStartException failure) throws NodeStartException {
		if (!PRESENT) {
			throw neither(failure, "", "add the optional dependency " + MODULE + ".");
		}
		if (needsEngine()) {
			throw neither(failure, " The development node can't replace it: " + asksForMore(), "remove that setting.");
		}
		try {
			StartedNode node = start();
			logger
				.warn("The application uses a development node instead of the dqlite engine. It does not replicate data"
						+ " and is not for production. {}", failure.problem());
			return node;
		}
		catch (NodeStartException ex) {
			throw neither(failure, " The development node can't replace it: " + ex.problem(), ex.remedy());
		}
	}

	private static NodeStartException neither(NodeStartException failure, String problem, String remedy) {
		return new NodeStartException(failure.reason(), failure.problem() + problem,
				"To develop and test on this machine: " + remedy + " For production: " + failure.remedy(), failure);
	}

	private boolean needsEngine() {
		return setting(NodeKey.JOIN) != null || this.settings.tls() != null || needsTlsForSecret()
				|| setting(NodeKey.ARCHIVE) != null || setting(NodeKey.RESTORE) != null;
	}

	private boolean needsTlsForSecret() {
		return this.settings.secret() != null && !isOpenToEverybody();
	}

	private boolean isOpenToEverybody() {
		ClusterSecret secret = this.settings.secret();
		return secret != null && secret.isPlain();
	}

	private String asksForMore() {
		for (NodeKey key : List.of(NodeKey.ARCHIVE, NodeKey.RESTORE)) {
			if (setting(key) != null) {
				return DatabaseSelection.NODE + "." + key.key() + " is set, and a development node can't " + key.key()
						+ ".";
			}
		}
		if (needsTlsForSecret()) {
			return "a secret is set (" + SecretSetting.PROPERTY
					+ " or DQLITE_SECRET), and a development node does not support TLS.";
		}
		return (this.settings.tls() != null)
				? DatabaseSelection.NODE_SSL_BUNDLE + " is set, and a development node does not support TLS."
				: DatabaseSelection.NODE_JOIN + " is " + setting(NodeKey.JOIN)
						+ ", and a development node can't join a cluster.";
	}

	private @Nullable String setting(NodeKey key) {
		String value = this.settings.node().get(key);
		return value.isEmpty() ? null : value;
	}

	private StartedNode start() throws NodeStartException {
		return new StartedNode(
				DevelopmentNode.start(this.settings.node().dataDirectory(), setting(NodeKey.ADDRESS),
						setting(NodeKey.BIND), isOpenToEverybody()),
				() -> "in this process, a development node without replication");
	}

}
