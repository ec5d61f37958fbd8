package io.github.dqlite4j.chaos.workload;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link QueueWorkload}, {@link LocksWorkload} and {@link OutboxWorkload} find
 * a lock that lets two in, and what a faulty failover would leave behind.
 */
@Tag("slow")
class ExplicitLockWorkloadTests {

	private static final Setup SETUP = new Setup(null, false, 0, false, 1, 1);

	private static final int CLIENTS = 6;

	private static final int STEPS = 10;

	private static DqliteNode node;

	private final Random seeds = new Random(1);

	private final Incidents incidents = new Incidents();

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException {
		node = DqliteNode.builder(directory).address(FreePort.address()).diskReserve(0).start();
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			queue | FOR UPDATE SKIP LOCKED$          |                | DOUBLED     | exists
			queue | FOR UPDATE SKIP LOCKED$          |                | TWO_HOLDERS | job
			locks | FOR (NO KEY )?UPDATE.*           |                | LOST        | row
			locks | FOR SHARE.*                      |                | TWO_HOLDERS | row
			locks | pg_advisory_xact_lock(?!_shared) | coalesce       | LOST        | key
			locks | pg_advisory_xact_lock_shared     | coalesce       | TWO_HOLDERS | key
			""")
	void findsALockThatIsNotTaken(String name, String lock, String replacement, Anomaly expected, String subject) {
		Workload workload = workload(name);
		try (Pool pool = pool((sql) -> sql.replaceAll(lock, (replacement != null) ? replacement : ""))) {
			Client client = client(pool);
			workload.prepare(client);
			Awaiting.until("two clients meet", () -> {
				runClients(workload, pool);
				return workload.verify(client)
					.stream()
					.anyMatch((found) -> found.anomaly() == expected && found.description().contains(subject));
			});
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			queue | DELETE FROM result WHERE job = (SELECT min(job) FROM result) | WRONG_RESULT
			queue | DELETE FROM result                                           | LOST
			queue | DELETE FROM result                                           | READ_BUT_LOST
			queue | INSERT INTO result SELECT * FROM result                      | DOUBLED
			locks | UPDATE counter SET value = value + 1 WHERE id = 5            | DOUBLED
			locks | DELETE FROM receipt                                          | LOST
			""")
	void findsDataThatTheClientsWereNotTold(String name, String damage, Anomaly expected) {
		Workload workload = workload(name);
		try (Pool pool = pool(UnaryOperator.identity())) {
			Client client = client(pool);
			workload.prepare(client);
			runClients(workload, pool);
			assertThat(workload.verify(client)).isEmpty();
			assertThat(this.incidents.violations()).isEmpty();
			client.prepare(damage);
			assertThat(workload.verify(client)).extracting(Violation::anomaly).contains(expected);
		}
	}

	@Test
	void outboxHoldsEachKindOfAnswerAgainstTheFinalState() {
		Workload workload = new OutboxWorkload();
		try (Pool pool = pool(UnaryOperator.identity())) {
			Client client = client(pool);
			workload.prepare(client);
			runClients(workload, pool);
			assertThat(workload.verify(client)).isEmpty();
			Awaiting.untilAsserted("each kind of answer is given", () -> {
				runClients(workload, pool);
				client.prepare("DELETE FROM message", "DELETE FROM sent");
				assertThat(workload.verify(client).toString()).contains("a row of DELETE", "ROW_AFTER_WRITE",
						"COUNT_OF_UPDATE", "COUNT_OF_UPSERT", "DUPLICATE_KEY", "COUNT_AFTER_DELETE");
			});
			assertThat(this.incidents.violations()).isEmpty();
		}
	}

	private static Workload workload(String name) {
		return name.equals("queue") ? new QueueWorkload() : new LocksWorkload();
	}

	private Client client(Pool pool) {
		return new Client("client", pool, this.incidents, SETUP, true);
	}

	private void runClients(Workload workload, Pool pool) {
		IntStream.range(0, CLIENTS).mapToObj((number) -> {
			Client client = client(pool);
			Random random = new Random(this.seeds.nextLong());
			return CompletableFuture.runAsync(
					() -> IntStream.range(0, STEPS).forEach((i) -> workload.step(client, random)),
					(task) -> new Thread(task).start());
		}).toList().forEach(CompletableFuture::join);
	}

	/**
	 * Create a pool for a new database, whose connections edit what they prepare.
	 */
	private static Pool pool(UnaryOperator<String> edit) {
		HikariDataSource source = new HikariDataSource() {

			@Override
			public Connection getConnection() throws SQLException {
				return editing(super.getConnection(), edit);
			}

		};
		source.setJdbcUrl(SETUP.url(List.of(node.address()), "locks-" + UUID.randomUUID()));
		source.setPassword(SETUP.password());
		return new Pool(source);
	}

	private static Connection editing(Connection connection, UnaryOperator<String> edit) {
		return (Connection) Proxy.newProxyInstance(Connection.class.getClassLoader(),
				new Class<?>[] { Connection.class }, (proxy, method, arguments) -> {
					if (method.getName().equals("prepareStatement")) {
						arguments[0] = edit.apply((String) arguments[0]);
					}
					try {
						return method.invoke(connection, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getCause();
					}
				});
	}

}
