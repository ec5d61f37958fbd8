package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Switches the cluster to a newer {@link LogFormat} once every member can read it, while
 * this node is the leader. Spares count too, since they may get a role at any time.
 * <p>
 * After the switch, the engine refuses to add an older node. One that is added while the
 * switch is being committed, or by the tool, is a spare without data, and
 * {@link RoleKeeper} removes it.
 */
final class FormatSwitch {

	private static final Logger logger = LoggerFactory.getLogger(FormatSwitch.class);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration PAUSE = Duration.ofSeconds(2);

	private static final Duration POLL = Duration.ofMillis(20);

	private final long id;

	private final NodeEndpoint own;

	private final Transport transport;

	private Deadline pause = Deadline.within(Duration.ZERO);

	/**
	 * Create the switch.
	 * @param id the id of this node
	 * @param own where it listens
	 * @param transport how the members are reached
	 */
	FormatSwitch(long id, NodeEndpoint own, Transport transport) {
		this.id = id;
		this.own = own;
		this.transport = transport;
	}

	/**
	 * Switch if that is possible and due. A failure is logged, and a later call tries
	 * again.
	 * @param members the members
	 */
	void advance(List<NodeInfo> members) {
		if (!this.pause.isOver()) {
			return;
		}
		try (NodeSession session = new NodeSession(this.own, ANSWER_TIMEOUT)) {
			LogFormat format = session.logFormat();
			if (format.current() >= format.newest()) {
				this.pause = Deadline.NEVER;
				return;
			}
			if (commonFormat(format, members) > format.current()) {
				commit(session);
			}
		}
		catch (IOException ex) {
			logger.debug("The dqlite node at {} has not switched the format of the log: {}", this.own, ex.getMessage());
		}
		this.pause = Deadline.within(PAUSE);
	}

	/**
	 * Let a switch happen that has waited for this node, before its start ends. The
	 * migrations of its application may need the new format. This gives up at once if
	 * there is no leader, or another member is old or silent.
	 * @param named the leader according to the others, since a spare knows none itself
	 * @param deadline when to stop waiting for another leader to switch
	 */
	void awaitAtStart(Response.@Nullable Leader named, Deadline deadline) {
		try {
			NodeClient self = new NodeClient(this.own, ANSWER_TIMEOUT);
			LogFormat format = self.logFormat();
			Response.Leader known = self.leader();
			Response.Leader leader = (known.isKnown() || named == null) ? known : named;
			if (format.current() >= format.newest() || !leader.isKnown()) {
				return;
			}
			if (leader.id() == this.id) {
				advance(self.members());
			}
			else {
				await(new NodeClient(this.transport.endpointOf(NodeAddress.parse(leader.address())), ANSWER_TIMEOUT),
						deadline.earlier(Deadline.within(PAUSE.plus(ANSWER_TIMEOUT))));
			}
		}
		catch (IOException ex) {
			logger.debug("The dqlite node at {} does not wait for the format of the log: {}", this.own,
					ex.getMessage());
		}
	}

	private void await(NodeClient leader, Deadline deadline) throws IOException {
		LogFormat format = leader.logFormat();
		if (format.current() < format.newest() && commonFormat(format, leader.members()) > format.current()) {
			while (leader.logFormat().equals(format) && !deadline.isOver() && !Thread.currentThread().isInterrupted()) {
				LockSupport.parkNanos(POLL.toNanos());
			}
		}
	}

	/**
	 * Only a leader that has applied all earlier entries gets the write lock, so what it
	 * tells then is up to date. Closing the session releases the lock.
	 */
	private void commit(NodeSession session) throws IOException {
		session.ask(Request.openClusterDatabase(), Response.Empty.class);
		session.ask(Request.execute("BEGIN IMMEDIATE", Parameters.NONE), Response.Result.class);
		LogFormat format = session.logFormat();
		List<NodeInfo> members = session.ask(Request.members(), Response.Members.class).nodes();
		long common = commonFormat(format, members);
		if (common > format.current()
				&& members.equals(session.ask(Request.members(), Response.Members.class).nodes())) {
			OwnCluster.setLogFormat(session, common);
			session.ask(Request.execute("COMMIT", Parameters.NONE), Response.Result.class);
			logger.info("The dqlite cluster has switched to log format {}, because all its members can read it."
					+ " Nodes with an older engine can no longer join", common);
		}
	}

	/**
	 * Return the newest format that all members can read, or 0 if one does not answer.
	 */
	private long commonFormat(LogFormat format, List<NodeInfo> members) {
		return MemberState.ask(this.id, members, this.transport, format.current() + 1)
			.stream()
			.filter((member) -> member.id() != this.id)
			.mapToLong(MemberState::newestFormat)
			.reduce(format.newest(), Math::min);
	}

}
