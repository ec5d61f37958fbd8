package io.github.dqlite4j.node.internal.statistics;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While its node leads, updates the statistics of the databases that clients have open.
 * Failures are only logged for debugging: the next round tries again, and others report a
 * lost leader or a full disk.
 */
public final class StatisticsKeeper implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(StatisticsKeeper.class);

	private static final Duration PAUSE = Duration.ofSeconds(5);

	/**
	 * Enough to read an index of a large table.
	 */
	private static final Duration STATEMENT_TIMEOUT = Duration.ofHours(1);

	private final long id;

	private final NodeEndpoint own;

	private final Map<String, DatabaseStatistics> databases = new HashMap<>();

	private final BackgroundTask task = new BackgroundTask("dqlite-statistics");

	private final CountDownLatch closed = new CountDownLatch(1);

	private volatile @Nullable NodeSession session;

	private boolean leads;

	/**
	 * Create the keeper of a running node.
	 * @param id the ID of the node
	 * @param own where its engine listens
	 */
	public StatisticsKeeper(long id, NodeEndpoint own) {
		this.id = id;
		this.own = own;
	}

	/**
	 * Start the thread.
	 */
	public void start() {
		this.task.thread(this::run).start();
	}

	private void run() {
		try {
			while (!this.closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
				round();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void round() {
		long logIndex;
		List<OpenConnection> clients;
		try (NodeSession node = connect()) {
			boolean led = this.leads;
			this.leads = node.ask(Request.leader(), Response.Leader.class).id() == this.id;
			// a new leader first lets transactions be replayed with their old plans
			if (!led || !this.leads) {
				return;
			}
			logIndex = NodeReport.read(node.ask(Request.status(), RowBatch.class)).applied();
			clients = node.clients();
		}
		catch (IOException ex) {
			logger.debug("The dqlite node at {} has not listed its clients: {}", this.own, ex.getMessage());
			return;
		}
		clients.stream()
			.map(OpenConnection::database)
			.filter((name) -> !name.startsWith(".") || name.startsWith(".branch-"))
			.distinct()
			.forEach((name) -> update(name, logIndex));
	}

	private void update(String name, long logIndex) {
		try {
			DatabaseStatistics database = this.databases.computeIfAbsent(name,
					(key) -> new DatabaseStatistics(new DatabaseName(key), System::nanoTime));
			if (database.isDue(logIndex)) {
				try (NodeSession node = connect()) {
					database.update(node, logIndex);
				}
			}
		}
		catch (IOException | IllegalArgumentException ex) {
			logger.debug("The statistics of the database {} were not updated: {}", name, ex.getMessage());
		}
	}

	private NodeSession connect() throws IOException {
		NodeSession opened = new NodeSession(this.own, STATEMENT_TIMEOUT);
		this.session = opened;
		if (this.closed.getCount() == 0) {
			opened.close();
			throw new IOException("the node has stopped");
		}
		return opened;
	}

	/**
	 * End the thread and its statement, without waiting for them.
	 */
	@Override
	public void close() {
		this.task.close();
		this.closed.countDown();
		NodeSession open = this.session;
		if (open != null) {
			open.close();
		}
	}

}
