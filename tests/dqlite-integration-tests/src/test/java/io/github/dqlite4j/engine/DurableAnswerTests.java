package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

/**
 * No row, count or violation that depends on a pending commit leaves the node, and other
 * statements do not wait. A commit stays pending for as long as a gate keeps its entry
 * from the followers.
 */
@Tag("slow")
class DurableAnswerTests {

	private static final String OWN_WRITE = "insert into entry (note) values ('own')";

	private static final String RAISE = "update account set balance = balance + 1 where id = 1";

	private static final String OPEN = "insert into account values (4, 'd', 40)";

	private static final String CLOSE = "delete from account where id = 3";

	private static final String BALANCE = "select balance from account where id = 1";

	private static final String MAIL = "insert into outbox (message) values ('mail')";

	private static final String SEND_NEXT = "delete from outbox where id = "
			+ "(select id from outbox order by id limit 1 for update skip locked) returning message";

	private static final List<Case> DEPENDENT = List.of(
			// rows
			new Case(MAIL, List.of(SEND_NEXT), "[mail]", "[]"),
			new Case(RAISE, List.of(OWN_WRITE, BALANCE), "[11]", "[10]"),
			new Case(RAISE, List.of(RAISE, BALANCE), "[12]", "[11]"),
			new Case(RAISE, List.of(BALANCE + " for update"), "[11]", "[10]"),
			new Case(RAISE, List.of(RAISE + " returning balance"), "[12]", "[11]"),
			new Case(OPEN, List.of(OWN_WRITE, "select count(*) from account"), "[4]", "[3]"),
			new Case(OPEN, List.of(OWN_WRITE, "select max(code) from account"), "[d]", "[c]"),
			// missing rows
			new Case(CLOSE, List.of(OWN_WRITE, "select code from account where id = 3"), "[]", "[c]"),
			new Case(CLOSE, List.of(OWN_WRITE, "select id from account where code = 'c'"), "[]", "[3]"),
			new Case(CLOSE, List.of(OWN_WRITE, "select id from account where id > 1"), "[2]", "[2, 3]"),
			// counts
			new Case(OPEN, List.of("update account set balance = 0 where id = 4"), "1", "0"),
			new Case(CLOSE, List.of("update account set balance = 0 where id = 3"), "0", "1"),
			new Case(RAISE, List.of("delete from account where id = 1 and balance = 10"), "0", "1"),
			new Case(OPEN, List.of(OPEN + " on conflict do nothing"), "0", "1"),
			new Case(OPEN, List.of("insert into entry (note) select code from account"), "4", "3"),
			// violations, and their absence
			new Case("update account set balance = 0 where id = 1",
					List.of("update account set balance = balance + 2147483640 where id = 1"), "1", "22003"),
			new Case(RAISE, List.of(OWN_WRITE, "select 1 / (balance - 11) from account where id = 1"), "22012", "[-1]"),
			new Case(OPEN, List.of("insert into account values (4, 'e', 0)"), "23505", "1"),
			new Case(OPEN, List.of(OWN_WRITE, "insert into account values (5, 'd', 0)"), "23505", "1"),
			new Case(CLOSE, List.of("insert into account values (5, 'c', 0)"), "1", "23505"),
			new Case(CLOSE, List.of("insert into entry (account) values (3)"), "23503", "1"),
			new Case(OPEN, List.of("insert into entry (account) values (4)"), "1", "23503"),
			new Case("update stock set amount = 5 where id = 1",
					List.of("update stock set amount = amount - 3 where id = 1"), "1", "23514"));

	private static final List<Case> INDEPENDENT = List.of(new Case(MAIL, MAIL, "1"),
			new Case(OPEN, "insert into account values (5, 'e', 50)", "1"),
			new Case(RAISE, "insert into entry (account) values (1)", "1"), new Case(RAISE, RAISE, "1"),
			new Case(RAISE, "select balance from account where id = 2", "[20]"),
			new Case(OPEN, "select id from account where code = 'b'", "[2]"),
			new Case(CLOSE, "select id from account where id = 9", "[]"),
			new Case(RAISE, "select count(*) from outbox", "[0]"),
			new Case(RAISE, "update account set balance = 0 where id = 2 returning code", "[b]"),
			new Case(RAISE, "delete from account where id = 2", "1"),
			new Case(OPEN, "insert into account values (2, 'e', 0)", "23505"),
			new Case(OPEN, "insert into account values (5, 'b', 0)", "23505"), new Case(RAISE, "rollback", "0"));

