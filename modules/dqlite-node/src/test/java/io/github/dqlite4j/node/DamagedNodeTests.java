package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static io.github.dqlite4j.node.DirectoryImage.CLOSED;
import static io.github.dqlite4j.node.DirectoryImage.SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for a node without other members, whose files are damaged.
 */
@Tag("slow")
class DamagedNodeTests {

	private static final int IN_LAST_CLOSED = 5;

	private static final int IN_OPEN = 20;

	private static final int PAYMENTS = 110 + IN_LAST_CLOSED + IN_OPEN;

	private static final String NO_RECORD = "There is no record of how far the log went";

	private static DirectoryImage killed;

	private static DirectoryImage stopped;

	/**
	 * The record as it was on the disk before the entries of the open segment.
	 */
	private static byte[] syncedProgress;

	private static String address;

	@TempDir
	private Path directory;

	@BeforeAll
	static void write(@TempDir Path parent) throws Exception {
		Path data = parent.resolve("data");
		try (DqliteNode node = builder(data).snapshots(32, 64).start()) {
			Ledger.create(node.address());
			Ledger.pay(node.address(), PAYMENTS - IN_LAST_CLOSED - IN_OPEN);
		}
		try (DqliteNode node = builder(data).start()) {
			Ledger.pay(node.address(), IN_LAST_CLOSED);
		}
		try (NodeProcess node = NodeProcess.launch(data).awaitReady()) {
			syncedProgress = DirectoryImage.of(data).bytes(RaftDirectory.PROGRESS);
			Ledger.pay(node.address(), IN_OPEN);
			node.kill();
			node.awaitEnd();
		}
		killed = DirectoryImage.of(data);
		builder(data).start().close();
		stopped = DirectoryImage.of(data);
		address = StoppedNode.read(data).address();
	}

	@Test
	void soundDirectoriesGiveNoWarning() throws Exception {
		assertThat(start(stopped, PAYMENTS)).isEmpty();
		assertThat(start(killed, PAYMENTS)).startsWith("INFO").contains("did not stop in order").doesNotContain("WARN");
		assertThat(start(afterPowerFailure(), PAYMENTS)).contains("can't be told").doesNotContain("WARN");
		assertThat(start(released(), PAYMENTS)).contains(NO_RECORD).doesNotContain("WARN");
	}

	@Test
	void refusesABadBatchBeforeSoundOnes() throws Exception {
		String open = killed.openSegment();
		int position = killed.batchFromEnd(open, 10) + 100;
		for (DirectoryImage image : List.of(killed.copy(), afterPowerFailure(), released())) {
			assertRefused(image.flip(open, position, 3), open + " is damaged after entry");
		}
		assertThat(recover()).isEqualTo(PAYMENTS - 10);
	}

	@Test
	void refusesABadLastBatchThatWasAcknowledged() throws Exception {
		String open = killed.openSegment();
		assertRefused(killed.copy().flip(open, killed.batchFromEnd(open, 1) + 100, 0), open);
	}

	@Test
	void cutsOffAnUnfinishedWrite() throws Exception {
		String open = killed.openSegment();
		int middle = killed.batchFromEnd(open, 1) + 1000;
		for (DirectoryImage image : List.of(afterPowerFailure().zero(open, middle, Integer.MAX_VALUE),
				afterPowerFailure().cut(open, middle))) {
			assertThat(start(image, PAYMENTS - 1)).containsPattern("WARN .*" + open + ".*unfinished write");
		}
	}

