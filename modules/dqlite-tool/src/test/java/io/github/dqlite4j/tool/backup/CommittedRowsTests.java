package io.github.dqlite4j.tool.backup;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.node.internal.membership.OwnCluster;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.Tmpfs;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that whatever was committed can be backed up and restored, also if the same
 * statements would now fail or compute other values.
 */
class CommittedRowsTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final AtomicInteger databases = new AtomicInteger();

	private static final String SENSITIVE = "PRAGMA case_sensitive_like = ON";

	private static final String[] NULL_IN_NOT_NULL = {
			"CREATE TABLE t (id INTEGER PRIMARY KEY, a TEXT DEFAULT 'x', b, done BOOL)", "CREATE INDEX t_a ON t (a)",
			"INSERT INTO t VALUES (1, NULL, NULL, 1), (2, 'a', 'b', 0)", "PRAGMA writable_schema = ON",
			"UPDATE sqlite_schema SET sql = 'CREATE TABLE t (id INTEGER PRIMARY KEY, a TEXT DEFAULT ''x'' NOT NULL ON"
					+ " CONFLICT REPLACE, b CONSTRAINT c NOT /* ! */ NULL CHECK (1 NOT NULL), done BOOL)' WHERE name = 't'" };

	@TempDir
	private Path directory;

	private static Arguments kind(String name, String warning, String... statements) {
		return Arguments.of(name, warning, statements);
	}

	static Stream<Arguments> kinds() {
		return Stream.of(
				kind("a CHECK with LIKE", "'t' violate a CHECK", SENSITIVE,
						"CREATE TABLE t (b CHECK (b NOT LIKE 'a%'))", "INSERT INTO t VALUES ('Abc')"),
				kind("FTS4 with rows that are not indexed", "main.f", "CREATE TABLE d (b)",
						"CREATE VIRTUAL TABLE f USING fts4(content=d, b)", "INSERT INTO d VALUES ('one'), ('two')",
						"INSERT INTO f (docid, b) VALUES (1, 'one')"),
				kind("FTS4 whose content is gone", "main.f", "CREATE TABLE d (b)",
						"CREATE VIRTUAL TABLE f USING fts4(content=d, b)", "DROP TABLE d"),
				kind("FTS4 on a view", "", "CREATE TABLE d (b)", "CREATE VIEW v AS SELECT rowid AS rowid, b FROM d",
						"CREATE VIRTUAL TABLE f USING fts4(content=v)"),
				kind("FTS5 whose content has the name of a shadow table", "", "CREATE TABLE f_content (b)",
						"CREATE VIRTUAL TABLE f USING fts5(b, content=f_content)",
						"INSERT INTO f_content VALUES ('one'), ('two')", "INSERT INTO f (rowid, b) VALUES (1, 'one')"),
				kind("FTS3 with a table that it creates later", "", "CREATE VIRTUAL TABLE f USING fts3(b)",
						"INSERT INTO f VALUES ('one')", "INSERT INTO f (f) VALUES ('automerge=2')"),
				kind("a stored column that is now computed otherwise", "",
						"CREATE TABLE t (b, v AS (length(b)), g INT GENERATED ALWAYS AS (b LIKE 'a%') STORED UNIQUE, z)",
						SENSITIVE, "INSERT INTO t (b, z) VALUES ('Abc', 1), ('abc', 2)"),
				kind("a virtual column that is now NULL", "NULL value in t.g",
						"CREATE TABLE t (b, g AS (nullif(b LIKE 'a%', 1)) NOT NULL)", SENSITIVE,
						"INSERT INTO t VALUES ('Abc')"),
				kind("a unique partial index", "[i]", "CREATE TABLE t (x, b)",
						"CREATE UNIQUE INDEX i ON t (x) WHERE b LIKE 'a%'",
						"CREATE TABLE u (b, g AS (b LIKE 'a%') STORED)", "INSERT INTO u VALUES ('Abc')", SENSITIVE,
						"INSERT INTO t VALUES (1, 'Abc'), (1, 'Abd'), (1, 'a')"),
				kind("an expression index", "[i]", "CREATE TABLE t (b)", "CREATE INDEX i ON t (b LIKE 'a%')", SENSITIVE,
						"INSERT INTO t VALUES ('Abc')"),
				kind("a foreign key to a column that is not unique", "", "CREATE TABLE p (a)",
						"CREATE UNIQUE INDEX i ON p (a)", "CREATE TABLE c (a REFERENCES p (a))",
						"INSERT INTO p VALUES (1)", "INSERT INTO c VALUES (1)", "DROP INDEX i"),
				kind("a foreign key to a table that is gone", "", "PRAGMA foreign_keys = OFF",
						"CREATE TABLE c (a REFERENCES p)", "INSERT INTO c VALUES (1)"),
				kind("triggers and views that would fail", "", "CREATE TABLE t (a)", "CREATE TABLE gone (a)",
						"INSERT INTO t VALUES (1)", "CREATE VIEW v AS SELECT a FROM gone",
						"CREATE TRIGGER g BEFORE INSERT ON t BEGIN INSERT INTO gone VALUES (RAISE(ABORT, 'no')); END",
						"DROP TABLE gone"),
				kind("the counters of a table that is gone", "", "CREATE TABLE t (a)",
						"CREATE TABLE gone (id INTEGER PRIMARY KEY AUTOINCREMENT)", "DROP TABLE gone"));
	}

	private static String newDatabase() {
		return "d" + databases.incrementAndGet();
	}

	private static Tool run(String command, String url, Path file, String... more) {
		return Tool.run(Stream.concat(Stream.of(command, "--url", url, file.toString()), Stream.of(more))
			.toArray(String[]::new));
	}

	/**
	 * Back up a database and restore it.
	 * @return the run of the restore
	 */
	private Tool assertRoundTrip(String url, String target) throws SQLException {
		Path file = this.directory.resolve("first.db");
		run("backup", url, file).ok();
		return assertRestored(file, target);
	}

	private Tool assertRestored(Path file, String url) throws SQLException {
		Tool restore = run("restore", url, file).ok();
		run("restore", url, file, "--force", "--no-check").ok();
		Path copy = this.directory.resolve("copy.db");
		run("backup", url, copy).ok();
		assertThat(content(copy)).isEqualTo(content(file));
		return restore;
	}

	private static List<String> content(Path file) throws SQLException {
		// SQLite creates this table when it needs it, and never drops it
		return Content.of(file).stream().filter((line) -> !line.startsWith("table sqlite_sequence")).toList();
	}

	@Test
	void checkThatHasExpired() throws Exception {
		String url = node.url(newDatabase());
		Sql.execute(url + "?verbatim=true",
				"CREATE TABLE booking (id INTEGER PRIMARY KEY, until CHECK (until >= current_timestamp))",
				"INSERT INTO booking VALUES (1, current_timestamp)");
		Awaiting.until("the row has expired",
				() -> Sql.number(url, "/* verbatim */ SELECT +until < current_timestamp FROM booking") == 1);
		String target = node.url(newDatabase());
		assertThat(assertRoundTrip(url, target).err()).contains("Warning", "'booking' violate a CHECK");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(target, "INSERT INTO booking VALUES (2, '2000-01-01')"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23514"));
	}

	@Tag("slow")
	@ParameterizedTest(name = "{0}")
	@MethodSource("kinds")
	void restores(String name, String warning, String[] statements) throws SQLException {
		String url = node.url(newDatabase());
		Sql.execute(url + "?verbatim=true", statements);
		Tool restore = assertRoundTrip(url, node.url(newDatabase()));
		if (warning.isEmpty()) {
			assertThat(restore.err()).doesNotContain("Warning");
		}
		else {
			assertThat(restore.err()).contains("Warning", warning);
		}
	}

	@Test
	void nullInAColumnThatForbidsIt() throws SQLException {
		Path file = this.directory.resolve("null.db");
		Content.create(file, NULL_IN_NOT_NULL);
		String url = node.url(newDatabase());
		assertRestored(file, url);
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(url, "INSERT INTO t (id) VALUES (3)"))
			.withMessageContaining("NOT NULL");
	}

	@Test
	void virtualColumnThatFailsForSomeRows() throws SQLException {
		String url = node.url(newDatabase());
		Sql.execute(url + "?verbatim=true", "CREATE TABLE t (b)", "INSERT INTO t VALUES ('{bad'), ('{\"a\": 1}')",
				"ALTER TABLE t ADD COLUMN a INT AS (json_extract(b, '$.a'))", "ALTER TABLE t ADD COLUMN c AS (a + 1)",
				"CREATE INDEX i ON t (a) WHERE json_valid(b)");
		Path file = this.directory.resolve("json.db");
		assertThat(run("backup", url, file).ok().err()).contains("Warning", "malformed JSON");
		String target = node.url(newDatabase());
		run("restore", target, file).ok();
		for (String query : List.of("SELECT rowid, b FROM t", "SELECT sql FROM sqlite_schema",
				"SELECT c FROM t INDEXED BY i WHERE json_valid(b) AND a = 1")) {
			assertThat(Sql.rows(target, query)).isNotEmpty().isEqualTo(Sql.rows(url, query));
		}
	}

	@Test
	@Tag("slow")
	void restoresIntoADevelopmentNode() throws Exception {
		Path file = this.directory.resolve("null.db");
		Content.create(file, "CREATE TABLE b (x CHECK (x > 0))", "PRAGMA ignore_check_constraints = ON",
				"INSERT INTO b VALUES (-1)");
		Content.create(file, NULL_IN_NOT_NULL);
		try (RunningNode development = DevelopmentNode.start(this.directory.resolve("development"))) {
			assertRestored(file, "jdbc:dqlite://" + development.address() + "/app");
		}
	}

	@Test
	@Tag("slow")
	void keepsSuchRowsFromAMemberWithAnotherEngine() throws Exception {
		Path nulls = this.directory.resolve("null.db");
		Content.create(nulls, NULL_IN_NOT_NULL);
		Path check = this.directory.resolve("check.db");
		Content.create(check, "CREATE TABLE b (x CHECK (x > 0))", "PRAGMA ignore_check_constraints = ON",
				"INSERT INTO b VALUES (-1)");
		try (DqliteNode leader = DqliteNode.builder(this.directory.resolve("node")).voters(1).standbys(0).start();
				EarlierEngineProxy spare = new EarlierEngineProxy(leader.address())) {
			addBeforeTheSwitch(leader, spare);
			String url = "jdbc:dqlite://" + leader.address() + "/app";
			run("restore", url, nulls, "--no-check").failed(ExitStatus.FAILED, "[" + spare.address() + "] run an");
			assertThat(Sql.number(url, "SELECT count(*) FROM sqlite_schema")).isZero();
			run("restore", url, check).failed(ExitStatus.FAILED, "[" + spare.address() + "] run an");
			assertThat(Sql.number(url, "SELECT count(*) FROM b")).isZero();
		}
	}

	/**
	 * A silent member keeps the cluster from switching its log format again, which would
	 * shut the older one out.
	 */
	private static void addBeforeTheSwitch(DqliteNode leader, EarlierEngineProxy spare) throws Exception {
		ClusterAdministration cluster = new ClusterAdministration(List.of(NodeAddress.parse(leader.address())),
				Awaiting.DEADLINE);
		cluster.add(3, NodeAddress.parse(FreePort.address()));
		try (NodeSession session = new NodeSession(TcpAddress.resolve(leader.address()), Awaiting.DEADLINE)) {
			session.ask(Request.openClusterDatabase(), Response.Empty.class);
			OwnCluster.setLogFormat(session, 0);
		}
		cluster.add(2, NodeAddress.parse(spare.address()));
		cluster.remove(3);
	}

	/**
	 * SQLite reports the first hundred findings unless it is asked for more.
	 */
	@Test
	void damageIsNotHiddenByOtherFindings() throws SQLException {
		Path file = this.directory.resolve("damaged.db");
		Content.create(file, "CREATE TABLE t (a CHECK (a > 0), b, c)", "CREATE INDEX plain ON t (b)",
				"CREATE INDEX computed ON t (a + 1)", "PRAGMA ignore_check_constraints = ON",
				"INSERT INTO t WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 300)"
						+ " SELECT -i, i, iif(i = 300, 0, i) FROM n",
				"PRAGMA writable_schema = ON",
				"UPDATE sqlite_schema SET sql = 'CREATE INDEX plain ON t (c)' WHERE name = 'plain'",
				"UPDATE sqlite_schema SET sql = 'CREATE INDEX computed ON t (a + 2)' WHERE name = 'computed'");
		run("restore", node.url(newDatabase()), file).failed(ExitStatus.FAILED,
				"is damaged, nothing was restored: [row 300 missing from index plain]");
	}

	@Test
	void damagedFullTextIndexIsRefused() throws SQLException {
		Path file = this.directory.resolve("damaged.db");
		Content.create(file, "CREATE TABLE d (b)", "INSERT INTO d VALUES ('{bad')",
				"CREATE VIRTUAL TABLE stale USING fts4(content=d, b)", "CREATE VIRTUAL TABLE own USING fts5(content)",
				"INSERT INTO own VALUES ('one')", "UPDATE own_content SET c0 = 'two'",
				"ALTER TABLE d ADD COLUMN a INT AS (json_extract(b, '$.a'))");
		Tool restore = run("restore", node.url(newDatabase()), file).failed(ExitStatus.FAILED, "is damaged");
		assertThat(restore.err()).contains("own").doesNotContain("stale");
	}

	@Test
	@Tag("slow")
	void keepsToTheLimitOfATransaction() throws Exception {
		Path file = this.directory.resolve("large.db");
		Content.create(file, "CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)", "CREATE INDEX t_v ON t (v)",
				"INSERT INTO t WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 1000)"
						+ " SELECT i, hex(randomblob(5000)) FROM n");
		NodeOptions options = NodeOptions.of(this.directory.resolve("node")).with(NodeKey.TRANSACTION_SIZE, "2MB");
		try (DqliteNode limited = DqliteNode.builder(options).start()) {
			String url = "jdbc:dqlite://" + limited.address() + "/app";
			assertRestored(file, url);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(url, "REINDEX t_v"))
				.withMessageContaining("transaction-size");
		}
	}

	@Test
	@Tag("slow")
	void restoresSlightlyMoreThanTheQuota(@TempDir(factory = Tmpfs.class) Path tmpfs) throws Exception {
		Path file = this.directory.resolve("full.db");
		Content.create(file, "CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)",
				"INSERT INTO t WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 3150)"
						+ " SELECT i, hex(randomblob(1900)) FROM n");
		try (NodeProcess small = NodeProcess.launch(tmpfs.resolve("node"), "--memory", "38MB").awaitReady()) {
			String url = "jdbc:dqlite://" + small.address() + "/app";
			run("restore", url, file).ok();
			assertThat(Sql.number(url, "SELECT count(*) FROM t")).isEqualTo(3150);
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(url, "INSERT INTO t (v) VALUES (hex(randomblob(50000)))"))
				.withMessageContaining("the database is full");
		}
	}

}
