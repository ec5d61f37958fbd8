package io.github.dqlite4j.spring.internal.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.client.internal.ArchiveState;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Metrics of the cluster from the {@link ClusterMonitor}. Reading them sends no requests.
 */
public final class ClusterMetrics implements MeterBinder {

	private final ClusterMonitor monitor;

	/**
	 * Create the meters for what a monitor knows.
	 */
	public ClusterMetrics(ClusterMonitor monitor) {
		this.monitor = monitor;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge.builder("dqlite.cluster.leader.known", this.monitor, ClusterMetrics::leaderKnown)
			.description("Whether the cluster has a leader: 1 if it has one, 0 while the quorum is lost")
			.register(registry);
		FunctionCounter.builder("dqlite.cluster.leader.changes", this.monitor, ClusterMonitor::leaderChanges)
			.description("Number of leader changes")
			.register(registry);
		Gauge.builder("dqlite.certificate.expiry", this.monitor, ClusterMonitor::certificateSeconds)
			.description("Time until the first certificate expires that this instance presents or trusts")
			.baseUnit("seconds")
			.register(registry);
		Gauge.builder("dqlite.cluster.archive.failing", this.monitor, ClusterMetrics::failingArchives)
			.description("Number of members whose archive fails or is behind")
			.register(registry);
		for (NodeRole role : NodeRole.values()) {
			Gauge.builder("dqlite.cluster.members", this.monitor, (cluster) -> members(cluster, role))
				.description("Number of cluster members by role")
				.tag("role", role.name().toLowerCase(Locale.ROOT))
				.register(registry);
			Gauge.builder("dqlite.cluster.members.responding", this.monitor, (cluster) -> responding(cluster, role))
				.description("Number of cluster members that respond to this instance and take part in Raft, by role")
				.tag("role", role.name().toLowerCase(Locale.ROOT))
				.register(registry);
		}
	}

	private static double leaderKnown(ClusterMonitor monitor) {
		ClusterView view = monitor.view();
		if (view == null || view.leader() == null && view.lostAt() == null) {
			return Double.NaN;
		}
		return (view.lostAt() == null) ? 1 : 0;
	}

	private static double failingArchives(ClusterMonitor monitor) {
		Map<String, NodeReport> reports = monitor.condition().reports();
		return reports.values().stream().anyMatch((report) -> report.archive() != null)
				? ArchiveState.troubled(reports).size() : Double.NaN;
	}

	private static double members(ClusterMonitor monitor, NodeRole role) {
		ClusterView view = monitor.view();
		if (view == null || view.members().isEmpty()) {
			return Double.NaN;
		}
		return count(view.members(), role);
	}

	private static double responding(ClusterMonitor monitor, NodeRole role) {
		ProbeResult result = monitor.probed();
		return (result != null) ? count(result.responding(), role) : Double.NaN;
	}

	private static long count(List<NodeInfo> members, NodeRole role) {
		return members.stream().filter((member) -> member.role() == role).count();
	}

}
