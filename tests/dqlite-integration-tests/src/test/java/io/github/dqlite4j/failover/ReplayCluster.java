package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.internal.FailoverCounts;
import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.BareNodeMain;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.ProxiedCluster;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The base of the tests of replays: three nodes behind proxies, and a database for each
 * test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReplayCluster {

	@RegisterExtension
	final Nodes nodes = new Nodes();

	ProxiedCluster proxied;

	/**
	 * The connection whose transaction is interrupted.
	 */
	Connection connection;

	/**
	 * A connection in auto-commit mode that shares no state with it, as in another
	 * process.
	 */
	Connection other;

	private final List<Connection> opened = new CopyOnWriteArrayList<>();

	private int database;

	private String url;

	@BeforeAll
	void startCluster() throws Exception {
		this.proxied = new ProxiedCluster(this.nodes, 3);
		BareNodeMain.switchLogFormat(this.proxied.cluster().leader().address());
	}

	@AfterAll
	void stopProxies() throws Exception {
		this.proxied.close();
	}

	@BeforeEach
	void createTables() throws SQLException {
		this.database++;
		this.other = connect("applicationName=other");
		Sql.execute(this.other, """
				CREATE TABLE item (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name TEXT UNIQUE);
				CREATE TABLE part (item BIGINT REFERENCES item, name TEXT);
				CREATE TABLE counter (id INT PRIMARY KEY, n INT);
				INSERT INTO counter VALUES (1, 0), (2, 0)""");
		begin("replay=true");
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.proxied.heal();
		for (Connection each : this.opened) {
			each.abort(Runnable::run);
		}
		this.opened.clear();
	}

	void begin(String option) throws SQLException {
		this.url = url(option);
		this.connection = connect(option);
		this.connection.setAutoCommit(false);
	}

	Connection connect(String option) throws SQLException {
		return open(url(option));
	}

	/**
	 * Open a connection whose transactions are inner ones of {@link #connection}.
	 */
	Connection inner() throws SQLException {
		return open(this.url);
	}

	private Connection open(String url) throws SQLException {
		Connection next = DriverManager.getConnection(url);
		this.opened.add(next);
		return next;
	}

	private String url(String option) {
		return this.proxied.cluster().url("db" + this.database) + "?leaderTimeout=1m&busyTimeout=20s&" + option;
	}

	/**
	 * Return what {@link #connection} shares with the other connections of its process.
	 */
	Cluster client() throws SQLException {
		return Cluster.shared(DqliteUrl.parse(this.url));
	}

	FailoverCounts counts() throws SQLException {
		return client().failovers();
	}

	void changeLeader() {
		NodeProcess leader = this.proxied.cluster().leader();
		this.proxied.cluster().transferLeadershipTo(this.proxied.cluster().others(leader).get(0));
		this.proxied.cluster().awaitOtherLeader(leader);
	}

	void cutConnections() {
		this.proxied.proxyOf(this.proxied.cluster().leader()).closeClients();
	}

	void run(String... statements) throws SQLException {
		Sql.execute(this.connection, statements);
	}

	/**
	 * Run statements as another client, which needs another thread.
	 */
	void meanwhile(String... statements) throws Exception {
		onOtherThread(() -> {
			Sql.execute(this.other, statements);
			return null;
		});
	}

	List<String> stored(String query) throws Exception {
		return onOtherThread(() -> Sql.rows(this.other, query));
	}

	static <T> T onOtherThread(Callable<T> work) throws Exception {
		FutureTask<T> task = new FutureTask<>(work);
		new Thread(task).start();
		return task.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
	}

	/**
	 * Insert an item, and return its generated key.
	 */
	long insertItem(String name) throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO item (name) VALUES (?)",
				Statement.RETURN_GENERATED_KEYS)) {
			insert.setString(1, name);
			insert.executeUpdate();
			ResultSet keys = insert.getGeneratedKeys();
			keys.next();
			return keys.getLong(1);
		}
	}

	void assertRefused(Refusal reason, ThrowingCallable call) throws SQLException {
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(call)
			.withMessageContaining("It was not replayed, because")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"))
			.satisfies((ex) -> assertThat(counts().refusals(reason)).as("%s", ex).isOne());
		this.connection.rollback();
	}

}
