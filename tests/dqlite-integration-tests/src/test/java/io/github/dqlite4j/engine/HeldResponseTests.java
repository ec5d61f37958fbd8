package io.github.dqlite4j.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RawClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code held-responses}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class HeldResponseTests {

	private static final String COUNT = "type 6";

	private static final String SLOW_WRITE = "INSERT INTO t WITH RECURSIVE n(i) AS"
			+ " (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2000) SELECT max(i) FROM n";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String address;

	@BeforeAll
	static void startNode() {
		address = nodes.single().address();
	}

	@Test
	void countsOfATransactionComeTogether() throws IOException {
		try (RawClient client = open("together")) {
			client.exec("BEGIN");
			long start = System.nanoTime();
			for (int i = 0; i < 200; i++) {
				client.sendExec(SLOW_WRITE);
			}
			int waits = 0;
			for (int i = 0; i < 200; i++) {
				waits += (client.unread() == 0) ? 1 : 0;
				assertThat(client.receive()).isEqualTo(COUNT);
			}
			// the node sends what it holds ten times a second
			long flushes = (System.nanoTime() - start) / 100_000_000;
			assertThat(waits - flushes).isLessThan(70);
		}
	}

	@Test
	void countArrivesWhileTheNextStatementRuns() throws IOException {
		try (RawClient client = open("running")) {
			client.sendExec("BEGIN");
			client.sendExec(SLOW_WRITE.replace("2000", "200000"));
			client.sendExec(SLOW_WRITE.replace(" WHERE i < 2000", ""));
			assertThat(client.receive()).isEqualTo(COUNT);
			assertThat(client.receive()).isEqualTo(COUNT);
			client.hangUp();
			assertThat(client.receive()).contains("cancelled");
		}
	}

	@Test
	void countArrivesIfTheNextRequestIsCutOff() throws IOException {
		try (RawClient client = open("cut")) {
			client.exec("BEGIN");
			client.sendExec(SLOW_WRITE);
			client.sendBytes(new byte[3]);
			assertThat(client.receive()).isEqualTo(COUNT);
		}
	}

	@Test
	void responsesKeepTheirOrder() throws IOException {
		Random random = new Random(63);
		try (RawClient client = open("order")) {
			client.exec("BEGIN");
			List<String> expected = new ArrayList<>();
			for (int run = 0; run < 8; run++) {
				for (int count = random.nextInt(300); count > 0; count--) {
					client.sendExec("INSERT INTO t VALUES (1)");
					expected.add(COUNT);
				}
				boolean fails = random.nextBoolean();
				client.sendQuery(fails ? "SELECT missing" : "SELECT 1");
				expected.add(fails ? "no such column" : "type 7");
			}
			for (String response : expected) {
				assertThat(client.receive()).contains(response);
			}
		}
	}

	private static RawClient open(String database) throws IOException {
		RawClient client = new RawClient(address).open(database);
		client.exec("CREATE TABLE t (a)");
		return client;
	}

}
