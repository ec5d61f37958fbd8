package io.github.dqlite4j.chaos.workload;

import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.workload.JobTable.Content;
import io.github.dqlite4j.chaos.workload.JobTable.Job;
import io.github.dqlite4j.chaos.workload.JobTable.Kind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the jobs of one table, one after the other. The next job overwrites what the last
 * one has left, so the table is read between them: it must have the content from before
 * the job or from after it, as its outcome says. Thread-safe.
 */
final class JobSeries {

	private static final Logger logger = LoggerFactory.getLogger(JobSeries.class);

	private static final int JOBS_PER_ROLLBACK = 6;

	private final JobTable table;

	private final GivenIds ids;

	private final ConcurrentLinkedQueue<Outcome> outcomes = new ConcurrentLinkedQueue<>();

	private final ConcurrentLinkedQueue<Violation> violations = new ConcurrentLinkedQueue<>();

	/** Guards the fields below. */
	private final ReentrantLock turn = new ReentrantLock();

	private Content content = Content.EMPTY;

	private @Nullable Ended unchecked;

	private long number;

	private long due = System.nanoTime();

	JobSeries(JobTable table, GivenIds ids) {
		this.table = table;
		this.ids = ids;
	}

	/**
	 * Run the next job, unless one is running. Each is followed by a rest of its own
	 * length, which leaves the other workloads some CPU time.
	 * @return whether it was time for one
	 */
	boolean runIfDue(Client client, Random random) {
		if (!this.turn.tryLock()) {
			return false;
		}
		try {
			long start = System.nanoTime();
			if (start - this.due < 0) {
				return false;
			}
			if (this.unchecked == null) {
				this.unchecked = run(client, next(random), random);
			}
			Attempt<Content> found = client.lookUp(this.table::read);
			if (found.outcome() == Outcome.OK) {
				check(found.require());
			}
			long end = System.nanoTime();
			this.due = end + (end - start);
			return true;
		}
		finally {
			this.turn.unlock();
		}
	}

	private Job next(Random random) {
		this.number++;
		Kind kind = (this.content.rows() == 0) ? Kind.IMPORT : Kind.values()[random.nextInt(Kind.values().length)];
		return switch (kind) {
			case IMPORT -> this.table.importRows(this.number);
			case UPDATE -> this.table.updateAll(this.number);
			case REPORT -> this.table.report(this.number);
			case RELEASE -> this.table.release(!this.content.hasColumn());
		};
	}

	private Ended run(Client client, Job job, Random random) {
		Attempt<List<Long>> attempt;
		if (job.kind() == Kind.UPDATE) {
			attempt = client.attempt(Mode.AUTOCOMMIT, job.work());
		}
		else if (this.content.rows() > 0 && random.nextInt(JOBS_PER_ROLLBACK) == 0) {
			attempt = client.attemptAndRollBack(Mode.READ_COMMITTED, job.work());
		}
		else {
			attempt = client.attempt(Mode.READ_COMMITTED, job.work());
		}
		logger.info("Job {} of {}: {}, {} after {} ms{}", this.number, this.table.name(), job.kind(), attempt.outcome(),
				TimeUnit.NANOSECONDS.toMillis(attempt.end() - attempt.start()),
				(attempt.failure() != null) ? ": " + attempt.failure().getMessage() : "");
		List<Long> result = attempt.value();
		Content after = job.effect().apply(this.content);
		if (result != null && job.kind() == Kind.REPORT && !result.equals(List.of(after.amount()))) {
			violation(Anomaly.WRONG_RESULT, "the report gave " + result + " instead of " + after.amount());
		}
		if (attempt.outcome() == Outcome.OK && job.kind() == Kind.IMPORT) {
			this.ids.addAll(attempt.require());
		}
		return new Ended(job.kind(), attempt.outcome(), after);
	}

	private void check(Content found) {
		Ended job = this.unchecked;
		if (job == null) {
			if (!found.equals(this.content)) {
				violation(Anomaly.READ_BUT_LOST, "it left " + this.content + ", which has become " + found);
			}
			return;
		}
		boolean applied = found.equals(job.after());
		if (!applied && !found.equals(this.content)) {
			violation(Anomaly.TORN, job + " has turned " + this.content + " into " + found);
		}
		else if (applied ? !job.outcome().isAllowed() : job.outcome().isRequired()) {
			violation(applied ? Anomaly.FAILED_BUT_APPLIED : Anomaly.LOST, job + " has left " + found);
		}
		Outcome resolved = applied ? Outcome.FOUND : Outcome.NOT_FOUND;
		this.outcomes.add((job.outcome() == Outcome.UNKNOWN) ? resolved : job.outcome());
		this.content = found;
		this.unchecked = null;
	}

	private void violation(Anomaly anomaly, String description) {
		this.violations
			.add(new Violation(anomaly, "job " + this.number + " of " + this.table.name() + ": " + description));
	}

	/**
	 * Read the table once more, after the clients have stopped.
	 * @return the violations of all jobs
	 */
	List<Violation> verify(Client client) {
		if (this.turn.tryLock()) {
			try {
				check(client.lookUp(this.table::read).require());
			}
			finally {
				this.turn.unlock();
			}
		}
		return List.copyOf(this.violations);
	}

	Stream<Outcome> outcomes() {
		return this.outcomes.stream();
	}

	/**
	 * A job whose effect has not been read yet.
	 *
	 * @param after the content if it is applied
	 */
	private record Ended(Kind kind, Outcome outcome, Content after) {

	}

}
