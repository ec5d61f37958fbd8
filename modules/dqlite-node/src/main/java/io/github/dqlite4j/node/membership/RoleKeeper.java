package io.github.dqlite4j.node.membership;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import io.github.dqlite4j.node.membership.RolePolicy.RoleChange;
import io.github.dqlite4j.node.transport.NodeClient;
import io.github.dqlite4j.node.transport.NodeSession.RefusedException;
import io.github.dqlite4j.node.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns roles to the members of the cluster while this node is the leader. It only
 * sends changes to this node, so that decisions based on outdated information are
 * rejected.
 */
public final class RoleKeeper {

	private static final Logger logger = LoggerFactory.getLogger(RoleKeeper.class);

	private final long leader;

	private final RolePolicy policy;

	private final NodeClient commands;

	private final Transport transport;

	/**
	 * Create the role keeper.
	 * @param leader the id of this node
	 * @param policy decides on the roles
	 * @param commands the client of this node
	 * @param transport how the members are reached
	 */
	public RoleKeeper(long leader, RolePolicy policy, NodeClient commands, Transport transport) {
		this.leader = leader;
		this.policy = policy;
		this.commands = commands;
		this.transport = transport;
	}

	/**
	 * Make the next change if one is needed. If the candidate has changed in the
	 * meantime, for example because it gave up its vote, nothing is changed: the change
	 * may no longer be needed.
	 * @param members the members
	 * @return whether the roles are right, or can't be improved now
	 * @throws IOException if the node is no longer the leader, or another change is in
	 * progress
	 */
	boolean adjust(List<NodeInfo> members) throws IOException {
		Optional<RoleChange> change = this.policy.next(this.leader,
				MemberState.ask(this.leader, members, this.transport));
		if (change.isEmpty()) {
			return true;
		}
		for (NodeInfo candidate : change.get().candidates()) {
			try {
				this.commands.assign(candidate.id(), change.get().role());
				logger.info("The dqlite node at {} is now a {} (previously a {})", candidate.address(),
						change.get().role(), candidate.role());
				return false;
			}
			catch (RefusedException ex) {
				if (ex.isBusy() || !ex.isAboutCandidate()) {
					throw ex;
				}
				if (!this.commands.members().contains(candidate)) {
					return false;
				}
				logger.warn("The dqlite node at {} cannot become a {} now: {}", candidate.address(),
						change.get().role(), ex.getMessage());
			}
		}
		return true;
	}

}
