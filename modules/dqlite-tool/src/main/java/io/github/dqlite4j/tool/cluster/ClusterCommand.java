package io.github.dqlite4j.tool.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ArchiveState;
import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.LeaderReport;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.internal.MemberState;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code cluster}: lists the members.
 */
@Command(name = "cluster", description = { "List the members: ID, address, role, leader, and whether they respond.",
		"Also shows their state, that of their Raft and archive, and how many entries of the log they lack." })
public final class ClusterCommand implements Callable<Integer> {

	private static final Duration PATIENCE = Duration.ofSeconds(2);

	@Mixin
	private final ClusterOptions options = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Override
	public Integer call() throws IOException, EngineException {
		Cluster cluster = this.options.cluster();
		ClusterAdministration administration = new ClusterAdministration(cluster, this.options.timeout());
		String leader = administration.leader().toString();
		List<NodeInfo> members = administration.members();
		Optional<NodeReport> led = administration.leaderReport().map(LeaderReport::status);
		Map<Long, Long> lag = led.map(NodeReport::lag).orElse(Map.of());
		long committed = led.map(NodeReport::committed).orElse(0L);
		Map<NodeInfo, MemberState> states = new LinkedHashMap<>();
		List<Map<String, @Nullable Object>> rows = new ArrayList<>();
		Map<NodeInfo, Optional<LogFormat>> formats = new LinkedHashMap<>();
		Map<String, NodeReport> reports = new HashMap<>();
		List<String> warnings = new ArrayList<>();
		for (NodeInfo member : members) {
			Response response = ask(cluster, member);
			NodeReport report = response.report();
			// the address that the leader advertises may be hidden from here
			MemberState state = (response.answers() || member.address().equals(leader))
					? MemberState.of(MemberState.dueRole(member.role(), members), report, committed) : MemberState.GONE;
			states.put(member, state);
			if (report != null) {
				reports.put(member.address(), report);
			}
			formats.put(member, Optional.ofNullable(LogFormat.of(state, report)));
			if (report != null && isDamaged(report.data())) {
				warnings.add("The node " + member.address() + " can't read all its pages. Its log says what to do.");
			}
			Map<String, @Nullable Object> row = new LinkedHashMap<>();
			row.put("id", Members.id(member));
			row.put("address", member.address());
			row.put("role", member.role().name().toLowerCase(Locale.ROOT));
			row.put("leader", member.address().equals(leader));
			row.put("answers", response.answers());
			row.put("raft", (report != null) ? report.raft().name().toLowerCase(Locale.ROOT) : null);
			row.put("lag", member.address().equals(leader) ? Long.valueOf(0) : lag.get(member.id()));
			row.put("state", state.toString());
			row.put("archive", (report != null) ? Objects.toString(report.archive(), null) : null);
			rows.add(row);
		}
		this.output.rows(rows);
		Optional.ofNullable(MemberState.warning(states, false)).ifPresent(warnings::add);
		Optional.ofNullable(LogFormat.waiting(formats)).ifPresent(warnings::add);
		Optional.ofNullable(ArchiveState.warning(reports)).ifPresent(warnings::add);
		warnings.forEach((warning) -> this.output.err().println("Warning: " + warning));
		this.output.err().flush();
		return ExitStatus.OK;
	}

	private static boolean isDamaged(@Nullable DataUsage data) {
		return data != null && data.pages() != null && data.pages().isDamaged();
	}

	private static Response ask(Cluster cluster, NodeInfo member) {
		try {
			return new Response(true,
					new ClusterAdministration(cluster, PATIENCE).status(NodeAddress.parse(member.address()))
						.orElse(null));
		}
		catch (IOException | IllegalArgumentException ex) {
			// the node does not respond
			return new Response(false, null);
		}
		catch (EngineException ex) {
			// the node rejected the request, so it responds
			return new Response(true, null);
		}
	}

	private record Response(boolean answers, @Nullable NodeReport report) {

	}

}
