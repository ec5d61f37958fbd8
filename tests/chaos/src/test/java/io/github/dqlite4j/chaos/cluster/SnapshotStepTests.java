package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import io.github.dqlite4j.testing.FailingDisk.Effect;
import io.github.dqlite4j.testing.FailingDisk.Errno;
import io.github.dqlite4j.testing.FailingDisk.Fault;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.PreloadedLibrary;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets the power or the disk fail in the steps of a conversion, of snapshots and of a
 * transfer. A step ends with a sync. The tests take every seventh, and all with
 * {@code -Ddqlite.test.all-disk-errors=true}.
 */
@Tag("slow")
class SnapshotStepTests {

	private static final long SEED = Long.getLong("dqlite.test.seed", 1);

	private static final int STRIDE = Boolean.getBoolean("dqlite.test.all-disk-errors") ? 1 : 7;

	private static final int MEGABYTES = 12;

	private static final List<String> SETTINGS = List.of("--memory", "32MB", "--log-size", "1MB", "--disk-reserve", "0",
			"--voters", "1");

	private final Random random = new Random(SEED);

	private final String address = FreePort.address();

	private final Path directory;

	private final Path data;

	/** That of the first megabyte of rows, as far as it is acknowledged. */
	private int version;

	SnapshotStepTests(@TempDir Path directory) throws IOException {
		this.directory = directory.toRealPath();
		this.data = this.directory.resolve("disk/data");
	}

	@Test
	void powerFailsInAConversionAndInTheSnapshotsAfterIt() throws Exception {
		WriteCache cache = new WriteCache(PreloadedLibrary.compile("write-cache", this.directory), this.data);
		fill(this.data).close();
		int step = 1 + this.random.nextInt(STRIDE);
		for (boolean hasStruck = true; hasStruck; step += STRIDE) {
			Seed.replacePagedSnapshots(this.data);
			cache.failAtSync(step);
			try (NodeProcess node = launch(cache.wrapper(), this.data, "--address", this.address)) {
				int last = this.version + 4;
				Awaiting.until("the node has ended or has all rows", () -> !node.isAlive() || write() >= last);
				hasStruck = !node.isAlive();
				node.kill();
			}
			assertSound("step " + step + ": " + cache.lose(this.random));
			assertRows();
		}
		LoggerFactory.getLogger(getClass()).info("A conversion and its snapshots have under {} steps", step);
		assertThat(step).isGreaterThan(15);
	}

	@Test
	void powerFailsInATransfer() throws Exception {
		WriteCache cache = new WriteCache(PreloadedLibrary.compile("write-cache", this.directory), this.data);
		try (NodeProcess leader = fill(this.directory.resolve("leader"));
				NodeProcess follower = join(cache.wrapper(), leader)) {
			int step = 1 + this.random.nextInt(STRIDE);
			for (boolean hasStruck = true; hasStruck; step += STRIDE) {
				leaveBehind(follower);
				cache.failAtSync(step);
				follower.relaunch();
				Awaiting.until("the node has ended or caught up", () -> !follower.isAlive() || isEqual(follower));
				hasStruck = !follower.isAlive();
				follower.kill();
				assertSound("step " + step + ": " + cache.lose(this.random));
				cache.failAtSync(0);
				follower.restart();
				Awaiting.until("the node has caught up", () -> isEqual(follower));
			}
			LoggerFactory.getLogger(getClass()).info("A start and a transfer have under {} steps", step);
			assertThat(step).isGreaterThan(15);
		}
	}

	@Test
	void diskIsFullInAConversion() throws Exception {
		FailingDisk disk = new FailingDisk(this.data.getParent());
		fill(this.data).close();
		for (Fault fault : faultsOfThePageFile()) {
			Seed.replacePagedSnapshots(this.data);
			disk.fail(fault);
			try (NodeProcess node = launch(disk.wrapper(), this.data, "--address", this.address)) {
				node.awaitEnd();
				assertThat(node.log()).contains("room for the data without compression");
			}
			disk.recover();
			assertSound(fault.toString());
			assertRows();
		}
	}

	@Test
	void diskIsFullInATransfer() throws Exception {
		FailingDisk disk = new FailingDisk(this.data.getParent());
		try (NodeProcess leader = fill(this.directory.resolve("leader"));
				NodeProcess follower = join(disk.wrapper(), leader)) {
			for (Fault fault : faultsOfThePageFile()) {
				leaveBehind(follower);
				disk.fail(fault);
				follower.relaunch();
				Awaiting.until("the node has caught up", () -> isEqual(follower));
				assertThat(disk.hasStruck(fault)).isTrue();
				disk.recover();
			}
			follower.kill();
			assertSound("after all faults");
		}
	}

	private static List<Fault> faultsOfThePageFile() {
		return List.of(Fault.of("data/pages", Call.WRITE).with(Errno.ENOSPC, Effect.HALF).only(20, 1),
				Fault.of("data/pages", Call.SYNC).with(Errno.ENOSPC, Effect.NOTHING).only(0, 1));
	}

	private NodeProcess fill(Path place) throws SQLException {
		NodeProcess node = launch(List.of(), place, "--address", this.address).awaitReady();
		try (Connection connection = DriverManager.getConnection(url())) {
			Sheets.create(connection, MEGABYTES);
		}
		return node;
	}

	private NodeProcess join(List<String> wrapper, NodeProcess leader) throws IOException {
		NodeProcess follower = launch(wrapper, this.data, "--address", FreePort.address(), "--join", leader.address())
			.awaitReady();
		Awaiting.until("the node has the data", () -> isEqual(follower));
		return follower;
	}

	/**
	 * Write more than the leader keeps for an absent follower.
	 */
	private void leaveBehind(NodeProcess follower) {
		follower.kill();
		int last = this.version + MEGABYTES;
		Awaiting.until("the rows are written", () -> write() >= last);
	}

	private int write() throws SQLException {
		Sql.execute(url() + "?leaderTimeout=200ms", Sheets.write(0, Sheets.PER_MEGABYTE, 1, this.version + 1));
		return ++this.version;
	}

	private boolean isEqual(NodeProcess follower) throws IOException {
		try (NodeProbe copy = new NodeProbe(new IdentityFile(follower.directory()).read().address(), null);
				NodeProbe leader = new NodeProbe(this.address, null)) {
			return copy.fingerprint("app").equals(leader.fingerprint("app"));
		}
	}

	private void assertSound(String after) throws IOException {
		assertThat(StoppedNode.read(this.data).problems()).as(after).isEmpty();
	}

	private void assertRows() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.data).diskReserve(0).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app")) {
			int found = (int) Sql.number(connection, "SELECT max(version) FROM sheet");
			assertThat(found).isBetween(this.version, this.version + 1);
			assertThat(Sheets.read(connection, "version = " + found + " * (id < " + Sheets.PER_MEGABYTE + ")"))
				.hasSize(MEGABYTES * Sheets.PER_MEGABYTE);
			this.version = found;
		}
	}

	private static NodeProcess launch(List<String> wrapper, Path place, String... arguments) {
		return NodeProcess.launch(Program.NODE.wrappedBy(wrapper), place,
				Stream.concat(SETTINGS.stream(), Stream.of(arguments)).toList());
	}

	private String url() {
		return "jdbc:dqlite://" + this.address + "/app";
	}

}
