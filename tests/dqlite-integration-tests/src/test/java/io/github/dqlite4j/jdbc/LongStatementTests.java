package io.github.dqlite4j.jdbc;

import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for statements that take longer than the default read timeout, which is
 * shortened.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class LongStatementTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private static final String ENDLESS = "CREATE TABLE t AS WITH RECURSIVE n(i) AS"
			+ " (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) AS c FROM n";

	private static NodeProcess node;

	@BeforeAll
	static void start(@TempDir Path directory) {
		node = NodeProcess.launch(directory.resolve("node")).awaitReady();
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@Test
	void defaultOnlyEndsTheWaitWhenTheNodeShowsNoWork() throws Exception {
		ClusterAdministration cluster = new ClusterAdministration(NodeAddress.parseList(node.address()),
				Awaiting.DEADLINE);
		try (Connection connection = connectWithShortDefault()) {
			// as a pool does to validate it
			int before = connection.getNetworkTimeout();
			connection.setNetworkTimeout(null, 5000);
			connection.setNetworkTimeout(null, before);
			connection.setAutoCommit(false);
			FutureTask<Boolean> statement = new FutureTask<>(() -> connection.createStatement().execute(ENDLESS));
			new Thread(statement).start();
			Awaiting.until("it has run for twice the timeout", () -> statement.isDone() || cluster.connections()
				.stream()
				.anyMatch((open) -> open.holdsWriteLock() && open.stateAge().compareTo(TIMEOUT.multipliedBy(2)) > 0));
			assertThat(statement).isNotDone();
			node.pause();
			try {
				assertThat(statement).failsWithin(Awaiting.DEADLINE)
					.withThrowableThat()
					.withCauseInstanceOf(SQLTimeoutException.class);
			}
			finally {
				node.resume();
			}
		}
	}

	@Test
	void timeoutThatWasSetStandsEvenIfItEqualsTheDefault() throws Exception {
		try (Connection connection = connectWithShortDefault()) {
			connection.setNetworkTimeout(null, (int) TIMEOUT.toMillis());
			assertThatExceptionOfType(SQLTimeoutException.class).isThrownBy(() -> Sql.execute(connection, ENDLESS));
		}
		ConnectionOptions set = DqliteUrl.parse("jdbc:dqlite://db/app?readTimeout=30s");
		assertThat(DqliteUrl.parse(DqliteUrl.format(set.toBuilder().build())).fixedReadTimeout()).isTrue();
		assertThat(DqliteUrl.parse("jdbc:dqlite://db/app").fixedReadTimeout()).isFalse();
	}

	private static Connection connectWithShortDefault() throws ReflectiveOperationException, SQLException {
		ConnectionOptions usual = DqliteUrl.parse("jdbc:dqlite://" + node.address() + "/app");
		RecordComponent[] components = ConnectionOptions.class.getRecordComponents();
		List<Object> values = new ArrayList<>();
		for (RecordComponent component : components) {
			values.add(component.getName().equals("readTimeout") ? TIMEOUT : component.getAccessor().invoke(usual));
		}
		return new DqliteDataSource(ConnectionOptions.class
			.getConstructor(Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
			.newInstance(values.toArray())).getConnection();
	}

}
