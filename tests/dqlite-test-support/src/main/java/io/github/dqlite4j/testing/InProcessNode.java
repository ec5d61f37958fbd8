package io.github.dqlite4j.testing;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import static io.github.dqlite4j.testing.ProductClasses.call;
import static io.github.dqlite4j.testing.ProductClasses.named;

/**
 * A node in this process for all tests of a class, with an empty database for each test.
 * The field must be static.
 */
public final class InProcessNode
		implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, AutoCloseable {

	private static final AtomicInteger databases = new AtomicInteger();

	private final List<Connection> connections = new ArrayList<>();

	private @Nullable TemporaryDirectory directory;

	private @Nullable AutoCloseable node;

	private String address = "";

	private String database = "";

	private boolean development = isDevelopment();

	/**
	 * Return a node that is the engine, even if other tests run on a development node.
	 */
	public static InProcessNode ofEngine() {
		InProcessNode engine = new InProcessNode();
		engine.development = false;
		return engine;
	}

	/**
	 * Return whether the tests run on a development node.
	 */
	public static boolean isDevelopment() {
		return System.getProperty("dqlite.test.node", "").equals("development");
	}

	/**
	 * Return the address of the node.
	 * @return {@code host:port}
	 */
	public String address() {
		if (this.node == null) {
			throw new IllegalStateException("The node is not running: its field must be static");
		}
		return this.address;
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
		return url(this.database);
	}

	/**
	 * Return the URL of another database.
	 */
	public String url(String name) {
		return "jdbc:dqlite://" + address() + "/" + name;
	}

	/**
	 * Connect to another database.
	 * @return a connection that the caller must close
	 */
	public Connection connectTo(String name) throws SQLException {
		return DriverManager.getConnection(url(name));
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

	/**
	 * Start the node, where it is not registered as an extension.
	 * @return this node
	 */
	public InProcessNode start() {
		try {
			TemporaryDirectory data = TemporaryDirectory.create("dqlite-node");
			this.directory = data;
			Object started = this.development ? call(named("development.DevelopmentNode"), "start", data.path())
					: call(call(named("node.DqliteNode"), "builder", data.path()), "start");
			this.node = (AutoCloseable) started;
			this.address = (String) call(started, "address");
			return this;
		}
		catch (Exception ex) {
			throw new IllegalStateException("The node has not started", ex);
		}
	}

	@Override
	public void beforeAll(ExtensionContext context) {
		start();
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
		close();
	}

	@Override
	public void close() throws Exception {
		try (TemporaryDirectory data = this.directory; AutoCloseable running = this.node) {
			this.directory = null;
			this.node = null;
		}
	}

}
