package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClosedNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code readers}. They speak the protocol, so that no check of the
 * driver hides what the node allows.
 */
@Timeout(120)
@Tag("slow")
class ReaderRequestTests {

	private static final DatabaseName APP = new DatabaseName("app");

	private static ClosedNode node;

	private static String token;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		node = ClosedNode.start(directory);
		token = node.token(ReaderId.random("ann"));
		node.execute("app", "CREATE TABLE t (a INTEGER PRIMARY KEY, b)", "INSERT INTO t VALUES (1, 2)",
				"CREATE INDEX i ON t (b)", "CREATE VIEW v AS SELECT * FROM t",
				"CREATE TRIGGER g INSTEAD OF INSERT ON v BEGIN DELETE FROM t; END",
				"CREATE VIRTUAL TABLE f4 USING fts4(a)", "INSERT INTO f4 VALUES ('x')", "INSERT INTO f4 VALUES ('y')",
				"CREATE VIRTUAL TABLE f5 USING fts5(a)", "CREATE VIRTUAL TABLE r USING rtree(id, x, y)");
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@Test
	void onlyListedRequestsAreAllowed() throws Exception {
		List<Request> allowed = List.of(Request.leader(), Request.introduce("report", false), Request.open(APP),
				Request.prepare("SELECT 1 WHERE 0"), Request.execute(0, Parameters.NONE),
				Request.query(0, Parameters.NONE), Request.close(0), Request.execute("BEGIN", Parameters.NONE),
				Request.query("SELECT 1", Parameters.NONE), ofType(10), Request.members(), Request.status(),
				Request.databases(), Request.session(7));
		try (NodeConnection reader = connect()) {
			reader.expectAppliedIndex();
			for (Request request : allowed) {
				assertThat(ask(reader, request)).as("request %d", request.type())
					.isNotInstanceOf(Response.Failure.class);
			}
			List<Integer> types = allowed.stream().map(Request::type).toList();
			for (int type = 0; type < 256; type++) {
				// the driver can't decode the answer to the registration of a client, and
				// the clock has none
				if (!types.contains(type) && type != 1 && type != Request.clock(0, null).type()) {
					assertDenied(ask(reader, ofType(type)));
				}
			}
			assertThat(node.administration().connections()).extracting(OpenConnection::client)
				.contains("reader ann: report");
		}
	}

	@Test
	void firstRequestCanNeitherStartRaftNorChangeTheName() throws Exception {
		for (Request request : List.of(ofType(11), Request.reader("bob"), Request.reader(""))) {
			try (NodeConnection reader = connect()) {
				assertDenied(ask(reader, request));
			}
		}
	}

