package io.github.dqlite4j.sample.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.testing.Awaiting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for three instances under load. If the leader fails, another instance serves
 * within two seconds with default settings. During a rolling restart no request fails.
 * Nothing is lost or duplicated. The profile {@code soak} repeats this more often.
 */
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2")
@Tag("slow")
class ClusterTests {

	private static final Logger logger = LoggerFactory.getLogger(ClusterTests.class);

	private static final int RESTARTS = Integer.getInteger("dqlite.test.rolling-restarts", 1);

	/**
	 * Well below the timeouts of the driver and the pool. The profile {@code soak}, for a
	 * machine that is not busy, allows little more than an election.
	 */
	private static final Duration LONGEST_OUTAGE = Duration
		.ofMillis(Long.getLong("dqlite.test.longest-outage-millis", 10_000));

	/** Shorter than a user waits, longer than an election. */
	private static final Duration PATIENCE = Duration.ofSeconds(10);

	/**
	 * Longer than an election. Clients of an isolated leader wait as long.
	 */
	private static final Duration REQUEST = Duration.ofSeconds(5);

	/** More than the pool of the isolated leader could have in progress. */
	private static final int ENOUGH = 20;

	@TempDir
	private static Path directory;

	private static @Nullable Network network;

	private static SampleCluster cluster;

	@BeforeAll
	static void startCluster() throws Exception {
		network = Network.isSupported(directory) ? new Network(directory, SampleCluster.NAMES) : null;
		cluster = new SampleCluster(directory, network);
	}

	@AfterAll
	static void stopCluster() throws Exception {
		cluster.close();
		if (network != null) {
			network.close();
		}
	}

	@Test
	void serviceContinuesAfterTheLeaderIsKilled() throws Exception {
		new LeaderFailure(cluster, "killed", SampleInstance::kill, SampleInstance::launch, LONGEST_OUTAGE).repeat();
	}

	@Test
	void serviceContinuesWhileTheLeaderIsPaused() throws Exception {
		new LeaderFailure(cluster, "paused", SampleInstance::pause, SampleInstance::resume, LONGEST_OUTAGE).repeat();
	}

	@Test
	void serviceContinuesWhileTheLeaderIsIsolated() throws Exception {
		Network network = requireNetwork();
		new LeaderFailure(cluster, "cut off", network::isolate, (leader) -> network.heal(), LONGEST_OUTAGE).repeat();
	}

	/** The clients of the isolated leader can still reach it. */
	@Test
	void writesAcknowledgedByAnIsolatedLeaderSurvive() throws Exception {
		Network network = requireNetwork();
		SampleInstance leader = cluster.leader();
		try (Balancer toLeader = new Balancer(List.of(leader));
				Balancer toOthers = new Balancer(cluster.others(leader));
				HttpLoad load = new HttpLoad(toLeader, REQUEST);
				HttpLoad otherLoad = new HttpLoad(toOthers, REQUEST)) {
			load.awaitProgress();
			otherLoad.awaitProgress();
			network.isolate(leader);
			otherLoad.awaitService();
			otherLoad.awaitProgress();
			Awaiting.until("the cut-off leader says that it cannot serve",
					() -> !leader.isReady(PATIENCE) && load.failures().size() > ENOUGH);
			network.heal();
			leader.awaitReady();
			load.awaitProgress();
			otherLoad.awaitProgress();
			load.stopAndVerify();
			otherLoad.stopAndVerify();
			assertThat(load.failures()).as("writes sent to the isolated leader")
				.anyMatch((failure) -> failure.startsWith("POST"));
		}
	}

	@Test
	void readinessReportsTheLossAndReturnOfTheQuorum() throws Exception {
		List<SampleInstance> lost = cluster.instances().subList(1, 3);
		SampleInstance left = cluster.instances().get(0);
		lost.forEach(SampleInstance::kill);
		Awaiting.untilAsserted("the instance that is left is not ready",
				() -> assertThat(left.readiness(PATIENCE).body()).startsWith("HTTP/1.1 503")
					.contains("\"status\":\"DOWN\"", "No leader was found within"));
		assertThat(health(left)).startsWith("HTTP/1.1 503").contains("No leader was found within");
		lost.forEach(SampleInstance::launch);
		cluster.instances().forEach(SampleInstance::awaitReady);
	}

	@Test
	void rollingRestartFailsNoRequest() throws Exception {
		try (Balancer balancer = new Balancer(cluster.instances());
				HttpLoad load = new HttpLoad(balancer, SampleInstance.DEADLINE)) {
			load.awaitProgress();
			for (int round = 1; round <= RESTARTS; round++) {
				for (SampleInstance instance : cluster.instances()) {
					boolean led = cluster.leader() == instance;
					instance.terminate();
					load.awaitProgress();
					load.easeDuring(instance::start);
					load.awaitProgress();
					logger.info("Round {}: restarted {}{}: {}", round, instance, led ? ", the leader" : "", load);
					assertThat(load.failures()).as(cluster::logs).isEmpty();
				}
			}
			load.stopAndVerify();
		}
	}

	private static Network requireNetwork() {
		assumeTrue(network != null, "Namespaces are not allowed here");
		return network;
	}

	private static String health(SampleInstance instance) throws IOException {
		return HttpAnswer.to(instance.port(), "GET", "/actuator/health", "", PATIENCE).body();
	}

}
