package io.github.dqlite4j.spring.boot.autoconfigure.endpoint;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

import io.github.dqlite4j.client.internal.Build;
import io.github.dqlite4j.client.internal.ClusterCondition;
import io.github.dqlite4j.client.internal.MemberState;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.client.tls.internal.CertificateExpiry;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.spring.internal.backup.BackupScheduler;
import io.github.dqlite4j.spring.internal.backup.BackupStatus;
import io.github.dqlite4j.spring.internal.cluster.ClusterMonitor;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.spring.internal.cluster.ClusterState;
import io.github.dqlite4j.spring.internal.instances.PerInstanceCheck;
import io.github.dqlite4j.spring.internal.instances.PerInstanceItem;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/**
 * {@link Endpoint @Endpoint} that shows the leader, the members and the connections of
 * the cluster, the newest backup and the first certificate to expire.
 */
@Endpoint(id = "dqlite")
public class DqliteEndpoint {

	private final ObjectProvider<ClusterObserver> observer;

	private final ObjectProvider<LocalNode> node;

	private final Supplier<@Nullable ClusterMonitor> monitor;

	private final Supplier<@Nullable BackupScheduler> backup;

	private final Supplier<@Nullable PerInstanceCheck> check;

	/**
	 * Create an endpoint that knows neither the state of the members nor the backups.
	 * @param observer sends the requests to the cluster; resolved at the first request
	 * @param node the embedded node, if there is one
	 */
	public DqliteEndpoint(ObjectProvider<ClusterObserver> observer, ObjectProvider<LocalNode> node) {
		this(observer, node, () -> null, () -> null, () -> null);
	}

	DqliteEndpoint(ObjectProvider<ClusterObserver> observer, ObjectProvider<LocalNode> node,
			Supplier<@Nullable ClusterMonitor> monitor, Supplier<@Nullable BackupScheduler> backup,
			Supplier<@Nullable PerInstanceCheck> check) {
		this.check = check;
		this.monitor = monitor;
		this.backup = backup;
		this.observer = observer;
		this.node = node;
	}

	/**
	 * Describe the cluster.
	 * @return the description; if the cluster does not respond within a few seconds, it
	 * contains the problem instead of leader and nodes
	 */
	@ReadOperation
	public ClusterDescriptor cluster() {
		ClusterObserver cluster = this.observer.getObject();
		String database = cluster.options().database().value();
		LocalNode own = this.node.getIfAvailable();
		String engine = (own != null) ? own.engineVersion() : null;
		ClusterMonitor watching = this.monitor.get();
		ClusterCondition condition = (watching != null) ? watching.condition() : ClusterCondition.UNKNOWN;
		BackupScheduler scheduled = this.backup.get();
		BackupDescriptor backups = (scheduled != null) ? BackupDescriptor.of(scheduled.status()) : null;
		CertificateDescriptor certificate = CertificateDescriptor.firstToExpire(cluster.options().tls());
		PerInstanceCheck checked = this.check.get();
		List<PerInstanceItem> perInstance = (checked != null) ? checked.items() : List.of();
		try {
			ClusterState state = cluster.observe();
			List<ConnectionDescriptor> connections = null;
			String connectionsProblem = null;
			try {
				connections = cluster.connections().stream().map(ConnectionDescriptor::of).toList();
			}
			catch (EngineException ex) {
				connectionsProblem = ex.getMessage();
			}
			Versions versions = Versions.ofConnection(cluster.options());
			List<NodeDescriptor> nodes = state.members()
				.stream()
				.map((member) -> NodeDescriptor.of(member, state.leader(), condition))
				.toList();
			return new ClusterDescriptor(database, state.leader().toString(), versions.sqlite(), versions.driver(),
					Build.commit(), engine, nodes, null, connections, connectionsProblem, condition.warning(), backups,
					certificate, perInstance, condition.upgrade());
		}
		catch (IOException | EngineException ex) {
			return new ClusterDescriptor(database, null, null, Versions.ofDriver().driver(), Build.commit(), engine,
					List.of(), ex.getMessage(), null, null, condition.warning(), backups, certificate, perInstance,
					condition.upgrade());
		}
	}

