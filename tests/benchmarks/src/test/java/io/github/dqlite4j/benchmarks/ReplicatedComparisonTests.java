package io.github.dqlite4j.benchmarks;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.node.DqliteNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that {@link ReplicatedComparison} works, not how fast anything is. They need no
 * PostgreSQL.
 */
@Tag("slow")
class ReplicatedComparisonTests {

	private static ReplicatedOptions options(String line) {
		return ReplicatedOptions.of(new Arguments(ReplicatedOptions.USAGE, List.of(line.split(" "))));
	}

	private static String run(String line) throws Exception {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		new ReplicatedComparison("unused", options("--databases dqlite --rounds 1 --seconds 0.05 " + line),
				new PrintStream(bytes, true, StandardCharsets.UTF_8))
			.run();
		return bytes.toString(StandardCharsets.UTF_8);
	}

	@Test
	void choosesWorkloadsAndGroups() {
		ReplicatedOptions options = options("--workloads save_far,statements --between-nodes 0.5 --node a=b=c");
		assertThat(options.transactions()).containsExactly(TransactionWorkload.SAVE_FAR);
		assertThat(options.statements()).containsExactly(Workload.values());
		assertThat(options.betweenNodes()).containsExactly(Duration.ofNanos(500_000));
		assertThat(options.nodeSettings()).isEqualTo(Map.of("a", "b=c"));
	}

	@Test
	void reportsInvalidArguments() {
		for (String line : List.of("--workloads save", "--rounds 0", "--seconds 0.0", "--scale 2", "--node library",
				"--between-nodes -1", "--slice 0", "--topologies two", "--configurations tls", "--jit-level 2",
				"--round", "--rounds")) {
			assertThatIllegalArgumentException().isThrownBy(() -> options(line)).withMessageContaining(line);
		}
	}

	@Test
	void databasesTakeTurnsWithinARound() throws Exception {
		List<Peer> order = new ArrayList<>();
		ReplicatedOptions options = options("--seconds 0.6");
		Map<Peer, Measurement> sums = new Turns(options.peers()).round(options.slices(options.duration()), (peer) -> {
			order.add(peer);
			return new Measurement(order.size(), new Latencies(1, 1));
		});
		assertThat(order).containsExactly(Peer.JDBC, Peer.POSTGRESQL, Peer.POSTGRESQL, Peer.JDBC, Peer.JDBC,
				Peer.POSTGRESQL);
		assertThat(sums.get(Peer.JDBC)).extracting(Measurement::operations, Measurement::nanos)
			.containsExactly(6L, 1L + 4 + 5);
	}

	@Test
	void noticesEachRecommendedSettingThatIsOff(@TempDir Path directory, @TempDir Path archive) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).start()) {
			String url = Database.url(node.address());
			assertThatIllegalStateException().isThrownBy(() -> SetupCheck.secret(node.address()))
				.withMessageContaining("answers without the secret");
			assertThatIllegalStateException()
				.isThrownBy(() -> SetupCheck.archive(url, Map.of("archive", "file:" + archive), Duration.ofMillis(1)))
				.withMessageContaining("does not reach the archive");
		}
	}

	@Test
	void runsOnOneEmbeddedNodeWithoutFarClients() throws Exception {
		assertThat(run("--topologies single --warm-up 0.1 --scale 0.01 --workloads "
				+ "identity_1,select_16,text_batch_insert,text_batch_update,save_far,statements"))
			.contains("| save with an identity column | 1 | ", "| point select | 16 | ",
					"inserts with text keys | 1 | ", "updates by text keys | 1 | ", "| insert, row at a time",
					"Checked on dqlite")
			.doesNotContain("far");
	}

	@Test
	void noticesAMissingRowAndAWrongSum(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).start();
				Connection connection = DriverManager.getConnection(Database.url(node.address()))) {
			Transaction.SAVE.createTables(connection);
			int amount = Transaction.SAVE.execute(connection, 1);
			Totals totals = Transaction.SAVE.totals();
			totals.verify(connection, 1, amount);
			assertThatIllegalStateException().isThrownBy(() -> totals.verify(connection, 2, amount))
				.withMessageContaining("returns 1 instead of 2");
			assertThatIllegalStateException().isThrownBy(() -> totals.verify(connection, 1, amount + 1))
				.withMessageContaining("sum(person.team)");
		}
	}

	@Test
	void runsTransactionsOnEachRoute() throws Exception {
		assertThat(run(
				"--topologies cluster --workloads save_16,tpcb_far,save_relay,identity_16,flush_far --warm-up 0.1 --between-nodes 2"))
			.contains("| save with an identity column | 16 | ", "| JPA, five entities, far | 16 | ", "| save | 16 | ",
					"| TPC-B-like, far | 16 | ", "| save through a plain TCP relay | 1 | ");
	}

	@Test
	void countsTheBytesOfATransaction() throws Exception {
		assertThat(
				run("--topologies cluster --configurations plain --workloads save_1 --warm-up 0.1 --between-nodes 0"))
			.contains("| dqlite KB to disk, at most | dqlite KB between servers |")
			.containsPattern("\\| [\\d,.]+ \\| (?!0\\.0)[\\d,.]+ \\|\n");
	}

	@Test
	void runsRequestsOnThreeInstances() throws Exception {
		assertThat(run("--topologies cluster --workloads stack --warm-up 0.1 --jit-level 1"))
			.contains("| HTTP, nine reads to one save | 16 | ", "| HTTP, save | 16 | ", "Checked on dqlite");
	}

}