	/**
	 * Commits to several databases share a write, of which a power failure keeps any
	 * sectors.
	 */
	@Test
	void cutsOffAWriteThatHasLostItsBeginning() throws Exception {
		DirectoryImage image;
		byte[] progress;
		try (DqliteNode node = builder(lay(stopped)).snapshots(100_000, 100_000).start()) {
			progress = DirectoryImage.of(this.directory).bytes(RaftDirectory.PROGRESS);
			Awaiting.until("a write has two batches", () -> {
				writeToSeveralDatabases(node);
				return sharedWrite(DirectoryImage.of(this.directory)) > 0;
			});
			image = DirectoryImage.of(this.directory).put(RaftDirectory.PROGRESS, progress);
		}
		String open = image.openSegment();
		List<Integer> batches = image.batches(open);
		int second = sharedWrite(image);
		int first = batches.get(second - 1);
		image.zero(open, batches.get(second + 1), Integer.MAX_VALUE).zero(open, first, (first & -512) + 1024);
		assertThat(start(image, PAYMENTS)).containsPattern("WARN .*" + open + ".*unfinished write");
	}

	private static void writeToSeveralDatabases(DqliteNode node) {
		Executor threads = (task) -> new Thread(task).start();
		IntStream.range(0, 6).mapToObj((i) -> CompletableFuture.runAsync(() -> {
			assertThatNoException().isThrownBy(() -> Sql.execute("jdbc:dqlite://" + node.address() + "/other" + i,
					"CREATE TABLE IF NOT EXISTS t (x)", "INSERT INTO t VALUES (1)", "INSERT INTO t VALUES (2)"));
		}, threads)).toList().forEach(CompletableFuture::join);
	}

	/**
	 * Return the number of the first batch that is marked as continuing a write, or 0.
	 */
	private static int sharedWrite(DirectoryImage image) {
		byte[] bytes = image.bytes(image.openSegment());
		List<Integer> batches = image.batches(image.openSegment());
		return IntStream.range(1, batches.size() - 1)
			.filter((i) -> bytes[batches.get(i) + 25] != 0)
			.findFirst()
			.orElse(0);
	}

	/**
	 * To remove entries, the engine writes a shorter segment and then deletes the old
	 * one.
	 */
	@Test
	void acceptsAnUnfinishedRemovalOfEntries() throws Exception {
		String closed = stopped.newest(CLOSED);
		String shorter = closed.substring(0, 17) + "%016d".formatted(DirectoryImage.lastIndex(closed) - 2);
		byte[] kept = Arrays.copyOf(stopped.bytes(closed), stopped.batchFromEnd(closed, 2));
		assertThat(start(stopped.copy().put(shorter, kept), PAYMENTS)).contains(shorter).doesNotContain("WARN");
	}

	/**
	 * The engine fails on this by itself.
	 */
	@Test
	void acceptsAnOpenSegmentThatIsNearlyFull() throws Exception {
		String open = killed.openSegment();
		assertThat(start(killed.copy().cut(open, killed.batchFromEnd(open, 0) + 8), PAYMENTS)).doesNotContain("WARN");
	}

	@Test
	void refusesAGapBeforeTheOpenSegment() throws Exception {
		String closed = killed.newest(CLOSED);
		assertRefused(afterPowerFailure().delete(closed), closed);
		assertRefused(killed.copy().delete(closed), closed);
		assertThat(recover()).isEqualTo(PAYMENTS - IN_OPEN - IN_LAST_CLOSED);
	}

	@Test
	void refusesALostEnd() throws Exception {
		String open = killed.openSegment();
		assertRefused(stopped.copy().delete(stopped.newest(CLOSED)), stopped.newest(CLOSED));
		assertRefused(killed.copy().delete(open), open);
		assertRefused(killed.copy().cut(open, 0), open);
		assertRefused(killed.copy().cut(open, killed.batchFromEnd(open, 1)), open);
		assertRefused(stopped.copy().delete(CLOSED + "|snapshot.*|metadata.|.*progress"), "The log is missing");
	}

