package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the deepest statements that SQLite allows, on a node whose threads get a stack of
 * 128 KB unless they ask for more. That is the default of musl, and glibc takes it from
 * {@code ulimit}. Each statement is repeated, because a quick one then moves to the
 * thread of Raft. The sanitizers need several times the stack.
 */
@Tag("slow")
@Tag("cost")
class DeepStatementTests {

	private static final int PREPARE = 4;

	private static final int EXEC = 5;

	private static final int QUERY = 6;

	private static final int RUNS = 20;

	private static NodeProcess node;

	@BeforeAll
	static void start(@TempDir Path directory) {
		List<String> smallStacks = List.of("sh", "-c", "ulimit -s 128 && exec \"$@\"", "sh");
		node = NodeProcess.launch(NodeProcess.Program.NODE.wrappedBy(smallStacks), directory.resolve("node"), List.of())
			.awaitReady();
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	static Stream<Arguments> limits() {
		return Stream.of(limit("sum", 999, "too large", (n) -> "SELECT n" + " + n".repeat(n) + " FROM one", 1000),
				limit("calls", 831, "Recursion limit", (n) -> "SELECT " + nest("abs(", "n", ")", n) + " FROM one", 1),
				limit("subqueries", 415, "Recursion limit",
						(n) -> "SELECT n FROM " + nest("(SELECT n FROM ", "one", ")", n), 1),
				limit("compound", 499, "too many terms", (n) -> "SELECT 1" + " UNION SELECT 1".repeat(n), 1),
				limit("json", 1000, "JSON", (n) -> "SELECT length(json('" + nest("[", "", "]", n) + "'))", 2000),
				limit("patch", 1000, "JSON",
						(n) -> "SELECT length(json_patch('{}', '" + nest("{\"a\":", "1", "}", n) + "'))", 6001),
				limit("like", 25_000, "too complex",
						(n) -> "SELECT '" + "a".repeat(n) + "' LIKE '" + "%a".repeat(n) + "'", 1),
				limit("glob", 25_000, "too complex",
						(n) -> "SELECT '" + "a".repeat(n) + "' GLOB '" + "*a".repeat(n) + "'", 1));
	}

	private static Arguments limit(String name, int deepest, String refusal, IntFunction<String> query, long answer) {
		return Arguments.of(name, deepest, refusal, query, answer);
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("limits")
	void answersAtTheLimitAndRefusesBeyondIt(String name, int deepest, String refusal, IntFunction<String> query,
			long answer) throws Exception {
		try (RawClient client = open(name)) {
			assertThat(client.values(query.apply(deepest))).containsExactly(answer);
			assertThat(client.query(query.apply(deepest + 1))).contains(refusal);
			repeat(client, query.apply(deepest), answer);
		}
	}

	@Test
	void readsThroughTheLongestChainOfViews() throws Exception {
		try (RawClient client = open("views")) {
			define(client, views(1000));
			assertThat(client.query("SELECT n FROM v999")).contains("nested too deep");
			repeat(client, "SELECT n FROM v998", 1);
		}
	}

	/**
	 * SQLite expands the target of an UPDATE before the engine can move the compilation
	 * to another thread.
	 */
	@Test
	void quickWriteIsCompiledAgainForAViewThatHasBecomeDeep() throws Exception {
		String target = "DROP VIEW IF EXISTS target; CREATE VIEW target AS SELECT %s AS n;"
				+ "CREATE TRIGGER r INSTEAD OF UPDATE ON target BEGIN SELECT 1; END;";
		try (RawClient client = open("changed")) {
			define(client, views(500) + target.formatted("1"));
			prepare(client, "UPDATE target SET n = 2");
			for (int run = 0; run < RUNS; run++) {
				assertThat(client.request(EXEC, RawClient.words(0))).isEqualTo("type 6");
			}
			define(client, target.formatted("(SELECT n FROM v500)"));
			assertThat(client.request(EXEC, RawClient.words(0))).isEqualTo("type 6");
		}
	}

	@Test
	void runsTheLongestChainOfTriggers() throws Exception {
		try (RawClient client = open("triggers")) {
			define(client,
					chain(1002, "CREATE TABLE t%d (n);"::formatted) + chain(1001,
							(n) -> "CREATE TRIGGER r%d AFTER INSERT ON t%d BEGIN INSERT INTO t%d VALUES (1); END;"
								.formatted(n, n, n + 1)));
			assertThat(client.exec("INSERT INTO t0 VALUES (1)")).contains("nested too deep");
			repeat(client, "INSERT INTO t1 VALUES (1) RETURNING n", 1);
			assertThat(client.values("SELECT count(*) FROM t1001")).containsExactly((long) RUNS);
		}
	}

	@Test
	void newConnectionReadsASchemaWithTheDeepestExpression() throws Exception {
		try (RawClient client = open("schema"); RawClient other = new RawClient(node.address())) {
			define(client, "CREATE TABLE t (n, total AS (n" + " + n".repeat(999) + ")); INSERT INTO t VALUES (1);");
			repeat(other.open("schema"), "SELECT total FROM t", 1000);
		}
	}

	@Test
	void quickStatementMeetsTheDeepestValue() throws Exception {
		try (RawClient client = open("values");
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/values")) {
			define(client,
					"CREATE TABLE t (id INTEGER PRIMARY KEY, doc); INSERT INTO t VALUES (1, jsonb('[]')), (2, jsonb('"
							+ nest("[", "", "]", 999) + "'));");
			try (PreparedStatement query = connection
				.prepareStatement("SELECT length(json_array(doc)) FROM t WHERE id = ?")) {
				for (int run = 1; run <= RUNS; run++) {
					boolean deep = run % 5 == 0;
					assertThat(number(query, deep ? 2 : 1)).isEqualTo(deep ? 2000 : 4);
				}
			}
		}
	}

	private static int number(PreparedStatement query, int id) throws SQLException {
		query.setInt(1, id);
		try (ResultSet rows = query.executeQuery()) {
			rows.next();
			return rows.getInt(1);
		}
	}

	private static String views(int count) {
		return "CREATE VIEW v0 AS SELECT n FROM one;"
				+ chain(count, (n) -> "CREATE VIEW v%d AS SELECT n FROM v%d;".formatted(n + 1, n));
	}

	/**
	 * Prepare the first statement of a connection, which has the ID 0.
	 */
	private static void prepare(RawClient client, String sql) throws IOException {
		assertThat(client.request(PREPARE, RawClient.words(0), RawClient.text(sql))).isEqualTo("type 5");
	}

	private static void repeat(RawClient client, String query, long answer) throws IOException {
		prepare(client, query);
		for (int run = 0; run < RUNS; run++) {
			client.send(QUERY, RawClient.words(0));
			assertThat(client.receiveValues()).containsExactly(answer);
		}
	}

	private static RawClient open(String database) throws IOException {
		RawClient client = new RawClient(node.address()).open(database);
		define(client, "CREATE TABLE one AS SELECT 1 AS n;");
		return client;
	}

	private static void define(RawClient client, String script) throws IOException {
		assertThat(client.exec("BEGIN;" + script + "COMMIT")).isEqualTo("type 6");
	}

	private static String nest(String opening, String middle, String closing, int depth) {
		return opening.repeat(depth) + middle + closing.repeat(depth);
	}

	private static String chain(int length, IntFunction<String> statement) {
		return IntStream.range(0, length).mapToObj(statement).collect(Collectors.joining());
	}

}
