package io.github.dqlite4j.types;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that verbatim SQL gives the same answers for a wide decimal as for a narrow one.
 */
@Tag("slow")
class VerbatimDecimalTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private static final String VERBATIM = "/* verbatim */ ";

	@ParameterizedTest
	@ValueSource(strings = { "select id from t where amount > 10 order by id", "select id from t where amount = 20",
			"select id from t where '20' = amount", "select id from t where amount <> 20.0 order by 1",
			"select id from t where amount in (9.5, 100) order by 1", "select id from t where amount is 20",
			"select id from t where amount between 10 and 99", "select max(amount), min(t.amount) from t",
			"select id from t order by amount desc", "select amount + 0, id from t order by amount",
			"select id from (select id, amount a from t order by 2 limit 2) order by a desc",
			"select id from t where coalesce(amount, 0) < 10 order by id", "select amount / 3 from t order by id",
			"select case amount when 20 then 'x' end from t order by id", "select id from v where price > 50",
			"with c (n) as (select amount from t) select count(*) from c where n >= 20",
			"select id from t where amount = (select max(amount) from t)",
			"select id from (select id, coalesce(amount, 0) y from t) where y > 9.6 order by id",
			"select id from (select id, z from (select id, iif(id > 0, amount, null) z from t)) order by z, id",
			"with c (n) as (select amount from t union all select 5) select count(*) from c where n > 10",
			"select count(*) from t where (select coalesce(amount, 0) from t o where o.id = t.id) > 10",
			"create view w as select id, ifnull(amount, 0) y from t; select id from w where y = 20",
			"select a.y from (select 'n' || id y from t) a, (select coalesce(amount, 0) y from t) b where a.y > 'n3'",
			"select id from t where amount = trim(' 20 ')", "select id from t where amount = printf('%.1f', 9.5)",
			"select id from t join (select '100' || '' code) on code = amount",
			"select id from t where (amount, id) > (20, 0) order by id",
			"select id from t where 20 in (select amount from t) order by id",
			"select id, rank() over (order by amount) from t order by id",
			"select count(*) from t group by id % 2 having max(amount) > 99",
			"select a.id, b.id from t a join t b on a.amount < b.amount order by 1, 2",
			"delete from t where amount < 10; select id from t order by id",
			"update t set amount = amount * 2 where amount >= 20 returning id, amount > 100; select sum(amount) from t",
			"insert into t values (3, 5) on conflict do update set id = 7 where excluded.amount < amount; select id from t order by id",
			"select max(min(max(min(amount, 99), 0), 50), 10) from t order by id",
			"create view w as select id, max(min(amount, 99), 10), max((select max(amount) from t), 1) from t; select * from w order by id",
			"select id from t where (amount, id) > (select amount, id from t where id = 3)",
			"select id, max(amount) from t", "select max(amount, 10), min(amount, id * 9) from t order by id",
			"select id, count(*) over w from t window w as (order by amount range 11 preceding) order by id",
			"select id, count(*) over (w range 11 preceding) from t window w as (order by amount) order by id",
			"select id from t where (amount, '07') = (20, '7') or (amount, id) = (100, 2)",
			"select id from t where amount in (20, null) or amount not in (9.5, null) or amount in ()",
			"select id, amount is null, amount > null, amount < 'x' from t order by id",
			"create view w (a, b) as select min(amount), max(amount) from t; select * from w where b > 99 and a < 10",
			"create view w as select id from t where amount > 10; select * from w order by 1",
			"create table big as select id from t where amount > 10; select * from big order by 1",
			"create trigger big after insert on t when new.amount > 500 begin insert into log values (new.id); end; "
					+ "insert into t values (5, 60), (6, 1000); select * from log",
			"create trigger top after insert on t begin insert into log select id from t where amount > new.amount; end; "
					+ "insert into t values (5, 60); select * from log" })
	void givesTheAnswersOfANarrowColumn(String sql) throws SQLException {
		for (String type : List.of("numeric(19,4)", "numeric")) {
			try (Connection narrow = create(type, false); Connection wide = create(type, true)) {
				if (type.equals("numeric")) {
					Sql.execute(narrow, "create index amounts on t (amount)");
					Sql.execute(wide, "create index amounts on t (amount)");
				}
				assertThat(results(wide, VERBATIM + sql)).as(type).isEqualTo(results(narrow, VERBATIM + sql));
			}
		}
	}

	@Test
	void comparesParametersOfAnyClassOnAVerbatimConnection() throws SQLException {
		try (Connection wide = create("numeric(19,4)", true);
				Connection verbatim = DriverManager.getConnection(wide.getMetaData().getURL() + "?verbatim=true");
				PreparedStatement query = verbatim
					.prepareStatement("select group_concat(id) from t where amount = ? or amount > ? and id > ?")) {
			for (Object twenty : List.of(20, 20.0, "20", "20.00", new BigDecimal("20.0"))) {
				query.setObject(1, twenty);
				query.setObject(2, twenty);
				query.setInt(3, 0);
				ResultSet rows = query.executeQuery();
				assertThat(rows.next() ? rows.getString(1) : "").as("%s", twenty).isEqualTo("2,3");
			}
		}
	}

	@Test
	void keepsLongValuesApartAndCopiesAllDigits() throws SQLException {
		try (Connection wide = create("numeric", true);
				PreparedStatement delete = wide.prepareStatement(VERBATIM + "delete from t where amount = ?")) {
			Sql.execute(wide, "insert into t values (5, 12345678901234567890.10), (6, 12345678901234567890.2)",
					VERBATIM + "insert into t select 7, amount from t where amount = 12345678901234567890.1");
			delete.setBigDecimal(1, new BigDecimal("12345678901234567890.20"));
			assertThat(delete.executeUpdate()).isOne();
			assertThat(Sql.rows(wide, VERBATIM + "select id, amount from t where amount > 100 order by id"))
				.containsExactly("5|12345678901234567890.10", "7|12345678901234567890.10");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "where amount = (select max(amount) from t)",
			"join (select max(amount) m from t) on m = amount", "where amount in (select max(amount) from t)" })
	void findsTheLargestValueThoughItIsLong(String condition) throws SQLException {
		try (Connection wide = create("numeric(19,4)", true)) {
			Sql.execute(wide, "insert into t values (5, 999999999999999.9999)");
			assertThat(Sql.rows(wide, VERBATIM + "select id from t " + condition)).containsExactly("5");
		}
	}

	@Test
	void leavesAStatementWithTheCollationOfDecimalsAlone() throws SQLException {
		try (Connection wide = create("numeric(19,4)", true)) {
			Sql.execute(wide, "insert into t values (5, 999999999999999.9998), (6, 999999999999999.9999)");
			assertThat(Sql.rows(wide,
					VERBATIM + "select id from t where amount > '999999999999999.9998' collate dqlite_decimal"))
				.containsExactly("6");
		}
	}

	@Test
	void triggerKeepsItsMeaningWhenItsColumnIsWidened() throws SQLException {
		try (Connection narrow = create("numeric", false)) {
			Sql.execute(narrow, VERBATIM
					+ "create trigger big after insert on t when new.amount > 500 begin insert into log values (new.id); end",
					"drop view v", "alter table t alter amount type numeric",
					"insert into t values (5, 60), (6, 1000)");
			assertThat(Sql.rows(narrow, "select * from log")).containsExactly("6");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "select amount from t union all select 5 order by 1", "select * from t order by 2",
			"select distinct * from t", "select distinct * from (select iif(id, amount, 0) y from t)",
			"select distinct t.* from t", "select * from v except select * from t",
			"select cast(amount as text) from t intersect select price from v", "select count(distinct amount) from t",
			"select 1 from t group by amount", "select 1 from t join (select 20 amount) using (amount)",
			"select 1 from t a natural join t b",
			"select 1 from (select 'n' || id y from t), (select iif(id, amount, null) y from t) b where b.y > 9",
			"create unique index one_large on t ((1)) where amount > 99" })
	void warnsWhereItStillSeesTexts(String sql) throws SQLException {
		assertThat(warningsOf(sql))
			.anyMatch((message) -> message.startsWith("t.amount: This verbatim statement") && message.contains("CAST"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "select max(amount) + 1 from t", "select sum(amount) from t",
			"select round(amount) from t", "delete from t where amount < id",
			"select count(*) over (order by amount range 5 preceding) from t",
			"create view w as select id from t group by id having max(amount) > 1" })
	void warnsWhereItUsesOnly15Digits(String sql) throws SQLException {
		assertThat(warningsOf(sql)).anyMatch(
				(message) -> message.startsWith("t.amount: This verbatim statement") && message.contains("15 digits"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					after insert on t when new.amount > 500 begin select 1; end ! insert into t values (5, 60)
					after insert on t when new.amount = 20 begin select 1; end ! /* verbatim */ insert into t select 5, 60
					after delete on log begin delete from t where amount < 10; end ! /* verbatim */ delete from log where id = 1
					after insert on t when new.amount > 500 begin select 1; end ! /* verbatim */ insert into t values (5, 60)
					after insert on t when new.amount > 500 begin select 1; end ! /* verbatim */ replace into main."t" values (5, 60)
					after delete on t when old.amount > 500 begin select 1; end ! /* verbatim */ delete from t
					after insert on t when CAST(+(new.amount) AS NUMERIC) > 5 begin delete from t where amount < 10; end ! insert into t values (5, 60)
					after insert on log begin select max(price) from v; end ! insert into log values (1)
					""")
	void warnsOfATriggerThatWasStoredAsWrittenUntilItIsCreatedAgain(String trigger, String write) throws SQLException {
		String create = "create trigger big " + trigger;
		assertThat(warningsOf(List.of(SqlParser.asStored(create)), write)).singleElement()
			.asString()
			.startsWith("t.amount in big: This trigger")
			.contains("create it again");
		assertThat(warningsOf(List.of(VERBATIM + create), write)).isEmpty();
		assertThat(warningsOf(List.of(create), write)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "select * from rich", "select * from above", "insert into log select 1" })
	void warnsOfAViewThatIsReadAsItIsStored(String sql) throws SQLException {
		String rich = "create view rich as select id from t where amount > 10";
		String above = "create view above as select * from rich";
		String trigger = VERBATIM + "create trigger tell after insert on log begin select * from above; end";
		assertThat(warningsOf(List.of(rich, above, trigger), VERBATIM + sql)).singleElement()
			.asString()
			.startsWith("t.amount in rich: Verbatim SQL reads this view");
		assertThat(warningsOf(List.of(VERBATIM + rich, above, trigger), VERBATIM + sql)).isEmpty();
		assertThat(warningsOf(List.of(rich, above), sql)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "create trigger tell after insert on t when new.amount > 5 begin select * from rich; end",
			"create trigger tell after insert on t when (select amount from t natural join rich) = 5 begin select 1; end",
			"create view w as select id from t where amount > 5 and id in (select id from rich)" })
	void warnsOfAViewThatAMendedDefinitionReads(String definition) throws SQLException {
		assertThat(warningsOf(List.of("create view rich as select id from t where amount > 10", VERBATIM + definition),
				VERBATIM + (definition.contains("view") ? "select * from w" : "insert into t select 5, 60")))
			.singleElement()
			.asString()
			.startsWith("t.amount in rich: Verbatim SQL reads this view");
	}

	@ParameterizedTest
	@ValueSource(strings = { "when new.amount = 20 begin select 1", "when new.amount <> old.amount begin select 1",
			"when new.amount is null begin select 1", "when new.amount in (1, 2.5) begin select 1",
			"begin insert into t values (new.id + 10, old.amount)", "begin update t set amount = amount + 1",
			"begin insert into log select id from t order by amount", "begin select distinct amount from t",
			"begin select count(*) from t group by amount", "begin select sum(amount) from t",
			"begin delete from t where amount in (select price from v)",
			"when new.amount > 5 and new.amount <> old.amount begin delete from t where amount = 20 or amount = new.amount + 1",
			"when new.amount between 1 and 9 begin update t set amount = (select max(amount) from t) where amount in (1, 2.5)",
			"when new.amount > 5 begin select case amount when 1 then 2 end, nullif(amount, 3), min(amount) from t group by amount order by amount",
			"when new.amount > 5 begin select amount from t union select 5; delete from t where coalesce(amount, 0) = new.id" })
	void saysNothingOfATranslatedTrigger(String trigger) throws SQLException {
		for (String type : List.of("numeric(19,4)", "numeric", "numeric(30)")) {
			assertThat(warningsOf(List.of("delete from t", "drop view v", "alter table t alter amount type " + type,
					"create view v as select amount price from t",
					"create trigger big after update of id on t " + trigger + "; end"), "select id from t"))
				.as(type)
				.isEmpty();
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', textBlock = """
			select amount * 2, coalesce(amount, 0), sum(amount) over () from t ! false
			select distinct * from t ! false
			select * from t union select * from t ! false
			select amount from t union select 20 ! true
			select * from t union select 1, 20 ! true
			""")
	void warnsOfAViewOnlyIfItComparesDifferentSpellings(String query, boolean warns) throws SQLException {
		assertThat(warningsOf(
				List.of("drop view v", "alter table t alter amount type numeric(19,4)", "create view w as " + query),
				VERBATIM + "select * from w"))
			.hasSize(warns ? 1 : 0);
	}

	private static List<String> warningsOf(String sql) throws SQLException {
		return warningsOf(List.of("delete from t"), VERBATIM + sql);
	}

	private static List<String> warningsOf(List<String> before, String sql) throws SQLException {
		Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.differences");
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		Level level = logger.getLevel();
		try (Connection wide = create("numeric", true)) {
			Sql.execute(wide, before.toArray(String[]::new));
			log.start();
			logger.setLevel(Level.DEBUG);
			logger.addAppender(log);
			Sql.execute(wide, sql);
		}
		finally {
			logger.detachAppender(log);
			logger.setLevel(level);
		}
		return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
	}

	private static Connection create(String type, boolean wide) throws SQLException {
		Connection connection = DriverManager
			.getConnection("jdbc:dqlite://" + node.address() + "/v" + UUID.randomUUID());
		Sql.execute(connection, (wide ? "" : VERBATIM) + "create table t (id int primary key, amount " + type + ")",
				"create table log (id int)", "create view v as select id, amount as price from t",
				"insert into t values (1, 9.5), (2, 100), (3, 20), (4, null)");
		return connection;
	}

	/**
	 * Return the labels and values of all results.
	 */
	private static List<String> results(Connection connection, String sql) throws SQLException {
		List<String> cells = new ArrayList<>();
		try (Statement statement = connection.createStatement()) {
			for (boolean more = statement.execute(sql); more
					|| statement.getUpdateCount() >= 0; more = statement.getMoreResults()) {
				ResultSet rows = statement.getResultSet();
				while (more && rows.next()) {
					for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
						cells.add(rows.getMetaData().getColumnLabel(i) + "="
								+ String.valueOf(rows.getString(i)).replaceFirst("\\.0+$", ""));
					}
				}
			}
		}
		assertThat(cells).isNotEmpty();
		return cells;
	}

}
