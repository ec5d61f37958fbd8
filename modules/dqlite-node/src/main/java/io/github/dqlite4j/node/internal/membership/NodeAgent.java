package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * The background thread of a running node. Keeps the list of members up to date, assigns
 * roles and switches the format of the log while the node is the leader, and warns if the
 * databases become too large for the memory.
 * <p>
 * The thread asks the node for the members several times per second, and so reacts
 * immediately to new and removed ones. It checks less often whether members still answer,
 * and whether roles were changed manually: such a change may take two steps.
 */
public final class NodeAgent implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(NodeAgent.class);

	private static final Duration POLL = Duration.ofMillis(200);

	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

	private static final int PAIR = 2;

	private static final Map<String, NodeAgent> running = new ConcurrentHashMap<>();

	private final NodeIdentity identity;

	private final NodeEndpoint endpoint;

	private final MemoryCheck memory;

	private final Membership membership;

	private final LeaderTakeover takeover;

	private final RoleKeeper keeper;

	private final FormatSwitch format;

	private final Duration interval;

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition stop = this.lock.newCondition();

	private final BackgroundTask task;

	private final Thread thread;

	private boolean stopping;

	private @Nullable NodeSession session;

	private Set<String> settled = Set.of();

	private long checkedAt;

	/**
	 * The id of the last other leader whose engine is new enough.
	 */
	private long acceptedLeader;

	/**
	 * The leader of which this node awaits the identity of the cluster.
	 */
	private long askedLeader;

	private long polls;

	private @Nullable Deadline thirdExpected;

	private boolean warnedOfPair;

	private boolean warnedOfMemory;

	public NodeAgent(NodeIdentity identity, NodeEndpoint endpoint, MemoryCheck memory, Membership membership,
			LeaderTakeover takeover, RoleKeeper keeper, Transport transport, Duration interval) {
		this.identity = identity;
		this.memory = memory;
		this.endpoint = endpoint;
		this.membership = membership;
		this.takeover = takeover;
		this.keeper = keeper;
		this.format = new FormatSwitch(identity.id(), endpoint, transport);
		this.interval = interval;
		this.task = new BackgroundTask("dqlite-node-" + NodeAddress.parse(identity.address()).port());
		this.thread = this.task.thread(this::run);
	}

	/**
	 * Return the agent of a node of this process.
	 * @param address the address of the node
	 * @return the agent; empty while the node is stopped or suspended
	 */
	public static Optional<NodeAgent> at(String address) {
		return Optional.ofNullable(running.get(address));
	}

	public NodeEndpoint endpoint() {
		return this.endpoint;
	}

	public Membership membership() {
		return this.membership;
	}

	/**
	 * Before {@link #start()}: wait for a switch of the log format that is due.
	 * @param named the leader according to the other nodes, or {@code null}
	 * @param deadline when to give up
	 */
	public void awaitLogFormat(Response.@Nullable Leader named, Deadline deadline) {
		this.format.awaitAtStart(named, deadline);
	}

	public void start() {
		this.checkedAt = System.nanoTime() - this.interval.toNanos();
		this.thread.start();
		running.put(this.identity.address(), this);
	}

	private void run() {
		// a failed round may have left an answer unread
		closeSession();
		Duration pause = Duration.ZERO;
		while (!awaitStop(pause)) {
			try {
				pause = check() ? POLL : Duration.ZERO;
			}
			catch (IOException ex) {
				logger.debug("The dqlite node at {} could not check its cluster and will try again: {}",
						this.identity.address(), ex.getMessage());
				closeSession();
				pause = PAUSE_AFTER_FAILURE;
			}
		}
		closeSession();
	}

	private boolean awaitStop(Duration pause) {
		this.lock.lock();
		try {
			long remaining = pause.toNanos();
			while (!this.stopping && remaining > 0) {
				remaining = this.stop.awaitNanos(remaining);
			}
			return this.stopping;
		}
		catch (InterruptedException ex) {
			// close() interrupts a change that takes too long
			Thread.currentThread().interrupt();
			return true;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Check the cluster once.
	 * @return whether nothing is left to do at the moment
	 */
	private boolean check() throws IOException {
		boolean due = System.nanoTime() - this.checkedAt >= this.interval.toNanos();
		if (due) {
			warnOfMemory();
		}
		NodeSession own = session();
		Response.Leader leader = own.ask(Request.leader(), Response.Leader.class);
		if (leader.id() != this.identity.id()) {
			this.settled = Set.of();
			if (due) {
				this.checkedAt = System.nanoTime();
				this.membership.refresh(leader);
			}
			else if (awaitsIdentity(leader)) {
				this.membership.refresh(leader);
			}
			if (leader.isKnown() && leader.id() != this.acceptedLeader && !this.takeover.from(leader)) {
				this.acceptedLeader = leader.id();
			}
			return true;
		}
		this.membership.cluster().replicate(this.identity.id(), this.endpoint);
		List<NodeInfo> members = sorted(own.ask(Request.members(), Response.Members.class).nodes());
		List<NodeInfo> unwelcome = this.membership.unwelcome(members);
		if (!unwelcome.isEmpty()) {
			own.ask(Request.remove(unwelcome.get(0).id()), Response.Empty.class);
			logger.error(
					"The dqlite node at {} does not let {} join. It has no other node in 'join', so it could found a"
							+ " second cluster if it lost its disk. {}",
					this.identity.address(), unwelcome.get(0).address(), Membership.remedyForMissingJoin(members));
			return false;
		}
		this.membership.update(members);
		if (members.size() > 1 && this.keeper
			.handOverIfDiskIsSlow(NodeReport.read(own.ask(Request.status(), RowBatch.class)), members)) {
			return true;
		}
		Set<String> present = members.stream()
			.map((member) -> member.id() + " at " + member.address())
			.collect(Collectors.toSet());
		if (!due && present.equals(this.settled)) {
			this.format.advance(members);
			return true;
		}
		warnOfPair(members);
		boolean done = this.keeper.adjust(members);
		if (done) {
			this.format.advance(members);
			this.settled = present;
			this.checkedAt = System.nanoTime();
		}
		return done;
	}

	/**
	 * Return whether to ask the leader for an identity that this node lacks. The pauses
	 * double, because a leader of an earlier release never has one.
	 */
	private boolean awaitsIdentity(Response.Leader leader) {
		if (!leader.isKnown() || this.membership.cluster().identity() != null) {
			return false;
		}
		this.polls = (leader.id() == this.askedLeader) ? this.polls + 1 : 1;
		this.askedLeader = leader.id();
		return Long.bitCount(this.polls) == 1;
	}

	private static List<NodeInfo> sorted(List<NodeInfo> members) {
		List<NodeInfo> sorted = new ArrayList<>(members);
		sorted.sort(Comparator.comparing(NodeInfo::id, Long::compareUnsigned));
		return sorted;
	}

	/**
	 * Every new cluster has two members for a moment, so only a pair that lasts counts.
	 */
	private void warnOfPair(List<NodeInfo> members) {
		if (members.size() != PAIR) {
			this.warnedOfPair = false;
			this.thirdExpected = null;
		}
		else if (this.thirdExpected == null) {
			this.thirdExpected = Deadline.after(this.interval);
		}
		else if (!this.warnedOfPair && this.thirdExpected.isOver()) {
			this.warnedOfPair = true;
			logger.warn(
					"The dqlite cluster of {} and {} does not tolerate failures: if one of its two nodes fails, the"
							+ " other cannot write. Add a third node.",
					members.get(0).address(), members.get(1).address());
		}
	}

	private void warnOfMemory() throws IOException {
		String problem = this.memory.problem();
		if (problem != null && !this.warnedOfMemory) {
			logger.warn("The dqlite node at {} is short of room for its data. {}", this.identity.address(), problem);
		}
		this.warnedOfMemory = problem != null;
	}

	private NodeSession session() throws IOException {
		NodeSession current = this.session;
		if (current == null) {
			current = new NodeSession(this.endpoint, ANSWER_TIMEOUT);
			this.session = current;
		}
		return current;
	}

	private void closeSession() {
		NodeSession current = this.session;
		if (current != null) {
			current.close();
			this.session = null;
		}
	}

	/**
	 * Stop the thread. Waits briefly for a change in progress.
	 */
	@Override
	public void close() {
		running.remove(this.identity.address(), this);
		this.task.close();
		this.lock.lock();
		try {
			this.stopping = true;
			this.stop.signalAll();
		}
		finally {
			this.lock.unlock();
		}
		try {
			this.thread.join(STOP_TIMEOUT.toMillis());
			if (this.thread.isAlive()) {
				logger.debug("The dqlite node at {} stops while a change of the membership is in progress",
						this.identity.address());
				this.thread.interrupt();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Checks whether the databases are too large for the memory.
	 */
	@FunctionalInterface
	public interface MemoryCheck {

		/**
		 * Return the problem.
		 * @return a description of the problem and its remedy, or {@code null} if there
		 * is none
		 * @throws IOException if the data directory can't be read
		 */
		@Nullable String problem() throws IOException;

	}

}
