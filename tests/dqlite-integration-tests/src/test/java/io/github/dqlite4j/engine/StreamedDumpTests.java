package io.github.dqlite4j.engine;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.MemoryLimit;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.SimulatedDisk;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for the edit {@code streamed-dumps}, with 32 MB of data in a workspace of 84 MB.
 */
@Tag("slow")
class StreamedDumpTests {

	private static final int MEGABYTES = 32;

	private static final String CHANGE = "UPDATE t SET v = randomblob(1 << 20) WHERE rowid = " + MEGABYTES;

	private static final DatabaseName APP = new DatabaseName("app");

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private NodeProcess node;

	private SimulatedDisk disk;

	private String url;

	private String otherUrl;

	@BeforeEach
	void fill(@TempDir Path directory) throws Exception {
		this.disk = new SimulatedDisk(Files.createDirectory(directory.resolve("disk")));
		this.node = this.nodes.launch(this.disk.program(), "--memory", "112MB", "--disk-reserve", "0").awaitReady();
		this.url = "jdbc:dqlite://" + this.node.address() + "/app";
		this.otherUrl = "jdbc:dqlite://" + this.node.address() + "/other";
		Sql.execute(this.url, "CREATE TABLE t (v)");
		for (int i = 0; i < MEGABYTES; i++) {
			Sql.execute(this.url, "INSERT INTO t VALUES (zeroblob(1 << 20))");
		}
	}

	@Test
	void backupOfAFullDatabaseTakesNoCopyAndSeesNoLaterCommit() throws Exception {
		long before = ResidentMemory.resetPeak(this.node);
		byte[] undisturbed = dump(() -> {
		});
		if (MemoryLimit.ENFORCED) {
			assertThat(ResidentMemory.of(this.node).peak() - before).isLessThan((MEGABYTES / 2) << 20);
		}
		assertThat(undisturbed.length).isEqualTo(4096 * Sql.number(this.url, "PRAGMA page_count"));
		byte[] disturbed = dump(
				() -> Sql.execute(this.url, CHANGE, CHANGE, CHANGE, CHANGE, CHANGE, "DELETE FROM t", "VACUUM"));
		assertThat(Arrays.mismatch(disturbed, undisturbed)).isEqualTo(-1);
	}

	@Test
	void backupOutlastsSnapshotsThatReplaceAllItsPages() throws Exception {
		byte[] undisturbed = dump(() -> {
		});
		byte[] disturbed = dump(() -> {
			for (int i = 0; i < 3 * MEGABYTES; i++) {
				Sql.execute(this.url, "UPDATE t SET v = randomblob(1 << 20) WHERE rowid = " + (1 + i % MEGABYTES));
			}
		});
		assertThat(Arrays.mismatch(disturbed, undisturbed)).isEqualTo(-1);
	}

	@Test
	void backupThatWouldFillTheDiskIsEnded() throws Exception {
		assertThatIOException().isThrownBy(() -> dump(() -> {
			this.disk.resize(1);
			Awaiting.until("the node warns", () -> {
				Sql.execute(this.url, CHANGE);
				return this.node.log().contains("or give the node more disk space");
			});
		}));
		assertThat(dump(() -> Sql.number(this.url, "SELECT 1")).length).isGreaterThan(MEGABYTES << 20);
	}

	@Test
	void slowBackupOfAFullDiskGoesOnWhileNothingIsWritten() throws Exception {
		// at least one of them stays in the WAL
		Sql.execute(this.url, "INSERT INTO t VALUES (1)", "INSERT INTO t VALUES (2)");
		this.disk.resize(1);
		Deadline severalChecks = Deadline.after(Duration.ofSeconds(2));
		assertThat(dump(() -> Awaiting.until("the node has checked its disk", severalChecks::isOver)).length)
			.isGreaterThan(MEGABYTES << 20);
	}

	@Test
	void copyThatReplacesTheDatabaseLeavesItsBackupWhole() throws Exception {
		Sql.execute(this.otherUrl, "CREATE TABLE t AS SELECT 'copied' AS v");
		ClusterAdministration administration = new ClusterAdministration(new Cluster(DqliteUrl.parse(this.otherUrl)),
				Awaiting.DEADLINE);
		assertThat(dump(() -> administration.copy(new DatabaseName("other"), APP)).length)
			.isGreaterThan(MEGABYTES << 20);
		assertThat(Sql.rows(this.url, "SELECT v FROM t")).containsExactly("copied");
	}

	@Test
	void nodeStopsDuringABackup() {
		assertThatIOException().isThrownBy(() -> dump(this.node::stop));
		assertThat(this.node.exitStatus()).as("the status after SIGTERM").isIn(0, 143);
	}

	/**
	 * Return the pages, which are only read after the action.
	 */
	private byte[] dump(ThrowingCallable meanwhile) throws Exception {
		Cluster cluster = new Cluster(DqliteUrl.parse(this.otherUrl));
		ByteArrayOutputStream pages = new ByteArrayOutputStream();
		try (DatabaseDump dump = DatabaseDump.open(cluster, false, Deadline.after(Awaiting.DEADLINE))) {
			dump.copy(APP, (name, length) -> {
				if (length > 0) {
					assertThatNoException().isThrownBy(meanwhile);
				}
				return pages;
			});
		}
		return pages.toByteArray();
	}

}
