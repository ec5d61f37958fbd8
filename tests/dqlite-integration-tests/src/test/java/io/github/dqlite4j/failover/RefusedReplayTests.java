package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.testing.Awaiting;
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
 * A transaction fails with 40001, and leaves nothing, where its replay could be wrong.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class RefusedReplayTests extends ReplayCluster {

	private static final String WRITE = "INSERT INTO part (name) VALUES ('mine')";

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			SELECT n FROM counter                              | UPDATE counter SET n = 1
			SELECT n FROM counter WHERE id = 3                 | INSERT INTO counter VALUES (3, 0)
			UPDATE counter SET n = 1 WHERE n = 0               | UPDATE counter SET n = 7 WHERE id = 1
			UPDATE counter SET n = n + 1 RETURNING n           | UPDATE counter SET n = 7
			INSERT INTO item (name) VALUES ('a')               | INSERT INTO item (name) VALUES ('a')
			UPDATE counter SET n = n + 1                       | ALTER TABLE counter ALTER n TYPE NUMERIC(9, 2)
			""")
	void differentResult(String statement, String interference) throws Exception {
		// once the driver knows the tables, it records no query of the schema
		run(WRITE, statement, "ROLLBACK");
		run(WRITE, statement);
		changeLeader();
		meanwhile(interference);
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			LOCK             | SELECT n FROM counter FOR UPDATE
			LOCK             | SELECT n FROM counter FOR SHARE
			LOCK             | SELECT pg_advisory_xact_lock(1)
			LOCK             | LOCK TABLE counter
			LOCK             | BEGIN IMMEDIATE
			DDL              | CREATE INDEX names ON part (name)
			DDL              | SELECT n FROM counter FOR UPDATE; CREATE INDEX names ON part (name)
			DDL              | SELECT setval('item_id_seq', 50)
			DDL              | PRAGMA defer_foreign_keys = ON
			DDL              | DELETE FROM item; PRAGMA user_version
			TEMPORARY_TABLES | CREATE TEMP TABLE scratch (n INT); COMMIT
			VERSIONS         | CREATE TABLE vc_staged (n INT); COMMIT; DELETE FROM vc_staged
			DIFFERENT_RESULT | INSERT INTO item DEFAULT VALUES; COMMIT; UPDATE counter SET n = last_insert_rowid()
			DIFFERENT_RESULT | INSERT INTO item (name) VALUES ('a') RETURNING name; SELECT currval('item_id_seq')
			DIFFERENT_RESULT | INSERT INTO item (name) SELECT 'n' FROM counter LIMIT 1 RETURNING id
			DIFFERENT_RESULT | INSERT INTO item (name) VALUES ('a'), ('b') ON CONFLICT DO NOTHING RETURNING id
			TOO_LARGE        | INSERT INTO part (name) SELECT 'x' FROM generate_series(1, 10001)
			""")
	void unsuitableStatement(Refusal reason, String statements) throws Exception {
		run(statements.split(";"));
		run(WRITE);
		changeLeader();
		assertCommitRefused(reason);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UPDATE counter SET n = (SELECT max(id) FROM item)",
			"UPDATE counter SET n = newest.id FROM newest", "DELETE FROM item ORDER BY id DESC LIMIT 1" })
	void writeWouldFindTheRowOfAnotherTransaction(String write) throws Exception {
		meanwhile("CREATE VIEW items AS SELECT * FROM Item", "CREATE VIEW newest AS SELECT max(id) AS id FROM items");
		insertItem("mine");
		run(write);
		assertRefusedAfterAnotherInsert();
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "UPDATE counter SET n = (SELECT max(id) FROM item)", "INSERT INTO item (name) VALUES (NULL)" })
	void triggerDependsOnTheOrderOfKeys(String body) throws Exception {
		meanwhile("CREATE TRIGGER follow AFTER INSERT ON part BEGIN " + body + "; END");
		run(WRITE);
		insertItem("mine");
		run(WRITE);
		assertRefusedAfterAnotherInsert();
	}

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE })
	void snapshotWouldHaveALaterKey(int isolation) throws Exception {
		this.connection.setTransactionIsolation(isolation);
		insertItem("mine");
		assertRefusedAfterAnotherInsert();
	}

	@Test
	void ownRowsWouldChangeTheirOrder() throws Exception {
		run("INSERT INTO item (name) VALUES ('a'), ('b') ON CONFLICT DO NOTHING");
		insertItem("last");
		assertRefusedAfterAnotherInsert();
	}

	@ParameterizedTest
	@ValueSource(ints = { 500, 40000 })
	void upsertWouldInsertAboveALaterRow(int idOfAnotherTable) throws Exception {
		meanwhile("CREATE TABLE big (id BIGSERIAL PRIMARY KEY)", "INSERT INTO item (name) VALUES ('a')");
		run("INSERT INTO big VALUES (" + idOfAnotherTable + ")",
				"INSERT INTO item (name) VALUES ('a') ON CONFLICT (name) DO UPDATE SET name = 'a'");
		insertItem("last");
		changeLeader();
		meanwhile("DELETE FROM item");
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
	}

	@ParameterizedTest
	@ValueSource(strings = { "BIGSERIAL PRIMARY KEY", "BIGINT PRIMARY KEY DEFAULT nextval('numbers')",
			"TIMESTAMPTZ DEFAULT now()" })
	void historyWouldHaveTheNewestBalanceInAnOlderRow(String key) throws Exception {
		meanwhile("CREATE SEQUENCE numbers", "CREATE TABLE history (id " + key + ", balance INT)");
		String[] booking = { "UPDATE counter SET n = n + 1 WHERE id = 1",
				"INSERT INTO history (balance) VALUES ((SELECT n FROM counter WHERE id = 1)) RETURNING id" };
		run(booking);
		changeLeader();
		meanwhile(booking);
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
	}

	@ParameterizedTest
	@ValueSource(strings = { "BEGIN DEFERRED; INSERT INTO line (n) VALUES (1)",
			"INSERT INTO line (n) SELECT id FROM counter ORDER BY n RETURNING id" })
	void valueOfASequenceCouldMislead(String statements) throws Exception {
		meanwhile("CREATE SEQUENCE numbers",
				"CREATE TABLE line (id BIGINT PRIMARY KEY DEFAULT nextval('numbers'), n INT)");
		run(statements.split(";"));
		changeLeader();
		meanwhile("INSERT INTO line (n) VALUES (0)", "UPDATE counter SET n = -id");
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
	}

	private void assertRefusedAfterAnotherInsert() throws Exception {
		changeLeader();
		meanwhile("INSERT INTO item (name) VALUES ('other')");
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
	}

	@Test
	void switchedOff() throws Exception {
		begin("replay=false");
		run(WRITE);
		changeLeader();
		assertCommitRefused(Refusal.DISABLED);
	}

	@Test
	void recordHasReachedItsLimit() throws Exception {
		try (PreparedStatement query = this.connection.prepareStatement("SELECT length(?)")) {
			run(WRITE);
			query.setString(1, "x".repeat(Recording.MAX_LENGTH / 8));
			for (int i = 0; i < 8; i++) {
				query.execute();
			}
		}
		changeLeader();
		assertCommitRefused(Refusal.TOO_LARGE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "REPEATABLE_READ", "SERIALIZABLE", "BEGIN DEFERRED", "transactionMode=deferred" })
	void readOnlyTransactionThatAskedForASnapshotNeverMixesTwoStates(String request) throws Exception {
		begin(request.contains("=") ? request : "replay=true");
		this.connection.setReadOnly(true);
		switch (request) {
			case "REPEATABLE_READ" -> this.connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
			case "SERIALIZABLE" -> this.connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
			default -> run(request.contains("=") ? "BEGIN" : request);
		}
		run("SELECT n FROM counter WHERE id = 1");
		changeLeader();
		meanwhile("UPDATE counter SET n = n + 1");
		assertRefused(Refusal.DIFFERENT_RESULT, () -> run("SELECT n FROM counter WHERE id = 2"));
	}

	@Test
	void rollbackNeedsNoReplay() throws Exception {
		run(WRITE, "SELECT n FROM counter");
		changeLeader();
		meanwhile("UPDATE counter SET n = 1");
		this.connection.rollback();
		assertThat(Sql.rows(this.connection, "SELECT DISTINCT n FROM counter")).containsExactly("1");
	}

	@Test
	void violationThatIsGone() throws Exception {
		begin("abortOnError=false");
		meanwhile("INSERT INTO item (name) VALUES ('a'), ('b')");
		run(WRITE);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run("UPDATE item SET name = 'a'"));
		changeLeader();
		meanwhile("DELETE FROM item");
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
	}

	@Test
	void caughtError() throws Exception {
		begin("abortOnError=false");
		run(WRITE);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run("SELECT 1 / n FROM counter"));
		changeLeader();
		meanwhile("UPDATE counter SET n = 1");
		assertCommitRefused(Refusal.FAILED_STATEMENT);
	}

	@Test
	void readOnAnotherConnectionWouldLoseAnUpdate() throws Exception {
		run(WRITE);
		long read = Sql.number(this.other, "SELECT n FROM counter WHERE id = 1");
		changeLeader();
		meanwhile("UPDATE counter SET n = n + 1");
		assertRefused(Refusal.OTHER_CONNECTION, () -> run("UPDATE counter SET n = " + (read + 1)));
	}

	@Test
	void innerAndOuterTransaction() throws Exception {
		Connection outer = connect("replay=true");
		outer.setAutoCommit(false);
		Sql.execute(outer, WRITE);
		run(WRITE);
		changeLeader();
		assertCommitRefused(Refusal.OTHER_CONNECTION);
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(outer::commit);
		assertThat(counts().refusals(Refusal.OTHER_CONNECTION)).isEqualTo(2);
	}

	@Test
	void transactionThatHasSteppedAside() throws Exception {
		begin("rowLocks=false");
		run(WRITE);
		Sql.execute(inner(), "UPDATE counter SET n = 1");
		run(WRITE);
		changeLeader();
		assertCommitRefused(Refusal.OTHER_CONNECTION);
	}

	@Test
	void actionOfVersions() throws Exception {
		run(WRITE);
		this.connection.unwrap(DqliteConnection.class).actions().afterWrites(() -> run("UPDATE counter SET n = 1"));
		changeLeader();
		assertCommitRefused(Refusal.VERSIONS);
	}

	@Test
	void lossDuringAnActionOfVersions() throws Exception {
		run(WRITE);
		assertRefused(Refusal.VERSIONS,
				() -> this.connection.unwrap(DqliteConnection.class).actions().afterWrites(() -> {
					run("UPDATE counter SET n = 1");
					changeLeader();
					run(WRITE);
				}));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void halfReadResult(boolean readsOn) throws Exception {
		run(WRITE);
		ResultSet rows = this.connection.createStatement()
			.executeQuery("SELECT zeroblob(10000) FROM generate_series(1, 100000)");
		rows.next();
		cutConnections();
		assertRefused(Refusal.OPEN_RESULT, () -> {
			while (readsOn && rows.next()) {
				rows.getBytes(1);
			}
			run(WRITE);
		});
	}

	@Test
	void secondBrokenConnection() throws Exception {
		run(WRITE);
		cutConnections();
		run(WRITE);
		cutConnections();
		assertRefused(Refusal.SECOND_FAILURE, () -> run(WRITE));
	}

	@Test
	void keyIsNotKeptIfItsCounterWasRestartedAndHasGivenItAgain() throws Exception {
		run("INSERT INTO item (name) VALUES ('a'), ('b') RETURNING id");
		changeLeader();
		meanwhile("ALTER SEQUENCE item_id_seq RESTART", "INSERT INTO item (name) VALUES ('other')", "DELETE FROM item");
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
	}

	@Test
	void keptKeyReplacesNoRow() throws Exception {
		meanwhile("/* verbatim */ CREATE TABLE plain (id INTEGER PRIMARY KEY ON CONFLICT REPLACE, name TEXT)");
		run("INSERT INTO plain (name) VALUES ('mine') RETURNING id");
		changeLeader();
		meanwhile("INSERT INTO plain (name) VALUES ('other')");
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
		assertThat(stored("SELECT name FROM plain")).containsExactly("other");
	}

	@Test
	void calculatedResultIsNotStoredInItsColumn() throws Exception {
		meanwhile("CREATE TABLE token (code TEXT DEFAULT (hex(randomblob(16))))");
		run("INSERT INTO token DEFAULT VALUES RETURNING substr(code, 1, 20) AS code");
		changeLeader();
		assertCommitRefused(Refusal.DIFFERENT_RESULT);
	}

	@Test
	void foreignKeysThatWereDeferredBeforeItBegan() throws Exception {
		this.connection.setAutoCommit(true);
		run("PRAGMA defer_foreign_keys = ON");
		this.connection.setAutoCommit(false);
		run(WRITE);
		changeLeader();
		assertCommitRefused(Refusal.DDL);
	}

	@Test
	void refusedReplayFreesTheLockAtOnce() throws Exception {
		run("DELETE FROM counter WHERE id = 2", "SELECT n FROM counter");
		changeLeader();
		meanwhile("UPDATE counter SET n = 1");

		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(() -> run(WRITE));
		assertThat(stored("DELETE FROM counter RETURNING id")).containsExactly("1", "2");
	}

	@Test
	void endedByTheNode() throws Exception {
		begin("applicationName=ended");
		run(WRITE);
		NodeAddress leader = NodeAddress.parse(this.proxied.cluster().leader().address());
		ClusterAdministration operator = new ClusterAdministration(List.of(leader), Awaiting.DEADLINE);
		for (OpenConnection open : operator.connections(leader)) {
			if (open.client().startsWith("ended,")) {
				operator.endConnection(leader, open.id());
			}
		}
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(WRITE));
		assertThat(counts().replays()).isZero();
	}

	@Test
	void timeoutIsNoFailover() throws Exception {
		run(WRITE);
		this.connection.setNetworkTimeout(Runnable::run, 300);
		assertThatExceptionOfType(SQLTimeoutException.class)
			.isThrownBy(() -> run("SELECT count(*) FROM generate_series(1, 2000000000)"));
		assertThat(counts().replays()).isZero();
	}

	private void assertCommitRefused(Refusal reason) throws Exception {
		assertRefused(reason, this.connection::commit);
		meanwhile("INSERT INTO part (name) VALUES ('other')");
		assertThat(stored("SELECT name FROM part")).containsExactly("other");
	}

}
