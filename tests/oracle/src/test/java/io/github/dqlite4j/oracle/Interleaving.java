package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;

/**
 * Leads several transactions of one database step by step. Like Spring, each rolls back
 * after an error.
 */
final class Interleaving implements AutoCloseable {

	static final int TRANSACTIONS = 3;

	static final String WAITS = "waits";

	/**
	 * A scenario may create the tables {@code other} and {@code other_child}, and the
	 * view {@code cheap}.
	 */
	private static final String[] SCHEMA = { "drop view if exists cheap", "drop table if exists other_child",
			"drop table if exists other", "drop table if exists job", "drop table if exists tag",
			"drop table if exists part", "drop table if exists item",
			"create table item (id int primary key, code int, n int check (n < 90))",
			"create unique index one_code on item (code) where code > 0", "create index by_n on item (n)",
			"create table part (id int primary key, item int references item on delete cascade, n int)",
			"create table tag (item int references item, name int, primary key (item, name))",
			"create table job (id bigint primary key, due int, rank int, worker int)",
			"create index by_due on job (due)", "insert into item values (1, 1, 10), (2, 2, 20), (3, 3, 30)",
			"insert into part values (1, 1, 0), (2, 2, 0)",
			"insert into job values (1, 30, 2, null), (2, 10, 4, null), (3, 20, 1, null), (4, 40, 3, null)" };

	private final List<Connection> connections = new ArrayList<>();

	private final List<ExecutorService> threads = new ArrayList<>();

	private final List<CompletableFuture<String>> answers = new ArrayList<>();

	private final Connection observer;

	private final ClusterAdministration administration;

	private final String database;

	/**
	 * Connect.
	 * @param url that of the database if it is ours, and otherwise {@code null}
	 */
	Interleaving(Database database, String url) throws SQLException {
		this.administration = (url != null)
				? new ClusterAdministration(NodeAddress.parseList(url.split("/")[2]), Awaiting.DEADLINE) : null;
		this.database = (url != null) ? url.split("/")[3] : null;
		this.observer = database.connect(true);
		this.observer.setAutoCommit(true);
		for (int i = 0; i < TRANSACTIONS; i++) {
			Connection connection = database.connect(true);
			if (database.isPostgreSql()) {
				Sql.execute(connection, "set deadlock_timeout = '1ms'");
				connection.commit();
			}
			this.connections.add(connection);
			this.threads.add(Executors.newSingleThreadExecutor());
			this.answers.add(CompletableFuture.completedFuture(""));
		}
	}

	/**
	 * Roll back what is open, and make the tables anew.
	 */
	void reset() throws SQLException {
		for (int i = 0; i < TRANSACTIONS; i++) {
			send(i, "rollback");
		}
		this.answers.forEach(CompletableFuture::join);
		Sql.execute(this.observer, SCHEMA);
	}

	/**
	 * Send a statement, and go on when all transactions have their answers or wait for
	 * another one.
	 * @return the last answer of each, or {@link #WAITS}
	 */
	List<String> step(int transaction, String sql) throws Exception {
		send(transaction, sql);
		CompletableFuture.allOf(this.answers.toArray(CompletableFuture[]::new))
			.completeOnTimeout(null, 5, TimeUnit.MILLISECONDS)
			.join();
		AtomicInteger calm = new AtomicInteger();
		Awaiting.until("an answer or a wait after " + sql, () -> {
			long pending = pending();
			boolean isCalm = pending == 0 || blocked() == pending && pending() == pending;
			return calm.updateAndGet((times) -> isCalm ? times + 1 : 0) == 3 || pending == 0;
		});
		return this.answers.stream().map((answer) -> answer.getNow(WAITS)).toList();
	}

	/**
	 * Run a statement on PostgreSQL, which fails with 55P03 if it has to wait.
	 */
	String answerAtOnce(int transaction, String sql) {
		Connection connection = this.connections.get(transaction);
		answer(connection, "set local lock_timeout = '1ms'");
		return answer(connection, sql);
	}

	List<String> committedRows() throws SQLException {
		List<String> rows = new ArrayList<>();
		for (String table : List.of("item", "part", "tag", "job")) {
			rows.add(table + " " + Sql.rows(this.observer, "select * from " + table + " order by 1, 2"));
		}
		if (this.administration != null) {
			rows.addAll(Sql.rows(this.observer, "pragma foreign_key_check"));
			Sql.rows(this.observer, "pragma integrity_check")
				.stream()
				.filter((row) -> !row.equals("ok"))
				.forEach(rows::add);
		}
		return rows;
	}

	private long pending() {
		return IntStream.range(0, TRANSACTIONS).filter((i) -> !this.answers.get(i).isDone()).count();
	}

	/**
	 * Return how many wait for a transaction, or -1 if that is about to change.
	 */
	private long blocked() throws Exception {
		if (this.administration == null) {
			return Sql.number(this.observer, """
					with waiter as (select pid, pg_blocking_pids(pid) as blockers from pg_stat_activity
					    where cardinality(pg_blocking_pids(pid)) > 0)
					select case when bool_and(blockers <@ array(select pid from waiter)) then -1 else count(*) end
					from waiter""");
		}
		List<OpenConnection> listed = this.administration.connections()
			.stream()
			.filter((open) -> open.database().equals(this.database))
			.toList();
		long waiting = listed.stream().filter(OpenConnection::waitsForLock).count();
		return (listed.stream().mapToLong(OpenConnection::waiters).sum() >= waiting) ? waiting : -1;
	}

	private void send(int transaction, String sql) {
		Connection connection = this.connections.get(transaction);
		this.answers.set(transaction,
				CompletableFuture.supplyAsync(() -> answer(connection, sql), this.threads.get(transaction)));
	}

	private static String answer(Connection connection, String sql) {
		try (Statement statement = connection.createStatement()) {
			switch (sql) {
				case "commit" -> connection.commit();
				case "rollback" -> connection.rollback();
				default -> {
					if (sql.startsWith("select pg_advisory")) {
						// only PostgreSQL has the type void
						return "locked " + Sql.rows(connection, sql).size();
					}
					return (sql.startsWith("select") || sql.startsWith("with") || sql.contains(" returning "))
							? Sql.rows(connection, sql).toString() : "count " + statement.executeUpdate(sql);
				}
			}
			return "ended";
		}
		catch (SQLException ex) {
			answer(connection, "rollback");
			return "error " + ex.getSQLState();
		}
	}

	@Override
	public void close() throws SQLException {
		this.threads.forEach(ExecutorService::shutdownNow);
		for (Connection connection : this.connections) {
			connection.abort(Runnable::run);
		}
		this.observer.close();
	}

}
