package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the higher isolation levels, LOCK TABLE and a long query stop no writer of
 * another table.
 */
@Tag("slow")
class TableLockTests {

	private static final String RAISE = "update account set balance = balance + 1 where id = 1";

	private static final String COUNT = "update counter set n = n + 1";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final List<SteppedClient> clients = new ArrayList<>();

	@BeforeEach
	void createTables() throws SQLException {
		Sql.execute(node.url(), "create table account (id serial primary key, balance int)",
				"insert into account (balance) values (10), (20)", "create view rich as select * from account",
				"create table counter (n int)", "insert into counter values (0)", "create table note (n int)");
	}

	@AfterEach
	void disconnect() throws SQLException {
		for (SteppedClient client : this.clients) {
			client.close();
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			8 | select sum(balance) from account
			8 | select count(*) from rich where id = 9
			4 | select count(*) from account; insert into note values (1)
			2 | lock table account
			2 | insert into note values (1); lock only public.note, "account" * in share row exclusive mode nowait
			2 | lock rich
			""")
	void holderThatPausesKeepsOnlyItsTables(int level, String statements) throws Exception {
		SteppedClient holder = client(level).runs(statements.split("; "));
		client().runs(COUNT, "commit");
		SteppedClient writer = client().waitsIn("insert into account (balance) values (5)");
		client().runs(COUNT, "commit");
		writer.stillWaits();
		assertThat(holder.answerTo("select sum(balance) from account")).isEqualTo("[30]");
		holder.runs(RAISE, "commit");
		assertThat(writer.answer()).isEqualTo("1");
	}

	@Test
	void tableLockWaitsForTheWritersOfItsTableAlone() throws Exception {
		SteppedClient writer = client().runs(RAISE);
		SteppedClient other = client().runs("lock table counter");
		SteppedClient locking = client().waitsIn("lock table account");
		other.runs(COUNT, "commit");
		locking.stillWaits();
		writer.runs(RAISE, "commit");
		assertThat(locking.answer()).isEqualTo("0");
		assertThat(locking.answerTo("select sum(balance) from account")).isEqualTo("[32]");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			lock table account, missing | 42P01
			lock table                  | 42000
			""")
	void tableLockNeedsATable(String sql, String state) throws Exception {
		assertThat(client().answerTo(sql)).startsWith(state);
	}

	@Test
	void serializableFailsForAWriterThatBeganInItsPause() throws Exception {
		SteppedClient reader = serializable().runs("select * from account");
		SteppedClient writer = client().runs(COUNT).waitsIn(RAISE);
		assertThat(reader.answerTo("select n from counter")).isEqualTo("[0]");
		assertThat(reader.answerTo(COUNT)).startsWith("40001").contains("SELECT 1 FOR UPDATE", writer.name);
		assertThat(writer.answer()).isEqualTo("1");
		writer.runs("commit");
		assertThat(reader.runs("rollback", COUNT).answerTo("select n from counter")).isEqualTo("[2]");
	}

	@Test
	void commitThatWaitsTooLongForAReaderIsRolledBack() throws Exception {
		SteppedClient reader = serializable().runs("select * from account");
		SteppedClient passed = connect("busyTimeout=2s").runs("insert into counter values (7)");
		client().runs(COUNT).waitsIn(RAISE);
		reader.runs("select * from counter");
		assertThat(passed.answerTo("commit")).startsWith("40001").contains("all rows of counter", reader.name);
		reader.runs("commit");
		assertThat(passed.answerTo("select n from counter")).isEqualTo("[0]");
	}

	@Test
	void serializableCanStillTakeTheWholeLock() throws Exception {
		SteppedClient holder = serializable().runs(RAISE);
		SteppedClient writer = client().runs(COUNT);
		holder.waitsIn("select 1 for update");
		writer.runs("commit");
		assertThat(holder.answer()).doesNotMatch("\\w{5} .*");
		assertThat(connect("busyTimeout=1s").answerTo(COUNT)).startsWith("40001");
	}

	@Test
	void serializableThatWasParkedStepsAsideForAnInnerTransaction() throws Exception {
		try (Connection outer = node.connect(); Connection inner = node.connect()) {
			outer.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
			outer.setAutoCommit(false);
			Sql.execute(outer, RAISE);
			client().runs(COUNT, "commit");
			Sql.execute(inner, "insert into account values (7, 0)");
			assertThat(connect("busyTimeout=1s").answerTo(COUNT)).startsWith("40001");
			Sql.execute(outer, RAISE);
			outer.commit();
			assertThat(Sql.rows(inner, "select balance from account order by id")).containsExactly("12", "20", "0");
		}
	}

	@Test
	void currentValueIsNotThatOfAnotherConnection() throws Exception {
		SteppedClient holder = serializable().runs("insert into account (balance) values (0)");
		assertThat(client().answerTo("select nextval('account_id_seq')")).isEqualTo("[4]");
		assertThat(holder.answerTo("select currval('account_id_seq')")).isEqualTo("[3]");
	}

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE })
	void openResultHasItsOwnChangesAndStopsNoWriter(int level) throws Exception {
		try (Connection reporter = node.connect()) {
			reporter.setTransactionIsolation(level);
			reporter.setAutoCommit(false);
			Sql.execute(reporter, RAISE);
			long sum = 0;
			try (var statement = reporter.createStatement()) {
				statement.setFetchSize(10);
				var rows = statement.executeQuery("""
						with recursive n (i) as (select 1 union all select i + 1 from n where i < 5000)
						select balance, repeat('x', 4000 + i % 2) from n, account where id = 1""");
				connect("busyTimeout=2m").runs(COUNT, "commit");
				while (rows.next()) {
					sum += rows.getInt(1);
				}
			}
			assertThat(sum).isEqualTo(5000 * 11);
			reporter.commit();
		}
		assertThat(client().answerTo("select balance + n from account, counter where id = 1")).isEqualTo("[12]");
	}

	private SteppedClient client() throws SQLException {
		return connect("busyTimeout=5m");
	}

	private SteppedClient serializable() throws SQLException {
		return client(Connection.TRANSACTION_SERIALIZABLE);
	}

	private SteppedClient client(int level) throws SQLException {
		SteppedClient client = client();
		client.connection.setTransactionIsolation(level);
		return client;
	}

	private SteppedClient connect(String options) throws SQLException {
		this.clients.add(new SteppedClient(node, options));
		return this.clients.getLast();
	}

}
