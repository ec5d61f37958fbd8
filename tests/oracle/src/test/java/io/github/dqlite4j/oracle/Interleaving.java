package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

/**
 * Leads several transactions of one database step by step. Like Spring, each rolls back
 * after an error.
 * <p>
 * A step is a statement, {@code commit}, {@code rollback} or the level of the next
 * transactions. Behind {@link #INNER}, the thread of the transaction runs it in
 * auto-commit mode on a second connection.
 */
final class Interleaving implements AutoCloseable {

	static final int TRANSACTIONS = 3;

	static final String WAITS = "waits";

	static final String INNER = "inner ";

	/**
	 * Commits and tags a version, and answers with its prices. For PostgreSQL, a tag is a
	 * copy of the committed rows.
	 */
	static final String VERSION = INNER + "version";

	private static final String PRICES = "select * from price %s order by id";

	private static final AtomicInteger lastTag = new AtomicInteger();

	private final Subject subject;

	/**
	 * Our tags, or the rows that they must have.
	 */
	private final List<String> tags = new CopyOnWriteArrayList<>();

	private final List<Connection> innerConnections = new ArrayList<>();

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
	private Interleaving(Subject subject, Database database, String url) throws SQLException {
		this.subject = subject;
		this.administration = (url != null)
				? new ClusterAdministration(NodeAddress.parseList(url.split("/")[2]), Awaiting.DEADLINE) : null;
		this.database = (url != null) ? url.split("/")[3] : null;
		this.observer = database.connect();
		this.observer.setAutoCommit(true);
		for (int i = 0; i < TRANSACTIONS; i++) {
			this.connections.add(connect(database, false));
			this.innerConnections.add(connect(database, true));
			this.threads.add(Executors.newSingleThreadExecutor());
			this.answers.add(CompletableFuture.completedFuture(""));
		}
	}

	static Interleaving onEngine(Subject subject) throws SQLException {
		String url = SharedNode.createDatabase();
		return new Interleaving(subject, new Database(url + "?busyTimeout=5m&versions=" + subject.hasVersions()), url);
	}

	static Interleaving onPostgreSql(Subject subject, Database database) throws SQLException {
		return new Interleaving(subject, database, null);
	}

	/**
	 * PostgreSQL must meet rows in the order of their keys, and not in that of their last
	 * changes.
	 */
	private static Connection connect(Database database, boolean autoCommit) throws SQLException {
		Connection connection = database.connect();
		connection.setAutoCommit(true);
		if (database.isPostgreSql()) {
			Sql.execute(connection, "set deadlock_timeout = '1ms'", "set enable_seqscan = off",
					"set enable_bitmapscan = off");
		}
		connection.setAutoCommit(autoCommit);
		return connection;
	}

	/**
	 * Roll back what is open, and make the tables anew.
	 */
	void reset() throws SQLException {
		for (int i = 0; i < TRANSACTIONS; i++) {
			send(i, "rollback");
		}
		Awaiting.until("all have rolled back", () -> {
			awaitBriefly();
			if (this.administration == null && pending() > 0) {
				// an inner transaction would wait for its outer one forever
				Sql.rows(this.observer, "select pg_cancel_backend(pid) from pg_stat_activity "
						+ "where cardinality(pg_blocking_pids(pid)) > 0");
			}
			return pending() == 0;
		});
		for (Connection connection : this.connections) {
			connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
		}
		this.tags.clear();
		Sql.execute(this.observer, this.subject.schema().toArray(String[]::new));
		if (this.subject == Subject.COMMANDS) {
			for (Connection connection : this.connections) {
				Sql.execute(connection, "drop table if exists stage", "create temporary table stage (n int)");
				connection.commit();
			}
		}
		if (this.subject.hasVersions()) {
			tag(this.observer);
		}
	}

	private void awaitBriefly() {
		CompletableFuture.allOf(this.answers.toArray(CompletableFuture[]::new))
			.completeOnTimeout(null, 5, TimeUnit.MILLISECONDS)
			.join();
	}

	/**
	 * Send a statement, and go on when all transactions have their answers or wait for
	 * another one.
	 * @return the last answer of each, or {@link #WAITS}
	 */
	List<String> step(int transaction, String sql) throws Exception {
		send(transaction, sql);
		awaitBriefly();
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
		answer(transaction,
				sql.startsWith(INNER) ? INNER + "set lock_timeout = '1ms'" : "set local lock_timeout = '1ms'");
		return answer(transaction, sql);
	}

