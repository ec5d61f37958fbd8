package io.github.dqlite4j.tool.cluster.internal;

import java.io.IOException;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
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
 * {@code disconnect}: ends a connection. It takes the node as well, because another
 * leader gives the same ID to another connection.
 */
@Command(name = "disconnect", description = { "End a connection: stop its statement and roll back its transaction.",
		"The arguments are the first two columns of 'dqlite connections'." })
public final class DisconnectCommand implements Callable<Integer> {

	@Mixin
	private final ClusterOptions options = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(index = "0", paramLabel = "HOST:PORT",
			description = "Address of the node that listed the connection. Also the default of --nodes.")
	private String node = "";

	@Parameters(index = "1", paramLabel = "ID", description = "ID of the connection.")
	private long id;

	@Override
	public Integer call() throws EngineException {
		NodeAddress address = NodeArgument.parse(this.node);
		ClusterAdministration administration = new ClusterAdministration(this.options.clusterOr(address),
				this.options.timeout());
		OpenConnection connection = find(administration, address);
		end(administration, address);
		this.output.say("Ended this connection. Its transaction is rolled back, unless it was already committing.");
		this.output.row(ConnectionsCommand.row(connection, this.output));
		return ExitStatus.OK;
	}

	private OpenConnection find(ClusterAdministration administration, NodeAddress address) throws EngineException {
		try {
			return administration.connections(address)
				.stream()
				.filter((connection) -> connection.id() == this.id)
				.findFirst()
				.orElseThrow(() -> missing(address));
		}
		catch (IOException ex) {
			throw NodeArgument.unreachable(address, ex);
		}
	}

	private void end(ClusterAdministration administration, NodeAddress address) throws EngineException {
		try {
			if (!administration.endConnection(address, this.id)) {
				throw missing(address);
			}
		}
		catch (IOException ex) {
			throw new CommandFailure(ExitStatus.UNKNOWN_OUTCOME,
					"The node " + address + " did not respond, so the connection may or may not have been ended: "
							+ ex.getMessage() + ". Check with 'dqlite connections'.",
					ex);
		}
	}

	private CommandFailure missing(NodeAddress address) {
		return new CommandFailure("The node " + address + " has no connection " + this.id
				+ ": it has ended, or belongs to another leader. Nothing was done. See 'dqlite connections'.");
	}

}
