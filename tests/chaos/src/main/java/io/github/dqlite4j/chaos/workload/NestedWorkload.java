package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.SetChecker;
import io.github.dqlite4j.chaos.check.SetInsert;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.History;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;

/**
 * Increments a counter under {@code FOR UPDATE}. Between the read and the write, the same
 * thread increments another counter on a second connection, as with {@code REQUIRES_NEW}.
 * Each increment leaves a unique receipt, so a counter must equal the number of its
 * receipts.
 */
public final class NestedWorkload implements Workload {

	private final AtomicLong next = new AtomicLong();

	private final Counter outer = new Counter("outer", new History<>());

	private final Counter inner = new Counter("inner", new History<>());

	@Override
	public String name() {
		return "nested";
	}

	@Override
	public void prepare(Client client) {
		client.prepare("CREATE TABLE IF NOT EXISTS fence (passed INTEGER NOT NULL)", "INSERT INTO fence VALUES (0)",
				"CREATE TABLE IF NOT EXISTS counter (name TEXT PRIMARY KEY, value INTEGER NOT NULL)",
				"INSERT OR IGNORE INTO counter VALUES ('outer', 0), ('inner', 0)",
				"CREATE TABLE IF NOT EXISTS outer_receipt (value INTEGER NOT NULL)",
				"CREATE TABLE IF NOT EXISTS inner_receipt (value INTEGER NOT NULL)");
	}

	@Override
	public void step(Client client, Random random) {
		increment(client, this.outer, random, () -> increment(client, this.inner, random, () -> {
		}));
	}

	private void increment(Client client, Counter counter, Random random, Runnable meanwhile) {
		long receipt = this.next.incrementAndGet();
		String insert = "INSERT INTO " + counter.name() + "_receipt VALUES (" + receipt + ")";
		boolean writesFirst = random.nextBoolean();
		Work<Long> work = (connection) -> {
			try (Statement statement = connection.createStatement()) {
				long value = Numbers.run(connection, counter.query() + " FOR UPDATE").get(0);
				if (writesFirst) {
					statement.executeUpdate(insert);
				}
				meanwhile.run();
				if (!writesFirst) {
					statement.executeUpdate(insert);
				}
				statement.executeUpdate(
						"UPDATE counter SET value = " + (value + 1) + " WHERE name = '" + counter.name() + "'");
				return value;
			}
		};
		boolean commits = random.nextInt(10) > 0;
		Attempt<Long> attempt;
		if (counter == this.inner) {
			attempt = client.attemptInside(work, commits);
		}
		else {
			attempt = commits ? client.attempt(Mode.READ_COMMITTED, work)
					: client.attemptAndRollBack(Mode.READ_COMMITTED, work);
		}
		counter.history()
			.add(new Operation<>(client.toString(), attempt.start(), attempt.end(), attempt.outcome(),
					new SetInsert(List.of(receipt))));
	}

	@Override
	public List<Violation> verify(Client client) {
		List<Violation> violations = new ArrayList<>();
		for (Counter counter : List.of(this.outer, this.inner)) {
			violations.addAll(client.lookUp(counter::check).require());
		}
		return violations;
	}

	/**
	 * Only the outer transactions count, since inner ones succeed without them.
	 */
	@Override
	public Stream<Outcome> outcomes() {
		return this.outer.history().operations().stream().map(Operation::outcome);
	}

	private record Counter(String name, History<SetInsert> history) {

		String query() {
			return "SELECT value FROM counter WHERE name = '" + this.name + "'";
		}

		List<Violation> check(Connection connection) throws SQLException {
			List<Long> receipts = Numbers.run(connection, "SELECT value FROM " + this.name + "_receipt");
			List<Violation> violations = new ArrayList<>(SetChecker.check(this.history.operations(), receipts));
			long value = Numbers.run(connection, query()).get(0);
			if (value != receipts.size()) {
				violations.add(new Violation((value < receipts.size()) ? Anomaly.LOST : Anomaly.DOUBLED,
						"the " + this.name + " counter is " + value + " after " + receipts.size() + " increments"));
			}
			return violations;
		}

	}

}
