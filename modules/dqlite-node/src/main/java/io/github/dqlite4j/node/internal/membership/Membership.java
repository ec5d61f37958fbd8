package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.internal.KnownMembers;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.Parallel;
import io.github.dqlite4j.node.internal.transport.Parallel.Answer;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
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

	private final OwnCluster cluster;

	private final List<NodeAddress> configured;

	private final MembersFile file;

	private final Transport transport;

	private volatile List<NodeInfo> members;

	private volatile boolean requiresJoin;

	private boolean removalLogged;

	private boolean missingJoinLogged;

	/**
	 * Create the membership of a node.
	 * @param identity the node
	 * @param cluster the identity of its cluster
	 * @param configured the configured addresses of other nodes
	 * @param file the file that stores the members
	 * @param transport how they are reached
	 */
	public Membership(NodeIdentity identity, OwnCluster cluster, List<NodeAddress> configured, MembersFile file,
			Transport transport) {
		this.identity = identity;
		this.cluster = cluster;
		this.configured = configured;
		this.file = file;
		this.transport = transport;
		this.members = file.read();
	}

	public OwnCluster cluster() {
		return this.cluster;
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
		if (this.configured.isEmpty() && named.size() > 1 && !this.missingJoinLogged) {
			this.missingJoinLogged = true;
			logger.warn("{}", missingJoin(named));
		}
		if (named.isEmpty() || named.equals(this.members)) {
			return;
		}
		this.members = List.copyOf(named);
		this.file.writeOrRepeat(this.members);
	}

	/**
	 * Keep the node from getting a second member unless its settings name another node.
	 * After the loss of its disk, only they tell it that it belonged to a cluster.
	 */
	public void requireJoin() {
		this.requiresJoin = true;
	}

	/**
	 * Return the members that this leader must remove again, because it was alone and
	 * lacks the setting {@code join}. The engine adds whoever asks, but as a spare, which
	 * gets no data. A cluster that has several members already goes on.
	 * @param named the members according to its log
	 */
	List<NodeInfo> unwelcome(List<NodeInfo> named) {
		List<NodeInfo> others = named.stream().filter((member) -> member.id() != this.identity.id()).toList();
		return (lacksJoin() && this.members.size() <= 1
				&& others.stream().allMatch((member) -> member.role() == NodeRole.SPARE)) ? others : List.of();
	}

	/**
	 * Return a warning if the node has other members, and lacks the required setting.
	 * @return the warning, or {@code null}
	 */
	public @Nullable String joinWarning() {
		List<NodeInfo> known = this.members;
		return (lacksJoin() && known.size() > 1) ? missingJoin(known) : null;
	}

	private boolean lacksJoin() {
		return this.requiresJoin && this.configured.isEmpty();
	}

	private String missingJoin(List<NodeInfo> named) {
		return "The dqlite node at " + this.identity.address() + " has no other node in 'join', so it could found a"
				+ " second cluster if it lost its disk. " + remedyForMissingJoin(named);
	}

	static String remedyForMissingJoin(List<NodeInfo> members) {
		return "Restart it with 'join' set to "
				+ members.stream().map(NodeInfo::address).collect(Collectors.joining(",")) + ".";
	}

	/**
	 * Ask the leader for the members.
	 * @param leader the leader as reported by this node
	 */
	void refresh(Response.Leader leader) {
		View own = leader.isKnown() ? askLeader(leader) : null;
		try {
			Optional<List<NodeInfo>> current = (own != null && !hasOtherIdentity(own)) ? Optional.of(accept(own))
					: ask(List.of());
			current.ifPresent(this::updateUnlessRemoved);
		}
		catch (NodeStartException ex) {
			logRemoval(ex.problem() + " Stop it. " + ex.remedy());
		}
	}

	private void updateUnlessRemoved(List<NodeInfo> list) {
		if (role(list).isPresent()) {
			this.removalLogged = false;
			update(list);
		}
		else {
			logRemoval("The dqlite node " + this.identity.displayId() + " at " + this.identity.address()
					+ " was removed from its cluster. Stop it. To let it join again, start it with an empty data"
					+ " directory.");
		}
	}

	private void logRemoval(String message) {
		if (!this.removalLogged) {
			this.removalLogged = true;
			logger.error("{}", message);
		}
	}

	/**
	 * Ask the other nodes for the leader, and the leader for the members. Other clusters
	 * are passed over, because a former member may have founded one at its address.
	 * @param further members that are known from another source
	 * @return the members, or empty if no leader is known at the moment
	 * @throws NodeStartException if the cluster was recovered without this node, or if
	 * the node is alone and was told to join another cluster
	 */
	public Optional<List<NodeInfo>> ask(List<NodeInfo> further) throws NodeStartException {
		List<View> views = leaders(further).map(this::askLeader)
			.filter(Objects::nonNull)
			.filter((view) -> !view.members().isEmpty())
			.toList();
		List<NodeInfo> known = this.members;
		boolean alone = Stream.concat(known.stream(), further.stream())
			.allMatch((member) -> member.id() == this.identity.id());
		ClusterIdentity own = this.cluster.identity();
		View found = null;
		for (View view : views) {
			ClusterIdentity told = view.identity();
			if (own == null || told == null) {
				boolean isOther = known.size() > 1 && new KnownMembers(known).isOtherCluster(view.members());
				found = (found != null || isOther) ? found : view;
			}
			else if (own.equals(told)) {
				found = view;
			}
			else if (alone || told.succeeds(own)) {
				throw otherCluster(this.identity, own, told, view.members());
			}
		}
		return Optional.ofNullable(found).map(this::accept);
	}

	private boolean hasOtherIdentity(View view) {
		ClusterIdentity own = this.cluster.identity();
		return own != null && view.identity() != null && !own.equals(view.identity());
	}

	private List<NodeInfo> accept(View view) {
		if (role(view.members()).isPresent()) {
			this.cluster.learn(view.identity());
		}
		return view.members();
	}

	static NodeStartException otherCluster(NodeIdentity node, ClusterIdentity own, ClusterIdentity other,
			List<NodeInfo> members) {
		String has = "The dqlite node " + node.displayId() + " at " + node.address() + " has data of the cluster "
				+ own;
		List<String> addresses = members.stream().map(NodeInfo::address).toList();
		String empty = "To let it join them as a new node, empty the directory after saving any data you still need.";
		if (other.succeeds(own)) {
			return new NodeStartException(Reason.NO_MEMBER,
					has + ", and was removed from its cluster by a recovery. The" + " members of the recovered cluster "
							+ other + " are " + addresses + ".",
					empty);
		}
		return new NodeStartException(Reason.NO_MEMBER,
				has + ", but the nodes " + addresses + " belong to the cluster " + other + ".",
				empty + " If they are meant to belong to another cluster, correct the addresses to join; otherwise stop"
						+ " them.");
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

	private @Nullable View askLeader(Response.Leader leader) {
		try (NodeSession session = new NodeSession(endpointOf(leader), ANSWER_TIMEOUT)) {
			Response.Leader answer = session.ask(Request.leaderAndCluster(), Response.Leader.class);
			return (answer.id() == leader.id()) ? new View(ClusterIdentity.of(answer),
					session.ask(Request.members(), Response.Members.class).nodes()) : null;
		}
		catch (IOException ex) {
			logger.debug("The leader at {} does not report the members: {}", leader.address(), ex.getMessage());
			return null;
		}
	}

	/**
	 * Return how to reach a leader.
	 * @param leader the leader
	 * @return its endpoint
	 * @throws IOException if its host cannot be resolved at the moment
	 */
	public NodeEndpoint endpointOf(Response.Leader leader) throws IOException {
		return this.transport.endpointOf(NodeAddress.parse(leader.address()));
	}

	/**
	 * Return whether the node's own log has the entry that added it. It then also has
	 * everything that was committed before.
	 * @param logged the members according to that log
	 * @return whether the node is among them
	 */
	public boolean isLogged(List<NodeInfo> logged) {
		return logged.stream().anyMatch((member) -> member.id() == this.identity.id());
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

	/**
	 * What a leader says about its cluster.
	 *
	 * @param identity the identity, or {@code null} if it tells none
	 * @param members the members
	 */
	private record View(@Nullable ClusterIdentity identity, List<NodeInfo> members) {

	}

}
