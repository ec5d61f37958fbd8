package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The engine would crash if it executed a statement during the handover, so the node must
 * hold back writers.
 */
@Tag("slow")
class HandoverTests {

	private static final int WRITERS = 6;

	private static final int ROUNDS = 2;

	/**
	 * The exit status after SIGTERM.
	 */
	private static final int TERMINATED = 143;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private final ExecutorService executor = Executors.newCachedThreadPool();

	private final AtomicBoolean stopped = new AtomicBoolean();

	private final AtomicInteger written = new AtomicInteger();

	static IntStream repetitions() {
		return IntStream.rangeClosed(1, Integer.getInteger("dqlite.test.repetitions", 1));
	}

	@AfterEach
	void stopWriters() {
		this.stopped.set(true);
		this.executor.shutdownNow();
	}

	@ParameterizedTest
	@MethodSource("repetitions")
	void leaderStopsCleanlyWhileTwoDatabasesAreWritten() throws Exception {
		ClusterProcesses cluster = this.nodes.databases("first", "second").cluster();
		List<Future<?>> writers = new ArrayList<>();
		for (String database : List.of("first", "second")) {
			String url = cluster.url(database) + "?busyTimeout=30s&leaderTimeout=30s";
			try (Connection connection = DriverManager.getConnection(url);
					Statement statement = connection.createStatement()) {
				statement.executeUpdate("CREATE TABLE t (a INTEGER)");
			}
			for (int i = 0; i < WRITERS; i++) {
				writers.add(this.executor.submit(() -> write(url)));
			}
		}
		for (int i = 0; i < ROUNDS; i++) {
			awaitWrites();
			NodeProcess leader = cluster.leader();
			leader.stop();
			assertThat(leader.exitStatus()).as(leader.log()).isEqualTo(TERMINATED);
			awaitWrites();
			leader.restart();
		}
		this.stopped.set(true);
		for (Future<?> writer : writers) {
			writer.get();
		}
	}

	private void awaitWrites() {
		int before = this.written.get();
		Awaiting.until("the writers continue", () -> this.written.get() > before + 50 * WRITERS);
	}

	/**
	 * Write continuously. Failed writes are covered by other tests.
	 */
	private void write(String url) {
		while (!this.stopped.get()) {
			try (Connection connection = DriverManager.getConnection(url);
					PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
				while (!this.stopped.get()) {
					insert.setInt(1, this.written.get());
					insert.executeUpdate();
					this.written.incrementAndGet();
				}
			}
			catch (SQLException ex) {
				assertThat(ex.getSQLState()).isIn("08001", "08006", "08007", "40001");
			}
		}
	}

}
