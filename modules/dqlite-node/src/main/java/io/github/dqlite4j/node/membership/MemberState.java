package io.github.dqlite4j.node.membership;

import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.transport.NodeClient;
import io.github.dqlite4j.node.transport.Parallel;
import io.github.dqlite4j.node.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member of the cluster.
 *
 * @param info the member as listed by the leader
 * @param online whether it answers
 * @param failureDomain its failure domain, 0 if it does not answer
 * @param weight its weight, 0 if it does not answer
 */
public record MemberState(NodeInfo info, boolean online, long failureDomain, long weight) {

	/**
	 * The weight that a node sets before it stops, so that it gets no role. For other
	 * programs this is the highest possible weight, so they prefer other nodes.
	 */
	static final long LEAVING = -1;

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	/**
	 * Ask all members for their state.
	 * @param members the members
	 * @param transport how they are reached
	 * @return their states, in the same order
	 */
	static List<MemberState> ask(List<NodeInfo> members, Transport transport) {
		return Parallel
			.ask(members,
					(member) -> new NodeClient(transport.endpointOf(NodeAddress.parse(member.address())),
							ANSWER_TIMEOUT)
						.describe(),
					TIMEOUT)
			.entrySet()
			.stream()
			.map((entry) -> of(entry.getKey(), entry.getValue().value()))
			.toList();
	}

	private static MemberState of(NodeInfo member, Response.@Nullable Metadata description) {
		return (description != null) ? new MemberState(member, true, description.failureDomain(), description.weight())
				: new MemberState(member, false, 0, 0);
	}

	long id() {
		return this.info.id();
	}

	boolean is(NodeRole role) {
		return this.info.role() == role;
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

}
