package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.node.internal.archive.TestArchive.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the start of a node whose cluster was restored while its volume was missing.
 */
class SuccessorTests {

	private final Path directory;

	private final TestArchive test;

	SuccessorTests(@TempDir Path directory) {
		this.directory = directory;
		this.test = new TestArchive(directory);
	}

	@Test
	void returningVolumeIsRefusedUntilItIsEmptied() throws Exception {
		missOneBoot();
		assertRefused(node("volume"));
		assertRefused(node("volume"));
		Files.move(this.directory.resolve("volume"), this.directory.resolve("away"));
		assertThat(live(node("volume"), "third")).containsExactly("first", "second");
		assertThat(live(node("volume"), "fourth")).containsExactly("first", "second", "third");
	}

	@Test
	@Tag("slow")
	void returningVolumeGoesOnWithAnotherArchive() throws Exception {
		missOneBoot();
		assertRefused(node("volume"));
		ArchiveStore other = ArchiveStore.open("file:" + Files.createDirectory(this.directory.resolve("other")),
				Map.of());
		assertThat(live(node("volume").archiveStore(other), "third")).containsExactly("first");
		assertThat(live(node("new").archiveStore(other), "fourth")).containsExactly("first", "third");
	}

	@Test
	@Tag("slow")
	void returningVolumeGoesOnOnceAllSuccessorsAreRemoved() throws Exception {
		live(node("volume"), "first");
		node("boot without commits").start().close();
		live(node("mount point"), "second");
		List<HistoryName> successors = HistoryName.list(this.test.store).subList(1, 3);
		assertThat(assertRefused(node("volume")).remedy())
			.contains("remove " + successors.get(0).id() + " and " + successors.get(1).id());
		for (HistoryName name : successors) {
			this.test.store.delete(
					"histories/" + Item.digits(name.number()) + "-" + name.id() + "-" + name.begun() + ".archive-1");
			TemporaryDirectory.remove(this.test.root.resolve(name.id()));
		}
		assertThat(live(node("volume"), "third")).containsExactly("first");
		assertThat(live(node("new"), "fourth")).containsExactly("first", "third");
	}

	@ParameterizedTest
	@ValueSource(strings = { "read-only", "beside it", "earlier moment", "no commits" })
	@Tag("slow")
	void copyDoesNotStopProduction(String copy) throws Exception {
		live(node("volume"), "first");
		String earlier = Instant.now().toString();
		live(node("volume"), "second");
		switch (copy) {
			case "read-only" -> live(node("staging").setting(NodeKey.ARCHIVE_READ_ONLY, "true"), "staging");
			case "earlier moment" -> live(node("staging").setting(NodeKey.RESTORE, earlier), "staging");
			case "no commits" -> node("staging").start().close();
			default -> {
				try (DqliteNode production = node("volume").start()) {
					live(node("staging"), "staging");
					assertThat(production.isRunning()).isTrue();
				}
			}
		}
		assertThat(live(node("volume"), "third")).containsExactly("first", "second");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	void storeThatAnswersOnlyAfterTheStartStopsTheNode(boolean hangs) throws Exception {
		missOneBoot();
		CountDownLatch started = new CountDownLatch(1);
		this.test.store.fails = () -> {
			Awaiting.until("the store answers", () -> !hangs || started.getCount() == 0);
			return started.getCount() > 0;
		};
		try (DqliteNode node = node("volume").start()) {
			add(url(node, "app"), "outdated");
			started.countDown();
			Awaiting.until("the node has stopped", () -> !node.isRunning());
			assertThat(node.problem()).contains("is out of date", this.test.archive.historyIds().get(1),
					"only in its data directory");
		}
		// it has left no trace in the archive, so both remedies work
		assertRefused(node("volume"));
		assertThat(live(node("new"), "third")).containsExactly("first", "second");
		assertThat(live(node("volume").setting(NodeKey.ARCHIVE_READ_ONLY, "true"), "fourth")).containsExactly("first",
				"outdated");
	}

	@Test
	@Tag("slow")
	void nodeThatIsUpToDateArchivesWhenItsStoreAnswers() throws Exception {
		live(node("volume"), "first");
		this.test.store.fails = () -> true;
		try (DqliteNode node = node("volume").start()) {
			add(url(node, "app"), "second");
			Awaiting.until("the node warns", () -> node.archiveStatus().problem() != null);
			this.test.store.fails = () -> false;
			Awaiting.until("the archive works", () -> node.archiveStatus().problem() == null);
		}
		assertThat(live(node("new"), "third")).containsExactly("first", "second");
	}

	@Test
	@Tag("slow")
	void eachOfThreeReturningVolumesIsRefused() throws Exception {
		List<String> addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		liveAsThree("volume", addresses, "first");
		liveAsThree("mount point", addresses, "second");
		for (int i = 0; i < 3; i++) {
			assertRefused(member("volume", addresses, i));
			Files.move(this.directory.resolve("volume" + i), this.directory.resolve("away" + i));
		}
		assertThat(liveAsThree("volume", addresses, "third")).containsExactly("first", "second");
	}

	private List<String> liveAsThree(String name, List<String> addresses, String row) throws Exception {
		ExecutorService threads = Executors.newCachedThreadPool();
		List<Future<DqliteNode>> starts = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			DqliteNode.Builder member = member(name, addresses, i);
			starts.add(threads.submit(() -> member.start()));
		}
		threads.shutdown();
		try (DqliteNode a = starts.get(0).get();
				DqliteNode b = starts.get(1).get();
				DqliteNode c = starts.get(2).get()) {
			return add("jdbc:dqlite://" + String.join(",", a.address(), b.address(), c.address()) + "/app", row);
		}
	}

	private DqliteNode.Builder member(String name, List<String> addresses, int number) {
		return node(name + number).address(addresses.get(number)).join(addresses);
	}

	private void missOneBoot() throws Exception {
		live(node("volume"), "first");
		live(node("mount point"), "second");
	}

	private NodeStartException assertRefused(DqliteNode.Builder node) throws IOException {
		return assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> node.start().close())
			.withMessageContainingAll("is out of date", this.test.archive.historyIds().get(1))
			.actual();
	}

	/**
	 * Start a node, return its rows, and add one.
	 */
	private static List<String> live(DqliteNode.Builder builder, String row) throws Exception {
		try (DqliteNode node = builder.start()) {
			return add(url(node, "app"), row);
		}
	}

	private static List<String> add(String url, String row) throws Exception {
		Sql.execute(url, "CREATE TABLE IF NOT EXISTS t (a)");
		List<String> rows = Sql.rows(url, "SELECT a FROM t");
		Sql.execute(url, "INSERT INTO t VALUES ('" + row + "')");
		return rows;
	}

	private DqliteNode.Builder node(String name) {
		boolean isFirstStart = !Files.exists(this.test.root.resolve("histories"));
		return isFirstStart ? this.test.node(name) : this.test.node(name).setting(NodeKey.RESTORE, "latest");
	}

}