	@Test
	void openingCreatesNoDatabase() throws Exception {
		try (NodeConnection reader = connect()) {
			for (int i = 0; i < 2; i++) {
				assertThat(ask(reader, Request.open(new DatabaseName("other")))).asString()
					.contains("other does not exist");
			}
		}
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "INSERT INTO t VALUES (2, 2)", "REPLACE INTO t VALUES (1, 3)", "UPDATE t SET b = 3 RETURNING a",
					"DELETE FROM t", "WITH w AS (SELECT 1) DELETE FROM t", "INSERT INTO v VALUES (1, 1)",
					"INSERT INTO f5 (f5) VALUES ('rebuild')", "CREATE TABLE u (a)", "CREATE TABLE u AS SELECT 1",
					"CREATE TEMP TABLE u (a)", "CREATE TEMP VIEW u AS SELECT 1", "CREATE VIEW u AS SELECT 1",
					"CREATE INDEX u ON t (b)", "CREATE TRIGGER u AFTER INSERT ON t BEGIN SELECT 1; END",
					"CREATE VIRTUAL TABLE u USING fts5(a)", "ALTER TABLE t ADD c", "ALTER TABLE t RENAME TO u",
					"DROP TABLE t", "DROP TABLE f5", "DROP VIEW v", "DROP INDEX i", "DROP TRIGGER g", "BEGIN IMMEDIATE",
					"BEGIN EXCLUSIVE", "ANALYZE", "REINDEX", "VACUUM", "VACUUM INTO 'copy'", "ATTACH '' AS other",
					"DETACH other", "PRAGMA user_version = 1", "PRAGMA main.schema_version(9)",
					"PRAGMA writable_schema = ON", "PRAGMA optimize", "PRAGMA incremental_vacuum",
					"PRAGMA wal_checkpoint", "PRAGMA delete_database", "PRAGMA hard_heap_limit = 0",
					"PRAGMA cache_size = 9", "EXPLAIN PRAGMA writable_schema = ON", "SELECT * FROM pragma_optimize" })
	void statementIsDeniedInEveryRequest(String sql) throws Exception {
		try (NodeConnection reader = open()) {
			long before = committed();
			assertDenied(ask(reader, Request.execute(sql, Parameters.NONE)));
			assertDenied(ask(reader, Request.query(sql, Parameters.NONE)));
			assertDenied(ask(reader, Request.execute("PRAGMA query_only = OFF; " + sql, Parameters.NONE)));
			Response prepared = ask(reader, Request.prepare(sql));
			if (prepared instanceof Response.Failure) {
				assertDenied(prepared);
			}
			else {
				assertDenied(ask(reader, Request.execute(0, Parameters.NONE)));
				assertDenied(ask(reader, Request.query(0, Parameters.NONE)));
			}
			assertThat(committed()).isEqualTo(before);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "SELECT * FROM v", "VALUES (1)",
			"WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < 9) SELECT * FROM n",
			"EXPLAIN QUERY PLAN SELECT * FROM t", "SELECT * FROM f4 WHERE f4 MATCH 'x'", "SELECT * FROM f5('x')",
			"SELECT * FROM r", "SELECT * FROM json_each('[1]')", "SELECT * FROM temp.sqlite_schema",
			"SELECT * FROM pragma_table_list", "PRAGMA table_info(t)", "PRAGMA user_version",
			"PRAGMA integrity_check" })
	void queryRuns(String sql) throws Exception {
		try (NodeConnection reader = open()) {
			assertThat(ask(reader, Request.query(sql, Parameters.NONE))).isInstanceOf(RowBatch.class);
		}
	}

	@Test
	void queryCannotWriteThroughAFunctionOrAfterAChangeOfTheSchema() throws Exception {
		try (NodeConnection reader = open()) {
			assertThat(ask(reader, Request.query("SELECT optimize(f4) FROM f4", Parameters.NONE))).asString()
				.contains("not authorized");
			ask(reader, Request.prepare("DROP TRIGGER IF EXISTS later"));
			node.execute("app", "CREATE TRIGGER later AFTER DELETE ON t BEGIN SELECT 1; END");
			assertDenied(ask(reader, Request.execute(0, Parameters.NONE)));
		}
	}

	@Test
	void transactionGoesOnAfterADenialAndHoldsNoLock() throws Exception {
		try (NodeConnection reader = open()) {
			assertDenied(ask(reader, Request.execute("BEGIN; SAVEPOINT s; DELETE FROM t", Parameters.NONE)));
			node.execute("app", "UPDATE t SET b = 7");
			assertThat(ask(reader, Request.execute("ROLLBACK TO s; RELEASE s; COMMIT", Parameters.NONE)))
				.isInstanceOf(Response.Result.class);
		}
	}

	private static long committed() throws Exception {
		return node.administration().leaderReport().orElseThrow().status().committed();
	}

	/**
	 * A request with a number and a text, which is what Raft begins with.
	 */
	private static Request ofType(int type) {
		return new Request(type, 0, Request.add(0, node.node().address()).body());
	}

	private static void assertDenied(Response response) {
		assertThat(response).asString().contains("permission denied: the reader ann can only query");
	}

	private static NodeConnection connect() throws IOException {
		return new NodeConnector(1 << 20, new ClientTls(ClusterSecret.parse(token).forClient(null)), null)
			.connect(NodeAddress.parse(node.node().address()), Deadline.after(Awaiting.DEADLINE));
	}

	private static NodeConnection open() throws IOException {
		NodeConnection reader = connect();
		assertThat(ask(reader, Request.open(APP))).isNotInstanceOf(Response.Failure.class);
		return reader;
	}

	private static Response ask(NodeConnection reader, Request request) throws IOException {
		return reader.exchange(request, Deadline.after(Duration.ofSeconds(30)));
	}

}