	private static final EntryGate gate = new EntryGate();

	private static final SlowLinkCluster cluster = new SlowLinkCluster().behind(gate);

	private final List<Client> clients = new ArrayList<>();

	@BeforeAll
	static void startCluster(@TempDir Path directory) throws IOException {
		cluster.start(directory, "--latency", "250");
	}

	@AfterAll
	static void stopCluster() {
		cluster.close();
	}

	@AfterEach
	void disconnect() throws SQLException {
		gate.open();
		for (Client client : this.clients) {
			client.close();
		}
	}

	@Test
	void answerWaitsUntilTheCommitIsDurable() throws Exception {
		Map<Database, Case> cases = sendBehindPendingCommits(DEPENDENT);
		assertEach(cases, (database, each) -> assertThat(database.later.answer).isNotDone());
		gate.open();
		assertEach(cases, (database, each) -> {
			assertThat(database.later.answer()).isEqualTo(each.ifDurable());
			assertThat(database.earlier.answer()).isEqualTo("0");
		});
	}

	@Test
	void otherStatementsDoNotWait() throws Exception {
		assertEach(sendBehindPendingCommits(INDEPENDENT), (database, each) -> {
			assertThat(database.later.answer).isCompletedWithValue(each.ifDurable());
			assertThat(database.earlier.answer).isNotDone();
		});
	}

	/**
	 * The leader steps down first, so that it can still answer. A first statement is sent
	 * again to the next leader, and a later one fails.
	 */
	@Test
	void answerNeverShowsACommitThatIsLost() throws Exception {
		NodeProcess leader = cluster.leader();
		List<NodeProcess> followers = cluster.followers();
		Map<Database, Case> cases = sendBehindPendingCommits(DEPENDENT);
		try {
			followers.forEach(NodeProcess::pause);
			for (Database database : cases.keySet()) {
				Awaiting.until("the leader has given the commit up", () -> !database.later.waitsForCommit());
			}
		}
		finally {
			leader.kill();
			gate.open();
			followers.forEach(NodeProcess::resume);
		}
		try {
			assertEach(cases, (database, each) -> {
				assertThat(database.later.answer()).isIn(each.ifLost(), "40001");
				assertThat(database.earlier.answer()).isEqualTo("40001");
				assertThat(database.later.sends(List.of("rollback")).answer()).isEqualTo("0");
			});
		}
		finally {
			leader.restart();
			cluster.awaitVoters();
		}
	}

	@ParameterizedTest(name = "row locks: {0}")
	@ValueSource(booleans = { true, false })
	void statementInAutoCommitModeWaitsToo(boolean rowLocks) throws Exception {
		Database database = new Database(rowLocks);
		database.later.connection.setAutoCommit(true);
		gate.close();
		database.commits(MAIL);
		Client worker = database.later.waitsAtTheLastOf(List.of(SEND_NEXT));
		gate.open();
		assertThat(worker.answer()).isEqualTo("[mail]");
	}

	@ParameterizedTest(name = "row locks: {0}")
	@ValueSource(booleans = { true, false })
	void laterPartOfALargeResultWaits(boolean rowLocks) throws Exception {
		Database database = new Database(rowLocks);
		Sql.execute(database.url,
				"insert into outbox (message) select repeat('x', 2000) from generate_series(1, 1000)");
		gate.close();
		database.commits("update outbox set message = 'changed' where id = 601");
		Client client = database.later.waitsAtTheLastOf(List.of(OWN_WRITE, "select message from outbox order by id"));
		assertThat(client.rows).doesNotContain("changed");
		gate.open();
		client.answer();
		assertThat(client.rows.size()).isEqualTo(1000);
		assertThat(client.rows.indexOf("changed")).isEqualTo(599);
	}

