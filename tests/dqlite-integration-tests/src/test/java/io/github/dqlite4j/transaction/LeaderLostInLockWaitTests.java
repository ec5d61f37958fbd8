package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A request that waits for the write lock gets no response for as long as it waits. That
 * must not hide the loss of the leader.
 */
@Tag("slow")
class LeaderLostInLockWaitTests {

	private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(5);

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@Test
	void waitingWritersLeaveAFrozenLeader() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		String url = cluster.url("db") + "?busyTimeout=1h&readTimeout=0&leaderTimeout=4m";
		Sql.execute(url, "CREATE TABLE t (a)");
		NodeProcess leader = cluster.leader();
		try (Connection holder = DriverManager.getConnection(url)) {
			Sql.execute(holder, "BEGIN IMMEDIATE");
			List<FutureTask<Boolean>> writers = List.of(start(url, "INSERT INTO t VALUES (1)"),
					start(url, "BEGIN", "INSERT INTO t VALUES (2)", "COMMIT"));
			awaitWaiters(leader, 2);
			leader.pause();
			try {
				for (FutureTask<Boolean> writer : writers) {
					Awaiting.until("the writer has gone on with the next leader", writer::isDone);
					writer.get();
				}
			}
			finally {
				leader.resume();
			}
			holder.abort(Runnable::run);
		}
		assertThat(Sql.number(url, "SELECT sum(a) FROM t")).isEqualTo(3);
	}

	/**
	 * An instance with the leader is paused as a whole. Its node then finds the time of
	 * the wait over, and nothing has told its driver of the next leader.
	 */
	@Test
	void writerThatWasPausedWithTheLeaderGoesOnWithTheNext() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		String url = cluster.url("db") + "?busyTimeout=" + BUSY_TIMEOUT.toSeconds()
				+ "s&readTimeout=0&leaderTimeout=4m";
		Sql.execute(url, "CREATE TABLE t (a)");
		NodeProcess leader = cluster.leader();
		try (Connection holder = DriverManager.getConnection(url)) {
			Sql.execute(holder, "BEGIN IMMEDIATE");
			try (JavaProcess writer = JavaProcess.start(Writer.class, url)) {
				awaitWaiters(leader, 1);
				writer.pause();
				leader.pause();
				Deadline waitEnds = Deadline.after(BUSY_TIMEOUT);
				cluster.awaitOtherLeader(leader);
				Awaiting.until("the time of the wait is over", waitEnds::isOver);
				leader.resume();
				writer.resume();
				String output = writer.awaitEnd();
				assertThat(writer.exitStatus()).as(output).isZero();
			}
			holder.abort(Runnable::run);
		}
		assertThat(Sql.number(url, "SELECT count(*) FROM t")).isOne();
	}

	private static void awaitWaiters(NodeProcess leader, int count) {
		NodeAddress address = NodeAddress.parse(leader.address());
		ClusterAdministration administration = new ClusterAdministration(List.of(address), Awaiting.DEADLINE);
		Awaiting.until(count + " writers wait",
				() -> administration.connections(address)
					.stream()
					.filter(OpenConnection::waitsForLock)
					.count() == count);
	}

	private static FutureTask<Boolean> start(String url, String... statements) {
		FutureTask<Boolean> task = new FutureTask<>(() -> {
			Sql.execute(url, statements);
			return true;
		});
		new Thread(task).start();
		return task;
	}

	public static final class Writer {

		private Writer() {
		}

		public static void main(String[] arguments) throws SQLException {
			Sql.execute(arguments[0], "INSERT INTO t VALUES (1)");
		}

	}

}
