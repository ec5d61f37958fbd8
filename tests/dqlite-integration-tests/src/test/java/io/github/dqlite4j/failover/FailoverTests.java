package io.github.dqlite4j.failover;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.tls.Certificates;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.ProxiedCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * When the leader fails, clients continue with the next one. Acknowledged writes exist
 * exactly once, and an unknown outcome is reported as such.
 */
class FailoverTests {

	private static final Logger logger = LoggerFactory.getLogger(FailoverTests.class);

	/**
	 * The limit for the median time in milliseconds until all clients can write again
	 * after an election. A client that misses the election waits for its read timeout of
	 * 30 seconds, and one on a busy machine needs a fraction of a second. The profile
	 * {@code soak}, for a machine that is not busy, allows less.
	 */
	private static final long LONGEST_MEDIAN = Long.getLong("dqlite.test.longest-failover-millis", 10_000);

	private static final Map<String, List<Long>> times = new TreeMap<>();

	private static final AtomicInteger databases = new AtomicInteger();

	@RegisterExtension
	static final Nodes shared = new Nodes();

	/**
	 * Shared by the tests whose failures leave no trace.
	 */
	private static ClusterProcesses cluster;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@TempDir
	Path directory;

	static IntStream repetitions() {
		return IntStream.rangeClosed(1, Integer.getInteger("dqlite.test.repetitions", 1));
	}

	@BeforeAll
	static void startCluster() {
		cluster = shared.cluster();
	}

	@AfterAll
	static void clientsContinueQuickly() {
		Map<String, Long> medians = new TreeMap<>();
		times.forEach((what, millis) -> medians.put(what, millis.stream().sorted().toList().get(millis.size() / 2)));
		logger.info("Milliseconds from the election until all clients can write, medians: {}, all: {}", medians, times);
		assertThat(medians).as("medians of %s", times)
			.allSatisfy((what, median) -> assertThat(median).as(what).isLessThanOrEqualTo(LONGEST_MEDIAN));
	}

	@ParameterizedTest
	@MethodSource("repetitions")
	void continuesAfterTheLeaderIsKilled() throws Exception {
		failAndRecover("killed", cluster, NodeProcess::kill, NodeProcess::restart);
	}

	@ParameterizedTest
	@MethodSource("repetitions")
	@Tag("slow")
	void continuesAfterTheLeaderIsKilledWithTls() throws Exception {
		failAndRecover("killed, TLS", this.nodes.tls(Certificates.make(this.directory).node()).cluster(),
				NodeProcess::kill, NodeProcess::restart);
	}

	@ParameterizedTest
	@MethodSource("repetitions")
	void continuesWhileTheLeaderIsPaused() throws Exception {
		failAndRecover("paused", cluster, NodeProcess::pause, NodeProcess::resume);
	}

	private static void failAndRecover(String what, ClusterProcesses cluster, Consumer<NodeProcess> failure,
			Consumer<NodeProcess> recovery) throws Exception {
		try (Workload workload = new Workload(cluster.url(database()))) {
			NodeProcess leader = cluster.leader();
			failure.accept(leader);
			cluster.awaitOtherLeader(leader);
			long millis = workload.awaitService();
			workload.awaitProgress();
			recovery.accept(leader);
			workload.awaitProgress();
			workload.stopAndVerify();
			report(what, List.of(millis), workload);
		}
	}

	@ParameterizedTest
	@MethodSource("repetitions")
	void continuesAfterLeadershipTransfers() throws Exception {
		try (Workload workload = new Workload(cluster.url(database()))) {
			List<Long> millis = IntStream.range(0, 5).mapToObj((i) -> {
				cluster.transferLeadershipTo(cluster.others(cluster.leader()).get(0));
				long service = workload.awaitService();
				workload.awaitProgress();
				return service;
			}).toList();
			workload.stopAndVerify();
			report("transferred", millis, workload);
		}
	}

	@ParameterizedTest
	@MethodSource("repetitions")
	void continuesWhileTheLeaderIsIsolated() throws Exception {
		try (ProxiedCluster proxied = new ProxiedCluster(this.nodes, 3);
				Workload workload = new Workload(proxied.cluster().url("db"))) {
			NodeProcess leader = proxied.cluster().leader();
			proxied.isolate(leader);
			proxied.cluster().awaitOtherLeader(leader);
			long millis = workload.awaitService();
			workload.awaitProgress();
			proxied.heal();
			workload.awaitProgress();
			workload.stopAndVerify();
			report("cut off", List.of(millis), workload);
		}
	}

	private static String database() {
		return "db" + databases.incrementAndGet();
	}

	private static void report(String what, List<Long> millis, Workload workload) {
		times.computeIfAbsent(what, (key) -> new ArrayList<>()).addAll(millis);
		logger.info("Leader {}: all clients could write {} ms after the election. {}", what, millis,
				workload.summary());
	}

}
