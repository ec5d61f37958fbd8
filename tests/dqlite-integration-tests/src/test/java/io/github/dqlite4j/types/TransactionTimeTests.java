package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@code now()} is the time at which the transaction began.
 */
class TransactionTimeTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void startNode() {
		url = "jdbc:dqlite://" + nodes.single().address() + "/clock";
	}

	@Test
	void eachTransactionHasOneTimeAlsoAroundANestedOne() throws SQLException {
		Sql.execute(url, "create table t (n int, at timestamptz default now())", "insert into t (n) values (1)");
		try (Connection connection = DriverManager.getConnection(url);
				PreparedStatement insert = connection.prepareStatement("insert into t (n) values (?)")) {
			connection.setAutoCommit(false);
			insert.setInt(1, 2);
			insert.execute();
			Sql.execute(url, "insert into t (n) values (3)");
			insert.addBatch();
			insert.addBatch();
			insert.executeBatch();
			connection.commit();
			insert.setInt(1, 4);
			insert.execute();
			connection.setAutoCommit(true);
			insert.setInt(1, 5);
			insert.execute();
		}
		assertThat(Sql.number(url, "select count(distinct at) from t")).isEqualTo(5);
		assertThat(Sql.number(url, "select string_agg(n::text, '' order by at)::int from t")).isEqualTo(1222345);
	}

	@Test
	void aTriggerThatSetsATimeUpdatesNoRowTwice() throws SQLException {
		Sql.execute(url, "create table note (n int, at timestamp(6) default now() on update current_timestamp(6))",
				"create table log (n int)",
				"create trigger logged after update on note begin insert into log values (1); end");
		try (Connection connection = DriverManager.getConnection(url);
				Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			statement.execute("insert into note (n) values (1)");
			statement.execute("update note set n = 2, at = now()");
			statement.execute("update note set n = 3");
			statement.execute("update note set n = 4");
			connection.commit();
		}
		assertThat(Sql.number(url, "select count(*) from log")).isEqualTo(3);
	}

}
