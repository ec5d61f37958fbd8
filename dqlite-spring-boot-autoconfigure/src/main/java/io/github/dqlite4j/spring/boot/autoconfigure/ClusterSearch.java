package io.github.dqlite4j.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.membership.Formation;
import io.github.dqlite4j.node.internal.transport.Parallel.Answer;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.node.internal.transport.TlsTransport;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for a cluster that a new node could join. The node does not listen meanwhile, so
 * the others can't found one with it.
 *
 * @param join the addresses to ask
 * @param joinTimeout how long the node itself would try to join
 * @param tls the TLS of the node, or {@code null} for plain text
 */
record ClusterSearch(List<NodeAddress> join, Duration joinTimeout, @Nullable TlsOptions tls) {

	private static final Logger logger = LoggerFactory.getLogger(ClusterSearch.class);

	/**
	 * Enough for a member that was started at the same time.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(15);

	private static final Duration PAUSE = Duration.ofMillis(200);

	/**
	 * Return whether one of the nodes belongs to a cluster.
	 */
	boolean finds() {
		if (this.join.isEmpty()) {
			return false;
		}
		Deadline deadline = Deadline.within(Collections.min(List.of(this.joinTimeout, PATIENCE)));
		try (Transport transport = (this.tls != null && TlsTransport.isNeededFor(this.tls)) ? new TlsTransport(this.tls)
				: new PlainTransport()) {
			while (true) {
				var answers = Formation.ask(this.join, transport);
				if (answers.values().stream().anyMatch(ClusterSearch::hasMembers)) {
					return true;
				}
				if (deadline.isOver() || Thread.currentThread().isInterrupted()) {
					answers.forEach((node, answer) -> logger.warn("No cluster to join was found at {}: {}", node,
							(answer.value() != null) ? "the node belongs to none" : answer.failure()));
					return false;
				}
				LockSupport.parkNanos(PAUSE.toNanos());
			}
		}
		catch (NodeStartException ex) {
			throw new DqliteConfigurationException(ex.problem(), ex.remedy(), ex);
		}
	}

	private static boolean hasMembers(Answer<List<NodeInfo>> answer) {
		List<NodeInfo> members = answer.value();
		return members != null && !members.isEmpty();
	}

}
