package io.github.dqlite4j.node.internal.readiness;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.MemberState;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.internal.membership.Membership;
import io.github.dqlite4j.node.internal.membership.NodeAgent;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a node of this process, also across its suspensions. The connections to the node
 * and to its leader stay open, so that a check costs no TLS handshake. Not thread-safe.
 */
public final class Readiness implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Readiness.class);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

	private static final long PAUSE_MILLIS = 100;

	private static final String NO_LEADER = "it finds no leader";

	private final String address;

	private @Nullable NodeSession own;

	private @Nullable NodeSession leader;

	private long leaderId;

	/**
	 * What the leader had committed at the previous check, or 0.
	 */
	private long committedBefore;

	/**
	 * Create the check.
	 * @param address the address of the node
	 */
	public Readiness(String address) {
		this.address = address;
	}

	/**
	 * Wait until a node has the data of its cluster, unless it is a spare that needs
	 * none. A node that has once had the data does not wait, not even for a leader.
	 * @param address the address of the node
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void awaitData(String address) throws InterruptedException {
		try (Readiness readiness = new Readiness(address)) {
			Deadline silence = Deadline.within(Duration.ZERO);
			while (readiness.lacksData()) {
				if (silence.isOver()) {
					logger.warn("The dqlite node at {} does not have the data of its cluster yet. Stop no other node."
							+ " If this lasts, check the leader's log, and that the leader can reach this address.",
							address);
					silence = Deadline.within(LOG_INTERVAL);
				}
				TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
			}
		}
	}

	private boolean lacksData() {
		try {
			NodeAgent agent = agent();
			Membership membership = agent.membership();
			return !membership.isLogged(members(own(agent)))
					&& dueRole(membership, membership.members()).orElse(null) != NodeRole.SPARE;
		}
		catch (IOException ex) {
			logger.debug("The dqlite node at {} does not tell whether it has the data: {}", this.address,
					ex.getMessage());
			close();
			return true;
		}
	}

	/**
	 * Check that the node works, that its cluster has a leader, and that the node keeps
	 * up with that leader unless it is a spare.
	 * @return why the node is not ready, or {@code null} if it is
	 */
	public @Nullable String problem() {
		try {
			NodeAgent agent = agent();
			NodeSession node = own(agent);
			Response.Leader named = node.ask(Request.leader(), Response.Leader.class);
			if (named.address().equals(this.address)) {
				closeLeader();
				return null;
			}
			return problemOfFollower(agent.membership(), node, leader(agent.membership(), named));
		}
		catch (IOException ex) {
			close();
			return String.valueOf(ex.getMessage());
		}
	}

	private @Nullable String problemOfFollower(Membership membership, NodeSession node, NodeSession leading)
			throws IOException {
		NodeRole role = dueRole(membership, members(leading))
			.orElseThrow(() -> new IOException("it is no member of the cluster"));
		NodeReport led = status(leading);
		long committed = (led != null) ? led.committed() : 0;
		// while clients write, a follower never has the very last commit
		long due = (this.committedBefore != 0) ? Math.min(this.committedBefore, committed) : committed;
		this.committedBefore = committed;
		NodeReport report = status(node);
		if (report == null) {
			return null;
		}
		MemberState state = MemberState.of(role, report, due);
		if (state == MemberState.OK && role != NodeRole.SPARE && report.applied() < due) {
			state = MemberState.BEHIND;
		}
		return (state == MemberState.OK) ? null : "it is " + state + ", and has applied " + report.applied() + " of "
				+ committed + " entries of the log";
	}

	private Optional<NodeRole> dueRole(Membership membership, List<NodeInfo> members) {
		return membership.role(members).map((role) -> MemberState.dueRole(role, members));
	}

	private NodeAgent agent() throws IOException {
		return NodeAgent.at(this.address).orElseThrow(() -> new IOException("it is not running"));
	}

	private NodeSession own(NodeAgent agent) throws IOException {
		if (this.own == null) {
			this.own = new NodeSession(agent.endpoint(), ANSWER_TIMEOUT);
		}
		return this.own;
	}

	/**
	 * Return a session with a node that has just confirmed that it leads.
	 * @param named the leader according to the own node, which only a voter knows
	 */
	private NodeSession leader(Membership membership, Response.Leader named) throws IOException {
		NodeSession last = this.leader;
		if (last != null && (!named.isKnown() || named.id() == this.leaderId) && leads(last)) {
			return last;
		}
		closeLeader();
		Response.Leader found = named.isKnown() ? named
				: membership.leader().orElseThrow(() -> new IOException(NO_LEADER));
		NodeSession session = new NodeSession(membership.endpointOf(found), ANSWER_TIMEOUT);
		this.leader = session;
		this.leaderId = found.id();
		if (!leads(session)) {
			throw new IOException(NO_LEADER);
		}
		return session;
	}

	private boolean leads(NodeSession session) {
		try {
			return session.ask(Request.leader(), Response.Leader.class).id() == this.leaderId;
		}
		catch (IOException ex) {
			logger.debug("The last leader does not answer: {}", ex.getMessage());
			return false;
		}
	}

	private static List<NodeInfo> members(NodeSession session) throws IOException {
		return session.ask(Request.members(), Response.Members.class).nodes();
	}

	private static @Nullable NodeReport status(NodeSession session) throws IOException {
		try {
			return NodeReport.read(session.ask(Request.status(), RowBatch.class));
		}
		catch (NodeSession.RefusedException ex) {
			// other engines have no status
			return null;
		}
	}

	private void closeLeader() {
		NodeSession session = this.leader;
		this.leader = null;
		this.committedBefore = 0;
		if (session != null) {
			session.close();
		}
	}

	/**
	 * Close the connections. A further check opens new ones.
	 */
	@Override
	public void close() {
		closeLeader();
		NodeSession session = this.own;
		this.own = null;
		if (session != null) {
			session.close();
		}
	}

}
