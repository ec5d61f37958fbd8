package io.github.dqlite4j.tool.internal.convert;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.Message;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a conversion on three nodes is done whole or not at all if the leader is
 * killed, and that the command says which.
 */
@Tag("slow")
class InterruptedConversionTests {

	private static final int ROWS = 2_000;

	private static final ClusterProcesses nodes = new ClusterProcesses();

	private final String database = "app" + UUID.randomUUID().toString().substring(0, 8);

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException {
		nodes.startThreeTogether(NodeProcess.Program.NODE, directory, "--network-latency", "100ms", "--disk-reserve",
				"0");
	}

	@AfterAll
	static void stop() throws IOException {
		nodes.forEach(NodeProcess::kill);
		nodes.close();
	}

	private String url() {
		return "jdbc:dqlite://" + nodes.addressList() + "/" + this.database + "?leaderTimeout=4m";
	}

	@BeforeEach
	void createOldTables() throws SQLException {
		nodes.heal();
		Sql.execute(url(), SqlParser.verbatim("""
				BEGIN;
				CREATE TABLE parent (code char(9) PRIMARY KEY, doc JSON_Text);
				CREATE TABLE child (id INTEGER PRIMARY KEY, code char(9) REFERENCES parent ON DELETE CASCADE);
				INSERT INTO parent WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < %d)
				SELECT 'p' || i || ' ', '[1,2]' FROM n;
				INSERT INTO child (code) SELECT code FROM parent;
				COMMIT""".formatted(ROWS)));
	}

	/**
	 * Convert through relays that kill the leader at a request.
	 * @param sql a part of that request
	 * @param applied whether the leader first answers it, which the tool does not see
	 */
	private Tool convertUntil(String sql, boolean applied) throws IOException {
		NodeProcess leader = nodes.leader();
		List<Relay<Relay.Link>> relays = new ArrayList<>();
		try {
			for (NodeProcess node : nodes) {
				relays.add(Relay.to(node.address(),
						() -> (node == leader) ? new Killer(leader, sql, applied) : new Relay.Link() {
						}));
			}
			String addresses = relays.stream().map(Relay::address).collect(Collectors.joining(","));
			Tool run = Tool.run("convert", "--apply", "--timeout", "4m",
					"jdbc:dqlite://" + addresses + "/" + this.database + "?allowedNodes=" + addresses);
			Awaiting.until("the end of the leader", Awaiting.SOON, () -> !leader.isAlive());
			return run;
		}
		finally {
			for (Relay<Relay.Link> relay : relays) {
				relay.close();
			}
		}
	}

	private void assertState(boolean converted) throws SQLException {
		assertThat(Sql.rows(url(), SqlParser.verbatim("""
				SELECT count(*), sum(code GLOB '* '), min(doc), max(doc), (SELECT count(*) FROM sqlite_schema
				WHERE instr(sql, 'stored form')) FROM child JOIN parent USING (code)""")))
			.containsExactly(ROWS + (converted ? "|0|[1, 2]|[1, 2]|2" : "|" + ROWS + "|[1,2]|[1,2]|0"));
		assertThat(Sql.rows(url(), "PRAGMA integrity_check")).containsExactly("ok");
	}

	@ParameterizedTest
	@ValueSource(strings = { "DROP TABLE main.\"parent\"", "DROP TABLE main.\"child\"", "COMMIT" })
	void lossBeforeTheCommitChangesNothing(String sql) throws Exception {
		convertUntil(sql, false).failed(ExitStatus.FAILED, "Nothing was changed in the database");
		assertState(false);
		assertThat(Tool.run("convert", "--apply", url()).ok().out()).contains("Converted");
		assertState(true);
	}

	@Test
	void commitWhoseAnswerIsLostIsFound() throws Exception {
		assertThat(convertUntil("COMMIT", true).ok().out()).contains("Converted");
		assertState(true);
		assertThat(Tool.run("convert", url()).ok().out()).contains("There is nothing to convert");
	}

	@Test
	void commitInDoubtIsReportedAsSuch() throws Exception {
		NodeProcess leader = nodes.leader();
		try (Relay<Relay.Link> relay = Relay.to(leader.address(), () -> new Killer(leader, "COMMIT", true))) {
			// the tool can reach no other node to ask
			Tool.run("convert", "--apply", "--timeout", "3s",
					"jdbc:dqlite://" + relay.address() + "/" + this.database + "?allowedNodes=" + relay.address())
				.failed(ExitStatus.UNKNOWN_OUTCOME, "It is not known whether the database");
		}
		assertState(true);
	}

	private static final class Killer implements Relay.Link {

		private final NodeProcess leader;

		private final String sql;

		private final boolean applied;

		private volatile boolean sent;

		Killer(NodeProcess leader, String sql, boolean applied) {
			this.leader = leader;
			this.sql = sql;
			this.applied = applied;
		}

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			Message.forwardVersion(client, node);
			boolean converts = false;
			for (Message request = Message.read(client); request != null; request = Message.read(client)) {
				String text = StandardCharsets.ISO_8859_1.decode(request.body()).toString();
				converts |= text.contains("dqlite_rebuild");
				this.sent = converts && text.contains(this.sql);
				if (this.sent && !this.applied) {
					this.leader.kill();
					return;
				}
				request.writeTo(node);
			}
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			for (Message response = Message.read(node); response != null; response = Message.read(node)) {
				if (this.sent) {
					this.leader.kill();
					return;
				}
				response.writeTo(client);
			}
		}

	}

}
