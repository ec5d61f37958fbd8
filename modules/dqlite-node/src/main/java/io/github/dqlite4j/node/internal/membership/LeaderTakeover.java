package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession.RefusedException;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over leadership from a node whose engine is too old for the driver. This happens
 * during a rolling upgrade: an upgraded application can't use its database while such a
 * node is the leader.
 * <p>
 * Old engines may crash if leadership is transferred while prepared statements write
 * (seen with 1.11.1). Therefore all writers are held back. The node's own log contains
 * the names of their databases.
 */
public final class LeaderTakeover {

	private static final Logger logger = LoggerFactory.getLogger(LeaderTakeover.class);

	/**
	 * Engines before 1.18.2 dump a database that does not exist as two empty files.
	 */
	private static final Request PROBE = Request.dump(new DatabaseName("no-such-database"));

	private static final Duration START_TIMEOUT = Duration.ofSeconds(15);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration FENCE_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration PAUSE = Duration.ofMillis(5);

	private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

	private final NodeIdentity identity;

	private final NodeClient self;

	private final Path directory;

	private final Membership membership;

	private final Transport transport;

	private final LongConsumer oldLeaderListener;

	/**
	 * Create the takeover.
	 * @param identity the node that may take over
	 * @param endpoint how this process reaches the node
	 * @param directory its data directory
	 * @param membership the members of its cluster
	 * @param transport how they are reached
	 * @param oldLeaderListener is told the id of a leader that is too old
	 */
	public LeaderTakeover(NodeIdentity identity, NodeEndpoint endpoint, Path directory, Membership membership,
			Transport transport, LongConsumer oldLeaderListener) {
		this.identity = identity;
		this.self = new NodeClient(endpoint, ANSWER_TIMEOUT);
		this.directory = directory;
		this.membership = membership;
		this.transport = transport;
		this.oldLeaderListener = oldLeaderListener;
	}

	/**
	 * Take over leadership if necessary, before the node is used. A failure is logged and
	 * does not prevent the start.
	 * @return the leader that the other nodes have named, if any
	 */
	public Optional<Response.Leader> atStart() {
		Deadline deadline = Deadline.within(START_TIMEOUT);
		while (true) {
			try {
				Optional<Response.Leader> leader = this.membership.leader();
				if (leader.isPresent()) {
					from(leader.get());
				}
				return leader;
			}
			catch (IOException ex) {
				if (deadline.isOver() || Thread.currentThread().isInterrupted()) {
					logger.warn("The dqlite node at {} could not take over leadership and will try again later: {}",
							this.identity.address(), ex.getMessage());
					return Optional.empty();
				}
				LockSupport.parkNanos(RETRY_PAUSE.toNanos());
			}
		}
	}

	/**
	 * Take over leadership if necessary.
	 * @param leader the leader
	 * @return {@code false} if the leader's engine is new enough
	 * @throws IOException if the takeover failed and should be tried again
	 */
	public boolean from(Response.Leader leader) throws IOException {
		NodeEndpoint endpoint = this.transport.endpointOf(NodeAddress.parse(leader.address()));
		if (leader.id() == this.identity.id() || !isTooOld(endpoint)) {
			return false;
		}
		this.oldLeaderListener.accept(leader.id());
		NodeClient commands = new NodeClient(endpoint, ANSWER_TIMEOUT);
		if (this.membership.role(commands.members()).orElse(NodeRole.SPARE) != NodeRole.VOTER) {
			commands.assign(this.identity.id(), NodeRole.VOTER);
		}
		Set<DatabaseName> databases = RaftDirectory.readQuickly(this.directory).databases();
		try (WriteFence fence = new WriteFence(endpoint, databases, FENCE_TIMEOUT)) {
			if (!fence.isComplete()) {
				throw new IOException("writers at " + leader.address() + " could not be held back");
			}
			commands.transferLeadership(this.identity.id());
		}
		awaitLeadership();
		logger.info("The dqlite node at {} took over leadership from {}, because the engine of that node is too old."
				+ " Upgrade the other nodes soon", this.identity.address(), leader.address());
		return true;
	}

	private static boolean isTooOld(NodeEndpoint leader) throws IOException {
		try {
			new NodeClient(leader, ANSWER_TIMEOUT).ask(PROBE, Response.Empty.class);
			return false;
		}
		catch (RefusedException ex) {
			return false;
		}
		catch (ProtocolException ex) {
			// the two empty files, which only a dump can read
			return true;
		}
	}

	private void awaitLeadership() throws IOException {
		Deadline deadline = Deadline.within(ANSWER_TIMEOUT);
		while (this.self.leader().id() != this.identity.id()) {
			if (deadline.isOver()) {
				throw new IOException("another node was elected");
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
	}

}
