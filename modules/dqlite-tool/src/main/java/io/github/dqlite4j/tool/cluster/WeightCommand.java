package io.github.dqlite4j.tool.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code weight}: sets the weight of a node.
 */
@Command(name = "weight", description = { "Set the weight of a node.",
		"Nodes with a lower weight are preferred as voters. The weight is lost when the node" + " stops." })
public final class WeightCommand implements Callable<Integer> {

	@Mixin
	private final ClusterOptions options = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(index = "0", paramLabel = "NODE", description = "Address or ID of the member.")
	private String node = "";

	@Parameters(index = "1", paramLabel = "WEIGHT", description = "0 or more.")
	private long weight;

	@Override
	public Integer call() throws IOException, EngineException {
		if (this.weight < 0) {
			throw new CommandFailure(ExitStatus.USAGE, "the weight is " + this.weight + ": use 0 or more", null);
		}
		ClusterAdministration administration = this.options.administration();
		NodeInfo member = new Members(administration).find(this.node);
		administration.setWeight(NodeAddress.parse(member.address()), this.weight);
		this.output.say("The node " + member.address() + " now has the weight " + this.weight + ".");
		if (this.output.isJson()) {
			this.output.row(Map.of("address", member.address(), "weight", this.weight));
		}
		return ExitStatus.OK;
	}

}
