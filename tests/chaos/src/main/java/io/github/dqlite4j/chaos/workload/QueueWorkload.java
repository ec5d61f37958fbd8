package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Hold;
import io.github.dqlite4j.chaos.check.Hold.Use;
import io.github.dqlite4j.chaos.check.LockChecker;
import io.github.dqlite4j.chaos.check.SetChecker;
import io.github.dqlite4j.chaos.check.SetInsert;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.History;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.workload.Holders.Holder;

/**
 * A queue of jobs, which workers claim with {@code FOR UPDATE SKIP LOCKED}. Only that
 * lock keeps two from finishing the same job. A trigger records each finish, so every job
 * must either be waiting, or have one result.
 */
public final class QueueWorkload implements Workload {

	private static final int APPLICATIONS = 3;

	private static final int CLIENTS_PER_APPLICATION = 4;

	private static final int MOST_JOBS = 3;

	private static final String CLAIM = "SELECT id FROM job WHERE worker IS NULL ORDER BY id LIMIT ? FOR UPDATE SKIP LOCKED";

	private static final String CLAIM_AND_FINISH = "UPDATE job SET worker = ? WHERE id IN (" + CLAIM + ") RETURNING id";

	private final WholeLockPace pace = new WholeLockPace();

	private final AtomicLong lastJob = new AtomicLong();

	private final History<SetInsert> added = new History<>();

	private final Holders workers = new Holders();

	@Override
	public String name() {
		return "queue";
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
				"CREATE TABLE IF NOT EXISTS job (id BIGINT PRIMARY KEY, worker BIGINT)",
				"CREATE INDEX IF NOT EXISTS job_worker ON job (worker, id)",
				"CREATE TABLE IF NOT EXISTS result (job BIGINT NOT NULL, worker BIGINT NOT NULL)",
				"CREATE TRIGGER IF NOT EXISTS finish AFTER UPDATE ON job BEGIN "
						+ "INSERT INTO result VALUES (new.id, new.worker); END");
	}

	@Override
	public void step(Client client, Random random) {
		this.pace.run(client, () -> {
			int jobs = 1 + random.nextInt(MOST_JOBS);
			int choice = random.nextInt(10);
			if (choice < 4) {
				add(client, jobs);
			}
			else {
				Worker worker = new Worker(this.workers.next(), jobs, random, () -> client.think(random));
				switch (choice) {
					case 4 -> worker.holder().autoCommit(client, worker::claimByUpdate);
					case 5, 6 -> worker.holder().transact(client, random, worker::claimByUpdateAndPause);
					default -> worker.holder().transact(client, random, worker::claimByQuery);
				}
			}
		});
	}

	private void add(Client client, int jobs) {
		long last = this.lastJob.addAndGet(jobs);
		List<Long> ids = LongStream.rangeClosed(last - jobs + 1, last).boxed().toList();
		String values = ids.stream().map((id) -> "(" + id + ")").collect(Collectors.joining(", "));
		Attempt<List<Long>> attempt = client.attempt(Mode.AUTOCOMMIT,
				(connection) -> Numbers.run(connection, "INSERT INTO job (id) VALUES " + values));
		this.added.add(new Operation<>(client.toString(), attempt.start(), attempt.end(), attempt.outcome(),
				new SetInsert(ids)));
	}

	@Override
	public List<Violation> verify(Client client) {
		return client.lookUp(this::verify).require();
	}

	private List<Violation> verify(Connection connection) throws SQLException {
		List<Long> jobs = Numbers.run(connection,
				"SELECT id FROM job WHERE worker IS NULL UNION ALL SELECT job FROM result");
		List<Long> receipts = Numbers.run(connection, "SELECT DISTINCT worker FROM result");
		Set<String> results = Numbers.rows(connection, "SELECT job, worker FROM result")
			.stream()
			.map((row) -> lock(row[0]) + " by " + row[1])
			.collect(Collectors.toSet());
		List<Hold> committed = this.workers.committed(receipts);
		List<Violation> violations = new ArrayList<>(SetChecker.check(this.added.operations(), jobs));
		violations.addAll(this.workers.checkReceipts(receipts));
		violations.addAll(LockChecker.checkExclusion(committed));
		committed.stream()
			.filter((hold) -> hold.use() == Use.WRITES && !results.contains(hold.lock() + " by " + hold.receipt()))
			.forEach((hold) -> violations.add(new Violation(Anomaly.WRONG_RESULT, hold + " has no result")));
		Set<String> stored = jobs.stream().map(QueueWorkload::lock).collect(Collectors.toSet());
		this.workers.all()
			.stream()
			.filter((hold) -> !stored.contains(hold.lock()))
			.forEach((hold) -> violations.add(new Violation(Anomaly.READ_BUT_LOST, hold + " got a job that is lost")));
		return violations;
	}

	private static String lock(long job) {
		return "job " + job;
	}

	@Override
	public Stream<Outcome> outcomes() {
		return this.workers.outcomes();
	}

	@Override
	public Map<Integer, Long> overlaps() {
		return this.workers.overlaps();
	}

	/**
	 * The ways to claim jobs.
	 */
	private record Worker(Holder holder, int most, Random random, Runnable pause) {

		boolean claimByUpdate(Connection connection) throws SQLException {
			// in auto-commit mode, the statement may be in doubt
			this.holder.writes(true);
			List<Long> jobs = Numbers.run(connection, CLAIM_AND_FINISH, this.holder.receipt(), this.most);
			this.holder.writes(!jobs.isEmpty());
			jobs.forEach((job) -> this.holder.enters(lock(job), Use.WRITES, 0));
			return true;
		}

		boolean claimByUpdateAndPause(Connection connection) throws SQLException {
			claimByUpdate(connection);
			this.pause.run();
			return true;
		}

		/**
		 * Some workers leave their jobs in the queue, and some delete them like an
		 * outbox.
		 */
		boolean claimByQuery(Connection connection) throws SQLException {
			List<Long> jobs = Numbers.run(connection, CLAIM, this.most);
			boolean finishes = this.random.nextInt(6) > 0 && !jobs.isEmpty();
			jobs.forEach((job) -> this.holder.enters(lock(job), finishes ? Use.WRITES : Use.READS, 0));
			this.holder.writes(finishes);
			this.pause.run();
			for (long job : finishes ? jobs : List.<Long>of()) {
				Numbers.run(connection, "UPDATE job SET worker = ? WHERE id = ?", this.holder.receipt(), job);
				if (this.random.nextBoolean()) {
					Numbers.run(connection, "DELETE FROM job WHERE id = ?", job);
				}
			}
			return true;
		}

	}

}
