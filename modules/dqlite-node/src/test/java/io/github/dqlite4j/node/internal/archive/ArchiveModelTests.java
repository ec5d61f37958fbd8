package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.spool.Spool;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares restores with a model, after seeded histories of three nodes in separate
 * processes with killed leaders and a failing store. {@code -Darchive.seeds} sets the
 * number of histories, {@code -Darchive.seed} the first, and {@code -Darchive.steps}
 * their length. Even seeds have a spool that overflows. Two more mergers run all the
 * time, as rival leaders would, and lose their state at many failures, as in a crash.
 */
@Tag("slow")
class ArchiveModelTests {

	private static final int STEPS = Integer.getInteger("archive.steps", 120);

	private static final int STEPS_PER_PHASE = 20;

	private static final int CHECKS = 6;

	private static final long[] CLOCK_ERRORS = { 0, 300_000, -300_000, 3_000_000, -3_000_000, 400_000_000_000_000L,
			-400_000_000_000_000L };

	private final List<SupervisedNode> nodes = new ArrayList<>();

	private final ExecutorService mergers = Executors.newCachedThreadPool();

	@TempDir
	private Path directory;

	static LongStream seeds() {
		long first = Long.getLong("archive.seed", 1);
		return LongStream.range(first, first + Integer.getInteger("archive.seeds", 1));
	}

	@AfterEach
	void stopMergers() {
		this.mergers.shutdown();
		Awaiting.until("the mergers have ended", this.mergers::isTerminated);
	}