	@ParameterizedTest(name = "row locks: {0}")
	@ValueSource(booleans = { true, false })
	void commitIsAcknowledgedAfterEarlierOnes(boolean rowLocks) throws Exception {
		Database database = new Database(rowLocks);
		gate.close();
		database.commits(RAISE);
		Client client = database.later.waitsAtTheLastOf(List.of(RAISE, "commit"));
		gate.open();
		assertThat(client.answer()).isEqualTo("0");
		assertThat(Sql.number(database.url, BALANCE)).isEqualTo(12);
	}

	@Test
	void writersGoOnBesideOneThatWaits() throws Exception {
		Database database = new Database(true);
		Client other = database.client("other");
		gate.close();
		database.commits(RAISE);
		Client waiting = database.later.waitsAtTheLastOf(List.of(OWN_WRITE, BALANCE));
		assertThat(other.answersAtOnce("update account set balance = 0 where id = 2")).isEqualTo("1");
		gate.open();
		assertThat(waiting.answer()).isEqualTo("[11]");
		assertThat(waiting.sends(List.of("commit")).answer()).isEqualTo("0");
		assertThat(Sql.rows(database.url, "select note from entry")).containsExactly("own");
	}

	/**
	 * The locked row never changes, and the counter is in another table.
	 */
	@ParameterizedTest(name = "row locks: {0}, {1}")
	@MethodSource("explicitLocks")
	void holderOfALockFindsTheCommitOfItsPredecessorOnAnotherConnection(boolean rowLocks, String lock)
			throws Exception {
		Database database = new Database(rowLocks);
		Client other = database.client("other");
		gate.close();
		database.earlier.waitsAtTheLastOf(List.of(lock, RAISE, "commit"));
		Client holder = database.later.sends(List.of(lock));
		Awaiting.until("the lock is taken or awaited", () -> holder.answer.isDone() || holder.waitsForCommit()
				|| database.node.isInState("later", "waiting for lock"));
		if (holder.answer.isDone()) {
			other.sends(List.of(BALANCE));
			Awaiting.until("the read has arrived",
					() -> other.answer.isDone() || database.node.isInState("other", "running"));
			gate.open();
		}
		else {
			gate.open();
			holder.answer();
			other.sends(List.of(BALANCE));
		}
		assertThat(other.answer()).isEqualTo("[11]");
	}

	static Stream<Arguments> explicitLocks() {
		return Stream.of(true, false)
			.flatMap((rowLocks) -> Stream
				.of("select id from stock where id = 1 for update", "select pg_advisory_xact_lock(7)",
						"lock table stock", "update stock set amount = amount where id = 1")
				.map((lock) -> Arguments.of(rowLocks, lock)));
	}

	/**
	 * Give each case a database for each kind of lock, and return when its last statement
	 * waits or is answered. The cases share one closing of the gate, because the leader
	 * takes a while to recover from it.
	 */
	private Map<Database, Case> sendBehindPendingCommits(List<Case> all) throws SQLException {
		Map<Database, Case> cases = new LinkedHashMap<>();
		for (Case each : all) {
			cases.put(new Database(true), each);
			cases.put(new Database(false), each);
		}
		gate.close();
		cases.forEach((database, each) -> {
			database.commits(each.pending());
			database.later.sends(each.statements()).awaitAnswerOrWait();
		});
		return cases;
	}

	private static void assertEach(Map<Database, Case> cases, BiConsumer<Database, Case> assertions) {
		assertSoftly((softly) -> cases
			.forEach((database, each) -> softly.assertThatCode(() -> assertions.accept(database, each))
				.as("row locks: %s, %s", database.rowLocks, each)
				.doesNotThrowAnyException()));
	}

	/**
	 * Statements that run while a commit is pending.
	 *
	 * @param pending the write of that commit
	 * @param statements a later transaction
	 * @param ifDurable the last answer with the commit
	 * @param ifLost the last answer without it
	 */
	private record Case(String pending, List<String> statements, String ifDurable, String ifLost) {

		/**
		 * A statement of a writer whose answer does not depend on the commit.
		 */
		Case(String pending, String sql, String answer) {
			this(pending, List.of(OWN_WRITE, sql), answer, answer);
		}

