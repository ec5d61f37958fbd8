package io.github.dqlite4j.node;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Finding a slow query: the log, and {@code EXPLAIN}.
 */
class SlowQueryLogTests {

	private static final String NUMBERS = "with recursive n(i) as (select 1 union all select i + 1 from n limit %d) ";

	private static final String SLOW = "(" + NUMBERS.formatted(300_000) + "select count(*) from n) > 0";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String cluster;

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.sql.slow");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private String url;

	@BeforeAll
	static void startNode() {
		cluster = "jdbc:dqlite://" + nodes.single().address() + "/";
	}

	@BeforeEach
	void createTable(TestInfo test) throws SQLException {
		this.url = cluster + test.getTestMethod().orElseThrow().getName();
		Sql.execute(this.url, "create table t (id bigint primary key, name text); insert into t values (1, 'private')");
		this.log.start();
		this.logger.setLevel(Level.WARN);
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.log);
		this.logger.setLevel(null);
	}

	@Test
	void lineHasThePlanAndNoValues() throws SQLException {
		String sql = "select id from t -- private\n where name in ('private', $$private$$) and " + SLOW;
		assertThat(Sql.number(this.url, sql)).isEqualTo(1);
		assertThat(Sql.number(this.url + "?slowQueryThreshold=1h", sql)).isEqualTo(1);
		assertThat(this.log.list).isEmpty();
		assertThat(Sql.number(this.url + "?slowQueryThreshold=1ms", sql)).isEqualTo(1);
		assertThat(line("select id")).contains("at least 0 ms", "where name in (?, ?)", "SCAN t")
			.doesNotContain("private", "\n");
	}

	@Test
	void loggingChangesNothingInATransaction() throws SQLException {
		try (Connection connection = connect("1ms"); Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			statement.execute("create index by_name on t (name)");
			statement.execute("update t set id = id + 1 where name = 'private' and " + SLOW);
			assertThat(column(statement, "select changes() || ' ' || id from t")).containsExactly("1 2");
			connection.rollback();
		}
		assertThat(line("update t")).contains("INDEX by_name");
		assertThat(Sql.number(this.url, "select id from t")).isEqualTo(1);
	}

	@Test
	void resultThatExceedsTheBufferIsLoggedAtItsEnd() throws SQLException {
		try (Connection connection = connect("1ms&maxBufferedResult=65536");
				Statement statement = connection.createStatement()) {
			assertThat(column(statement, NUMBERS.formatted(200_000) + "select i from n")).hasSize(200_000);
		}
		assertThat(line("select i from n")).contains("SCAN n");
	}

	@Test
	void batchHasOneLine() throws SQLException {
		try (Connection connection = connect("1ms");
				PreparedStatement delete = connection.prepareStatement("delete from t where name = ? and " + SLOW)) {
			assertThat(delete.executeBatch()).isEmpty();
			for (String name : List.of("a", "b", "private")) {
				delete.setString(1, name);
				delete.addBatch();
			}
			assertThat(delete.executeBatch()).containsExactly(0, 0, 1);
		}
		assertThat(line("delete")).contains("batch of 3", "SCAN t");
	}

	@Test
	@Tag("slow")
	void waitForTheLockOnTheNodeIsTold() throws SQLException {
		try (Connection holder = DriverManager.getConnection(this.url); Statement held = holder.createStatement()) {
			held.execute("begin; delete from t");
			CompletableFuture.runAsync(() -> assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql
				.execute(this.url + "?slowQueryThreshold=100ms&busyTimeout=4s", "begin; select id from t for update")))
				.join();
		}
		assertThat(line("select id from t for update")).containsPattern("at least [1-9]\\d{3} ms")
			.contains("failed with");
	}

	@Test
	@Tag("slow")
	void queryThatTimesOutIsLogged() throws SQLException {
		try (Connection connection = connect("100ms"); Statement statement = connection.createStatement()) {
			statement.setQueryTimeout(3);
			assertThatExceptionOfType(SQLTimeoutException.class)
				.isThrownBy(() -> statement.execute(NUMBERS.formatted(Long.MAX_VALUE) + "select max(i) from n"));
		}
		assertThat(line("max(i)")).contains("at least 0 ms", "failed with", "SCAN n");
	}

	@Test
	void explainFollowsTheIndexesOfOtherConnections() throws SQLException {
		String sql = "explain select id from t where lower(name) = 'a'::text";
		try (Connection connection = connect("0"); Statement statement = connection.createStatement()) {
			for (int i = 0; i < 3; i++) {
				assertThat(column(statement, sql)).containsExactly("SCAN t");
			}
			Sql.execute(this.url, "create index by_name on t (lower(name))");
			assertThat(column(statement, sql)).asString().contains("SEARCH t", "by_name").doesNotContain("SCAN t");
			assertThat(statement.executeQuery("explain query plan select 1").findColumn("detail")).isEqualTo(4);
			assertThat(statement.executeQuery("/* verbatim */ explain select 1").findColumn("opcode")).isEqualTo(2);
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.execute("explain analyze select 1"))
				.withMessageContaining("EXPLAIN with options");
		}
	}

	@Test
	void explainExecutesNothing() throws SQLException {
		try (Connection connection = connect("0"); Statement statement = connection.createStatement()) {
			statement.execute("create sequence s");
			assertThat(column(statement, "explain update t set id = nextval('s') + 5, name = now()")).asString()
				.contains("SCAN t");
			assertThat(column(statement, "explain select setval('s', 50)")).isNotEmpty();
			assertThat(column(statement, "select id || ' ' || nextval('s') from t")).containsExactly("1 1");
		}
	}

	private Connection connect(String threshold) throws SQLException {
		return DriverManager.getConnection(this.url + "?slowQueryThreshold=" + threshold);
	}

	private String line(String part) {
		List<String> lines = this.log.list.stream()
			.map(ILoggingEvent::getFormattedMessage)
			.filter((line) -> line.contains(part))
			.toList();
		assertThat(lines).hasSize(1);
		return lines.get(0);
	}

	private static List<String> column(Statement statement, String sql) throws SQLException {
		List<String> values = new ArrayList<>();
		try (ResultSet rows = statement.executeQuery(sql)) {
			while (rows.next()) {
				values.add(rows.getString(1));
			}
		}
		return values;
	}

}
