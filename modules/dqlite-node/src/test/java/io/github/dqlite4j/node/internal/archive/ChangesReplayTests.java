package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.raft.FormatException;
import io.github.dqlite4j.node.internal.raft.PageChange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.node.internal.archive.ModelHistory.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Compares restores of entries that have only changed bytes with a model.
 * {@code -Darchive.seeds} sets the number of random histories.
 */
@Tag("slow")
class ChangesReplayTests {

	private static final int PAGES = 200;

	private final ModelHistory model;

	private final Path directory;

	private final Item whole;

	ChangesReplayTests(@TempDir Path directory) throws IOException {
		this.directory = directory;
		this.model = new ModelHistory(directory);
		this.model.commit("app", PAGES, IntStream.rangeClosed(2, PAGES).toArray());
		this.whole = this.model.base();
	}

	static LongStream seeds() {
		return LongStream.rangeClosed(1, Integer.getInteger("archive.seeds", 5));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void mergedLogsAndIncrementsRestoreTheModel(long seed) throws IOException {
		this.model.random.setSeed(seed);
		// merged with the large first log, the logs would outgrow the whole base
		this.model.history.delete(this.model.history.catalog().logs().get(0));
		this.model.history.delete(this.model.history.catalog().bases().get(0));
		this.model.commit("app", 0);
		Item base = this.whole;
		for (int link = 0; link < 4; link++) {
			for (int i = 0; i < 16 || this.model.state.keySet().toString().contains("-wal"); i++) {
				if (this.model.random.nextInt(3) == 0) {
					this.model.addRandomEntry();
				}
				else {
					this.model.addRandomChange();
				}
			}
			merge();
			for (int entry = this.model.last(); entry > base.last(); entry -= 4) {
				assertThat(this.model.assertRestores(Moment.entry(entry), entry).warnings()).isEmpty();
			}
			base = increment(base);
			assertThat(restoreLatest().warnings()).isEmpty();
		}
		assertThat(this.model.history.catalog().logs()).hasSizeLessThan(this.model.last() / 2);
		assertThat(this.model.archive.verify(this.model.history.id(), Archive.Progress.NONE)).isEmpty();
		this.model.store.objects.keySet().removeIf((name) -> name.contains("/log/"));
		restoreLatest();
		assertThat(this.model.spool.file("")).isEmptyDirectory();
	}

	@Test
	void incrementHasEachChangedByteOnce() throws IOException {
		for (int i = 0; i < 30; i++) {
			this.model.change("app", PAGES, IntStream.rangeClosed(1, 20).toArray());
		}
		assertThat(increment(this.whole).size()).isLessThan(20 * 400);
		assertThat(restoreLatest().warnings()).isEmpty();
	}

	@Test
	void databaseGrowsToASizeOfWhichOnlyOneByteChanges() throws IOException {
		this.model.change("app", 257, 1);
		Item base = increment(this.whole);
		this.model.change("app", 260, 1);
		this.model.change("app", 260, 259);
		this.model.copy("app", "branch");
		restoreLatest();
		increment(base);
		assertThat(restoreLatest().warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void baseWithAWrongPageLeadsToAnOlderOne(boolean hasIncrement) throws IOException {
		this.model.change("app", PAGES, 2);
		this.model.flip("app", 7);
		Item wrong = this.model.base();
		this.model.flip("app", 7);
		this.model.change("app", PAGES, 3, 7);
		if (hasIncrement) {
			increment(wrong);
		}
		assertThat(restoreLatest().warnings()).last()
			.asString()
			.contains(wrong.name(this.model.history.id()), "page 7 of the database app");
	}

	@Test
	void changeThatFitsNoBaseNamesTheCommitBeforeIt() throws IOException {
		int good = this.model.change("app", PAGES, 2);
		this.model.flip("app", 7);
		int bad = this.model.change("app", PAGES, 3, 7);
		for (int i = 0; i < 12; i++) {
			this.model.change("app", PAGES, 4);
		}
		merge();
		Path files = this.model.spool.file("");
		for (Moment moment : new Moment[] { Moment.LATEST, Moment.entry(bad), Moment.at(time(bad)) }) {
			assertThatExceptionOfType(UnreachableMomentException.class)
				.isThrownBy(() -> this.model.archive.replay(null, moment, files, Archive.Progress.NONE))
				.withMessageContaining("page 7 of the database app")
				.withMessageContaining("reached before that is " + time(good) + " (entry " + good + ")");
			assertThat(files).isEmptyDirectory();
		}
		this.model.assertRestores(Moment.at(time(good)), good);
	}

	@Test
	void changeThatContradictsTheLogNeedsAWholeBase() throws IOException {
		this.model.commit("app", PAGES, 7);
		this.model.flip("app", 7);
		this.model.change("app", PAGES, 7);
		assertThat(writeIncrement(this.whole)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "01000000", "00000000 00000000 0000 0000", "01000000 00000000 0000 0200",
			"01000000 00000000 0100 0000", "01000000 00000000 0100 0000 0000 0200 aa",
			"01000000 00000000 0100 0000 ff0f 0200 aabb", "01000000 00000000 0200 0000 0500 0100 aa 0400 0100 bb" })
	void malformedChangeIsRefused(String hex) {
		ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
		assertThatExceptionOfType(FormatException.class).isThrownBy(() -> PageChange.parse(bytes));
	}

	private Replayed restoreLatest() throws IOException {
		return this.model.assertRestores(Moment.LATEST, this.model.last());
	}

	/**
	 * Merge the logs of every ten seconds.
	 */
	private void merge() throws IOException {
		AtomicLong clock = new AtomicLong();
		LogMerger merger = new LogMerger(this.model.history,
				new ArchiveSettings(this.model.store, Duration.ofSeconds(1), Duration.ofMinutes(16), 0, 0),
				this.model.spool, new RecentLogs(), 2, clock::get);
		while (merger.run(true, this.model.last())) {
			clock.addAndGet(Duration.ofMinutes(1).toNanos());
		}
	}

	private boolean writeIncrement(Item earlier) throws IOException {
		return new IncrementWriter(this.model.history, this.model.spool).write(
				this.model.history.catalog().lineage(earlier), this.model.last(), PAGES * 4096L,
				this.directory.resolve("increment"));
	}

	private Item increment(Item earlier) throws IOException {
		assertThat(writeIncrement(earlier)).isTrue();
		int last = this.model.last();
		return this.model.history.put(Item.of(Item.Kind.BASE, earlier.last() + 1, last, Micros.of(time(last))),
				CheckedFile.of(this.directory.resolve("increment")));
	}

}
