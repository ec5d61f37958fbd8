package io.github.dqlite4j.engine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.WatchedNode.ENDLESS;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nothing slow runs on the thread of Raft, even if it was always quick. That thread also
 * lists the connections, so a statement that is seen running is on another.
 */
@Tag("slow")
class SlowStatementTests {

	private static final int OFTEN = 50;

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static NodeProcess process;

	private WatchedNode node;

	@BeforeAll
	static void startNode() {
		process = nodes.single();
	}

	@BeforeEach
	void createDatabase() throws Exception {
		this.node = new WatchedNode(process);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " RETURNING id" })
	void writeThatHasGotASlowTrigger(String returning) throws Exception {
		Sql.execute(this.node.url(), "CREATE VIEW slow AS SELECT " + ENDLESS);
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement insert = connection.prepareStatement("INSERT INTO t (v) VALUES (?)" + returning)) {
			insert.setInt(1, 1);
			repeat(insert);
			Sql.execute(this.node.url(), "CREATE TRIGGER slower AFTER INSERT ON t BEGIN SELECT * FROM slow; END");
			assertSeenRunning("INSERT INTO t", insert::execute);
		}
	}

	@Test
	void statementThatIsCompiledAgainKeepsItsParameters() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement update = connection.prepareStatement("UPDATE t SET v = v + ? WHERE id = 1");
				PreparedStatement select = connection.prepareStatement("SELECT v FROM t WHERE id = ?")) {
			connection.setAutoCommit(false);
			update.setInt(1, 2);
			select.setInt(1, 1);
			for (int round = 1; round <= 3; round++) {
				repeat(update);
				repeat(select);
				Sql.execute(connection, "CREATE TABLE other" + round + " (a)");
				assertThat(update.executeUpdate()).isOne();
				try (ResultSet rows = select.executeQuery()) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getInt(1)).isEqualTo(round * 2 * (OFTEN + 1));
				}
			}
		}
	}

	@Test
	void quickWriteWithReturningRunsOnceWhateverItMeets() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement update = connection
					.prepareStatement("UPDATE t SET v = v || 'a' WHERE id = ? RETURNING v")) {
			Sql.execute(connection, "INSERT INTO t VALUES (2, ''), (3, hex(zeroblob(500000)))");
			for (int round = 1; round <= 3; round++) {
				update.setInt(1, 1);
				repeat(update);
				Sql.execute(this.node.url(), "CREATE TABLE other" + round + " (a)");
				assertThat(lengthAfter(update, 2)).isEqualTo(round);
				update.setInt(1, 1);
				repeat(update);
				assertThat(lengthAfter(update, 3)).isEqualTo(1_000_000 + round);
			}
		}
		assertThat(this.node.number("SELECT length(v) FROM t WHERE id = 1")).isEqualTo(1 + 6 * OFTEN);
	}

	private static int lengthAfter(PreparedStatement update, int id) throws SQLException {
		update.setInt(1, id);
		try (ResultSet rows = update.executeQuery()) {
			assertThat(rows.next()).isTrue();
			return rows.getString(1).length();
		}
	}

	@Test
	void costlyFunction() throws Exception {
		Sql.execute(this.node.url(), "INSERT INTO t VALUES (2, replace(hex(zeroblob(30000)), '0', 'a'))");
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement like = connection
					.prepareStatement("/* verbatim */ SELECT v LIKE ? FROM t WHERE id = ?")) {
			like.setString(1, "%" + "a".repeat(2000) + "b%");
			like.setInt(2, 1);
			repeat(like);
			like.setInt(2, 2);
			assertSeenRunning("SELECT v LIKE", like::execute);
		}
	}

	@Test
	void valueThatIsTooLargeForAQuickQueryArrivesWhole() throws Exception {
		Sql.execute(this.node.url(), "INSERT INTO t VALUES (2, hex(randomblob(500000)))");
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement select = connection.prepareStatement("SELECT quote(v) FROM t WHERE id = ?")) {
			select.setInt(1, 1);
			repeat(select);
			select.setInt(1, 2);
			try (ResultSet rows = select.executeQuery()) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getString(1)).hasSize(1_000_002);
			}
		}
	}

	/**
	 * Both values are far below the limit of a query that does not search.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "SELECT v GLOB ? FROM t WHERE id = ?", "UPDATE t SET v = v GLOB ? WHERE id = ?" })
	void searchThatMeetsLargeValues(String sql) throws Exception {
		Sql.execute(this.node.url(), "/* verbatim */ INSERT INTO t VALUES (2, printf('%.*c', 60000, 'a'))");
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement search = connection.prepareStatement("/* verbatim */ " + sql)) {
			search.setString(1, "*b");
			search.setInt(2, 1);
			repeat(search);
			search.setString(1, "*" + "a".repeat(3900) + "b");
			search.setInt(2, 2);
			assertSeenRunning("v GLOB ?", search::execute);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 1000, 4000, 4096, 4097, 70_000 })
	void queryThatSearchesCutsNoValue(int length) throws Exception {
		Sql.execute(this.node.url(), "/* verbatim */ INSERT INTO t VALUES (2, printf('%.*c', " + length + ", 'a'))");
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement select = connection.prepareStatement(
						"/* verbatim */ SELECT length(replace(substr(v, 2), 'a', 'bb')) FROM t WHERE id = ?")) {
			for (int i = 0; i < OFTEN; i++) {
				select.setInt(1, 1);
				select.execute();
				select.setInt(1, 2);
				try (ResultSet rows = select.executeQuery()) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getInt(1)).isEqualTo(2 * (length - 1));
				}
			}
		}
	}

	/**
	 * separate-compilation: each view doubles the size of the program.
	 */
	@Test
	void longCompilation() throws Exception {
		try (RawClient client = this.node.client("compiling")) {
			StringBuilder views = new StringBuilder("BEGIN; CREATE VIEW v0 AS SELECT 1 a;");
			for (int i = 1; i <= 14; i++) {
				views.append("CREATE VIEW v%d AS SELECT (SELECT a FROM v%2$d) + (SELECT a FROM v%2$d) a;".formatted(i,
						i - 1));
			}
			client.exec(views + "COMMIT");
			assertSeenRunning("SELECT a FROM v14",
					() -> client.request(4, RawClient.words(0), RawClient.text("SELECT a FROM v14")));
		}
	}

	/**
	 * A query on fts5vocab writes the pending terms of its index, and an interrupted
	 * write rolls its transaction back.
	 */
	@Test
	void queryOnAVirtualTableKeepsItsTransaction() throws Exception {
		Sql.execute(this.node.url(), "CREATE VIRTUAL TABLE f USING fts5(b)",
				"CREATE VIRTUAL TABLE v USING fts5vocab(f, row)", "INSERT INTO f VALUES ('k1')");
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement row = connection.prepareStatement("INSERT INTO t (v) VALUES (1)");
				PreparedStatement term = connection.prepareStatement("INSERT INTO f VALUES ('zz')");
				PreparedStatement query = connection.prepareStatement("SELECT doc FROM v WHERE term = 'k1'")) {
			connection.setAutoCommit(false);
			for (int i = 0; i < 4000; i++) {
				row.execute();
				term.execute();
				query.executeQuery().close();
				row.execute();
				connection.rollback();
			}
		}
		assertThat(this.node.number("SELECT count(*) FROM t")).isOne();
	}

	private static void repeat(PreparedStatement statement) throws SQLException {
		for (int i = 0; i < OFTEN; i++) {
			statement.execute();
		}
	}

	/**
	 * Starts a statement and ends it when it is seen.
	 */
	private void assertSeenRunning(String sql, Callable<?> statement) throws Exception {
		FutureTask<?> task = new FutureTask<>(statement);
		new Thread(task).start();
		long id = -1;
		while (id < 0 && !task.isDone()) {
			id = this.node.administration()
				.connections(this.node.address())
				.stream()
				.filter((connection) -> connection.state().equals("running") && connection.statement().contains(sql))
				.mapToLong((connection) -> connection.id())
				.findFirst()
				.orElse(-1);
		}
		assertThat(id).as("the connection that runs " + sql).isNotNegative();
		this.node.administration().endConnection(this.node.address(), id);
		Awaiting.until("it has ended", task::isDone);
	}

}
