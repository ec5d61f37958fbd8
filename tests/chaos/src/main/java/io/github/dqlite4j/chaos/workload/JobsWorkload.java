package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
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
 * Runs imports, updates of all rows, reports and releases on two tables, so that two long
 * jobs can be open at once. Beside them, short transactions update the accounts to which
 * these tables refer, and insert a row. Most of these rows go into a third table, and the
 * others must wait for the jobs.
 *
 * @see JobSeries
 */
public final class JobsWorkload implements Workload {

	/**
	 * With their index entries, these outgrow the 24 MB that the row log of a transaction
	 * may take in a container of 512 MB.
	 */
	private static final int LARGE_IMPORT = 100_000;

	private static final int STEPS_PER_VISIT = 10;

	private final Target payments = new Target(new JobTable("payment", 0));

	private final List<Target> targets;

	private final List<JobSeries> series;

	private final AtomicLong tokens = new AtomicLong();

	private final ConcurrentLinkedQueue<Violation> tornReads = new ConcurrentLinkedQueue<>();

	/**
	 * Create the workload.
	 */
	public JobsWorkload() {
		this(LARGE_IMPORT);
	}

	JobsWorkload(int rows) {
		this.targets = List.of(new Target(new JobTable("large", rows)), new Target(new JobTable("small", rows / 5)));
		this.series = this.targets.stream().map((target) -> new JobSeries(target.table(), target.ids())).toList();
	}

	@Override
	public String name() {
		return "jobs";
	}

	/**
	 * Two jobs leave each application a connection for its short transactions.
	 */
	@Override
	public int clients() {
		return 8;
	}

	@Override
	public int pauseFactor() {
		return 4;
	}

	@Override
	public void prepare(Client client) {
		client.prepare("CREATE TABLE IF NOT EXISTS fence (passed INTEGER NOT NULL)", "INSERT INTO fence VALUES (0)",
				"CREATE TABLE IF NOT EXISTS account (id int PRIMARY KEY, balance bigint NOT NULL)",
				"INSERT INTO account SELECT n, 0 FROM generate_series(1, " + JobTable.ACCOUNTS
						+ ") AS n ON CONFLICT DO NOTHING");
		all().forEach((target) -> client.prepare(target.table().definitions()));
	}

	private List<Target> all() {
		return Stream.concat(Stream.of(this.payments), this.targets.stream()).toList();
	}

	@Override
	public void step(Client client, Random random) {
		int chosen = random.nextInt(this.series.size());
		if (!this.series.get(chosen).runIfDue(client, random)) {
			switch (random.nextInt(STEPS_PER_VISIT)) {
				case 0 -> pay(client, this.targets.get(chosen), random);
				case 1 -> look(client, this.targets.get(chosen).table());
				default -> pay(client, this.payments, random);
			}
		}
	}

	private void pay(Client client, Target target, Random random) {
		long token = this.tokens.incrementAndGet();
		long account = 1 + random.nextInt(JobTable.ACCOUNTS);
		Attempt<List<Long>> attempt = client.attempt(Mode.READ_COMMITTED, (connection) -> {
			Numbers.run(connection, "UPDATE account SET balance = balance + 1 WHERE id = ?", account);
			client.think(random);
			return Numbers.run(connection,
					"INSERT INTO " + target.table().name() + " (account, token) VALUES (?, ?) RETURNING id", account,
					token);
		});
		if (attempt.outcome() == Outcome.OK) {
			target.ids().addAll(attempt.require());
			target.idsByToken().put(token, attempt.require().getFirst());
		}
		target.history()
			.add(new Operation<>(client.toString(), attempt.start(), attempt.end(), attempt.outcome(),
					new SetInsert(List.of(token))));
	}

	private void look(Client client, JobTable table) {
		long[] jobs = client.attempt(Mode.READ_ONLY, table::readEnds).value();
		if (jobs != null && jobs[0] != jobs[1]) {
			this.tornReads.add(new Violation(Anomaly.INTERMEDIATE_READ,
					client + " saw rows of the jobs " + jobs[0] + " and " + jobs[1] + " in " + table.name()));
		}
	}

	@Override
	public List<Violation> verify(Client client) {
		List<Violation> violations = new ArrayList<>(this.tornReads);
		this.series.forEach((jobs) -> violations.addAll(jobs.verify(client)));
		violations.addAll(client.lookUp(this::checkPayments).require());
		return violations;
	}

	private List<Violation> checkPayments(Connection connection) throws SQLException {
		List<Violation> violations = new ArrayList<>();
		long payments = 0;
		for (Target target : all()) {
			List<long[]> rows = Numbers.rows(connection,
					"SELECT token, id FROM " + target.table().name() + " WHERE token IS NOT NULL");
			violations.addAll(target.check(rows));
			payments += rows.size();
		}
		long total = Numbers.run(connection, "SELECT sum(balance) FROM account").getFirst();
		if (total != payments) {
			violations.add(new Violation(Anomaly.WRONG_TOTAL,
					"the accounts have " + total + " after " + payments + " payments"));
		}
		return violations;
	}

	/**
	 * Only the jobs count, since short transactions succeed without them.
	 */
	@Override
	public Stream<Outcome> outcomes() {
		return this.series.stream().flatMap(JobSeries::outcomes);
	}

	/**
	 * A table, and what its writers were told.
	 */
	private record Target(JobTable table, GivenIds ids, History<SetInsert> history, Map<Long, Long> idsByToken) {

		Target(JobTable table) {
			this(table, new GivenIds(), new History<>(), new ConcurrentHashMap<>());
		}

		/**
		 * Check the rows of short transactions, and the IDs of all.
		 * @param rows the token and the ID of each
		 */
		List<Violation> check(List<long[]> rows) {
			List<Violation> violations = new ArrayList<>(
					SetChecker.check(this.history.operations(), rows.stream().map((row) -> row[0]).toList()));
			for (long[] row : rows) {
				long told = this.idsByToken.getOrDefault(row[0], row[1]);
				if (told != row[1]) {
					violations.add(new Violation(Anomaly.WRONG_RESULT, "the row " + row[1] + " of " + this.table.name()
							+ " was acknowledged with the ID " + told));
				}
			}
			List<Long> repeated = this.ids.repeated();
			if (!repeated.isEmpty()) {
				violations.add(new Violation(Anomaly.DOUBLED, this.table.name() + " has given " + repeated.size()
						+ " IDs twice, first " + repeated.getFirst()));
			}
			return violations;
		}

	}

}
