package io.github.dqlite4j.testing;

import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import static io.github.dqlite4j.testing.ProductClasses.call;
import static io.github.dqlite4j.testing.ProductClasses.named;

/**
 * The list of a cluster's nodes, which finds their leader and closes them. For nodes in
 * this JVM: <pre>
 * TestCluster&lt;DqliteNode&gt; nodes = new TestCluster&lt;&gt;(DqliteNode::address);
 * nodes.add(DqliteNode.builder(directory).join(nodes.addresses()).start());
 * </pre>
 *
 * @param <N> the type of the nodes
 * @see ClusterProcesses
 */
public class TestCluster<N extends AutoCloseable> extends AbstractList<N> implements AutoCloseable {

	/**
	 * The time for one question, after which it is asked again.
	 */
	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final List<N> nodes = new CopyOnWriteArrayList<>();

	private final Function<N, String> addressOf;

	private final Properties credentials = new Properties();

	private String options = "";

	/**
	 * Create a cluster without nodes.
	 * @param addressOf returns the address of a node, or an empty text before it has one
	 */
	public TestCluster(Function<N, String> addressOf) {
		this.addressOf = addressOf;
	}

	/**
	 * Ask the nodes with their secret.
	 */
	public void useSecret(String secret) {
		this.credentials.setProperty("password", secret);
	}

	/**
	 * Add options to each {@link #url(String) URL}, and ask the nodes with them.
	 * @param options the options, starting with a question mark
	 */
	public void useOptions(String options) {
		this.options = options;
	}

	/**
	 * Add a node, and return it.
	 */
	public N keep(N node) {
		add(node);
		return node;
	}

	/**
	 * Return the addresses of the nodes, each once.
	 */
	public List<String> addresses() {
		return addresses(this.nodes);
	}

	private List<String> addresses(List<N> some) {
		return some.stream().map(this.addressOf).filter((address) -> !address.isEmpty()).distinct().toList();
	}

	/**
	 * Return the addresses of the nodes, separated by commas.
	 */
	public String addressList() {
		return String.join(",", addresses());
	}

	/**
	 * Return the URL of a database with the addresses of all nodes.
	 */
	public String url(String database) {
		return url(this.nodes, database);
	}

	private String url(List<N> some, String database) {
		return "jdbc:dqlite://" + String.join(",", addresses(some)) + "/" + database + this.options;
	}

	/**
	 * Return the node that was added last with an address.
	 */
	public N at(String address) {
		return this.nodes.stream()
			.filter((node) -> this.addressOf.apply(node).equals(address))
			.reduce((earlier, later) -> later)
			.orElseThrow(() -> new AssertionError(address + " is none of " + this.nodes));
	}

	/**
	 * Return all nodes but one.
	 */
	public List<N> others(N node) {
		return this.nodes.stream().filter((other) -> other != node).toList();
	}

	/**
	 * Wait for a leader.
	 */
	public N leader() {
		return leaderAmong(this.nodes);
	}

	/**
	 * Wait for a leader.
	 * @param some the nodes to ask
	 */
	public N leaderAmong(List<N> some) {
		return at(Awaiting.value(some + " know a leader", () -> askForLeader(some), (address) -> true));
	}

	/**
	 * Wait for a leader, and return the other nodes.
	 */
	public List<N> followers() {
		return others(leader());
	}

	/**
	 * Wait until another node leads.
	 * @param lost the failed node, which is not asked
	 * @return the new leader
	 */
	public N awaitOtherLeader(N lost) {
		return Awaiting.value("another node than " + lost + " leads", () -> at(askForLeader(others(lost))),
				(leader) -> leader != lost);
	}

	/**
	 * Wait until the cluster has as many voters as this list has addresses.
	 */
	public void awaitVoters() {
		Awaiting.until("all nodes vote", () -> askForMembers("VOTER").size() == addresses().size());
	}

	/**
	 * Wait for a node with a role.
	 * @param role a {@code NodeRole}
	 */
	public N awaitNode(Enum<?> role) {
		List<String> found = Awaiting.value("a node is a " + role, () -> askForMembers(role.name()),
				(addresses) -> !addresses.isEmpty());
		return at(found.get(found.size() - 1));
	}

	/**
	 * Transfer leadership to a node. This is repeated, because a node that was just
	 * started may be too far behind.
	 * @param node the new leader
	 */
	public void transferLeadershipTo(N node) {
		String address = this.addressOf.apply(node);
		Awaiting.until(node + " leads", () -> {
			if (askForLeader(this.nodes).equals(address)) {
				return true;
			}
			Object administration = administration(this.nodes);
			for (Object member : (List<?>) call(administration, "members")) {
				if (call(member, "address").equals(address)) {
					call(administration, "transferLeadership", call(member, "id"));
				}
			}
			return askForLeader(this.nodes).equals(address);
		});
	}

	private String askForLeader(List<N> some) throws Exception {
		return call(administration(some), "leader").toString();
	}

	private List<String> askForMembers(String role) throws Exception {
		List<String> addresses = new ArrayList<>();
		for (Object member : (List<?>) call(administration(this.nodes), "members")) {
			if (((Enum<?>) call(member, "role")).name().equals(role)) {
				addresses.add((String) call(member, "address"));
			}
		}
		return addresses;
	}

	/**
	 * Return a {@code ClusterAdministration} that shares nothing with the connections of
	 * the test.
	 */
	Object administration(List<N> some) throws Exception {
		Object parsed = call(named("jdbc.DqliteUrl"), "parse", url(some, "app"), this.credentials);
		return call(named("client.ClusterAdministration"), "new", call(named("client.Cluster"), "new", parsed),
				TIMEOUT);
	}

	@Override
	public N get(int index) {
		return this.nodes.get(index);
	}

	@Override
	public N set(int index, N node) {
		return this.nodes.set(index, node);
	}

	@Override
	public void add(int index, N node) {
		this.nodes.add(index, node);
	}

	@Override
	public N remove(int index) {
		return this.nodes.remove(index);
	}

	@Override
	public int size() {
		return this.nodes.size();
	}

	/**
	 * Close the nodes in the order of the list, in which they stay.
	 */
	@Override
	public void close() {
		for (N node : this.nodes) {
			try {
				node.close();
			}
			catch (Exception ex) {
				throw new IllegalStateException(node + " can't be closed", ex);
			}
		}
	}

}
