package io.github.dqlite4j.node.internal.repair;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.raft.RaftState.Findings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what a start does about the files in its directory, before anything is changed:
 * use them, repair them, get the data from the cluster, or refuse.
 */
public final class DirectoryCheck {

	private static final Logger logger = LoggerFactory.getLogger(DirectoryCheck.class);

	private final DataDirectory directory;

	private final @Nullable StoppedNode node;

	private final @Nullable Rejoin rejoin;

	private DirectoryCheck(DataDirectory directory, @Nullable StoppedNode node, @Nullable Rejoin rejoin) {
		this.directory = directory;
		this.node = node;
		this.rejoin = rejoin;
	}

	/**
	 * Check a directory.
	 * @param directory the directory
	 * @param address the configured address of the node, or {@code null}
	 * @param hasJoin whether addresses to join are configured
	 * @return the decision
	 * @throws NodeStartException if data is lost that no other node can have
	 */
	public static DirectoryCheck of(DataDirectory directory, @Nullable String address, boolean hasJoin)
			throws NodeStartException {
		if (directory.isFresh()) {
			return new DirectoryCheck(directory, null, null);
		}
		try {
			StoppedNode node = StoppedNode.read(directory.path(), address, false);
			NodeIdentity identity = node.identity();
			if (identity.state() == State.LEFT) {
				throw new NodeStartException(Reason.NO_MEMBER,
						"The dqlite node " + identity.displayId() + " at " + identity.address() + " in "
								+ directory.path() + " has permanently left its cluster.",
						"To start a new node here, empty the directory.");
			}
			Rejoin rejoin = Rejoin.ifNeeded(directory, node);
			if (rejoin != null && !hasJoin
					&& Stream.of(node.members(), directory.membersFile().read())
						.flatMap(List::stream)
						.allMatch((member) -> member.id() == node.id())) {
				throw refusal(node);
			}
			return new DirectoryCheck(directory, node, rejoin);
		}
		catch (NodeStartException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_USABLE,
					"The data directory " + directory.path() + " can't be read: " + ex + ".",
					"Check the permissions of its files, and the disk. Nothing was changed.", ex);
		}
	}

	static NodeStartException refusal(StoppedNode node) {
		return new NodeStartException(Reason.DATA_DIRECTORY_NOT_USABLE,
				"The data directory " + node.directory() + " is damaged, and the dqlite node knows no other member that"
						+ " has its data. " + String.join(" ", node.problems()),
				"Put back the files if you have them. Otherwise, 'dqlite recover' keeps the part that can be read and"
						+ " says what is lost, and 'dqlite restore' loads a backup into a node with an empty directory."
						+ " With an archive, start such a node with the setting restore."
						+ " If the cluster has other members, configure their addresses to join. Nothing was changed.");
	}

	/**
	 * Make the files fit for the engine, unless the node must get its data again.
	 * @return how the node gets its data again, or {@code null} if it has it
	 * @throws NodeStartException if the files can't be changed
	 */
	public @Nullable Rejoin repair() throws NodeStartException {
		if (this.node == null) {
			return null;
		}
		try {
			DirectoryRepair repair = new DirectoryRepair(this.directory.path());
			if (this.rejoin != null && this.rejoin.replacesFiles()) {
				repair.restoreIdentity(this.node);
				logger.error("{} The dqlite node does not vote, and gets its data from the other members.",
						this.rejoin.damage());
				return this.rejoin;
			}
			repair.keepReadablePart(this.node);
			report(this.node, repair);
			return this.rejoin;
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_WRITABLE,
					"The files in " + this.directory.path() + " can't be repaired or written again: " + ex + ".",
					"Check the free space and the permissions of the directory, and start the node again.", ex);
		}
	}

	private void report(StoppedNode checked, DirectoryRepair repair) {
		Findings findings = checked.state().findings();
		findings.notes().forEach((note) -> logger.info("In the data directory {}: {}", checked.directory(), note));
		findings.unfinished()
			.forEach((note) -> logger.warn("In the data directory {}: {} They were cut off.", checked.directory(),
					note));
		if (checked.hasDamagedPages()) {
			logger.warn(
					"The data directory {} is damaged. {} The dqlite node starts with all other pages.{}"
							+ " Check the disk.",
					checked.directory(), String.join(" ", checked.problems()), repair.describe());
		}
		else if (!checked.problems().isEmpty()) {
			logger.warn(
					"The data directory {} was damaged. {} The other files have all data, and the dqlite node"
							+ " starts with them.{} Check the disk.",
					checked.directory(), String.join(" ", checked.problems()), repair.describe());
		}
	}

}
