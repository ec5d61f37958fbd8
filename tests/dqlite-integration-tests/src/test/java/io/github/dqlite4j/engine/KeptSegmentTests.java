package io.github.dqlite4j.engine;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.engine.ScriptedPeer.Entry;
import io.github.dqlite4j.engine.ScriptedPeer.Message;
import io.github.dqlite4j.engine.ScriptedPeer.Position;
import io.github.dqlite4j.engine.ScriptedPeer.Role;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code kept-segments}, with a follower whose answers the test gives.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class KeptSegmentTests {

	private ScriptedCluster cluster;

	private ScriptedPeer follower;

	/** The last entry that the follower has. */
	private long stored;

	@BeforeEach
	void start(@TempDir Path directory) throws IOException {
		this.cluster = new ScriptedCluster(directory, 50, "--log-size", "1MB");
		this.follower = this.cluster.a;
	}

	@AfterEach
	void stop() throws IOException {
		this.cluster.close();
	}

	@Test
	void followerNeedsOneSnapshotHoweverMuchIsWrittenMeanwhile() throws Exception {
		leadWith(2);
		Message snapshot = nextData();
		assertThat(snapshot.type()).isEqualTo(ScriptedPeer.SNAPSHOT);
		write(12);
		assertThat(keptBytes()).isGreaterThan(5 << 20);
		store(snapshot);
		assertThat(snapshotsUntilCaughtUp()).isZero();

		Awaiting.until("the files are deleted", () -> {
			write(1);
			snapshotsUntilCaughtUp();
			return keptBytes() < 2 << 20;
		});
	}

	@Test
	void damagedFileIsNotSent() throws Exception {
		leadWith(2);
		Message snapshot = nextData();
		write(12);
		for (File kept : keptFiles()) {
			try (RandomAccessFile file = new RandomAccessFile(kept, "rw")) {
				file.seek(file.length() / 2);
				file.writeLong(1);
			}
		}
		store(snapshot);
		assertThat(snapshotsUntilCaughtUp()).isOne();
	}

	@Test
	void absentFollowerCostsAQuarterOfTheDataUntilTheNodeStops() throws Exception {
		leadWith(24);
		this.follower.close();
		write(16);
		Awaiting.until("some files are kept", () -> {
			write(1);
			return keptBytes() > 0;
		});
		assertThat(keptBytes()).isLessThan(7 << 20);
		this.cluster.node.stop();
		assertThat(keptFiles()).isEmpty();
	}

	/**
	 * The entries 4 and 5 are left from a deposed leader.
	 */
	@Test
	void followerConfirmsNothingBeyondAMessageOfAnEarlierTerm() throws Exception {
		this.cluster.follow(this.cluster.voters(1, this.cluster.a, this.cluster.b));
		this.cluster.a.append(2, new Position(2, 2), 2, Entry.empty(2), Entry.empty(2), Entry.empty(2));
		assertThat(this.cluster.b.append(4, new Position(2, 2), 3, Entry.empty(2)).confirmed()).isEqualTo(3);
	}

	private void leadWith(int megabytes) throws Exception {
		this.cluster.follow(Entry.membership(1, this.cluster.self(Role.VOTER),
				ScriptedCluster.member(this.follower, Role.STANDBY)));
		this.follower.send(ScriptedPeer.TAKE_OVER, 2, 2, 2);
		Sql.execute("jdbc:dqlite://" + this.cluster.node.address() + "/app", "CREATE TABLE t AS SELECT 0 AS v",
				"CREATE TABLE large AS SELECT zeroblob(" + (megabytes << 20) + ")");
		Awaiting.until("the first entries are gone", () -> files("0+1-\\d+").isEmpty() && !files("snap.*").isEmpty());
		write(1);
	}

	private void write(int megabytes) throws Exception {
		try (RawClient client = this.cluster.client().open("app")) {
			for (int i = 0; i < 10 * megabytes; i++) {
				assertThat(client.exec("UPDATE t SET v = randomblob(100000)")).isEqualTo(WatchedNode.DONE);
			}
		}
	}

	private int snapshotsUntilCaughtUp() throws Exception {
		int snapshots = 0;
		while (this.stored < RaftView.status(this.cluster.node).committed()) {
			Message data = nextData();
			snapshots += (data.type() == ScriptedPeer.SNAPSHOT) ? 1 : 0;
			store(data);
		}
		return snapshots;
	}

	/**
	 * Return the next message that continues the follower's log.
	 */
	private Message nextData() throws Exception {
		while (true) {
			Message message = this.follower.await((any) -> true);
			if (message.type() == ScriptedPeer.SNAPSHOT
					|| message.previous() <= this.stored && message.lastIndex() > this.stored) {
				return message;
			}
			if (message.previous() > this.stored) {
				this.follower.reject(message, this.stored);
			}
		}
	}

	private void store(Message data) throws IOException {
		this.stored = data.lastIndex();
		this.follower.confirm(data.term(), this.stored);
	}

	private long keptBytes() {
		return keptFiles().stream().mapToLong(File::length).sum();
	}

	private List<File> keptFiles() {
		return files("tmp-kept-.*");
	}

	private List<File> files(String pattern) {
		return List.of(this.cluster.node.directory().toFile().listFiles((parent, name) -> name.matches(pattern)));
	}

}
