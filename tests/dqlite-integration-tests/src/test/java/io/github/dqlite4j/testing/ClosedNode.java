package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;

/**
 * A node with a secret.
 *
 * @param node the node
 * @param secret its secret
 */
public record ClosedNode(DqliteNode node, ClusterSecret secret) implements AutoCloseable {

	public static ClosedNode start(Path directory) throws IOException {
		return start(DqliteNode.builder(directory), ClusterSecret.generate());
	}

	public static ClosedNode start(DqliteNode.Builder builder, ClusterSecret secret) throws IOException {
		return new ClosedNode(builder.diskReserve(0).tls(secret.forNode(null)).start(), secret);
	}

	public ClusterAdministration administration() {
		return new ClusterAdministration(NodeAddress.parseList(this.node.address()), Awaiting.DEADLINE, tls());
	}

	private ClientTls tls() {
		return new ClientTls(this.secret.forClient(null));
	}

	/**
	 * Add a reader, and return its token.
	 */
	public String token(ReaderId reader) throws IOException, EngineException {
		administration().readersAfter(ReaderTable.add(reader));
		return tls().tokenOf(reader);
	}

	public String url(String database) {
		return "jdbc:dqlite://" + this.node.address() + "/" + database;
	}

	public Connection connect(String database, String password) throws SQLException {
		return DriverManager.getConnection(url(database), "", password);
	}

	public void execute(String database, String... statements) throws SQLException {
		try (Connection connection = connect(database, this.secret.text())) {
			Sql.execute(connection, statements);
		}
	}

	@Override
	public void close() {
		this.node.close();
	}

}
