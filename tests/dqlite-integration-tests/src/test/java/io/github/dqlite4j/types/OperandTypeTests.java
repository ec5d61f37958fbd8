package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Operands whose types PostgreSQL refuses.
 */
@Tag("slow")
class OperandTypeTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.differences");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	@BeforeAll
	static void createTables() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/";
		for (String database : List.of("times", "indexed", "epochs", "empty")) {
			Sql.execute(url + database,
					"create table t (id int primary key, made timestamp, name text, code text, qty int, flag boolean, doc jsonb)");
			if (!database.equals("times")) {
				Sql.execute(url + database, "create index t_made on t (made)");
			}
			if (!database.equals("empty")) {
				Sql.execute(url + database,
						(database.equals("epochs") ? "/* verbatim */ insert into t values (1, 1772359200, '2'"
								: "insert into t values (1, '2026-03-01 10:00', 'abc'") + ", '7', 7, true, '{}')");
			}
		}
	}

	@BeforeEach
	void listen() {
		this.log.start();
		this.logger.addAppender(this.log);
		this.logger.setLevel(Level.DEBUG);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.log);
		this.logger.setLevel(null);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
			delete from t where made > 1900000000                           | 42883 | 0
			delete from t where made < ?[long 1900000000]                   | 42883 | 1
			select count(*) from t where 1772359200 = made                  | 42883 | 1
			select count(*) from t where not made > 1900000000              | 42883 | 1
			select count(*) from t where made between 0 and 1900000000      | 42883 | 1
			select count(*) from t where made in (1, 1772359200)            | 42883 | 1
			select count(*) from t where +made in (select qty from t)       | 42883 | 0
			select count(*) from t where (made, id) > (1900000000, 0)       | 42883 | 0
			select count(*) from t where made > unixepoch('2030-01-01') - 1 | 42883 | 0
			select count(*) from (select made m from t) s where m < 19e8    | 42883 | 1
			select id from t group by id having max(made) > 5               | 42883 | 1
			select case made when 5 then 'a' else 'b' end from t            | 42883 | b
			select avg(made) = 1772359200 from t                            | 42883 | true
			select -made from t                                             | 42883 | -1772359200
			select sum(name) from t                                         | 42883 | 2
			select name * code from t                                       | 42883 | 14
			select left('xyz', name) from t                                 | 42883 | xy
			select count(*) from t where name                               | 42804 | 1
			""")
	void aValueThatIsUsedAsANumberMustBeOne(String sql, String state, String forNumbers) throws SQLException {
		for (String database : List.of("times", "indexed")) {
			assertThatExceptionOfType(SQLException.class).as(database)
				.isThrownBy(() -> run(database, sql))
				.withMessageContaining(" got a ")
				.extracting(SQLException::getSQLState)
				.isEqualTo(state);
		}
		assertThat(run("epochs", sql)).isEqualTo(forNumbers);
		run("empty", sql);
		assertThat(warnings()).isNotEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "id < now()", "qty > ?[timestamp 2026-03-01T10:00:00Z]" })
	void aColumnOfNumbersBesideATimeIsRefusedIfItHasRows(String condition) throws SQLException {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run("times", "delete from t where " + condition))
			.withMessageContaining("to_timestamp");
		assertThat(run("empty", "delete from t where " + condition)).isEqualTo("0");
	}

	@Test
	void epochsKeepTheirIndex() throws SQLException {
		assertThat(run("epochs", "explain query plan select name from t where made < 5 order by made"))
			.contains("t_made (made<?)")
			.doesNotContain("SCAN t", "TEMP");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '§',
			textBlock = """
					select id from t where flag = 1                       | 1   | The comparison = with t.flag (boolean) and integer
					select id from t where code = ?[long 7]               | 1   | t.code (text) and integer
					select id from t where code in (select qty from t)    | 1   | The comparison IN
					select id from t where qty <> 'many'                  | 1   | t.qty (integer) and text
					select id from t where made like '2026%'              | 1   | The operator LIKE
					select id from t where made > 0                       | 1   | t.made (timestamp)
					select id from t where qty and flag                   | 1   | A condition with t.qty
					select count(*) filter (where qty) from t             | 1   | A condition
					select case when flag then qty else name end from t   | 7   | CASE with
					select coalesce(name, 0) from t                       | abc | The function coalesce
					select sum(code), sum(flag) from t                    | 7,1 | The function sum
					select name + 0 from t                                | 0   | The operator +
					select id from t limit true                           | 1   | LIMIT or OFFSET with boolean
					select id from t where made > ?[long 0]               | 1   | t.made (timestamp)
					select sum(?[text abc]) = 0 from t                    | true | The function sum
					select '2' * '3'                                      | 6   | The operator *
					select length(qty) from t                             | 1   | The function length
					select cast(flag as bigint) from t                    | 1   | A cast to bigint
					select qty from t except select name from t           | 7   | A column of UNION
					update t set qty = code                               | 1   | Setting t.qty with t.code
					insert into t (id, flag) values (2, 1)                | 1   | Setting t.flag
					insert into t (id, qty) select 2, code from t         | 1   | Setting t.qty
					delete from t where typeof(made) = 'real' and made > 5 | 0  | t.made (timestamp)
					""")
	void whatMayBeRightRunsWithAWarning(String sql, String answer, String warning) throws SQLException {
		assertThat(run("indexed", sql)).isEqualTo(answer);
		assertThat(warnings()).anyMatch((line) -> line.contains(warning));
	}

	@ParameterizedTest
	@ValueSource(strings = { "select id from t where flag = ?[boolean true] and ?[boolean true] and flag is true",
			"select id from t where made < to_timestamp(1900000000) and extract(epoch from made) < 1900000000",
			"select id from t where qty in ('7', 1.5, null) and made > '2026-01-01' and name || qty like ?[text a%]",
			"insert into t (id, made, flag, doc) select 2, '2026-01-01', 't', '{}'",
			"update t set name = qty, qty = 1.5, made = current_date, flag = coalesce(?[boolean true], flag)" })
	void whatPostgreSqlAcceptsHasNoWarning(String sql) throws SQLException {
		assertThat(run("times", sql)).isEqualTo("1");
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "'abc'", "'1,5'", "'Infinity'", "'NaN'", "?[text abc]" })
	void aCastToADoubleNeedsANumber(String text) throws SQLException {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> run("times", "select cast(" + text + " as double precision)"))
			.withMessageContaining("the cast");
		assertThat(run("times", "select cast(' 1.5e1' as double precision) = 15")).isEqualTo("true");
	}

	@ParameterizedTest
	@ValueSource(strings = { "create table d (made timestamp, qty int, check (%s))",
			"create table d (made timestamp, qty int, g boolean generated always as (%s) stored)",
			"create index d on t (id) where %s",
			"create trigger d after insert on t begin delete from t where %s; end" })
	void definitionsWarn(String definition) throws SQLException {
		run("empty", definition.formatted("made > '2026-01-01' and floor(qty / 2) > 1"));
		assertThat(warnings()).isEmpty();
		run("empty", definition.formatted("made > 1900000000"));
		assertThat(warnings()).anyMatch((line) -> line.contains("made (timestamp)"));
		run("empty", definition.formatted("floor(qty) / 2 > 1"));
		assertThat(warnings()).anyMatch((line) -> line.contains("drops the fraction"));
	}

	@Test
	void translatedDefinitionsDoNotWarnWhenTheirTableIsRebuilt() throws SQLException {
		for (String sql : List
			.of("create table r (id serial primary key, n int, w numeric unique check (w > 0), flag boolean check (flag = 't'), "
					+ "tags text[], u uuid, made timestamp check (extract(year from made) > 2000), due date, check (due + 1 > made::date))",
					"create unique index r_day on r ((made::date)) where flag = 't'",
					"create unique index r_due on r (due) nulls not distinct",
					"alter table r alter column n type bigint", "alter table r add check (n > 0)")) {
			Sql.execute(url + "rebuilt", sql);
			assertThat(warnings()).as(sql).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "floor(qty) / 2.0", "round(qty) / 2" })
	void aQuotientWithItsFractionKeepsItsIndex(String quotient) throws SQLException {
		Sql.execute(url + "quotients", "drop table if exists q", "create table q (qty int)",
				"create index half on q (" + quotient + ")");
		assertThat(run("quotients", "explain query plan select qty from q where " + quotient + " = 3.5"))
			.contains("SEARCH q");
	}

	@Test
	void anEnumBesideATextWarns() throws SQLException {
		Sql.execute(url + "enums", "create type mood as enum ('sad', 'ok')");
		Sql.execute(url + "enums", "create table e (a mood, b mood, name varchar(9))");
		run("enums", "select 1 from e where a > b and a > 'sad' and a::text > name");
		assertThat(warnings()).isEmpty();
		run("enums", "select 1 from e where a > name");
		assertThat(warnings()).isNotEmpty();
	}

	@Test
	void internalSqlIsNotChecked() throws SQLException {
		Sql.execute(url + "times", "/* verbatim */ CREATE VIEW vc_live AS SELECT * FROM t vc_virtual WHERE qty");
		assertThat(run("times", "select count(*) from sqlite_schema where instr(sql, 'vc_live')")).isEqualTo("1");
		assertThat(run("times", "select id from vc_live where flag = 1")).isEqualTo("1");
		assertThat(warnings()).singleElement().asString().contains("t.flag");
	}

	@ParameterizedTest
	@CsvSource({ "vc_fund", "vc_commitment", "dolt_orders" })
	void aTableWithThePrefixOfVersionsIsChecked(String table) throws SQLException {
		Sql.execute(url + "times", "create table " + table + " (made timestamp)",
				"insert into " + table + " values ('2026-03-01 10:00')");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> run("times", "select count(*) from " + table + " where made > 1900000000"))
			.extracting(SQLException::getSQLState)
			.isEqualTo("42883");
	}

	private List<String> warnings() {
		return this.log.list.stream()
			.map(ILoggingEvent::getFormattedMessage)
			.filter((line) -> line.matches(".*(types do not fit|drops the fraction|String parameter).*"))
			.toList();
	}

	private static String run(String database, String sql) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + database)) {
			connection.setAutoCommit(false);
			String answer = AnswerTests.run(connection, sql);
			connection.rollback();
			return answer;
		}
	}

}
