package io.github.dqlite4j.chaos.workload;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link ShopWorkload} finds what a faulty failover would leave behind.
 */
@Tag("slow")
class ShopWorkloadTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			DELETE FROM purchase WHERE items = 0                        | LOST
			INSERT INTO purchase (token) VALUES (1)                     | DOUBLED
			UPDATE account SET visits = visits + 1 WHERE id = 1         | DOUBLED
			UPDATE account SET visits = visits - 1 WHERE id = 1         | LOST
			UPDATE purchase SET id = id + 1000 WHERE items = 0          | WRONG_RESULT
			UPDATE item SET token = token + 1                           | TORN
			DELETE FROM item WHERE id = 1                               | TORN
			UPDATE purchase SET number = 1 WHERE number = 2             | WRONG_BALANCE
			""")
	void findsDataThatTheClientsWereNotTold(String damage, Anomaly expected, @TempDir Path directory)
			throws IOException {
		Setup setup = new Setup(null, false, 0, false, 1, 1);
		try (DqliteNode node = DqliteNode.builder(directory).address(FreePort.address()).diskReserve(0).start()) {
			HikariDataSource source = new HikariDataSource();
			source.setJdbcUrl(setup.url(List.of(node.address()), "shop"));
			source.setPassword(setup.password());
			try (Pool pool = new Pool(source)) {
				Client client = new Client("client", pool, new Incidents(), setup, false);
				ShopWorkload workload = new ShopWorkload("shop");
				workload.prepare(client);
				Random random = new Random(1);
				for (int i = 0; i < 40; i++) {
					workload.step(client, random);
				}
				assertThat(workload.verify(client)).isEmpty();
				client.prepare(damage);
				assertThat(workload.verify(client)).extracting(Violation::anomaly).contains(expected);
			}
		}
	}

}
