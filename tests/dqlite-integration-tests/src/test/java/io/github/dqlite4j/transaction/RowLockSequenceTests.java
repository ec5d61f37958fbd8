package io.github.dqlite4j.transaction;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code nextval} beside transactions with row locks.
 */
class RowLockSequenceTests {

	private static final String OPTIONS = "strict=true&busyTimeout=5m&rowLocks=true";

	private static final String INSERT = "insert into item (n) values (0) returning id";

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
	void serialColumnWaitsForAllAndSkipsTheirIds() throws Exception {
		this.first.waitsIn("select nextval('item_id_seq')");
		this.second.runs("commit");
		assertThat(this.first.answer()).isEqualTo("[3]");
		this.second.waitsIn(INSERT);
		this.first.runs("commit");
		assertThat(this.second.answer()).isEqualTo("[4]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "select nextval('item_id_seq')", "update item set n = nextval('numbers') where id = %d" })
	void twoThatNeedTheWholeLockForItDeadlock(String sql) throws Exception {
		this.first.waitsIn(sql.formatted(1));
		assertThat(this.second.answerTo(sql.formatted(2))).startsWith("40P01");
		assertThat(this.first.answer()).doesNotMatch("\\w{5} .*");
	}

}
