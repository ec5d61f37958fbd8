package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.PowerLoss;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCertificates;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A client whose machine has lost power loses the write lock, and a slow one keeps it.
 * The other limits are lifted, so that only {@code lost-writer-timeout} can free the
 * lock.
 */
@Tag("slow")
class LostWriterTests {

	private static final Duration LONGER_THAN_THE_LIMIT = Duration.ofSeconds(4);

	private static final String LOST = "because its machine did not answer";

	private static final int WAITERS = 20;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<Connection> connections = new CopyOnWriteArrayList<>();

	@TempDir
	private Path directory;

	private NodeProcess node;

	private @Nullable TlsOptions tls;

	/** Most tests are about the whole lock. */
	private String options = "&rowLocks=false";

	@AfterEach
	void abortConnections() throws SQLException {
		for (Connection connection : this.connections) {
			connection.abort(Runnable::run);
		}
		this.threads.shutdownNow();
	}

	@ParameterizedTest(name = "TLS: {0}")
	@ValueSource(booleans = { false, true })
	void holderAndWaitersOfALostMachineAreEndedTogether(boolean encrypted) throws Exception {
		start(encrypted);
		List<Connection> waiters = new ArrayList<>();
		for (int i = 0; i < WAITERS; i++) {
			waiters.add(begin("waiter"));
		}
		Sql.execute(begin("holder"), "INSERT INTO t VALUES ('secret')");
		waiters.forEach((waiter) -> insertSoon(waiter, "lost"));
		Awaiting.until("all wait", () -> count((open) -> open.state().equals("waiting for lock")) == WAITERS);
		PowerLoss loss = cutPower();
		try (loss) {
			Sql.execute(url("survivor"), "INSERT INTO t VALUES ('survivor')");
			assertThat(Sql.rows(url("survivor"), "SELECT v FROM t")).containsExactly("survivor");
			Awaiting.until("the log names the holder", () -> this.node.log().contains("(holder, "));
			assertThat(this.node.log()).contains(LOST, ", from 127.0.0.1:", "lost-writer-timeout is 2000 ms")
				.doesNotContain("secret");
		}
	}

	/**
	 * The answer to the waiter is never acknowledged, so the system repeats it instead of
	 * sending probes.
	 */
	@ParameterizedTest(name = "TLS: {0}")
	@ValueSource(booleans = { false, true })
	void waiterThatGetsTheLockAfterItWasLostIsEnded(boolean encrypted) throws Exception {
		start(encrypted);
		Connection waiter = begin("waiter");
		Connection holder = begin("holder");
		Sql.execute(holder, "INSERT INTO t VALUES ('holder')");
		insertSoon(waiter, "lost");
		await("waiter", "waiting for lock", Duration.ZERO);
		PowerLoss loss = PowerLoss.ofClient(NodeAddress.parse(this.node.address()).port(), portOf("waiter"));
		try (loss) {
			holder.commit();
			Sql.execute(url("survivor"), "INSERT INTO t VALUES ('survivor')");
			assertThat(Sql.rows(url("survivor"), "SELECT v FROM t")).containsExactly("holder", "survivor");
		}
	}

	@ParameterizedTest(name = "TLS: {0}")
	@ValueSource(booleans = { false, true })
	void slowClientKeepsItsTransaction(boolean encrypted) throws Exception {
		start(encrypted);
		Connection slow = begin("slow");
		Sql.execute(slow, "INSERT INTO t VALUES ('slow')");
		Future<?> other = insertSoon(connect("other"), "other");
		await("other", "waiting for lock", Duration.ZERO);
		await("slow", "idle in transaction", LONGER_THAN_THE_LIMIT);
		try (Statement statement = slow.createStatement();
				ResultSet rows = statement.executeQuery(WatchedNode.numbers(4000) + "SELECT zeroblob(10000) FROM n")) {
			// its system is asked less and less often whether it has room
			await("slow", "sending", LONGER_THAN_THE_LIMIT.multipliedBy(2));
			assertThat(rows.next()).isTrue();
		}
		slow.commit();
		other.get();
		assertThat(Sql.rows(url("reader"), "SELECT v FROM t")).containsExactly("slow", "other");
		assertThat(this.node.log()).doesNotContain(LOST);
	}

	@Test
	void clientThatWasOnlyCutOffIsToldToRepeatItsTransaction() throws Exception {
		start(false);
		Connection holder = begin("holder");
		Sql.execute(holder, "INSERT INTO t VALUES ('first')");
		try (PowerLoss loss = cutPower()) {
			Sql.execute(url("survivor"), "INSERT INTO t VALUES ('survivor')");
			loss.restore();
		}
		assertThatExceptionOfType(SQLException.class).isThrownBy(holder::commit)
			.withMessageContaining("lost-writer-timeout")
			.extracting(SQLException::getSQLState)
			.isEqualTo("40001");
		assertThat(Sql.rows(url("survivor"), "SELECT v FROM t")).containsExactly("survivor");
	}

