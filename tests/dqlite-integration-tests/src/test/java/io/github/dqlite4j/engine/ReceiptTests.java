package io.github.dqlite4j.engine;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Future;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.FailoverCounts.CommitOutcome;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.RequestTrap.await;
import static io.github.dqlite4j.engine.RequestTrap.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Commits whose connection breaks while the leader stays. A request is either delivered,
 * and its response lost, or it reaches the node after the driver has given its answer.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class ReceiptTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static NodeProcess node;

	private static int databases;

	private final RequestTrap trap = new RequestTrap();

	private Relay<Relay.Link> relay;

	private String url;

	private Connection connection;

	@BeforeAll
	static void startNode() {
		node = nodes.single();
	}

	@BeforeEach
	void connect() throws Exception {
		this.relay = Relay.to(node.address(), this.trap::link);
		this.url = "jdbc:dqlite://" + this.relay.address() + "/db" + databases++ + "?allowedNodes=";
		this.connection = DriverManager.getConnection(this.url);
		Sql.execute(this.connection, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, v CHECK (v <> 'bad'))",
				"INSERT INTO t VALUES (10, 'old')");
	}

	@AfterEach
	void disconnect() throws SQLException, IOException {
		this.connection.close();
		this.relay.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void writeIsAppliedOnceAndCounted(boolean delivered) throws Exception {
		assertThat(this.trap.lose("'a'", delivered, () -> update("INSERT INTO t (v) VALUES ('a'), ('b')")))
			.isEqualTo(2);
		assertCounters(2, 12);
		assertThat(values()).containsExactly("old", "a", "b");
		assertThat(cluster().failovers().commits(delivered ? CommitOutcome.APPLIED : CommitOutcome.NOT_APPLIED))
			.isOne();
	}

	@Test
	void updateKeepsTheLastRowid() throws Exception {
		assertThat(this.trap.lose("'er'", true, () -> update("UPDATE t SET v = v || 'er'"))).isOne();
		assertCounters(1, 10);
		assertThat(values()).containsExactly("older");
	}

	@Test
	void writeThatChangedNothingRunsAgain() throws Exception {
		assertThat(this.trap.lose("DELETE", true, () -> Sql.execute(this.url, "INSERT INTO t (v) VALUES ('a')"),
				() -> update("DELETE FROM t WHERE v = 'a'")))
			.isOne();
		assertThat(values()).containsExactly("old");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void ddlIsAppliedOnce(boolean delivered) throws Exception {
		this.trap.lose("CREATE TABLE u", delivered, () -> update("CREATE TABLE u (a)"));
		assertThat(Sql.rows(this.connection, "SELECT a FROM u")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void eachStatementOfATextIsAppliedOnce(boolean delivered) throws Exception {
		this.trap.lose("'b'", delivered, () -> update(
				"INSERT INTO t (v) VALUES ('a'); INSERT INTO t (v) VALUES ('b'); INSERT INTO t (v) VALUES ('c')"));
		assertThat(values()).containsExactly("old", "a", "b", "c");
	}

	@Test
	void appliedCommitReturnsNormally() throws Exception {
		this.connection.setAutoCommit(false);
		update("INSERT INTO t (v) VALUES ('a'), ('b')");
		this.trap.lose("COMMIT", true, this::commit);
		assertCounters(2, 12);
		this.connection.rollback();
		assertThat(values()).containsExactly("old", "a", "b");
	}

	@Test
	void commitThatIsReportedAsFailedIsNotAppliedLater() throws Exception {
		// an explicit lock rules out a replay
		Sql.execute(this.connection, "BEGIN IMMEDIATE", "INSERT INTO t (v) VALUES ('a')");
		assertFails("40001", "", () -> this.trap.lose("COMMIT", false, () -> update("COMMIT")));
		assertThat(values()).containsExactly("old");
	}

	@Test
	void appliedBatchReturnsItsCounts() throws Exception {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO t (v) VALUES (?)")) {
			for (String value : List.of("a", "b")) {
				insert.setString(1, value);
				insert.addBatch();
			}
			assertThat(this.trap.lose("COMMIT", true, insert::executeBatch)).containsExactly(1, 1);
		}
		assertThat(values()).containsExactly("old", "a", "b");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void returningGivesTheRowsThatWereStored(boolean delivered) throws Exception {
		List<String> returned = new ArrayList<>(List.of("old"));
		for (String lost : List.of("RETURNING", "COMMIT")) {
			returned.addAll(this.trap.lose(lost, delivered, () -> Sql.rows(this.connection,
					"INSERT INTO t (v) VALUES (hex(randomblob(8))), ('" + returned.size() + "') RETURNING v")));
		}
		assertCounters(2, 14);
		assertThat(values()).hasSize(5).isEqualTo(returned);
	}

	@ParameterizedTest
	@ValueSource(strings = { "ABORT", "ROLLBACK", "FAIL" })
	void failedReturningLeavesNoTransaction(String conflict) throws Exception {
		assertFails("23514", "CHECK", () -> await(start(() -> Sql.rows(this.connection,
				"INSERT OR " + conflict + " INTO t (v) VALUES ('a'), ('bad') RETURNING *"))));
		update("INSERT INTO t (v) VALUES ('b')");
		assertThat(values()).isEqualTo(conflict.equals("FAIL") ? List.of("old", "a", "b") : List.of("old", "b"));
	}

	@Test
	void returningThatViolatesADeferredKeyLeavesNoTransaction() throws Exception {
		update("CREATE TABLE u (a REFERENCES t DEFERRABLE INITIALLY DEFERRED)");
		assertFails("23503", "",
				() -> await(start(() -> Sql.rows(this.connection, "INSERT INTO u VALUES (1) RETURNING a"))));
		update("INSERT INTO u VALUES (10)");
		assertThat(Sql.rows(this.url, "SELECT a FROM u")).containsExactly("10");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void failureThatKeepsRowsIsReportedAndKeepsThemOnce(boolean delivered) throws Exception {
		assertFails("23514", "", () -> this.trap.lose("'a'", delivered,
				() -> update("INSERT OR FAIL INTO t (v) VALUES ('a'), ('bad')")));
		assertFails("23514", "", () -> this.trap.lose("COMMIT", delivered,
				() -> Sql.rows(this.connection, "INSERT OR FAIL INTO t (v) VALUES ('b'), ('bad') RETURNING v")));
		update("CREATE TRIGGER stop BEFORE INSERT ON t WHEN new.v = 'x' BEGIN SELECT RAISE(FAIL, 'no'); END");
		assertFails("23", "",
				() -> this.trap.lose("'c'", delivered, () -> update("INSERT INTO t (v) VALUES ('c'), ('x')")));
		assertThat(values()).containsExactly("old", "a", "b", "c");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void sequenceSkipsAValueButRepeatsNone(boolean delivered) throws Exception {
		update("CREATE SEQUENCE s");
		long first = this.trap.lose("INTO counter_", delivered, this::nextValue);
		assertThat(nextValue()).isGreaterThan(first);
		assertThat(this.trap.lose("INTO counter_", delivered, () -> {
			Sql.number(this.connection, "SELECT setval('s', 100)");
			return nextValue();
		})).isEqualTo(101);
		assertThat(nextValue()).isEqualTo(102);
	}

	@Test
	void cancelledWriteReturnsNormallyIfItWasApplied() throws Exception {
		try (Statement statement = this.connection.createStatement()) {
			assertThat(this.trap.lose("'a'", true, statement::cancel,
					() -> statement.executeUpdate("INSERT INTO t (v) VALUES ('a')")))
				.isOne();
			assertFails("57014", "nothing was written", () -> this.trap.lose("'b'", false, statement::cancel,
					() -> statement.executeUpdate("INSERT INTO t (v) VALUES ('b')")));
		}
		assertThat(values()).containsExactly("old", "a");
	}

	@Test
	void writeThatTimesOutIsNeitherRepeatedNorAppliedLater() throws Exception {
		this.connection.setNetworkTimeout(null, 2000);
		Future<RequestTrap.Caught> next = this.trap.next("'a'");
		assertFails("57014", "nothing was written", () -> await(start(() -> update("INSERT INTO t (v) VALUES ('a')"))));
		try (RequestTrap.Caught caught = await(next)) {
			caught.deliver();
		}
		assertThat(values()).containsExactly("old");
	}

	@Test
	void leaderWithAnEarlierEngineLeavesTheDoubt() {
		this.trap.hideReceipts(true);
		assertFails("08007", "runs an engine that keeps no receipts",
				() -> this.trap.lose("'a'", true, () -> update("INSERT INTO t (v) VALUES ('a')")));
	}

	@Test
	void fenceTakesTheLockFromALostSession() throws Exception {
		Deadline deadline = Deadline.within(Awaiting.DEADLINE);
		try (Session lost = cluster().openSession(deadline); Session next = cluster().openSession(deadline)) {
			assertThat(next.term()).isPositive().isEqualTo(lost.term());
			lost.begin("BEGIN", deadline);
			lost.execute("DELETE FROM t", Parameters.NONE, deadline);
			next.fence(lost, deadline);
			next.execute("INSERT INTO t (v) VALUES ('a')", Parameters.NONE, deadline);
			assertThatException().isThrownBy(() -> lost.commit(deadline))
				.withMessageContaining("given up this session");
		}
		assertThat(values()).containsExactly("old", "a");
	}

	/**
	 * Assert how the work on another thread fails.
	 */
	static void assertFails(String state, String message, ThrowingCallable call) {
		assertThatException().isThrownBy(call)
			.havingCause()
			.withMessageContaining(message)
			.isInstanceOfSatisfying(SQLException.class,
					(ex) -> assertThat(ex.getSQLState()).as("%s", ex).startsWith(state));
	}

	private void assertCounters(long changes, long rowid) throws SQLException {
		assertThat(Sql.number(this.connection, "SELECT changes()")).isEqualTo(changes);
		assertThat(Sql.number(this.connection, "SELECT last_insert_rowid()")).isEqualTo(rowid);
	}

	private Cluster cluster() {
		return Cluster.shared(DqliteUrl.parse(this.url, new Properties()));
	}

	private long nextValue() throws SQLException {
		return Sql.number(this.connection, "SELECT nextval('s')");
	}

	private boolean commit() throws SQLException {
		this.connection.commit();
		return true;
	}

	private int update(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			return statement.executeUpdate(sql);
		}
	}

	private List<String> values() throws SQLException {
		return Sql.rows(this.url, "SELECT v FROM t ORDER BY id");
	}

}
