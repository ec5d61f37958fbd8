package io.github.dqlite4j.testing;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;

/**
 * Three nodes of one cluster, each in its own process. All are voters unless
 * {@link Nodes#roles} is set.
 */
public final class ClusterProcesses {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final List<NodeProcess> nodes;

	private final @Nullable TlsOptions tls;

	ClusterProcesses(List<NodeProcess> nodes, @Nullable TlsOptions tls) {
		this.nodes = List.copyOf(nodes);
		this.tls = tls;
	}

	/**
	 * Return the URL of a database with the addresses of all nodes.
	 * @param database the database, optionally with options
	 */
	public String url(String database) {
		return this.nodes.stream()
			.map(NodeProcess::address)
			.collect(Collectors.joining(",", "jdbc:dqlite://", "/" + database + query()));
	}

	private String query() {
		return (this.tls == null) ? ""
				: "?sslRootCert=" + this.tls.rootCert() + "&sslCert=" + this.tls.cert() + "&sslKey=" + this.tls.key();
	}

	public List<NodeProcess> nodes() {
		return this.nodes;
	}

	/**
	 * Wait for a leader.
	 */
	public NodeProcess leader() {
		return leaderAmong(this.nodes);
	}

	/**
	 * Wait for a leader.
	 * @param some the nodes to ask
	 */
	public NodeProcess leaderAmong(List<NodeProcess> some) {
		try {
			return node(administration(some, this.tls).leader().toString());
		}
		catch (IOException ex) {
			throw new AssertionError("No leader among " + some, ex);
		}
	}

	/**
	 * Wait until another node leads.
	 * @param lost the failed node, which is not asked
	 * @return the new leader
	 */
	public NodeProcess awaitOtherLeader(NodeProcess lost) {
		NodeProcess[] leader = new NodeProcess[1];
		Awaiting.until("another node than " + lost + " leads", () -> {
			leader[0] = leaderAmong(others(lost));
			return leader[0] != lost;
		});
		return leader[0];
	}

	/**
	 * Wait for a node with a role.
	 * @param role the role
	 */
	public NodeProcess awaitNode(NodeRole role) {
		NodeProcess[] found = new NodeProcess[1];
		Awaiting.until("a node is a " + role, () -> {
			for (NodeInfo member : administration(this.nodes, this.tls).members()) {
				found[0] = (member.role() == role) ? node(member.address()) : found[0];
			}
			return found[0] != null;
		});
		return found[0];
	}

	public List<NodeProcess> others(NodeProcess node) {
		return this.nodes.stream().filter((other) -> other != node).toList();
	}

	/**
	 * Transfer leadership to a node. This is repeated, because a node that was just
	 * started may be too far behind.
	 * @param node the new leader
	 */
	public void transferLeadershipTo(NodeProcess node) {
		Awaiting.until(node + " leads", () -> {
			if (leader() != node) {
				requestTransferTo(node);
			}
			return leader() == node;
		});
	}

	private void requestTransferTo(NodeProcess node) throws IOException, EngineException {
		ClusterAdministration administration = administration(this.nodes, this.tls);
		for (NodeInfo member : administration.members()) {
			if (member.address().equals(node.address())) {
				administration.transferLeadership(member.id());
			}
		}
	}

	private NodeProcess node(String address) {
		return this.nodes.stream()
			.filter((node) -> node.address().equals(address))
			.findFirst()
			.orElseThrow(() -> new AssertionError("The leader " + address + " is none of " + this.nodes));
	}

	static ClusterAdministration administration(List<NodeProcess> nodes, @Nullable TlsOptions tls) {
		return new ClusterAdministration(nodes.stream().map((node) -> NodeAddress.parse(node.address())).toList(),
				TIMEOUT, (tls != null) ? new ClientTls(tls) : null);
	}

}
