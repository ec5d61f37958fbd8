package io.github.dqlite4j.jdbc;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

class FailedBatchTests {

	private static final int SIZE = 64;

	private static final int DUPLICATE = 40;

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private static Statement statementBatch(Connection connection) throws SQLException {
		Statement statement = connection.createStatement();
		for (int i = 0; i < SIZE; i++) {
			statement.addBatch("insert into t (id) values (" + i + ")");
		}
		return statement;
	}

	private static Statement preparedBatch(Connection connection, String... keys) throws SQLException {
		PreparedStatement statement = connection.prepareStatement("insert into t (id) values (?)", keys);
		for (int i = 0; i < SIZE; i++) {
			statement.setInt(1, i);
			statement.addBatch();
		}
		return statement;
	}

	@ParameterizedTest
	@ValueSource(strings = { "texts", "prepared", "rewritten", "returning" })
	void updateCountsMatchTheTable(String kind) throws SQLException {
		Connection connection = node.connect("?abortOnError=false&rewriteBatchedInserts=" + kind.equals("rewritten"));
		try (Statement statement = connection.createStatement()) {
			statement.execute("create table t (id integer primary key, a default 5)");
			statement.execute("insert into t (id) values (" + DUPLICATE + ")");
		}
		for (boolean autoCommit : new boolean[] { false, true }) {
			connection.setAutoCommit(autoCommit);
			try (Statement statement = switch (kind) {
				case "texts" -> statementBatch(connection);
				case "returning" -> preparedBatch(connection, "a");
				default -> preparedBatch(connection);
			}) {
				BatchUpdateException ex = catchThrowableOfType(BatchUpdateException.class, statement::executeBatch);
				assertThat(ex.getMessage()).contains(" " + (DUPLICATE + 1) + " of ");
				int[] counts = ex.getUpdateCounts();
				assertThat(ex.getLargeUpdateCounts()).isEqualTo(Arrays.stream(counts).asLongStream().toArray());
				assertThat(Arrays.stream(counts).filter((count) -> count == 1))
					.hasSize((int) number(connection, "select count(*) - 1 from t"));
				if (autoCommit) {
					assertThat(counts).hasSize(SIZE).containsOnly(Statement.EXECUTE_FAILED);
				}
				else {
					assertThat(counts).startsWith(1, 1);
					connection.rollback();
				}
			}
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			false | row, row, fails                | [1, 1]
			false | row, row, rolls back, row      | [-3, -3, -3, -3]
			false | row, commit, row, rolls back   | [1, 0, -3, -3]
			false | row, orphan, commit            | [-3, -3, -3]
			false | row, commit; rolls back        | [1, -3]
			false | row, row; fails, row           | [1]
			false | row, row; savepoint s; fails   | [-3, -3]
			false | row, commit; row; fails        | [1, -3]
			true  | row, commit, row; fails        | [1, 0]
			true  | row, row, fails                | [-3, -3, -3]
			true  | row, commit, row, fails        | [1, 0, 1]
			true  | row, commit; begin, row, fails | [1, 0, -3, -3]
			""")
	void countsOfTextsShowWhatRemains(boolean autoCommit, String texts, String counts) throws SQLException {
		try (Connection connection = node.connect("?abortOnError=false");
				Statement statement = connection.createStatement()) {
			statement.execute("create table part (id integer primary key autoincrement, a not null, "
					+ "parent references part deferrable initially deferred)");
			connection.setAutoCommit(autoCommit);
			for (String text : texts.split(", ")) {
				statement.addBatch(text.replace("row", "insert into part (a) values (1)")
					.replace("orphan", "insert into part (a, parent) values (1, 99)")
					.replace("fails", "insert into part (a) values (null)")
					.replace("rolls back", "insert or rollback into part (a) values (null)"));
			}
			int[] reported = catchThrowableOfType(BatchUpdateException.class, statement::executeBatch)
				.getUpdateCounts();
			assertThat(Arrays.toString(reported)).isEqualTo(counts);
			if (!autoCommit && counts.contains("-3")) {
				connection.rollback();
			}
			assertThat(number(connection, "select count(*) from part"))
				.isEqualTo(Arrays.stream(reported).filter((count) -> count == 1).count());
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "select 1", "begin", "insert into t values (2); insert into t values (1)" })
	void anyFailedTextAbortsTheTransaction(String text) throws SQLException {
		Connection connection = node.connect();
		try (Statement statement = connection.createStatement()) {
			statement.execute("create table t (id integer primary key)");
			connection.setAutoCommit(false);
			statement.addBatch("insert into t values (1)");
			statement.addBatch(text);
			assertThat(catchThrowableOfType(BatchUpdateException.class, statement::executeBatch).getMessage())
				.startsWith("Statement 2 of the batch failed");
			Throwable refusal = catchThrowableOfType(SQLException.class, connection::commit);
			assertThat(refusal).hasFieldOrPropertyWithValue("SQLState", "25P02");
			assertThat(number(connection, "select count(*) from t")).isZero();
		}
	}

	@Test
	void transactionGoesOnAfterAFailedEntry() throws SQLException {
		Connection connection = node.connect("?abortOnError=false");
		try (Statement statement = connection.createStatement()) {
			statement.execute("create table t (id integer primary key)");
			connection.setAutoCommit(false);
			statement.addBatch("insert into t values (1); insert into t values (2)");
			statement.addBatch("create table u (a); insert into t values (3); insert into t values (1)");
			assertThat(catchThrowableOfType(BatchUpdateException.class, statement::executeBatch).getUpdateCounts())
				.containsExactly(1);
			statement.addBatch("create table u (a); insert into t values (4)");
			statement.addBatch("savepoint s; insert into t values (5)");
			statement.addBatch("rollback to s; insert into t values (6)");
			statement.executeBatch();
			connection.commit();
			assertThat(rows(connection, "select id from t order by id")).containsExactly("1", "2", "4", "6");
		}
	}

	@Test
	void updateCountsIncludeStatementsBeforeACommit() throws SQLException {
		Connection connection = node.connect();
		try (Statement statement = connection.createStatement()) {
			statement.execute("create table t (id integer primary key)");
			statement.addBatch("insert into t values (1), (2)");
			statement.addBatch("commit");
			statement.addBatch("insert into t values (1)");
			BatchUpdateException ex = catchThrowableOfType(BatchUpdateException.class, statement::executeBatch);
			assertThat(ex.getUpdateCounts()).containsExactly(2, 0);
			assertThat((int) number(connection, "select count(*) - 1 from t")).isOne();
		}
	}

}
