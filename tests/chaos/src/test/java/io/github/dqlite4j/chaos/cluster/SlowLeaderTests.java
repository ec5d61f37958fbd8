package io.github.dqlite4j.chaos.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;

import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the edit {@code unwritten-entries} of the engine.
 */
@Tag("slow")
class SlowLeaderTests {

	private static final int ENDED_BY_SIGTERM = 143;

	/**
	 * The first insert keeps the leader's disk busy. The others wait behind it, and are
	 * committed by the followers alone. The nodes of this topology stop without a
	 * handover, during which the disk could catch up.
	 */
	@Test
	void leaderStopsWithCommitsThatItHasNotWritten(@TempDir Path directory) throws Exception {
		Setup bareEngines = new Setup(null, false, 0, false, 1, 1);
		try (ChaosCluster cluster = ChaosCluster.start(bareEngines, Topology.PROXIED, 3, List.of("test"), true,
				directory)) {
			Member leader;
			try (Connection connection = DriverManager.getConnection(cluster.url("test"))) {
				Sql.execute(connection, "CREATE TABLE item (id INTEGER)");
				leader = cluster.leader();
				cluster.slowDisk(leader).delay(6_000);
				for (int i = 0; i < 5; i++) {
					Sql.execute(connection, "INSERT INTO item VALUES (" + i + ")");
				}
			}
			cluster.slowDisk(leader).delay(0);
			leader.process().stop();
			assertThat(leader.process().exitStatus()).as(leader.process().log()).isEqualTo(ENDED_BY_SIGTERM);
			leader.process().restart();
			cluster.compareReplicas();
			assertThat(Sql.number(cluster.url("test"), "SELECT count(*) FROM item")).isEqualTo(5);
		}
	}

}
