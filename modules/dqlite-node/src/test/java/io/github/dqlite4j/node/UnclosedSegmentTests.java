package io.github.dqlite4j.node;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for directories in which the engine of a release has gone on after it could not
 * rename a segment.
 */
@Tag("slow")
class UnclosedSegmentTests {

	private static final int PAYMENTS = 105;

	private static DirectoryImage stopped;

	private static DirectoryImage killed;

	@TempDir
	private Path directory;

	@BeforeAll
	static void write(@TempDir Path data) throws Exception {
		try (DqliteNode node = builder(data).snapshots(20, 1000).start()) {
			Ledger.create(node.address());
			Ledger.pay(node.address(), PAYMENTS);
			killed = DirectoryImage.of(data);
		}
		stopped = DirectoryImage.of(data);
	}

	/**
	 * The release has acknowledged these rows, around a time in which all its writes,
	 * syncs and renames failed. The second directory has had snapshots since.
	 */
	@ParameterizedTest
	@CsvSource({ "disk-errors, 30", "disk-errors-before-snapshots, 130" })
	void opensWhatAReleaseHasLeft(String fixture, int rows) throws Exception {
		Fixtures.unpack(Fixtures.FIFTH_RELEASE, fixture, this.directory);
		assertThat(StoppedNode.read(this.directory).problems())
			.anyMatch((text) -> text.contains("open-1 was not closed"));
		try (DqliteNode node = builder(this.directory).address(FreePort.address()).start()) {
			String url = "jdbc:dqlite://" + node.address() + "/app";
			assertThat(Sql.rows(url, "SELECT count(*), max(id) FROM t")).containsExactly(rows + "|" + rows);
			assertThat(Sql.rows(url, "PRAGMA integrity_check")).containsExactly("ok");
		}
		assertThat(StoppedNode.read(this.directory).problems()).isEmpty();
	}

	@Test
	void findsThePlaceOfEachSingleSegment() throws Exception {
		for (int number = 1; number < closed(stopped).size() - 1; number++) {
			for (DirectoryImage image : List.of(stopped.copy(), killed.copy().delete("snapshot.*"))) {
				assertThat(start(unclose(image, number, number % 2 == 0))).as("open-%s", number).isEqualTo(PAYMENTS);
			}
		}
	}

	/**
	 * If several segments may end with a write that failed, their places can be unknown.
	 */
	@Test
	void neverPutsEntriesInTheWrongPlace() throws Exception {
		int opened = 0;
		int cases = Integer.getInteger("dqlite.test.unclosed-directories", 20);
		for (int seed = 0; seed < cases; seed++) {
			Random random = new Random(seed * 7919L);
			DirectoryImage image = (random.nextBoolean() ? stopped : killed).copy();
			boolean hasSnapshots = random.nextBoolean();
			int deleted = hasSnapshots ? random.nextInt(closed(stopped).size() - 1) : 0;
			image.delete(hasSnapshots ? "" : "snapshot.*");
			for (int number = 0; number < closed(stopped).size() - 1; number++) {
				if (number > 0 && random.nextInt(5) < 2) {
					unclose(image, number, random.nextInt(4) == 0);
				}
				else if (number < deleted) {
					image.delete(closed(stopped).get(number));
				}
			}
			if (StoppedNode.read(lay(image)).isWhole()) {
				assertThat(start(image)).as("seed %s", seed).isEqualTo(PAYMENTS);
				opened++;
			}
			else {
				assertThat(recover()).as("seed %s", seed).isLessThan(PAYMENTS);
			}
		}
		assertThat(opened).isGreaterThan(cases * 2 / 3);
	}

	@Test
	void recoveryUsesItAndKeepsTheFilesThatItDiscards() throws Exception {
		List<String> closed = closed(stopped);
		lay(unclose(stopped.copy(), 1, true).delete("snapshot.*").delete(closed.get(3)));
		long reached = DirectoryImage.lastIndex(closed.get(2));
		long written = DirectoryImage.lastIndex(closed.get(closed.size() - 1));
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(this.directory))) {
			assertThat(recovery.survivor().last().index()).isEqualTo(reached);
			assertThat(recovery.lastWritten()).isEqualTo(written);
		}
		assertThat(recover()).isEqualTo(PAYMENTS - (written - reached));
		assertThat(DirectoryImage.of(this.directory).names("set-aside/.*/" + DirectoryImage.CLOSED))
			.hasSize(closed.size() - 4);
	}

	@Test
	void segmentOfTheSameLengthDoesNotStandInForALostOne() throws Exception {
		List<String> closed = closed(stopped);
		List<String> others = List.of(closed.get(2), closed.get(4));
		for (String lost : others) {
			String other = others.get(1 - others.indexOf(lost));
			DirectoryImage image = stopped.copy().delete("snapshot.*").delete(lost).put("open-1", stopped.bytes(other));
			assertThat(StoppedNode.read(lay(image)).isWhole()).as(lost).isFalse();
		}
	}

	/**
	 * Another engine leaves the record of the progress as it is, and counts its open
	 * segments from 1.
	 */
	@Test
	void openSegmentOfAnotherEngineContinuesTheLog() throws Exception {
		DirectoryImage later;
		try (DqliteNode node = builder(lay(stopped)).start()) {
			Ledger.pay(node.address(), 3);
			later = DirectoryImage.of(this.directory);
		}
		assertThat(start(later.put(RaftDirectory.PROGRESS, stopped.bytes(RaftDirectory.PROGRESS))))
			.isEqualTo(PAYMENTS + 3);
	}

	/**
	 * Give a closed segment the name and the form that it had while it was open.
	 * @param hasFailedWrite whether it ends with an entry that was reported as not
	 * written
	 */
	private static DirectoryImage unclose(DirectoryImage image, int number, boolean hasFailedWrite) {
		String name = closed(stopped).get(number);
		ByteBuffer bytes = ByteBuffer.allocate(stopped.bytes(name).length + 100_000).put(stopped.bytes(name));
		if (hasFailedWrite) {
			String next = closed(stopped).get(number + 1);
			List<Integer> batches = stopped.batches(next);
			bytes.put(stopped.bytes(next), batches.get(0), batches.get(1) - batches.get(0));
		}
		return image.delete(name).put("open-" + number, bytes.array());
	}

	private static List<String> closed(DirectoryImage image) {
		return new ArrayList<>(image.names(DirectoryImage.CLOSED));
	}

	private static DqliteNode.Builder builder(Path directory) {
		return DqliteNode.builder(directory).diskReserve(0);
	}

	private Path lay(DirectoryImage image) throws Exception {
		TemporaryDirectory.remove(this.directory);
		return image.writeTo(this.directory);
	}

	private long start(DirectoryImage image) throws Exception {
		return payments(lay(image));
	}

	private long recover() throws Exception {
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(this.directory))) {
			recovery.run(null);
		}
		return payments(this.directory);
	}

	private static long payments(Path directory) throws Exception {
		try (DqliteNode node = builder(directory).start()) {
			return Ledger.payments(node.address());
		}
	}

}
