package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A row lock or an advisory lock never lets two in, although it ends with its leader or
 * its connection.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class LostLockTests extends ReplayCluster {

	private static final String COMMITTED = "committed";

	private static final String ROW = "SELECT id FROM job WHERE id = ? ";

	private static final List<String> LOCKS = List.of(ROW + "FOR UPDATE", ROW + "FOR NO KEY UPDATE NOWAIT",
			ROW + "FOR SHARE", ROW + "FOR KEY SHARE", ROW + "FOR UPDATE SKIP LOCKED", "SELECT pg_advisory_xact_lock(?)",
			"SELECT pg_advisory_xact_lock_shared(?)", "SELECT pg_advisory_xact_lock(7, ?)");

	private static final String CLAIM = "SELECT id FROM job WHERE worker IS NULL ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";

	private static final String REPLAYS = "&replayLocked=true";

	private final List<ExecutorService> threads = new CopyOnWriteArrayList<>();

	@BeforeEach
	void createJobs() throws Exception {
		meanwhile("CREATE TABLE job (id INT PRIMARY KEY, worker TEXT)", "CREATE TABLE done (job INT, worker TEXT)",
				"INSERT INTO job (id) SELECT n FROM generate_series(1, 30) AS s(n)");
	}

	@AfterEach
	void endThreads() {
		this.threads.forEach(ExecutorService::shutdownNow);
		this.threads.clear();
	}

	@ParameterizedTest
	@EnumSource
	void holdersFailBesideASecondHolder(Loss loss) throws Exception {
		List<Holder> holders = hold(LOCKS);
		NodeProcess leader = this.proxied.cluster().leader();
		try {
			lose(leader, loss);
			Worker second = new Worker("second", "");
			for (Holder holder : holders) {
				second.query(holder.lock().replaceAll("FOR .*", "FOR UPDATE").replace("_shared", ""));
			}
			if (loss == Loss.FROZEN) {
				leader.resume();
			}
			List<Future<String>> ends = holders.stream().map(Holder::startCommit).toList();
			for (int i = 0; i < ends.size(); i++) {
				assertThat(await(ends.get(i))).as("%s", holders.get(i)).isEqualTo("40001");
			}
			assertThat(second.commit("INSERT INTO done VALUES (0, 'second')")).isEqualTo(COMMITTED);
		}
		finally {
			restore(leader, loss);
		}
		assertThat(stored("SELECT worker FROM done")).containsExactly("second");
	}

	/**
	 * The second holder leaves no trace, so a replay would find the same rows.
	 */
	@Test
	void holdersFailAfterASecondHolderHasEnded() throws Exception {
		List<Holder> holders = hold(List.of(ROW + "FOR UPDATE", "SELECT pg_advisory_xact_lock(?)"));
		changeLeader();
		Worker second = new Worker("second", "");
		for (Holder holder : holders) {
			second.query(holder.lock());
			assertThat(second.commit()).isEqualTo(COMMITTED);
			assertThat(await(holder.startCommit())).as("%s", holder).isEqualTo("40001");
		}
		assertThat(stored("SELECT worker FROM done")).isEmpty();
	}

	/**
	 * The driver asks for the types of a result when the first value needs them, as a
	 * text does.
	 */
	@Test
	void holderIsToldWhileItReadsTheLockedRow() throws Exception {
		meanwhile("UPDATE job SET worker = 'earlier' WHERE id = 1");
		try (Statement statement = new Worker("reader", "").own.createStatement();
				ResultSet row = statement.executeQuery("SELECT worker FROM job WHERE id = 1 FOR UPDATE")) {
			changeLeader();
			assertThat(row.next()).isTrue();
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> row.getObject(1))
				.extracting(SQLException::getSQLState)
				.isEqualTo("40001");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void replayedClaimFailsIfAnotherWorkerHasItsJob(boolean hasCommitted) throws Exception {
		Worker reader = new Worker("reader", REPLAYS);
		Worker writer = new Worker("writer", REPLAYS);
		Worker updater = new Worker("updater", REPLAYS);
		assertThat(reader.query(CLAIM)).containsExactly("1");
		assertThat(writer.query(CLAIM)).containsExactly("2");
		writer.execute(writer.finish(2));
		assertThat(updater.query("UPDATE job SET worker = 'updater' WHERE id = (" + CLAIM + ") RETURNING id"))
			.containsExactly("3");
		changeLeader();
		Worker second = new Worker("second", REPLAYS);
		for (int job = 1; job <= 3; job++) {
			assertThat(second.query(CLAIM)).containsExactly("" + job);
			second.execute(second.finish(job));
		}
		if (hasCommitted) {
			assertThat(second.commit()).isEqualTo(COMMITTED);
		}
		assertThat(List.of(reader.commit(reader.finish(1)), writer.commit(), updater.commit(updater.finish(3))))
			.containsOnly("40001");
		assertThat(second.commit()).isEqualTo(COMMITTED);
		assertThat(stored("SELECT job || ' ' || worker FROM done")).containsExactlyInAnyOrder("1 second", "2 second",
				"3 second");
	}

	@Test
	void replayedClaimKeepsItsJobFromOtherWorkers() throws Exception {
		Worker first = new Worker("first", REPLAYS);
		assertThat(first.query(CLAIM)).containsExactly("1");
		changeLeader();
		first.execute("INSERT INTO part (name) VALUES ('replayed')");
		Worker second = new Worker("second", REPLAYS);
		assertThat(second.query(CLAIM)).containsExactly("2");
		assertThat(List.of(second.commit(second.finish(2)), first.commit(first.finish(1)))).containsOnly(COMMITTED);
		assertThat(stored("SELECT job || ' ' || worker FROM done")).containsExactlyInAnyOrder("1 first", "2 second");
	}

	/**
	 * Its client has only seen a count, so the replay may take the next job.
	 */
	@Test
	void replayedUpdateDoesNotTakeAFinishedJob() throws Exception {
		Worker first = new Worker("first", REPLAYS);
		first.execute("UPDATE job SET worker = 'first' WHERE id = (" + CLAIM + ")");
		changeLeader();
		Worker second = new Worker("second", REPLAYS);
		assertThat(second.query(CLAIM)).containsExactly("1");
		assertThat(second.commit(second.finish(1))).isEqualTo(COMMITTED);
		String end = first.commit();
		assertThat(end).isIn(COMMITTED, "40001");
		assertThat(stored("SELECT worker FROM job WHERE worker IS NOT NULL ORDER BY id"))
			.isEqualTo(end.equals(COMMITTED) ? List.of("second", "first") : List.of("second"));
	}

	/**
	 * Give each holder a row or key of its own, so that one failure serves all of them.
	 */
	private List<Holder> hold(List<String> locks) throws Exception {
		List<Holder> holders = new ArrayList<>();
		for (String lock : locks) {
			for (Writes writes : Writes.values()) {
				Holder holder = new Holder(new Worker("first", ""), lock.replace("?", "" + (holders.size() + 1)),
						writes);
				holder.enter();
				holders.add(holder);
			}
		}
		return holders;
	}

	private void lose(NodeProcess leader, Loss loss) {
		switch (loss) {
			case KILLED -> leader.kill();
			case FROZEN -> leader.pause();
			case ONLY_CLIENTS_REACH_IT -> this.proxied.isolateFromNodes(leader);
			case HANDOVER -> changeLeader();
			case CONNECTIONS -> cutConnections();
		}
		if (loss != Loss.CONNECTIONS) {
			this.proxied.cluster().awaitOtherLeader(leader);
		}
	}

	private void restore(NodeProcess leader, Loss loss) {
		this.proxied.heal();
		if (loss == Loss.KILLED) {
			leader.restart();
		}
		else if (loss == Loss.FROZEN) {
			leader.resume();
		}
	}

	private static <T> T await(Future<T> result) throws Exception {
		return result.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
	}

	enum Loss {

		KILLED, FROZEN, ONLY_CLIENTS_REACH_IT, HANDOVER, CONNECTIONS

	}

	private enum Writes {

		NEVER, BEFORE_THE_LOCK, AFTER_THE_LOSS

	}

	private record Holder(Worker worker, String lock, Writes writes) {

		private static final String WRITE = "INSERT INTO done VALUES (0, 'first')";

		void enter() throws Exception {
			if (this.writes == Writes.BEFORE_THE_LOCK) {
				this.worker.execute(WRITE);
			}
			assertThat(this.worker.query(this.lock)).hasSize(1);
		}

		Future<String> startCommit() {
			return (this.writes == Writes.AFTER_THE_LOSS) ? this.worker.startCommit(WRITE) : this.worker.startCommit();
		}

	}

	/**
	 * A connection with a thread of its own. Those of one name share their state in the
	 * driver.
	 */
	private final class Worker {

		private final ExecutorService thread = Executors.newSingleThreadExecutor();

		private final String name;

		private final Connection own;

		Worker(String name, String options) throws SQLException {
			LostLockTests.this.threads.add(this.thread);
			this.name = name;
			this.own = connect("applicationName=" + name + options);
			this.own.setAutoCommit(false);
		}

		/**
		 * Return the statements that finish a job without looking at its state.
		 */
		String[] finish(int job) {
			return new String[] { "UPDATE job SET worker = '" + this.name + "' WHERE id = " + job,
					"INSERT INTO done VALUES (" + job + ", '" + this.name + "')" };
		}

		List<String> query(String sql) throws Exception {
			return call(() -> Sql.rows(this.own, sql));
		}

		void execute(String... statements) throws Exception {
			call(() -> {
				Sql.execute(this.own, statements);
				return null;
			});
		}

		String commit(String... statements) throws Exception {
			return await(startCommit(statements));
		}

		/**
		 * Run the last statements, and commit.
		 * @return {@link #COMMITTED}, or the SQLState of the failure
		 */
		Future<String> startCommit(String... statements) {
			return this.thread.submit(() -> {
				try {
					Sql.execute(this.own, statements);
					this.own.commit();
					return COMMITTED;
				}
				catch (SQLException ex) {
					this.own.rollback();
					return ex.getSQLState();
				}
			});
		}

		private <T> T call(Callable<T> work) throws Exception {
			return await(this.thread.submit(work));
		}

	}

}
