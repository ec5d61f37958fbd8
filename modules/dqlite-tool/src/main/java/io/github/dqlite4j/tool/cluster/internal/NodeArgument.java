package io.github.dqlite4j.tool.cluster.internal;

import java.io.IOException;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.FailureReporter;

/**
 * The one node that a command speaks to.
 */
final class NodeArgument {

	private NodeArgument() {
	}

	static NodeAddress parse(String text) {
		try {
			return NodeAddress.parse(text.strip());
		}
		catch (IllegalArgumentException ex) {
			throw new CommandFailure(ExitStatus.USAGE, String.valueOf(ex.getMessage()), ex);
		}
	}

	static CommandFailure unreachable(NodeAddress node, IOException cause) {
		return new CommandFailure(ExitStatus.UNREACHABLE,
				"The node " + node + " can't be reached: " + FailureReporter.describe(cause), cause);
	}

}
