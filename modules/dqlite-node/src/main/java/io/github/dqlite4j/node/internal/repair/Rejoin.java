package io.github.dqlite4j.node.internal.repair;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.disk.AtomicFile;
import io.github.dqlite4j.node.internal.membership.Membership;
import io.github.dqlite4j.node.internal.membership.OwnCluster;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a member that has lost entries or its vote with a new member at the same
 * address. The old one never runs again, so it can't break a promise that it has
 * forgotten. Its files stay as they are until the others have shown that they have a
 * quorum without it. A marker with both ids lets a later start continue after a crash.
 */
public final class Rejoin {

	public static final String MARKER = "dqlite-node.rejoin";

	private static final Logger logger = LoggerFactory.getLogger(Rejoin.class);

	private static final Pattern IDS = Pattern.compile("^old=(\\d{1,18})\nnew=(\\d{1,18})$", Pattern.MULTILINE);

	/**
	 * How long a start waits for a leader. The node then waits in the background.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration PAUSE = Duration.ofMillis(100);

	private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(3);

	private final DataDirectory directory;

	private StoppedNode node;

	private final NodeIdentity successor;

	private boolean begun;

	private boolean replaced;

	/** Whether its files read well, but have a page that differs from the leader's. */
	private boolean hasDiverged;

	private @Nullable Deadline patience;

	private Deadline nextLook = Deadline.within(BETWEEN_LOOKS);

	private Rejoin(DataDirectory directory, StoppedNode node, long newId, boolean begun) {
		this.directory = directory;
		this.node = node;
		this.successor = new NodeIdentity(newId, node.address(), node.identity().automatic(), State.CREATED);
		this.begun = begun;
		this.replaced = newId == node.id();
	}

	/**
	 * Return the replacement that a node needs or has begun. Changes nothing.
	 */
	static @Nullable Rejoin ifNeeded(DataDirectory directory, StoppedNode node) throws IOException {
		Path marker = directory.path().resolve(MARKER);
		Matcher ids = IDS.matcher(Files.exists(marker) ? Files.readString(marker, StandardCharsets.ISO_8859_1) : "");
		boolean marked = ids.find();
		if (marked && Long.parseLong(ids.group(1)) == node.id()) {
			return new Rejoin(directory, node, Long.parseLong(ids.group(2)), true);
		}
		if (!node.isWhole()) {
			return new Rejoin(directory, node, NodeIdentity.newId(), false);
		}
		boolean joining = marked && Long.parseLong(ids.group(2)) == node.id()
				&& node.identity().state() == State.CREATED;
		return joining ? new Rejoin(directory, node, node.id(), true) : null;
	}

	/**
	 * Return the replacement of a sound node whose place another member has taken.
	 */
	public static Rejoin superseded(DataDirectory directory) throws NodeStartException {
		return new Rejoin(directory, read(directory), NodeIdentity.newId(), true);
	}

	/**
	 * Return the replacement of a node that has a page which differs from the leader's.
	 */
	public static Rejoin diverged(DataDirectory directory) throws NodeStartException {
		Rejoin rejoin = new Rejoin(directory, read(directory), NodeIdentity.newId(), false);
		rejoin.hasDiverged = true;
		return rejoin;
	}

	private static StoppedNode read(DataDirectory directory) throws NodeStartException {
		try {
			return StoppedNode.read(directory.path(), null, false);
		}
		catch (IOException ex) {
			throw DataDirectory.notWritable(directory.path(), ex);
		}
	}

	/**
	 * Look at the files again from time to time, and return whether the node can start
	 * with them after all. Once the others may have removed it, it can't.
	 */
	public boolean isNeedless() {
		if (this.begun || this.hasDiverged || !this.nextLook.isOver()) {
			return false;
		}
		try {
			this.node = StoppedNode.read(this.directory.path(), this.node.address(), false);
		}
		catch (IOException ex) {
			logger.debug("The files in {} can't be read", this.directory.path(), ex);
		}
		this.nextLook = Deadline.within(BETWEEN_LOOKS);
		return this.node.isWhole();
	}

	boolean replacesFiles() {
		return !this.replaced;
	}

	/**
	 * Return the identity of the new member.
	 */
	public NodeIdentity successor() {
		return this.successor;
	}

	/**
	 * Have the cluster remove the old member, and give the directory to the new one.
	 * @param configured the configured addresses of other nodes
	 * @param transport how they are reached
	 * @return the voters, which the new member can join
	 * @throws NodeStartException with {@link Reason#JOIN_FAILED} if a later attempt may
	 * succeed
	 */
	public List<NodeAddress> run(List<NodeAddress> configured, Transport transport) throws NodeStartException {
		// the engine is not running, and will read the file
		OwnCluster cluster = new OwnCluster(new ClusterFile(this.directory.path()), (learnt) -> {
		});
		Membership membership = new Membership(this.node.identity(), cluster, configured, this.directory.membersFile(),
				transport);
		List<NodeInfo> members = awaitLeader(membership);
		List<NodeAddress> voters = members.stream()
			.filter((member) -> member.role() == NodeRole.VOTER && !member.address().equals(this.node.address()))
			.map((member) -> NodeAddress.parse(member.address()))
			.toList();
		if (this.replaced) {
			return voters;
		}
		if (!this.begun && this.node.identity().state() != State.CREATED && membership.role(members).isEmpty()) {
			throw new NodeStartException(Reason.NO_MEMBER,
					damage() + " The node is no member of the cluster of "
							+ members.stream().map(NodeInfo::address).toList() + ".",
					"To let it join as a new node, empty the directory after saving any data you still need. If these"
							+ " members belong to another cluster, correct the addresses to join.");
		}
		membership.update(members);
		mark();
		removeOld(transport.administration(voters, CHANGE_TIMEOUT));
		replaceFiles();
		return voters;
	}