	/**
	 * Description of a cluster.
	 *
	 * @param database the database that the application uses
	 * @param leader the address of the leader, if known
	 * @param sqliteVersion the version of SQLite on the leader, if known
	 * @param driverVersion the version of the driver
	 * @param buildCommit the commit that the driver was built from, or {@code unknown}
	 * @param engineVersion the versions of the embedded node's engine and its libraries,
	 * if there is such a node
	 * @param nodes the members
	 * @param problem why the cluster did not respond, if it did not
	 * @param connections the connections to all databases of the leader, if known
	 * @param connectionsProblem why the leader did not list them, if it responded
	 * @param warning why the cluster can't lose another voter, if it can't
	 * @param backup the scheduled backups, if this instance has them
	 * @param certificate the first certificate to expire, if any is known
	 * @param perInstance what assumes a single instance, if there are several
	 * @param upgrade for which members the switch to a newer log format waits, if it does
	 */
	public record ClusterDescriptor(String database, @Nullable String leader, @Nullable String sqliteVersion,
			String driverVersion, String buildCommit, @Nullable String engineVersion, List<NodeDescriptor> nodes,
			@Nullable String problem, @Nullable List<ConnectionDescriptor> connections,
			@Nullable String connectionsProblem, @Nullable String warning, @Nullable BackupDescriptor backup,
			@Nullable CertificateDescriptor certificate, List<PerInstanceItem> perInstance,
			@Nullable String upgrade) implements OperationResponseBody {

	}

	/**
	 * Description of the scheduled backups.
	 *
	 * @param newest the time of the newest one that this instance knows, if there is one
	 * @param problem what is wrong with them, if anything is
	 */
	public record BackupDescriptor(@Nullable String newest, @Nullable String problem) {

		static BackupDescriptor of(BackupStatus status) {
			Instant newest = status.lastSuccess();
			return new BackupDescriptor((newest != null) ? newest.toString() : null, status.problem());
		}

	}

	/**
	 * Description of a certificate that this instance presents or trusts.
	 *
	 * @param subject whose it is
	 * @param expires the end of its validity
	 * @param problem why the certificates can't be read; the other values are then absent
	 */
	public record CertificateDescriptor(@Nullable String subject, @Nullable String expires, @Nullable String problem) {

		static @Nullable CertificateDescriptor firstToExpire(@Nullable TlsOptions tls) {
			try {
				return CertificateExpiry.read(tls)
					.map((first) -> new CertificateDescriptor(first.subject(), first.end().toString(), null))
					.orElse(null);
			}
			catch (TlsException ex) {
				return new CertificateDescriptor(null, null, ex.getMessage());
			}
		}

	}

	/**
	 * Description of a connection to the leader.
	 *
	 * @param id its number on this leader
	 * @param client the name that the client has given
	 * @param address where it comes from, or empty
	 * @param database the database
	 * @param ageMillis the time since it was opened
	 * @param state what it does
	 * @param stateMillis for how long it has done that
	 * @param lock the lock that it holds: none, read or write
	 * @param lockMillis for how long it has held that lock
	 * @param statement the beginning of the current or last statement, without values
	 */
	public record ConnectionDescriptor(long id, String client, String address, String database, long ageMillis,
			String state, long stateMillis, String lock, long lockMillis, String statement) {

		static ConnectionDescriptor of(OpenConnection open) {
			return new ConnectionDescriptor(open.id(), open.client(), open.address(), open.database(),
					open.age().toMillis(), open.state(), open.stateAge().toMillis(), open.lock(),
					open.lockAge().toMillis(), open.statement());
		}

	}

	/**
	 * Description of a cluster member.
	 *
	 * @param id the ID of the node
	 * @param address the address of the node
	 * @param role the role of the node: voter, standby or spare
	 * @param leader whether the node is the leader
	 * @param state its state at the last check: ok, behind, isolated, stopped, gone, or
	 * unknown before the first
	 */
	public record NodeDescriptor(long id, String address, String role, boolean leader, String state) {

		static NodeDescriptor of(NodeInfo member, NodeAddress leader, ClusterCondition condition) {
			MemberState state = condition.members().get(member.address());
			return new NodeDescriptor(member.id(), member.address(), member.role().name().toLowerCase(Locale.ROOT),
					member.address().equals(leader.toString()), (state != null) ? state.toString() : "unknown");
		}

	}

}
