package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A connection with a thread of its own, which a test leads statement by statement. An
 * answer is a count, the rows, or a SQLState and a message.
 */
final class SteppedClient implements AutoCloseable {

	private static final AtomicInteger clients = new AtomicInteger();

	final String name = "client-" + clients.incrementAndGet();

	final Connection connection;

	private final ExecutorService thread = Executors.newSingleThreadExecutor();

	private final ClusterAdministration administration;

	private CompletableFuture<String> answer;

	private volatile Statement statement;

	/**
	 * Connect without auto-commit. Each client has a URL of its own, and so waits on the
	 * node, as another instance would.
	 */
	SteppedClient(InProcessNode node, String options) throws SQLException {
		this.connection = DriverManager.getConnection(node.url() + "?applicationName=" + this.name + "&" + options);
		this.connection.setAutoCommit(false);
		this.administration = new ClusterAdministration(NodeAddress.parseList(node.address()), Awaiting.DEADLINE);
	}

	/**
	 * Run statements that must succeed.
	 */
	SteppedClient runs(String... statements) throws Exception {
		for (String sql : statements) {
			assertThat(answerTo(sql)).as(sql).doesNotMatch("(?s)\\w{5} .*");
		}
		return this;
	}

	SteppedClient starts(String sql) {
		this.answer = CompletableFuture.supplyAsync(() -> run(sql), this.thread);
		return this;
	}

	String answerTo(String sql) throws Exception {
		return starts(sql).answer();
	}

	/**
	 * Send a statement, and return when it waits for another transaction.
	 */
	SteppedClient waitsIn(String sql) throws Exception {
		return starts(sql).stillWaits();
	}

	/**
	 * Like {@link #waitsIn(String)}, for any work on the connection.
	 */
	SteppedClient waitsIn(Callable<?> work) throws Exception {
		this.answer = CompletableFuture.supplyAsync(() -> {
			try {
				return String.valueOf(work.call());
			}
			catch (Exception ex) {
				return ((ex instanceof SQLException failure) ? failure.getSQLState() : ex) + " " + ex.getMessage();
			}
		}, this.thread);
		return stillWaits();
	}

	SteppedClient stillWaits() throws Exception {
		AtomicInteger seen = new AtomicInteger();
		// a wait for nothing but the write lock does not last
		Awaiting.until(this.name + " waits", () -> {
			seen.set(listed().stream().anyMatch(OpenConnection::waitsForLock) ? seen.get() + 1 : 0);
			return this.answer.isDone() || seen.get() == 4;
		});
		assertThat(this.answer).isNotDone();
		return this;
	}

	boolean hasAnswer() {
		return this.answer.isDone();
	}

	String answer() throws Exception {
		return this.answer.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
	}

	void cancel() throws SQLException {
		this.statement.cancel();
	}

	List<OpenConnection> listed() throws Exception {
		return this.administration.connections()
			.stream()
			.filter((open) -> open.client().matches(this.name + "\\b.*"))
			.toList();
	}

	private String run(String sql) {
		try (Statement running = this.connection.createStatement()) {
			this.statement = running;
			if (sql.equals("commit")) {
				this.connection.commit();
			}
			else if (sql.equals("rollback")) {
				this.connection.rollback();
			}
			else if (sql.matches("select.*|with.*\\) select.*|.* returning .*")) {
				return Sql.rows(this.connection, sql).toString();
			}
			else {
				return Integer.toString(running.executeUpdate(sql));
			}
			return "";
		}
		catch (SQLException ex) {
			return ex.getSQLState() + " " + ex.getMessage();
		}
	}

	@Override
	public void close() throws SQLException {
		this.thread.shutdownNow();
		this.connection.abort(Runnable::run);
	}

}
