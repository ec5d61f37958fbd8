package io.github.dqlite4j.transaction;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.sql.SqlParser;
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
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for versions beside transactions with row locks.
 */
@Tag("slow")
class RowLockVersionTests {

	private static final String INSERT = "insert into item (n) values (7) returning id";

	private static final String PRICES = "/* verbatim */ create table price (id integer primary key, code int unique, n int)";

	private static final String TRIGGERS = "select sql from sqlite_schema where type = 'trigger' and tbl_name = 'price' order by rowid";

	private static final String COMMIT = "select dolt_commit('-Am', 'next')";

	private static final String UPDATE = "update price set n = 12 where id = 1";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final List<SteppedClient> clients = new ArrayList<>();

	private final List<Connection> nested = new ArrayList<>();

	private SteppedClient versions;

	@BeforeEach
	void commitAndBranch() throws Exception {
		this.versions = client("versions=true");
		this.versions.connection.setAutoCommit(true);
		this.versions.runs("create table item (id bigserial primary key, n int)",
				"insert into item (n) values (0), (0), (0)", "select dolt_commit('-Am', 'first')",
				"select dolt_branch('draft')");
	}

	@AfterEach
	void close() throws SQLException {
		for (SteppedClient client : this.clients) {
			client.close();
		}
		for (Connection connection : this.nested) {
			connection.close();
		}
	}

	@Test
	void commitWaitsForOpenWritersAndHasThoseThatPassIt() throws Exception {
		SteppedClient first = client("versions=true").runs(add(1), INSERT);
		SteppedClient second = client("versions=true").runs(add(2), INSERT);
		this.versions.waitsIn("select dolt_commit('-Am', 'second')");
		SteppedClient late = client("versions=true").runs(add(3));
		second.runs("commit");
		first.runs("commit");
		this.versions.stillWaits();
		late.runs("commit");
		assertThat(this.versions.answer()).matches("\\[\\w+]");
		assertThat(this.versions.answerTo("select n from item as of 'HEAD' order by id")).isEqualTo("[1, 1, 1, 7, 7]");
		assertThat(this.versions.answerTo("select n from item as of 'HEAD~1' order by id")).isEqualTo("[0, 0, 0]");
	}

	@Test
	void mergeWaitsForOpenWriters() throws Exception {
		client("branch=draft").runs(add(2), "select dolt_commit('-Am', 'second')", "commit");
		SteppedClient writer = client("versions=true").runs(add(1));
		this.versions.waitsIn("select dolt_merge('draft')");
		writer.runs("rollback");
		assertThat(this.versions.answer()).startsWith("[");
		assertThat(this.versions.answerTo("select n from item order by id")).isEqualTo("[0, 1, 0]");
	}

	@Test
	void branchKeepsOneLockSoThatItsInsertsDoNotDeadlock() throws Exception {
		SteppedClient first = client("branch=draft").runs(add(1));
		SteppedClient second = client("branch=draft").waitsIn(add(2));
		first.runs(INSERT, "commit");
		assertThat(second.answer()).isEqualTo("1");
		second.runs(INSERT, "commit");
	}

