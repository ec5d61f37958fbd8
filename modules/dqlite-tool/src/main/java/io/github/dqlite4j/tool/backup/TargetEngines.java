package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the engines of a cluster can take. Other engines than the bundled one load no
 * snapshot in which {@code PRAGMA quick_check} finds anything.
 */
final class TargetEngines {

	private static final Logger logger = LoggerFactory.getLogger(TargetEngines.class);

	private final Cluster cluster;

	private final Duration timeout;

	TargetEngines(Cluster cluster, Duration timeout) {
		this.cluster = cluster;
		this.timeout = timeout;
	}

	/**
	 * Make sure that all running members can load such rows.
	 * @param objection a sentence about the rows and the state of the restore
	 * @throws CommandFailure if a member can't, or the leader can't be asked
	 */
	void requireTolerant(String objection) {
		List<NodeAddress> others;
		try {
			others = others();
		}
		catch (IOException | EngineException ex) {
			throw new CommandFailure(ExitStatus.FAILED, objection + " The cluster can't be asked whether its engines"
					+ " accept this: " + ex.getMessage() + ". Run the restore again.", ex);
		}
		if (!others.isEmpty()) {
			throw new CommandFailure(objection + " The nodes " + others + " run an engine that would not start again"
					+ " with such rows. Run them with the engine of this release, or correct the rows in a copy of the"
					+ " file.");
		}
	}

	/**
	 * Return whether a transaction is known to need no memory for its size.
	 */
	boolean hasLargeTransactions() {
		try {
			return new ClusterAdministration(this.cluster, this.timeout).leaderReport()
				.filter((leader) -> leader.status().format().current() > LogFormat.FIRST.current())
				.isPresent();
		}
		catch (IOException | EngineException ex) {
			logger.debug("The leader can't be asked for its log format", ex);
			return false;
		}
	}

	private List<NodeAddress> others() throws IOException, EngineException {
		ClusterAdministration administration = new ClusterAdministration(this.cluster, this.timeout);
		List<NodeAddress> others = new ArrayList<>();
		try (Session leader = this.cluster.openSession(Deadline.within(this.timeout))) {
			for (NodeInfo member : administration.members()) {
				NodeAddress address = NodeAddress.parse(member.address());
				if (address.equals(leader.node()) ? !leader.isBundledEngine() : isOther(administration, address)) {
					others.add(address);
				}
			}
		}
		return others;
	}

	private static boolean isOther(ClusterAdministration administration, NodeAddress member) throws EngineException {
		try {
			return administration.status(member).isEmpty();
		}
		catch (IOException ex) {
			logger.warn("The member {} can't be asked for its engine, and needs the one of this release: {}", member,
					ex.getMessage());
			return false;
		}
	}

}
