package io.github.dqlite4j.chaos.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Replicas}, with two nodes that are clusters of their own.
 */
@Tag("slow")
class ReplicasTests {

	@Test
	void findsOneDifferentValueAndMissingDatabases(@TempDir Path directory) throws Exception {
		try (NodeProcess one = NodeProcess.launch(directory.resolve("one"));
				NodeProcess other = NodeProcess.launch(directory.resolve("other"))) {
			Replicas replicas = new Replicas(List.of(one.awaitReady().address(), other.awaitReady().address()), null);
			assertDiffer(replicas, "bank");
			execute(one, "bank", "CREATE TABLE account AS SELECT 100 AS balance");
			execute(other, "bank", "CREATE TABLE account AS SELECT 100 AS balance");
			replicas.awaitEqual("bank", Duration.ZERO);
			execute(one, ".versions-bank", "CREATE TABLE branch (name)");
			execute(other, ".versions-bank", "CREATE TABLE branch (name)");
			execute(one, ".branch-2-bank", "CREATE TABLE account (balance)");
			assertDiffer(replicas, ".branch-2-bank");
			execute(one, "bank", "UPDATE account SET balance = 60");
			execute(other, "bank", "UPDATE account SET balance = 61");
			assertDiffer(replicas, "bank");
		}
	}

	private static void execute(NodeProcess node, String database, String sql) throws Exception {
		try (RawClient client = new RawClient(node.address()).open(database)) {
			assertThat(client.exec(sql)).doesNotStartWith("failure");
		}
	}

	private static void assertDiffer(Replicas replicas, String database) {
		assertThatExceptionOfType(ViolationException.class).isThrownBy(() -> replicas.awaitEqual("bank", Duration.ZERO))
			.withMessageContaining("the database " + database + ":");
	}

}
