package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class GeneratedKeysTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	@BeforeEach
	void connect() throws SQLException {
		this.connection = node.connect();
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(
					"create table t (id integer primary key autoincrement, name text unique, code text default ('c' || 1))");
			statement.execute("create table u (id text primary key default (lower(hex(zeroblob(2)))), name text)");
		}
	}

	private List<String> keys(Statement statement) throws SQLException {
		List<String> keys = new ArrayList<>();
		try (ResultSet rows = statement.getGeneratedKeys()) {
			ResultSetMetaData columns = rows.getMetaData();
			while (rows.next()) {
				StringBuilder key = new StringBuilder();
				for (int i = 1; i <= columns.getColumnCount(); i++) {
					key.append(columns.getColumnLabel(i)).append('=').append(rows.getString(i)).append(' ');
				}
				keys.add(key.toString().trim());
			}
		}
		return keys;
	}

	@Test
	void returnsAllColumnsOrTheNamedOnes() throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.executeUpdate("insert into t (name) values ('a')", Statement.RETURN_GENERATED_KEYS);
			assertThat(keys(statement)).containsExactly("id=1 name=a code=c1");
			statement.executeUpdate("insert or replace into main.t (name) values ('b')", new String[] { "id" });
			assertThat(keys(statement)).containsExactly("id=2");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			id bigserial primary key, n int                | id=2 n=500        | id=3 n=600
			id bigserial unique, n int                     | id=2 n=500        | id=3 n=600
			n bigint primary key, id serial                | n=500 id=2        | n=600 id=3
			id bigserial, n int, primary key (n, id)       | id=2 n=500        | id=3 n=600
			n text primary key                             | n=500             | n=600
			k int default 7, n int, primary key (k, n)     | k=7 n=500         | k=7 n=600
			n int, myId int default 1, "yourId" int        | n=500 myid=1 yourId=null | n=600 myid=1 yourId=null
			n int, g int generated always as (n + 1) stored | n=500 g=501      | n=600 g=601
			""")
	void keysAreTheWholeRow(String columns, String single, String ofBatch) throws SQLException {
		Sql.execute(this.connection, "create table v (" + columns + ")", "insert into v (n) values (9)",
				"delete from v");
		try (PreparedStatement insert = this.connection.prepareStatement("insert into v (n) values (?)",
				Statement.RETURN_GENERATED_KEYS)) {
			insert.setInt(1, 500);
			assertThat(insert.executeUpdate()).isOne();
			assertThat(keys(insert)).containsExactly(single);
			ResultSet key = insert.getGeneratedKeys();
			key.next();
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> key.getObject("generated_key"))
				.withMessageContaining("There is no column");
			for (int n = 600; n < 604; n++) {
				insert.setInt(1, n);
				insert.addBatch();
			}
			insert.executeBatch();
			assertThat(keys(insert)).hasSize(4).startsWith(ofBatch);
		}
	}

	@Test
	void returnsTheKeysOfATableOutsideOfTheSearchPath() throws SQLException {
		Sql.execute(this.connection, "create schema app", "create schema audit",
				"create table audit.log (id bigserial primary key, m text)", "set search_path = app");
		try (Statement statement = this.connection.createStatement()) {
			statement.executeUpdate("insert into audit.log (m) values ('x')", new String[] { "id" });
			assertThat(keys(statement)).containsExactly("id=1");
			statement.executeUpdate("update audit.log set m = 'y'", Statement.RETURN_GENERATED_KEYS);
			assertThat(keys(statement)).containsExactly("id=1 m=y");
		}
	}

	@Test
	void failedBatchDoesNotPassRowIdsOffAsKeys() throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("insert into u (name) values ('a')",
				Statement.RETURN_GENERATED_KEYS)) {
			this.connection.setAutoCommit(false);
			insert.addBatch();
			insert.addBatch();
			assertThatExceptionOfType(SQLException.class).isThrownBy(insert::executeBatch);
			assertThat(keys(insert)).isEmpty();
			this.connection.rollback();
		}
	}

	@Test
	void keyFollowsATableThatAnotherConnectionHasReplaced() throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("insert into t (id) values (500)",
				Statement.RETURN_GENERATED_KEYS)) {
			insert.executeUpdate();
			Sql.execute(node.connect(), "drop table t", "create table t (id bigint primary key) without rowid");
			insert.executeUpdate();
			assertThat(keys(insert)).containsExactly("id=500");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			uuid default gen_random_uuid() | java.util.UUID
			timestamptz default now()      | java.sql.Timestamp
			time default '10:00'           | java.sql.Time
			numeric(5,2) default 1         | java.math.BigDecimal
			boolean default true           | java.lang.Boolean
			serial                         | java.lang.Integer
			numeric(30,2) default 1        | java.math.BigDecimal
			int[] default '{1}'            | java.sql.Array
			""")
	void keysHaveTheClassesOfTheirColumns(String column, Class<?> declared) throws SQLException {
		Sql.execute(this.connection, "create table typed (n int, k " + column + ")");
		for (String end : List.of("", ", (2)", " returning k")) {
			try (PreparedStatement insert = this.connection.prepareStatement("insert into typed (n) values (1)" + end,
					new String[] { "k" })) {
				insert.executeUpdate();
				assertThat(firstKey(insert)).as(end).isInstanceOf(declared);
				insert.addBatch();
				insert.addBatch();
				insert.executeBatch();
				assertThat(firstKey(insert)).as(end).isInstanceOf(declared);
			}
		}
		try (Statement delete = this.connection.createStatement()) {
			delete.executeUpdate("delete from typed", Statement.RETURN_GENERATED_KEYS);
			assertThat(firstKey(delete)).isInstanceOf(declared);
		}
	}

	private static Object firstKey(Statement statement) throws SQLException {
		try (ResultSet keys = statement.getGeneratedKeys()) {
			keys.next();
			return keys.getObject("k");
		}
	}

	@Test
	void rowIdIsStillAvailable() throws SQLException {
		Sql.execute(this.connection, "create virtual table words using fts5(word)");
		try (Statement statement = this.connection.createStatement()) {
			statement.executeUpdate("/* verbatim */ insert into u (id) values ('a')", Statement.RETURN_GENERATED_KEYS);
			assertThat(keys(statement)).containsExactly("GENERATED_KEY=1");
			statement.executeUpdate("insert into u (id) values ('b')", new String[] { "rowid" });
			assertThat(keys(statement)).containsExactly("rowid=2");
			statement.executeUpdate("insert into words values ('b')", new String[] { "rowid" });
			assertThat(keys(statement)).containsExactly("rowid=1");
		}
	}

	@Test
	void batchWithKeysInSeveralSpellingsReturnsEachKey() throws SQLException {
		Sql.execute(this.connection, "create table v (id uuid primary key, name text)");
		try (PreparedStatement insert = this.connection.prepareStatement("insert into v values (?, ?)",
				new String[] { "name" })) {
			for (String name : List.of("a", "B", "c")) {
				insert.setString(1, "00000000-0000-0000-0000-00000000000" + name);
				insert.setString(2, name);
				insert.addBatch();
			}
			assertThat(insert.executeBatch()).containsExactly(1, 1, 1);
			assertThat(keys(insert)).containsExactly("name=a", "name=B", "name=c");
		}
	}

	@Test
	void batchThatRestartsASequenceSetsTheNextKey() throws SQLException {
		Sql.execute(this.connection, "create table v (id serial primary key)");
		try (PreparedStatement restart = this.connection.prepareStatement("alter sequence v_id_seq restart with ?");
				Statement statement = this.connection.createStatement()) {
			restart.setLong(1, 50);
			restart.addBatch();
			assertThat(restart.executeBatch()).containsExactly(0);
			statement.executeUpdate("insert into v default values", new String[] { "id" });
			assertThat(keys(statement)).containsExactly("id=50");
		}
	}

	@Test
	void returnsTheKeysOfAllRows() throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			assertThat(statement.executeUpdate("insert into t (name) values ('a'), ('b')",
					Statement.RETURN_GENERATED_KEYS))
				.isEqualTo(2);
			assertThat(keys(statement)).containsExactly("id=1 name=a code=c1", "id=2 name=b code=c1");
			statement.executeUpdate("insert into t (name) select name || 'x' from t order by id",
					new String[] { "ID", "name" });
			assertThat(keys(statement)).containsExactly("id=3 name=ax", "id=4 name=bx");
		}
	}

	@Test
	void upsertReturnsTheUpdatedRow() throws SQLException {
		String upsert = "insert into t (name) values (?) on conflict (name) do update set code = 'new'";
		try (PreparedStatement statement = this.connection.prepareStatement(upsert, Statement.RETURN_GENERATED_KEYS)) {
			for (String name : List.of("a", "b", "a")) {
				statement.setString(1, name);
				statement.executeUpdate();
			}
			assertThat(keys(statement)).containsExactly("id=1 name=a code=new");
		}
	}

	@Test
	void returnsAKeyFromADefaultExpression() throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement("insert into u (name) values (?)",
				new String[] { "id" })) {
			statement.setString(1, "x");
			assertThat(statement.executeUpdate()).isEqualTo(1);
			assertThat(keys(statement)).containsExactly("id=0000");
		}
	}

	@Test
	void returnsNothingWithoutAWrittenRow() throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.executeUpdate("insert into t (name) values ('a')");
			statement.executeUpdate("insert or ignore into t (name) values ('a')", Statement.RETURN_GENERATED_KEYS);
			assertThat(keys(statement)).isEmpty();
			statement.executeUpdate("update t set code = 'z' where false", Statement.RETURN_GENERATED_KEYS);
			assertThat(keys(statement)).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "update t set code = 'c1' where id = 2 -- one",
			"update main.t as x set code = 'c1' from (select 2 as two) s where x.id = s.two",
			"with last as (select max(id) from t) delete from t where id in (select * from last)",
			"update or ignore t set code = (select 'c1' order by 1 limit 1) where id = 2" })
	void changedRowsAreKeys(String sql) throws SQLException {
		Sql.execute(this.connection, "insert into t (name) values ('a'), ('b')");
		this.connection.setAutoCommit(false);
		try (Statement statement = this.connection.createStatement();
				PreparedStatement batch = this.connection.prepareStatement(sql, new String[] { "NAME" })) {
			assertThat(statement.executeUpdate(sql, Statement.RETURN_GENERATED_KEYS)).isOne();
			assertThat(keys(statement)).containsExactly("id=2 name=b code=c1");
			this.connection.rollback();
			batch.addBatch();
			assertThat(batch.executeBatch()).containsExactly(1);
			assertThat(keys(batch)).containsExactly("name=b");
			this.connection.rollback();
			assertThat(statement.executeUpdate("/* verbatim */ " + sql, Statement.RETURN_GENERATED_KEYS)).isOne();
			assertThat(keys(statement)).isEmpty();
			this.connection.rollback();
		}
	}

	@Test
	void ownReturningGivesTheKeys() throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			assertThat(statement.executeUpdate("insert into t (name) values ('a') returning id",
					Statement.RETURN_GENERATED_KEYS))
				.isOne();
			assertThat(keys(statement)).containsExactly("id=1");
			assertThat(statement.execute("update t set code = 'y' returning code as newCode",
					Statement.RETURN_GENERATED_KEYS))
				.isFalse();
			assertThat(statement.getUpdateCount()).isOne();
			assertThat(keys(statement)).containsExactly("newcode=y");
			assertThat(statement.execute("select 1", Statement.RETURN_GENERATED_KEYS)).isTrue();
			assertThat(keys(statement)).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "update t set code = 'z'", "delete from t", "insert into t (name) values ('a'), ('b')" })
	void refusesAnUnclosedComment(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.executeUpdate(sql + " /* open; select 1", Statement.RETURN_GENERATED_KEYS))
				.withMessageContaining("hides the rest");
		}
	}

	@Test
	void returnsTheKeysOfABatch() throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement("insert into t (name) values (?)",
				new String[] { "id" })) {
			for (int i = 1; i <= 5; i++) {
				statement.setString(1, "n" + i);
				statement.addBatch();
			}
			assertThat(statement.executeBatch()).containsExactly(1, 1, 1, 1, 1);
			assertThat(keys(statement)).containsExactly("id=1", "id=2", "id=3", "id=4", "id=5");
		}
		try (PreparedStatement statement = this.connection.prepareStatement("insert into t (name) values (?)",
				new String[] { "id", "code" })) {
			for (int i = 6; i <= 8; i++) {
				statement.setString(1, "n" + i);
				statement.addBatch();
			}
			assertThat(statement.executeBatch()).containsExactly(1, 1, 1);
			assertThat(keys(statement)).containsExactly("id=6 code=c1", "id=7 code=c1", "id=8 code=c1");
		}
	}

	@Test
	void returnsColumnsByIndex() throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			assertThat(statement.executeUpdate("insert into t (name) values ('a')", new int[] { 1 })).isEqualTo(1);
			assertThat(keys(statement)).containsExactly("id=1");
			assertThat(statement.execute("insert into T (name) values ('b'), ('c')", new int[] { 3, 1 })).isFalse();
			assertThat(keys(statement)).containsExactly("code=c1 id=2", "code=c1 id=3");
			assertThat(statement.executeLargeUpdate("insert into u (name) values ('d')", new int[] { 1 })).isEqualTo(1);
			assertThat(keys(statement)).containsExactly("id=0000");
			statement.executeUpdate("insert into t (name) values ('e')", new int[0]);
			assertThat(keys(statement)).isEmpty();
		}
	}

	@Test
	void returnsColumnsOfABatchByIndex() throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement("insert into t (name) values (?)",
				new int[] { 2, 1 })) {
			for (String name : List.of("c", "a", "b")) {
				statement.setString(1, name);
				statement.addBatch();
			}
			assertThat(statement.executeBatch()).containsExactly(1, 1, 1);
			assertThat(keys(statement)).containsExactly("name=c id=1", "name=a id=2", "name=b id=3");
		}
	}

	@Test
	void indexFollowsAChangeOfTheTable() throws SQLException {
		Sql.execute(this.connection, "create table v (a default 'a', b default 'b')");
		try (PreparedStatement statement = this.connection.prepareStatement("insert into v default values",
				new int[] { 1 })) {
			statement.executeUpdate();
			assertThat(keys(statement)).containsExactly("a=a");
			Sql.execute(node.connect(), "alter table v drop column a");
			statement.executeUpdate();
			assertThat(keys(statement)).containsExactly("b=b");
		}
	}

	@Test
	void indexCountsInTheTableThatIsWritten() throws SQLException {
		Sql.execute(this.connection, "create temp table t (name text, id integer primary key autoincrement)");
		try (Statement statement = this.connection.createStatement()) {
			statement.executeUpdate("insert into t (name) values ('a')", new int[] { 1 });
			assertThat(keys(statement)).containsExactly("name=a");
			statement.executeUpdate("insert into main.t (name) values ('b')", new int[] { 1 });
			assertThat(keys(statement)).containsExactly("id=1");
		}
		try (PreparedStatement batch = this.connection.prepareStatement("insert into main.t (name) values ('c')",
				new int[] { 2 })) {
			batch.addBatch();
			batch.executeBatch();
			assertThat(keys(batch)).containsExactly("name=c");
		}
	}

	@Test
	void wrongIndexIsRejectedBeforeTheInsert() throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			for (int index : new int[] { 0, 4 }) {
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> statement.executeUpdate("insert into t (name) values ('a')", new int[] { index }))
					.withMessage("There is no column " + index + " to return as a generated key: the table t has "
							+ "the columns 1 to 3")
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("42703"));
			}
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.executeUpdate("insert into missing values (1)", new int[] { 1 }))
				.withMessageContaining("no such table: missing");
		}
		assertThat(Sql.number(this.connection, "select count(*) from t")).isZero();
	}

}
