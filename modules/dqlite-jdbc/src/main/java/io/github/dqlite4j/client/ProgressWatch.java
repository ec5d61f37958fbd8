package io.github.dqlite4j.client;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.internal.LeaderReport;
import io.github.dqlite4j.client.internal.LongWriteLog;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the default read timeout from ending a statement or commit that is only long. The
 * node says nothing until it is done, so it is asked on another connection. If it is
 * working on the request, or lets it wait for a lock, the timeout starts again. A node
 * that is frozen, cut off or unable to commit confirms nothing, and its requests time
 * out.
 * <p>
 * The same answer tells the {@link LongWriteLog} whether a statement holds the write
 * lock.
 */
final class ProgressWatch {

	private static final Logger logger = LoggerFactory.getLogger(ProgressWatch.class);

	private static final Duration PAUSE = Duration.ofSeconds(1);

	private final Cluster cluster;

	private final RepeatedQuestion<LeaderReport> report;

	private final Set<NodeConnection> asking = ConcurrentHashMap.newKeySet();

	ProgressWatch(Cluster cluster) {
		this.cluster = cluster;
		this.report = new RepeatedQuestion<>(cluster.connector(), cluster.options().connectTimeout(),
				(node, deadline) -> new LeaderReport(0,
						NodeReport.read(node.exchange(Request.status(), RowBatch.class, deadline)),
						ClusterAdministration.connections(node, deadline)));
	}

	/**
	 * Note that a request has no response yet. This does not wait for the node.
	 */
	void awaitingResponse(NodeConnection connection) {
		Deadline deadline = connection.deadline();
		if (deadline.needsRenewal() && connection.isBundledEngine() && !this.cluster.isReader()
				&& this.asking.add(connection)) {
			LeaderSearch.inBackground(() -> ask(connection, deadline));
		}
	}

	/**
	 * Tell the log of a connection for how long it has held the write lock, if its
	 * statement takes long. This does not wait for the node.
	 */
	void reportLongWrite(NodeConnection connection, long now) {
		LongWriteLog log = connection.longWrites();
		LongWriteLog.Write write = (log != null && connection.isBundledEngine()) ? log.due(now) : null;
		if (write != null) {
			LeaderSearch.inBackground(() -> write.holds(lockAge(connection)));
		}
	}

	private Duration lockAge(NodeConnection connection) {
		try {
			return askNode(connection).connections()
				.stream()
				.filter((open) -> open.holdsWriteLock() && open.mayBlockOthers() && !open.state().startsWith("waiting")
						&& open.comesFrom(connection.localAddress()))
				.map(OpenConnection::lockAge)
				.findFirst()
				.orElse(Duration.ZERO);
		}
		catch (IOException ex) {
			logger.debug("Node {} does not tell who holds the write lock: {}", connection.address(), ex.getMessage());
			return Duration.ZERO;
		}
	}

	private LeaderReport askNode(NodeConnection connection) throws IOException {
		return this.report.ask(connection.address(), Deadline.after(this.cluster.options().connectTimeout()));
	}

	private void ask(NodeConnection connection, Deadline deadline) {
		Deadline pause = Deadline.within(PAUSE);
		try {
			if (willBeAnswered(connection)) {
				deadline.renew();
			}
			else {
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause.remainingMillis()));
			}
		}
		finally {
			this.asking.remove(connection);
		}
	}

	private boolean willBeAnswered(NodeConnection connection) {
		try {
			return askNode(connection).willAnswer((open) -> open.comesFrom(connection.localAddress()));
		}
		catch (IOException ex) {
			logger.debug("Node {} does not tell what it works on: {}", connection.address(), ex.getMessage());
			return false;
		}
	}

}
