package io.github.dqlite4j.node.internal.archive;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.node.internal.archive.TestArchive.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for restores to a time after a clock has jumped. A table is created at the second
 * 100, and gets a row at each of some other seconds.
 */
@Tag("slow")
class CommitTimesTests {

	private static final String COUNT = "SELECT count(*) FROM t";

	private final TestArchive test;

	CommitTimesTests(@TempDir Path directory) {
		this.test = new TestArchive(directory);
	}

	@ParameterizedTest
	@CsvSource({ "110 130 10, 120, 1", "110 130 10 140, 120, 1", "110 10 130 150, 140, 3", "110 900 130, 120, 1",
			"110 120.2 119.9 130, 120, 1", "110 109.9 130, 120, 2" })
	void stopsAtTheFirstLaterCommit(String seconds, long asked, String rows) throws Exception {
		commitAt(seconds, true);
		assertThat(this.test.rows(Moment.at(Instant.ofEpochSecond(asked)), COUNT)).containsExactly(rows);
	}

	@Test
	void findsAJumpWithinOneObject() throws Exception {
		commitAt("110 130 10 140", false);
		assertThat(this.test.rows(Moment.at(Instant.ofEpochSecond(120)), COUNT)).containsExactly("1");
	}

	@ParameterizedTest
	@CsvSource({ "110 10, 1, 2", "110 10 20 130, 1, 3", "110 900 115 130, 1, 3", "110 130 115 10, 1, 3" })
	void refusesInDoubtAndNamesEntriesThatANodeTakes(String seconds, long without, long with) throws Exception {
		commitAt(seconds, true);
		String history = this.test.history().id();
		assertThatExceptionOfType(AmbiguousRestoreException.class)
			.isThrownBy(() -> this.test.replay(Moment.at(Instant.ofEpochSecond(120))))
			.satisfies(
					(ex) -> assertThat(Pattern.compile("(\\d+) to (leave|include)").matcher(ex.getMessage()).results())
						.map((entry) -> rowsAt(entry.group(1), history))
						.containsExactly(without, with));
	}

	@Test
	void baseWithAnOldDateDoesNotBridgeAGap() throws Exception {
		Fixtures.unpack("archive-1", "archive", this.test.root);
		HistoryStore history = this.test.history();
		Item base = history.catalog().bases().get(1);
		history.put(Item.of(Item.Kind.BASE, 0, base.last(), 1), CheckedFile.of(this.test.file(base)));
		history.delete(base);
		Instant inGap = history.catalog().spans().get(0).to().plusMillis(1);
		assertThatIOException().isThrownBy(() -> this.test.replay(Moment.at(inGap))).withMessageContaining("has a gap");
	}

	private long rowsAt(String entry, String history) throws Exception {
		try (DqliteNode node = this.test.node(entry)
			.setting(NodeKey.RESTORE, "entry:" + entry + "@" + history)
			.start()) {
			return Sql.number(url(node, "app"), COUNT);
		}
	}

	private void commitAt(String seconds, boolean inOwnObjects) throws Exception {
		NavigableMap<Long, Long> clock = new TreeMap<>(Map.of(0L, 100_000_000L));
		try (DqliteNode node = this.test.node("a").archiveStore(inOwnObjects ? this.test.store : null).start()) {
			Sql.execute(url(node, "app"), "CREATE TABLE t (a)");
			for (String second : seconds.split(" ")) {
				Instant begun = Instant.now();
				clock.put(Micros.of(begun), Math.round(Double.parseDouble(second) * 1e6));
				Sql.execute(url(node, "app"), "INSERT INTO t VALUES (1)");
				if (inOwnObjects) {
					this.test.awaitCommitAfter(begun);
				}
			}
		}
		this.test.node("a").start().close();
		this.test.rewrite(this.test.history(), (time) -> clock.floorEntry(time).getValue());
	}

}
