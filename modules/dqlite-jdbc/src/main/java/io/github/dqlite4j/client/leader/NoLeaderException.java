package io.github.dqlite4j.client.leader;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Thrown when no leader was found in time. Nothing was executed.
 */
public class NoLeaderException extends IOException {

	private static final long serialVersionUID = 1L;

	private final transient Map<String, String> reasons;

	private final boolean permanent;

	/**
	 * Create the exception.
	 * @param waitedMillis the duration of the search in milliseconds
	 * @param reasons the failure of each node, by its address
	 */
	public NoLeaderException(long waitedMillis, Map<String, String> reasons) {
		this("No leader was found within " + waitedMillis + " ms. " + describe(reasons)
				+ "A cluster needs more than half of its voters running and connected: "
				+ "check that the nodes are running and not overloaded, and that their addresses are correct.", reasons,
				false);
	}

	private NoLeaderException(String message, Map<String, String> reasons, boolean permanent) {
		super(message);
		this.reasons = Map.copyOf(reasons);
		this.permanent = permanent;
	}

	/**
	 * Create the exception for a search that ended early, because all failures are
	 * permanent.
	 * @param reasons the failure of each node, by its address
	 * @return the exception
	 */
	static NoLeaderException permanent(Map<String, String> reasons) {
		return new NoLeaderException(
				"No node of the cluster can be used, and a retry would not help. " + describe(reasons).stripTrailing(),
				reasons, true);
	}

	/**
	 * Create the exception for configured nodes that belong to several clusters.
	 * @param reasons the cluster of each node, by its address
	 * @return the exception
	 */
	static NoLeaderException severalClusters(Map<String, String> reasons) {
		return new NoLeaderException("The nodes belong to different clusters, and it is unknown which one is meant. "
				+ describe(reasons) + "Name nodes of one cluster only, or stop the nodes of the other one.", reasons,
				true);
	}

	/**
	 * Return whether a setting or certificate must be changed before a retry can succeed.
	 */
	public boolean isPermanent() {
		return this.permanent;
	}

	private static String describe(Map<String, String> reasons) {
		StringBuilder text = new StringBuilder();
		new TreeMap<>(reasons).forEach((node, reason) -> text.append(node).append(": ").append(reason).append(". "));
		return text.toString();
	}

	/**
	 * Return the failure of each node.
	 * @return the reasons by address
	 */
	public Map<String, String> reasons() {
		return (this.reasons != null) ? this.reasons : Map.of();
	}

}
