package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.NodeSession.RefusedException;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands over leadership and the vote of a node before it stops, so that clients are not
 * interrupted. Transferring leadership to another voter takes milliseconds, while an
 * election starts only after a timeout. The vote goes to a member without one.
 * <p>
 * If there is no such member, the node keeps its vote: when one of three voters restarts,
 * the other two are a quorum, and the node votes again after the restart. It gives up its
 * vote only if the cluster has a quorum without it but not with it, for example as one of
 * two voters.
 */
public final class Handover {

	private static final Logger logger = LoggerFactory.getLogger(Handover.class);

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

	private static final Duration FENCE_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * How long to wait for a new leader before checking whether the candidate still
	 * answers. A transfer takes milliseconds.
	 */
	private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(1);

	/**
	 * How long a former leader continues to answer that it is no longer the leader. This
	 * tells a client with an open transaction that nothing was applied. If the connection
	 * was closed instead, the transaction would be in doubt.
	 */
	private static final Duration ANSWER_AFTER_TRANSFER = Duration.ofMillis(500);

	/**
	 * The leader dials a restarted node once a second.
	 */
	private static final Duration VOTERS_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration PAUSE = Duration.ofMillis(5);

	private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

	private final NodeIdentity identity;

	private final NodeEndpoint endpoint;

	private final Transport transport;

	private final NodeClient self;

	private Collection<DatabaseName> databases = List.of();

	private @Nullable WriteFence fence;

	/**
	 * Create the handover of a node.
	 * @param identity the node
	 * @param endpoint how this process reaches the node
	 * @param transport how the other members are reached
	 */
	public Handover(NodeIdentity identity, NodeEndpoint endpoint, Transport transport) {
		this.identity = identity;
		this.endpoint = endpoint;
		this.transport = transport;
		this.self = new NodeClient(endpoint, ANSWER_TIMEOUT);
	}

	/**
	 * Name the databases whose writers are held back if the node is the leader. They go
	 * on while the members are asked and a replacement gets the data.
	 * @param databases the databases
	 */
	public void holdBackWriters(Collection<DatabaseName> databases) {
		this.databases = databases;
	}

	/**
	 * Let the writers continue, or close their fence after the node has stopped.
	 */
	public void releaseWriters() {
		if (this.fence != null) {
			this.fence.close();
			this.fence = null;
		}
	}

	private void raiseFence() {
		if (this.fence == null && leads()) {
			this.fence = new WriteFence(this.endpoint, this.databases, FENCE_TIMEOUT);
			returnIds();
		}
	}

	/**
	 * If this fails, the next leader only skips some IDs.
	 */
	private void returnIds() {
		Deadline deadline = Deadline.within(FENCE_TIMEOUT);
		try (NodeSession session = new NodeSession(this.endpoint, ANSWER_TIMEOUT)) {
			while (session.ask(Request.returnIds(), Response.Empty.class).padding() != 0 && !deadline.isOver()) {
				LockSupport.parkNanos(PAUSE.toNanos());
			}
		}
		catch (IOException ex) {
			logger.debug("The dqlite node at {} keeps the IDs that it has reserved", this.identity.address(), ex);
		}
	}

	private boolean leads() {
		try {
			return this.self.leader().id() == this.identity.id();
		}
		catch (IOException ex) {
			logger.debug("The dqlite node at {} does not report the leader", this.identity.address(), ex);
			return false;
		}
	}

	/**
	 * Hand over leadership and the vote, if possible. A failure is logged and does not
	 * prevent the stop.
	 */
	public void run() {
		try {
			handOver(Deadline.within(TIMEOUT), false);
		}
		catch (IOException ex) {
			logger.warn("The dqlite node at {} stops without a complete handover: {}", this.identity.address(),
					ex.getMessage());
		}
		finally {
			raiseFence();
		}
	}

	/**
	 * Hand over leadership and remove the node from the cluster.
	 * @param timeout how long this may take
	 * @throws IOException if the cluster does not confirm it in time, or would lose its
	 * quorum
	 */
	public void leave(Duration timeout) throws IOException {
		try {
			leave(Deadline.within(timeout));
		}
		finally {
			raiseFence();
		}
	}

	private void leave(Deadline deadline) throws IOException {
		List<NodeAddress> others = this.self.members()
			.stream()
			.filter((member) -> member.id() != this.identity.id())
			.map((member) -> NodeAddress.parse(member.address()))
			.toList();
		handOver(deadline, true);
		try {
			this.transport.administration(others, Duration.ofMillis(deadline.remainingMillis() + 1))
				.remove(this.identity.id());
		}
		catch (EngineException ex) {
			throw new IOException("the cluster rejected its removal: " + ex.getMessage(), ex);
		}
	}