	static boolean isViolation(String answer) {
		return answer.startsWith("error 23");
	}

	List<String> committedRows() throws SQLException {
		List<String> rows = new ArrayList<>();
		for (String content : this.subject.contents()) {
			rows.add(content + " " + Sql.rows(this.observer, "select " + content).stream().sorted().toList());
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

	List<String> taggedRows() throws SQLException {
		List<String> rows = new ArrayList<>();
		for (String tag : this.tags) {
			rows.add(rowsOf(tag, this.observer));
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
		List<OpenConnection> waiting = listed.stream().filter(OpenConnection::waitsForLock).toList();
		if (waiting.stream().anyMatch((one) -> mayPassSoon(one, listed))) {
			return -1;
		}
		long direct = waiting.stream().filter((one) -> !isBehindWholeLock(one, waiting)).count();
		return (listed.stream().mapToLong(OpenConnection::waiters).sum() >= direct) ? waiting.size() : -1;
	}

	/**
	 * A transaction that guards its tables takes turns with the others for a moment, and
	 * takes as long to find a deadlock.
	 */
	private static boolean mayPassSoon(OpenConnection waiter, List<OpenConnection> listed) {
		return waiter.stateAge().toMillis() < 500 && (waiter.statement().equals("BEGIN IMMEDIATE")
				|| listed.stream().anyMatch((other) -> other.lock().equals("write")));
	}

	/**
	 * A new writer that has not passed a request for the whole lock at once queues behind
	 * it, and no holder counts it.
	 */
	private static boolean isBehindWholeLock(OpenConnection waiter, List<OpenConnection> waiting) {
		return waiter.lock().equals("none") && waiter.stateAge().toSeconds() > 0
				&& waiting.stream()
					.anyMatch((other) -> other.statement().equals("BEGIN IMMEDIATE")
							&& other.stateAge().compareTo(waiter.stateAge()) > 0);
	}

	private void send(int transaction, String sql) {
		this.answers.set(transaction,
				CompletableFuture.supplyAsync(() -> answer(transaction, sql), this.threads.get(transaction)));
	}

	private String answer(int transaction, String step) {
		boolean isInner = step.startsWith(INNER);
		Connection connection = (isInner ? this.innerConnections : this.connections).get(transaction);
		try {
			return step.equals(VERSION) ? rowsOf(tag(connection), connection)
					: run(connection, step.substring(isInner ? INNER.length() : 0));
		}
		catch (SQLException ex) {
			if (!isInner && !step.equals("rollback")) {
				answer(transaction, "rollback");
			}
			return (isInner ? INNER : "") + "error " + ex.getSQLState();
		}
	}

	private static String run(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			switch (sql) {
				case "commit" -> connection.commit();
				case "rollback" -> connection.rollback();
				case "repeatable read" -> connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
				case "serializable" -> connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
				default -> {
					if (sql.startsWith("select pg_advisory")) {
						// only PostgreSQL has the type void
						return "locked " + Sql.rows(connection, sql).size();
					}
					if (sql.startsWith("select") || sql.startsWith("with") || sql.contains(" returning ")) {
						return Sql.rows(connection, sql).toString();
					}
					int count = statement.executeUpdate(sql);
					return sql.matches("(insert|update|delete) .*") ? "count " + count : "done";
				}
			}
			return "ended";
		}
	}

	private String tag(Connection connection) throws SQLException {
		String tag = "tag" + lastTag.incrementAndGet();
		if (this.administration == null) {
			tag = Sql.rows(connection, PRICES.formatted("")).toString();
		}
		else {
			String hash = Sql.rows(connection, "call dolt_commit('--allow-empty', '-Am', 'prices')").get(0);
			Sql.execute(connection, "call dolt_tag('" + tag + "', '" + hash + "')");
		}
		this.tags.add(tag);
		return tag;
	}

	private String rowsOf(String tag, Connection connection) throws SQLException {
		return (this.administration == null) ? tag
				: Sql.rows(connection, PRICES.formatted("as of '" + tag + "'")).toString();
	}

	@Override
	public void close() throws SQLException {
		this.threads.forEach(ExecutorService::shutdownNow);
		for (int i = 0; i < TRANSACTIONS; i++) {
			this.connections.get(i).abort(Runnable::run);
			this.innerConnections.get(i).abort(Runnable::run);
		}
		this.observer.close();
	}

}
