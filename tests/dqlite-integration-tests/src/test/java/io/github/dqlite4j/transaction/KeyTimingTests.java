package io.github.dqlite4j.transaction;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The checks of foreign keys and the cascades that the driver adds, in batches and beside
 * other writers. {@code definitions/constraints.txt} has the single statements.
 */
@Tag("slow")
class KeyTimingTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@AutoClose
	private SteppedClient client;

	@AutoClose
	private SteppedClient other;

	@BeforeEach
	void createTables() throws Exception {
		Sql.execute(node.url(), "create table post (id int primary key)", "insert into post values (1), (2), (3)",
				"create table reply (id int primary key, post int, up int references reply on delete cascade)",
				"insert into reply values (1, 1, null), (2, 1, 1), (3, 1, 2), (4, 2, null), (5, 2, 4), (6, 3, 5)",
				"create table folder (id int primary key, post int references post on delete cascade, "
						+ "up int references folder on delete restrict)",
				"insert into folder values (1, 1, null), (2, 1, 1), (3, 3, null), (4, 3, 3)",
				"create table link (fixed int references post, loose int references post deferrable)");
		this.client = new SteppedClient(node, "busyTimeout=5m");
		this.other = new SteppedClient(node, "busyTimeout=5m");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "?rowLocks=false", "?versions=true", "?maxMessageSize=64KB" })
	void deleteCountsWhatItsConditionSelects(String options) throws SQLException {
		try (Connection connection = node.connect(options); Statement statement = connection.createStatement()) {
			assertThat(batch(connection, "delete from reply where post = ?", 1, 9, 2)).containsExactly(3, 0, 2);
			assertThat(statement
				.executeUpdate("insert into reply select n, 1, nullif(n / 2, 0) from generate_series(1, 3000) n"))
				.isEqualTo(3000);
			assertThat(statement.executeUpdate("delete from reply where id < 2900")).isEqualTo(2899);
			assertThat(Sql.rows(connection, "select id from reply")).isEmpty();
		}
	}

	@Test
	void verbatimWriteObeysSetConstraints() throws SQLException {
		Sql.execute(node.url(), "begin", "set constraints all deferred",
				"/* verbatim */ insert into link values (1, 9)", "insert into post values (9)", "commit");
		assertThat(Sql.rows(node.url(), "select loose from link")).containsExactly("9");
	}

	@Test
	void deleteLocksOnlyItsRowsAndCountsThemAfterItsWait() throws Exception {
		this.other.runs("update reply set post = 9, up = null where id = 3");
		assertThat(this.client.answerTo("delete from reply where post = 2")).isEqualTo("2");
		this.client.waitsIn("delete from reply where post = 1 returning id");
		this.other.runs("insert into reply values (7, 9, 3)", "commit");
		assertThat(this.client.answer()).isEqualTo("[1, 2]");
		assertThat(this.client.runs("commit").answerTo("select id from reply")).isEqualTo("[3, 7]");
	}

	@Test
	void batchDeletesWholeTreesDespiteRestrict() throws Exception {
		assertThat(batch(this.client.connection, "delete from post where id = ?", 1, 2, 3)).containsExactly(1, 1, 1);
		assertThat(this.client.runs("commit").answerTo("select id from folder")).isEqualTo("[]");
	}

	@Test
	void batchChecksAKeyThatIsNotDeferrable() throws Exception {
		this.client.runs("set constraints all deferred");
		assertThat(batch(this.client.connection, "insert into link (loose) values (?)", 7, 8, 9)).hasSize(3);
		assertThatExceptionOfType(BatchUpdateException.class)
			.isThrownBy(() -> batch(this.client.connection, "insert into link (fixed) values (?)", 1, 8, 2))
			.withMessageContaining("\"link_fixed_fkey\"")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23503"));
	}

	@Test
	void watchedWritesPassAnOpenWriterAndHoldTheirParent() throws Exception {
		this.other.runs("insert into post values (4)");
		this.client.runs("delete from folder where post = 1", "set constraints all deferred",
				"insert into link values (2, 7)");
		this.other.runs("insert into post values (5)").waitsIn("delete from post where id = 2");
		this.client.runs("insert into post values (7)", "commit");
		assertThat(this.other.answer()).startsWith("23503").contains("link_fixed_fkey");
	}

	@Test
	void refusedWriteIsUndoneIfTheTransactionGoesOn() throws Exception {
		try (SteppedClient lenient = new SteppedClient(node, "abortOnError=false")) {
			lenient.runs("set constraints all deferred", "insert into link values (1, 7)");
			assertThat(lenient.answerTo("insert into link values (1, 1), (8, 1)")).startsWith("23503");
			lenient.runs("insert into post values (7)", "commit");
			assertThat(lenient.answerTo("select loose from link")).isEqualTo("[7]");
		}
	}

	@Test
	void connectionLearnsOfTheOldOrphansOfAnotherOne() throws Exception {
		String update = "update reply set post = case id when 1 then 55 end where id in (1, 6)";
		this.client.runs(update, "rollback");
		this.other.runs("update reply set post = 77 where id = 6",
				"alter table reply add foreign key (post) references post not valid", "commit");
		assertThat(this.client.answerTo(update)).startsWith("23503").contains("reply_post_fkey");
	}

	private static int[] batch(Connection connection, String sql, int... values) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			for (int value : values) {
				statement.setInt(1, value);
				statement.addBatch();
			}
			return statement.executeBatch();
		}
	}

}
