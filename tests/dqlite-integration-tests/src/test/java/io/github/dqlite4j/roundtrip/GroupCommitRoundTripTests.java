package io.github.dqlite4j.roundtrip;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.SimultaneousWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Round trips of writers that the driver commits together, as it does on other engines.
 * On the bundled one, a writer would leave the group for each second that they wait.
 */
class GroupCommitRoundTripTests extends AbstractRoundTripTests {

	private static final int WRITERS = 20;

	/**
	 * The COMMIT for which they wait, and then BEGIN with the schema version, the writes,
	 * and COMMIT. What is sent before depends on how long the writers take to arrive.
	 */
	private static final int ROUND_TRIPS = 1 + 3;

	private static EarlierEngineProxy otherEngine;

	private final List<Connection> writers = new ArrayList<>();

	@BeforeAll
	static void hideTheEngine() throws Exception {
		otherEngine = EarlierEngineProxy.withoutIntroduction(node.address());
	}

	@AfterAll
	static void closeTheProxy() throws Exception {
		otherEngine.close();
	}

	@Override
	protected String address() {
		return otherEngine.address();
	}

	@Override
	protected String url() {
		return super.url() + "&busyTimeout=" + Awaiting.DEADLINE.toSeconds() + "s";
	}

	@BeforeEach
	void connectWriters() throws Exception {
		for (int i = 0; i < WRITERS; i++) {
			this.writers.add(DriverManager.getConnection(url()));
			assertThat(count(this.writers.get(i), "select id from t")).isEqualTo(3);
		}
	}

	@AfterEach
	void disconnectWriters() throws Exception {
		for (Connection writer : this.writers) {
			writer.close();
		}
	}

	@Test
	void writersShareACommit() throws Exception {
		assertThat(roundTrips("first")).as("with a check of the schema").isEqualTo(ROUND_TRIPS + 1);
		assertThat(roundTrips("second")).isEqualTo(ROUND_TRIPS);
		assertThat(count(this.connection, "select id from t where name like '%-%'")).isEqualTo(2 * WRITERS);
	}

	private long roundTrips(String name) throws Exception {
		return this.proxy.roundTrips(() -> SimultaneousWrites.run(this.connection,
				"insert into t (name) values ('" + name + "')", this.writers, (writer, number) -> {
					try (Statement insert = writer.createStatement()) {
						return insert.executeUpdate("insert into t (name) values ('" + name + "-" + number + "')");
					}
				}, this.proxy::restartCount));
	}

}
