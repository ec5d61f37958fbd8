package io.github.dqlite4j.spring.internal.health;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import io.github.dqlite4j.client.internal.ArchiveState;
import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.ClusterCondition;
import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.LeaderReport;
import io.github.dqlite4j.client.internal.NodeReport.Raft;
import io.github.dqlite4j.client.tls.internal.CertificateExpiry;
import io.github.dqlite4j.node.internal.memory.NodeMemory;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.spring.internal.cluster.ClusterMonitor;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.spring.internal.cluster.ClusterState;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.spring.internal.node.NodeStatus;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Reports UP while the cluster can commit and the embedded node takes part in it. Does
 * not use the pool.
 */
public final class DqliteHealthIndicator extends AbstractHealthIndicator {

	private static final Status WARNING = new Status("WARNING");

	private final ObjectProvider<ClusterObserver> observer;

	private final ObjectProvider<NodeStatus> node;

	private final ObjectProvider<LocalNode> local;

	private final ObjectProvider<ClusterMonitor> monitor;

	/**
	 * Create the indicator. It asks for its sources only when it is read.
	 */
	public DqliteHealthIndicator(ObjectProvider<ClusterObserver> observer, ObjectProvider<NodeStatus> node,
			ObjectProvider<LocalNode> local, ObjectProvider<ClusterMonitor> monitor) {
		super("The health check of the dqlite cluster failed");
		this.observer = observer;
		this.node = node;
		this.local = local;
		this.monitor = monitor;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) throws Exception {
		ClusterObserver cluster = this.observer.getObject();
		builder.withDetail("database", cluster.options().database().value());
		this.node.ifAvailable((own) -> builder.withDetail("node", own.describe()));
		LocalNode own = this.local.getIfAvailable();
		builder.up();
		CertificateExpiry.warning(cluster.options().tls())
			.ifPresent((warning) -> builder.status(WARNING).withDetail("certificate", warning));
		if (this.node.stream().anyMatch(NodeStatus::stillAcceptsPlainText)) {
			builder.status(WARNING)
				.withDetail("access", "The node still accepts plain text. Remove the word plain from its secret"
						+ " once all nodes and clients connect with the secret.");
		}
		this.node.stream()
			.map(NodeStatus::diskWarning)
			.filter(Objects::nonNull)
			.forEach((warning) -> builder.status(WARNING).withDetail("disk", warning));
		List<String> deaths = BackgroundTask.deaths();
		if (!deaths.isEmpty()) {
			// not DOWN: one cause may hit all instances, which can still serve
			builder.status(WARNING).withDetail("threads", deaths);
		}
		this.monitor.ifAvailable((members) -> describe(members.condition(), own != null, builder));
		boolean stopped = own != null && hasStopped(cluster, own, builder);
		ClusterObserver.Inspection inspection = cluster.inspect();
		ClusterState state = inspection.state();
		builder.withDetail("leader", state.leader().toString()).withDetail("nodes", state.members().size());
		if (!stopped) {
			DatabaseName database = cluster.options().database();
			Optional<LeaderReport> report = inspection.report();
			checkMemory(report.map((leader) -> leader.status().data()).orElse(null), database, own, builder);
			report.ifPresent((leader) -> CommitCheck.judge(leader, database, builder));
		}
	}

	/**
	 * A full database is only a warning: its instances must stay in service to read and
	 * delete.
	 */
	private static void checkMemory(@Nullable DataUsage data, DatabaseName database, @Nullable LocalNode own,
			Health.Builder builder) throws IOException {
		String problem = null;
		if (data != null) {
			builder.withDetail("dataSize", data.used());
		}
		if (data != null && data.quota() != 0) {
			builder.withDetail("dataQuota", data.quota()).withDetail("dataRoom", data.room(database));
			problem = data.problem(database);
		}
		else if (own != null) {
			problem = NodeMemory.of(own.dataDirectory()).problem();
		}
		if (problem != null) {
			builder.status(WARNING).withDetail("memory", problem);
		}
	}

	/**
	 * The failure of another member is only a warning: this instance must stay in
	 * service.
	 * @param hasNode whether the instance has a node, whose archive has its own indicator
	 */
	private static void describe(ClusterCondition condition, boolean hasNode, Health.Builder builder) {
		if (!condition.members().isEmpty()) {
			Map<String, String> states = new LinkedHashMap<>();
			condition.members().forEach((address, state) -> states.put(address, state.toString()));
			builder.withDetail("members", states);
		}
		String upgrade = condition.upgrade();
		if (upgrade != null) {
			builder.withDetail("upgrade", upgrade);
		}
		String archive = hasNode ? null : ArchiveState.warning(condition.reports());
		if (archive != null) {
			builder.status(WARNING).withDetail("archive", archive);
		}
		String warning = condition.warning();
		if (warning != null) {
			builder.status(WARNING).withDetail("problem", warning);
		}
	}

	/**
	 * Check the embedded node. One that is not running, as on a full disk, comes back by
	 * itself and is only a warning.
	 * @return whether its Raft has stopped
	 */
	private static boolean hasStopped(ClusterObserver cluster, LocalNode own, Health.Builder builder) {
		try {
			if (cluster.status(own.address(), cluster.patience())
				.filter((node) -> node.raft() == Raft.STOPPED)
				.isEmpty()) {
				return false;
			}
			builder.down()
				.withDetail("problem", "The Raft of this instance's node has stopped: it neither votes nor receives"
						+ " data. The log says why. Restart the instance.");
			return true;
		}
		catch (IOException ex) {
			builder.status(WARNING)
				.withDetail("problem", "The node of this instance does not respond: " + ex.getMessage());
			return false;
		}
	}

}
