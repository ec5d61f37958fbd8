package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.OutboxChecker;
import io.github.dqlite4j.chaos.check.SetChecker;
import io.github.dqlite4j.chaos.check.SetInsert;
import io.github.dqlite4j.chaos.check.Sighting;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.History;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;

/**
 * Tries to be shown a commit that is then lost. Some clients insert messages, workers
 * take the newest ones, and others ask writes about the message whose insert or delete is
 * just being committed. Each row, count and violation is noted at once, as if the client
 * had sent a mail.
 * <p>
 * Whoever commits has an explicit lock. Otherwise the driver would repeat a lost
 * transaction on the next leader, and so make an early answer true afterwards.
 */
public final class OutboxWorkload implements Workload {

	private static final int APPLICATIONS = 3;

	private static final int CLIENTS_PER_APPLICATION = 4;

	private static final String INSERT = "INSERT INTO message (id) VALUES (?)";

	private static final String TOUCH = "UPDATE message SET attempts = attempts + 1 WHERE id = ?";

	private static final String TAKE = "DELETE FROM message WHERE id IN "
			+ "(SELECT id FROM message ORDER BY id DESC LIMIT 2 FOR UPDATE SKIP LOCKED) RETURNING id";

	private final AtomicLong lastMessage = new AtomicLong();

	private final AtomicLong lastWorker = new AtomicLong();

	private final History<SetInsert> inserts = new History<>();

	private final Queue<Sighting> sightings = new ConcurrentLinkedQueue<>();

	private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();

	private volatile long lastInserted;

	private volatile long lastTaken;

	@Override
	public String name() {
		return "outbox";
	}

	@Override
	public int applications() {
		return APPLICATIONS;
	}

	@Override
	public int clients() {
		return APPLICATIONS * CLIENTS_PER_APPLICATION;
	}

	@Override
	public void prepare(Client client) {
		client.prepare("CREATE TABLE IF NOT EXISTS fence (passed INTEGER NOT NULL)", "INSERT INTO fence VALUES (0)",
				"CREATE TABLE IF NOT EXISTS message (id BIGINT PRIMARY KEY, attempts INTEGER NOT NULL DEFAULT 0)",
				"CREATE TABLE IF NOT EXISTS sent (message BIGINT NOT NULL, worker BIGINT NOT NULL)",
				"CREATE TABLE IF NOT EXISTS note (message BIGINT NOT NULL)");
	}

	@Override
	public void step(Client client, Random random) {
		int choice = random.nextInt(10);
		Attempt<Boolean> attempt;
		if (choice < 3) {
			attempt = insert(client);
		}
		else if (choice < 5) {
			attempt = client.attempt(Mode.READ_COMMITTED, (connection) -> take(connection, client));
		}
		else {
			attempt = client.attemptAndRollBack(Mode.READ_COMMITTED, (connection) -> ask(connection, client, random));
		}
		this.outcomes.add(attempt.outcome());
	}

	private Attempt<Boolean> insert(Client client) {
		long message = this.lastMessage.incrementAndGet();
		Attempt<Boolean> attempt = client.attempt(Mode.READ_COMMITTED, (connection) -> {
			Numbers.run(connection, "SELECT passed FROM fence FOR SHARE");
			count(connection, INSERT, message);
			this.lastInserted = message;
			return true;
		});
		this.inserts.add(new Operation<>(client.toString(), attempt.start(), attempt.end(), attempt.outcome(),
				new SetInsert(List.of(message))));
		return attempt;
	}

	private boolean take(Connection connection, Client client) throws SQLException {
		long worker = this.lastWorker.incrementAndGet();
		List<Long> messages = Numbers.run(connection, TAKE);
		messages.forEach((message) -> note(client, "a row of DELETE", message, false));
		for (long message : messages) {
			Numbers.run(connection, "INSERT INTO sent VALUES (?, ?)", message, worker);
			this.lastTaken = message;
		}
		return true;
	}

	private boolean ask(Connection connection, Client client, Random random) throws SQLException {
		Question question = Question.values()[random.nextInt(Question.values().length)];
		long message = (question == Question.COUNT_AFTER_DELETE) ? this.lastTaken : this.lastInserted;
		boolean isShown = switch (question) {
			case ROW_AFTER_WRITE ->
				count(connection, "INSERT INTO note VALUES (?)", message) == 1 && exists(connection, message);
			case COUNT_OF_UPDATE -> count(connection, TOUCH, message) == 1;
			case COUNT_OF_UPSERT -> count(connection, INSERT + " ON CONFLICT DO NOTHING", message) == 0;
			case DUPLICATE_KEY -> isDuplicate(connection, message);
			case COUNT_AFTER_DELETE -> exists(connection, message) && count(connection, TOUCH, message) == 0;
		};
		if (isShown) {
			note(client, question.name(), message, question == Question.COUNT_AFTER_DELETE);
		}
		return isShown;
	}

	private void note(Client client, String answer, long message, boolean isGone) {
		String locks = client.locksRows(Mode.READ_COMMITTED) ? " with row locks" : " without row locks";
		this.sightings.add(new Sighting(client + locks, answer, message, isGone, this.lastWorker.get()));
	}

	private static boolean exists(Connection connection, long message) throws SQLException {
		return !Numbers.run(connection, "SELECT id FROM message WHERE id = ?", message).isEmpty();
	}

	private static boolean isDuplicate(Connection connection, long message) throws SQLException {
		try {
			count(connection, INSERT, message);
			return false;
		}
		catch (SQLException ex) {
			if (!"23505".equals(ex.getSQLState())) {
				throw ex;
			}
			return true;
		}
	}

	private static int count(Connection connection, String sql, long message) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			statement.setLong(1, message);
			return statement.executeUpdate();
		}
	}

	@Override
	public List<Violation> verify(Client client) {
		return client.lookUp(this::verify).require();
	}

	private List<Violation> verify(Connection connection) throws SQLException {
		List<Long> waiting = Numbers.run(connection, "SELECT id FROM message");
		List<Long> all = new ArrayList<>(waiting);
		Map<Long, Long> workers = new HashMap<>();
		for (long[] sent : Numbers.rows(connection, "SELECT message, worker FROM sent")) {
			all.add(sent[0]);
			workers.put(sent[0], sent[1]);
		}
		List<Violation> violations = new ArrayList<>(SetChecker.check(this.inserts.operations(), all));
		violations.addAll(OutboxChecker.check(List.copyOf(this.sightings), Set.copyOf(waiting), workers));
		return violations;
	}

	@Override
	public Stream<Outcome> outcomes() {
		return this.outcomes.stream();
	}

	/**
	 * The ways in which a writer learns of a message that it does not take.
	 */
	private enum Question {

		ROW_AFTER_WRITE, COUNT_OF_UPDATE, COUNT_OF_UPSERT, DUPLICATE_KEY, COUNT_AFTER_DELETE

	}

}
