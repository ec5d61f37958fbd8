package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.internal.CheckedFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.node.internal.archive.ModelHistory.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link IncrementWriter}, and for reading what it writes.
 */
@Tag("slow")
class IncrementTests {

	private static final int PAGES = 300;

	private final ModelHistory model;

	private final Path file;

	private final Item whole;

	IncrementTests(@TempDir Path directory) throws IOException {
		this.model = new ModelHistory(directory);
		this.file = directory.resolve("increment");
		rewrite(PAGES);
		this.whole = this.model.base();
	}

	@Test
	void restoresWithoutTheLogsWhateverHasBecomeOfTheDatabases() throws IOException {
		for (int round = 0; round < 40; round++) {
			Item base = this.model.base();
			for (int link = 0; link < 2; link++) {
				for (int i = 0; i < 8 || this.model.state.keySet().toString().contains("-wal"); i++) {
					this.model.addRandomEntry();
				}
				base = increment(base);
			}
			this.model.store.objects.keySet().removeIf((name) -> name.contains("/log/"));
			this.model.assertRestores(Moment.LATEST, this.model.last());
			this.model.store.objects.keySet().removeIf((name) -> name.contains("/base/"));
		}
		assertThat(this.model.spool.file("")).isEmptyDirectory();
	}

	@Test
	void holdsEachChangedPageOnceAndNoPageOfACopy() throws IOException {
		for (int i = 0; i < 20; i++) {
			this.model.commit("app", PAGES, 7);
		}
		this.model.copy("app", "branch");
		assertThat(increment(this.whole).size()).isBetween(2 * 4096L, 5 * 4096L);
		assertThat(this.model.assertRestores(Moment.LATEST, this.model.last()).reached())
			.isEqualTo(time(this.model.last()));
		assertThat(verify()).isEmpty();
	}

	@Test
	void databasesCanSwapTheirContent() throws IOException {
		this.model.commit("other", 2, 2);
		Item base = increment(this.whole);
		this.model.copy("app", "third");
		this.model.copy("other", "app");
		this.model.copy("third", "other");
		this.model.commit("third", 0);
		increment(base);
		this.model.assertRestores(Moment.LATEST, this.model.last());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void badLinkLeadsToAnOlderBaseOrToAnError(boolean isMissing) throws IOException {
		int first = this.model.commit("app", PAGES, 2);
		Item link = increment(this.whole);
		this.model.commit("app", PAGES, 3);
		Item newest = increment(link);
		if (isMissing) {
			this.model.history.delete(link);
		}
		else {
			this.model.store.objects.get(link.name(this.model.history.id()))[20] ^= 1;
		}
		assertThat(verify()).singleElement().asString().contains(isMissing ? "missing" : "damaged");
		assertThat(this.model.assertRestores(Moment.LATEST, this.model.last()).warnings()).hasSize(isMissing ? 0 : 1);
		assertThat(this.model.history.tail().baseFor(Long.MAX_VALUE)).contains(isMissing ? this.whole : newest);
		this.model.history.delete(this.model.history.list(Item.Kind.LOG, first).get(0));
		assertThatExceptionOfType(UnreachableMomentException.class)
			.isThrownBy(() -> this.model.assertRestores(Moment.LATEST, this.model.last()))
			.withMessageContaining("reached before that is " + time(first - 1));
	}

	@Test
	void incrementsEndAtHalfOfTheWholeBase() throws IOException {
		rewrite(PAGES / 3);
		Item first = increment(this.whole);
		rewrite(PAGES / 3);
		assertThat(tryIncrement(first)).isNull();
	}

	@Test
	void incrementsEndWhenTheirLogsOutgrowTheWholeBase() throws IOException {
		for (int i = 0; i < 11; i++) {
			rewrite(PAGES / 10);
		}
		assertThat(tryIncrement(this.whole)).isNull();
	}

	@Test
	void largeWholeBaseGetsSevenIncrements() {
		Item large = new Item(Item.Kind.BASE, 0, 1, 1, 1, 0, 0, 4 << 20);
		assertThat(IncrementWriter.canFollow(Collections.nCopies(7, large))).isTrue();
		assertThat(IncrementWriter.canFollow(Collections.nCopies(8, large))).isFalse();
		assertThat(IncrementWriter.canFollow(List.of(this.whole))).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void badLogNeedsAWholeBase(boolean isMissing) throws IOException {
		Item log = this.model.history.list(Item.Kind.LOG, this.model.commit("app", PAGES, 2)).get(0);
		this.model.commit("app", PAGES, 3);
		this.model.store.objects.compute(log.name(this.model.history.id()),
				(name, content) -> isMissing ? null : new byte[1]);
		assertThat(tryIncrement(this.whole)).isNull();
		assertThat(this.model.spool.file("")).isEmptyDirectory();
	}

	@Test
	void baseWithADraftGetsAnIncrementOnlyIfThatWasGivenUp() throws IOException {
		this.model.part("app", PAGES, true, false, 2);
		Item finished = this.model.base();
		this.model.part("app", PAGES, false, true, 1);
		assertThat(tryIncrement(finished)).isNull();
		this.model.part("app", PAGES, true, false, 2);
		Item abandoned = this.model.base();
		this.model.part("app", 0, false, false);
		increment(abandoned);
		this.model.assertRestores(Moment.LATEST, this.model.last());
	}

	@Test
	void pruningKeepsWhatAnyLaterBaseBuildsOn() throws IOException {
		this.model.commit("app", PAGES, 2);
		Item second = this.model.base();
		this.model.commit("app", PAGES, 3);
		Item onSecond = increment(second);
		assertThat(this.model.history.catalog().foundation(onSecond)).isEqualTo(second);
		this.model.commit("app", PAGES, 4);
		increment(this.whole);
		assertThat(this.model.history.catalog().foundation(onSecond)).isEqualTo(this.whole);
	}

	private void rewrite(int pages) throws IOException {
		this.model.commit("app", PAGES, IntStream.rangeClosed(2, pages).toArray());
	}

	private List<String> verify() throws IOException {
		return this.model.archive.verify(this.model.history.id(), Archive.Progress.NONE);
	}

	private Item increment(Item earlier) throws IOException {
		return Objects.requireNonNull(tryIncrement(earlier));
	}

	private @Nullable Item tryIncrement(Item earlier) throws IOException {
		int last = this.model.last();
		boolean isWritten = new IncrementWriter(this.model.history, this.model.spool)
			.write(this.model.history.catalog().lineage(earlier), last, PAGES * 4096L, this.file);
		return isWritten ? this.model.history
			.put(Item.of(Item.Kind.BASE, earlier.last() + 1, last, Micros.of(time(last))), CheckedFile.of(this.file))
				: null;
	}

}