	@ParameterizedTest
	@ValueSource(strings = { UPDATE, "delete from price where id = 1", "delete from price where id = 4",
			"insert into price values (3, 3, 31)", "update price set id = 3 where id = 5",
			"insert into price values (3, 3, 31) on conflict do nothing",
			"insert into price values (9, 1, 0) on conflict (code) do update set n = 12",
			"insert or replace into price values (9, 1, 0)", "update or replace price set code = 1 where id = 5" })
	void writeHoldsTheImageThatItReliesOn(String write) throws Exception {
		changePrices();
		assertThat(new Nesting().run(write, COMMIT)).isEqualTo("25001");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			dolt_add('price'); call dolt_commit('-m', 'inner') | 25001
			dolt_reset('--hard')                               | 25001
			dolt_reset('--hard', 'HEAD~1')                     | 25001
			dolt_reset('--soft', 'HEAD~1')                     | 25001
			dolt_checkout('price')                             | 25001
			dolt_merge('other')                                | 25001
			dolt_merge('--squash', 'other')                    | 25001
			dolt_merge('--no-commit', 'other')                 | 25001
			dolt_revert('HEAD')                                | 25001
			dolt_cherry_pick('other')                          | 25001
			dolt_rm('--cached', 'price')                       | 25001
			dolt_add('price')                                  | done
			dolt_branch('third')                               | done
			dolt_clean()                                       | done
			dolt_gc('2999-01-01T00:00:00Z')                    | done
			""")
	void innerProcedureLeavesAnImageThatIsHeld(String procedure, String outcome) throws Exception {
		changePrices();
		client("branch=other").runs("update price set n = 55 where id = 5", COMMIT, "commit");
		assertThat(new Nesting().run(UPDATE, "call " + procedure)).isEqualTo(outcome);
	}

	@Test
	void innerCommitGoesOnBesideTheFirstChangeOfARow() throws Exception {
		changePrices();
		assertThat(new Nesting().run("update price set n = 51 where id = 5", COMMIT)).isEqualTo("done");
		assertThat(this.versions.answerTo("select n from price as of 'inner' order by id"))
			.isEqualTo("[11, 21, 40, 50]");
		assertThat(this.versions.answerTo("select to_n from dolt_diff('HEAD', 'WORKING', 'price')")).isEqualTo("[51]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert into price values (5, 5, 0) on conflict do nothing",
			"insert into price values (9, 5, 0) on conflict (code) do nothing",
			"insert or ignore into price values (5, 9, 0)", "insert into price values (9, 9, 50)",
			"update price set n = 50 where id = 1" })
	void rowThatOnlyCollidesIsNotLocked(String write) throws Exception {
		this.versions.runs(PRICES, "create unique index on price (n) where code = 0",
				"insert into price values (1, 1, 10), (5, 5, 50)", "select dolt_commit('-Am', 'prices')");
		SteppedClient first = client("versions=true").runs(write);
		client("versions=true").runs("set lock_timeout = '9s'", "update price set n = 51 where id = 5", "commit");
		first.runs("commit");
		assertThat(this.versions.answerTo("select n from price as of 'HEAD' order by id")).isEqualTo("[10, 50]");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			                    |                     | insert or replace into price values (1, 2, 0)
			                    |                     | update or replace price set code = 2 where id = 1
			                    |                     | insert or replace into entry values (1, 2)
			on conflict replace |                     | insert into price values (2, 3, 0)
			                    | on conflict replace | insert into entry values (3, 2)
			                    | on conflict replace | update price set code = 2 where id = 1
			""")
	void rowThatIsDisplacedKeepsItsHistory(String ofKey, String ofCode, String write) throws Exception {
		this.versions.runs(
				"create table price (id integer primary key %s, code int unique %s, n int)"
					.formatted(Objects.toString(ofKey, ""), Objects.toString(ofCode, "")),
				"create table entry (id int, code int)",
				"create trigger enter after insert on entry begin insert into price values (new.id, new.code, 0); end",
				"insert into price values (1, 1, 10), (2, 2, 20)", "select dolt_commit('-Am', 'prices')");
		client("versions=true").runs(write, "commit");
		assertThat(this.versions.answerTo("select n from price where n = 20")).isEqualTo("[]");
		assertThat(this.versions.answerTo("select n from price as of 'HEAD' order by id")).isEqualTo("[10, 20]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "triggers-5.sql", "triggers-6.sql" })
	void newConnectionRenewsEarlierTriggers(String fixture) throws Exception {
		changePrices();
		storeTriggers(fixture);
		Nesting nesting = new Nesting();
		assertThat(this.versions.answerTo(TRIGGERS)).isEqualTo(fixture("triggers-7.sql").toString());
		assertThat(nesting.run("update price set n = 51 where id = 5", COMMIT)).isEqualTo("done");
		assertThat(this.versions.answerTo("select n from price as of 'HEAD~1' order by id"))
			.isEqualTo("[10, 20, 30, 50]");
	}

	@Test
	void newConnectionRenewsTheTriggersOfItsBranch() throws Exception {
		this.versions.runs(PRICES, "insert into price values (1, 1, 10)", COMMIT);
		storeTriggers("triggers-6.sql");
		this.versions.runs("select dolt_branch('other')");
		assertThat(client("branch=other").answerTo(TRIGGERS)).isEqualTo(fixture("triggers-7.sql").toString());
	}

	@Test
	void connectionOpensBesideAWriterAndLeavesTheTriggersToTheNextCommit() throws Exception {
		changePrices();
		SteppedClient writer = client("versions=true");
		storeEarlierTriggers();
		writer.runs(UPDATE);
		assertThat(client("versions=true").answerTo(TRIGGERS)).isEqualTo(fixture("triggers-5.sql").toString());
		writer.runs("commit");
		this.versions.runs(COMMIT);
		assertThat(this.versions.answerTo(TRIGGERS)).isEqualTo(fixture("triggers-7.sql").toString());
	}

	/**
	 * During a rolling upgrade, an earlier driver stores them when it alters the table.
	 */
	@ParameterizedTest
	@ValueSource(strings = { COMMIT, "call dolt_reset('--hard')", "call dolt_reset('--soft', 'HEAD~1')",
			"call dolt_checkout('price')", "call dolt_merge('other')", "call dolt_revert('HEAD')",
			"call dolt_cherry_pick('other')" })
	void innerProcedureIsRefusedWhileTriggersOfFormat5HaveReturned(String procedure) throws Exception {
		changePrices();
		client("branch=other").runs("update price set n = 55 where id = 5", COMMIT, "commit");
		Nesting nesting = new Nesting();
		storeEarlierTriggers();
		assertThat(nesting.run(UPDATE, procedure)).isEqualTo("25001");
	}

	/**
	 * Since the last commit, the prices 1 and 2 were changed, 3 deleted and 4 inserted.
	 */
	private void changePrices() throws Exception {
		this.versions.runs(PRICES, "insert into price values (1, 1, 10), (2, 2, 20), (3, 3, 30)",
				"select dolt_commit('-Am', 'prices')", "insert into price values (5, 5, 50)",
				"select dolt_commit('-Am', 'price 5')", "select dolt_branch('other')");
		this.versions.runs("update price set n = n + 1 where id < 3", "delete from price where id = 3",
				"insert into price values (4, 4, 40)");
	}

	private void storeEarlierTriggers() throws Exception {
		storeTriggers("triggers-5.sql");
	}

	private void storeTriggers(String fixture) throws Exception {
		try (Connection plain = DriverManager.getConnection(node.url())) {
			for (String trigger : fixture(fixture)) {
				Sql.execute(plain, SqlParser.asStored("drop trigger " + trigger.split(" ")[2]),
						SqlParser.asStored(trigger));
			}
		}
	}

	private static List<String> fixture(String name) throws IOException {
		String[] parts = Files.readString(Path.of("src/test/resources/versions", name)).strip().split("\n\n");
		return List.of(parts).subList(1, parts.length);
	}

	private SteppedClient client(String version) throws SQLException {
		SteppedClient client = new SteppedClient(node, "busyTimeout=5m&" + version);
		this.clients.add(client);
		return client;
	}

	private static String add(int id) {
		return "update item set n = n + 1 where id = " + id;
	}

	/**
	 * Two connections with one URL, so that the second runs inner transactions.
	 */
	private final class Nesting {

		private final Connection outer = connect();

		private final Connection inner = connect();

		Nesting() throws SQLException {
			this.outer.setAutoCommit(false);
		}

		private Connection connect() throws SQLException {
			Connection connection = DriverManager.getConnection(node.url() + "?versions=true");
			RowLockVersionTests.this.nested.add(connection);
			return connection;
		}

		/**
		 * Call a procedure and set a tag while a write is open. Check that the commit of
		 * that write does not change the tag.
		 * @return the SQLState of the procedure, or {@code done}
		 */
		String run(String write, String procedure) throws SQLException {
			Sql.execute(this.outer, write);
			SQLException refusal = catchThrowableOfType(SQLException.class, () -> Sql.execute(this.inner, procedure));
			Sql.execute(this.inner, "call dolt_tag('inner')");
			String query = "select * from price as of 'inner' order by id";
			List<String> tagged = Sql.rows(this.inner, query);
			this.outer.commit();
			assertThat(Sql.rows(this.inner, query)).isEqualTo(tagged);
			return (refusal != null) ? refusal.getSQLState() : "done";
		}

	}

}
