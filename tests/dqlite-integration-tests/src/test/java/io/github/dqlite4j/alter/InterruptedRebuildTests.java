package io.github.dqlite4j.alter;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * The leader is killed while a table is rebuilt or edited.
 */
@Tag("slow")
class InterruptedRebuildTests {

	private static final String ALTER = "alter table p alter n type text, add m int default 7";

	@RegisterExtension
	final Nodes nodes = new Nodes();

	/**
	 * The leader dies before it gets the request that fills the new table, or when it
	 * answers the commit. The driver may not ask the other nodes for the outcome.
	 */
	@ParameterizedTest
	@CsvSource({ "OR ABORT INTO, false, 40001", "COMMIT, true, 08007" })
	void leavesTheOldTableOrTheNewOne(String request, boolean answered, String state) throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		String url = cluster.url("db");
		Sql.execute(url, "create table p (id serial primary key, n int)",
				"create table c (p_id int references p on delete cascade)",
				"insert into p (n) with recursive s (i) as (select 1 union all select i + 1 from s limit 1000) select i from s",
				"insert into c select id from p");
		NodeProcess leader = cluster.leader();
		try (Relay<FatalLink> relay = Relay.to(leader.address(),
				() -> new FatalLink(leader, "dqlite_rebuild", request, answered));
				Connection connection = DriverManager
					.getConnection("jdbc:dqlite://" + relay.address() + "/db?allowedNodes=&leaderTimeout=10s")) {
			SQLException failure = catchThrowableOfType(SQLException.class, () -> Sql.execute(connection, ALTER));
			assertThat(failure.getSQLState()).as(failure.toString()).isEqualTo(state);
			// its sockets close before the process is gone
			leader.awaitEnd();
		}
		cluster.awaitOtherLeader(leader);
		assertThat(Sql.rows(url, "select name from sqlite_schema order by name")).containsExactly("c", "p",
				"sqlite_sequence");
		assertThat(summary(url)).containsExactly(answered ? "text|1000|500500|1000" : "integer|1000|500500|1000");
		if (!answered) {
			Sql.execute(url, ALTER);
		}
		assertThat(summary(url)).containsExactly("text|1000|500500|1000");
		assertThat(Sql.number(url, "select sum(m) from p")).isEqualTo(7000);
		assertThat(Sql.rows(url, "pragma integrity_check")).containsExactly("ok");
	}

	/**
	 * The leader dies while the column has a marker as its default, before the last step,
	 * or when it answers the commit.
	 */
	@ParameterizedTest
	@CsvSource({ "NOT INDEXED, false", "DROP INDEX, false", "COMMIT, true" })
	void editLeavesTheOldDefinitionOrTheNewOne(String request, boolean answered) throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		String url = cluster.url("db");
		Sql.execute(url, "create table p (id int primary key, a int unique, b int unique, c int)",
				"insert into p values (1, 1, 1, 1)", "alter table p add n int default 5");
		NodeProcess leader = cluster.leader();
		try (Relay<FatalLink> relay = Relay.to(leader.address(),
				() -> new FatalLink(leader, "dqlite_trial", request, answered));
				Connection connection = DriverManager
					.getConnection("jdbc:dqlite://" + relay.address() + "/db?allowedNodes=&leaderTimeout=10s")) {
			assertThat(catchThrowableOfType(SQLException.class,
					() -> Sql.execute(connection, "alter table p alter n set default 7, drop constraint p_a_key"))
				.getSQLState()).matches(answered ? "08007" : "40001|0800[16]");
			leader.awaitEnd();
		}
		cluster.awaitOtherLeader(leader);
		Sql.execute(url, "insert into p (id, a) values (2, 2), (3, 1) on conflict do nothing");
		assertThat(Sql.rows(url, "select n from p order by id"))
			.isEqualTo(answered ? List.of("5", "7", "7") : List.of("5", "5"));
		assertThat(Sql.rows(url, "pragma integrity_check")).containsExactly("ok");
	}

	private static List<String> summary(String url) throws SQLException {
		return Sql.rows(url,
				"select typeof(n), count(*), sum(cast(n as int)), (select count(*) from c) from p group by 1");
	}

	/**
	 * Kills a node at the first request with some text, after one with another.
	 */
	private static final class FatalLink implements Relay.Link {

		private final NodeProcess node;

		private final String start;

		private final String request;

		private final boolean answered;

		private volatile boolean sent;

		FatalLink(NodeProcess node, String start, String request, boolean answered) {
			this.node = node;
			this.start = start;
			this.request = request;
			this.answered = answered;
		}

		@Override
		public void forwardRequests(InputStream client, OutputStream out) throws IOException {
			StringBuilder seen = new StringBuilder();
			byte[] buffer = new byte[16 * 1024];
			for (int count = client.read(buffer); count >= 0; count = client.read(buffer)) {
				seen.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
				this.sent = seen.indexOf(this.request, Math.max(0, seen.indexOf(this.start))) >= 0
						&& seen.indexOf(this.start) >= 0;
				if (this.sent && !this.answered) {
					this.node.kill();
					return;
				}
				out.write(buffer, 0, count);
			}
		}

		@Override
		public void forwardResponses(InputStream in, OutputStream client) throws IOException {
			byte[] buffer = new byte[16 * 1024];
			for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
				if (this.sent && this.answered) {
					this.node.kill();
					return;
				}
				client.write(buffer, 0, count);
			}
		}

	}

}
