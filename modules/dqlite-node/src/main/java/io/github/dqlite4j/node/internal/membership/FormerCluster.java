package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.transport.Parallel.Answer;
import io.github.dqlite4j.node.internal.transport.RaftCallers;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;

/**
 * Looks for the cluster of an empty node that has no other node to ask. If the node has
 * lost its disk, the leader still calls its address, and so does each candidate of an
 * election. The node then refuses to start. It does not join the caller, because its
 * settings would leave it as helpless after the next loss.
 * <p>
 * Nobody calls while the others are down, or if the node was a spare. For these cases,
 * {@link Membership} lets no such cluster begin beyond loopback.
 */
public final class FormerCluster {

	/** The engine calls a missing member once per second, or later if it is busy. */
	private static final Duration LISTENING = Duration.ofMillis(1500);

	private final RaftCallers callers;

	private final Transport transport;

	/**
	 * Prepare the search.
	 * @param callers hears the calls
	 * @param transport how the callers are reached
	 */
	public FormerCluster(RaftCallers callers, Transport transport) {
		this.callers = callers;
		this.transport = transport;
	}

	/**
	 * Make sure that no running cluster counts on a member at the address of this node.
	 * @param self the address
	 * @param bind where the node listens
	 * @param isSelf tells whether an address leads to this node
	 * @throws NodeStartException if one does
	 */
	public void requireNone(NodeAddress self, TcpAddress bind, Predicate<NodeAddress> isSelf)
			throws NodeStartException {
		for (Map.Entry<NodeAddress, Answer<List<NodeInfo>>> caller : Formation.ask(listen(bind), this.transport)
			.entrySet()) {
			List<NodeInfo> answer = caller.getValue().value();
			List<NodeAddress> members = (answer != null)
					? answer.stream().map((member) -> NodeAddress.parse(member.address())).toList()
					: List.of(self, caller.getKey());
			// an engine also goes on calling a member that was removed while it was down
			if (members.stream().anyMatch(isSelf)) {
				throw new NodeStartException(Reason.JOIN_FAILED,
						"The dqlite node at " + self + " has no data and no other node in 'join', but "
								+ caller.getKey() + " still calls it as a member. No second cluster was founded.",
						"Check that its volume is mounted. If the disk is lost, set 'join' to "
								+ members.stream().map(NodeAddress::toString).collect(Collectors.joining(","))
								+ ", and the node gets the data from the others. For a separate cluster, choose"
								+ " another address.");
			}
		}
	}

	private List<NodeAddress> listen(TcpAddress bind) throws NodeStartException {
		try {
			return this.callers.listen(bind, LISTENING);
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.ADDRESS_IN_USE,
					"The dqlite node cannot listen on " + bind + ": " + ex.getMessage() + ".",
					"Give the node another address, or stop the process that uses it (find it with 'ss -ltnp').", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new NodeStartException(Reason.JOIN_FAILED,
					"The start of the dqlite node on " + bind + " was interrupted, and no cluster was founded.",
					"Start it again.", ex);
		}
	}

}
