package io.github.dqlite4j.tool.cluster.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.MemberState;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code ready}: checks one node, for a readiness probe.
 */
@Command(name = "ready", description = { "Check that a node runs, that its Raft works, and that there is a leader.",
		"Exit code 1 if its Raft has stopped or it needs the data and has not caught up, 3 if it can't be reached or there is no leader." })
public final class ReadyCommand implements Callable<Integer> {

	private static final Duration PAUSE = Duration.ofMillis(100);

	@Mixin
	private final ClusterOptions options = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(paramLabel = "HOST:PORT", description = "Address of the node. Also the default of --nodes.")
	private String node = "";

	@Override
	public Integer call() throws IOException, EngineException {
		NodeAddress address = NodeArgument.parse(this.node);
		Cluster cluster = this.options.clusterOr(address);
		Deadline deadline = Deadline.after(this.options.timeout());
		NodeReport report = status(within(cluster, deadline), address);
		if (report != null && report.raft() == NodeReport.Raft.STOPPED) {
			throw new CommandFailure("The Raft of the node " + address
					+ " has stopped: it neither votes nor receives data. Its log says why. Restart it.");
		}
		NodeAddress leader = within(cluster, deadline).leader();
		// only now is it known which cluster the node must belong to
		report = status(within(cluster, deadline), address);
		if (report != null && report.raft() != NodeReport.Raft.LEADER) {
			requireCaughtUp(cluster, deadline, address, report);
		}
		this.output.say("The node " + address + " is ready. The leader is " + leader + ".");
		if (this.output.isJson()) {
			this.output.row(Map.of("address", address.toString(), "leader", leader.toString()));
		}
		return ExitStatus.OK;
	}

	private static void requireCaughtUp(Cluster cluster, Deadline deadline, NodeAddress node, NodeReport first)
			throws IOException, EngineException {
		long committed = committed(within(cluster, deadline));
		if (first.applied() >= committed && !isFarBehind(first, committed)
				|| !needsData(within(cluster, deadline).members(), node)) {
			return;
		}
		// a voter learns of the last commit with the next heartbeat, and after a restart
		// only once the leader has dialled it
		Deadline patience = Deadline.after(Duration.ofMillis(Math.max(deadline.remainingMillis() * 2 / 3, 1)));
		while (true) {
			NodeReport report = status(within(cluster, deadline), node);
			if (report == null || report.applied() >= committed && !isFarBehind(report, committed)) {
				return;
			}
			if (isFarBehind(report, committed) || patience.isOver()) {
				throw new CommandFailure("The node " + node
						+ (isFarBehind(report, committed) ? " is far behind" : " is behind") + ": it has applied "
						+ report.applied() + " of " + Math.max(committed, report.committed())
						+ " entries of the log. Stop no other node until it has"
						+ " caught up. If it does not, check its log, disk and network.");
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
	}

	private static boolean isFarBehind(NodeReport report, long committed) {
		// a node that has just started has applied nothing, and may need only a moment
		return report.applied() > 0 && MemberState.of(NodeRole.VOTER, report, committed) == MemberState.BEHIND;
	}

	private static long committed(ClusterAdministration administration) {
		try {
			return administration.leaderReport().map((leader) -> leader.status().committed()).orElse(0L);
		}
		catch (IOException | EngineException ex) {
			// a busy leader must not make all other nodes unready
			return 0;
		}
	}

	/**
	 * A node that was asked at another address than its own may be any member.
	 */
	private static boolean needsData(List<NodeInfo> members, NodeAddress node) {
		List<NodeInfo> named = members.stream().filter((member) -> member.address().equals(node.toString())).toList();
		return (named.isEmpty() ? members : named).stream()
			.allMatch((member) -> MemberState.dueRole(member.role(), members) != NodeRole.SPARE);
	}

	private static ClusterAdministration within(Cluster cluster, Deadline deadline) {
		return new ClusterAdministration(cluster, Duration.ofMillis(Math.max(deadline.remainingMillis(), 1)));
	}

	private static @Nullable NodeReport status(ClusterAdministration administration, NodeAddress node)
			throws EngineException {
		try {
			return administration.status(node).orElse(null);
		}
		catch (IOException ex) {
			throw NodeArgument.unreachable(node, ex);
		}
	}

}
