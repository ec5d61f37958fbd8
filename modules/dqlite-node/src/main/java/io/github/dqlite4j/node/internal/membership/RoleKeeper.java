package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.membership.RolePolicy.RoleChange;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.NodeSession.RefusedException;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns roles to the members of the cluster while this node is the leader. It only
 * sends changes to this node, so that decisions based on outdated information are
 * rejected. A member whose engine is too old for the log gets no role, and is removed.
 * The leader gives up its own role if its disk holds up the writers.
 */
public final class RoleKeeper {

	private static final Logger logger = LoggerFactory.getLogger(RoleKeeper.class);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration POLL = Duration.ofMillis(100);

	/**
	 * How long to wait for a replacement before the members are looked at again.
	 */
	private static final Duration WAIT = Duration.ofSeconds(5);

	private final long leader;

	private final RolePolicy policy;

	private final SlowDiskPolicy slowDisk;

	private final NodeClient commands;

	private final Transport transport;

	/**
	 * The last member whose change was not answered in time. Others are tried first, so
	 * that a member that never gets the data does not keep them from voting.
	 */
	private long tooSlow;

	/**
	 * The entry that each standby needs before a dead voter makes room for it.
	 */
	private final Map<Long, Long> goals = new HashMap<>();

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
		this.slowDisk = new SlowDiskPolicy(leader);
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
		long logFormat = this.commands.logFormat().current();
		List<MemberState> states = MemberState.ask(this.leader, members, this.transport, logFormat);
		for (MemberState member : states) {
			if (member.isTooOld() && member.id() != this.leader) {
				remove(member, logFormat);
				return false;
			}
		}
		Optional<RoleChange> change = this.policy.next(this.leader, states);
		Optional<MemberState> dead = deadVoterInTheWay(states);
		if (dead.isEmpty()) {
			this.goals.clear();
		}
		if (change.isEmpty()) {
			return true;
		}
		NodeRole role = change.get().role();
		List<NodeInfo> candidates = new ArrayList<>(change.get().candidates());
		candidates.sort(Comparator.comparing((candidate) -> role == NodeRole.VOTER && candidate.id() == this.tooSlow));
		Optional<NodeReport> own = (role == NodeRole.VOTER && dead.isPresent()) ? status(this.commands)
				: Optional.empty();
		if (own.isPresent()) {
			return !makeRoom(dead.get().info(), candidates, own.get().committed());
		}
		for (NodeInfo candidate : candidates) {
			if (assign(candidate, role)) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Hand over leadership if writers wait for this node's disk, and a voter has a better
	 * one. The waiting writers hold the locks that a {@link WriteFence} would need, and
	 * they have written nothing.
	 * @param status the current status of this node
	 * @param members the members
	 * @return whether it has tried to
	 * @throws IOException if the node does not answer
	 */
	boolean handOverIfDiskIsSlow(NodeReport status, List<NodeInfo> members) throws IOException {
		for (long successor : this.slowDisk.successors(status, System.nanoTime())) {
			// a dead member would delay the answers
			List<NodeInfo> pair = members.stream()
				.filter((member) -> member.id() == this.leader
						|| member.id() == successor && member.role() == NodeRole.VOTER)
				.toList();
			for (MemberState member : MemberState.ask(this.leader, pair, this.transport, status.format().current())) {
				if (member.id() == successor && member.isAvailable()) {
					handOverTo(member.info());
					return true;
				}
			}
		}
		return false;
	}

	private void handOverTo(NodeInfo successor) throws IOException {
		logger.warn(
				"This dqlite node hands over leadership to {}, because its own disk is slow, and writers wait for its"
						+ " snapshot. At {} of the last {} checks, its disk was more than {} ms behind the log, and"
						+ " that of the other node at {}. Check the disk.",
				successor.address(), this.slowDisk.lateChecks(this.leader), this.slowDisk.recentChecks(),
				SlowDiskPolicy.LATE.toMillis(), this.slowDisk.lateChecks(successor.id()));
		try {
			this.commands.transferLeadership(successor.id());
		}
		catch (RefusedException ex) {
			logger.info("The voter at {} did not take over leadership: {}", successor.address(), ex.getMessage());
		}
		finally {
			this.slowDisk.noteAttempt(System.nanoTime());
		}
	}

	/**
	 * Return the dead voter that must lose its vote before another member gets one. The
	 * engine accepts a member that stays behind the writers as a third voter. As a
	 * fourth, which every commit would have to wait for, its promotion would never end,
	 * and would block all other changes.
	 */
	private Optional<MemberState> deadVoterInTheWay(List<MemberState> states) {
		List<MemberState> voters = states.stream().filter((member) -> member.is(NodeRole.VOTER)).toList();
		return voters.stream()
			.filter((voter) -> voters.size() % 2 == 1 && !voter.online() && voter.id() != this.leader)
			.findFirst();
	}

	/**
	 * Demote a dead voter once a replacement has what was committed when it was first
	 * needed. However slow that member is, it gets there.
	 * @return whether a member has changed, or one is on its way
	 */
	private boolean makeRoom(NodeInfo dead, List<NodeInfo> candidates, long committed) throws IOException {
		boolean waits = false;
		for (NodeInfo candidate : candidates) {
			if (candidate.role() == NodeRole.SPARE) {
				if (assign(candidate, NodeRole.STANDBY)) {
					return true;
				}
			}
			else if (applies(candidate, this.goals.computeIfAbsent(candidate.id(), (id) -> committed))) {
				return assign(dead, NodeRole.SPARE);
			}
			else {
				this.tooSlow = candidate.id();
				waits = true;
			}
		}
		return waits;
	}

	/**
	 * Wait a while for a member to apply the log up to an index.
	 * @return whether it has done so, or runs an engine that does not tell
	 */
	private boolean applies(NodeInfo member, long index) throws IOException {
		Deadline deadline = Deadline.within(WAIT);
		try (NodeSession session = new NodeSession(this.transport.endpointOf(NodeAddress.parse(member.address())),
				ANSWER_TIMEOUT)) {
			while (NodeReport.read(session.ask(Request.status(), RowBatch.class)).applied() < index) {
				if (deadline.isOver() || Thread.currentThread().isInterrupted()) {
					return false;
				}
				LockSupport.parkNanos(POLL.toNanos());
			}
			return true;
		}
		catch (RefusedException ex) {
			return true;
		}
		catch (IOException ex) {
			this.tooSlow = member.id();
			throw ex;
		}
	}

	private static Optional<NodeReport> status(NodeClient node) {
		try {
			return Optional.of(NodeReport.read(node.ask(Request.status(), RowBatch.class)));
		}
		catch (IOException ex) {
			logger.debug("The leader does not tell how far it has come: {}", ex.getMessage());
			return Optional.empty();
		}
	}

	private void remove(MemberState member, long logFormat) throws IOException {
		this.commands.ask(Request.remove(member.id()), Response.Empty.class);
		logger.warn("The dqlite node at {} was removed from the cluster, because its engine only reads up to log"
				+ " format {}, and the cluster has switched to format {}. Upgrade it, and let it join with an empty"
				+ " data directory", member.info().address(), member.newestFormat(), logFormat);
	}

	/**
	 * Assign a role. The engine makes a member a voter only when it has the data. A spare
	 * waits for that as a standby, so that everybody can tell it from one that needs no
	 * data.
	 * @return whether the member has changed, if only by somebody else
	 */
	private boolean assign(NodeInfo candidate, NodeRole role) throws IOException {
		NodeInfo expected = candidate;
		try {
			if (candidate.role() == NodeRole.SPARE && role == NodeRole.VOTER) {
				if (!this.commands.members().contains(candidate)) {
					// it may vote by now, and must not lose its vote
					return true;
				}
				this.commands.assign(candidate.id(), NodeRole.STANDBY);
				expected = new NodeInfo(candidate.id(), candidate.address(), NodeRole.STANDBY);
			}
			this.commands.assign(candidate.id(), role);
			logger.info("The dqlite node at {} is now a {} (previously a {})", candidate.address(), role,
					candidate.role());
			return true;
		}
		catch (RefusedException ex) {
			if (ex.isBusy() || !ex.isAboutCandidate()) {
				throw ex;
			}
			if (!this.commands.members().contains(expected)) {
				return true;
			}
			logger.warn("The dqlite node at {} cannot become a {} now: {}", candidate.address(), role, ex.getMessage());
			return false;
		}
		catch (IOException ex) {
			this.tooSlow = candidate.id();
			throw ex;
		}
	}

}
