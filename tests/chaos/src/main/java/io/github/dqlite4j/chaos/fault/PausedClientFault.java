package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.testing.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses an application with SIGSTOP: with the write lock, with a snapshot, or at a
 * random point of a job. Others must be able to commit meanwhile. When the application
 * goes on, it must be told the truth about its transaction.
 */
final class PausedClientFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(PausedClientFault.class);

	private static final List<Job> JOBS = List.of(Job.LARGE_RESULT, Job.WRITE, Job.RETURNING, Job.BATCH, Job.DDL,
			Job.COMMIT, Job.VACUUM);

	/** Together they are several times the backlog that a reader may have. */
	private static final int GENERATIONS = 5;

	private static final int LONGEST_MILLIS = 2_000;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Cargo cargo = new Cargo(cluster);
		switch (random.nextInt(4)) {
			case 0 -> pauseWriter(cluster, cargo);
			case 1 -> pauseReader(cluster, cargo);
			default -> pauseAnywhere(cluster, cargo, random);
		}
	}

	private static void pauseWriter(ChaosCluster cluster, Cargo cargo) throws IOException {
		try (Application writer = new Application(cluster, cargo, Job.COMMIT)) {
			writer.process().pause();
			cargo.check(Outcome.FAILED, "the transaction of a paused application");
			requireFailure(writer, "a transaction that has lost the write lock");
		}
	}

	private static void pauseReader(ChaosCluster cluster, Cargo cargo) throws IOException, InterruptedException {
		try (Application reader = new Application(cluster, cargo, Job.READ)) {
			reader.process().pause();
			for (int i = 0; i < GENERATIONS; i++) {
				cluster.repeat(cargo.database(), (connection) -> {
					Sql.execute(connection, Cargo.update(cargo.ticket()));
					return true;
				});
				cargo.check(Outcome.OK, "a write beside a paused reader");
			}
			Victim.last(LONGEST_MILLIS);
			requireFailure(reader, "a read that is " + GENERATIONS * Cargo.ROWS + " KB behind");
		}
	}

	private static void requireFailure(Application application, String what) throws IOException {
		application.process().resume();
		application.proceed();
		String end = application.awaitEnd();
		logger.info("{}: {}", what, end);
		if (application.outcome() == Outcome.OK || end.equals(Outcome.OK.name())) {
			throw new ViolationException(Anomaly.NOT_ENDED, what + " has succeeded");
		}
	}

	private static void pauseAnywhere(ChaosCluster cluster, Cargo cargo, Random random)
			throws IOException, InterruptedException {
		Job job = JOBS.get(random.nextInt(JOBS.size()));
		try (Application application = new Application(cluster, cargo, job)) {
			application.proceedForAWhile(random);
			application.process().pause();
			Victim.last(random, LONGEST_MILLIS);
			cluster.write(cargo.database());
			application.process().resume();
			logger.info("{}: {}", job, application.awaitEnd());
			cargo.check(application.outcome(), "the paused job " + job);
		}
	}

}
