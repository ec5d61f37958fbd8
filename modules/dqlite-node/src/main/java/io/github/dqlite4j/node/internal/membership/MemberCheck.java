package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that a former member still belongs to its cluster and still has its log. The
 * engine checks neither: a node without a log waits to be added to a cluster, and a
 * removed node is not notified.
 */
public final class MemberCheck {

	private static final Logger logger = LoggerFactory.getLogger(MemberCheck.class);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

	private final NodeIdentity identity;

	private final DataDirectory directory;

	private final Membership membership;

	private boolean superseded;

	public MemberCheck(NodeIdentity identity, DataDirectory directory, Membership membership) {
		this.identity = identity;
		this.directory = directory;
		this.membership = membership;
	}

	/**
	 * Check a running node.
	 * @param own the node
	 * @throws NodeStartException if it must not run
	 */
	public void run(NodeEndpoint own) throws NodeStartException {
		List<NodeInfo> logged = askOwnNode(own);
		Optional<List<NodeInfo>> current = this.membership.ask(logged);
		if (current.isPresent()) {
			Optional<NodeRole> role = this.membership.role(current.get());
			if (role.isEmpty()) {
				this.superseded = this.membership.cluster().identity() != null && current.get()
					.stream()
					.anyMatch((member) -> member.address().equals(this.identity.address()));
				throw removed(current.get());
			}
			requireLog(logged, role.get());
			this.membership.update(current.get());
			return;
		}
		if (!this.membership.others(logged).isEmpty()) {
			logger.info("The dqlite node {} in {} is running, but none of {} knows a leader yet",
					this.identity.displayId(), this.directory.path(), this.membership.others(logged));
		}
	}

	/**
	 * Return whether the check has failed because another member of the same cluster has
	 * taken the address, as after a start without the volume.
	 */
	public boolean isSuperseded() {
		return this.superseded;
	}

	private List<NodeInfo> askOwnNode(NodeEndpoint own) throws NodeStartException {
		try {
			return new NodeClient(own, ANSWER_TIMEOUT).members();
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.ENGINE_FAILED,
					"The dqlite node " + this.identity.displayId() + " in " + this.directory.path()
							+ " runs but does not answer at " + own + ": " + ex.getMessage() + ".",
					"Start it again.", ex);
		}
	}

	/**
	 * Reject an empty log. A member only becomes a voter when it has the entries.
	 */
	private void requireLog(List<NodeInfo> logged, NodeRole role) throws NodeStartException {
		if (logged.isEmpty() && role == NodeRole.VOTER) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_USABLE,
					"The log of the dqlite node " + this.identity.displayId() + " in " + this.directory.path()
							+ " is missing: the engine knows no member of its cluster.",
					"Remove this node from the cluster, and let it join again with an empty directory.");
		}
	}

	private NodeStartException removed(List<NodeInfo> members) {
		return new NodeStartException(Reason.NO_MEMBER,
				"The dqlite node " + this.identity.displayId() + " at " + this.identity.address() + " in "
						+ this.directory.path() + " was removed from its cluster. The members" + " are "
						+ members.stream().map(NodeInfo::address).toList() + ".",
				"To let it join again as a new node, empty the directory after saving any data you still need."
						+ " If these members belong to another cluster, correct the addresses to join.");
	}

}
