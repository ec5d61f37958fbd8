package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Results after another connection has changed the table. An unedited engine names the
 * columns of a result before it notices the change, so the first {@code *} afterwards
 * would have old names and new values.
 */
@Tag("slow")
class SchemaChangeTests extends AbstractMetadataTests {

	static final List<Arguments> changes = List.of(
			Arguments.of("alter table t add column c default 'C'", Map.of("a", "A", "b", "B", "c", "C")),
			Arguments.of("alter table t drop column a", Map.of("b", "B")),
			Arguments.of("alter table t rename column a to z", Map.of("z", "A", "b", "B")),
			Arguments.of("drop table t; create table t (b, x, y); insert into t values ('b', 'X', 'Y')",
					Map.of("b", "b", "x", "X", "y", "Y")));

	private Connection other;

	@BeforeEach
	void createTable() throws SQLException {
		execute("create table t (a, b)", "insert into t values ('A', 'B')");
		this.other = DriverManager.getConnection(this.metadata.getURL());
	}

	@AfterEach
	void closeOther() throws SQLException {
		this.other.close();
	}

	@Test
	void joinsAKnownViewToATableOfANewerSchema() throws SQLException {
		execute("create view v as select * from t");
		select("select a from v");
		change("create table later (c); insert into later values ('C')");
		assertThat(select("select a, c from v, later")).isEqualTo(Map.of("a", "A", "c", "C"));
	}

	@Test
	void refusesNothingBecauseOfATableThatTurnsOutToBeOutdated() throws SQLException {
		change("create table price (amount numeric(30, 2))");
		execute("select amount from price");
		change("drop table price; create table price (amount text); insert into price values ('low');"
				+ "create table later (c); insert into later values ('C')");
		assertThat(select("select c from price, later where amount = 'low'")).isEqualTo(Map.of("c", "C"));
	}

	private void change(String sql) throws SQLException {
		try (Statement statement = this.other.createStatement()) {
			statement.execute(sql);
		}
	}

