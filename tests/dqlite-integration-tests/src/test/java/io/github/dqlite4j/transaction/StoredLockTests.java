package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for locks in views and triggers, on the engine and on the development node.
 */
@Tag("slow")
class StoredLockTests {

	private static final String ROWS = "busyTimeout=5m";

	private static final String ONE_LOCK = ROWS + "&rowLocks=false";

	private static final String NEXT_SEAT = "create view next_seat as "
			+ "select id from seat where not taken order by id limit 1 for update skip locked";

	private static final String OVERLAP = "exists (select 1 from stay s where s.seat = new.seat and s.a < new.b and new.a < s.b)";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private final List<SteppedClient> clients = new ArrayList<>();

	private Connection owner;

	@BeforeEach
	void createTables() throws SQLException {
		this.owner = node.connect("?" + ROWS);
		Sql.execute(this.owner, "create table seat (id bigint primary key, taken boolean default false)",
				"insert into seat (id) values (1), (2), (3)", "create table stay (seat bigint, a int, b int)");
	}

	@AfterEach
	void close() throws SQLException {
		for (SteppedClient client : this.clients) {
			client.close();
		}
	}

	@ParameterizedTest
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	@ValueSource(strings = { "select id from next_seat", "select n.id from seat s join next_seat n on n.id = s.id",
			"select id from outer_view", "select id from seat where id = (select id from next_seat) for share",
			"update seat set taken = true where id in (select id from next_seat) returning id",
			"select id from untaken" })
	void viewSkipsTheRowsOfOthers(String sql) throws Exception {
		Sql.execute(this.owner, NEXT_SEAT, "create view outer_view (id) as select id::bigint from next_seat",
				"create view untaken as select id from seat where pg_try_advisory_xact_lock(id) limit 1");
		assertThat(client(ROWS).answerTo(sql)).isEqualTo("[1]");
		assertThat(client(ROWS).answerTo(sql)).isEqualTo("[2]");
		assertThat(Sql.rows(node.connect("?" + ROWS), sql)).containsExactly("3");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			select id from seat where id = 1 for update                   | true
			select id from seat where id = 1 for update                   | false
			select id, pg_advisory_xact_lock(id) from seat where id = 1   | true
			select id, pg_advisory_xact_lock(id) from seat where id = 1   | false
			select min(id) as id from seat for update                     | true
			""")
	void readerOfAViewWaitsForAnother(String query, boolean rowLocks) throws Exception {
		Sql.execute(node.url(), "create view held as " + query);
		SteppedClient holder = client(rowLocks ? ROWS : ONE_LOCK).runs("select id from held");
		SteppedClient waiter = client(rowLocks ? ROWS : ONE_LOCK).waitsIn("select id from held");
		holder.runs("commit");
		assertThat(waiter.answer()).isEqualTo("[1]");
	}

	/**
	 * PostgreSQL would lock only the rows that the reader takes.
	 */
	@ParameterizedTest
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	@ValueSource(strings = { "select id from open_seat order by id limit 1", "select id from open_seat where id < 3",
			"select o.id from open_seat o join (values (1), (2)) v (id) on v.id = o.id",
			"select * from (select id from open_seat) o where id < 3", "select id from untaken where id < 3" })
	void readerOfAPartOfAViewMissesNoRow(String sql) throws Exception {
		Sql.execute(this.owner, "create view open_seat as select id from seat where not taken for update skip locked",
				"create view untaken as select id from seat where not taken and pg_try_advisory_xact_lock(id)");
		SteppedClient holder = client(ROWS).runs(sql, "update seat set taken = true where id = 1");
		SteppedClient waiter = client(ROWS).waitsIn(sql);
		holder.runs("commit");
		assertThat(waiter.answer()).isEqualTo("[2]");
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void viewLocksOnlyItsRowsAfterARename() throws Exception {
		Sql.execute(this.owner, NEXT_SEAT, "alter table seat rename column taken to sold",
				"alter table seat rename to place");
		client(ROWS).runs("select id from next_seat");
		assertThat(client(ROWS).runs("select id from next_seat").answer()).isEqualTo("[2]");
	}

	@Test
	void viewStillLocksAfterAVerbatimRename() throws Exception {
		Sql.execute(this.owner, NEXT_SEAT, "/* verbatim */ alter table seat rename column taken to sold");
		SteppedClient holder = client(ROWS).runs("select id from next_seat");
		SteppedClient waiter = client(ROWS).waitsIn("select id from next_seat");
		holder.runs("update seat set sold = true where id = 1", "commit");
		assertThat(waiter.answer()).isEqualTo("[2]");
	}

	@Test
	void viewIsPlainSqliteAndNeedsAWriter() throws Exception {
		Sql.execute(this.owner, NEXT_SEAT);
		this.owner.setReadOnly(true);
		assertThat(Sql.rows(this.owner, "/* verbatim */ select id from next_seat")).containsExactly("1");
		try (ResultSet columns = this.owner.getMetaData().getColumns(null, null, "next_seat", null)) {
			assertThat(columns.next()).isTrue();
		}
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.rows(this.owner, "select id from next_seat"))
			.extracting(SQLException::getSQLState)
			.isEqualTo("25006");
	}

	@ParameterizedTest
	@ValueSource(strings = { "perform 1 from seat where id = new.seat for update;",
			"perform pg_advisory_xact_lock(hashtext('stay'), new.seat::int);",
			"if new.a > 0 then perform pg_advisory_xact_lock(new.seat); end if;",
			"if not exists (select 1 from seat where id = new.seat for no key update) then raise exception 'no seat'; end if;" })
	void triggerFunctionKeepsOverlapsOut(String lock) throws Exception {
		Sql.execute(this.owner, "create function guard() returns trigger as $$ begin " + lock + " if " + OVERLAP
				+ " then raise exception 'overlap' using errcode = '23P01'; end if; return new; end $$ language plpgsql",
				"create trigger guard before insert on stay for each row execute function guard()");
		assertThat(secondOfTwoOverlaps()).startsWith("23P01 overlap");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "select pg_advisory_xact_lock(new.seat)", "select 1 from seat where id = new.seat for update" })
	void adviceForExcludeKeepsOverlapsOut(String lock) throws Exception {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.owner, "create table t (a int, exclude using gist (a with =))"))
			.withMessageContaining("PERFORM pg_advisory_xact_lock(");
		Sql.execute(
				this.owner, "create trigger guard before insert on stay begin " + lock
						+ "; select raise(abort, 'overlap') where " + OVERLAP + "; end",
				"alter table stay rename a to a2", "alter table stay rename a2 to a");
		assertThat(secondOfTwoOverlaps()).startsWith("23").contains("overlap");
	}

	@Test
	void triggerFollowsTheTableThatItLocks() throws Exception {
		Sql.execute(this.owner,
				"create trigger guard before insert on stay begin select 1 from seat where id = new.seat for update; end",
				"alter table seat rename to chair", "create table seat (id bigint primary key)",
				"alter table chair alter column taken set not null");
		SteppedClient holder = client(ROWS).runs("insert into stay values (1, 1, 3)");
		SteppedClient waiter = client(ROWS).waitsIn("delete from chair where id = 1");
		holder.runs("commit");
		assertThat(waiter.answer()).isEqualTo("1");
	}

	private String secondOfTwoOverlaps() throws Exception {
		Sql.execute(this.owner, "insert into stay values (1, 8, 9)");
		SteppedClient first = client(ROWS).runs("insert into stay values (1, 1, 3)");
		if (!InProcessNode.isDevelopment()) {
			client(ROWS).runs("insert into stay values (2, 1, 3)", "commit");
		}
		SteppedClient second = client(ROWS).waitsIn("insert into stay values (3, 1, 3), (1, 2, 4)");
		first.runs("commit");
		return second.answer();
	}

	@ParameterizedTest
	@ValueSource(strings = { "select count(*) from seat for update", "select 1 for update", "select id from next_seat",
			"select distinct on (taken) id from seat for update", "select pg_advisory_xact_lock(own_hash(new.seat))" })
	void triggerWhoseLockHasNoKnownRowsIsRefused(String statement) throws Exception {
		Sql.execute(this.owner, NEXT_SEAT);
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.owner,
					"create trigger guard before insert on stay begin " + statement + "; end"))
			.withMessageContaining("In the trigger, lock the rows of a table by a plain query");
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void anotherEngineRefusesTheTriggerAndLocksForTheView() throws Exception {
		String trigger = "create trigger guard before insert on stay begin %s select raise(abort, 'overlap') where "
				+ OVERLAP + "; end";
		try (EarlierEngineProxy proxy = EarlierEngineProxy.withoutIntroduction(node.address());
				Connection foreign = DriverManager
					.getConnection("jdbc:dqlite://" + proxy.address() + "/" + node.database())) {
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(foreign, trigger.formatted("select pg_advisory_xact_lock(new.seat);")))
				.withMessageContainingAll("trigger guard", "remove the lock");
			Sql.execute(foreign, trigger.formatted(""), NEXT_SEAT);
			foreign.setAutoCommit(false);
			assertThat(Sql.rows(foreign, "select id from next_seat")).containsExactly("1");
			SteppedClient waiter = client(ROWS).waitsIn("insert into stay values (1, 2, 4)");
			Sql.execute(foreign, "insert into stay values (1, 1, 3)");
			foreign.commit();
			assertThat(waiter.answer()).contains("overlap");
		}
	}

	@Test
	void triggerThatWasStoredUntranslatedIsNamed() throws Exception {
		String trigger = "create trigger guard before insert on stay begin select pg_advisory_xact_lock(new.seat); end";
		Sql.execute(this.owner, "/* verbatim */ " + trigger);
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.owner, "insert into stay values (1, 1, 2)"))
			.withMessageContainingAll("trigger guard on stay", "create it again");
		try (PreparedStatement batch = this.owner.prepareStatement("insert into stay values (1, 1, 2)")) {
			batch.addBatch();
			batch.addBatch();
			assertThatExceptionOfType(SQLException.class).isThrownBy(batch::executeBatch)
				.withMessageContaining("trigger guard on stay");
		}
		Sql.execute(this.owner, "drop trigger guard", trigger, "insert into stay values (1, 1, 2)");
	}

	@Test
	void triggerThatAnEarlierReleaseHasStoredLocks() throws Exception {
		Sql.execute(this.owner, "/* verbatim */ CREATE TRIGGER guard before insert on stay begin "
				+ "WITH dqlite_found(c1, r1) AS (select 1, `seat`._rowid_ from seat where id = new.seat LIMIT -1), "
				+ "dqlite_locked AS MATERIALIZED (SELECT * FROM dqlite_found WHERE dqlite_lock_row('UPDATE', 'WAIT', 'seat', r1)) "
				+ "SELECT c1 AS `1` FROM dqlite_locked WHERE 1; select raise(abort, 'overlap') where " + OVERLAP
				+ "; end");
		assertThat(secondOfTwoOverlaps()).contains("overlap");
	}

	private SteppedClient client(String options) throws SQLException {
		SteppedClient client = new SteppedClient(node, options);
		this.clients.add(client);
		return client;
	}

}
