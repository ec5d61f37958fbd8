package io.github.dqlite4j.engine;

import java.nio.file.Path;

import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code idle-heartbeats}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class IdleHeartbeatTests {

	@Test
	void voterWithAllEntriesMostlyGetsPulses(@TempDir Path directory) throws Exception {
		try (ScriptedCluster cluster = new ScriptedCluster(directory, 150)) {
			ScriptedPeer follower = cluster.a;
			cluster.follow(cluster.voters(1, follower));
			cluster.elect(follower);
			follower.confirm(3, 3);
			Awaiting.until("heartbeats are left out", () -> follower.pulsesInARow() >= 4);
			assertThat(follower.commitIndex()).isEqualTo(3);
			Awaiting.until("there is one all the same", () -> follower.pulsesInARow() < 4);
		}
	}

}
