package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;

/**
 * A process of {@link JobMain}.
 */
final class Application implements AutoCloseable {

	/** The name by which a node lists its connections. */
	static final String NAME = "job";

	private static final double SHORTEST_NANOS = 1e6;

	private static final double LONGEST_NANOS = 1.5e9;

	private final Job job;

	private final JavaProcess process;

	/**
	 * Start a job, and wait until it is at its gate or has failed.
	 */
	Application(ChaosCluster cluster, Cargo cargo, Job job) throws IOException {
		this.job = job;
		String url = cluster.url(cargo.database()) + "&applicationName=" + NAME;
		this.process = JavaProcess.start(JobMain.class, url, job.name(), Long.toString(cargo.ticket()),
				cluster.setup().password());
		Awaiting.until(job + " is ready",
				() -> !this.process.isAlive() || hasWritten(JobMain.READY) || hasWritten(JobMain.ENDED));
	}

	private boolean hasWritten(String prefix) {
		String output = this.process.output();
		return output.substring(0, output.lastIndexOf('\n') + 1).lines().anyMatch((line) -> line.startsWith(prefix));
	}

	JavaProcess process() {
		return this.process;
	}

	/**
	 * Let the job pass its gate.
	 */
	void proceed() throws IOException {
		this.process.send("");
	}

	/**
	 * Let the job run for a random time. Each order of magnitude is equally likely, since
	 * its steps take between a millisecond and a second.
	 */
	void proceedForAWhile(Random random) throws IOException {
		proceed();
		LockSupport.parkNanos((long) (SHORTEST_NANOS * Math.pow(LONGEST_NANOS / SHORTEST_NANOS, random.nextDouble())));
	}

	/**
	 * Wait for the end of the job.
	 * @return the name of its outcome, and the SQLState if it has failed
	 */
	String awaitEnd() {
		return this.process.awaitLine(JobMain.ENDED);
	}

	/**
	 * Return what the application knows about its generation.
	 */
	Outcome outcome() {
		Outcome reported = Outcome.UNKNOWN;
		if (hasWritten(JobMain.ENDED)) {
			String name = awaitEnd().split(" ")[0];
			reported = Stream.of(Outcome.values())
				.filter((outcome) -> outcome.name().equals(name))
				.findFirst()
				.orElseThrow(() -> new ViolationException(Anomaly.UNEXPECTED_EXCEPTION,
						this.job + ": " + this.process.output()));
		}
		return this.job.commits() ? reported : Outcome.FAILED;
	}

	@Override
	public void close() {
		this.process.close();
	}

}
