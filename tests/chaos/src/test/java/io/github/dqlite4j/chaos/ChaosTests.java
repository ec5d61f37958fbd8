package io.github.dqlite4j.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.chaos.cluster.Topology;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.chaos.workload.SetWorkload;
import io.github.dqlite4j.node.LoadedEngine;
import io.github.dqlite4j.testing.MemoryLimit;
import io.github.dqlite4j.testing.WritePath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a few minutes of chaos. {@code -Ddqlite.chaos.seed} repeats the random decisions
 * of another run.
 */
@Tag("slow")
class ChaosTests {

	private static final Logger logger = LoggerFactory.getLogger(ChaosTests.class);

	private static final Duration ROUND = Duration.ofSeconds(15);

	@Test
	void noDataIsLostDuplicatedOrIncomplete() throws Exception {
		long seed = Long.getLong("dqlite.chaos.seed", System.currentTimeMillis());
		ChaosRun run = new ChaosRun(setup(), seed, Path.of("target", "chaos"));
		run.round(scenario(Topology.PLAIN, FaultKind.KILL, FaultKind.STOP, FaultKind.TRANSFER, FaultKind.SLOW_QUERY,
				FaultKind.KILLED_READER, FaultKind.MEMBERSHIP)
			.withRowLockWorkloads());
		Results results = run.round(scenario(Topology.PROXIED, FaultKind.PARTITION, FaultKind.SLEEPING_LEADER,
				FaultKind.PAUSE, FaultKind.KILL, FaultKind.SLOW_DISK)
			.withRowLockWorkloads());
		String report = Report.of(results, seed, LoadedEngine.version());
		logger.info("{}{}", System.lineSeparator(), report);
		assertThat(results.violations()).as(report).isEmpty();
		assertThat(results.outcomes()).containsOnlyKeys("set", "bank", "list-append", "versions", "nested", "parents",
				"queue", "locks");
		for (Map<Outcome, Long> outcomes : results.outcomes().values()) {
			assertThat(outcomes).as(report).containsKey(Outcome.OK);
		}
		assertThat(results.overlaps()).as(report)
			.containsOnlyKeys("parents", "queue", "locks")
			.allSatisfy((workload, counts) -> assertThat(counts.keySet()).anyMatch((others) -> others > 0));
		assertThat(results.overlaps().get("parents").keySet()).as(report).anyMatch((others) -> others > 1);
	}

	@Test
	void noDataIsLostWithoutRowLocks() throws Exception {
		long seed = Long.getLong("dqlite.chaos.seed", System.currentTimeMillis());
		Results results = new ChaosRun(setup().withRowLocks(false), seed, Path.of("target", "chaos", "whole-lock"))
			.round(scenario(Topology.PLAIN, FaultKind.KILL, FaultKind.STOP, FaultKind.TRANSFER));
		String report = Report.of(results, seed, LoadedEngine.version());
		logger.info("{}{}", System.lineSeparator(), report);
		assertThat(results.violations()).as(report).isEmpty();
		assertThat(results.acknowledged()).as(report).isPositive();
	}

	@Test
	void clientsThatNeverRetryDoNotNoticeFailovers() throws Exception {
		long seed = Long.getLong("dqlite.chaos.seed", System.currentTimeMillis());
		List<FaultKind> faults = Scenario.faults(Topology.FAILOVER);
		Results results = new ChaosRun(setup(), seed, Path.of("target", "chaos", "failover"))
			.round(new Scenario(Topology.FAILOVER, 3, Scenario.WITHOUT_RETRIES, faults, Duration.ZERO));
		String report = Report.of(results, seed, LoadedEngine.version());
		logger.info("{}{}", System.lineSeparator(), report);
		assertThat(results.violations()).as(report).isEmpty();
		assertThat(results.faults()).containsOnlyKeys(faults);
	}

	@ParameterizedTest
	@CsvSource({ "WRITE_CACHES, POWER", "WRITE_CACHES, LOST_MACHINE", "FAILING_DISKS, DISK_ERRORS",
			"FAILING_DISKS, READ_ERRORS", "FAILING_DISKS, LOST_WRITES", "FAILING_DISKS, BAD_PAGES",
			"PLAIN, DAMAGED_QUORUM", "PLAIN, LITTLE_CPU", "SMALL_LIMITS, RUNAWAY", "SMALL_LIMITS, PAUSED_CLIENT",
			"SMALL_LIMITS, KILLED_CLIENT", "SMALL_LIMITS, LARGE_TRANSACTION" })
	@Tag("cost")
	void survivesOneFaultOfADiskOrAnApplication(Topology topology, FaultKind fault) throws Exception {
		survives(topology, fault, WritePath.USUAL);
	}

	@Test
	@Tag("cost")
	void plainWritesSurviveLostPower() throws Exception {
		survives(Topology.WRITE_CACHES, FaultKind.POWER, WritePath.NO_DIRECT_IO);
	}

	private static void survives(Topology topology, FaultKind fault, WritePath path) throws Exception {
		long seed = Long.getLong("dqlite.chaos.seed", System.currentTimeMillis());
		Results results = new ChaosRun(Setup.RECOMMENDED.onBusyMachine().with(path), seed,
				Path.of("target", "chaos", fault.name() + "-" + path))
			.round(new Scenario(topology, 3, List.of(SetWorkload::new), List.of(fault), Duration.ZERO));
		assertThat(results.violations()).as(Report.of(results, seed, LoadedEngine.version())).isEmpty();
		assertThat(results.faults()).containsEntry(fault, 1L);
	}

	private static Setup setup() {
		// sanitized JVMs are too slow for TLS, of which the engine sees nothing
		return (MemoryLimit.ENFORCED ? Setup.RECOMMENDED : new Setup(null, true, 512, true, 20, 1)).onBusyMachine();
	}

	private static Scenario scenario(Topology topology, FaultKind... faults) {
		return new Scenario(topology, 3, Scenario.LIGHT_WORKLOADS, List.of(faults), ROUND);
	}

}
