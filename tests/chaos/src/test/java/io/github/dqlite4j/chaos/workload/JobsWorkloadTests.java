package io.github.dqlite4j.chaos.workload;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link JobsWorkload} finds what a faulty engine would leave behind.
 */
@Tag("slow")
class JobsWorkloadTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					CREATE TRIGGER fault BEFORE UPDATE ON large WHEN old.place = 7 BEGIN SELECT RAISE(IGNORE); END | TORN
					CREATE TRIGGER fault BEFORE UPDATE ON large BEGIN SELECT RAISE(IGNORE); END                    | LOST
					UPDATE payment SET id = -id                                                                    | WRONG_RESULT
					UPDATE account SET balance = balance + 1 WHERE id = 1                                          | WRONG_TOTAL
					""")
	void findsDataThatTheClientsWereNotTold(String damage, Anomaly expected, @TempDir Path directory)
			throws IOException {
		Setup setup = new Setup(null, false, 0, false, 1, 1).withRowLocks(false);
		try (DqliteNode node = DqliteNode.builder(directory).address(FreePort.address()).diskReserve(0).start()) {
			HikariDataSource source = new HikariDataSource();
			source.setJdbcUrl(setup.url(List.of(node.address()), "jobs"));
			source.setPassword(setup.password());
			try (Pool pool = new Pool(source)) {
				Incidents incidents = new Incidents();
				Client client = new Client("client", pool, incidents, setup, false);
				JobsWorkload workload = new JobsWorkload(50);
				workload.prepare(client);
				Random random = new Random(1);
				runJobs(workload, client, random);
				assertThat(workload.verify(client)).isEmpty();
				assertThat(workload.outcomes()).containsOnly(Outcome.OK, Outcome.ROLLED_BACK);
				client.prepare(damage);
				runJobs(workload, client, random);
				assertThat(workload.verify(client)).extracting(Violation::anomaly).contains(expected);
				assertThat(incidents.violations()).isEmpty();
			}
		}
	}

	@Test
	void findsAnIdThatIsGivenAgain() {
		GivenIds ids = new GivenIds();
		ids.addAll(List.of(1L, 64L, 65L, 5_000_000_000L));
		ids.addAll(List.of(2L, 65L, 128L, 5_000_000_000L));
		assertThat(ids.repeated()).containsExactly(65L, 5_000_000_000L);
	}

	/**
	 * Run so many jobs that each table gets each kind, whatever their timing.
	 */
	private static void runJobs(JobsWorkload workload, Client client, Random random) {
		long end = workload.outcomes().count() + 120;
		while (workload.outcomes().count() < end) {
			workload.step(client, random);
		}
	}

}
