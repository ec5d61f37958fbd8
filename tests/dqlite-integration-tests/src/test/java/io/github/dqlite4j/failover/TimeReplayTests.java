package io.github.dqlite4j.failover;

import java.sql.PreparedStatement;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A replay keeps the times of its transaction, unless they could mislead a write.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class TimeReplayTests extends ReplayCluster {

	private static final String MINE = "SELECT * FROM job WHERE name <> 'other' ORDER BY name";

	private static final String OTHER = "INSERT INTO job (name, at) VALUES ('other', now())";

	private static final String INSERT_ONCE = "INSERT INTO job (name, at) SELECT 'k', now() "
			+ "WHERE NOT EXISTS (SELECT 1 FROM job WHERE name = 'k')";

	private static final String UPDATE_NEWEST = "UPDATE job SET n = 1 WHERE at = (SELECT max(at) FROM job)";

	private static final String NEWEST = "(SELECT name FROM job ORDER BY at DESC LIMIT 1)";

	@BeforeEach
	void createJobs() throws Exception {
		meanwhile("""
				CREATE TABLE job (id SERIAL PRIMARY KEY, name TEXT, n INT, at TIMESTAMPTZ, due TIMESTAMP);
				INSERT INTO job (name, n, at, due) VALUES ('a', 0, now(), now() + interval '1 year')""");
	}

	@ParameterizedTest
	@ValueSource(strings = { INSERT_ONCE, INSERT_ONCE + " RETURNING id, at", INSERT_ONCE + "; " + INSERT_ONCE,
			"INSERT INTO job (name, due) SELECT 'k', now() + interval '1 hour' WHERE (SELECT count(*) FROM job) < 9" })
	void conditionalInsertGoesOnIfItsConditionHolds(String statements) throws Exception {
		run(statements.split(";"));
		assertSameRowsAfter(OTHER);
	}

	@Test
	void triggerGetsTheSameTimeAndZoneOnTheNextLeader() throws Exception {
		meanwhile(SqlParser.verbatim("CREATE TRIGGER stamp AFTER INSERT ON job BEGIN UPDATE job"
				+ " SET at = dqlite_transaction_time(), n = length(dqlite_session_zone()) WHERE id = new.id; END"));
		run("SELECT now()", "INSERT INTO job (name) VALUES ('k')");
		assertSameRowsAfter(OTHER);
	}

	@Test
	void conditionalInsertMayLeaveColumnsToDefaults() throws Exception {
		meanwhile("ALTER TABLE job ALTER due SET DEFAULT now()");
		run(INSERT_ONCE);
		assertSameRowsAfter(OTHER);
	}

	@Test
	void insertThatQueriesItsTableMayLeaveColumnsToDefaults() throws Exception {
		meanwhile("ALTER TABLE job ALTER due SET DEFAULT now()");
		run("INSERT INTO job (name, n, at) SELECT 'k', max(n) + 1, now() FROM job");
		assertSameRowsAfter("UPDATE counter SET n = 1");
	}

	@Test
	void conditionalInsertFailsIfAnotherWasFirst() throws Exception {
		run(INSERT_ONCE);
		assertRefusedAfter(INSERT_ONCE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UPDATE job SET at = now() WHERE id = (SELECT min(id) FROM job WHERE n = 0)",
			"UPDATE job SET due = now() WHERE id IN (SELECT id FROM job WHERE at > now() - interval '1 day')",
			"INSERT INTO job (name, n, at) SELECT 'k', max(n) + 1, now() FROM job" })
	void writeMayQueryItsTableIfThatHasNoLaterTime(String write) throws Exception {
		run(write);
		assertSameRowsAfter("UPDATE counter SET n = 1");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			TIMESTAMPTZ | now()
			TIMESTAMP   | now()
			TIMESTAMP   | localtimestamp
			TIMESTAMP   | now() AT TIME ZONE 'Asia/Tokyo'
			TEXT        | now()::text
			TIME        | localtime
			TIMESTAMPTZ | now() + interval '1 day'
			TIMESTAMPTZ | now() - interval '1 day'
			NUMERIC     | extract(epoch FROM now())
			""")
	void writeOnlyFailsIfItWouldFindTheLaterTimeOfAnother(String type, String time) throws Exception {
		meanwhile("CREATE TABLE log (at " + type + ", n INT)");
		String update = UPDATE_NEWEST.replace("job", "log");
		String insert = "INSERT INTO log VALUES (" + time + ", 0)";
		run(insert, update);
		changeLeader();
		this.connection.commit();
		run("INSERT INTO log SELECT " + time + ", 0", update);
		assertRefusedAfter(insert);
	}

	@ParameterizedTest
	@ValueSource(strings = { NEWEST + " WHERE 1 = 1", "count(*) WHERE " + NEWEST + " = 'a'",
			"'x' WHERE " + NEWEST + " = 'a' UNION ALL SELECT 'y' WHERE " + NEWEST + " <> 'a'",
			"id FROM counter WHERE (id = 1) = (" + NEWEST + " = 'a')" })
	void countDoesNotConfirmWhatAnInsertHasStored(String selection) throws Exception {
		run("UPDATE job SET at = now()", "INSERT INTO part (name) SELECT " + selection);
		assertRefusedAfter(OTHER);
	}

	@Test
	void countDoesNotConfirmAConditionIfATriggerLeavesTheRowOut() throws Exception {
		meanwhile(
				"CREATE TRIGGER divert BEFORE INSERT ON part BEGIN UPDATE counter SET n = 1; SELECT RAISE(IGNORE); END");
		run("UPDATE job SET at = now()", "INSERT INTO part (name) SELECT 'x' WHERE " + NEWEST + " = 'a'");
		assertRefusedAfter(OTHER);
	}

	@Test
	void largeTableIsNotSearchedForALaterTime() throws Exception {
		meanwhile("INSERT INTO job (n) SELECT 0 FROM generate_series(1, 100000)");
		run("UPDATE job SET at = now() WHERE id = (SELECT min(id) FROM job)");
		assertRefusedAfter("UPDATE counter SET n = 1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "AFTER INSERT ON part", "AFTER DELETE ON job", "AFTER UPDATE OF name ON job" })
	void triggerThatDoesNotFireIsIgnored(String event) throws Exception {
		meanwhile("CREATE TRIGGER follow " + event + " BEGIN " + UPDATE_NEWEST + "; END");
		run("UPDATE job SET at = now() WHERE id = 1");
		assertSameRowsAfter(OTHER);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UPDATE part SET name = 'x'", "UPDATE counter SET n = 1", "DELETE FROM owner" })
	void triggerWouldFindTheLaterTimeOfAnother(String write) throws Exception {
		meanwhile("CREATE TABLE owner (id INT PRIMARY KEY)", "INSERT INTO owner VALUES (1)",
				"ALTER TABLE part ADD owner INT REFERENCES owner ON DELETE SET NULL",
				"INSERT INTO part (owner) VALUES (1)",
				"CREATE TRIGGER pass_on AFTER UPDATE ON counter BEGIN UPDATE part SET name = 'x'; END",
				"CREATE TRIGGER \"Follow it\" AFTER UPDATE ON part BEGIN " + UPDATE_NEWEST + "; END");
		run("UPDATE job SET at = now() WHERE id = 1", write);
		assertRefusedAfter(OTHER);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UPDATE job SET n = 1 WHERE id = 1", "UPDATE job SET n = 1 WHERE id = 1 RETURNING at, due",
			"UPDATE job SET n = 1 WHERE id = 1; " + MINE + "; UPDATE job SET n = 2 WHERE id = 1",
			"INSERT INTO job (name) VALUES ('b'); UPDATE job SET n = 1 WHERE name = 'b'",
			"INSERT INTO job (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET n = 1" })
	void timeOfATriggerIsKept(String statements) throws Exception {
		createTimeTrigger();
		run(statements.split(";"));
		assertSameRowsAfter(OTHER);
	}

	@Test
	void timeOfATriggerIsKeptThroughAnInnerTransactionAfterTheReplay() throws Exception {
		begin("rowLocks=false");
		createTimeTrigger();
		run("UPDATE job SET n = 1 WHERE n = 0");
		List<String> told = Sql.rows(this.connection, MINE);
		changeLeader();
		run("UPDATE counter SET n = 1");
		Sql.execute(inner(), OTHER);
		this.connection.commit();
		assertThat(stored(MINE)).isEqualTo(told);
	}

	@Test
	void writeWithTheTimeOfATriggerMayQueryItsTable() throws Exception {
		createTimeTrigger();
		run("UPDATE job SET n = 1 WHERE id = (SELECT min(id) FROM job)");
		assertSameRowsAfter("UPDATE counter SET n = 1");
	}

	@Test
	void keptTimeOfATriggerIsThatOfEachExecution() throws Exception {
		createTimeTrigger();
		meanwhile("CREATE TRIGGER tally AFTER UPDATE ON job BEGIN UPDATE counter SET n = n + 1 WHERE id = 1; END");
		try (PreparedStatement update = this.connection.prepareStatement("UPDATE job SET n = ? WHERE id = 1")) {
			for (int n = 1; n <= 3; n++) {
				update.setInt(1, n);
				update.addBatch();
			}
			update.executeBatch();
		}
		assertThat(Sql.number(this.connection,
				"SELECT count(*) FROM job WHERE id = 1 AND at > now() AND at <= clock_timestamp()"))
			.isOne();
		assertSameRowsAfter(OTHER);
		assertThat(stored("SELECT n FROM counter WHERE id = 1")).containsExactly("3");
	}

	@Test
	void timeOfATriggerIsTakenAnewIfItWouldMislead() throws Exception {
		createTimeTrigger();
		run("UPDATE job SET n = 2 WHERE id = 1", UPDATE_NEWEST);
		changeLeader();
		meanwhile(OTHER);
		this.connection.commit();
		assertThat(stored("SELECT name FROM job WHERE n = 1")).containsExactly("a");
	}

	@Test
	void timeOfATriggerThatWasReadWouldMislead() throws Exception {
		createTimeTrigger();
		run("UPDATE job SET n = 2 WHERE id = 1", UPDATE_NEWEST, MINE);
		assertRefusedAfter(OTHER);
	}

	@Test
	void timeOfARowDoesNotGoBack() throws Exception {
		createTimeTrigger();
		run("UPDATE job SET n = 1");
		changeLeader();
		String later = stored("UPDATE job SET n = 2 RETURNING at::text").get(0);
		this.connection.commit();
		assertThat(stored("SELECT n FROM job WHERE at > '" + later + "'")).containsExactly("1");
	}

	@Test
	void timeThatWasReadWouldGoBack() throws Exception {
		createTimeTrigger();
		run("UPDATE job SET n = 1", MINE);
		assertRefusedAfter("UPDATE job SET n = 1");
	}

	@Test
	void timeThatTheEngineHasSetAndThatWasReadIsLost() throws Exception {
		run("UPDATE job SET at = clock_timestamp()", MINE);
		assertRefusedAfter("UPDATE counter SET n = 1");
	}

	private void createTimeTrigger() throws Exception {
		meanwhile("""
				CREATE FUNCTION touch() RETURNS trigger AS $$
				BEGIN NEW.at := now(); NEW.due := now(); RETURN NEW; END $$ LANGUAGE plpgsql;
				CREATE TRIGGER touch BEFORE INSERT OR UPDATE ON job FOR EACH ROW EXECUTE FUNCTION touch()""");
	}

	private void assertSameRowsAfter(String interference) throws Exception {
		List<String> told = Sql.rows(this.connection, MINE);
		changeLeader();
		meanwhile(interference);
		this.connection.commit();
		assertThat(stored(MINE)).isEqualTo(told);
		assertThat(counts().replays()).isOne();
	}

	private void assertRefusedAfter(String interference) throws Exception {
		changeLeader();
		meanwhile(interference);
		assertRefused(Refusal.DIFFERENT_RESULT, this.connection::commit);
	}

}
