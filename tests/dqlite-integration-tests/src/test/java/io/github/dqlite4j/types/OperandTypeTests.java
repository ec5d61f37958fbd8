package io.github.dqlite4j.types;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * Operands of the wrong type in prepared statements, batches and definitions. Single
 * statements are in {@code answers/operand-types.txt}.
 */
@Tag("slow")
class OperandTypeTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	@BeforeAll
	static void createTables() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/";
		Sql.execute(url + "rows",
				"create table t (id int primary key, made timestamp, code text, qty int, flag boolean)",
				"insert into t values (1, '2026-03-01 10:00', '9', 7, true), (2, '2026-03-02 10:00', '100', 8, false)");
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

	@Test
	void eachExecutionOfAPreparedStatementChecksItsString() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "rows");
				PreparedStatement count = connection.prepareStatement("select count(*) from t where qty + 0 < ?")) {
			assertThat(first(count, null)).isZero();
			assertThat(first(count, "8")).isEqualTo(1);
			assertThat(first(count, 9)).isEqualTo(2);
			assertThat(first(count, "7.5")).isEqualTo(1);
			assertRefused("22P02", () -> first(count, "x"));
			assertThat(first(count, null)).isZero();
			assertThat(first(count, "7")).isZero();
		}
	}

	private static int first(PreparedStatement query, Object value) throws SQLException {
		query.setObject(1, value);
		try (ResultSet rows = query.executeQuery()) {
			rows.next();
			return rows.getInt(1);
		}
	}

	static List<Arguments> batches() {
		return List.of(arguments("id", List.of("0", "x", "0"), "22P02"), arguments("id", List.of(0, 0, "x"), "22P02"),
				arguments("id", List.of("0,5", BigDecimal.ZERO), "22P02"), arguments("code", List.of("", 5), "42883"),
				arguments("made", List.of(LocalDate.EPOCH, 5), "42883"),
				arguments("id", List.of(0, LocalDate.EPOCH), "42883"));
	}

	@ParameterizedTest
	@MethodSource("batches")
	void eachExecutionOfABatchIsChecked(String column, List<Object> values, String state) throws SQLException {
		assertRefused(state, () -> deleteBelow(column, values));
		assertThat(run("rows", "select count(*) from t")).isEqualTo("2");
	}

	@Test
	void aBatchMayMixNumbersAndTheirStrings() throws SQLException {
		assertThat(deleteBelow("qty + 0", List.of("7", 7, "7.5", "9"))).containsExactly(0, 0, 1, 1);
	}

	private static int[] deleteBelow(String column, List<Object> values) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "rows");
				PreparedStatement delete = connection.prepareStatement("delete from t where " + column + " < ?")) {
			connection.setAutoCommit(false);
			for (Object value : values) {
				delete.setObject(1, value);
				delete.addBatch();
			}
			int[] counts = delete.executeBatch();
			connection.rollback();
			return counts;
		}
	}

	@Test
	void aStoredViewWithAnErrorIsReadWithAWarning() throws SQLException {
		Sql.execute(url + "rows", SqlParser.asStored(WrittenView
			.marked("create view loose as select code, max(qty) as most from t where qty and code <> 5")));
		assertThat(run("rows", "select code from loose where most = 8")).isEqualTo("100");
		assertThat(messages()).anyMatch((line) -> line.contains("The view loose has an error"));
		assertRefused("42883", () -> run("rows", "select most from loose where code > 50"));
	}

	@Test
	void columnsWithoutAKnownTypeAreNotRefused() throws SQLException {
		Sql.execute(url + "rows", SqlParser.asStored("create table odd (a, b num, c varchr(9))"),
				SqlParser.asStored("insert into odd values (1, 2, 'x')"));
		assertThat(run("rows", "select count(*) from odd, t where a = t.id and b < qty and c <> code and a"))
			.isEqualTo("1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "'abc'", "'1,5'", "'Infinity'", "'NaN'", "?[text abc]" })
	void aCastToADoubleNeedsANumber(String text) throws SQLException {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> run("rows", "select cast(" + text + " as double precision)"))
			.withMessageContaining("the cast");
		assertThat(run("rows", "select cast(' 1.5e1' as double precision) = 15")).isEqualTo("true");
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
	void internalSqlIsNotChecked() throws SQLException {
		Sql.execute(url + "rows", "/* verbatim */ CREATE VIEW vc_live AS SELECT * FROM t vc_virtual WHERE qty");
		assertThat(run("rows", "select count(*) from sqlite_schema where instr(sql, 'vc_live')")).isEqualTo("1");
		assertThat(run("rows", "select id from vc_live where flag = 1")).isEqualTo("1");
		assertThat(messages()).noneMatch((line) -> line.contains("vc_live has an error"));
	}

	@ParameterizedTest
	@CsvSource({ "vc_fund", "vc_commitment", "dolt_orders" })
	void aTableWithThePrefixOfVersionsIsChecked(String table) throws SQLException {
		Sql.execute(url + "rows", "create table " + table + " (made timestamp)",
				"insert into " + table + " values ('2026-03-01 10:00')");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> run("rows", "select count(*) from " + table + " where made > 1900000000"))
			.extracting(SQLException::getSQLState)
			.isEqualTo("42883");
	}

	private static void assertRefused(String state, ThrowingCallable call) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(call)
			.satisfies((ex) -> assertThat(ex.getSQLState()).as(ex.toString()).isEqualTo(state));
	}

	private List<String> warnings() {
		return messages().stream().filter((line) -> line.contains("drops the fraction")).toList();
	}

	private List<String> messages() {
		return this.log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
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
