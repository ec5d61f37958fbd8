package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.node.internal.archive.ModelHistory.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests restores across the parts of large transactions, in orders that a running engine
 * seldom produces.
 */
@Tag("slow")
class PartsReplayTests {

	private final ModelHistory model;

	PartsReplayTests(@TempDir Path directory) throws IOException {
		this.model = new ModelHistory(directory);
	}

	@Test
	void eachEntryRestoresFromBasesWithAndWithoutDrafts() throws IOException {
		while (this.model.last() < 150) {
			this.model.addRandomEntry();
			if (this.model.last() % 11 == 0) {
				this.model.base();
			}
		}
		for (int entry = 1; entry <= this.model.last(); entry++) {
			this.model.assertRestores(Moment.entry(entry), entry);
		}
		assertThat(this.model.archive.verify(this.model.history.id(), Archive.Progress.NONE)).isEmpty();
	}

	@Test
	void onlyTheLastPartIsACommitWithATime() throws IOException {
		int before = this.model.commit("app", 3, 2, 3);
		int first = this.model.part("app", 5, true, false, 2, 4);
		this.model.base();
		int second = this.model.part("app", 5, false, false, 5);
		assertThat(this.model.assertRestores(Moment.LATEST, before).reached()).isEqualTo(time(before));
		int last = this.model.part("app", 5, false, true, 1);
		for (int entry : new int[] { first, second }) {
			assertThat(this.model.assertRestores(Moment.at(time(entry)), before).reached()).isEqualTo(time(before));
		}
		assertThat(this.model.assertRestores(Moment.at(time(last)), last).reached()).isEqualTo(time(last));
	}

	@Test
	void abandonedDraftDoesNotAffectLaterCommits() throws IOException {
		this.model.commit("app", 3, 2, 3);
		this.model.part("app", 1, true, false, 1);
		this.model.base();
		int later = this.model.commit("app", 4, 4);
		this.model.part("app", 4, true, false, 2);
		this.model.assertRestores(Moment.LATEST, later);
		this.model.assertRestores(Moment.LATEST, this.model.part("app", 4, false, true, 1));
	}

	@Test
	void partWithoutItsBeginningIsAnError() throws IOException {
		this.model.commit("app", 3, 2, 3);
		int last = this.model.part("app", 3, false, true, 1);
		assertThatIOException().isThrownBy(() -> this.model.assertRestores(Moment.LATEST, last))
			.withMessageContaining("first part is missing");
	}

	@Test
	void newestFormatIsAnnouncedOnceAndAgainAfterItsLoss() throws IOException {
		this.model.commit("app", 1);
		HistoryName name = HistoryName.announce(this.model.history, 1, this.model.spool, HistoryName.PARTS_FORMAT);
		assertThat(formats()).containsExactly("1");
		HistoryName.announceFormat(this.model.history, 2, this.model.spool, HistoryName.PARTS_FORMAT);
		HistoryName.announceFormat(this.model.history, 3, this.model.spool, HistoryName.PARTS_FORMAT);
		assertThat(formats()).containsExactly("1", "3");
		assertThat(HistoryName.list(this.model.store)).containsExactly(name);
		this.model.store.objects.keySet().removeIf((each) -> each.startsWith("histories/"));
		HistoryName.announce(this.model.history, 1, this.model.spool, HistoryName.PARTS_FORMAT);
		assertThat(formats()).containsExactly("3");
	}

	private String[] formats() {
		return this.model.store.objects.keySet()
			.stream()
			.filter((name) -> name.startsWith("histories/"))
			.map((name) -> name.replaceFirst(".*archive-", ""))
			.toArray(String[]::new);
	}

}
