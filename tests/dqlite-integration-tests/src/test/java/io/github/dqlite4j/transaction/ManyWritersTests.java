package io.github.dqlite4j.transaction;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writers of several processes wait for each other instead of failing.
 */
@Tag("alone")
@Tag("slow")
class ManyWritersTests {

	private static final Logger logger = LoggerFactory.getLogger(ManyWritersTests.class);

	private static final int THREADS = 50;

	private static final int OTHER_THREADS = 25;

	private static final int ROWS = Integer.getInteger("dqlite.test.rows-per-writer", 20);

	/**
	 * The minimum throughput of all writers relative to a single one. Only the profile
	 * {@code soak} compares them, because on a busy machine that measures the machine.
	 */
	private static final String LEAST_RATIO = System.getProperty("dqlite.test.least-ratio");

	/**
	 * How many times as many rows the single writer writes.
	 */
	private static final int ALONE = 20;

	/**
	 * The maximum duration of a write relative to the median.
	 */
	private static final int PATIENCE = 20;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private final List<JavaProcess> others = new ArrayList<>();

	@AfterEach
	void endOthers() {
		this.others.forEach(JavaProcess::close);
	}

	@Test
	void writersOfThreeProcessesWaitInTurn() throws Exception {
		String address = this.nodes.single().address();
		// long enough for a busy machine
		String url = "jdbc:dqlite://" + address + "/db?busyTimeout=2m";
		try (Connection connection = DriverManager.getConnection(url);
				Statement statement = connection.createStatement()) {
			statement.executeUpdate(Writers.TABLE);
		}
		this.others.add(startOther(url, "second"));
		this.others.add(startOther(url, "third"));
		for (JavaProcess other : this.others) {
			other.awaitLine("ready");
		}
		for (JavaProcess other : this.others) {
			other.send("");
		}
		List<Writers.Durations> durations = new ArrayList<>();
		durations.add(new Writers(url, "first", THREADS).run(ROWS));
		for (JavaProcess other : this.others) {
			durations.add(Writers.Durations.parse(other.awaitLine("done ")));
		}
		int rows = (THREADS + 2 * OTHER_THREADS) * ROWS;
		assertThat(number(url, "SELECT count(*) FROM entries")).isEqualTo(rows);
		logger.info("Median and maximum duration of a write in microseconds, start and end, by process: {}", durations);
		assertThat(durations)
			.allSatisfy((each) -> assertThat(each.longest()).as("%s", each).isLessThan(PATIENCE * each.median()));
		if (!"development".equals(System.getProperty("dqlite.test.node"))) {
			assertCommitsAreShared(NodeAddress.parse(address), rows);
		}
		logger.info("{} rows/s", Math.round(rowsPerSecond(rows, durations)));
		if (LEAST_RATIO != null) {
			assertNotSlowerThanOne(url, rowsPerSecond(rows, durations));
		}
	}

	/**
	 * Many writers are faster than one because their commits share entries of the log.
	 * Without that, there are at least two entries for every three rows.
	 */
	private static void assertCommitsAreShared(NodeAddress node, int rows) throws Exception {
		long entries = new ClusterAdministration(List.of(node), Awaiting.DEADLINE).status(node)
			.orElseThrow()
			.committed();
		logger.info("{} entries of the log for {} rows", entries, rows);
		assertThat(entries).as("entries of the log for %d rows", rows).isPositive().isLessThan(2 * rows / 3);
	}

	/**
	 * The single writer runs last, when the JVM is warm. Its own URL option separates it
	 * from the others, for which it would pause.
	 */
	private static void assertNotSlowerThanOne(String url, double together) throws Exception {
		Writers.Durations durations = new Writers(url + "&statementCacheSize=40", "alone", 1).run(ALONE * ROWS);
		double alone = rowsPerSecond(ALONE * ROWS, List.of(durations));
		double ratio = together / alone;
		logger.info("{} rows/s by {} writers, {} rows/s by one: {} times as many", Math.round(together),
				THREADS + 2 * OTHER_THREADS, Math.round(alone), String.format(Locale.ROOT, "%.2f", ratio));
		assertThat(ratio).as("throughput of many writers / of one")
			.isGreaterThanOrEqualTo(Double.parseDouble(LEAST_RATIO));
	}

	private static double rowsPerSecond(int rows, List<Writers.Durations> durations) {
		long began = durations.stream().mapToLong(Writers.Durations::began).min().orElseThrow();
		long ended = durations.stream().mapToLong(Writers.Durations::ended).max().orElseThrow();
		return rows * 1000.0 / Math.max(1, ended - began);
	}

	private static JavaProcess startOther(String url, String name) throws IOException {
		return JavaProcess.start(WritersMain.class, url, name, Integer.toString(OTHER_THREADS), Integer.toString(ROWS));
	}

}