	@AfterEach
	void stopNodes() {
		this.nodes.forEach(SupervisedNode::close);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void eachRestoreIsTheClusterAtItsTime(long seed) throws Exception {
		Random random = new Random(seed);
		TestArchive test = new TestArchive(this.directory);
		boolean overflows = seed % 2 == 0;
		for (int i = 0; i < 3; i++) {
			this.nodes.add(SupervisedNode.builder(this.directory.resolve("node" + i))
				.address(FreePort.address())
				.join(addresses())
				.diskReserve(0)
				.snapshots(16, overflows ? 16 : 128)
				.archiveStore(test.store)
				.setting(NodeKey.ARCHIVE_INTERVAL, "100ms")
				.setting(NodeKey.ARCHIVE_SPOOL, overflows ? "1MB" : "1GB")
				.start());
		}
		Instant begun = Instant.now();
		ModelWorkload model = new ModelWorkload(addresses(), random);
		List<Future<?>> merging = new ArrayList<>();
		try (model) {
			test.awaitCommitAfter(begun);
			for (int i = 0; i < 2; i++) {
				Random crashes = new Random(seed + i);
				Duration span = Duration.ofMillis(1500 + 1000 * i + crashes.nextInt(1000));
				merging.add(this.mergers.submit(() -> merge(test, span, crashes)));
			}
			strike(test, model, random);
		}
		test.store.fails = () -> false;
		killLeader();
		Awaiting.until("no member has a lag",
				() -> this.nodes.stream()
					.map(SupervisedNode::archiveStatus)
					.allMatch((status) -> status != null && status.lag().isZero() && status.problem() == null));
		// from here on, all disks are as good as lost
		model.check(test, test.replay(Moment.LATEST), Instant.now());
		stopNodes();
		assertThat(test.verify()).isEmpty();
		List<History.Span> spans = test.archive.histories().get(0).spans();
		for (int i = 0; i < CHECKS; i++) {
			Instant time = pick(model.times(), random).plus(random.nextInt(2) * random.nextInt(20_000),
					ChronoUnit.MICROS);
			try {
				model.check(test, test.replay(Moment.at(time)), time);
			}
			catch (UnreachableMomentException ex) {
				assertThat(ex).hasMessageContaining("has a gap");
				assertThat(spans).noneMatch((span) -> span.from().isBefore(time) && span.to().isAfter(time));
				assertThat(test.replay(Moment.at(ex.lastReachable())).reached()).isEqualTo(ex.lastReachable())
					.isBefore(time);
			}
		}
		Awaiting.until("logs have been merged", () -> test.store.deletions.get() > 0);
		stopMergers();
		for (Future<?> merger : merging) {
			merger.get();
		}
		assertThat(test.verify()).isEmpty();
		assertThat(test.archive.histories().get(0).spans()).extracting(History.Span::lastEntry)
			.isEqualTo(spans.stream().map(History.Span::lastEntry).toList());
		if (!overflows) {
			assertThat(spans).hasSize(1);
			checkWithJumpingClocks(test, model, random);
		}
	}

	private Void merge(TestArchive test, Duration span, Random crashes) throws IOException {
		HistoryStore history = new HistoryStore(test.store, test.history().id());
		ArchiveSettings settings = new ArchiveSettings(test.store, Duration.ofMillis(1), span.multipliedBy(4 * 24), 0,
				0);
		Spool spool = new Spool(Files.createTempDirectory(this.directory, "merger"), history.id(), 0, 0);
		Supplier<LogMerger> start = () -> new LogMerger(history, settings, spool, new RecentLogs(), 2,
				System::nanoTime);
		LogMerger merger = start.get();
		while (!this.mergers.isShutdown()) {
			try {
				merger.run(true, System.nanoTime());
			}
			catch (IOException ex) {
				merger = (crashes.nextInt(4) == 0) ? start.get() : merger;
			}
			LockSupport.parkNanos(10_000_000);
		}
		return null;
	}

	private void strike(TestArchive test, ModelWorkload model, Random random) throws Exception {
		Random failures = new Random(random.nextLong());
		for (int step = 0; step < STEPS; step++) {
			if (step % STEPS_PER_PHASE == 0) {
				double rate = pick(List.of(0.0, 0.3, 1.0), random);
				test.store.fails = () -> failures.nextDouble() < rate;
			}
			if (step % (STEPS / 2) == STEPS / 4) {
				killLeader();
			}
			model.step();
		}
	}

	private void killLeader() throws Exception {
		Awaiting.until("all nodes run", () -> this.nodes.stream().allMatch((node) -> node.state().running()));
		String leader = new ClusterAdministration(addresses().stream().map(NodeAddress::parse).toList(),
				Awaiting.DEADLINE)
			.leader()
			.toString();
		ProcessHandle process = ProcessHandle.of(this.nodes.get(addresses().indexOf(leader)).state().pid())
			.orElseThrow();
		process.destroyForcibly();
		process.onExit().get();
	}

	/**
	 * Write the log again with the times of clocks that jump, which the engine only
	 * copies. A restore must end before the first commit for which the clock was later,
	 * or be refused if the clock has gone back.
	 */
	private void checkWithJumpingClocks(TestArchive test, ModelWorkload model, Random random) throws Exception {
		NavigableMap<Long, Long> errors = new TreeMap<>(Map.of(0L, 0L));
		for (int i = 0; i < CHECKS; i++) {
			errors.put(Micros.of(pick(model.times(), random)), CLOCK_ERRORS[random.nextInt(CLOCK_ERRORS.length)]);
		}
		LongUnaryOperator clock = (time) -> (time == 0) ? 0 : time + errors.floorEntry(time).getValue();
		List<Long> commits = test.rewrite(test.history(), clock).stream().filter((time) -> time > 0).sorted().toList();
		List<Long> modelled = commits.stream().filter((time) -> time > Micros.of(model.times().get(0))).toList();
		for (int i = 0; i < CHECKS; i++) {
			long shown = clock.applyAsLong(pick(modelled, random));
			List<Long> before = commits.stream().takeWhile((time) -> clock.applyAsLong(time) <= shown).toList();
			long real = before.stream().reduce(0L, Math::max);
			try {
				Replayed replayed = test.replay(Moment.at(Micros.instant(shown)));
				assertThat(Micros.of(replayed.reached())).isEqualTo(clock.applyAsLong(real));
				if (modelled.contains(real)) {
					model.check(test, replayed, Micros.instant(real));
				}
			}
			catch (AmbiguousRestoreException ex) {
				assertThat(commits).anyMatch((time) -> (time > real) ? clock.applyAsLong(time) <= shown
						: clock.applyAsLong(time) > clock.applyAsLong(real));
			}
		}
		model.check(test, test.replay(Moment.LATEST), Instant.now());
	}

	private List<String> addresses() {
		return this.nodes.stream().map(SupervisedNode::address).toList();
	}

	private static <T> T pick(List<T> values, Random random) {
		return values.get(random.nextInt(values.size()));
	}

}
