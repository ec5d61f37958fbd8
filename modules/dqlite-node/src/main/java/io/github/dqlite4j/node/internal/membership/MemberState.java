package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.Parallel;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member of the cluster.
 *
 * @param info the member as listed by the leader
 * @param online whether it answers, and can read the log
 * @param failureDomain its failure domain, 0 if it does not answer
 * @param weight its weight, 0 if it does not answer
 * @param newestFormat the newest format of the log that it can read, 0 if that is not
 * known
 */
public record MemberState(NodeInfo info, boolean online, long failureDomain, long weight, long newestFormat) {

	/**
	 * The weight that a node sets before it stops, so that it gets no role. For other
	 * programs this is the highest possible weight, so they prefer other nodes.
	 */
	static final long LEAVING = -1;

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	/**
	 * Create the state of a member whose format is not known.
	 */
	public MemberState(NodeInfo info, boolean online, long failureDomain, long weight) {
		this(info, online, failureDomain, weight, 0);
	}

	/**
	 * Ask all members for their state. If a node of another cluster answers at the
	 * address of one, that member is offline.
	 * @param own the id of this node, whose answer tells the cluster
	 * @param members the members
	 * @param transport how they are reached
	 * @param logFormat the format that a member must be able to read. All can read the
	 * first, and are not asked for it
	 * @return their states, in the same order
	 */
	static List<MemberState> ask(long own, List<NodeInfo> members, Transport transport, long logFormat) {
		Map<NodeInfo, Description> answers = new HashMap<>();
		long cluster = 0;
		for (var entry : Parallel.ask(members, (member) -> describe(member, transport, logFormat > 1), TIMEOUT)
			.entrySet()) {
			Description answer = entry.getValue().value();
			if (answer != null) {
				answers.put(entry.getKey(), answer);
				cluster = (entry.getKey().id() == own) ? answer.cluster() : cluster;
			}
		}
		long ownCluster = cluster;
		return members.stream().map((member) -> of(member, answers.get(member), ownCluster, logFormat)).toList();
	}

	private static Description describe(NodeInfo member, Transport transport, boolean asksFormat) throws IOException {
		try (NodeSession session = new NodeSession(transport.endpointOf(NodeAddress.parse(member.address())),
				ANSWER_TIMEOUT)) {
			return new Description(session.ask(Request.describe(), Response.Metadata.class),
					session.ask(Request.leaderAndCluster(), Response.Leader.class).cluster(),
					asksFormat ? session.logFormat().newest() : 1);
		}
	}

	private static MemberState of(NodeInfo member, @Nullable Description answer, long cluster, long logFormat) {
		if (answer == null || cluster != 0 && answer.cluster() != 0 && answer.cluster() != cluster) {
			return new MemberState(member, false, 0, 0);
		}
		if (answer.newestFormat() < logFormat) {
			// a node without an identity may be a stranger at the address of a voter
			boolean isMember = answer.cluster() != 0 && answer.cluster() == cluster
					|| answer.cluster() == 0 && member.role() != NodeRole.VOTER;
			return new MemberState(member, false, 0, 0, isMember ? answer.newestFormat() : 0);
		}
		return new MemberState(member, true, answer.metadata().failureDomain(), answer.metadata().weight(),
				answer.newestFormat());
	}

	long id() {
		return this.info.id();
	}

	boolean is(NodeRole role) {
		return this.info.role() == role;
	}

	/**
	 * Return whether the member itself has answered that it can't read the log.
	 */
	boolean isTooOld() {
		return !this.online && this.newestFormat != 0;
	}

	boolean isOnline(NodeRole role) {
		return this.online && is(role);
	}

	/**
	 * Return whether the member can get a higher role.
	 * @return whether it answers and is not about to stop
	 */
	boolean isAvailable() {
		return this.online && this.weight != LEAVING;
	}

	/**
	 * What answers at the address of a member.
	 *
	 * @param metadata its failure domain and weight
	 * @param cluster the identity of its cluster, or 0 if it tells none
	 * @param newestFormat the newest format of the log that it can read; 1 if it was not
	 * asked
	 */
	private record Description(Response.Metadata metadata, long cluster, long newestFormat) {

	}

}
