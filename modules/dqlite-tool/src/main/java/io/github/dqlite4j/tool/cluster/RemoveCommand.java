package io.github.dqlite4j.tool.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code remove}: removes a member.
 */
@Command(name = "remove", description = { "Remove a member from the cluster.",
		"The node is not stopped. It can only join again with an empty data directory." })
public final class RemoveCommand implements Callable<Integer> {

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(paramLabel = "NODE", description = "Address or ID of the member.")
	private String node = "";

	@Override
	public Integer call() throws IOException, EngineException {
		ClusterAdministration administration = this.cluster.administration();
		Members members = new Members(administration);
		NodeInfo member = members.find(this.node);
		if (members.leads(member)) {
			throw new CommandFailure(
					"The node " + member.address() + " is the leader. Transfer leadership first: dqlite transfer");
		}
		Members.change(() -> administration.remove(member.id()));
		this.output.say("Removed node " + member.address() + ". Stop it if it is running, and empty its data directory"
				+ " before it joins again.");
		if (this.output.isJson()) {
			this.output.row(Map.of("id", Members.id(member), "address", member.address(), "removed", true));
		}
		return ExitStatus.OK;
	}

}
