package io.github.dqlite4j.tool.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the commands {@code connections} and {@code disconnect}.
 */
class ConnectionCommandsTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@Test
	void holderOfTheWriteLockIsListedAndEnded() throws SQLException {
		try (Connection holder = node.connectTo("held")) {
			Sql.execute(holder, "CREATE TABLE account (pin TEXT, amount INTEGER)");
			holder.setAutoCommit(false);
			Sql.execute(holder, "LOCK TABLE account", "INSERT INTO account VALUES ('secret', 987654321)");
			JsonNode listed = find(node.address(), "held", "idle in transaction");
			assertThat(listed.get("lock").asString()).isEqualTo("write");
			assertThat(listed.get("statement").asString()).isEqualTo("INSERT INTO account VALUES (?, ?)");
			assertThat(listed.get("address").asString()).startsWith("127.0.0.1:");
			assertThat(listed.get("age_ms").asLong()).isGreaterThanOrEqualTo(listed.get("lock_ms").asLong());
			assertThat(Tool.run("connections", "--nodes", node.address()).ok().out()).startsWith("node")
				.containsPattern("held +\\d+m?s +idle in transaction \\d+m?s +write \\d+m?s +INSERT INTO account")
				.doesNotContain("secret", "987654321");
			assertThat(disconnect(listed).ok().out()).contains("Ended", "INSERT INTO account");
			// with other options, it has another write queue, like another process
			Sql.execute(node.url("held") + "?busyTimeout=1m", "INSERT INTO account VALUES ('other', 1)");
			assertThatExceptionOfType(SQLException.class).isThrownBy(holder::commit);
			assertThat(Sql.number(node.url("held"), "SELECT sum(amount) FROM account")).isEqualTo(1);
		}
	}

	@Test
	void eachHolderOfRowsIsListedAndEndedAlone() throws SQLException {
		String url = node.url("rows") + "?applicationName=";
		Sql.execute(url + "setup", "CREATE TABLE note (text TEXT)");
		try (Connection kept = DriverManager.getConnection(url + "kept");
				Connection ended = DriverManager.getConnection(url + "ended")) {
			for (Connection holder : List.of(ended, kept)) {
				holder.setAutoCommit(false);
				Sql.execute(holder, "INSERT INTO note VALUES ('" + ((holder == kept) ? "kept" : "ended") + "')");
			}
			assertThat(Tool.run("connections", "--nodes", node.address()).ok().out().lines())
				.filteredOn((line) -> line.matches(".* idle in transaction \\w+ +rows \\w+ +INSERT INTO note.*"))
				.hasSize(2);
			disconnect(Tool.run("connections", "--nodes", node.address(), "--json")
				.json()
				.valueStream()
				.filter((row) -> row.get("client").asString().startsWith("ended"))
				.findFirst()
				.orElseThrow()).ok();
			kept.commit();
			assertThatExceptionOfType(SQLException.class).isThrownBy(ended::commit);
		}
		assertThat(Sql.rows(node.url("rows"), "SELECT text FROM note")).containsExactly("kept");
	}

	@Test
	void runningStatementIsEnded() throws SQLException {
		try (Connection connection = node.connectTo("endless")) {
			CompletableFuture<SQLException> failure = CompletableFuture
				.supplyAsync(() -> assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> Sql.number(connection,
							"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n"))
					.actual(), (task) -> new Thread(task).start());
			Awaiting.until("it runs",
					() -> find(node.address(), "endless", "running").get("statement").asString().startsWith("WITH"));
			disconnect(find(node.address(), "endless", "running")).ok();
			assertThat(failure).succeedsWithin(Awaiting.DEADLINE)
				.satisfies((ex) -> assertThat(ex.getMessage()).contains("operator"));
		}
	}

	@Test
	void textOfAClientStaysText() throws Exception {
		String name = "a\u009b2J\u202eb";
		Deadline deadline = Deadline.after(Awaiting.DEADLINE);
		try (NodeConnection client = new NodeConnector(4096, null, null).connect(NodeAddress.parse(node.address()),
				deadline)) {
			client.exchange(Request.introduce(name + "\u001b[2J\n", false), Response.Empty.class, deadline);
			client.exchange(Request.open(new DatabaseName("named")), Response.Empty.class, deadline);
			for (String json : List.of("--json=false", "--json")) {
				assertThat(Tool.run("connections", "--nodes", node.address(), json).ok().out())
					.contains("a\\u009b2J\\u202eb")
					.doesNotContain("\u001b", "\u009b", "\u202e", "[2J\n");
			}
			assertThat(find(node.address(), "named", "idle").get("client").asString()).startsWith(name);
		}
	}

	@Test
	void unknownConnectionOrNodeIsReported() throws Exception {
		Tool.run("disconnect", node.address(), "0").failed(ExitStatus.FAILED, "has no connection 0");
		Tool.run("disconnect", node.address(), "seven").failed(ExitStatus.USAGE, "'seven'");
		Tool.run("disconnect", FreePort.address(), "7").failed(ExitStatus.UNREACHABLE, "can't be reached");
	}

	@Test
	@Tag("slow")
	void idOfOneNodeEndsNothingOnTheLeader(@TempDir Path directory) throws Exception {
		try (DqliteNode leader = DqliteNode.builder(directory.resolve("a")).start();
				DqliteNode other = DqliteNode.builder(directory.resolve("b")).join(List.of(leader.address())).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + leader.address() + "/app")) {
			connection.setAutoCommit(false);
			Sql.execute(connection, "CREATE TABLE note (text TEXT)");
			String id = find(leader.address(), "app", "idle in transaction").get("id").asString();
			Tool.run("disconnect", other.address(), id, "--nodes", leader.address() + "," + other.address())
				.failed(ExitStatus.FAILED, "has no connection " + id);
			connection.commit();
			assertThat(Sql.number(connection, "SELECT count(*) FROM note")).isZero();
		}
	}

	private static Tool disconnect(JsonNode listed) {
		return Tool.run("disconnect", listed.get("node").asString(), listed.get("id").asString());
	}

	private static JsonNode find(String nodes, String database, String state) {
		return Tool.run("connections", "--nodes", nodes, "--json")
			.ok()
			.json()
			.valueStream()
			.filter((row) -> row.get("database").asString().equals(database)
					&& row.get("state").asString().equals(state))
			.findFirst()
			.orElseThrow();
	}

}
