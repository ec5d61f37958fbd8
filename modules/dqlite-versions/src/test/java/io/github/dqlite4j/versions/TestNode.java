package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.InProcessNode;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThatCode;

/**
 * A node for all tests of this module, with an empty database for each test.
 */
public final class TestNode implements BeforeEachCallback, AfterEachCallback {

	private static final AtomicInteger databases = new AtomicInteger();

	private final List<Connection> connections = new ArrayList<>();

	private String url = "";

	@Override
	public void beforeEach(ExtensionContext context) {
		InProcessNode shared = context.getRoot()
			.getStore(ExtensionContext.Namespace.GLOBAL)
			.computeIfAbsent(InProcessNode.class, (type) -> InProcessNode.ofEngine().start(), InProcessNode.class);
		this.url = shared.url("db" + databases.incrementAndGet());
	}

	@Override
	public void afterEach(ExtensionContext context) throws SQLException {
		disconnect();
	}

	/**
	 * Close all connections.
	 */
	public void disconnect() throws SQLException {
		for (Connection connection : this.connections) {
			connection.close();
		}
		this.connections.clear();
	}

	/**
	 * Run a test with random histories, each in a new, empty database. The histories are
	 * the same in every build. The profile {@code soak} runs others.
	 * @param histories the number of histories
	 * @param test the test of one history
	 */
	public void repeat(int histories, RandomTest test) {
		long first = Long.getLong("dqlite.test.seed", 1);
		for (long seed = first; seed < first + Integer.getInteger("dqlite.test.histories", histories); seed++) {
			this.url = this.url.replaceFirst("db\\d+$", "db" + databases.incrementAndGet());
			try {
				test.run(new Random(seed));
				disconnect();
			}
			catch (SQLException | AssertionError ex) {
				throw new AssertionError("With -Ddqlite.test.seed=" + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

	/**
	 * Connect to the test's database.
	 * @param options the options of the URL, with their question mark
	 * @return a connection that is closed after the test
	 */
	public Connection connect(String options) throws SQLException {
		Connection connection = DriverManager.getConnection(this.url + options);
		this.connections.add(connection);
		return connection;
	}

	/**
	 * Connect to the database that lists the branches and tags.
	 */
	public Connection connectToRegistry() throws SQLException {
		ConnectionOptions options = DqliteUrl.parse(this.url);
		return new DqliteDataSource(options.toBuilder().database(".versions-" + options.database()).build())
			.getConnection();
	}

	/**
	 * Connect to the test's database with versions.
	 */
	public Connection connect() throws SQLException {
		return connect("?versions=true");
	}

	/**
	 * Connect to the test's database with versions, and create a table of three people.
	 */
	public Connection connectWithPeople() throws SQLException {
		Connection connection = connect();
		run(connection, "CREATE TABLE person (id INTEGER PRIMARY KEY, mail TEXT UNIQUE, name TEXT)",
				"INSERT INTO person VALUES (1, 'a', 'Ada'), (2, 'b', 'Bob'), (3, 'c', 'Cy')");
		return connection;
	}

	/**
	 * Run statements one after the other.
	 */
	public static void run(Connection connection, String... statements) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			for (String sql : statements) {
				statement.execute(sql);
			}
		}
	}

	/**
	 * Run a query.
	 * @return the rows, each with its values separated by spaces
	 */
	public static List<String> query(Connection connection, String sql) throws SQLException {
		List<String> rows = new ArrayList<>();
		try (Statement statement = connection.createStatement(); ResultSet results = statement.executeQuery(sql)) {
			int columns = results.getMetaData().getColumnCount();
			while (results.next()) {
				List<String> row = new ArrayList<>();
				for (int i = 1; i <= columns; i++) {
					row.add(results.getString(i));
				}
				rows.add(String.join(" ", row.stream().map(String::valueOf).toList()));
			}
		}
		return rows;
	}

	/**
	 * A test of one random history.
	 */
	@FunctionalInterface
	public interface RandomTest {

		/**
		 * Run the test.
		 * @param random determines the history
		 */
		void run(Random random) throws SQLException;

	}

	/**
	 * Return what this module logs during some work.
	 */
	static List<String> loggedBy(ThrowingCallable work) {
		Logger logger = (Logger) LoggerFactory.getLogger(Versions.class.getPackageName());
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.start();
		logger.addAppender(log);
		try {
			assertThatCode(work).doesNotThrowAnyException();
		}
		finally {
			logger.detachAppender(log);
		}
		return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
	}

}
