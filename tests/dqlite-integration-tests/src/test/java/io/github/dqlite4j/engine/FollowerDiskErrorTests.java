package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.engine.ScriptedPeer.Entry;
import io.github.dqlite4j.engine.ScriptedPeer.Position;
import io.github.dqlite4j.node.internal.raft.LogPosition;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import io.github.dqlite4j.testing.FailingDisk.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.testing.RawClient.words;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the edit {@code disk-errors} in the work that only a new leader causes: a
 * follower replaces its last entry, and then its whole log with a snapshot. Each run lets
 * the next call fail.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class FollowerDiskErrorTests {

	private static final LogPosition OLD_END = new LogPosition(3, 4);

	private static final LogPosition COMMON_END = new LogPosition(3, 3);

	private static final LogPosition NEW_END = new LogPosition(4, 5);

	private static final LogPosition SNAPSHOT = new LogPosition(4, 10);

	@Test
	void confirmsOnlyWhatItFindsAfterARestart(@TempDir Path directory) throws Exception {
		FailingDisk disk = new FailingDisk(directory.resolve("disk"));
		Random random = new Random(1);
		List<LogPosition> ends = new ArrayList<>();
		for (int passing = 0; disk.failures().size() == passing; passing++) {
			Path run = disk.root().resolve("run" + passing);
			List<LogPosition> allowed;
			try (ScriptedCluster cluster = new ScriptedCluster(disk.wrapper(), run, ScriptedCluster.PATIENT)) {
				allowed = replaceLog(cluster, disk,
						Fault.of("*", Call.TRUNCATE, Call.SYNC, Call.RENAME, Call.DELETE)
							.withAny(random)
							.only(passing, 1));
				disk.recover();
				// an orderly stop would finish what is queued
				cluster.node.stop();
			}
			RaftState state = RaftDirectory.read(run.resolve("node"));
			assertThat(state.problems()).as("after %s", disk.failures()).isEmpty();
			assertThat(state.last()).as("after %s", disk.failures()).isIn(allowed);
			ends.add(state.last());
		}
		assertThat(ends).contains(OLD_END, COMMON_END, NEW_END, SNAPSHOT);
	}

	/**
	 * Return where the log may end, given what the node has confirmed.
	 */
	private static List<LogPosition> replaceLog(ScriptedCluster cluster, FailingDisk disk, Fault fault)
			throws Exception {
		Entry membership = cluster.voters(1, cluster.a, cluster.b);
		cluster.follow(membership);
		assertThat(cluster.b.append(3, new Position(2, 2), 2, Entry.empty(3), Entry.empty(3)).confirmed()).isEqualTo(4);
		disk.fail(fault);
		if (!isConfirmed(cluster,
				() -> cluster.a.append(4, new Position(3, 3), 2, Entry.empty(4), Entry.empty(4)).confirmed() == 5)) {
			return List.of(OLD_END, COMMON_END, NEW_END);
		}
		cluster.a.sendSnapshot(4, new Position(10, 4), membership, words(1, 0));
		return isConfirmed(cluster, () -> cluster.a.awaitAnswerToSnapshot().confirmed() == 10) ? List.of(SNAPSHOT)
				: List.of(NEW_END, SNAPSHOT);
	}

	private static boolean isConfirmed(ScriptedCluster cluster, Callable<Boolean> exchange) throws Exception {
		FutureTask<Boolean> answer = new FutureTask<>(exchange);
		new Thread(answer).start();
		Awaiting.until("the node answers or stops", () -> answer.isDone()
				|| cluster.node.log().contains("has stopped replicating") || !cluster.node.isAlive());
		assertThat(cluster.node.isAlive()).as(cluster.node.log()).isTrue();
		return !answer.cancel(true) && answer.get();
	}

}
