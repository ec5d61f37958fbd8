package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;

/**
 * Three nodes with a secret in this JVM, whose leader can be stopped in order.
 */
public final class HandoverCluster implements AutoCloseable {

	private final ClusterSecret secret = ClusterSecret.generate();

	private final List<String> addresses = new ArrayList<>();

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	private final Path directory;

	/**
	 * Start the nodes in subdirectories of a directory.
	 */
	public HandoverCluster(Path directory) throws IOException {
		this.directory = directory;
		this.nodes.useSecret(this.secret.text());
		for (int i = 0; i < 3; i++) {
			this.addresses.add(FreePort.address());
			this.nodes.add(start(i));
		}
	}

	private DqliteNode start(int index) throws IOException {
		DqliteNode.Builder builder = DqliteNode.builder(this.directory.resolve("node" + index))
			.address(this.addresses.get(index))
			.diskReserve(0)
			.tls(this.secret.forNode(null));
		DqliteNode node = ((index > 0) ? builder.join(List.of(this.addresses.get(0))) : builder).start();
		node.holdBackWritersOf("app");
		return node;
	}

	/**
	 * Open a connection with long timeouts.
	 * @param option another option of the URL
	 */
	public Connection connect(String option) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + String.join(",", this.addresses)
				+ "/app?busyTimeout=4m&leaderTimeout=4m&readTimeout=5m&" + option, "", this.secret.text());
	}

	/**
	 * Stop the leader, run an action, and start the node again.
	 */
	public void restartLeader(Runnable whileDown) throws IOException {
		int index = stopLeader();
		whileDown.run();
		this.nodes.set(index, start(index));
	}

	/**
	 * Start writers, stop the leader while they wait for the write lock, and wait for
	 * their end.
	 */
	public <T> List<Future<T>> stopLeaderDuring(List<Callable<T>> writers) throws Exception {
		ExecutorService threads = Executors.newCachedThreadPool();
		Connection holder = connect("applicationName=holder");
		try {
			Sql.execute(holder, "BEGIN IMMEDIATE");
			List<Future<T>> results = writers.stream().map(threads::submit).toList();
			Awaiting.until("the writers wait for the lock", () -> results.stream().filter(Future::isDone).count()
					+ administration().connections().stream().filter(OpenConnection::waitsForLock).count() >= writers
						.size());
			stopLeader();
			threads.shutdown();
			if (!threads.awaitTermination(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS)) {
				throw new AssertionError("The writers have not ended");
			}
			return results;
		}
		finally {
			holder.abort(Runnable::run);
			threads.shutdownNow();
		}
	}

	private int stopLeader() {
		DqliteNode leader = this.nodes.leader();
		leader.close();
		return this.nodes.indexOf(leader);
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(this.addresses.stream().map(NodeAddress::parse).toList(), Awaiting.DEADLINE,
				new ClientTls(this.secret.forClient(null)));
	}

	@Override
	public void close() {
		this.nodes.close();
	}

}