	@Test
	void recoversTheReadablePartOfAClosedSegment() throws Exception {
		String closed = stopped.newest(CLOSED);
		DirectoryImage image = stopped.copy().flip(closed, stopped.batchFromEnd(closed, 3) + 100, 0);
		assertRefused(image, closed);
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(this.directory))) {
			assertThat(recovery.mayLoseData()).isTrue();
			assertThat(recovery.lastWritten() - recovery.survivor().last().index()).isEqualTo(3);
		}
		assertThat(recover()).isEqualTo(PAYMENTS - 3);
		DirectoryImage after = DirectoryImage.of(this.directory);
		assertThat(after.bytes(after.names("set-aside/.*/" + closed).get(0))).isEqualTo(image.bytes(closed));
	}

	@Test
	void setsAsideASegmentThatTheSnapshotHasReplaced() throws Exception {
		String old = stopped.names(CLOSED).get(0);
		assertThat(DirectoryImage.lastIndex(old)).isLessThan(DirectoryImage.lastIndex(stopped.newest(SNAPSHOT)));
		assertRepaired(stopped.copy().flip(old), old);
		assertThat(DirectoryImage.of(this.directory).names("set-aside/.*/" + old)).hasSize(1);
	}

	@Test
	void fallsBackToTheOlderSnapshot() throws Exception {
		String snapshot = stopped.newest(SNAPSHOT);
		stopped.copy().flip(snapshot).writeTo(this.directory);
		assertThatIOException().isThrownBy(() -> ClusterRecovery.of(List.of(this.directory)))
			.withMessageContainingAll("nothing to recover", snapshot);
		assertRepaired(stopped.copy().flip(snapshot), snapshot);
		assertRepaired(stopped.copy().flip(snapshot, stopped.used(snapshot) - 1, 0), snapshot);
		assertRepaired(stopped.copy().cut(snapshot, stopped.used(snapshot) / 2), snapshot);
		assertRepaired(stopped.copy().cut(snapshot + ".meta", 0), snapshot + ".meta");
	}

	@Test
	void cannotRecoverWithoutTheBeginning() throws Exception {
		DirectoryImage image = stopped.copy();
		stopped.names(SNAPSHOT).forEach(image::flip);
		assertRefused(image, stopped.newest(SNAPSHOT));
		assertThatIOException().isThrownBy(() -> ClusterRecovery.of(List.of(this.directory)))
			.withMessageContaining("Restore a backup");
	}

	/**
	 * A directory can be opened like a file, and each read of it fails.
	 */
	@Test
	void errorOfAReadIsNoDamage() throws Exception {
		String snapshot = killed.newest(SNAPSHOT);
		for (String name : List.of(RaftDirectory.PAGES, snapshot, snapshot + ".meta", killed.newest(CLOSED),
				killed.openSegment(), "metadata1", RaftDirectory.PROGRESS)) {
			DirectoryImage image = killed.copy().delete(name).put(name + "/" + "x".repeat(40), new byte[0]);
			lay(image);
			assertThatIOException().as(name).isThrownBy(() -> StoppedNode.read(this.directory));
			assertRefused(image, "can't be read");
		}
	}

	@Test
	void startsWithADamagedPageThatNoOtherFileHas() throws Exception {
		DirectoryImage image = withDamagedPayment(1);
		StoppedNode status = StoppedNode.read(lay(image));
		assertThat(status.isWhole()).isTrue();
		assertThat(status.hasDamagedPages()).isTrue();
		assertThat(status.problems()).singleElement().asString().contains("database ledger has a damaged page");
		try (DirectoryLog log = new DirectoryLog(this.directory); DqliteNode node = builder(this.directory).start()) {
			assertThat(log.text()).contains(status.problems()).doesNotContain("have all data");
			assertThat(Sql.rows("jdbc:dqlite://" + node.address() + "/ledger", "SELECT total FROM account"))
				.containsExactly(Integer.toString(PAYMENTS));
		}
		assertThat(this.directory.resolve("set-aside")).doesNotExist();
	}

	@Test
	void prefersTheOlderSnapshotToADamagedPage() throws Exception {
		// this payment is between the two snapshots
		DirectoryImage image = withDamagedPayment(85);
		assertThat(StoppedNode.read(lay(image)).hasDamagedPages()).isFalse();
		assertRepaired(image, stopped.newest(SNAPSHOT));
	}

	@Test
	void rebuildsItsIdentity() throws Exception {
		byte[] otherId = new String(stopped.bytes(IdentityFile.NAME), StandardCharsets.UTF_8).replace("id=1", "id=3")
			.getBytes(StandardCharsets.UTF_8);
		assertRepaired(stopped.copy().put(IdentityFile.NAME, otherId), IdentityFile.NAME);
		assertRepaired(stopped.copy().cut(IdentityFile.NAME, 0), IdentityFile.NAME);
		assertRepaired(released().delete(IdentityFile.NAME), IdentityFile.NAME);
	}

	@Test
	void rebuildsTermAndVote() throws Exception {
		DirectoryImage image = stopped.copy();
		stopped.names("metadata.").forEach((name) -> image.cut(name, 0));
		assertRepaired(image, "metadata1 and metadata2");
		assertRepaired(stopped.copy().delete("metadata."), "metadata1 and metadata2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "metadata1", "open-3", "snapshot-1-1024-99.meta", IdentityFile.NAME })
	void refusesFilesThatTellNoIdentity(String name) throws Exception {
		assertRefused(stopped.copy().delete(".*").put(name, new byte[] { 1, 2, 3 }), IdentityFile.NAME);
	}

	@Test
	void refusesTheFilesOfAnotherLibrary() throws Exception {
		assertRefused(released().delete("dqlite-.*").put("info.yaml", new byte[] { 'I' }), "another dqlite library");
	}

	@Test
	void randomDamageGivesAllDataOrARefusal() throws Exception {
		damageRandomly(1, 24);
	}

	@Test
	void manyKindsOfDamageGiveAllDataOrARefusal() throws Exception {
		assertThat(damageRandomly(Long.getLong("damage.seed", 1000), Integer.getInteger("damage.cases", 200)))
			.containsKeys("all data", "refused");
	}

	private Map<String, Integer> damageRandomly(long firstSeed, int count) throws Exception {
		Map<String, Integer> outcomes = new TreeMap<>();
		for (long seed = firstSeed; seed < firstSeed + count; seed++) {
			Random random = new Random(seed * 0x9e3779b97f4a7c15L);
			DirectoryImage image = (random.nextBoolean() ? killed : stopped).copy();
			List<String> done = new ArrayList<>();
			do {
				done.add(damage(image, random));
			}
			while (done.size() < 3 && random.nextInt(3) == 0);
			try {
				outcomes.merge(outcome(image, seed % 5 == 0), 1, Integer::sum);
			}
			catch (Exception | AssertionError ex) {
				throw new AssertionError("Seed " + seed + ": " + done, ex);
			}
		}
		LoggerFactory.getLogger(getClass()).warn("Outcomes of {} damaged directories: {}", count, outcomes);
		return outcomes;
	}

	private static String damage(DirectoryImage image, Random random) {
		List<String> names = image.names(".*");
		String name = names.get(random.nextInt(names.size()));
		// half of the damage is near the beginning, where the headers are
		int position = random.nextInt(Math.min(image.used(name), random.nextBoolean() ? 64 : Integer.MAX_VALUE) + 1);
		int kind = random.nextInt(7);
		switch (kind) {
			case 0 -> image.delete(name);
			case 1 -> image.cut(name, 0);
			case 2 -> image.cut(name, position);
			case 3 -> image.zero(name, position & -512, (position & -512) + 512);
			case 4 -> image.zero(name, position, Integer.MAX_VALUE);
			default -> image.flip(name, position, random.nextInt(8));
		}
		return List.of("deleted", "emptied", "cut", "sector zeroed", "end zeroed", "flipped", "flipped").get(kind) + " "
				+ name + " at " + position;
	}

	private String outcome(DirectoryImage image, boolean recovers) throws Exception {
		StoppedNode status = StoppedNode.read(lay(image));
		// a start would connect to any other address
		assertThat(status.address()).isEqualTo(address);
		assertThat(new MembersFile(this.directory).read()).allMatch((member) -> member.address().equals(address));
		if (status.isWhole() && status.hasDamagedPages()) {
			builder(this.directory).start().close();
			return "started with a damaged page";
		}
		if (!status.isWhole()) {
			assertRefused(image, status.problems().get(0));
			if (recovers && status.last().index() > 0) {
				assertThat(recover()).isLessThanOrEqualTo(PAYMENTS);
			}
			return "refused";
		}
		try (DirectoryLog log = new DirectoryLog(this.directory); DqliteNode node = builder(this.directory).start()) {
			status.problems().forEach((problem) -> assertThat(log.text()).contains(problem));
			if (Ledger.payments(node.address()) == PAYMENTS) {
				return "all data";
			}
			assertThat(log.text()).contains(NO_RECORD);
			assertThat(image.files().get(RaftDirectory.PROGRESS)).isNotIn(killed.files().get(RaftDirectory.PROGRESS),
					stopped.files().get(RaftDirectory.PROGRESS));
			return "lost the end together with its record, and logged that";
		}
	}

	/**
	 * Damage each copy of a payment. Its row has its key, a header, and its text.
	 */
	private static DirectoryImage withDamagedPayment(int id) {
		String pages = new String(stopped.bytes(RaftDirectory.PAGES), StandardCharsets.ISO_8859_1);
		Matcher row = Pattern.compile("\\x%02x\\x04\\x00..%c{300}".formatted(id, 'A' + id % 26), Pattern.DOTALL)
			.matcher(pages);
		DirectoryImage image = stopped.copy();
		row.results().forEach((found) -> image.flip(RaftDirectory.PAGES, found.end() - 1, 0));
		return image;
	}

	private static DirectoryImage afterPowerFailure() {
		return killed.copy().put(RaftDirectory.PROGRESS, syncedProgress);
	}

	private static DirectoryImage released() {
		return killed.copy().delete(RaftDirectory.PROGRESS);
	}

	private static DqliteNode.Builder builder(Path directory) {
		return DqliteNode.builder(directory).diskReserve(0);
	}

	private Path lay(DirectoryImage image) throws IOException {
		TemporaryDirectory.remove(this.directory);
		return image.writeTo(this.directory);
	}

	private String start(DirectoryImage image, long payments) throws Exception {
		assertThat(StoppedNode.read(lay(image)).isWhole()).isTrue();
		try (DirectoryLog log = new DirectoryLog(this.directory); DqliteNode node = builder(this.directory).start()) {
			assertThat(Ledger.payments(node.address())).isEqualTo(payments);
			return log.text();
		}
	}

	private void assertRepaired(DirectoryImage image, String named) throws Exception {
		assertThat(StoppedNode.read(lay(image)).problems()).singleElement().asString().contains(named);
		assertThat(start(image, PAYMENTS)).containsPattern("WARN .*" + named);
		assertThat(StoppedNode.read(this.directory).problems()).isEmpty();
	}

	private void assertRefused(DirectoryImage image, String named) throws Exception {
		lay(image);
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> builder(this.directory).start().close())
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(Reason.DATA_DIRECTORY_NOT_USABLE);
				assertThat(ex.problem()).contains(this.directory.toString(), named);
				assertThat(ex.remedy()).contains("Nothing was changed");
			});
		assertThat(DirectoryImage.of(this.directory).files()).isEqualTo(image.files());
	}

	private long recover() throws Exception {
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(this.directory))) {
			recovery.run(null);
		}
		assertThat(StoppedNode.read(this.directory).problems()).isEmpty();
		try (DqliteNode node = builder(this.directory).start()) {
			return Ledger.payments(node.address());
		}
	}

}
