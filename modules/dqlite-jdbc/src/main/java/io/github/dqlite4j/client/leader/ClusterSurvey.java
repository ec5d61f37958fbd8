package io.github.dqlite4j.client.leader;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.Response;

/**
 * Finds out which cluster the configured nodes belong to, for a client that has just
 * started. The leader that answers first does not tell: it may be a former member that
 * has founded a cluster of its own. Thread-safe.
 */
final class ClusterSurvey {

	/**
	 * How long to wait for silent nodes if more than half of all agree with the leader.
	 */
	private static final Duration SHORT_WAIT = Duration.ofMillis(200);

	private static final Duration LONG_WAIT = Duration.ofSeconds(2);

	private final List<NodeAddress> configured;

	private final Map<NodeAddress, ClusterIdentity> clusters = new ConcurrentHashMap<>();

	private final Set<NodeAddress> heard = ConcurrentHashMap.newKeySet();

	private final Semaphore news = new Semaphore(0);

	ClusterSurvey(List<NodeAddress> configured) {
		this.configured = configured;
	}

	/**
	 * Record what a node has answered.
	 */
	void answered(NodeAddress node, Response.Leader answer) {
		ClusterIdentity cluster = ClusterIdentity.of(answer);
		if (cluster != null) {
			this.clusters.put(node, cluster);
		}
		asked(node);
	}

	/**
	 * Record that no answer of a node is awaited any more.
	 */
	void asked(NodeAddress node) {
		if (this.heard.add(node)) {
			this.news.release();
		}
	}

	/**
	 * Wait for the other nodes, and return the cluster that is meant. A cluster counts
	 * instead of the one that it was recovered from.
	 * @param found the cluster of the first leader that was found
	 * @param deadline the end of the search, of which half the time is left for other
	 * steps
	 * @throws NoLeaderException if the nodes belong to several clusters
	 */
	ClusterIdentity conclude(ClusterIdentity found, Deadline deadline) throws NoLeaderException, InterruptedException {
		await(found, deadline.remainingMillis() / 2);
		Map<NodeAddress, ClusterIdentity> answers = new HashMap<>(this.clusters);
		List<ClusterIdentity> current = answers.values()
			.stream()
			.distinct()
			.filter((cluster) -> answers.values().stream().noneMatch((other) -> other.succeeds(cluster)))
			.toList();
		if (current.size() == 1) {
			return current.get(0);
		}
		Map<String, String> reasons = new HashMap<>();
		answers.forEach((node, cluster) -> reasons.put(node.toString(), "belongs to the cluster " + cluster));
		throw NoLeaderException.severalClusters(reasons);
	}

	private void await(ClusterIdentity found, long mostMillis) throws InterruptedException {
		long start = System.nanoTime();
		while (!this.heard.containsAll(this.configured)) {
			long agreeing = this.configured.stream().map(this.clusters::get).filter(found::equals).count();
			Duration wait = (2 * agreeing > this.configured.size()) ? SHORT_WAIT : LONG_WAIT;
			long left = Math.min(wait.toMillis(), mostMillis)
					- TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
			if (!this.news.tryAcquire(left, TimeUnit.MILLISECONDS)) {
				return;
			}
		}
	}

}