	private void handOver(Deadline deadline, boolean forGood) throws IOException {
		List<NodeInfo> members = this.self.members();
		if (members.stream().noneMatch((member) -> member.id() != this.identity.id())) {
			if (forGood) {
				throw new IOException("it is the only member of its cluster");
			}
			return;
		}
		this.self.setWeight(MemberState.LEAVING);
		List<MemberState> states = MemberState.ask(this.identity.id(), members, this.transport,
				this.self.logFormat().current());
		List<MemberState> others = states.stream().filter((member) -> member.id() != this.identity.id()).toList();
		boolean votes = states.stream()
			.anyMatch((member) -> member.id() == this.identity.id() && member.is(NodeRole.VOTER));
		if (!votes || !forGood && others.stream().noneMatch(MemberState::isAvailable)) {
			return;
		}
		awaitVoters(others);
		Response.Leader leader = this.self.leader();
		if (!leader.isKnown()) {
			throw new IOException("the cluster has no leader");
		}
		Optional<NodeInfo> replacement = promoteReplacement(leader, others, deadline);
		Quorum quorum = quorum(others, replacement.isPresent());
		boolean shouldGiveUpVote = replacement.isPresent()
				|| !quorum.withoutAnswer().isReached() && quorum.withoutVote().isReached();
		if (forGood && !quorum.withoutVote().isReached()) {
			throw new IOException("the cluster would have no quorum without it: " + quorum.withoutVote().online()
					+ " of the " + quorum.withoutVote().voters() + " remaining voters answer");
		}
		if (leader.id() == this.identity.id()) {
			leader = handOverLeadership(others, replacement, deadline);
			if (!leader.isKnown()) {
				throw new IOException("the cluster has lost its leader");
			}
		}
		if (leader.id() == this.identity.id()) {
			if (forGood) {
				throw new IOException("no other voter took over leadership");
			}
		}
		else if (shouldGiveUpVote && !forGood) {
			if (replacement.isPresent()) {
				confirmVote(leader, replacement.get(), deadline);
			}
			giveUpVote(leader, deadline);
			logger.info("The dqlite node at {} gave up its vote{}", this.identity.address(),
					replacement.map((node) -> "; " + node.address() + " has one instead").orElse(""));
		}
	}

	/**
	 * Wait until the leader has reached the other voters. One that has just restarted
	 * answers earlier, but is of no use for the quorum.
	 */
	private void awaitVoters(List<MemberState> others) {
		Deadline deadline = Deadline.within(VOTERS_TIMEOUT);
		for (MemberState member : others) {
			while (member.is(NodeRole.VOTER) && member.isAvailable() && !deadline.isOver()
					&& awaitsLeader(member.info())) {
				LockSupport.parkNanos(RETRY_PAUSE.toNanos());
			}
		}
	}

	private boolean awaitsLeader(NodeInfo voter) {
		try {
			NodeEndpoint other = this.transport.endpointOf(NodeAddress.parse(voter.address()));
			return this.self.leader().isKnown() && !new NodeClient(other, ANSWER_TIMEOUT).leader().isKnown();
		}
		catch (IOException ex) {
			logger.debug("The voter at {} does not report the leader", voter.address(), ex);
			return false;
		}
	}

	/**
	 * Make sure that the replacement is still a voter. On a busy machine, its promotion
	 * may be lost when the leader changes.
	 */
	private void confirmVote(Response.Leader leader, NodeInfo replacement, Deadline deadline) throws IOException {
		if (!votes(replacement.id(), leader)) {
			assign(leader, replacement.id(), NodeRole.VOTER, deadline);
		}
	}

	private void giveUpVote(Response.Leader leader, Deadline deadline) throws IOException {
		assign(leader, this.identity.id(), NodeRole.SPARE, deadline);
	}

	/**
	 * Assign a role, unless the leader has already done so.
	 */
	private void assign(Response.Leader leader, long id, NodeRole role, Deadline deadline) throws IOException {
		try {
			command(leader, deadline, (commands) -> commands.assign(id, role));
		}
		catch (RefusedException ex) {
			if (votes(id, leader) != (role == NodeRole.VOTER)) {
				throw ex;
			}
		}
	}

	private boolean votes(long id, Response.Leader leader) throws IOException {
		return new NodeClient(this.transport.endpointOf(NodeAddress.parse(leader.address())), ANSWER_TIMEOUT).members()
			.stream()
			.anyMatch((member) -> member.id() == id && member.role() == NodeRole.VOTER);
	}

