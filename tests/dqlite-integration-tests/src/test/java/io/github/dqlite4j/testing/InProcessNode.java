package io.github.dqlite4j.testing;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.RunningNode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A node in this process for all tests of a class, with an empty database for each test.
 * The field must be static.
 */
public final class InProcessNode implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

	private static final AtomicInteger databases = new AtomicInteger();

	private final List<Connection> connections = new ArrayList<>();

	private @Nullable TemporaryDirectory directory;

	private @Nullable RunningNode node;

	private String database = "";

	private boolean sharesCommits = true;

	/**
	 * Leave it to the driver to commit writes together, as other engines do.
	 * @return this node
	 */
	public InProcessNode withoutSharedCommits() {
		this.sharesCommits = false;
		return this;
	}

	/**
	 * Return the address of the node.
	 * @return {@code host:port}
	 */
	public String address() {
		if (this.node == null) {
			throw new IllegalStateException("The node is not running: its field must be static");
		}
		return this.node.address();
	}

	/**
	 * Return the name of the database.
	 */
	public String database() {
		return this.database;
	}

	/**
	 * Return the URL of the database.
	 */
	public String url() {
		return "jdbc:dqlite://" + address() + "/" + this.database;
	}

	/**
	 * Connect to the database.
	 * @return a connection that is closed after the test
	 */
	public Connection connect() throws SQLException {
		return connect("");
	}

	/**
	 * Connect to the database.
	 * @param options the options of the URL, starting with a question mark
	 * @return a connection that is closed after the test
	 */
	public Connection connect(String options) throws SQLException {
		Connection connection = DriverManager.getConnection(url() + options);
		this.connections.add(connection);
		return connection;
	}

	@Override
	public void beforeAll(ExtensionContext context) throws Exception {
		TemporaryDirectory data = TemporaryDirectory.create("dqlite-node");
		this.directory = data;
		this.node = Nodes.isDevelopment() ? DevelopmentNode.start(data.path())
				: DqliteNode.builder(data.path())
					.setting(NodeKey.SHARED_COMMIT, String.valueOf(this.sharesCommits))
					.start();
	}

	@Override
	public void beforeEach(ExtensionContext context) {
		this.database = "db" + databases.incrementAndGet();
	}

	@Override
	public void afterEach(ExtensionContext context) throws SQLException {
		for (Connection connection : this.connections) {
			connection.close();
		}
		this.connections.clear();
	}

	@Override
	public void afterAll(ExtensionContext context) throws Exception {
		try (TemporaryDirectory data = this.directory; RunningNode running = this.node) {
			this.directory = null;
			this.node = null;
		}
	}

}
