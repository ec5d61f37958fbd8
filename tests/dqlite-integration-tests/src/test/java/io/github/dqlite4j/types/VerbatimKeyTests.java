package io.github.dqlite4j.types;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that verbatim SQL tells apart keys that are the same double, and finds them by
 * their index.
 */
@Tag("slow")
class VerbatimKeyTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private static final String VERBATIM = "/* verbatim */ ";

	/**
	 * The first 19 digits of the long keys. The cases write them as {@code #}.
	 */
	private static final String DIGITS = "1234567890123456789";

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"', textBlock = """
			select max(id) from t ! #3
			select min(id) from t ! -#2
			select min(id), max(id), count(*) from t where n > 0 ! #1|#3|3
			select n, coalesce(max(id), 0) from t ! 3|#3
			select max(id) from t where n = 0 ! 9
			select count(*) from t where (select max(id) from t where n > 3) is null ! 6
			select max(id, #2), min(id, '#2') from t where n = 1 ! #2|#1
			select max(id) over (order by id) from t where n > 0 order by n ! #1 #2 #3
			select n from t order by id desc ! 3 2 1 0 -1 -2
			select n, coalesce(id, 0) k from t order by k desc limit 1 ! 3|#3
			select group_concat(n, '' order by id desc) from t where n > 0 ! 321
			select n from t where id > #1 order by n ! 2 3
			select n from t where id < -#1 ! -2
			select n from t where id between '#2' and #2.5 ! 2
			select n from t where (id, n) > (#2, 9) ! 3
			select n from t where id in (#1, 9.0, '-#2') order by n ! -2 0 1
			select n from t where id = (select max(id) from t) ! 3
			select n from t where id in (select min(id) from t where n > 0) ! 1
			select n from t where id >= (select max(id) from t) ! 3
			select n from t join (select max(id) m from t) on m = id ! 3
			select n from t where id < (select max(id) from t) order by id desc limit 1 ! 2
			select b.n from t a join t b on b.id > a.id where a.n = 2 ! 3
			""")
	void usesAllDigitsInStatementsAndViews(String query, String rows) throws SQLException {
		String sql = query.replace("#", DIGITS);
		String[] expected = rows.replace("#", DIGITS).split(" ");
		for (String type : List.of("numeric(20,0) primary key", "numeric(20,0)", "numeric unique")) {
			try (Connection connection = create(type)) {
				assertThat(Sql.rows(connection, VERBATIM + sql)).as(type).containsExactly(expected);
				Sql.execute(connection, VERBATIM + "create view w as " + sql);
				assertThat(Sql.rows(connection, VERBATIM + "select * from w")).as(type).containsExactly(expected);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "delete from t where id = (select max(id) from t)", "delete from t where id > #2",
			"delete from t where id in (select id from t order by id desc limit 1)",
			"delete from t where id = (select b from (select min(id) a, max(id) b from t))" })
	void deletesOneRowAlsoInATrigger(String delete) throws SQLException {
		String sql = delete.replace("#", DIGITS);
		for (String type : List.of("numeric(20,0) primary key", "numeric(20,0)")) {
			try (Connection direct = create(type); Connection triggered = create(type)) {
				Sql.execute(direct, VERBATIM + sql);
				Sql.execute(triggered, "create table log (n int)",
						VERBATIM + "create trigger one after insert on log begin " + sql + "; end",
						"insert into log values (1)");
				for (Connection connection : List.of(direct, triggered)) {
					assertThat(Sql.rows(connection, "select n from t where n > 0 order by n")).containsExactly("1",
							"2");
				}
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "numeric(30,2)", "numeric(9,2)", "bigint" })
	void triggerKeepsItsMeaningWhenTheColumnGetsAnotherType(String type) throws SQLException {
		try (Connection connection = create("numeric(20,0) unique")) {
			Sql.execute(connection, "delete from t", "insert into t values (9, 1), (10, 2), (100, 3)",
					"create table log (n int)",
					VERBATIM + "create trigger one after insert on t when new.id > 11 begin "
							+ "insert into log select n from t where id = (select max(id) from t); "
							+ "insert into log select min(id) + 1000 * max(id) from t; end",
					"alter table t alter id type " + type, "insert into t values (2, 4), (20, 5)");
			assertThat(Sql.rows(connection, "select n from log order by n")).containsExactly("3", "100002");
		}
	}

	@Test
	void comparesGroupsAndSortsByTheirExtremes() throws SQLException {
		try (Connection connection = create("numeric(20,0)")) {
			assertThat(Sql.rows(connection,
					VERBATIM + "select n, max(id) m from t group by n having m > " + DIGITS + "1 order by 2 desc"))
				.containsExactly("3|" + DIGITS + "3", "2|" + DIGITS + "2");
			assertThat(Sql.rows(connection,
					VERBATIM + "select n from t where (id, 0) > (select id, 0 from t where n = 2)"))
				.containsExactly("3");
		}
	}

	@Test
	void translatedStatementReadsAVerbatimViewAlsoAfterARenaming() throws SQLException {
		try (Connection connection = create("numeric(20,0) primary key")) {
			Sql.execute(connection,
					VERBATIM + "create view w as select min(id) a, max(id) b from t where id > " + DIGITS + "1");
			assertThat(Sql.rows(connection, "select * from w")).containsExactly(DIGITS + "2|" + DIGITS + "3");
			for (String rename : List.of("alter table t rename to u", VERBATIM + "alter table u rename to t")) {
				Sql.execute(connection, rename);
				assertThat(Sql.rows(connection, "select * from w")).containsExactly(DIGITS + "2|" + DIGITS + "3");
			}
		}
	}

	@Test
	void takesParametersOfAnyClassAndFindsOtherSpellings() throws SQLException {
		try (Connection connection = create("numeric(40,20) primary key")) {
			Sql.execute(connection, VERBATIM + "insert into t values ('2e1', 20)",
					"insert into t values (0.0136986301369863, 73), (1234567890123456, 16)");
			assertThat(rows(connection, "select n from t where id > ? order by id", new BigDecimal(DIGITS + "1")))
				.containsExactly("2", "3");
			for (String test : List.of("id = ?", "id in (?, 5)", "id between ?1 and ?1")) {
				String sql = "select n from t where " + test;
				for (Object twenty : List.of(20, 20.0, "20.0", new BigDecimal("20.00"))) {
					assertThat(rows(connection, sql, twenty)).as(test).containsExactly("20");
				}
				assertThat(rows(connection, sql, DIGITS + "2")).as(test).containsExactly("2");
				assertThat(rows(connection, sql, 1.0 / 73)).as(test).containsExactly("73");
				assertThat(rows(connection, sql, 1234567890123456.0)).as(test).containsExactly("16");
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "select n from t where id = ?", "select n from t where ? is id",
			"delete from t where id = ?", "update t set n = 1 where id in (?, 5)",
			"select n from t where id > ? order by id limit 1", "select n from t where id = trim(?)",
			"select max(id), ? from t", "select n, ? from t where id = (select max(id) from t)",
			"select n, ? from t where id in (select min(id) from t)" })
	void searchesTheIndex(String sql) throws SQLException {
		try (Connection connection = create("numeric(20,0) primary key")) {
			assertThat(rows(connection, "explain query plan " + sql, DIGITS + "1"))
				.anyMatch((step) -> step.matches("SEARCH t USING .*INDEX.*"))
				.noneMatch((step) -> step.startsWith("SCAN t") || step.equals("SEARCH t") || step.contains("ORDER BY"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert into t values (#7, 7)", "replace into t (n, id) values (6, 6), (7, #7)",
			"update t set id = #7, n = 7 where n = 1", "update t set (n, id) = (7, #7) where n = 1",
			"update t set (n, id) = (select 7, #7) where n = 1", "insert into t select #7, 7",
			"insert into t select case when id > #2 then #7 end, 7 from t where n = 3",
			"insert into t values (coalesce(null, #7), 7)",
			"update t set n = 7, id = case n when 1 then #7 end where n = 1",
			"insert into t select * from t where n = 1 on conflict (id) do update set id = #7, n = 7",
			"create trigger more after delete on t begin insert into t values (#7, 7); end; delete from t where n = 0" })
	void storesAllDigitsOfALiteral(String write) throws SQLException {
		for (String type : List.of("numeric(20,0) primary key", "numeric unique")) {
			try (Connection connection = create(type)) {
				Sql.execute(connection, VERBATIM + write.replace("#", DIGITS));
				assertThat(Sql.rows(connection, "select id from t where n = 7")).as(type).containsExactly(DIGITS + "7");
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert into t values (9.0, 5)", "insert into t values ('9.000', 5)",
			"insert into t values (4.5 * 2, 5)", "insert into t values (8, 4), (4.5 * 2, 5)",
			"insert into t select * from (select 9.0, 5)", "insert into t select avg(id), 5 from t where n = 0",
			"update t set id = 9e0 where n = 1", "update t set id = min(id, 9.0) where n = 1",
			"update t set id = (select u.n * 9.0 from t u where u.id = t.id) where n = 1",
			"update t set id = n * 9.0 where n = 1", "update t set (id, n) = (select 9.0, 5) where n = 1" })
	void anotherSpellingIsTheSameKey(String write) throws SQLException {
		for (String type : List.of("numeric(20,0) primary key", "numeric(30,2) primary key", "numeric unique")) {
			try (Connection connection = create(type)) {
				assertThatExceptionOfType(SQLException.class).as(type)
					.isThrownBy(() -> Sql.execute(connection, VERBATIM + write))
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23505"));
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "numeric(20,0) primary key", "numeric(30,2) primary key" })
	void upsertFindsTheKeyOfAParameterOfAnyClass(String type) throws SQLException {
		try (Connection connection = create(type);
				PreparedStatement upsert = connection.prepareStatement(
						VERBATIM + "insert into t values (?, ?) on conflict (id) do update set n = n + excluded.n")) {
			for (Object nine : List.of(new BigDecimal("9.0"), 9, 9.0, " 9.000", "0.9e1")) {
				upsert.setObject(1, nine);
				upsert.setInt(2, 10);
				upsert.addBatch();
			}
			upsert.executeBatch();
			assertThat(Sql.rows(connection, "select n from t where id = 9")).containsExactly("50");
		}
	}

	@Test
	void writeChangesNoValueAndTheLibrarysOwnNoSpelling() throws SQLException {
		try (Connection connection = create("numeric(30,2)")) {
			Sql.execute(connection, "delete from t",
					VERBATIM + "insert into t values (1.005, 1), ('none', 2), (x'10', 3), (null, 4), (1 + 1, 5)",
					SqlParser.asStored("insert into t values ('7.0', 6)"));
			assertThat(Sql.rows(connection, VERBATIM + "select quote(id) from t order by n")).containsExactly("'1.005'",
					"'none'", "X'10'", "NULL", "'2.00'", "'7.0'");
		}
	}

	/**
	 * Return the last column of a verbatim query.
	 */
	private static List<String> rows(Connection connection, String sql, Object parameter) throws SQLException {
		try (PreparedStatement query = connection.prepareStatement(VERBATIM + sql)) {
			query.setObject(1, parameter);
			List<String> values = new ArrayList<>();
			for (ResultSet rows = query.executeQuery(); rows.next();) {
				values.add(rows.getString(rows.getMetaData().getColumnCount()));
			}
			return values;
		}
	}

	private static Connection create(String type) throws SQLException {
		Connection connection = DriverManager
			.getConnection("jdbc:dqlite://" + node.address() + "/k" + UUID.randomUUID());
		Sql.execute(connection, "create table t (id " + type + ", n int)",
				"insert into t values (#1, 1), (#2, 2), (#3, 3), (9, 0), (-#1, -1), (-#2, -2)".replace("#", DIGITS));
		return connection;
	}

}
