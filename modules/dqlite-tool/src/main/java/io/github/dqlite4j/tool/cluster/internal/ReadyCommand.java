package io.github.dqlite4j.tool.cluster.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code ready}: checks one node, for a readiness probe.
 */
@Command(name = "ready", description = { "Check that a node runs, that its Raft works, and that there is a leader.",
		"Exit code 1 if its Raft has stopped, 3 if it can't be reached or there is no leader." })
public final class ReadyCommand implements Callable<Integer> {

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
		if (hasStopped(new ClusterAdministration(cluster, this.options.timeout()), address)) {
			throw new CommandFailure("The Raft of the node " + address
					+ " has stopped: it neither votes nor receives data. Its log says why. Restart it.");
		}
		NodeAddress leader = new ClusterAdministration(cluster,
				Duration.ofMillis(Math.max(deadline.remainingMillis(), 1)))
			.leader();
		this.output.say("The node " + address + " is ready. The leader is " + leader + ".");
		if (this.output.isJson()) {
			this.output.row(Map.of("address", address.toString(), "leader", leader.toString()));
		}
		return ExitStatus.OK;
	}

	private static boolean hasStopped(ClusterAdministration administration, NodeAddress node) throws EngineException {
		try {
			return administration.status(node).filter((report) -> report.raft() == NodeReport.Raft.STOPPED).isPresent();
		}
		catch (IOException ex) {
			throw NodeArgument.unreachable(node, ex);
		}
	}

}
