package io.github.dqlite4j.transaction;

import java.sql.PreparedStatement;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code nextval} beside transactions with row locks.
 */
@Tag("slow")
class RowLockSequenceTests {

	private static final String OPTIONS = "busyTimeout=5m";

	private static final String INSERT = "insert into item (n) values (0) returning id";

	private static final String NEXT = "select nextval('item_id_seq')";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@AutoClose
	private SteppedClient first;

	@AutoClose
	private SteppedClient second;

	@BeforeEach
	void writeInBoth() throws Exception {
		Sql.execute(node.url(), "create table item (id bigserial primary key, n bigint)", "create sequence numbers",
				"create table line (id bigint primary key default nextval('numbers'), item bigint references item)");
		this.first = new SteppedClient(node, OPTIONS).runs(INSERT);
		this.second = new SteppedClient(node, OPTIONS).runs(INSERT);
	}

	@Test
	void sequenceWaitsForNobody() throws Exception {
		assertThat(this.first.answerTo("select nextval('numbers')")).isEqualTo("[1]");
		assertThat(this.second.answerTo("insert into item (n) values (nextval('numbers')) returning n"))
			.isEqualTo("[2]");
	}

	@Test
	void serialColumnWaitsForNobodyAndRepeatsNoId() throws Exception {
		assertThat(List.of(this.first.answerTo(NEXT), this.second.answerTo(NEXT), this.second.answerTo(INSERT),
				this.first.answerTo("select currval('item_id_seq')"), this.first.answerTo(NEXT)))
			.containsExactly("[3]", "[4]", "[5]", "[3]", "[6]");
		this.first.runs("rollback");
		this.second.runs("insert into item values (4, 0)", "commit");
		assertThat(this.first.answerTo(INSERT)).isEqualTo("[7]");
	}

	@Test
	void serialColumnPassesOneWhoWaitsForItsTransaction() throws Exception {
		this.second.runs("commit").waitsIn("select distinct id from item order by id for update");
		assertThat(this.first.answerTo(NEXT)).isEqualTo("[3]");
		this.first.runs("commit");
		assertThat(this.second.answer()).isEqualTo("[1, 2]");
		assertThat(this.second.answerTo(NEXT)).isEqualTo("[4]");
	}

	@Test
	void serialColumnServesATransactionThatCannotBeParked() throws Exception {
		this.second.runs("commit");
		this.first.runs("/* verbatim */ update sqlite_sequence set seq = 50");
		assertThat(this.first.answerTo(NEXT)).isEqualTo("[51]");
	}

	@Test
	void serialColumnTimesOutBehindTheWholeLock() throws Exception {
		this.second.runs("commit");
		this.first.runs("select 1 for update");
		try (SteppedClient impatient = new SteppedClient(node, "busyTimeout=100ms")) {
			assertThat(impatient.answerTo(NEXT)).startsWith("40001").contains(this.first.name);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert into line (item) select id from item",
			"insert into line select nextval('item_id_seq'), id from item", "update item set n = nextval('numbers')",
			"with l as (insert into line (item) select id from item returning id) select count(*) from l" })
	void valuesForCountedRowsWaitForNobody(String sql) throws Exception {
		this.first.runs(sql);
		this.second.runs(sql, "commit");
		this.first.runs("commit");
		assertThat(Sql.rows(node.url(), "select id from line union all select n from item where n > 0")).hasSize(2)
			.doesNotHaveDuplicates();
	}

	@Test
	void batchOfCountedRowsWaitsForNobody() throws Exception {
		try (PreparedStatement insert = this.first.connection
			.prepareStatement("insert into line (item) select id from item where n = ?")) {
			insert.setInt(1, 0);
			insert.addBatch();
			assertThat(insert.executeBatch()).containsExactly(1);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			insert into line (item) select id from item order by id                                          | false
			insert into line (item) select id from item order by id returning id                             | false
			insert into line select nextval('numbers'), id from item order by id returning id                | true
			with l as (insert into line (item) select id from item order by id returning id) select 1 from l | true
			""")
	void statementThatFindsMoreRowsAfterAWaitKeepsItsValuesAndTakesMore(String sql, boolean autoCommit)
			throws Exception {
		this.first.runs("commit").connection.setAutoCommit(autoCommit);
		this.second.runs("commit", "select 1 from item for update", INSERT, INSERT);
		this.first.waitsIn(sql);
		assertThat(this.second.answerTo("select nextval('numbers')")).isEqualTo("[3]");
		this.second.runs("commit");
		assertThat(this.first.answer()).matches("4|\\[.*");
		assertThat(this.first.answerTo("select id, item from line order by id")).isEqualTo("[1|1, 2|2, 4|3, 5|4]");
		assertThat(this.first.answerTo("select currval('numbers'), nextval('numbers')")).isEqualTo("[5|6]");
	}

	@Test
	void updateThatFindsMoreRowsAfterAWaitChangesEachOnce() throws Exception {
		this.first.runs("commit");
		this.second.runs("update item set n = 0 where id = 1", INSERT);
		this.first.waitsIn("update item set n = n + nextval('numbers')");
		this.second.runs("commit");
		assertThat(this.first.answer()).isEqualTo("3");
		assertThat(this.first.runs("commit").answerTo("select n from item order by id")).isEqualTo("[1, 2, 3]");
	}

	@Test
	void currvalIsThatOfTheLastRowIfFewerAreLeftAfterAWait() throws Exception {
		this.first.runs("commit");
		this.second.runs("commit", "delete from item where id = 2");
		this.first.waitsIn("insert into line (item) select id from item");
		this.second.runs("commit");
		assertThat(this.first.answer()).isEqualTo("1");
		assertThat(this.first.answerTo("select id, currval('numbers'), lastval() from line")).isEqualTo("[1|1|1]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert into line (item) select id from item",
			"do $$ declare r record; begin for r in select nextval('numbers') as n, id, repeat('x', 500) from item loop "
					+ "insert into line values (r.n, r.id); end loop; end $$" })
	void statementEndsAlthoughItsRowsGrowAllTheTime(String sql) throws Exception {
		this.first.runs("commit");
		this.second.runs("commit").connection.setAutoCommit(true);
		AtomicBoolean grows = new AtomicBoolean(true);
		FutureTask<Boolean> growth = new FutureTask<>(() -> {
			for (int i = 0; i < 100 && grows.get(); i++) {
				this.second.runs(INSERT, "select nextval('numbers')");
			}
			return true;
		});
		new Thread(growth).start();
		try {
			for (int i = 0; i < 10; i++) {
				this.first.runs(sql, "commit");
			}
		}
		finally {
			grows.set(false);
			growth.get();
		}
		assertThat(Sql.number(node.url(), "select count(*) from line where item = 1")).isEqualTo(10);
	}

}
