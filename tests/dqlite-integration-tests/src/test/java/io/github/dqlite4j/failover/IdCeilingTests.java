package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No leader gives an ID that an earlier one has given, and it skips only a few.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class IdCeilingTests extends ReplayCluster {

	private static final String INSERT = "INSERT INTO t DEFAULT VALUES RETURNING id";

	@ParameterizedTest
	@CsvSource({ "BIGSERIAL, 31001, true", "BIGSERIAL, 2147483000, false" })
	void killedLeaderGivesNoIdTwice(String type, long first, boolean rowLocks) throws Exception {
		meanwhile("CREATE TABLE t (id " + type + " PRIMARY KEY)", "ALTER SEQUENCE t_id_seq RESTART WITH " + first);
		begin("rowLocks=" + rowLocks);
		assertThat(Sql.number(this.connection, INSERT)).isEqualTo(first);
		NodeProcess leader = this.proxied.cluster().leader();
		leader.kill();
		try {
			assertThat(insertMeanwhile()).isBetween(first + 1, first + 33);
			this.connection.commit();
			assertThat(stored("SELECT min(id), count(*) FROM t")).containsExactly(first + "|2");
		}
		finally {
			leader.restart();
		}
	}

	private long insertMeanwhile() throws Exception {
		return Long.parseLong(stored(INSERT).get(0));
	}

	@Test
	void changesOfLeaderLeaveTheLastIdsOfASmallint() throws Exception {
		meanwhile("CREATE TABLE t (id SMALLSERIAL PRIMARY KEY)", "ALTER SEQUENCE t_id_seq RESTART WITH 32765");
		for (long id = 32765; id <= Short.MAX_VALUE; id++) {
			assertThat(Sql.number(this.connection, INSERT)).isEqualTo(id);
			this.connection.rollback();
			changeLeader();
		}
	}

	@Test
	void tableThatIsNotUsedSkipsNothingAgain() throws Exception {
		meanwhile("CREATE TABLE t (id SMALLSERIAL PRIMARY KEY)");
		assertThat(Sql.number(this.connection, INSERT)).isOne();
		this.connection.commit();
		for (int i = 0; i < 3; i++) {
			changeLeader();
			meanwhile("UPDATE counter SET n = n + 1");
		}
		assertThat(insertMeanwhile()).isEqualTo(34);
	}

	@Test
	void restartAndRenameReachTheNextLeader() throws Exception {
		meanwhile("CREATE TABLE u (id SERIAL PRIMARY KEY)");
		run("INSERT INTO u DEFAULT VALUES", "INSERT INTO item DEFAULT VALUES");
		this.connection.rollback();
		meanwhile("TRUNCATE item RESTART IDENTITY CASCADE", "ALTER TABLE u RENAME TO t");
		changeLeader();
		assertThat(insertMeanwhile()).isGreaterThan(1);
		assertThat(insertItem("first")).isOne();
	}

	@Test
	void restartThatIsLostLeavesTheCeiling() throws Exception {
		assertThat(insertItem("first")).isOne();
		this.connection.rollback();
		run("TRUNCATE item RESTART IDENTITY CASCADE");
		changeLeader();
		this.connection.rollback();
		assertThat(insertItem("second")).isGreaterThan(1);
	}

	@Test
	void firstPartOfALargeResultHasOnlyDurableIds() throws Exception {
		meanwhile("CREATE TABLE t (id SERIAL PRIMARY KEY, text TEXT)");
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery(
						"INSERT INTO t (text) SELECT repeat('x', 1000) FROM generate_series(1, 2000) RETURNING *")) {
			assertThat(rows.next()).isTrue();
			changeLeader();
			assertThat(insertMeanwhile()).isGreaterThan(2000);
		}
	}

	@Test
	void writersThatRollBackBesideChangesOfLeaderShareNoId() throws Exception {
		meanwhile("CREATE TABLE t (id SERIAL PRIMARY KEY)");
		AtomicBoolean running = new AtomicBoolean(true);
		Queue<Long> told = new ConcurrentLinkedQueue<>();
		List<FutureTask<?>> writers = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			Connection writer = connect("rowLocks=" + (i > 0));
			writer.setAutoCommit(false);
			writers.add(new FutureTask<>(() -> {
				while (running.get()) {
					told.add(Sql.number(writer, INSERT));
					writer.rollback();
				}
				return null;
			}));
			new Thread(writers.get(i)).start();
		}
		try {
			for (int round = 0; round < 3; round++) {
				int before = told.size();
				changeLeader();
				Awaiting.until("the writers pass a ceiling",
						() -> told.size() > before + 100 || writers.stream().anyMatch(FutureTask::isDone));
			}
		}
		finally {
			running.set(false);
		}
		for (FutureTask<?> writer : writers) {
			writer.get();
		}
		assertThat(told).doesNotHaveDuplicates();
	}

	@Test
	void deletedDatabaseLeavesNoCeiling() throws Exception {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/gone";
		Sql.execute(url, "CREATE TABLE t (id SERIAL PRIMARY KEY)");
		insertAndRollBack(url);
		try (RawClient ceilings = new RawClient(node.address()).open(Request.IDS_DATABASE)) {
			assertThat(ceilings.values("SELECT * FROM ceiling")).containsExactly("gone", "t", 33L);
			try (RawClient client = new RawClient(node.address()).open("gone")) {
				client.exec("BEGIN IMMEDIATE; PRAGMA delete_database; COMMIT");
			}
			Awaiting.until("the ceiling is deleted", Awaiting.SOON,
					() -> ceilings.values("SELECT * FROM ceiling").isEmpty());
		}
	}

	@Test
	void stopSkipsNoId() throws SQLException {
		NodeProcess node = this.nodes.launch().awaitReady();
		String url = "jdbc:dqlite://" + node.address() + "/single?leaderTimeout=1m";
		Sql.execute(url, "CREATE TABLE t (id SERIAL PRIMARY KEY)");
		assertThat(insertAndRollBack(url)).isOne();
		node.stop();
		node.restart();
		assertThat(insertAndRollBack(url)).isEqualTo(2);
		node.kill();
		node.restart();
		assertThat(insertAndRollBack(url)).isBetween(3L, 35L);
	}

	private static long insertAndRollBack(String url) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			connection.setAutoCommit(false);
			long id = Sql.number(connection, INSERT);
			connection.rollback();
			return id;
		}
	}

}
