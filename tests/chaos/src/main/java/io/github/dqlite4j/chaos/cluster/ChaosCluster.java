package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.BareNodeMain;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster of voters, each in a separate process.
 */
public final class ChaosCluster implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ChaosCluster.class);

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final String LATENCY_MILLIS = "30";

	private final Path directory;

	private final Topology topology;

	private final List<String> databases;

	private final List<Member> members = new ArrayList<>();

	private final List<SmallDisk> disks = new ArrayList<>();

	private final Links links = new Links();

	private int launched;

	private long transfers;

	private ChaosCluster(Topology topology, List<String> databases, Path directory) {
		this.topology = topology;
		this.databases = databases;
		this.directory = directory;
	}

	/**
	 * Start the nodes and wait until all of them are voters.
	 * @param topology the topology of the nodes
	 * @param size the number of nodes
	 * @param databases the names of the databases
	 * @param directory the directory for data and logs
	 * @throws IOException if something can't be started
	 */
	public static ChaosCluster start(Topology topology, int size, List<String> databases, Path directory)
			throws IOException {
		ChaosCluster cluster = new ChaosCluster(topology, databases, Files.createDirectories(directory));
		boolean started = false;
		try {
			for (int number = 0; number < size; number++) {
				cluster.members.add(cluster.launch(number));
			}
			cluster.members.forEach((member) -> member.process().awaitReady());
			cluster.awaitVoters();
			started = true;
			return cluster;
		}
		finally {
			if (!started) {
				cluster.close();
			}
		}
	}

	private Member launch(int number) throws IOException {
		List<String> arguments = new ArrayList<>(options());
		if (this.topology == Topology.PROXIED) {
			NodeAddress listen = new NodeAddress("127.0.0.1", FreePort.next());
			arguments.addAll(List.of("--id", Long.toString(Links.id(number)), "--address", this.links.add(listen),
					"--listen", listen.toString()));
		}
		else if (number > 0) {
			arguments.addAll(List.of("--join", this.members.get(0).process().awaitReady().address()));
		}
		if (this.topology == Topology.SMALL_DISKS) {
			this.disks.add(SmallDisk.mount(Files.createDirectories(place(number))));
		}
		return new Member(number, launch(number, arguments));
	}

	private NodeProcess launch(int number, List<String> arguments) {
		List<String> wrapper = (this.topology == Topology.SMALL_DISKS) ? this.disks.get(number).wrapper() : List.of();
		this.launched++;
		NodeProcess.Program program = (this.topology == Topology.PROXIED) ? BareNodeMain.PROGRAM
				: NodeProcess.Program.NODE;
		return NodeProcess.launch(program.wrappedBy(wrapper), place(number).resolve("node" + this.launched), arguments);
	}

	private List<String> options() {
		return List.of("--latency", LATENCY_MILLIS, "--database", String.join(",", this.databases));
	}

	private Path place(int number) {
		return this.directory.resolve("place" + number);
	}

	/**
	 * Add every node that is not a member, and make every member a voter.
	 */
	private void awaitVoters() {
		Awaiting.until("all nodes are voters", () -> {
			ClusterAdministration administration = administration();
			List<NodeInfo> known = administration.members();
			for (Member member : this.members) {
				NodeInfo info = find(known, member);
				if (info == null) {
					administration.add(Links.id(member.number()), NodeAddress.parse(member.address()));
				}
				else if (info.role() != NodeRole.VOTER) {
					administration.assign(info.id(), NodeRole.VOTER);
				}
			}
			return known.size() == this.members.size()
					&& known.stream().allMatch((node) -> node.role() == NodeRole.VOTER);
		});
	}

	private static @Nullable NodeInfo find(List<NodeInfo> known, Member member) {
		return known.stream().filter((node) -> node.address().equals(member.address())).findFirst().orElse(null);
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(
				this.members.stream().map((member) -> NodeAddress.parse(member.address())).toList(), TIMEOUT);
	}

	/**
	 * Return the members, sorted by number.
	 */
	public List<Member> members() {
		return Collections.unmodifiableList(this.members);
	}

	/**
	 * Return the leader. Waits until there is one.
	 * @throws IOException if there is no leader in time
	 */
	public Member leader() throws IOException {
		String address = administration().leader().toString();
		return this.members.stream()
			.filter((member) -> member.address().equals(address))
			.findFirst()
			.orElseThrow(() -> new IOException("The leader " + address + " is not one of " + this.members));
	}

	/**
	 * Transfer leadership to another voter.
	 * @param random chooses the voter
	 * @throws IOException if no leader can be reached
	 */
	public void transferLeadership(Random random) throws IOException {
		ClusterAdministration administration = administration();
		NodeAddress leader = administration.leader();
		try {
			List<NodeInfo> others = administration.members()
				.stream()
				.filter((node) -> node.role() == NodeRole.VOTER && !node.address().equals(leader.toString()))
				.toList();
			NodeInfo next = others.get(random.nextInt(others.size()));
			administration.transferLeadership(next.id());
			this.transfers++;
			logger.info("{} has transferred leadership to {}", leader, next.address());
		}
		catch (IOException | EngineException ex) {
			// The new leader has not caught up, or there was an election.
			logger.info("{} did not transfer leadership: {}", leader, ex.getMessage());
		}
	}

	/**
	 * Return the number of requested leadership transfers.
	 */
	public long transfers() {
		return this.transfers;
	}

	/**
	 * Remove a stopped member and start an empty node in its place, with the same
	 * address.
	 * @param member the member
	 */
	public void replace(Member member) {
		Awaiting.until(member + " is removed", () -> {
			ClusterAdministration administration = administration();
			NodeInfo info = find(administration.members(), member);
			if (info != null) {
				administration.remove(info.id());
			}
			return find(administration.members(), member) == null;
		});
		String others = this.members.stream()
			.filter((other) -> other != member)
			.map(Member::address)
			.collect(Collectors.joining(","));
		List<String> arguments = new ArrayList<>(options());
		arguments.addAll(List.of("--address", member.address(), "--join", others));
		member.replaceBy(launch(member.number(), arguments));
		member.process().awaitReady();
		awaitVoters();
	}

	/**
	 * Return the small file system of a member.
	 * @param member the member
	 * @throws IndexOutOfBoundsException if the topology has no small disks
	 */
	public SmallDisk disk(Member member) {
		return this.disks.get(member.number());
	}

	/**
	 * Return the links between the members, which can be cut if the topology has proxies.
	 */
	public Links links() {
		return this.links;
	}

	/**
	 * Return the names of the databases.
	 */
	public List<String> databases() {
		return this.databases;
	}

	/**
	 * Return the URL of a database.
	 * @param database its name
	 */
	public String url(String database) {
		return "jdbc:dqlite://" + String.join(",", addresses()) + "/" + database + "?busyTimeout=30s";
	}

	/**
	 * Write to a database.
	 * @param database its name
	 * @throws IOException if the write fails
	 */
	public void write(String database) throws IOException {
		try (Connection connection = DriverManager.getConnection(url(database));
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("UPDATE fence SET passed = passed + 1");
		}
		catch (SQLException ex) {
			throw new IOException("Writing to the database " + database + " failed", ex);
		}
	}

	/**
	 * Return the addresses of all members.
	 */
	public List<String> addresses() {
		return this.members.stream().map(Member::address).toList();
	}

	@Override
	public void close() throws IOException {
		this.members.forEach((member) -> member.process().close());
		this.disks.forEach(SmallDisk::close);
		this.links.close();
	}

}
