package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.testing.Awaiting;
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
 * Tests that an import, a definition and a long write stop no writer of another table.
 */
@Tag("slow")
class OwnedTableTests {

	private static final String IMPORT = "insert into entry (account, note) "
			+ "select 1, repeat('x', 1000000) from generate_series(1, 70)";

	private static final String SLOW_INSERT = """
			insert into entry (account) with recursive n (i) as
			(select 1 union all select i + 1 from n where i < 9000000) select 1 from n where i % 3000000 = 1""";

	private static final String ENTER = "insert into entry (account, note) values (2, 'short')";

	private static final String COUNT = "update counter set n = n + 1";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final List<SteppedClient> clients = new ArrayList<>();

	@BeforeEach
	void createTables() throws SQLException {
		Sql.execute(node.url(), "create table account (id serial primary key, balance int)",
				"insert into account (balance) values (10), (20)",
				"create table entry (id serial primary key, account int references account, note text, old int)",
				"create table counter (n int)", "insert into counter values (0)");
	}

	@AfterEach
	void checkAndDisconnect() throws SQLException {
		for (SteppedClient client : this.clients) {
			client.close();
		}
		try (Connection connection = node.connect()) {
			assertThat(Sql.rows(connection, "pragma integrity_check")).containsExactly("ok");
			assertThat(Sql.rows(connection, "pragma foreign_key_check")).isEmpty();
		}
	}

	@Test
	void importStopsOnlyTheWritersOfItsTableAndWhoDeletesAParent() throws Exception {
		SteppedClient idle = client().runs(COUNT);
		SteppedClient large = client().runs(ENTER, IMPORT);
		client().runs("update account set balance = 0", "insert into account (balance) values (5)", "commit");
		assertThat(connect("busyTimeout=300ms").answerTo(ENTER)).startsWith("40001")
			.contains("all rows of entry", large.name, "too much for row locks");
		SteppedClient deleting = client().waitsIn("delete from account where id = 1");
		assertThat(large.answerTo("select count(*) + sum(balance) from entry, account where account.id = 3"))
			.isEqualTo("[426]");
		large.runs("commit");
		assertThat(deleting.answer()).startsWith("23503");
		idle.runs(ENTER, "commit");
		assertThat(idle.answerTo("select max(id) from entry")).isEqualTo("[72]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "create index on entry (note)", "alter table entry drop column old",
			"alter table entry add made timestamptz default now()", "alter table entry alter old type text",
			"truncate entry restart identity", "drop table entry", "analyze entry" })
	void definitionStopsNoWriterOfAnotherTable(String sql) throws Exception {
		client().runs(ENTER, "commit");
		SteppedClient idle = client().runs(COUNT);
		SteppedClient defining = client().runs(sql);
		idle.runs(COUNT, "commit", COUNT);
		defining.runs("commit");
		idle.runs(COUNT, "commit");
		assertThat(defining.answerTo("select n from counter")).isEqualTo("[4]");
	}

	@Test
	void definitionInAutoCommitModeWaitsForTheWritersOfItsTableAlone() throws Exception {
		SteppedClient idle = client().runs(COUNT);
		SteppedClient writer = client().runs(ENTER);
		SteppedClient defining = client();
		defining.connection.setAutoCommit(true);
		defining.runs("create table other (n int)").waitsIn("create unique index on entry (note)");
		writer.runs(ENTER, "commit");
		assertThat(defining.answer()).startsWith("23505");
		idle.runs("insert into other values (1)", "commit");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			create index on entry (note)    | 6
			alter table counter add old int | 40001
			""")
	void batchGoesOnUnlessADefinitionChangesWhatItReads(String definition, String answer) throws Exception {
		Sql.execute(node.url(), "create table stock (id int primary key, n int)",
				"insert into stock select i, 0 from generate_series(1, 6) i");
		SteppedClient holder = client().runs("update stock set n = 1 where id = 4");
		SteppedClient batching = client();
		batching.waitsIn(() -> {
			try (var update = batching.connection
				.prepareStatement("update stock set n = n + 1 + (select n from counter) where id = ?")) {
				for (int id = 1; id <= 6; id++) {
					update.setInt(1, id);
					update.addBatch();
				}
				return Arrays.stream(update.executeBatch()).sum();
			}
		});
		client().runs(definition, "commit");
		holder.runs("commit");
		assertThat(batching.answer()).startsWith(answer);
		batching.runs(answer.equals("6") ? "commit" : "rollback");
		assertThat(holder.answerTo("select sum(n) from stock")).isEqualTo(answer.equals("6") ? "[7]" : "[1]");
	}

	@Test
	void rebuildKeepsTheIdsThatOthersHaveTakenSinceItsTransactionBegan() throws Exception {
		SteppedClient defining = client().runs("create table other (n int)");
		client().runs(ENTER, ENTER, "delete from entry", "commit", ENTER, "rollback");
		defining.runs("alter table entry add made timestamptz default now()", "commit");
		assertThat(client().answerTo(ENTER + " returning id")).isEqualTo("[4]");
	}

	@Test
	void writerInADeadlockWithAnImportIsRepeated() throws Exception {
		SteppedClient large = client().runs(IMPORT);
		SteppedClient small = client().runs(COUNT).waitsIn(ENTER);
		large.runs(COUNT, "commit");
		assertThat(small.answer()).isEqualTo("1");
		small.runs("commit");
		assertThat(small.answerTo("select n + count(*) from counter, entry group by n")).isEqualTo("[73]");
	}

	@Test
	void valueOfAnOwnedCounterWaitsForTheOwner() throws Exception {
		SteppedClient large = client().runs(IMPORT);
		assertThat(large.answerTo("select nextval('entry_id_seq')")).isEqualTo("[71]");
		SteppedClient taking = client().waitsIn("select nextval('entry_id_seq')");
		large.runs(ENTER, "commit");
		assertThat(taking.answer()).isEqualTo("[73]");
	}

	@Test
	void longWriteInAutoCommitModeLetsOthersPassAndRunsOnce() throws Exception {
		SteppedClient slow = client();
		slow.connection.setAutoCommit(true);
		slow.starts(SLOW_INSERT);
		Awaiting.until("the write runs", () -> slow.listed().stream().anyMatch(OpenConnection::holdsWriteLock));
		client().runs(COUNT, "commit");
		assertThat(client().answerTo("select count(*) from entry")).isEqualTo("[0]");
		assertThat(slow.answer()).isEqualTo("3");
		assertThat(slow.answerTo("select id from entry order by id")).isEqualTo("[1, 2, 3]");
	}

	@Test
	void longWriteInAutoCommitModePassesAnIdleWriterOfItsTable() throws Exception {
		SteppedClient slow = connect("busyTimeout=2s");
		SteppedClient other = client();
		slow.connection.setAutoCommit(true);
		slow.runs(ENTER);
		SteppedClient idle = client();
		idle.connection.setClientInfo(DqliteConnection.MAY_IDLE, "true");
		idle.runs(ENTER);
		slow.starts(SLOW_INSERT);
		Awaiting.until("the write runs", () -> slow.listed().stream().anyMatch(OpenConnection::holdsWriteLock));
		other.runs(COUNT, "commit");
		assertThat(slow.answer()).isEqualTo("3");
		idle.runs("commit");
		assertThat(slow.answerTo("select count(*) from entry")).isEqualTo("[5]");
	}

	private SteppedClient client() throws SQLException {
		return connect("busyTimeout=5m");
	}

	private SteppedClient connect(String options) throws SQLException {
		this.clients.add(new SteppedClient(node, options));
		return this.clients.getLast();
	}

}
