package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.PowerLoss;
import io.github.dqlite4j.testing.RawClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the power from a machine with a node and an application that holds or awaits the
 * write lock. No socket is closed, and the node loses what it had not synced. Others must
 * write again while the machine is silent, and the write of the application must be there
 * whole or not at all.
 */
final class LostMachineFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(LostMachineFault.class);

	/** At their gates, they have the write lock or have reserved it. */
	private static final List<Job> HOLDERS = List.of(Job.COMMIT, Job.ASIDE, Job.INNER);

	/** They ask for the write lock after their gates. */
	private static final List<Job> WAITERS = List.of(Job.DDL, Job.BATCH, Job.WAITING);

	/** Without large results, whose readers {@code lost-writer-timeout} may miss. */
	private static final List<Job> RUNNERS = List.of(Job.QUERY, Job.WRITE, Job.BATCH, Job.DDL, Job.COMMIT, Job.ASIDE,
			Job.INNER);

	private static final Duration UNTIL_IT_WAITS = Duration.ofSeconds(5);

	private static final int LONGEST_MILLIS = 3_000;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Cargo cargo = new Cargo(cluster);
		Moment moment = Moment.values()[random.nextInt(Moment.values().length)];
		Job job = moment.jobs.get(random.nextInt(moment.jobs.size()));
		Member leader = cluster.leader();
		Member node = cluster.members().get(random.nextInt(cluster.members().size()));
		try (Application application = new Application(cluster, cargo, job)) {
			PowerLoss silence = switch (moment) {
				case HOLDING -> {
					logger.info("The application is {}", cluster.states(leader, Application.NAME));
					yield cutPower(node, application);
				}
				case WAITING -> {
					RawClient holder = new RawClient(leader.address(), cluster.setup().tls());
					try (holder) {
						takeWriteLock(holder, cargo);
						application.proceed();
						Awaiting.holdsWithin(UNTIL_IT_WAITS,
								() -> cluster.states(leader, Application.NAME).contains("waiting for lock"));
						logger.info("The application is {}", cluster.states(leader, Application.NAME));
						yield cutPower(node, application);
					}
				}
				case RUNNING -> {
					application.proceedForAWhile(random);
					yield cutPower(node, application);
				}
			};
			try (silence) {
				logger.info("{}{} loses {}", node, (node == leader) ? ", the leader," : "",
						cluster.cache(node).lose(random));
				Outcome known = application.outcome();
				Outcome outcome = (moment == Moment.HOLDING) ? Outcome.FAILED : known;
				boolean applied = cargo.check(outcome, "the job " + job + " of a lost machine");
				logger.info("{}, {}: {}, {}", job, moment, outcome, applied ? "applied" : "not applied");
				Victim.last(random, LONGEST_MILLIS);
			}
		}
		node.launch();
		cluster.awaitWhole();
	}

	/**
	 * After an election, the application does not have to wait, which is as good a test.
	 */
	private static void takeWriteLock(RawClient holder, Cargo cargo) {
		try {
			holder.open(cargo.database()).exec("BEGIN IMMEDIATE");
		}
		catch (IOException ex) {
			logger.info("The write lock could not be taken: {}", ex.toString());
		}
	}

	private static PowerLoss cutPower(Member node, Application application) throws IOException {
		application.process().pause();
		node.process().pause();
		PowerLoss silence = PowerLoss.of(List.of(application.process().pid(), node.process().pid()));
		application.process().kill();
		node.kill();
		return silence;
	}

	/**
	 * What the application does when the power fails.
	 */
	private enum Moment {

		HOLDING(HOLDERS), WAITING(WAITERS), RUNNING(RUNNERS);

		private final List<Job> jobs;

		Moment(List<Job> jobs) {
			this.jobs = jobs;
		}

	}

}
