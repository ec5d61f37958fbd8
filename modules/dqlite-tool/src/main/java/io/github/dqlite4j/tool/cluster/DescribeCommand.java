package io.github.dqlite4j.tool.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code describe}: shows failure domains and weights.
 */
@Command(name = "describe", description = "Show the failure domain and weight of nodes.")
public final class DescribeCommand implements Callable<Integer> {

	@Mixin
	private final ClusterOptions options = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(paramLabel = "NODE", arity = "0..*", description = "Addresses or IDs. Default: all members.")
	private List<String> nodes = new ArrayList<>();

	@Override
	public Integer call() throws IOException, EngineException {
		ClusterAdministration administration = this.options.administration();
		Members members = new Members(administration);
		List<NodeInfo> asked = this.nodes.isEmpty() ? members.all() : this.nodes.stream().map(members::find).toList();
		List<Map<String, Object>> rows = new ArrayList<>();
		boolean complete = true;
		for (NodeInfo member : asked) {
			Map<String, Object> row = new LinkedHashMap<>();
			row.put("id", Members.id(member));
			row.put("address", member.address());
			complete &= describe(administration, member, row);
			rows.add(row);
		}
		this.output.rows(rows);
		return complete ? ExitStatus.OK : ExitStatus.UNREACHABLE;
	}

	private boolean describe(ClusterAdministration administration, NodeInfo member, Map<String, Object> row)
			throws EngineException {
		row.put("failure_domain", null);
		row.put("weight", null);
		try {
			Response.Metadata metadata = administration.describe(NodeAddress.parse(member.address()));
			row.put("failure_domain", Long.toUnsignedString(metadata.failureDomain()));
			row.put("weight", Long.toUnsignedString(metadata.weight()));
			return true;
		}
		catch (IOException ex) {
			this.output.err().println("dqlite: the node " + member.address() + " does not respond: " + ex.getMessage());
			return false;
		}
	}

}
