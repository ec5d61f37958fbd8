package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Standard SQL that SQLite does not support, as sent by libraries.
 */
class StandardSqlTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	@BeforeEach
	void createTable() throws SQLException {
		this.connection = node.connect();
		run("create table t (id integer primary key autoincrement, name text)");
		run("insert into t (name) values ('a'), ('b'), ('c'), ('d')");
	}

	/**
	 * Run a statement twice, because the second time it is prepared.
	 */
	private List<String> query(String sql, Object... parameters) throws SQLException {
		List<String> first = new ArrayList<>();
		for (int i = 0; i < 2; i++) {
			List<String> rows = new ArrayList<>();
			try (PreparedStatement statement = prepare(sql, parameters); ResultSet result = statement.executeQuery()) {
				while (result.next()) {
					rows.add(result.getString(1));
				}
			}
			first = (i == 0) ? rows : first;
			assertThat(rows).isEqualTo(first);
		}
		return first;
	}

	private int run(String sql, Object... parameters) throws SQLException {
		try (PreparedStatement statement = prepare(sql, parameters)) {
			return statement.executeUpdate();
		}
	}

	private PreparedStatement prepare(String sql, Object... parameters) throws SQLException {
		PreparedStatement statement = this.connection.prepareStatement(sql);
		for (int i = 0; i < parameters.length; i++) {
			statement.setObject(i + 1, parameters[i]);
		}
		return statement;
	}

	@Test
	void supportsOffsetAndFetch() throws SQLException {
		assertThat(query("select name from t where id > ? order by id offset ? rows fetch next ? rows only", 1, 1, 2))
			.containsExactly("c", "d");
		assertThat(query("select name from t order by id offset 3 rows")).containsExactly("d");
		assertThat(query("select name from t order by id desc fetch first row only for update")).containsExactly("d");
	}

	@Test
	void supportsAliasesInUpdateAndDelete() throws SQLException {
		assertThat(run("update t x set x.name = x.name || ? where x.id = ?", "!", 1)).isOne();
		assertThat(run("DELETE FROM t x WHERE x.id > 2")).isEqualTo(2);
		assertThat(query("select name from t order by id")).containsExactly("a!", "b");
	}

	@Test
	void castsTextToOtherTypes() throws SQLException {
		assertThat(run("update t set name = cast(? as jsonb) where id = 1", "{\"a\": 1}")).isOne();
		assertThat(query("select name from t where id = 1")).containsExactly("{\"a\": 1}");
		assertThat(query("select cast(? as uuid)", "7a1e0ec6-ca83-460a-9b5b-54f7d5b01cd7"))
			.containsExactly("7a1e0ec6-ca83-460a-9b5b-54f7d5b01cd7");
		LocalDateTime time = LocalDateTime.of(2026, 11, 21, 14, 30, 5, 123_000_000);
		assertThat(query("select cast(? as date)", time)).containsExactly("2026-11-21");
		assertThat(query("select cast(? as time) = ?", time, time.toLocalTime())).containsExactly("t");
		assertThat(query("select cast(? as timestamp) = ?", time, time)).containsExactly("t");
	}

	@Test
	void insertsUnlessTheRowExists() throws SQLException {
		String sql = "insert into t (id, name) select ?, ? from t where id = ? having count(*) = 0";
		assertThat(run(sql, 7, "x", 7)).isOne();
		assertThat(run(sql, 7, "y", 7)).isZero();
		assertThat(run(sql, null, "z", 8)).isOne();
		assertThat(query("select name from t where id > 4 order by id")).containsExactly("x", "z");
	}

	@Test
	void supportsQueuesWithSkipLocked() throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet taken = statement.executeQuery("""
				delete from t where id = (
					select id from t order by id fetch first 1 rows only for update skip locked)
				returning name""")) {
			assertThat(taken.next()).isTrue();
			assertThat(taken.getString(1)).isEqualTo("a");
		}
	}

}
