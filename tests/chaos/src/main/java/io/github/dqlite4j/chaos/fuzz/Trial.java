package io.github.dqlite4j.chaos.fuzz;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;

import io.github.dqlite4j.chaos.fuzz.Sample.Purpose;
import io.github.dqlite4j.testing.Awaiting;
import org.jspecify.annotations.Nullable;

/**
 * The statements of one seed, in a new database. It changes the time zone of the JVM.
 */
final class Trial {

	private static final int STATEMENTS = 250;

	/**
	 * Of the node for one statement, whose timeout is much shorter.
	 */
	private static final Duration MOST_WORK = Duration.ofSeconds(30);

	private static final Duration PAUSE = Duration.ofMillis(300);

	private final long seed;

	private final Target target;

	private final Tally tally;

	private final Dice dice;

	private final List<String> journal = new ArrayList<>();

	private final Sender sender;

	private List<Relation> relations = List.of();

	Trial(long seed, Target target, Tally tally) {
		this.seed = seed;
		this.target = target;
		this.tally = tally;
		this.dice = new Dice(seed);
		this.sender = new Sender(this.dice, this.journal::add);
	}

	/**
	 * Return the statements and calls so far.
	 */
	List<String> journal() {
		return this.journal;
	}

	/**
	 * Send the statements.
	 * @return what was found, or {@code null}
	 */
	@Nullable String run() throws IOException {
		String zone = this.dice.oneOf("UTC", "Europe/Berlin", "America/St_Johns");
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		String url = "jdbc:dqlite://" + this.target.address() + "/seed" + this.seed + "?readTimeout=120s"
				+ this.dice.oneOf("", "", "&statementCacheSize=0", "&statementCacheSize=2",
						"&rewriteBatchedInserts=false", "&abortOnError=false", "&transactionMode=deferred");
		this.journal.add("-- " + url + " in " + zone);
		String finding;
		// the second connection meets a schema that the first one has changed
		try (Connection first = DriverManager.getConnection(url);
				Connection second = DriverManager.getConnection(url)) {
			finding = sendAll(List.of(first, second));
		}
		catch (SQLException | RuntimeException | StackOverflowError | OutOfMemoryError ex) {
			StringWriter trace = new StringWriter();
			ex.printStackTrace(new PrintWriter(trace));
			finding = "The driver has thrown " + String.join("\n", trace.toString().lines().limit(25).toList());
		}
		return this.target.isAlive() ? finding : "The node has ended.\n" + this.target.lastWords();
	}

	private @Nullable String sendAll(List<Connection> connections) throws SQLException {
		Generator generator = new Generator(this.dice);
		Connection connection = connections.get(0);
		for (int i = 0; i < STATEMENTS && this.target.isAlive(); i++) {
			Duration limit = this.target.work().plus(MOST_WORK);
			if (connection.getAutoCommit() && this.dice.percent(3)) {
				connection = connections.get(1 - connections.indexOf(connection));
				this.journal.add("-- on connection " + connections.indexOf(connection));
				readRelations(connection);
			}
			SQLException failure = send(connection, generator.next(this.relations));
			if (failure != null && isLost(failure)) {
				awaitRest(limit);
			}
			if (this.target.work().compareTo(limit) > 0) {
				return "The node has worked for more than " + MOST_WORK.toSeconds() + " s on one statement.";
			}
			if (connection.isClosed()) {
				return "The driver has closed the connection after " + failure;
			}
			if (this.target.isAlive()) {
				useOtherwise(connection, failure);
			}
		}
		return null;
	}

	private @Nullable SQLException send(Connection connection, Sample sample) {
		this.tally.sent(sample.purpose());
		try {
			this.sender.send(connection, sample);
			this.tally.succeeded(sample.purpose());
			if (sample.purpose() != Purpose.QUERY && sample.purpose() != Purpose.WRITE) {
				readRelations(connection);
			}
			return null;
		}
		catch (SQLException ex) {
			this.tally.failed(ex);
			this.journal.add("-- failed: " + String.valueOf(ex.getMessage()).lines().findFirst().orElse(""));
			return ex;
		}
	}

	private static boolean isLost(SQLException failure) {
		return failure instanceof SQLTimeoutException || String.valueOf(failure.getSQLState()).startsWith("08");
	}

	/**
	 * Wait until the node has stopped working on a statement that the driver gave up.
	 */
	private void awaitRest(Duration limit) {
		boolean busy = true;
		while (busy && this.target.work().compareTo(limit) <= 0) {
			Duration more = this.target.work().plus(PAUSE.dividedBy(10));
			busy = Awaiting.holdsWithin(PAUSE, () -> this.target.work().compareTo(more) > 0);
		}
	}

	/**
	 * Do some of what an application does between statements.
	 */
	private void useOtherwise(Connection connection, @Nullable SQLException failure) {
		try {
			String last = (failure != null) ? this.journal.get(this.journal.size() - 2) : "";
			if (connection.getAutoCommit() && (last.contains("savepoint s") || last.contains("begin"))) {
				this.sender.send(connection, new Sample(Purpose.COMMAND, "rollback", List.of()));
			}
			else if (!connection.getAutoCommit() && failure != null && this.dice.percent(50)) {
				this.sender.endTransaction(connection, true);
			}
			else if (this.dice.percent(connection.getAutoCommit() ? 4 : 15)) {
				this.sender.changeTransaction(connection);
			}
			else {
				if (!this.relations.isEmpty() && this.dice.percent(3)) {
					this.sender.inspect(connection, this.dice.oneOf(this.relations).sql());
				}
				return;
			}
		}
		catch (SQLException ex) {
			this.journal.add("-- failed: " + ex.getMessage());
		}
		readRelations(connection);
	}

	private void readRelations(Connection connection) {
		try {
			this.relations = Relation.allOf(connection);
		}
		catch (SQLException ex) {
			this.journal.add("-- the schema can't be read: " + ex.getMessage());
		}
	}

}
