package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for nodes whose files are deleted, moved or damaged while they run.
 */
@Tag("slow")
class VanishedFileTests {

	private static final int PAYMENTS = 50;

	private final List<DqliteNode> nodes = new ArrayList<>();

	@TempDir
	private Path directory;

	@AfterEach
	void stopNodes() {
		this.nodes.forEach(DqliteNode::close);
	}

	@Test
	void singleNodeStoresItsDataAgainBeforeItAcknowledgesAWrite() throws Exception {
		DqliteNode node = startWithData("a");
		String cluster = Files.readString(data("a").resolve("dqlite-node.cluster"));
		delete(data("a"));
		Ledger.pay(node.address(), 1);
		assertThat(paymentsInACopyOf(data("a"))).isEqualTo(PAYMENTS + 1);
		assertThat(data("a").resolve("dqlite-node.cluster")).hasContent(cluster);
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> builder("a").start())
			.withMessageContaining("is in use");
	}

	@Test
	void idleNodeNoticesItToo() throws Exception {
		DqliteNode node = startWithData("a");
		delete(data("a"));
		Awaiting.until("the node has its files again", () -> StoppedNode.read(data("a")).isWhole() && node.isRunning());
		node.close();
		assertThat(Ledger.payments(start(builder("a")).address())).isEqualTo(PAYMENTS);
	}

	@ParameterizedTest
	@ValueSource(strings = { "open-.*", "dqlite-node.progress", "[^.]*" })
	void singleNodeReplacesDeletedFiles(String pattern) throws Exception {
		DqliteNode node = startWithData("a");
		delete(data("a"), pattern);
		Ledger.pay(node.address(), 1);
		node.close();
		assertThat(Ledger.payments(start(builder("a")).address())).isEqualTo(PAYMENTS + 1);
	}

	/**
	 * The engine has none of these files open.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "snapshot.*|\\d+-\\d+", "snapshot.*", "snapshot.*meta" })
	void runningNodeReplacesDeletedSnapshotsAndClosedSegments(String pattern) throws Exception {
		DqliteNode node = startWithData("a");
		delete(data("a"), pattern);
		Awaiting.until("the node has its files again", () -> StoppedNode.read(data("a")).isWhole() && node.isRunning());
		Ledger.pay(node.address(), 1);
		assertThat(paymentsInACopyOf(data("a"))).isEqualTo(PAYMENTS + 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "\\d+-\\d+", "open-.*", "metadata.", ".*" })
	void nodeThatIsClosedAtOnceReplacesDeletedFiles(String pattern) throws Exception {
		startWithData("a").close();
		// without another snapshot, the new rows are in a closed and in an open segment
		DqliteNode.Builder builder = builder("a").snapshots(1024, 1024);
		try (DqliteNode node = start(builder)) {
			Ledger.pay(node.address(), 1);
		}
		try (DqliteNode node = start(builder)) {
			Ledger.pay(node.address(), 1);
			delete(data("a"), pattern);
		}
		assertThat(Ledger.payments(start(builder).address())).isEqualTo(PAYMENTS + 2);
	}

	@Test
	void nodeThatIsClosedWhileItWaitsWritesItsDataFirst() throws Exception {
		DqliteNode node = startWithData("a");
		Files.move(data("a"), data("moved"));
		Awaiting.until("the node waits", () -> String.valueOf(node.problem()).contains("moved or unmounted"));
		delete(data("moved"));
		node.close();
		assertThat(Ledger.payments(start(builder("a")).address())).isEqualTo(PAYMENTS);
	}

	/**
	 * The same happens to a volume that is unmounted. New files in its place would be
	 * hidden when it returns.
	 */
	@Test
	void nodeWaitsForADirectoryThatStillExistsElsewhere() throws Exception {
		DqliteNode node = startWithData("a");
		Files.move(data("a"), data("moved"));
		Files.createDirectory(data("a"));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql
			.execute("jdbc:dqlite://" + node.address() + "/other?leaderTimeout=200ms", "CREATE TABLE t (v)"));
		Awaiting.until("the node says so", () -> String.valueOf(node.problem()).contains("moved or unmounted"));
		assertThat(data("a")).isEmptyDirectory();
		Files.delete(data("a"));
		Files.move(data("moved"), data("a"));
		Ledger.pay(node.address(), 1);
		assertThat(paymentsInACopyOf(data("a"))).isEqualTo(PAYMENTS + 1);
	}

	@Test
	void olderCopyInPlaceOfTheDirectoryCostsNoRow() throws Exception {
		startWithData("a").close();
		DirectoryImage.of(data("a")).writeTo(data("copy"));
		DqliteNode node = start(builder("a"));
		Ledger.pay(node.address(), 5);
		Files.move(data("a"), data("moved"));
		Files.move(data("copy"), data("a"));
		Ledger.pay(node.address(), 1);
		assertThat(paymentsInACopyOf(data("a"))).isEqualTo(PAYMENTS + 6);
	}

	@Test
	void directoryOfAnotherNodeIsLeftAlone() throws Exception {
		startWithData("other").close();
		DirectoryImage other = DirectoryImage.of(data("other"));
		DqliteNode node = startWithData("a");
		Files.move(data("a"), data("moved"));
		Files.move(data("other"), data("a"));
		Awaiting.until("the node says so", () -> String.valueOf(node.problem()).contains("another node"));
		assertThat(DirectoryImage.of(data("a")).files()).isEqualTo(other.files());
	}

	@Test
	void clusterOutlivesTheDeletionOfAllItsDirectories() throws Exception {
		List<String> addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		List<String> names = List.of("a", "b", "c");
		for (int i = 0; i < 3; i++) {
			start(builder(names.get(i)).address(addresses.get(i)).join(addresses.subList(0, i)));
		}
		String all = this.nodes.stream().map(DqliteNode::address).collect(Collectors.joining(","));
		List<Long> ids = this.nodes.stream().map(DqliteNode::id).toList();
		Ledger.create(all);
		Ledger.pay(all, PAYMENTS);
		for (String name : names) {
			delete(data(name));
		}
		Ledger.pay(all, 1);
		for (DqliteNode node : this.nodes) {
			Awaiting.until("the node is back",
					() -> StoppedNode.read(node.dataDirectory()).isWhole() && node.isRunning());
		}
		stopNodes();
		this.nodes.clear();
		names.forEach((name) -> start(builder(name)));
		assertThat(Ledger.payments(all)).isEqualTo(PAYMENTS + 1);
		assertThat(this.nodes).extracting(DqliteNode::id).isEqualTo(ids);
	}

	@ParameterizedTest
	@ValueSource(strings = { "flipped", "flipped members", "deleted", "all deleted" })
	void leaderReplacesADamagedSnapshotForANewMember(String damage) throws Exception {
		DqliteNode leader = startWithData("a");
		DqliteNode second = start(builder("b").join(List.of(leader.address())));
		DirectoryImage image = DirectoryImage.of(data("a"));
		String snapshot = image.newest(DirectoryImage.SNAPSHOT);
		String file = damage.endsWith("members") ? snapshot + ".meta" : snapshot;
		if (damage.startsWith("flipped")) {
			Files.write(data("a").resolve(file), image.flip(file).bytes(file));
		}
		else {
			delete(data("a"), damage.startsWith("all") ? "snapshot.*" : snapshot + ".*");
		}
		DqliteNode third = start(builder("c").join(List.of(leader.address())));
		Awaiting.until("the new members have a snapshot",
				() -> !DirectoryImage.of(data("b")).names(DirectoryImage.SNAPSHOT).isEmpty()
						&& !DirectoryImage.of(data("c")).names(DirectoryImage.SNAPSHOT).isEmpty());
		leader.close();
		assertThat(Ledger.payments(second.address() + "," + third.address())).isEqualTo(PAYMENTS);
	}

	private static void delete(Path data, String pattern) throws IOException {
		List<String> names = DirectoryImage.of(data).names(pattern);
		assertThat(names).isNotEmpty();
		for (String name : names) {
			Files.deleteIfExists(data.resolve(name));
		}
	}

	/**
	 * The node may still be writing a snapshot.
	 */
	private static void delete(Path data) {
		Awaiting.until(data + " is deleted", () -> {
			TemporaryDirectory.remove(data);
			return true;
		});
	}

	/**
	 * Return what a start would find if the process were killed now.
	 */
	private long paymentsInACopyOf(Path data) throws IOException, SQLException {
		Path copy = DirectoryImage.of(data).writeTo(data("killed"));
		try (DqliteNode node = DqliteNode.builder(copy).address(FreePort.address()).diskReserve(0).start()) {
			return Ledger.payments(node.address());
		}
	}

	private DqliteNode startWithData(String name) throws SQLException {
		DqliteNode node = start(builder(name));
		Ledger.create(node.address());
		Ledger.pay(node.address(), PAYMENTS);
		Awaiting.until("the last snapshot is written", () -> {
			RaftState state = StoppedNode.read(node.dataDirectory()).state();
			return state.last().index() - state.snapshot().index() < 16
					&& DirectoryImage.of(node.dataDirectory()).names(DirectoryImage.SNAPSHOT).size() <= 2;
		});
		return node;
	}

	private DqliteNode.Builder builder(String name) {
		return DqliteNode.builder(data(name)).snapshots(16, 16).diskReserve(0);
	}

	private DqliteNode start(DqliteNode.Builder builder) {
		try {
			this.nodes.add(builder.start());
			return this.nodes.get(this.nodes.size() - 1);
		}
		catch (NodeStartException ex) {
			throw new AssertionError(ex);
		}
	}

	private Path data(String name) {
		return this.directory.resolve(name);
	}

}
