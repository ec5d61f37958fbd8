package io.github.dqlite4j.libraries.unedited;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.UneditedCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Kills the leader of three processes of dqlite's own engine. That engine can't tell what
 * became of a commit, so the driver must say when it does not know, and never guess.
 */
class FailoverCheck {

	private static final int WRITERS = 4;

	private static final int WRITES_PER_LEADER = 20;

	private UneditedCluster cluster;

	private String url;

	@BeforeEach
	void startCluster(@TempDir Path directory) throws Exception {
		this.cluster = UneditedCluster.start(3, directory);
		this.url = this.cluster.url("app");
		// without a key, which would hide a write that is sent twice
		Sql.execute(this.url, "create table entry (name text not null)", "create table total (n bigint not null)",
				"insert into total values (0)");
	}

	@AfterEach
	void stopCluster() {
		this.cluster.close();
	}

	/**
	 * The third leader needs the vote of the first, which has been restarted.
	 */
	@Test
	void noAcknowledgedWriteIsLostOrDoubled() throws Exception {
		List<Writer> writers = IntStream.range(0, WRITERS).mapToObj((n) -> new Writer(n, n % 2 == 0)).toList();
		try {
			awaitProgress(writers);
			UneditedCluster.Node first = this.cluster.leader();
			first.kill();
			awaitProgress(writers);
			first.restart();
			awaitProgress(writers);
			this.cluster.leader().kill();
			awaitProgress(writers);
		}
		finally {
			writers.forEach(Writer::stop);
		}
		Set<String> acknowledged = new HashSet<>();
		Set<String> possible = new HashSet<>();
		for (Writer writer : writers) {
			writer.awaitEnd();
			acknowledged.addAll(writer.acknowledged);
			possible.addAll(writer.inDoubt);
		}
		possible.addAll(acknowledged);
		List<String> stored = Sql.rows(this.url, "select name from entry");
		assertThat(stored).doesNotHaveDuplicates().containsAll(acknowledged).isSubsetOf(possible);
		assertThat(Sql.number(this.url, "select n from total")).as("each transaction is stored whole or not at all")
			.isEqualTo(stored.stream().filter((name) -> name.startsWith("transaction")).count());
	}

	@Test
	void openTransactionFailsWithoutEffectAndItsConnectionGoesOn() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			connection.setAutoCommit(false);
			Sql.execute(connection, "insert into entry values ('lost')");
			this.cluster.leader().kill();
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(connection, "update total set n = n + 1"))
				.satisfies((ex) -> assertThat(ex.getSQLState()).as(ex.toString()).isEqualTo("40001"));
			connection.rollback();
			this.cluster.leader();
			Sql.execute(connection, "insert into entry values ('repeated')");
			connection.commit();
		}
		assertThat(Sql.rows(this.url, "select name, n from entry, total")).containsExactly("repeated|0");
	}

	private static void awaitProgress(List<Writer> writers) throws Exception {
		for (Writer writer : writers) {
			int goal = writer.acknowledged.size() + WRITES_PER_LEADER;
			Awaiting.until("each writer commits", () -> writer.acknowledged.size() >= goal || writer.work.isDone());
			if (writer.work.isDone()) {
				writer.awaitEnd();
			}
		}
	}

	/**
	 * Writes entries on one connection, each with a new name, and notes what it is told.
	 */
	private final class Writer {

		private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

		private final Set<String> inDoubt = ConcurrentHashMap.newKeySet();

		private final CompletableFuture<Void> work;

		private volatile boolean stopped;

		Writer(int number, boolean autoCommit) {
			String prefix = (autoCommit ? "statement " : "transaction ") + number + " ";
			this.work = CompletableFuture.runAsync(() -> run(prefix, autoCommit), (task) -> new Thread(task).start());
		}

		private void run(String prefix, boolean autoCommit) {
			try (Connection connection = DriverManager.getConnection(FailoverCheck.this.url)) {
				connection.setAutoCommit(autoCommit);
				for (int n = 0; !this.stopped; n++) {
					write(connection, prefix + n, autoCommit);
				}
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		}

		private void write(Connection connection, String name, boolean autoCommit) throws SQLException {
			try {
				Sql.execute(connection, "insert into entry values ('" + name + "')");
				if (!autoCommit) {
					Sql.execute(connection, "update total set n = n + 1");
					connection.commit();
				}
				this.acknowledged.add(name);
			}
			catch (SQLException ex) {
				switch (ex.getSQLState()) {
					case "08007" -> this.inDoubt.add(name);
					case "40001", "08001", "08006" -> {
						// not applied, so the name must not be stored
					}
					default -> throw ex;
				}
				if (!autoCommit) {
					connection.rollback();
				}
			}
		}

		void stop() {
			this.stopped = true;
		}

		/**
		 * Wait for the last write, and throw what has ended this writer early.
		 */
		void awaitEnd() throws Exception {
			this.work.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
		}

	}

}