	private Map<String, String> select(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			return row(rows);
		}
	}

	private static Map<String, String> row(ResultSet rows) throws SQLException {
		Map<String, String> row = new LinkedHashMap<>();
		assertThat(rows.next()).isTrue();
		for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
			row.put(rows.getMetaData().getColumnLabel(i), rows.getString(i));
		}
		assertThat(rows.next()).isFalse();
		return row;
	}

	@ParameterizedTest
	@FieldSource("changes")
	void queryHasTheNewColumns(String change, Map<String, String> expected) throws SQLException {
		select("select * from t");
		change(change);
		assertThat(select("select * from t")).isEqualTo(expected);
	}

	@ParameterizedTest
	@FieldSource("changes")
	void preparedQueryHasTheNewColumns(String change, Map<String, String> expected) throws SQLException {
		try (PreparedStatement select = this.connection.prepareStatement("select t.* from t where 1 = ?")) {
			select.setInt(1, 1);
			for (int i = 0; i < 3; i++) {
				assertThat(row(select.executeQuery())).hasSize(2);
			}
			change(change);
			assertThat(row(select.executeQuery())).isEqualTo(expected);
		}
	}

	@ParameterizedTest
	@FieldSource("changes")
	void transactionSeesTheNewColumns(String change, Map<String, String> expected) throws SQLException {
		this.connection.setAutoCommit(false);
		select("select * from t");
		this.connection.commit();
		change(change);
		assertThat(select("select * from t")).isEqualTo(expected);
		this.connection.commit();
	}

	@ParameterizedTest
	@FieldSource("changes")
	void readOnlyTransactionSeesTheNewColumns(String change, Map<String, String> expected) throws SQLException {
		this.connection.setReadOnly(true);
		this.connection.setAutoCommit(false);
		select("select 1 as one, * from t");
		this.connection.commit();
		change(change);
		assertThat(select("select * from t")).isEqualTo(expected);
		this.connection.commit();
	}

	@Test
	void viewAndSubqueryHaveTheNewColumns() throws SQLException {
		execute("create view v as select * from t");
		select("select * from v");
		change("drop view v; create view v as select b as x, a as y from t");
		assertThat(select("select * from v")).isEqualTo(Map.of("x", "B", "y", "A"));
		change("alter table t rename column a to z");
		assertThat(select("select * from (select * from t)")).isEqualTo(Map.of("z", "A", "b", "B"));
		change("alter table t rename column b to y");
		assertThat(select("with c as materialized (select * from t) select * from c"))
			.isEqualTo(Map.of("z", "A", "y", "B"));
	}

	@ParameterizedTest
	@FieldSource("changes")
	void returningClauseHasTheNewColumns(String change, Map<String, String> expected) throws SQLException {
		select("select a from t");
		change(change);
		assertThat(select("delete from t returning *")).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "select * from p", "/* verbatim */ select p.* from p", "select * from p for update",
			"update p set id = 1 returning *", "/* verbatim */ update p set id = 1 returning *" })
	void preparedStarHasTheNewColumnsAndTypes(String sql) throws SQLException {
		change("create table p (id int primary key); insert into p values (1)");
		for (boolean autoCommit : List.of(true, false)) {
			for (Connection changer : List.of(this.other, this.connection)) {
				this.connection.setAutoCommit(autoCommit);
				try (PreparedStatement star = this.connection.prepareStatement(sql)) {
					warmUp(star, "id 1");
					Sql.execute(changer, "alter table p add column done boolean default true");
					warmUp(star, "id 1", "done true");
					Sql.execute(changer, "alter table p rename column done to paid");
					warmUp(star, "id 1", "paid true");
					Sql.execute(changer, "alter table p drop column paid");
					warmUp(star, "id 1");
				}
			}
		}
	}

	/**
	 * Run a statement until it is prepared and quick, and check its row each time.
	 */
	private void warmUp(PreparedStatement star, String... expected) throws SQLException {
		for (int i = 0; i < 5; i++) {
			List<String> columns = new ArrayList<>();
			try (ResultSet rows = star.executeQuery()) {
				assertThat(rows.next()).isTrue();
				ResultSetMetaData result = rows.getMetaData();
				for (int c = 1; c <= result.getColumnCount(); c++) {
					columns.add(result.getColumnLabel(c) + " " + rows.getObject(c));
				}
			}
			assertThat(columns).containsExactly(expected);
			if (!this.connection.getAutoCommit()) {
				this.connection.commit();
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "select * from t where a = ''", "/* verbatim */ select * from t where a = ''" })
	void preparedStarWithoutRowsHasTheNewColumns(String sql) throws SQLException {
		try (PreparedStatement star = this.connection.prepareStatement(sql)) {
			for (int i = 0; i < 4; i++) {
				assertThat(star.executeQuery().getMetaData().getColumnCount()).isEqualTo(2);
			}
			change("alter table t add column c");
			assertThat(star.executeQuery().getMetaData().getColumnCount()).isEqualTo(3);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "select * from v", "/* verbatim */ select * from v" })
	void preparedStarOfAViewWithoutTablesHasTheNewColumns(String sql) throws SQLException {
		change("create view v as select 'A' as a");
		for (int i = 0; i < 4; i++) {
			assertThat(select(sql)).isEqualTo(Map.of("a", "A"));
		}
		change("drop view v; create view v as select 'X' as x, 'Y' as y");
		assertThat(select(sql)).isEqualTo(Map.of("x", "X", "y", "Y"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "select * from t order by 3", "select * from t group by 1, 2, 3",
			"select * from t union select 'A', 'B', 'C'", "with w(a, b, c) as (select * from t) select * from w",
			"select * from t join (select 'C' as c) using (c)",
			"select * from t where ('A', 'B', 'C') in (select * from t)" })
	void starThatOnlyFitsTheNewColumnsIsNotRefused(String sql) throws SQLException {
		for (boolean autoCommit : List.of(true, false)) {
			select("select a from t");
			this.connection.setAutoCommit(autoCommit);
			change("alter table t add column c default 'C'");
			assertThat(select("/* verbatim */ " + sql + " limit " + (autoCommit ? 1 : 2)))
				.isEqualTo(Map.of("a", "A", "b", "B", "c", "C"));
			this.connection.setAutoCommit(true);
			change("alter table t drop column c");
		}
	}

	@Test
	void seesChangesOfTheSameConnection() throws SQLException {
		for (int i = 0; i < 3; i++) {
			select("select * from t");
		}
		execute("alter table t rename column a to z");
		assertThat(select("select * from t")).containsOnlyKeys("z", "b");
	}

	@Test
	void returnsTheNewTypes() throws SQLException {
		change("drop table t; create table t (a int, b int)");
		assertThat(types("select a, b from t")).containsExactly("int4", "int4");
		change("drop table t; create table t (a int, b varchar(10)); insert into t values (1, 'x')");
		assertThat(types("select a, b from t")).containsExactly("int4", "varchar");
		assertThat(types("select b, a from t")).containsExactly("varchar", "int4");
	}

	private List<String> types(String sql) throws SQLException {
		List<String> types = new ArrayList<>();
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
				types.add(rows.getMetaData().getColumnTypeName(i));
			}
		}
		return types;
	}

	@Test
	void acceptsStatementsForTheNewTable() throws SQLException {
		execute("insert into t values ('A', 'B')");
		change("alter table t add column c");
		execute("insert into t values ('A', 'B', 'C')");
		assertThat(select("select count(*) as n from t")).isEqualTo(Map.of("n", "3"));
	}

	/**
	 * The table may also change between the check of the schema and the query.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Timeout(120)
	void neverMixesOldNamesWithNewValues(boolean autoCommit) throws Exception {
		change("drop table t; create table t (a); insert into t values ('a')");
		this.connection.setReadOnly(!autoCommit);
		this.connection.setAutoCommit(autoCommit);
		AtomicBoolean done = new AtomicBoolean();
		Set<String> seen = new ConcurrentSkipListSet<>();
		CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
			while (!done.get()) {
				seen.add(labelAndValue(autoCommit));
			}
		});
		this.other.setAutoCommit(false);
		for (int i = 0; (i < 200 || seen.size() < 2) && !reader.isDone(); i++) {
			String name = (i % 2 == 0) ? "b" : "a";
			change("drop table t; create table t (%1$s); insert into t values ('%1$s')".formatted(name));
			this.other.commit();
		}
		done.set(true);
		reader.get(30, TimeUnit.SECONDS);
		assertThat(seen).containsExactly("a=a", "b=b");
	}

	private String labelAndValue(boolean autoCommit) {
		try {
			Map<String, String> row = select("select * from t");
			if (!autoCommit) {
				this.connection.commit();
			}
			return row.entrySet().iterator().next().toString();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
