package io.github.dqlite4j.engine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.OpenConnection;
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
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.engine.WatchedNode.DONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What a node tells about its connections, and what it must not tell.
 */
@Tag("slow")
class MonitoringRequestTests {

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

	@Test
	void listsWhoHoldsAndWhoWaits() throws Exception {
		try (RawClient writer = this.node.client("writer");
				RawClient reader = this.node.client("reader");
				RawClient waiter = this.node.client("waiter")) {
			assertThat(this.node.awaitState("waiter", "idle").lock()).isEqualTo("none");
			reader.exec("BEGIN");
			reader.query("SELECT * FROM t");
			assertThat(this.node.awaitState("reader", "idle in transaction").lock()).isEqualTo("read");
			writer.exec("BEGIN; UPDATE t SET v = 1");
			OpenConnection holder = this.node.awaitState("writer", "idle in transaction");
			assertThat(holder.lock()).isEqualTo("write");
			assertThat(holder.address()).isEqualTo("127.0.0.1:" + writer.localPort());
			waiter.sendExec("UPDATE t SET v = v + 2");
			this.node.awaitState("waiter", "waiting for lock");

			assertThat(this.node.administration().endConnection(this.node.address(), holder.id())).isTrue();
			assertThat(waiter.receive()).isEqualTo(DONE);
			assertThat(writer.exec("COMMIT")).startsWith("failure 26377 ");
			assertThat(this.node.administration().endConnection(this.node.address(), holder.id())).isFalse();
		}
		assertThat(this.node.number("SELECT v FROM t")).isEqualTo(2);
	}

	@Test
	void lockTimeoutNamesTheHolderAndIsCounted() throws Exception {
		NodeReport.LockUse before = locks();
		try (RawClient holder = this.node.client("billing");
				RawClient waiter = this.node.client("waiter").introduce("waiter", false, 20)) {
			holder.exec("BEGIN; UPDATE t SET v = 'secret'");
			String message = "failure 5 database is locked by connection \\d+ \\(billing, from .*\\) for \\d+ ms,"
					+ " which is idle after: UPDATE t SET v = \\?";
			assertThat(waiter.exec("UPDATE t SET v = 2")).matches(message);
			assertThat(waiter.query("UPDATE t SET v = 2 RETURNING v")).matches(message);
			holder.exec("COMMIT");
		}
		NodeReport.LockUse after = locks();
		assertThat(after.timeouts() - before.timeouts()).isEqualTo(2);
		assertThat(after.waits() - before.waits()).isEqualTo(2);
		assertThat(after.holds()).isGreaterThan(before.holds());
		assertThat(after.waited()).isGreaterThan(before.waited());
		assertThat(after.held().minus(before.held())).isGreaterThan(after.waited().minus(before.waited()));
	}

	private NodeReport.LockUse locks() throws Exception {
		return this.node.administration().status(this.node.address()).orElseThrow().locks();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
			SELECT 'it''s', x'00ff', X'01', 1.5e-3, .5, 0x1F, 1_000 | SELECT ?, ?, ?, ?, ?, ?, ?
			SELECT t1.c2, "a 1", [b 2], `c 3`, é4 FROM t1           | SELECT t1.c2, "a 1", [b 2], `c 3`, é4 FROM t1
			SELECT ?1, :a2, -7 /* 'pin' 1234 */ + 2 -- card 4711    | ~SELECT ?1, :a2, -? + ? ~
			SELECT 'never closed                                    | SELECT ?
			""")
	void statementsAreListedWithoutTheirValues(String sql, String listed) throws Exception {
		try (RawClient client = this.node.client("listed")) {
			client.query(sql);
			assertThat(this.node.connection("listed").orElseThrow().statement()).isEqualTo(listed);
		}
	}

	@Test
	void longAndOddTextsAreListedAsOneLine() throws Exception {
		try (RawClient client = this.node.client("two\r\n\u001blines")) {
			client.query("SELECT\n\t1 AS " + "€".repeat(200));
			assertThat(this.node.connection("two lines").orElseThrow().statement()).matches("SELECT \\? AS €+ ?");
			client.query("SELECT '" + "secret ".repeat(100) + "'");
			assertThat(this.node.connection("two lines").orElseThrow().statement()).isEqualTo("SELECT ?");
		}
	}

	/**
	 * hidden-pointers: with a bound name, the function returned an address.
	 */
	@Test
	void noFunctionReturnsAPointer() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.node.url());
				PreparedStatement pointer = connection.prepareStatement("SELECT fts3_tokenizer(?)")) {
			pointer.setString(1, "simple");
			assertThatExceptionOfType(SQLException.class).isThrownBy(pointer::executeQuery)
				.withMessageContaining("fts3_tokenizer");
			assertThat(Sql.rows(connection, "SELECT name FROM pragma_function_list WHERE name = 'fts3_tokenizer'"))
				.isEmpty();
			Sql.execute(connection, "CREATE VIRTUAL TABLE words USING fts4(w, tokenize=porter)",
					"INSERT INTO words VALUES ('running')");
			assertThat(Sql.number(connection, "SELECT count(*) FROM words WHERE w MATCH 'runs'")).isOne();
		}
	}

}