		@Override
		public String toString() {
			return this.statements + " after " + this.pending;
		}

	}

	/**
	 * A new database with two clients.
	 */
	private final class Database {

		final WatchedNode node = new WatchedNode(cluster.leader());

		final boolean rowLocks;

		final String url;

		final Client earlier;

		final Client later;

		Database(boolean rowLocks) throws SQLException {
			this.rowLocks = rowLocks;
			this.url = this.node.url() + "?replay=false&busyTimeout=4m&leaderTimeout=4m&readTimeout=4m"
					+ (rowLocks ? "" : "&rowLocks=false");
			Sql.execute(this.url, "begin",
					"create table account (id bigint primary key, code varchar(9) unique, balance int)",
					"create table entry (id bigint generated by default as identity primary key, "
							+ "account bigint references account, note text)",
					"create table outbox (id bigint generated by default as identity primary key, message text)",
					"create table stock (id bigint primary key, amount int check (amount >= 0))",
					"insert into account values (1, 'a', 10), (2, 'b', 20), (3, 'c', 30)",
					"insert into stock values (1, 0)",
					// the first ID of a table waits until its ceiling is durable
					"savepoint s", OWN_WRITE, MAIL, "rollback to s", "commit");
			this.earlier = client("earlier");
			this.later = client("later");
		}

		Client client(String name) throws SQLException {
			Client client = new Client(this, name);
			DurableAnswerTests.this.clients.add(client);
			return client;
		}

		/**
		 * Make a commit that stays pending.
		 */
		void commits(String write) {
			this.earlier.waitsAtTheLastOf(List.of(write, "commit"));
		}

	}

	/**
	 * A connection with a thread of its own. An answer is a count, the rows or a
	 * SQLState.
	 */
	private static final class Client {

		final Connection connection;

		/**
		 * What has arrived of the last result.
		 */
		final List<String> rows = new CopyOnWriteArrayList<>();

		CompletableFuture<String> answer = CompletableFuture.completedFuture("");

		private final ExecutorService thread = Executors.newSingleThreadExecutor();

		private final WatchedNode node;

		private final String name;

		Client(Database database, String name) throws SQLException {
			this.node = database.node;
			this.name = name;
			this.connection = DriverManager.getConnection(database.url + "&applicationName=" + name);
			// the driver reads the schema now, and not behind a pending commit
			Sql.rows(this.connection, "select 1 from account, entry, outbox, stock");
			this.connection.setAutoCommit(false);
		}

		/**
		 * Send statements, of which all but the last must be answered at once.
		 */
		Client sends(List<String> statements) {
			for (String sql : statements.subList(0, statements.size() - 1)) {
				assertThat(answersAtOnce(sql)).as(sql).doesNotMatch("\\w{5}");
			}
			this.answer = CompletableFuture.supplyAsync(() -> run(statements.get(statements.size() - 1)), this.thread);
			return this;
		}

		Client awaitAnswerOrWait() {
			Awaiting.until(this.name + " is answered or waits", () -> this.answer.isDone() || waitsForCommit());
			return this;
		}

		Client waitsAtTheLastOf(List<String> statements) {
			assertThat(sends(statements).awaitAnswerOrWait().answer).as("%s", statements).isNotDone();
			return this;
		}

		String answersAtOnce(String... statements) {
			assertThat(sends(List.of(statements)).awaitAnswerOrWait().answer).as("%s", List.of(statements)).isDone();
			return answer();
		}

		String answer() {
			return this.answer.orTimeout(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS).join();
		}

		boolean waitsForCommit() throws Exception {
			return this.node.isInState(this.name, "committing");
		}

		private String run(String sql) {
			this.rows.clear();
			try (Statement statement = this.connection.createStatement()) {
				if (!statement.execute(sql)) {
					return Integer.toString(statement.getUpdateCount());
				}
				try (ResultSet result = statement.getResultSet()) {
					while (result.next()) {
						this.rows.add(result.getString(1));
					}
				}
				return this.rows.toString();
			}
			catch (SQLException ex) {
				return ex.getSQLState();
			}
		}

		void close() throws SQLException {
			this.thread.shutdownNow();
			this.connection.abort(Runnable::run);
		}

	}

}
