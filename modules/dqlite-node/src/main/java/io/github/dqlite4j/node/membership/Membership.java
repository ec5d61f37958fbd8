package io.github.dqlite4j.node.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.KnownMembers;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.directory.MembersFile;
import io.github.dqlite4j.node.directory.NodeIdentity;
import io.github.dqlite4j.node.transport.NodeClient;
import io.github.dqlite4j.node.transport.Parallel;
import io.github.dqlite4j.node.transport.Parallel.Answer;
import io.github.dqlite4j.node.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last known members of the cluster, in memory and on disk. The list always comes
 * from the leader, because the log of a spare does not contain it.
 */
public final class Membership {

	private static final Logger logger = LoggerFactory.getLogger(Membership.class);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final NodeIdentity identity;

	private final List<NodeAddress> configured;

	private final MembersFile file;

	private final Transport transport;

	private volatile List<NodeInfo> members;

	private boolean removalLogged;

	/**
	 * Create the membership of a node.
	 * @param identity the node
	 * @param configured the configured addresses of other nodes
	 * @param file the file that stores the members
	 * @param transport how they are reached
	 */
	public Membership(NodeIdentity identity, List<NodeAddress> configured, MembersFile file, Transport transport) {
		this.identity = identity;
		this.configured = configured;
		this.file = file;
		this.transport = transport;
		this.members = file.read();
	}

	/**
	 * Return the last known members.
	 * @return the members; empty if unknown
	 */
	public List<NodeInfo> members() {
		return this.members;
	}

	/**
	 * Return the addresses of all possible members except this node.
	 * @param further members that are known from another source
	 * @return the addresses, those of known members first
	 */
	public Set<NodeAddress> others(List<NodeInfo> further) {
		Set<NodeAddress> others = new LinkedHashSet<>();
		this.members.forEach((member) -> others.add(NodeAddress.parse(member.address())));
		further.forEach((member) -> others.add(NodeAddress.parse(member.address())));
		others.addAll(this.configured);
		others.remove(NodeAddress.parse(this.identity.address()));
		return others;
	}

	/**
	 * Replace the members and write them to disk.
	 * @param named the members as reported by a leader
	 */
	public void update(List<NodeInfo> named) {
		if (named.isEmpty() || named.equals(this.members)) {
			return;
		}
		this.members = List.copyOf(named);
		try {
			this.file.write(named);
		}
		catch (IOException ex) {
			logger.warn("The dqlite node at {} cannot write the members of its cluster to disk",
					this.identity.address(), ex);
		}
	}

	/**
	 * Ask the leader for the members.
	 * @param leader the leader as reported by this node
	 */
	void refresh(Response.Leader leader) {
		List<NodeInfo> named = leader.isKnown() ? askLeader(leader) : null;
		Optional<List<NodeInfo>> current = (named != null) ? Optional.of(named) : ask(List.of());
		current.ifPresent((list) -> {
			if (role(list).isPresent()) {
				this.removalLogged = false;
				update(list);
			}
			else if (!this.removalLogged) {
				this.removalLogged = true;
				logger.error(
						"The dqlite node {} at {} was removed from its cluster. Stop it. To"
								+ " let it join again, start it with an empty data directory.",
						this.identity.displayId(), this.identity.address());
			}
		});
	}

	/**
	 * Ask the other nodes for the leader, and the leader for the members.
	 * @param further members that are known from another source
	 * @return the members, or empty if no leader is known at the moment
	 */
	public Optional<List<NodeInfo>> ask(List<NodeInfo> further) {
		return leaders(further).map(this::askLeader)
			.filter((list) -> list != null && !list.isEmpty() && !isOtherCluster(list))
			.findFirst();
	}

	/**
	 * A former member may have founded a cluster at its address. A node that is alone
	 * does not pass over one: it was told to join it, and must report that it can't.
	 */
	private boolean isOtherCluster(List<NodeInfo> listed) {
		List<NodeInfo> known = this.members;
		return known.size() > 1 && new KnownMembers(known).isOtherCluster(listed);
	}

	/**
	 * Ask the other nodes for the leader.
	 * @return the leader, or empty if none of them knows one at the moment
	 */
	public Optional<Response.Leader> leader() {
		return leaders(List.of()).findFirst();
	}

	private Stream<Response.Leader> leaders(List<NodeInfo> further) {
		return Parallel
			.ask(others(further),
					(address) -> new NodeClient(this.transport.endpointOf(address), ANSWER_TIMEOUT).leader(), TIMEOUT)
			.values()
			.stream()
			.map(Answer::value)
			.filter((leader) -> leader != null && leader.isKnown())
			.distinct();
	}

	private @Nullable List<NodeInfo> askLeader(Response.Leader leader) {
		try {
			NodeClient query = new NodeClient(this.transport.endpointOf(NodeAddress.parse(leader.address())),
					ANSWER_TIMEOUT);
			return (query.leader().id() == leader.id()) ? query.members() : null;
		}
		catch (IOException ex) {
			logger.debug("The leader at {} does not report the members: {}", leader.address(), ex.getMessage());
			return null;
		}
	}

	/**
	 * Return the role of this node.
	 * @param list the members
	 * @return its role, or empty if it is not a member. A member with the same id and
	 * another address is another node, because the founders of all clusters have the same
	 * id
	 */
	public Optional<NodeRole> role(List<NodeInfo> list) {
		return list.stream()
			.filter((member) -> member.id() == this.identity.id() && member.address().equals(this.identity.address()))
			.map(NodeInfo::role)
			.findFirst();
	}

}
