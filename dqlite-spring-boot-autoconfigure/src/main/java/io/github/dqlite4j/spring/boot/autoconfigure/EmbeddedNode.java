package io.github.dqlite4j.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.spring.internal.node.ArchivingNode;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.spring.internal.node.NodeStatus;
import org.jspecify.annotations.Nullable;

/**
 * A handle of one user on an embedded node.
 */
final class EmbeddedNode implements NodeStatus, ArchivingNode, AutoCloseable {

	private final StartedNode started;

	private final @Nullable BundleTls tls;

	private final @Nullable ClusterSecret secret;

	private final Runnable release;

	private final AtomicBoolean closed = new AtomicBoolean();

	/**
	 * Referenced so that its knowledge lasts until the first connection.
	 */
	private @Nullable Cluster cluster;

	private volatile @Nullable String storageWarning;

	EmbeddedNode(StartedNode started, @Nullable BundleTls tls, @Nullable ClusterSecret secret, Runnable release) {
		this.started = started;
		this.tls = tls;
		this.secret = secret;
		this.release = release;
	}

	/**
	 * Return the address of the node.
	 * @return the address
	 */
	NodeAddress address() {
		return NodeAddress.parse(this.started.node().address());
	}

	/**
	 * Return the TLS settings of the node, which its clients need as well.
	 * @return the TLS, or {@code null} for plain text
	 */
	@Nullable BundleTls tls() {
		return this.tls;
	}

	@Nullable ClusterSecret secret() {
		return this.secret;
	}

	@Override
	public boolean stillAcceptsPlainText() {
		return this.secret != null && this.secret.acceptsPlainText();
	}

	/**
	 * Return the description of the node for monitoring.
	 * @return the description
	 */
	LocalNode local() {
		return new LocalNode(address(), this.started.node().dataDirectory(), this.started.node().engineVersion());
	}

	/**
	 * Keep connections in the cluster of this node: an address to join may belong to
	 * another cluster by now.
	 * @param options the options of the connections
	 */
	void keepInCluster(ConnectionOptions options) {
		this.cluster = Cluster.shared(options);
		Path directory = this.started.node().dataDirectory();
		this.cluster.expect(new ClusterFile(directory).identity(), new MembersFile(directory).read());
	}

	/**
	 * Add a database whose writes are paused during the handover.
	 * @param database the name of the database
	 */
	void holdBackWritersOf(String database) {
		this.started.node().holdBackWritersOf(database);
	}

	@Override
	public @Nullable ArchiveStatus archiveStatus() {
		return this.started.node().archiveStatus();
	}

	@Override
	public @Nullable String diskWarning() {
		String warning = this.started.node().diskWarning();
		return (warning != null) ? warning : this.storageWarning;
	}

	/**
	 * Add a risk of the file system that only the application knows of.
	 * @param warning its description, or {@code null} if there is none
	 */
	void warnOfStorage(@Nullable String warning) {
		this.storageWarning = warning;
	}

	@Override
	public String describe() {
		return this.started.status().describe();
	}

	/**
	 * Release the node. The last user stops it.
	 */
	@Override
	public void close() {
		if (this.closed.compareAndSet(false, true)) {
			this.release.run();
		}
	}

}
