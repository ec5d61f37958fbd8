package io.github.dqlite4j.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sequence of rounds. The directory of a failed round is kept.
 */
final class ChaosRun {

	private static final Logger logger = LoggerFactory.getLogger(ChaosRun.class);

	private final long seed;

	private final Setup setup;

	private final Path directory;

	private final Results results = new Results();

	private int rounds;

	/**
	 * Create a run.
	 * @param setup the configuration of nodes and clients
	 * @param seed the seed for all random decisions
	 * @param directory the directory for data and logs of the nodes
	 */
	ChaosRun(Setup setup, long seed, Path directory) {
		this.setup = setup;
		this.seed = seed;
		this.directory = directory.toAbsolutePath();
	}

	/**
	 * Run a round.
	 * @param scenario the scenario
	 * @return the results of all rounds so far
	 * @throws IOException if the data of the nodes can't be removed
	 * @throws InterruptedException if this thread is interrupted
	 */
	Results round(Scenario scenario) throws IOException, InterruptedException {
		long start = System.nanoTime();
		this.rounds++;
		logger.info("Round {} of the run with seed {}: {}, {}", this.rounds, this.seed, scenario, this.setup);
		Path place = this.directory.resolve(ProcessHandle.current().pid() + "-round" + this.rounds);
		Random random = new Random(this.seed + this.rounds);
		if (new Round(this.setup, scenario, random, place, this.results).run()) {
			TemporaryDirectory.remove(place);
		}
		else {
			logger.error("Data and logs of the nodes are kept in {}", place);
		}
		this.results.addElapsed(System.nanoTime() - start);
		logger.info("After round {}: {} acknowledged transactions, {} violations", this.rounds,
				this.results.acknowledged(), this.results.violations().size());
		return this.results;
	}

}
