package io.github.dqlite4j.compatibility.sql;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import io.github.dqlite4j.compatibility.sql.Script.Step;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Runs scripts with a driver, each on a development node of its own. It is the driver
 * that refuses statements, and that node needs no Raft log. Several threads can share a
 * replay.
 */
final class Replay {

	/** The default zone that callers set. In UTC, a local time needs no conversion. */
	static final TimeZone ZONE = TimeZone.getTimeZone("Europe/Berlin");

	/** Some queries never end. */
	private static final int ROWS = 1000;

	private static final int THREADS = 6;

	private final Driver driver;

	private final int timeoutSeconds;

	/** A port can be used again, and the driver remembers the tables of a URL. */
	private final AtomicInteger databases = new AtomicInteger();

	Replay(Driver driver, int timeoutSeconds) {
		this.driver = driver;
		this.timeoutSeconds = timeoutSeconds;
	}

	/**
	 * Apply a function to several scripts at a time, because each mostly waits for its
	 * node.
	 */
	static <T> List<T> sideBySide(List<Script> scripts, Function<Script, T> function) {
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		try {
			List<CompletableFuture<T>> results = scripts.stream()
				.map((script) -> CompletableFuture.supplyAsync(() -> function.apply(script), threads))
				.toList();
			return results.stream().map(CompletableFuture::join).toList();
		}
		finally {
			threads.shutdownNow();
		}
	}

	/**
	 * Run all steps, and return the failures by the index of their step.
	 */
	SortedMap<Integer, Exception> run(Script script) {
		try {
			Path directory = Files.createTempDirectory("replay");
			try (DevelopmentNode node = DevelopmentNode.start(directory)) {
				return run(script, "jdbc:dqlite://" + node.address() + "/db" + this.databases.incrementAndGet());
			}
			finally {
				TemporaryDirectory.remove(directory);
			}
		}
		catch (Exception ex) {
			throw new IllegalStateException("A script of " + script.test() + " has not run", ex);
		}
	}

	private SortedMap<Integer, Exception> run(Script script, String database) throws SQLException {
		SortedMap<Integer, Exception> failures = new TreeMap<>();
		String url = database + (script.options().isEmpty() ? "" : "?" + script.options());
		try (Connection connection = this.driver.connect(url, new Properties())) {
			for (int i = 0; i < script.steps().size(); i++) {
				try {
					run(connection, script.steps().get(i));
				}
				catch (SQLException | RuntimeException ex) {
					failures.put(i, ex);
				}
			}
		}
		return failures;
	}

	private void run(Connection connection, Step step) throws SQLException {
		switch (step.kind()) {
			case BEGIN -> connection.setAutoCommit(false);
			case COMMIT -> connection.setAutoCommit(true);
			case ROLLBACK -> {
				connection.rollback();
				connection.setAutoCommit(true);
			}
			case PLAIN -> {
				try (Statement statement = connection.createStatement()) {
					statement.setQueryTimeout(this.timeoutSeconds);
					statement.execute(step.sql());
					readRows(statement);
				}
			}
			case PREPARED -> {
				try (PreparedStatement statement = connection.prepareStatement(step.sql())) {
					for (int i = 0; i < step.bindings().size(); i++) {
						Bindings.bind(statement, i + 1, step.bindings().get(i));
					}
					statement.setQueryTimeout(this.timeoutSeconds);
					statement.execute();
					readRows(statement);
				}
			}
		}
	}

	private static void readRows(Statement statement) throws SQLException {
		try (ResultSet rows = statement.getResultSet()) {
			int count = 0;
			while (rows != null && count < ROWS && rows.next()) {
				count++;
			}
		}
	}

}
