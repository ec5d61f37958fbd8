package io.github.dqlite4j.roundtrip;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Connects to a node through a proxy that counts round trips.
 */
abstract class AbstractRoundTripTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	protected RoundTripProxy proxy;

	protected Connection connection;

	@BeforeEach
	void connect() throws Exception {
		this.proxy = new RoundTripProxy(NodeAddress.parse(address()));
		this.connection = DriverManager.getConnection(url());
		execute("create table t (id integer primary key autoincrement, name text)");
		execute("insert into t (name) values ('a'), ('b'), ('c')");
	}

	protected String address() {
		return node.address();
	}

	/**
	 * Return the URL of the database. A read that waits for a delayed response fails
	 * after 10 seconds.
	 */
	protected String url() {
		return this.proxy.url(node.database()) + "?readTimeout=10s";
	}

	@AfterEach
	void disconnect() throws Exception {
		this.connection.close();
		this.proxy.close();
	}

	protected final void execute(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(sql);
		}
	}

	protected static int count(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			return count(rows);
		}
	}

	protected static int count(ResultSet rows) throws SQLException {
		int count = 0;
		while (rows.next()) {
			count++;
		}
		return count;
	}

	protected static void insert(PreparedStatement insert, String name) throws SQLException {
		insert.setString(1, name);
		insert.executeUpdate();
	}

	protected static void addBatch(PreparedStatement insert, int size) throws SQLException {
		for (int i = 0; i < size; i++) {
			insert.setString(1, "n" + i);
			insert.addBatch();
		}
	}

}
