package io.github.dqlite4j.tool.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.ClusterAdministration;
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
 * {@code add}: adds a node.
 */
@Command(name = "add", description = { "Add a node to the cluster as a spare.",
		"Nodes started with 'server --join' join by themselves. This command is for nodes of other programs that wait to"
				+ " be added." })
public final class AddCommand implements Callable<Integer> {

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(index = "0", paramLabel = "ID", description = "The ID that the node was started with.")
	private String id = "";

	@Parameters(index = "1", paramLabel = "HOST:PORT", description = "The address of the node.")
	private String address = "";

	@Override
	public Integer call() throws IOException, EngineException {
		long number;
		NodeAddress node;
		try {
			number = Long.parseUnsignedLong(this.id.strip());
			node = NodeAddress.parse(this.address);
		}
		catch (IllegalArgumentException ex) {
			throw new CommandFailure(ExitStatus.USAGE, String.valueOf(ex.getMessage()), ex);
		}
		ClusterAdministration administration = this.cluster.administration();
		Members.change(() -> administration.add(number, node));
		this.output
			.say("Added node " + node + " as a spare. To give it another role, run: dqlite assign " + node + " voter");
		if (this.output.isJson()) {
			this.output.row(Map.of("id", this.id.strip(), "address", node.toString(), "role", "spare"));
		}
		return ExitStatus.OK;
	}

}
