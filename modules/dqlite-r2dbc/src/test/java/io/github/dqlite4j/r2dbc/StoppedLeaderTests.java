package io.github.dqlite4j.r2dbc;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.concurrent.Future;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class StoppedLeaderTests {

	@Test
	void firstInsertReturnsItsKeyFromTheNextLeader(@TempDir Path directory) throws Exception {
		try (DqliteNode leader = DqliteNode.builder(directory.resolve("a")).address(FreePort.address()).start();
				DqliteNode next = DqliteNode.builder(directory.resolve("b"))
					.address(FreePort.address())
					.join(List.of(leader.address()))
					.start()) {
			String url = "jdbc:dqlite://" + leader.address() + "," + next.address()
					+ "/app?busyTimeout=4m&leaderTimeout=4m";
			java.sql.Connection holder = DriverManager.getConnection(url + "&applicationName=holder");
			Sql.execute(holder, "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT)", "BEGIN IMMEDIATE");
			ConnectionFactory factory = ConnectionFactories.get(url.replace("jdbc:", "r2dbc:"));
			Future<Long> key = Mono.usingWhen(factory.create(), StoppedLeaderTests::insert, Connection::close)
				.toFuture();
			ClusterAdministration cluster = new ClusterAdministration(NodeAddress.parseList(leader.address()),
					Awaiting.DEADLINE);
			Awaiting.until("the writes wait for the lock",
					() -> cluster.connections().stream().filter(OpenConnection::waitsForLock).count() == 1);
			(cluster.leader().toString().equals(leader.address()) ? leader : next).close();
			holder.abort(Runnable::run);
			assertThat(key).succeedsWithin(Awaiting.DEADLINE).isEqualTo(1L);
			assertThat(Sql.rows(url, "SELECT name FROM t")).containsExactly("a");
		}
	}

	private static Mono<Long> insert(Connection connection) {
		return Mono.from(connection.beginTransaction())
			.thenMany(connection.createStatement("INSERT INTO t (name) VALUES ('a')")
				.returnGeneratedValues("id")
				.execute())
			.concatMap((result) -> result.map((row) -> row.get(0, Long.class)))
			.single()
			.delayUntil((id) -> connection.commitTransaction());
	}

}