	private static Quorum quorum(List<MemberState> others, boolean replaced) {
		int added = replaced ? 1 : 0;
		int voters = (int) others.stream().filter((member) -> member.is(NodeRole.VOTER)).count();
		int online = (int) others.stream().filter((member) -> member.isOnline(NodeRole.VOTER)).count();
		return new Quorum(voters + 1 + added, online + 1 + added);
	}

	/**
	 * Promote a member without a vote. This happens before this node gives up its vote,
	 * so that the cluster never has fewer voters than before. One that lacks the data may
	 * need minutes, so half of the time is kept for handing over leadership.
	 */
	private Optional<NodeInfo> promoteReplacement(Response.Leader leader, List<MemberState> others, Deadline whole)
			throws IOException {
		Deadline deadline = Deadline.within(Duration.ofMillis(whole.remainingMillis() / 2));
		for (MemberState candidate : RolePolicy.replacements(NodeRole.VOTER, others).toList()) {
			if (deadline.isOver()) {
				break;
			}
			try {
				command(leader, deadline, (commands) -> commands.assign(candidate.id(), NodeRole.VOTER));
				return Optional.of(candidate.info());
			}
			catch (IOException ex) {
				logger.info("The dqlite node at {} cannot replace the voter at {}: {}", candidate.info().address(),
						this.identity.address(), ex.getMessage());
			}
		}
		return Optional.empty();
	}

	/**
	 * Hand over leadership.
	 * @return the new leader, or this node if no other voter took over
	 */
	private Response.Leader handOverLeadership(List<MemberState> others, Optional<NodeInfo> replacement,
			Deadline deadline) throws IOException {
		List<NodeInfo> candidates = Stream
			.concat(others.stream()
				.filter((member) -> member.is(NodeRole.VOTER) && member.isAvailable())
				.map(MemberState::info), replacement.stream())
			.toList();
		for (NodeInfo candidate : candidates) {
			raiseFence();
			try {
				Duration remaining = Duration.ofMillis(deadline.remainingMillis() + 1);
				new NodeClient(this.endpoint, remaining).transferLeadership(candidate.id());
				Response.Leader leader = awaitOtherLeader(candidate, deadline);
				if (leader.id() == this.identity.id() || !leader.isKnown()) {
					logger.info("The voter at {} stopped before it took over leadership", candidate.address());
					continue;
				}
				logger.info("The dqlite node at {} handed over leadership to {}", this.identity.address(),
						leader.address());
				LockSupport.parkNanos(ANSWER_AFTER_TRANSFER.toNanos());
				return leader;
			}
			catch (RefusedException ex) {
				logger.info("The voter at {} did not take over leadership: {}", candidate.address(), ex.getMessage());
			}
		}
		if (!candidates.isEmpty()) {
			logger.warn("The dqlite node at {} stops while it is the leader: none of the voters {} took over",
					this.identity.address(), candidates.stream().map(NodeInfo::address).toList());
		}
		return this.self.leader();
	}

	/**
	 * Wait until this node knows another leader.
	 * @return the other leader, or the last answer if the candidate is gone
	 */
	private Response.Leader awaitOtherLeader(NodeInfo candidate, Deadline deadline) throws IOException {
		Deadline transfer = Deadline.within(TRANSFER_TIMEOUT);
		Response.Leader leader = this.self.leader();
		while (!leader.isKnown() || leader.id() == this.identity.id()) {
			if (deadline.isOver()) {
				throw new IOException("no other node took over leadership in time");
			}
			if (transfer.isOver() && MemberState.ask(this.identity.id(), List.of(candidate), this.transport, 1)
				.stream()
				.noneMatch(MemberState::isAvailable)) {
				return leader;
			}
			LockSupport.parkNanos(PAUSE.toNanos());
			leader = this.self.leader();
		}
		return leader;
	}

	private void command(Response.Leader leader, Deadline deadline, Command command) throws IOException {
		NodeEndpoint target = (leader.id() == this.identity.id()) ? this.endpoint
				: this.transport.endpointOf(NodeAddress.parse(leader.address()));
		while (true) {
			try {
				command.run(new NodeClient(target, Duration.ofMillis(deadline.remainingMillis() + 1)));
				return;
			}
			catch (RefusedException ex) {
				if (!ex.isBusy() || deadline.isOver()) {
					throw ex;
				}
				// another change of the membership is in progress
				LockSupport.parkNanos(RETRY_PAUSE.toNanos());
			}
		}
	}

	/**
	 * A request to the leader.
	 */
	@FunctionalInterface
	private interface Command {

		void run(NodeClient leader) throws IOException;

	}

}
