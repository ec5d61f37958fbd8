package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An open transaction continues on the next leader.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class TransactionReplayTests extends ReplayCluster {

	private static final String UPSERT = "INSERT INTO small (name, n) VALUES ('a', 1) "
			+ "ON CONFLICT (name) DO UPDATE SET n = 1";

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ })
	void readOnlyTransactionContinuesOnOneSnapshot(int isolation) throws Exception {
		this.connection.setReadOnly(true);
		this.connection.setTransactionIsolation(isolation);
		run("SELECT n FROM counter WHERE id = 1");
		changeLeader();
		assertThat(Sql.number(this.connection, "SELECT count(*) FROM item")).isZero();
		meanwhile("UPDATE counter SET n = 5");
		assertThat(Sql.number(this.connection, "SELECT sum(n) FROM counter")).isZero();
		this.connection.commit();
		assertThat(counts().replays()).isOne();
	}

	@Test
	void readOnlyTransactionWithReadCommittedSeesNewerCommits() throws Exception {
		String newest = "SELECT id FROM counter ORDER BY id DESC LIMIT 2";
		this.connection.setReadOnly(true);
		List<String> time = Sql.rows(this.connection, "SELECT now()");
		run(newest, "SAVEPOINT s", "SELECT random()");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run("SELECT 1 / n FROM counter"));
		changeLeader();
		Sql.execute(this.other, "INSERT INTO counter VALUES (3, 0)");
		run("ROLLBACK TO s");
		assertThat(Sql.rows(this.connection, newest)).containsExactly("3", "2");
		assertThat(Sql.rows(this.connection, "SELECT now()")).isEqualTo(time);
		this.connection.commit();
		assertThat(counts().replays()).isOne();
	}

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ,
			Connection.TRANSACTION_SERIALIZABLE })
	void writesAreComputedAgain(int isolation) throws Exception {
		this.connection.setTransactionIsolation(isolation);
		run("SELECT n FROM counter WHERE id = 2", "UPDATE counter SET n = n + 1 WHERE id = 1");
		changeLeader();
		meanwhile("UPDATE counter SET n = n + 10 WHERE id = 1");
		run("UPDATE counter SET n = n + 100 WHERE id = 1");
		assertThat(stored("SELECT sum(n) FROM counter")).containsExactly("10");
		this.connection.commit();
		assertThat(stored("SELECT sum(n) FROM counter")).containsExactly("111");
	}

	@Test
	void commitSurvivesAKilledLeader() throws Exception {
		run("INSERT INTO part VALUES (" + insertItem("mine") + ", 'wheel')");
		NodeProcess leader = this.proxied.cluster().leader();
		leader.kill();
		try {
			meanwhile("INSERT INTO item (name) VALUES ('other')");
			this.connection.commit();
			assertThat(stored("SELECT item.name FROM item JOIN part ON id = item")).containsExactly("mine");
		}
		finally {
			leader.restart();
		}
	}

	@Test
	void handoversDoNotUseUpTheReplay() throws Exception {
		for (int i = 0; i < 3; i++) {
			run("UPDATE counter SET n = n + 1 WHERE id = 1");
			changeLeader();
		}
		this.connection.commit();
		assertThat(stored("SELECT sum(n) FROM counter")).containsExactly("3");
	}

	@Test
	void savepointsAndViolationsAreRepeated() throws Exception {
		begin("abortOnError=false");
		run("SAVEPOINT early", "INSERT INTO item (name) VALUES ('kept')", "SAVEPOINT late");
		for (String violation : List.of("INSERT INTO item (name) VALUES ('kept')",
				"INSERT INTO part VALUES (9, 'x')")) {
			assertThatExceptionOfType(SQLIntegrityConstraintViolationException.class).isThrownBy(() -> run(violation));
		}
		run("INSERT INTO item (name) VALUES ('undone')");
		changeLeader();
		run("ROLLBACK TO late", "RELEASE early");
		this.connection.commit();
		assertThat(stored("SELECT name FROM item")).containsExactly("kept");
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 10, 100 })
	void batchesRunOnce(int size) throws Exception {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO part (name) VALUES (?)")) {
			for (int round = 0; round < 2; round++) {
				for (int i = 0; i < size; i++) {
					insert.setString(1, "part " + i);
					insert.addBatch();
				}
				assertThat(insert.executeBatch()).hasSize(size).containsOnly(1);
				changeLeader();
			}
		}
		this.connection.commit();
		assertThat(stored("SELECT count(*) FROM part")).containsExactly(String.valueOf(2 * size));
	}

	@Test
	void batchesLookUpTheirKeysAgain() throws Exception {
		meanwhile("CREATE TABLE reading (made TIMESTAMP PRIMARY KEY)");
		for (int hour = 10; hour < 13; hour++) {
			insertReadings(hour);
			changeLeader();
		}
		this.connection.commit();
		insertReadings(13);
		changeLeader();
		meanwhile("/* verbatim */ INSERT INTO reading VALUES ('2026-03-01T13:07:00')");
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(this.connection::commit);
		assertThat(stored("SELECT count(*) FROM reading")).containsExactly("151");
	}

	private void insertReadings(int hour) throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO reading VALUES (?)")) {
			for (int minute = 0; minute < 50; minute++) {
				insert.setString(1, "2026-03-01 %d:%02d:00".formatted(hour, minute));
				insert.addBatch();
			}
			assertThat(insert.executeBatch()).hasSize(50).containsOnly(1);
		}
	}

	@Test
	void rollbackSucceedsIfItsReadsHold() throws Exception {
		run("INSERT INTO item (name) VALUES ('mine')", "SELECT n FROM counter");
		changeLeader();
		this.connection.rollback();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		assertThat(stored("SELECT name FROM item")).containsExactly("other");
	}

	@Test
	void lockIsReplayedOnRequest() throws Exception {
		begin("replayLocked=true");
		run("SELECT n FROM counter WHERE id = 1 FOR UPDATE");
		changeLeader();
		run("UPDATE counter SET n = 1 WHERE id = 1");
		this.connection.commit();
		assertThat(stored("SELECT sum(n) FROM counter")).containsExactly("1");
	}

	@Test
	void sequencesAreNoOtherConnection() throws Exception {
		meanwhile("CREATE SEQUENCE numbers");
		run("UPDATE counter SET n = 0", "INSERT INTO counter VALUES (3, nextval('numbers'))");
		changeLeader();
		this.connection.commit();
		assertThat(stored("SELECT sum(n) FROM counter")).containsExactly("1");
	}

	@Test
	void transactionCanStepAsideAfterItsReplay() throws Exception {
		begin("rowLocks=false");
		long id = insertItem("outer");
		changeLeader();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		run("INSERT INTO part VALUES (" + id + ", 'wheel')");
		Sql.execute(inner(), "INSERT INTO item (name) VALUES ('inner')");
		this.connection.commit();
		assertThat(stored("SELECT item.name FROM item JOIN part ON id = item")).containsExactly("outer");
	}

	@ParameterizedTest
	@ValueSource(strings = { "INSERT INTO item (name) VALUES ('a') RETURNING id, name",
			"INSERT INTO item (name) VALUES ('a'), ('b') RETURNING *",
			"INSERT INTO Item DEFAULT VALUES RETURNING id AS k, name",
			"INSERT INTO item VALUES (DEFAULT, 'a') RETURNING id, name",
			"INSERT INTO item (name) VALUES ('a') ON CONFLICT DO NOTHING RETURNING id, name",

			"INSERT INTO item (name) VALUES ('a') ON CONFLICT (name) DO UPDATE SET name = 'b' RETURNING id, name" })
	void returnedKeysAreKept(String insert) throws Exception {
		List<String> told = Sql.rows(this.connection, insert);
		changeLeader();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		this.connection.commit();
		assertThat(stored("SELECT * FROM item WHERE name IS DISTINCT FROM 'other' ORDER BY id")).isNotEmpty()
			.isEqualTo(told);
	}

	@Test
	void writesMayQueryOtherTables() throws Exception {
		long id = Sql.number(this.connection,
				"INSERT INTO item (name) VALUES ((SELECT 'of ' || id FROM counter WHERE id = 2)) RETURNING id");
		run("INSERT INTO part SELECT " + id + ", 'part ' || id FROM counter");
		changeLeader();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		this.connection.commit();
		assertThat(stored("SELECT name FROM item ORDER BY id")).containsExactly("of 2", "other");
	}

	@Test
	void ownRowsKeepTheirOrder() throws Exception {
		run("INSERT INTO item (name) SELECT 'first' FROM counter WHERE id = 1");
		insertItem("second");
		changeLeader();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		this.connection.commit();
		assertThat(stored("SELECT name FROM item ORDER BY id")).containsExactly("first", "second", "other");
	}

	@ParameterizedTest
	@ValueSource(strings = { "id BIGSERIAL PRIMARY KEY", "id UUID PRIMARY KEY DEFAULT gen_random_uuid()",
			"id BIGINT PRIMARY KEY DEFAULT nextval('numbers')" })
	void keysOfABatchAreKept(String key) throws Exception {
		meanwhile("CREATE SEQUENCE numbers", "CREATE TABLE line (" + key + ", n INT)");
		List<String> told = new ArrayList<>();
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO line (n) VALUES (?)",
				Statement.RETURN_GENERATED_KEYS)) {
			for (int n = 1; n <= 3; n++) {
				insert.setInt(1, n);
				insert.addBatch();
			}
			insert.executeBatch();
			for (ResultSet keys = insert.getGeneratedKeys(); keys.next();) {
				told.add(keys.getString(1));
			}
		}
		changeLeader();
		meanwhile("INSERT INTO line (n) VALUES (0)");
		this.connection.commit();
		assertThat(stored("SELECT id FROM line WHERE n > 0 ORDER BY n")).hasSize(3).isEqualTo(told);
	}

	@Test
	void handoverGivesNoKeyToTwoClients() throws Exception {
		AtomicBoolean running = new AtomicBoolean(true);
		List<Queue<Long>> told = new ArrayList<>();
		List<FutureTask<?>> clients = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			Connection client = connect("applicationName=client" + i);
			client.setAutoCommit(false);
			Queue<Long> keys = new ConcurrentLinkedQueue<>();
			told.add(keys);
			clients.add(new FutureTask<>(() -> {
				while (running.get()) {
					long key = Sql.number(client, "INSERT INTO item DEFAULT VALUES RETURNING id");
					client.commit();
					keys.add(key);
				}
				return null;
			}));
			new Thread(clients.get(i)).start();
		}
		try {
			for (int round = 0; round < 8; round++) {
				for (Queue<Long> keys : told) {
					int before = keys.size();
					Awaiting.until("each client commits",
							() -> keys.size() > before + 1 || clients.stream().anyMatch(FutureTask::isDone));
				}
				changeLeader();
			}
		}
		finally {
			running.set(false);
		}
		for (FutureTask<?> client : clients) {
			client.get();
		}
		assertThat(stored("SELECT id FROM item ORDER BY id"))
			.isEqualTo(told.stream().flatMap(Queue::stream).sorted().map(String::valueOf).toList());
	}

	@Test
	void returnedDefaultsAreKept() throws Exception {
		meanwhile(
				"CREATE TABLE event (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), made TIMESTAMP DEFAULT now(), n INT)");
		List<String> told = Sql.rows(this.connection, "INSERT INTO event (n) VALUES (1) RETURNING id, made");
		changeLeader();
		this.connection.commit();
		assertThat(stored("SELECT id, made FROM event")).isEqualTo(told);
	}

	@Test
	void currvalKnowsAKeptKey() throws Exception {
		run("INSERT INTO item (name) VALUES ('mine') RETURNING id");
		changeLeader();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		assertThat(Sql.number(this.connection, "SELECT lastval()")).isOne();
		assertThat(Sql.number(this.connection, "SELECT currval('item_id_seq')")).isOne();
	}

	@Test
	void keyThatLastvalHasReturnedIsKept() throws Exception {
		run("INSERT INTO part (name) VALUES ('spare')", "INSERT INTO item (name) VALUES ('mine')",
				"INSERT INTO part VALUES (lastval(), 'wheel')");
		changeLeader();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		this.connection.commit();
		assertThat(stored("SELECT item.name FROM item JOIN part ON id = item")).containsExactly("mine");
	}

	@Test
	void nextvalOfASerialIsKept() throws Exception {
		meanwhile("CREATE TABLE s (id BIGSERIAL PRIMARY KEY, name TEXT)");
		run("INSERT INTO s VALUES (nextval('s_id_seq'), 'mine')");
		changeLeader();
		meanwhile("INSERT INTO s VALUES (nextval('s_id_seq'), 'other')", "DELETE FROM s");
		run("INSERT INTO s (name) VALUES ('next')");
		this.connection.commit();
		assertThat(stored("SELECT id FROM s ORDER BY id")).containsExactly("1", "35");
	}

	@Test
	void keyThatNobodyHasReadMayChange() throws Exception {
		run("INSERT INTO item (name) VALUES ('a')", "INSERT INTO item (name) VALUES ('b')");
		cutConnections();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		this.connection.commit();
		assertThat(stored("SELECT name FROM item ORDER BY id")).containsExactly("other", "a", "b");
		assertThat(Sql.number(this.connection, "SELECT lastval()")).isEqualTo(5);
		assertThat(Sql.number(this.connection, "SELECT last_insert_rowid()")).isEqualTo(5);
	}

	@ParameterizedTest
	@CsvSource({ "SMALLSERIAL, false, false", "SMALLSERIAL, true, false", "SMALLSERIAL, false, true",
			"SMALLSERIAL, true, true", "INTEGER, true, false" })
	void upsertTakesNoIdOfAnotherTable(String type, boolean deleted, boolean stepsAside) throws Exception {
		if (stepsAside) {
			begin("rowLocks=false");
		}
		updateSmallAfterAnInsertIntoBig(type);
		changeLeader();
		meanwhile("DELETE FROM small WHERE " + deleted);
		run("UPDATE counter SET n = 1");
		if (stepsAside) {
			Sql.execute(inner(), "INSERT INTO part (name) VALUES ('inner')");
		}
		assertSmallHasSmallIds(100);
	}

	@Test
	void upsertTakesNoIdOfAnotherTableWhenItStepsAside() throws Exception {
		begin("rowLocks=false");
		updateSmallAfterAnInsertIntoBig("SMALLSERIAL");
		Sql.execute(inner(), "INSERT INTO part (name) VALUES ('inner')");
		assertSmallHasSmallIds(4);
	}

	private void updateSmallAfterAnInsertIntoBig(String type) throws Exception {
		meanwhile("CREATE TABLE big (id BIGSERIAL PRIMARY KEY)", "SELECT setval('big_id_seq', 40000)",
				(type.equals("INTEGER") ? "/* verbatim */ " : "") + "CREATE TABLE small (id " + type
						+ " PRIMARY KEY, name TEXT UNIQUE, n INT)",
				"INSERT INTO small (name, n) VALUES ('a', 0)");
		run("INSERT INTO big DEFAULT VALUES", UPSERT, "SELECT name, n FROM small");
	}

	private void assertSmallHasSmallIds(long highest) throws Exception {
		this.connection.commit();
		assertThat(stored("SELECT id FROM big")).containsExactly("40001");
		assertThat(stored("SELECT n FROM small")).containsExactly("1");
		assertThat(Sql.number(this.connection, "INSERT INTO small (name) VALUES ('b') RETURNING id"))
			.isLessThanOrEqualTo(highest);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void idsAfterAnUpsertAreKept(boolean updates) throws Exception {
		meanwhile("CREATE TABLE small (id SERIAL PRIMARY KEY, name TEXT UNIQUE, n INT)",
				"INSERT INTO small (name, n) VALUES ('" + (updates ? "a" : "z") + "', 0)");
		run(UPSERT, "INSERT INTO small (name) VALUES ('b') RETURNING id");
		String mine = "SELECT * FROM small WHERE name <> 'other' ORDER BY id";
		List<String> told = Sql.rows(this.connection, mine);
		changeLeader();
		meanwhile("INSERT INTO small (name) VALUES ('other')");
		this.connection.commit();
		assertThat(stored(mine)).isEqualTo(told);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void keyIsKeptIfOnlyTheConnectionBreaks(boolean byNextval) throws Exception {
		begin("rowLocks=false");
		meanwhile("CREATE TABLE s (id BIGSERIAL PRIMARY KEY, name TEXT)");
		run("INSERT INTO s VALUES (" + (byNextval ? "nextval('s_id_seq')" : "DEFAULT") + ", 'mine') RETURNING id");
		cutConnections();
		meanwhile("INSERT INTO s (name) VALUES ('other')");
		this.connection.commit();
		assertThat(stored("SELECT * FROM s ORDER BY id")).containsExactly("1|mine", "2|other");
	}

}
