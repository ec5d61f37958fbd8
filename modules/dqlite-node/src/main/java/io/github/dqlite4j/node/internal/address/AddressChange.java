package io.github.dqlite4j.node.internal.address;

import java.io.IOException;
import java.util.List;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.node.internal.repair.DirectoryRepair;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the address of a node that is the only member of its cluster. The engine keeps
 * addresses in the Raft log, where no request can change them. While the node is stopped,
 * the list of members in its log can be overwritten, which is only safe if there are no
 * other members.
 */
public final class AddressChange {

	private static final Logger logger = LoggerFactory.getLogger(AddressChange.class);

	private final Engine engine;

	private final DataDirectory directory;

	/**
	 * Prepare a change in a locked directory.
	 */
	public AddressChange(Engine engine, DataDirectory directory) {
		this.engine = engine;
		this.directory = directory;
	}

	/**
	 * Change the address. Can be repeated if it was interrupted.
	 * @param stored the identity in the directory
	 * @param moved the new address, which must be free
	 * @param automatic whether the new address was chosen by this library
	 * @return the changed identity
	 * @throws NodeStartException if the cluster has other members, or the engine reports
	 * an error
	 */
	public NodeIdentity apply(NodeIdentity stored, AdvertisedAddress moved, boolean automatic)
			throws NodeStartException {
		String address = moved.toString();
		List<NodeInfo> members = members();
		if (members.isEmpty() && stored.state() == State.MEMBER) {
			// a spare receives no log
			throw knownToOthers(stored, address, this.directory.membersFile().read());
		}
		if (members.stream().anyMatch((member) -> member.id() != stored.id())) {
			throw knownToOthers(stored, address, members);
		}
		if (members.isEmpty()) {
			// it has not joined a cluster, so its address is in no log
			NodeIdentity changed = new NodeIdentity(stored.id(), address, automatic, stored.state());
			this.directory.writeIdentity(changed);
			return changed;
		}
		NodeIdentity moving = new NodeIdentity(stored.id(), address, automatic, State.MOVING);
		this.directory.writeIdentity(moving);
		DirectoryRepair.overwriteMembers(this.engine, this.directory.path(), moving);
		rememberAsOnlyMember(moving);
		NodeIdentity changed = moving.in(State.MEMBER);
		this.directory.writeIdentity(changed);
		logger.info("Moved the dqlite node in {} from {} to {}: it is the only member of its cluster",
				this.directory.path(), stored.address(), address);
		return changed;
	}

	private NodeStartException knownToOthers(NodeIdentity stored, String address, List<NodeInfo> members) {
		return new NodeStartException(Reason.ADDRESS_CHANGED,
				"The dqlite node in " + this.directory.path() + " cannot move from " + stored.address() + " to "
						+ address + ": it is a member of a cluster"
						+ ((members.size() > 1) ? " of " + members.size() + " nodes" : "")
						+ ", and the others know it by its address.",
				"Start the node at " + stored.address() + ". To give it another address, run 'dqlite remove "
						+ stored.address() + "' and let it join with an empty data directory. If all addresses have"
						+ " changed, stop all nodes and run 'dqlite recover' with all their data directories.");
	}

	/**
	 * Complete the change on disk. This includes forgetting the old address: a node of
	 * another cluster may listen there, and would be taken for a member.
	 */
	private void rememberAsOnlyMember(NodeIdentity moved) throws NodeStartException {
		try {
			this.directory.membersFile().write(List.of(new NodeInfo(moved.id(), moved.address(), NodeRole.VOTER)));
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_WRITABLE,
					"The new address of the dqlite node in " + this.directory.path() + " can't be written: " + ex + ".",
					"Check the free space and the permissions of the directory, and start the node again.", ex);
		}
	}

	private List<NodeInfo> members() throws NodeStartException {
		try {
			RaftState state = RaftDirectory.readQuickly(this.directory.path());
			List<NodeInfo> members = state.configuration().members();
			if (members.isEmpty() && !state.problems().isEmpty()) {
				throw new IOException(String.join(" ", state.problems()));
			}
			return members;
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_USABLE,
					"The members of the cluster can't be read from the log of the dqlite node in "
							+ this.directory.path() + ": " + ex.getMessage(),
					"Restore the directory from a backup.", ex);
		}
	}

}
