package io.github.dqlite4j.tool.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;

/**
 * Finds and changes the members of a cluster.
 */
final class Members {

	private final ClusterAdministration administration;

	private final List<NodeInfo> members;

	Members(ClusterAdministration administration) throws IOException, EngineException {
		this.administration = administration;
		this.members = administration.members();
	}

	List<NodeInfo> all() {
		return this.members;
	}

	/**
	 * Find a member.
	 * @param text the address or ID of the member
	 * @throws CommandFailure if there is no such member; the message lists the members
	 */
	NodeInfo find(String text) {
		String wanted = text.strip().toLowerCase(Locale.ROOT);
		return this.members.stream()
			.filter((member) -> member.address().equals(wanted) || id(member).equals(wanted))
			.findFirst()
			.orElseThrow(() -> new CommandFailure(
					"There is no member with the address or ID '" + text + "'. The members are "
							+ this.members.stream().map(NodeInfo::address).collect(Collectors.joining(", ")) + "."));
	}

	static String id(NodeInfo member) {
		return Long.toUnsignedString(member.id());
	}

	boolean leads(NodeInfo member) throws IOException {
		return this.administration.leader().toString().equals(member.address());
	}

	/**
	 * Send a change to the leader. If the connection fails, the change is in doubt.
	 */
	static void change(Change change) throws IOException, EngineException {
		try {
			change.run();
		}
		catch (NoLeaderException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw new CommandFailure(ExitStatus.UNKNOWN_OUTCOME,
					"The leader did not respond, so the change may or may not have been made: " + ex.getMessage()
							+ ". Check with 'dqlite cluster' before you repeat it.",
					ex);
		}
	}

	/**
	 * A request to the leader.
	 */
	@FunctionalInterface
	interface Change {

		void run() throws IOException, EngineException;

	}

}
