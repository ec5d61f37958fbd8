package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.PreloadedLibrary;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when a leader with a slow disk hands over. The nodes have so little memory that
 * writers wait for a snapshot after 3 MB, and such a long election timeout that a busy
 * machine does not change the leader.
 */
@Tag("slow")
class SlowDiskHandoverTests {

	private static final String REASON = "because its own disk is slow";

	private static final int DELAY_MILLIS = 2_000;

	private final ClusterProcesses cluster = new ClusterProcesses();

	private final Map<NodeProcess, SlowDisk> disks = new HashMap<>();

	private final Random random = new Random(1);

	private int commits;

	@BeforeEach
	void start(@TempDir Path directory) throws Exception {
		Path library = PreloadedLibrary.compile("slow-disk", directory);
		for (int i = 0; i < 3; i++) {
			SlowDisk disk = new SlowDisk(library, directory.resolve("delay" + i));
			NodeProcess node = this.cluster.launch(Program.NODE.wrappedBy(disk.wrapper()),
					directory.resolve("node" + i), "--memory", "32MB", "--latency", "300");
			this.disks.put(node.awaitReady(), disk);
		}
		this.cluster.awaitVoters();
		Sql.execute(url(), "CREATE TABLE item (commits INTEGER, content BYTEA)", "INSERT INTO item VALUES (0, NULL)");
	}

	@AfterEach
	void stop() {
		this.cluster.forEach(NodeProcess::kill);
		this.cluster.close();
	}

	/**
	 * The former leader holds entries back until its snapshot is written. By then the
	 * next leader has deleted the later ones, and sends its own snapshot.
	 */
	@Test
	void slowLeaderHandsOverAndCatchesUpLater() throws Exception {
		NodeProcess slow = this.cluster.leader();
		this.disks.get(slow).delay(DELAY_MILLIS);
		writeUntil("the leader hands over", 50_000, () -> slow.log().contains(REASON) && this.cluster.leader() != slow);
		int severalSnapshotsLater = this.commits + 400;
		writeUntil("the next leader has worked", 50_000, () -> this.commits >= severalSnapshotsLater);
		assertThat(this.cluster.leader()).as(this.cluster.logs()).isNotSameAs(slow);
		long committed = status(this.cluster.leader()).committed();
		this.disks.get(slow).delay(0);
		Awaiting.until("the former leader catches up", () -> !slow.isAlive() || status(slow).applied() >= committed);
		assertThat(slow.isAlive()).as(slow.log()).isTrue();
		assertThat(Sql.number(url(), "SELECT commits FROM item")).isEqualTo(this.commits);
	}

	@Test
	void leaderStaysIfAllDisksAreSlow() throws Exception {
		NodeProcess leader = this.cluster.leader();
		delayAllDisks(DELAY_MILLIS);
		AtomicBoolean isDone = new AtomicBoolean();
		CompletableFuture<Void> writer = CompletableFuture
			.runAsync(() -> writeUntil("the test is done", 900_000, isDone::get), Thread.ofVirtual()::start);
		try {
			// with the only slow disk, it would hand over after a third of this time
			Awaiting.until("writers wait long for the leader's snapshot",
					() -> writer.isDone() || leader.log().contains(REASON) || hasPausedWriters(leader)
							&& !Awaiting.holdsWithin(Duration.ofSeconds(3), () -> !hasPausedWriters(leader)));
		}
		finally {
			isDone.set(true);
			delayAllDisks(0);
		}
		writer.join();
		assertThat(this.cluster.logs()).doesNotContain(REASON);
		assertThat(this.cluster.leader()).isSameAs(leader);
		assertThat(Sql.number(url(), "SELECT commits FROM item")).isEqualTo(this.commits);
	}

	private static boolean hasPausedWriters(NodeProcess node) throws IOException, EngineException {
		return Objects.requireNonNull(status(node).writes()).hasPausedWriters();
	}

	private static NodeReport status(NodeProcess node) throws IOException, EngineException {
		try (NodeProbe probe = new NodeProbe(node.address(), null)) {
			return probe.report();
		}
	}

	private void delayAllDisks(int millis) throws IOException {
		for (SlowDisk disk : this.disks.values()) {
			disk.delay(millis);
		}
	}

	/**
	 * Commit so many new bytes at a time. No commit may fail.
	 */
	private void writeUntil(String what, int bytes, Callable<Boolean> condition) {
		try (Connection connection = DriverManager.getConnection(url())) {
			Awaiting.until(what, () -> {
				write(connection, bytes);
				return condition.call();
			});
		}
		catch (SQLException ex) {
			throw new AssertionError(this.cluster.logs(), ex);
		}
	}

	private void write(Connection connection, int bytes) {
		byte[] content = new byte[bytes];
		this.random.nextBytes(content);
		try (PreparedStatement update = connection
			.prepareStatement("UPDATE item SET commits = commits + 1, content = ?")) {
			update.setBytes(1, content);
			this.commits += update.executeUpdate();
		}
		catch (SQLException ex) {
			throw new AssertionError(this.cluster.logs(), ex);
		}
	}

	private String url() {
		return "jdbc:dqlite://" + this.cluster.addressList() + "/test?readTimeout=4m&busyTimeout=4m";
	}

}
