package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Three nodes with a secret and an archive, whose leader a test kills at an exact moment.
 * The application connects through {@link #relays()}, which can withhold the answer to a
 * commit.
 */
public final class FailoverCluster implements AutoCloseable {

	private final ClusterProcesses nodes = new ClusterProcesses();

	private final List<Relay<Answers>> relays = new ArrayList<>();

	private final String secret;

	private final String archive;

	private volatile @Nullable Trigger trigger;

	/**
	 * Start the nodes.
	 * @param directory for their data and the archive
	 * @param secret the secret of the cluster
	 */
	public FailoverCluster(Path directory, String secret) throws IOException {
		this.secret = secret;
		this.archive = "file:" + Files.createDirectory(directory.resolve("archive"));
		this.nodes.useSecret(secret);
		this.nodes.startThreeTogether(NodeProcess.Program.NODE.wrappedBy(List.of("env", "DQLITE_SECRET=" + secret)),
				directory, "--archive", this.archive, "--network-latency", "100ms", "--disk-reserve", "0");
		for (NodeProcess node : this.nodes) {
			this.relays.add(Relay.to(node.address(), () -> new Answers(node)));
		}
	}

	/**
	 * Return the addresses for the application, separated by commas. It must allow no
	 * others.
	 */
	public String relays() {
		return this.relays.stream().map(Relay::address).collect(Collectors.joining(","));
	}

	/**
	 * Return the nodes' own addresses, separated by commas.
	 */
	public String nodes() {
		return this.nodes.addressList();
	}

	/**
	 * Return the URL of the archive.
	 */
	public String archive() {
		return this.archive;
	}

	/**
	 * Connect as another instance would, which shares nothing with the application.
	 * @param database the name, which may be followed by a slash and a branch
	 */
	public Connection connect(String database) throws SQLException {
		return DriverManager.getConnection(
				"jdbc:dqlite://" + nodes() + "/" + database + "?leaderTimeout=4m&busyTimeout=4m", null, this.secret);
	}

	/**
	 * Bring all nodes back, and wait until all vote.
	 */
	public void heal() {
		this.trigger = null;
		this.nodes.heal();
	}

	/**
	 * Return whether a node was killed since {@link #heal()}.
	 */
	public boolean hasLostANode() {
		return !this.nodes.stream().allMatch(NodeProcess::isAlive);
	}

	private NodeProcess leader() {
		this.nodes.awaitVoters();
		return this.nodes.leader();
	}

	/**
	 * Kill the leader, and return before the next one is elected.
	 */
	public void killLeader() {
		leader().kill();
	}

	/**
	 * Freeze the leader, whose connections stay open as when its machine fails.
	 */
	public void freezeLeader() {
		leader().pause();
	}

	/**
	 * Kill the leader, and let another thread be the first to use the next one.
	 */
	public void killLeaderAndRun(Connection other, String... statements) {
		killLeader();
		FutureTask<Boolean> task = new FutureTask<>(() -> {
			Sql.execute(other, statements);
			return true;
		});
		new Thread(task).start();
		try {
			task.get();
		}
		catch (InterruptedException | ExecutionException ex) {
			throw new IllegalStateException("The other thread has failed", ex);
		}
	}

	/**
	 * Kill the leader when it has applied a commit, before the application has the
	 * answer.
	 * @param applied tells whether the commit is visible; called before each answer of
	 * the leader
	 */
	public void killLeaderOnce(Callable<Boolean> applied) {
		this.trigger = new Trigger(leader(), applied, new ReentrantLock());
	}

	@Override
	public void close() throws IOException {
		this.nodes.forEach(NodeProcess::kill);
		this.nodes.close();
		for (Relay<Answers> relay : this.relays) {
			relay.close();
		}
	}

	private record Trigger(NodeProcess leader, Callable<Boolean> condition, ReentrantLock lock) {

		boolean kills(NodeProcess node) {
			if (node != this.leader) {
				return false;
			}
			this.lock.lock();
			try {
				if (node.isAlive() && Awaiting.holdsWithin(Duration.ZERO, this.condition)) {
					node.kill();
				}
				return !node.isAlive();
			}
			finally {
				this.lock.unlock();
			}
		}

	}

	private final class Answers implements Relay.Link {

		private final NodeProcess process;

		Answers(NodeProcess process) {
			this.process = process;
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			byte[] buffer = new byte[16 * 1024];
			for (int count = node.read(buffer); count >= 0; count = node.read(buffer)) {
				Trigger armed = FailoverCluster.this.trigger;
				if (armed != null && armed.kills(this.process)) {
					return;
				}
				client.write(buffer, 0, count);
			}
		}

	}

}
