package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A WITH that writes is one statement for JDBC. Its answers are in
 * {@code answers/with.txt}.
 */
class WritingWithTests {

	private static final String DELETE = "with d as (delete from a returning n) ";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void startNode() {
		url = "jdbc:dqlite://" + nodes.single().address() + "/with";
	}

	@BeforeEach
	void fill() throws SQLException {
		Sql.execute(url, "drop table if exists a, b", "create table a (n integer primary key)",
				"create table b (id serial primary key, n integer)", "insert into a select generate_series(1, 20000)");
	}

	@Test
	void aFailureInTheLastRowCommitsNothing() throws SQLException {
		assertChangesNothing(() -> Sql.rows(url, DELETE + "select 1 / (20000 - n) from d"), "22012");
	}

	@Test
	void theKeptRowsHaveALimit() throws SQLException {
		assertChangesNothing(() -> Sql.rows(url + "?maxBufferedResult=70000", DELETE + "select count(*) from d"),
				"54000");
	}

	@Test
	void aReadOnlyConnectionRefusesIt() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			connection.setReadOnly(true);
			assertChangesNothing(() -> connection.createStatement().executeQuery(DELETE + "select 1"), "25006");
		}
	}

	@Test
	void aBatchHasTheCountsAndKeysOfTheLastPart() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url);
				PreparedStatement move = connection.prepareStatement(
						"with d as (delete from a where n <= ? returning n), i as (insert into a values (?)) insert into b (n) select n from d",
						Statement.RETURN_GENERATED_KEYS)) {
			for (int last : List.of(2, 3)) {
				move.setInt(1, last);
				move.setInt(2, 30000 + last);
				move.addBatch();
			}
			assertThat(move.executeBatch()).containsExactly(2, 1);
			List<Integer> ids = new ArrayList<>();
			ResultSet keys = move.getGeneratedKeys();
			while (keys.next()) {
				ids.add(keys.getInt(1));
			}
			assertThat(ids).containsExactly(1, 2, 3);
			assertThat(Sql.rows(url, DELETE + "select count(*) from d join d e using (n)")).containsExactly("19999");
		}
	}

	private static void assertChangesNothing(ThrowingCallable statement, String state) throws SQLException {
		assertThatExceptionOfType(SQLException.class).isThrownBy(statement)
			.extracting(SQLException::getSQLState)
			.isEqualTo(state);
		assertThat(Sql.rows(url, "select count(*) from a")).containsExactly("20000");
	}

}
