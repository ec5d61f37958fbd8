package io.github.dqlite4j.chaos.cluster;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ChaosCluster}. A run would also pass if its setup or its partitions
 * had no effect.
 */
@Tag("slow")
class ChaosClusterTests {

	@Test
	void recommendedSetupAppliesAndItsEncryptedLinksCanBeCut(@TempDir Path directory) throws Exception {
		try (ChaosCluster cluster = ChaosCluster.start(Setup.RECOMMENDED.onBusyMachine(), Topology.PROXIED, 3,
				List.of("test"), false, directory)) {
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> DriverManager.getConnection(cluster.url("test")))
				.withMessageContaining("uses TLS");
			cluster.repeat("test",
					(connection) -> assertThat(Sql.number(connection, "SELECT count(*) WHERE 'a' LIKE 'A'")).isZero());
			Member leader = cluster.leader();
			cluster.links().cut(new Isolation(leader.number()));
			Awaiting.until("another member leads", () -> cluster.leader() != leader);
			leader.awaitAnswer();
			cluster.links().heal();
			cluster.awaitWhole();
			assertThat(leader.takeCrashes()).isEmpty();
		}
	}

	private record Isolation(int member) implements Links.Pattern {

		@Override
		public boolean isCut(int one, int other) {
			return (one == this.member) != (other == this.member);
		}

		@Override
		public boolean isCutFromClients(int other) {
			return false;
		}

	}

}
