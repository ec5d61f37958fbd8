package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.node.internal.spool.Spool;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link LogMerger}, mostly with a simulated clock and made-up entries, each of
 * which writes its index into the only page of a database. {@code -Darchive.hours} sets
 * the length of the counted history.
 */
@Tag("slow")
class LogMergerTests {

	private static final int HOURS = Integer.getInteger("archive.hours", 3);

	private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

	private static final int INDEX_OFFSET = 200;

	private final CountingStore store = new CountingStore();

	private final HistoryStore history = new HistoryStore(this.store, "0123456789abcdef");

	private final ArchiveSettings settings = new ArchiveSettings(this.store, Duration.ofSeconds(2), Duration.ofDays(7),
			Long.MAX_VALUE, 0);

	private final RecentLogs recent = new RecentLogs();

	private final Path directory;

	private final Spool spool;

	private long nanos;

	/** Two commits make a log, so this gives 20 logs an hour. */
	private Duration betweenCommits = Duration.ofSeconds(90);

	LogMergerTests(@TempDir Path directory) throws IOException {
		this.directory = directory;
		this.spool = new Spool(directory, this.history.id(), Long.MAX_VALUE, 0);
		HistoryName.announce(this.history, Micros.of(START), this.spool, HistoryName.FIRST_FORMAT);
		Seed.writeEmptySnapshot(directory.resolve("base"));
		this.history.put(Item.of(Item.Kind.BASE, 0, 0, Micros.of(START)), CheckedFile.of(directory.resolve("base")));
	}

	@Test
	void oneCommitASecondLeavesOneLogAnHourAtAConstantCost() throws IOException {
		this.betweenCommits = Duration.ofSeconds(1);
		LogMerger merger = merger(this.recent);
		List<Map<String, Integer>> hours = new ArrayList<>();
		for (int hour = 0; hour < HOURS; hour++) {
			this.store.requests.clear();
			for (long last = hour * 3600L + 2; last <= (hour + 1) * 3600L; last += 2) {
				this.recent.add(upload(last - 1, last, 0), CheckedFile.of(this.directory.resolve("log")));
				this.nanos += TimeUnit.SECONDS.toNanos(2);
				merger.run(true, last);
			}
			hours.add(new TreeMap<>(this.store.requests));
		}
		LoggerFactory.getLogger(LogMergerTests.class)
			.info("After {} hours: {} logs of {} uploads; requests of the last hour: {}", HOURS, logs().size(),
					HOURS * 1800, hours.get(HOURS - 1));
		assertThat(logs()).hasSize(HOURS - 1 + 1800);
		assertThat(hours.subList(1, HOURS)).allSatisfy((requests) -> {
			assertThat(requests).containsEntry("put", 1801).containsEntry("get", 1).containsEntry("delete", 1800);
			assertThat(requests.get("list")).isLessThanOrEqualTo(8);
		});
		for (long entry : List.of(1L, 1801L, 3600L, 3601L, HOURS * 3600L - 1)) {
			assertRestores(entry);
		}
	}

	@Test
	void crashAtAnyRequestLosesNothingAndIsMadeUpFor() throws IOException {
		uploadUpTo(42);
		NavigableMap<String, byte[]> before = new TreeMap<>(this.store.objects);
		AtomicBoolean hasCrashed = new AtomicBoolean(true);
		for (int crash = 1; hasCrashed.getAndSet(false); crash++) {
			this.store.objects.clear();
			this.store.objects.putAll(before);
			AtomicInteger left = new AtomicInteger(crash);
			this.store.hook = (request) -> {
				if (left.decrementAndGet() == 0) {
					throw new IOException("crashed");
				}
			};
			try {
				finish(merger(new RecentLogs()));
			}
			catch (IOException ex) {
				hasCrashed.set(true);
			}
			left.set(-1);
			assertRestores(1 + crash % 41);
			finish(merger(new RecentLogs()));
			assertThat(logs()).hasSizeLessThanOrEqualTo(16).anyMatch((log) -> log.first() == 1 && log.last() == 40);
			assertThat(verify()).isEmpty();
		}
		assertThat(logs()).hasSize(2);
	}

	/**
	 * Another leader's log of the same entries has another name if its times are
	 * estimates, or if its JDK compresses differently.
	 */
	@Test
	void twoLeadersNeverDeleteEachOthersResult() throws IOException {
		uploadUpTo(42);
		LogMerger one = merger(new RecentLogs());
		one.run(true, 42);
		Item twin = upload(1, 40, 1);
		LogMerger other = merger(new RecentLogs());
		other.run(true, 42);
		other.run(true, 42);
		one.run(true, 42);
		finish(merger(new RecentLogs()));
		finish(one);
		finish(other);
		assertThat(logs()).hasSize(3).contains(twin);
		assertRestores(17);
	}

	@ParameterizedTest
	@ValueSource(strings = { "latest", "time", "verify" })
	void readerSurvivesAMergeAtEachOfItsDownloads(String reader) throws IOException {
		uploadUpTo(42);
		NavigableMap<String, byte[]> before = new TreeMap<>(this.store.objects);
		finish(merger(new RecentLogs()));
		NavigableMap<String, byte[]> after = new TreeMap<>(this.store.objects);
		for (int download = 1; download <= 22; download++) {
			this.store.objects.clear();
			this.store.objects.putAll(before);
			AtomicInteger left = new AtomicInteger(download);
			this.store.hook = (request) -> {
				if (request.equals("get") && left.decrementAndGet() == 0) {
					this.store.objects.putAll(after);
					this.store.objects.keySet().retainAll(after.keySet());
				}
			};
			switch (reader) {
				case "latest" -> assertThat(restoredEntry(Moment.LATEST)).isEqualTo(42);
				case "time" -> assertRestores(38);
				default -> assertThat(verify()).isEmpty();
			}
		}
	}

