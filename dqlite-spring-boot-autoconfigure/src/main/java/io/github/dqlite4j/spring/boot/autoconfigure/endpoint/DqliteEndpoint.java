package io.github.dqlite4j.spring.boot.autoconfigure.endpoint;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.spring.boot.autoconfigure.LocalNode;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.ClusterObserver;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.ClusterState;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/**
 * {@link Endpoint @Endpoint} that shows the leader, the members and the connections of
 * the cluster.
 */
@Endpoint(id = "dqlite")
public class DqliteEndpoint {

	private final ObjectProvider<ClusterObserver> observer;

	private final ObjectProvider<LocalNode> node;

	/**
	 * Create the endpoint.
	 * @param observer sends the requests to the cluster; resolved at the first request
	 * @param node the embedded node, if there is one
	 */
	public DqliteEndpoint(ObjectProvider<ClusterObserver> observer, ObjectProvider<LocalNode> node) {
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
				.map((member) -> NodeDescriptor.of(member, state.leader()))
				.toList();
			return new ClusterDescriptor(database, state.leader().toString(), versions.sqlite(), versions.driver(),
					engine, nodes, null, connections, connectionsProblem);
		}
		catch (IOException | EngineException ex) {
			return new ClusterDescriptor(database, null, null, Versions.ofDriver().driver(), engine, List.of(),
					ex.getMessage(), null, null);
		}
	}

	/**
	 * Description of a cluster.
	 *
	 * @param database the database that the application uses
	 * @param leader the address of the leader, if known
	 * @param sqliteVersion the version of SQLite on the leader, if known
	 * @param driverVersion the version of the driver
	 * @param engineVersion the versions of the embedded node's engine and its libraries,
	 * if there is such a node
	 * @param nodes the members
	 * @param problem why the cluster did not respond, if it did not
	 * @param connections the connections to all databases of the leader, if known
	 * @param connectionsProblem why the leader did not list them, if it responded
	 */
	public record ClusterDescriptor(String database, @Nullable String leader, @Nullable String sqliteVersion,
			String driverVersion, @Nullable String engineVersion, List<NodeDescriptor> nodes, @Nullable String problem,
			@Nullable List<ConnectionDescriptor> connections,
			@Nullable String connectionsProblem) implements OperationResponseBody {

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
	 */
	public record NodeDescriptor(long id, String address, String role, boolean leader) {

		static NodeDescriptor of(NodeInfo member, NodeAddress leader) {
			return new NodeDescriptor(member.id(), member.address(), member.role().name().toLowerCase(Locale.ROOT),
					member.address().equals(leader.toString()));
		}

	}

}
