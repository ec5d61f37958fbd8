package io.github.dqlite4j.node.internal.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectionBudgetTests {

	@ParameterizedTest
	@CsvSource({ "1000000, 1000000, 128, 19, 185, 185", "1000000, 1000000, 2048, 732, 624, 516",
			"240, 1000000, 2048, 732, 60, 30", "1000000, 200, 2048, 732, 100, 50",
			"1000000, 1000000, 128, 4000, 3413, 819" })
	void followsTheScarcestResource(long descriptors, long threads, long heap, long memory, int plain, int encrypted) {
		ConnectionBudget budget = new ConnectionBudget(descriptors, threads, heap << 20, memory << 20);
		assertThat(budget.maxConnections(false)).isEqualTo(plain);
		assertThat(budget.maxConnections(true)).isEqualTo(encrypted);
	}

	/**
	 * The budgets are those of an application and of a server in 512 MB.
	 */
	@ParameterizedTest
	@CsvSource({ "128MB, false", "128MB, true", "252MB, false", "252MB, true" })
	@Tag("slow")
	void smallNodeAdmits150ClientsBesideItsApplication(String memory, boolean encrypted, @TempDir Path directory)
			throws Exception {
		ClusterSecret secret = ClusterSecret.generate();
		DqliteNode.Builder builder = DqliteNode.builder(directory).setting(NodeKey.MEMORY, memory).diskReserve(0);
		List<Connection> connections = new ArrayList<>();
		try (DqliteNode node = (encrypted ? builder.tls(secret.forNode(null)) : builder).start()) {
			while (connections.size() < 150 + 35) {
				connections.add(DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app", "",
						encrypted ? secret.text() : ""));
			}
			for (Connection connection : connections) {
				assertThat(Sql.number(connection, "SELECT count(*) FROM sqlite_schema")).isZero();
			}
		}
		finally {
			for (Connection connection : connections) {
				connection.close();
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "0::/, pids.max, 300, 300", "0::/pod/app, pod/pids.max, 300, 300",
			"5:pids:/docker/a, pids/pids.max, 300, 300", "0::/, pids.max, max, 900",
			"0::/app, other/pids.max, 1, 900" })
	void readsTheLimitsOfProcessAndCgroup(String cgroup, String file, String limit, long threads, @TempDir Path root)
			throws IOException {
		write(root.resolve("proc/self/limits"),
				"Max processes   900   unlimited   processes\nMax open files   256   512   files");
		write(root.resolve("proc/self/fd/0"), "");
		write(root.resolve("proc/self/cgroup"), cgroup);
		write(root.resolve("sys/fs/cgroup").resolve(file), limit);
		ConnectionBudget budget = ConnectionBudget.read(root, 0);
		assertThat(budget.descriptors()).isEqualTo(255);
		assertThat(budget.threads()).isEqualTo(threads);
	}

	private static void write(Path file, String text) throws IOException {
		Files.createDirectories(file.getParent());
		Files.writeString(file, text + "\n");
	}

}
