package io.github.dqlite4j.node.internal.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.Parallel;
import io.github.dqlite4j.node.internal.transport.Parallel.Answer;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a node with an empty directory founds a cluster or joins one, if
 * several nodes are configured to find each other. Only the node with the lowest address
 * can found the cluster, and only if all others answer and none belongs to a cluster. It
 * does not listen before it has decided, and a node that listens has decided to join. So
 * two nodes that know of each other never both found a cluster, whatever their lists
 * contain. A node that lost its disk cannot found a second cluster, even if the first one
 * is stopped.
 */
public final class Formation {

	private static final Logger logger = LoggerFactory.getLogger(Formation.class);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

	private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration PAUSE = Duration.ofMillis(100);

	private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

	private static final Comparator<NodeAddress> ORDER = Comparator.comparing(NodeAddress::host)
		.thenComparing(NodeAddress::port);

	private final NodeAddress self;

	private final List<NodeAddress> others;

	private final Transport transport;

	/**
	 * Create the decision.
	 * @param self the address of this node
	 * @param others the addresses of the other nodes
	 * @param transport how they are reached
	 */
	public Formation(NodeAddress self, List<NodeAddress> others, Transport transport) {
		this.self = self;
		this.others = others;
		this.transport = transport;
	}

	/**
	 * Return which node founds the cluster.
	 * @param self the address of this node
	 * @param others the addresses of the other nodes
	 * @return the lowest address
	 */
	public static NodeAddress founder(NodeAddress self, List<NodeAddress> others) {
		return others.stream().filter((other) -> ORDER.compare(other, self) < 0).min(ORDER).orElse(self);
	}

	/**
	 * /** * Decide whether this node founds the cluster. Waits for the other nodes if
	 * necessary. * @param deadline when to give up * @param timeout the configured
	 * timeout, for the message * @return {@code true} to found a cluster, {@code false}
	 * to join one * @throws NodeStartException if not all nodes answer in time
	 */
	public boolean isFounder(Deadline deadline, Duration timeout) throws NodeStartException {
		if (!founder(this.self, this.others).equals(this.self)) {
			return false;
		}
		Map<NodeAddress, String> missing = new TreeMap<>(ORDER);
		long loggedAt = System.nanoTime() - LOG_INTERVAL.toNanos();
		do {
			missing.clear();
			for (Map.Entry<NodeAddress, Answer<List<NodeInfo>>> entry : ask(this.others, this.transport).entrySet()) {
				List<NodeInfo> members = entry.getValue().value();
				if (members == null) {
					missing.put(entry.getKey(), entry.getValue().failure());
				}
				else if (!members.isEmpty()) {
					logger.info("The dqlite node at {} joins the cluster that {} belongs to", this.self,
							entry.getKey());
					return false;
				}
			}
			if (missing.isEmpty()) {
				logger.info("The dqlite node at {} founds the cluster with {}: none of them belongs to one yet",
						this.self, this.others);
				return true;
			}
			if (System.nanoTime() - loggedAt >= LOG_INTERVAL.toNanos()) {
				loggedAt = System.nanoTime();
				logger.info("The dqlite node at {} is waiting for other nodes to found the cluster with {}. No answer"
						+ " from {}", this.self, this.others, missing);
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
		while (!deadline.isOver() && !Thread.currentThread().isInterrupted());
		throw new NodeStartException(Reason.JOIN_FAILED,
				"The dqlite node at " + this.self + " has the lowest address of " + all()
						+ " and founds their cluster once all of them answer, but within " + timeout.toSeconds()
						+ " s these did not answer: " + missing + ".",
				"Start all of them at the same time. If they already have a cluster, start one of its members. To start"
						+ " a new cluster with fewer nodes, name only those in 'join', and give all of them the full"
						+ " list when you add the others.");
	}

	/**
	 * Ask nodes for the members of their clusters.
	 * @param nodes the nodes
	 * @param transport how they are reached
	 * @return the answers; an empty list from a node without a cluster
	 */
	public static Map<NodeAddress, Answer<List<NodeInfo>>> ask(List<NodeAddress> nodes, Transport transport) {
		return Parallel.ask(nodes, (node) -> new NodeClient(transport.endpointOf(node), ANSWER_TIMEOUT).members(),
				SURVEY_TIMEOUT);
	}

	private List<NodeAddress> all() {
		List<NodeAddress> all = new ArrayList<>(this.others);
		all.add(this.self);
		all.sort(ORDER);
		return all;
	}

}
