package io.github.dqlite4j.tool.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code transfer}: transfers leadership to another voter.
 */
@Command(name = "transfer", description = "Transfer leadership to another voter, for example before a restart.")
public final class TransferCommand implements Callable<Integer> {

	private static final long PAUSE_NANOS = 20_000_000;

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(paramLabel = "NODE", arity = "0..1",
			description = "Address or ID of the new leader. Default: any other voter.")
	private @Nullable String node;

	@Option(names = "--from", paramLabel = "NODE",
			description = "Do nothing unless this node is the leader. For hooks that run before any node stops.")
	private @Nullable String from;

	@Override
	public Integer call() throws IOException, EngineException {
		ClusterAdministration administration = this.cluster.administration();
		Members members = new Members(administration);
		if (this.from != null && !members.leads(members.find(this.from))) {
			return report(administration, false);
		}
		String previous = administration.leader().toString();
		long target = (this.node != null) ? voter(members.find(this.node)) : 0;
		if (target != 0 && members.leads(members.find(String.valueOf(this.node)))) {
			return report(administration, false);
		}
		if (members.all().stream().filter((member) -> member.role() == NodeRole.VOTER).count() < 2) {
			throw new CommandFailure("There is no other voter. Make one first: dqlite assign NODE voter");
		}
		transfer(administration, target, previous);
		return report(administration, true);
	}

	/**
	 * Transfer leadership. The engine gives up if this takes longer than an election
	 * timeout, for example because the new leader has not received all data yet.
	 */
	private void transfer(ClusterAdministration administration, long target, String previous)
			throws IOException, EngineException {
		Deadline deadline = Deadline.within(this.cluster.timeout());
		boolean accepted = false;
		while (administration.leader().toString().equals(previous)) {
			if (deadline.isOver()) {
				throw new CommandFailure("The node " + previous + " is still the leader: no other voter took over.");
			}
			if (!accepted) {
				accepted = request(administration, target, deadline);
			}
			LockSupport.parkNanos(PAUSE_NANOS);
		}
	}

	private static boolean request(ClusterAdministration administration, long target, Deadline deadline)
			throws IOException, EngineException {
		try {
			Members.change(() -> administration.transferLeadership(target));
			return true;
		}
		catch (EngineException ex) {
			if (deadline.isOver()) {
				throw ex;
			}
			return false;
		}
	}

	private static long voter(NodeInfo member) {
		if (member.role() != NodeRole.VOTER) {
			throw new CommandFailure(
					"The node " + member.address() + " is not a voter and can't become the leader. Make it a voter"
							+ " first: dqlite assign " + member.address() + " voter");
		}
		return member.id();
	}

	private int report(ClusterAdministration administration, boolean transferred) throws IOException {
		String leader = administration.leader().toString();
		this.output.say("The leader is " + (transferred ? "now " + leader + "." : leader + "; nothing was changed."));
		if (this.output.isJson()) {
			this.output.row(Map.of("leader", leader, "transferred", transferred));
		}
		return ExitStatus.OK;
	}

}