	@Test
	void clientThatBlocksNobodyOutlastsAFailureOfTheNetwork() throws Exception {
		start(false);
		Connection holder = begin("holder");
		Sql.execute(holder, "INSERT INTO t VALUES ('holder')");
		try (PowerLoss loss = cutPower()) {
			await("holder", "idle in transaction", LONGER_THAN_THE_LIMIT);
			loss.restore();
		}
		holder.commit();
		assertThat(Sql.rows(url("reader"), "SELECT v FROM t")).containsExactly("holder");
	}

	@Test
	void onlyTheLostHolderOfRowsThatIsInTheWayIsEnded() throws Exception {
		start(false);
		this.options = "";
		Sql.execute(url("setup"), "CREATE UNIQUE INDEX once ON t (v)");
		Connection blocking = begin("blocking");
		Connection harmless = begin("harmless");
		insertSoon(blocking, "wanted").get();
		insertSoon(harmless, "harmless").get();
		try (PowerLoss loss = cutPower()) {
			Sql.execute(url("survivor"), "INSERT INTO t VALUES ('wanted')");
			loss.restore();
		}
		harmless.commit();
		assertThatExceptionOfType(SQLException.class).isThrownBy(blocking::commit)
			.withMessageContaining("lost-writer-timeout");
		assertThat(Sql.rows(url("reader"), "SELECT v FROM t")).containsExactlyInAnyOrder("wanted", "harmless");
	}

	@Test
	void zeroLiftsTheLimit() throws Exception {
		start(false, "--lost-writer-timeout", "0");
		Connection holder = begin("holder");
		Sql.execute(holder, "INSERT INTO t VALUES ('holder')");
		try (PowerLoss loss = cutPower()) {
			Future<?> other = insertSoon(connect("other"), "other");
			await("other", "waiting for lock", Duration.ZERO);
			await("holder", "idle in transaction", LONGER_THAN_THE_LIMIT);
			loss.restore();
			holder.commit();
			other.get();
		}
		assertThat(Sql.rows(url("reader"), "SELECT v FROM t")).containsExactly("holder", "other");
	}

	private void start(boolean encrypted, String... settings) throws Exception {
		if (encrypted) {
			TestCertificates certificates = new TestCertificates(this.directory).authority("root")
				.issue("node", "root", "ip:127.0.0.1", "serverAuth", "clientAuth");
			this.tls = TlsOptions.of(certificates.cert("root"), certificates.cert("node"), certificates.key("node"));
			this.nodes.tls(this.tls);
		}
		List<String> arguments = new ArrayList<>(List.of("--idle-transaction-timeout", "0", "--keepalive", "0"));
		arguments.addAll(List.of(settings));
		this.node = this.nodes.launch(arguments.toArray(String[]::new)).awaitReady();
		Sql.execute(url("setup"), "CREATE TABLE t (v TEXT)");
	}

	private String url(String name) {
		// less than the 14 s after which a silent connection with TLS is closed
		String patience = name.equals("survivor") ? "12s" : "2m";
		return "jdbc:dqlite://" + this.node.address() + "/db?busyTimeout=" + patience + "&applicationName=" + name
				+ this.options + ((this.tls != null) ? "&sslRootCert=" + this.tls.rootCert() + "&sslCert="
						+ this.tls.cert() + "&sslKey=" + this.tls.key() : "");
	}

	private Connection connect(String name) throws SQLException {
		Connection connection = DriverManager.getConnection(url(name));
		this.connections.add(connection);
		return connection;
	}

	private Connection begin(String name) throws SQLException {
		Connection connection = connect(name);
		connection.setAutoCommit(false);
		return connection;
	}

	private Future<?> insertSoon(Connection connection, String value) {
		return this.threads.submit(() -> {
			Sql.execute(connection, "INSERT INTO t VALUES ('" + value + "')");
			return true;
		});
	}

	private PowerLoss cutPower() throws Exception {
		return PowerLoss.ofClientsOf(NodeAddress.parse(this.node.address()).port());
	}

	private List<OpenConnection> listed() throws Exception {
		NodeAddress address = NodeAddress.parse(this.node.address());
		return new ClusterAdministration(List.of(address), Awaiting.DEADLINE,
				(this.tls != null) ? new ClientTls(this.tls) : null)
			.connections(address);
	}

	private long count(Predicate<OpenConnection> which) throws Exception {
		return listed().stream().filter(which).count();
	}

	private int portOf(String name) throws Exception {
		OpenConnection client = listed().stream().filter((open) -> open.client().startsWith(name)).findAny().get();
		return NodeAddress.parse(client.address()).port();
	}

	private void await(String name, String state, Duration age) {
		Awaiting.until(name + " is " + state,
				() -> this.node.log().contains(LOST) || count((open) -> open.client().startsWith(name)
						&& open.state().equals(state) && open.stateAge().compareTo(age) >= 0) > 0);
	}

}
