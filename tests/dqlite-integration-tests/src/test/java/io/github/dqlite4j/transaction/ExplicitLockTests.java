package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@code FOR UPDATE} and advisory locks with row locks.
 */
class ExplicitLockTests {

	private static final String ROWS = "busyTimeout=5m";

	private static final String CLAIM = "select id from job where not done order by id limit 2 for update skip locked";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final List<SteppedClient> clients = new ArrayList<>();

	private Connection reader;

	@BeforeEach
	void createTables() throws SQLException {
		this.reader = node.connect("?" + ROWS);
		Sql.execute(this.reader, "create table queue (name text primary key, price numeric(6, 2))",
				"create table job (id bigint primary key, queue text references queue, Rank int, done boolean default false, due timestamp)",
				"create table log (job bigint unique)", "create view open_job as select * from job where not done",
				"insert into queue values ('a', 1.5), ('b', 2), ('c', 3)",
				"insert into job (id, queue, rank, due) values (1, 'a', 40, '2027-01-02 03:04'), (2, 'a', 30, null), "
						+ "(3, 'b', 20, null), (4, null, 10, null)");
	}

	@AfterEach
	void close() throws SQLException {
		for (SteppedClient client : this.clients) {
			client.close();
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					select id from job where id = 2 for update                                               | 2       |
					select id from job where id = 9 for update                                               |         |
					select id from public.job j where rank > 25 for no key update of j                       | 1 2     |
					select id from job order by rank limit 2 for share                                       | 3 4     |
					select id from job order by id desc for update limit 1                                   | 4       |
					select id from job order by rank limit 1 offset 1 for update                             | 3 4     |
					select id from job order by 1 fetch first 1 row only for update nowait                   | 1       |
					select * from job join queue q on q.name = queue where price < 2 for update              | 1 2     | a
					select id from job join queue q on q.name = queue where id = 3 for update of q           |         | b
					select id from job, queue where name = queue and id = 3 for update of job for share of queue | 3   | b
					select id from job left join queue on name = queue where id > 2 for update of job        | 3 4     |
					select j.id from job j join (queue q join job k on k.queue = q.name) on k.id = j.id + 1 where j.id = 2 for update | 2 3 | b
					select id from job where queue in (select name from queue where price = 2) for update    | 3       |
					select id from job where queue in (select name from queue where price = 2 for update)    |         | b
					select (select price from queue where name = queue for update) from job where id > 1     |         | a b
					select count(*) from (select id from job order by rank limit 1 for update) as j          | 4       |
					select j.id from job j join unnest(array[1, 3]) as u(id) on u.id = j.id for update       | 1 3     |
					with q as (select name from queue) select id from job join q on name = queue for update  | 1 2 3   |
					with j as (select id from job where id < 3 for update) select count(*) from j            | 1 2     |
					update job set done = true where id = (select id from job order by rank limit 1 for update skip locked) | 4 |
					update queue set price = 0 where name in (select queue from job where rank = 20 for update) | 3    | b
					delete from job where id in (select id from job order by id limit 2 for update skip locked) | 1 2  |
					with n as (select id from job order by id limit 1 for update skip locked) update job set done = true from n where n.id = job.id | 1 |
					with n as (update job set done = true where id in (select min(id) from (select id from job for update skip locked limit 1) j) returning id) select id from n | 1 |
					with x as (select id from job order by id limit 1 for update skip locked), u as (update job set done = true where id in (select id from x) returning id) select id from u | 1 |
					insert into log select id from job where id > 2 for share on conflict do nothing         | 3 4     |
					""")
	void locksTheRowsThatPostgreSqlLocks(String sql, String jobs, String queues) throws Exception {
		client().runs(sql);
		SteppedClient other = client();
		assertThat(other.answerTo("select id from job order by id for update skip locked"))
			.isEqualTo(without(jobs, "1", "2", "3", "4"));
		assertThat(other.answerTo("select name from queue order by name for update skip locked"))
			.isEqualTo(without(queues, "a", "b", "c"));
	}

	private static String without(String locked, String... all) {
		return List.of(all).stream().filter((row) -> locked == null || !locked.contains(row)).toList().toString();
	}

	@ParameterizedTest
	@ValueSource(strings = { "select * from job order by id", "select RANK, rank as rAnk, j.id, j.id from job j",
			"select q.*, price * 2, lower(name), 1, 'x' as y, due, done from queue q join job on name = queue order by price desc, id",
			"select name, (select count(*) from job where queue = name) from queue order by 2, 1 limit 2" })
	void resultIsThatWithoutTheClause(String query) throws Exception {
		assertThat(describe(this.reader, query + " for update")).isEqualTo(describe(this.reader, query));
	}

	private static List<Object> describe(Connection connection, String query) throws SQLException {
		List<Object> all = new ArrayList<>();
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
			ResultSetMetaData columns = rows.getMetaData();
			while (rows.next()) {
				for (int i = 1; i <= columns.getColumnCount(); i++) {
					all.add(columns.getColumnLabel(i) + " " + columns.getTableName(i) + " "
							+ columns.getColumnTypeName(i));
					all.add(rows.getObject(i));
				}
			}
		}
		return all;
	}

	@Test
	void workersOfAQueueSkipEachOthersJobs() throws Exception {
		SteppedClient first = client();
		SteppedClient second = client();
		assertThat(first.answerTo(CLAIM)).isEqualTo("[1, 2]");
		assertThat(second.answerTo(CLAIM)).isEqualTo("[3, 4]");
		assertThat(client().answerTo(CLAIM)).isEqualTo("[]");
		assertThat(Sql.rows(this.reader, CLAIM)).isEmpty();
		client().runs("insert into job (id) values (5)", "commit");
		first.runs("update job set done = true where id = 1", "commit");
		assertThat(client().answerTo(CLAIM)).isEqualTo("[2, 5]");
	}

	@Test
	void queryLocksNoMoreRowsThanItsStatementMayReturn() throws Exception {
		try (Statement statement = client().connection.createStatement()) {
			statement.setMaxRows(1);
			statement.executeQuery("select id from job order by id for update skip locked").close();
			assertThat(client().answerTo(CLAIM)).isEqualTo("[2, 3]");
		}
	}

	@Test
	void waiterSeesTheNewState() throws Exception {
		SteppedClient holder = client().runs("select id from job where id < 3 for update");
		SteppedClient waiter = client().waitsIn("select id, rank from job where not done and id < 3 for update");
		holder.runs("update job set done = (id = 1), rank = 0 where id < 3", "commit");
		assertThat(waiter.answer()).isEqualTo("[2|0]");
	}

	@Test
	void waiterGetsEachRowOfALargeResultOnce() throws Exception {
		Sql.execute(this.reader, "insert into job (id) select n from generate_series(5, 20000) as n");
		SteppedClient holder = client().runs("select id from job where id = 20000 for update");
		SteppedClient waiter = client().waitsIn("select id, repeat('x', 50) from job order by id for update");
		holder.runs("commit");
		assertThat(waiter.answer().split(",")).hasSize(20000);
	}

	@Test
	void nowaitFailsOnlyForALockedRow() throws Exception {
		client().runs("update job set rank = 0 where id = 1");
		SteppedClient other = client().runs("savepoint s");
		assertThat(other.answerTo("select id from job for update nowait")).startsWith("55P03").contains("row of job");
		other.runs("rollback to s", "select id from job where id = 2 for update nowait", "commit");
	}

	@ParameterizedTest
	@ValueSource(strings = { "select id from job for update wait 0.05", "select id from job for update wait 0",
			"set local lock_timeout = '50ms'; select id from job for share",
			"set lock_timeout to 50; update job set rank = 1",
			"select set_config('lock_timeout', '0.05s', true); select pg_advisory_xact_lock(1)" })
	void lockTimeoutEndsTheWaitAndNotThatOfTheNextTransaction(String statements) throws Exception {
		client().runs("update job set rank = 0 where id = 1", "select pg_advisory_xact_lock(1)");
		SteppedClient other = client();
		String answer = "";
		for (String sql : statements.split("; ")) {
			answer = other.answerTo(sql);
		}
		assertThat(answer).startsWith("55P03");
		assertThat(Sql.rows(other.runs("rollback").connection, "pragma busy_timeout")).containsExactly("300000");
	}

	@Test
	void lockTimeoutOfTheSessionOutlastsACommit() throws Exception {
		client().runs("select id from job for update");
		SteppedClient other = client().runs("set lock_timeout = '50ms'", "set local lock_timeout = '1h'", "commit");
		assertThat(other.answerTo("delete from job")).startsWith("55P03 The lock timeout of 50 ms");
		assertThat(other.runs("rollback").answerTo("set lock_timeout = 'soon'")).startsWith("22023").contains("soon");
	}

	@Test
	void lockHoldsAfterAFirstWriteHasFailed() throws Exception {
		SteppedClient holder = client(ROWS + "&abortOnError=false");
		assertThat(holder.answerTo("update job set missing = 1")).startsWith("42");
		holder.runs(CLAIM);
		assertThat(client().answerTo(CLAIM)).isEqualTo("[3, 4]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "select pg_advisory_xact_lock(1)", "select id from job where id = 1 for update" })
	void lockHoldsAfterAWriteToATemporaryTable(String lock) throws Exception {
		SteppedClient holder = client().runs("create temporary table own (n int)", "commit");
		holder.runs("insert into own values (1)", lock, "select n from own for update");
		client().runs("insert into log values (1)", "commit");
		SteppedClient waiter = client().waitsIn(lock);
		holder.runs("insert into log select n + 1 from own", "commit");
		assertThat(waiter.answer()).startsWith("[");
	}

	@Test
	void childAndLockOfItsParentWaitOnlyWithForUpdate() throws Exception {
		SteppedClient child = client().runs("insert into job (id, queue) values (5, 'c')");
		SteppedClient parent = client().runs("select name from queue where name = 'c' for no key update");
		parent.waitsIn("select name from queue where name = 'c' for update");
		child.runs("commit");
		assertThat(parent.answer()).isEqualTo("[c]");
		child.waitsIn("insert into job (id, queue) values (6, 'c')");
		parent.runs("commit");
		assertThat(child.answer()).isEqualTo("1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "select id from open_job where id = 1 for update", "select count(*) from job for update",
			"select distinct queue from job for update", "select id from job union select 1 for update",
			"select * from (select id from job where id = 1) j for update",
			"select distinct on (queue) id from job for update", "select 1 for update",
			"select pg_advisory_xact_lock(own_hash('a'))", "select 1 from (values (pg_advisory_xact_lock(1))) v" })
	void lockOfUnknownRowsKeepsAllWritersOut(String sql) throws Exception {
		SteppedClient holder = client().runs(sql);
		SteppedClient other = client().waitsIn("insert into log values (1)");
		holder.runs("commit");
		assertThat(other.answer()).isEqualTo("1");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					select pg_advisory_xact_lock(1)                                            | 1                | 2
					select pg_advisory_xact_lock(1, 2)                                         | 1, 2             | 2, 1
					select pg_advisory_xact_lock('7')                                          | 7.0              | 0, 7
					select pg_advisory_xact_lock_shared(hashtext('a')::bigint)                 | hashtext('a')    | hashtext('b')
					select pg_advisory_xact_lock(1, abs(hashtext(concat('j', 1))))            | 1, abs(hashtext('j1')) | 1, 1
					select pg_advisory_xact_lock(hashtextextended('a', 0))                     | hashtextextended('a', 0) | 1
					select pg_advisory_xact_lock(id) from job where id < 3                     | 2                | 3
					select 1 from (select pg_advisory_xact_lock(5)) as l                       | 5                | 6
					select 1 from pg_advisory_xact_lock(5)                                     | 5                | 6
					with l as (select pg_advisory_xact_lock(5)) insert into log select 9 from l | 5               | 6
					select pg_try_advisory_xact_lock(5)                                        | 5                | 6
					""")
	void advisoryLockGoesByItsKey(String sql, String same, String other) throws Exception {
		SteppedClient holder = client().runs("insert into log values (1)");
		SteppedClient second = client().runs("insert into log values (2)");
		holder.runs(sql);
		second.runs("select pg_advisory_xact_lock(" + other + ")");
		assertThat(second.answerTo("select 1 where pg_try_advisory_xact_lock(" + same + ")")).isEqualTo("[]");
		second.waitsIn("select pg_advisory_xact_lock(" + same + ")");
		holder.runs("commit");
		assertThat(second.answer()).isEqualTo("[]");
	}

	@Test
	void innerTransactionTakesAnotherAdvisoryLock() throws Exception {
		Connection outer = node.connect("?" + ROWS);
		Connection inner = node.connect("?" + ROWS);
		outer.setAutoCommit(false);
		Sql.rows(outer, "select pg_advisory_xact_lock(1)");
		Sql.rows(inner, "select pg_advisory_xact_lock(2)");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.rows(inner, "select pg_advisory_xact_lock(1)"))
			.extracting(SQLException::getSQLState)
			.isEqualTo("25001");
		outer.commit();
	}

	private SteppedClient client() throws SQLException {
		return client(ROWS);
	}

	private SteppedClient client(String options) throws SQLException {
		SteppedClient client = new SteppedClient(node, options);
		this.clients.add(client);
		return client;
	}

}