	@Test
	void logsStayUntilTheMergedOneHasBeenReadBackAfterAPause() throws IOException {
		uploadUpTo(42);
		LogMerger merger = merger(new RecentLogs());
		for (int i = 0; i < 10; i++) {
			merger.run(true, 42);
			this.nanos += TimeUnit.MINUTES.toNanos(1);
		}
		assertThat(logs()).hasSize(22);
		damage(logs().stream().filter((log) -> log.first() == 1 && log.last() == 40).findAny().orElseThrow());
		finish(merger);
		assertThat(logs()).hasSize(2);
		assertThat(verify()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "damaged", "missing", "two copies" })
	void mergeHidesNoFault(String fault) throws IOException {
		uploadUpTo(82);
		Item bad = logs().get(17);
		if (fault.equals("damaged")) {
			damage(bad);
		}
		else {
			this.history.delete(bad);
		}
		if (fault.equals("two copies")) {
			upload(bad.first(), bad.last(), 1000);
		}
		finish(merger(new RecentLogs()));
		assertThat(logs()).hasSizeLessThan(10);
		assertThat(verify()).anyMatch((each) -> each.contains(fault) || each.contains("is missing"));
		assertThatExceptionOfType(UnreachableMomentException.class).isThrownBy(() -> restoredEntry(Moment.LATEST));
		assertRestores(33);
	}

	@Test
	void largeLogsAreNotMerged() {
		List<Item> logs = new ArrayList<>();
		for (long entry = 1; entry <= 100; entry++) {
			logs.add(new Item(Item.Kind.LOG, entry, entry, entry, entry, entry, 0, 1 << 20));
		}
		assertThat(MergeGroup.of(logs, Long.MAX_VALUE)).isNotEmpty()
			.allMatch((group) -> group.covered().size() < LogMerger.FEWEST_LOGS);
	}

	@Test
	void nodeMergesItsLogs() throws Exception {
		TestArchive test = new TestArchive(this.directory);
		List<Instant> times = new ArrayList<>();
		try (DqliteNode node = test.node("a").setting(NodeKey.ARCHIVE_RETENTION, "8m").start()) {
			test.commit(node, "CREATE TABLE t (a)");
			Item oldest = test.history().catalog().logs().get(0);
			Awaiting.until("the first log is merged", () -> {
				times.add(test.commit(node, "INSERT INTO t VALUES (1)"));
				return test.history().catalog().logs().stream().noneMatch(oldest::equals);
			});
		}
		assertThat(test.verify()).isEmpty();
		assertThat(test.rows(Moment.at(times.get(4)), "SELECT count(*) FROM t")).containsExactly("5");
	}

	private LogMerger merger(RecentLogs known) {
		return new LogMerger(this.history, this.settings, this.spool, known, LogMerger.FEWEST_LOGS, () -> this.nanos);
	}

	private void finish(LogMerger merger) throws IOException {
		do {
			this.nanos += TimeUnit.HOURS.toNanos(1);
		}
		while (merger.run(true, 0));
	}

	private void uploadUpTo(long end) throws IOException {
		for (long last = 2; last <= end; last += 2) {
			upload(last - 1, last, 0);
		}
	}

	/**
	 * Store entries.
	 * @param variant 0 for the usual log, 1 for one that differs only in its header, or
	 * else the microseconds by which its commits are later
	 */
	private Item upload(long first, long last, long variant) throws IOException {
		Path file = this.directory.resolve("log");
		long markBefore = (first == 1) ? variant : time(first - 1);
		LogWriter writer = new LogWriter(Files.newOutputStream(file), first - 1, markBefore);
		try (writer) {
			for (long index = first; index <= last; index++) {
				long content = index;
				long time = time(index) + ((variant > 1) ? variant : 0);
				writer.write(new Entry(index, 1, Entry.Kind.PAGES, time, false, "app", "", 1), (page) -> {
					Arrays.fill(page, (byte) 0);
					ByteBuffer.wrap(page).putInt(28, 1).putLong(INDEX_OFFSET, content);
					return 1;
				});
			}
		}
		return this.history.put(writer.item(), CheckedFile.of(file));
	}

	private long time(long entry) {
		return Micros.of(START.plus(this.betweenCommits.multipliedBy(entry)));
	}

	private void damage(Item log) {
		this.store.objects.get(log.name(this.history.id()))[20] ^= 1;
	}

	private void assertRestores(long entry) throws IOException {
		assertThat(restoredEntry(Moment.at(Micros.instant(time(entry + 1) - 1)))).isEqualTo(entry);
	}

	private long restoredEntry(Moment moment) throws IOException {
		Replayed replayed = new Archive(this.store).replay(null, moment, this.directory, Archive.Progress.NONE);
		assertThat(replayed.warnings()).allMatch((warning) -> !warning.contains("missing"));
		return ByteBuffer.wrap(Files.readAllBytes(replayed.databases().get("app"))).getLong(INDEX_OFFSET);
	}

	private List<String> verify() throws IOException {
		return new Archive(this.store).verify(this.history.id(), Archive.Progress.NONE);
	}

	private List<Item> logs() throws IOException {
		return this.history.list(Item.Kind.LOG, 0);
	}

}
