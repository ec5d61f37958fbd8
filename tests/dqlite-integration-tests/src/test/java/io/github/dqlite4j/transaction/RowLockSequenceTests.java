package io.github.dqlite4j.transaction;

import java.util.List;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code nextval} beside transactions with row locks.
 */
class RowLockSequenceTests {

	private static final String OPTIONS = "strict=true&busyTimeout=5m&rowLocks=true";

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
		Sql.execute(node.url(), "create table item (id bigserial primary key, n bigint)", "create sequence numbers");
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
		this.first.runs("lock table item");
		try (SteppedClient impatient = new SteppedClient(node, "rowLocks=true&busyTimeout=100ms")) {
			assertThat(impatient.answerTo(NEXT)).startsWith("40001").contains(this.first.name);
		}
	}

	@Test
	void valuesForCountedRowsTakeTheWholeLock() throws Exception {
		this.first.waitsIn("update item set n = nextval('numbers')");
		this.second.runs("commit");
		assertThat(this.first.answer()).isEqualTo("2");
	}

}