	private List<NodeInfo> awaitLeader(Membership membership) throws NodeStartException {
		if (this.patience == null) {
			this.patience = Deadline.within(PATIENCE);
		}
		Optional<List<NodeInfo>> current = membership.ask(this.node.members());
		while (current.isEmpty() && !this.patience.isOver() && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(PAUSE.toNanos());
			current = membership.ask(this.node.members());
		}
		if (current.isPresent()) {
			return current.get();
		}
		List<NodeInfo> known = membership.members().isEmpty() ? this.node.members() : membership.members();
		if (!this.begun && known.size() == 1 && known.get(0).id() == this.node.id()) {
			throw DirectoryCheck.refusal(this.node);
		}
		throw waiting("The other members " + membership.others(this.node.members()) + " have no leader.", null);
	}

	private void mark() throws NodeStartException {
		try {
			AtomicFile.write(this.directory.path().resolve(MARKER),
					"# The dqlite node in this directory is being replaced, because its files are damaged.\nold="
							+ this.node.id() + "\nnew=" + this.successor.id() + "\n");
			this.begun = true;
		}
		catch (IOException ex) {
			throw notWritable(ex);
		}
	}

	/**
	 * Remove the old member. When that is committed, a quorum of the others has all data.
	 */
	private void removeOld(ClusterAdministration cluster) throws NodeStartException {
		try {
			boolean listed = cluster.members().stream().anyMatch((member) -> member.id() == this.node.id());
			try {
				cluster.remove(this.node.id());
			}
			catch (EngineException ex) {
				// a leader only rejects an unknown id when all its changes are committed
				if (listed || ex.kind() != FailureKind.STATEMENT) {
					throw ex;
				}
			}
		}
		catch (IOException | EngineException ex) {
			throw waiting("The cluster has not removed the damaged member yet: " + ex.getMessage() + ".", ex);
		}
	}

	private void replaceFiles() throws NodeStartException {
		DirectoryRepair repair = new DirectoryRepair(this.directory.path());
		try {
			if (isDamaged()) {
				deleteLargePageFile();
			}
			for (Path file : this.directory.engineFiles()) {
				repair.setAside(file.getFileName().toString());
			}
		}
		catch (IOException ex) {
			throw notWritable(ex);
		}
		this.directory.writeIdentity(this.successor);
		this.replaced = true;
		logger.warn(
				"The {} dqlite node {} at {} was removed from its cluster, and joins it again as node {}.{}"
						+ " Check the disk.",
				condition(), this.node.identity().displayId(), this.node.address(), this.successor.displayId(),
				repair.describe());
	}

	/**
	 * The others have all data, and a damaged copy must not lower the cluster's quota to
	 * less than twice the data.
	 */
	private void deleteLargePageFile() throws IOException {
		Path pages = this.directory.path().resolve(RaftDirectory.PAGES);
		if (pages.toFile().length() > Files.getFileStore(this.directory.path()).getUsableSpace() / 6) {
			Files.delete(pages);
			logger.warn("The file {} was deleted instead of set aside, to make room for the new copy", pages);
		}
	}

	/**
	 * Forget the replacement, when the new member has joined.
	 */
	public void finish() {
		try {
			Files.deleteIfExists(this.directory.path().resolve(MARKER));
		}
		catch (IOException ex) {
			logger.warn("The file {} in {} is no longer needed, but can't be deleted", MARKER, this.directory.path(),
					ex);
		}
	}

	private boolean isDamaged() {
		return this.hasDiverged || !this.node.isWhole();
	}

	private String condition() {
		return isDamaged() ? "damaged" : "outdated";
	}

	/**
	 * Return sentences on what is wrong with the directory.
	 */
	public String damage() {
		return ("The data directory " + this.directory.path() + (this.replaced ? " was" : " is") + " " + condition()
				+ ". " + String.join(" ", this.node.problems()))
			.strip();
	}

	private NodeStartException waiting(String why, @Nullable Throwable cause) {
		return new NodeStartException(Reason.JOIN_FAILED, damage() + " " + why,
				"Start the other members. If the sound voters are not more than half of all, stop all nodes and run"
						+ " 'dqlite recover' with all directories.",
				cause);
	}

	private NodeStartException notWritable(IOException ex) {
		return new NodeStartException(Reason.DATA_DIRECTORY_NOT_WRITABLE,
				damage() + " Its files can't be set aside: " + ex + ".",
				"Check the free space and the permissions of the directory, and start the node again.", ex);
	}

}
