package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.failure.NodeStartException;
import org.jspecify.annotations.Nullable;

/**
 * A node and the number of its users. The first user starts it. It can't be used again
 * after the last user has left or the start has failed.
 */
final class SharedNode {

	private final EmbeddedNodeSettings settings;

	private final Consumer<SharedNode> onStop;

	private final ReentrantLock lock = new ReentrantLock();

	private @Nullable StartedNode started;

	private int users;

	private boolean stopped;

	SharedNode(EmbeddedNodeSettings settings, Consumer<SharedNode> onStop) {
		this.settings = settings;
		this.onStop = onStop;
	}

	/**
	 * Use the node. The first user starts it, and others wait until it has started.
	 * @param requested the expected settings
	 * @return a handle on the node, or {@code null} if the node has stopped
	 * @throws NodeStartException if it can't be started
	 */
	@Nullable EmbeddedNode acquire(EmbeddedNodeSettings requested) throws NodeStartException {
		this.lock.lock();
		try {
			if (this.stopped) {
				return null;
			}
			if (!requested.equals(this.settings)) {
				throw otherSettings(requested);
			}
			StartedNode node = (this.started != null) ? this.started : start();
			this.users++;
			BundleTls tls = this.settings.tls();
			if (tls != null && requested.tls() != null) {
				requested.tls().knownBy(NodeAddress.parse(node.node().address()).host());
				requested.tls().alsoRenew(tls);
			}
			ClusterSecret secret = this.settings.secret();
			// plain alone is nothing that a client needs, and no unfinished change to a
			// secret
			return new EmbeddedNode(node, tls, (secret != null && !secret.isPlain()) ? secret : null, this::release);
		}
		finally {
			this.lock.unlock();
		}
	}

	private StartedNode start() throws NodeStartException {
		boolean done = false;
		try {
			StartedNode node = this.settings.start();
			this.started = node;
			done = true;
			return node;
		}
		finally {
			if (!done) {
				stop();
			}
		}
	}

	private void release() {
		this.lock.lock();
		try {
			this.users--;
			if (this.users == 0) {
				stop();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private void stop() {
		this.stopped = true;
		try {
			if (this.started != null) {
				this.started.stop();
			}
		}
		finally {
			this.onStop.accept(this);
		}
	}

	private DqliteConfigurationException otherSettings(EmbeddedNodeSettings requested) {
		return new DqliteConfigurationException(
				"Two application contexts of this process use the dqlite data directory "
						+ this.settings.node().dataDirectory() + ", but with different settings: "
						+ this.settings.describe() + " and " + requested.describe() + ".",
				"Use the same settings under " + DatabaseSelection.NODE + " in both, so that they share a node, or give"
						+ " each context its own " + DatabaseSelection.NODE + ".data-dir.");
	}

}
