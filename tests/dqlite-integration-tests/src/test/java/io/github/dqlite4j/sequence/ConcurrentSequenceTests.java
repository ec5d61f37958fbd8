package io.github.dqlite4j.sequence;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No value is used twice and no transaction fails, even if nodes fail.
 */
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@Tag("slow")
class ConcurrentSequenceTests {

	private static final int THREADS = 16;

	private static final int TRANSACTIONS = Integer.getInteger("dqlite.test.transactions-per-user", 12);

	/**
	 * Enough for the last transfer of leadership to happen while the threads are busy.
	 */
	private static final int FAILOVER_TRANSACTIONS = 2 * TRANSACTIONS;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private final ExecutorService executor = Executors.newCachedThreadPool();

	private JavaProcess other;

	@AfterEach
	void endOther() {
		this.executor.shutdownNow();
		if (this.other != null) {
			this.other.close();
		}
	}

	@Test
	void twoProcessesTakeDifferentValues() throws Exception {
		String url = "jdbc:dqlite://" + this.nodes.single().address() + "/db?busyTimeout=60s";
		Sql.execute(url, SequenceUsers.SCHEMA);
		this.other = startOther(url, false);
		List<Long> values = new SequenceUsers(url, THREADS, false).run(TRANSACTIONS);
		values.addAll(awaitValues(this.other));
		int taken = 2 * THREADS * TRANSACTIONS * SequenceUsers.VALUES;
		assertThat(values).containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, taken).boxed().toList());
		assertThat(Sql.number(url, "select count(*) from t"))
			.isEqualTo(2 * THREADS * 2 * (TRANSACTIONS - (TRANSACTIONS + 2) / 3));
	}

	@Test
	void valuesStayUniqueWhenNodesFail() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		String url = cluster.url("db?busyTimeout=60s&leaderTimeout=60s");
		Sql.execute(url, SequenceUsers.SCHEMA);
		this.other = startOther(url, true);
		Callable<List<Long>> users = () -> new SequenceUsers(url, THREADS, true).run(FAILOVER_TRANSACTIONS);
		Future<List<Long>> future = this.executor.submit(users);
		NodeProcess leader = cluster.leader();
		awaitProgress(url, future);
		leader.kill();
		cluster.awaitOtherLeader(leader);
		awaitProgress(url, future);
		leader.restart();
		transferLeadership(cluster);
		awaitProgress(url, future);
		List<Long> values = new ArrayList<>(future.get());
		values.addAll(awaitValues(this.other));
		for (NodeProcess node : cluster.nodes()) {
			node.kill();
		}
		List<Callable<Object>> restarts = cluster.nodes()
			.stream()
			.map((node) -> Executors.callable(node::restart))
			.toList();
		for (Future<Object> restarted : this.executor.invokeAll(restarts)) {
			restarted.get();
		}
		values.addAll(new SequenceUsers(url, 2, true).run(3));
		assertThat(values).doesNotHaveDuplicates()
			.hasSizeGreaterThan(2 * THREADS * FAILOVER_TRANSACTIONS * SequenceUsers.VALUES);
	}

	private static void transferLeadership(ClusterProcesses cluster) {
		cluster.transferLeadershipTo(cluster.others(cluster.leader()).get(0));
	}

	/**
	 * Wait for more rows, unless the threads have finished.
	 */
	private static void awaitProgress(String url, Future<?> users) throws SQLException {
		long before = Sql.number(url, "select count(*) from t");
		Awaiting.until("rows are inserted", () -> users.isDone() || Sql.number(url, "select count(*) from t") > before);
	}

	private static JavaProcess startOther(String url, boolean patient) throws IOException {
		JavaProcess process = JavaProcess.start(SequenceUsersMain.class, url, Integer.toString(THREADS),
				Integer.toString(patient ? FAILOVER_TRANSACTIONS : TRANSACTIONS), Boolean.toString(patient));
		process.awaitLine("ready");
		process.send("");
		return process;
	}

	private static List<Long> awaitValues(JavaProcess process) {
		return Stream.of(process.awaitLine(SequenceUsersMain.DONE).split(" ")).map(Long::valueOf).toList();
	}

}
