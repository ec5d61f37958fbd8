package io.github.dqlite4j.definitions;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;

import io.github.dqlite4j.jdbc.internal.definitions.alter.OldDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for how checks, generated columns and defaults are stored. Their answers are in
 * {@code answers/table-expressions.txt}.
 */
@RestoresTimeZone
@Tag("slow")
class TableExpressionTests {

	private static final String COLUMNS = "qty int, status varchar(9), price numeric(9,2), active boolean, "
			+ "since date, until date, opened timestamp, closed timestamp";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@ParameterizedTest
	@ValueSource(strings = { "qty > 0", "status IN ('a','b')", "price between 0 and 99.5", "length(trim(status)) > 0",
			"since <= until", "since > '1900-01-01'", "closed is null or opened < closed", "not active or qty + 1 > 2",
			"status <> ''" })
	void aCheckThatSqliteGetsRightIsStoredAsItIsWritten(String check) throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection, "create table t (" + COLUMNS + ", check (" + check + "))");
		assertThat(definition(connection)).endsWith(", check (" + check + "))");
	}

	@Test
	void aUsualTableCanBeCreatedDuringAnUpgrade() throws IOException, SQLException {
		try (EarlierEngineProxy earlier = EarlierEngineProxy.withoutForms(node.address());
				Connection connection = connect(earlier)) {
			Sql.execute(connection, "create table t (" + COLUMNS + ", total numeric(38,2) check (total >= 0), "
					+ "made timestamp default now(), check (qty > 0 and opened < closed and status like 'a%'))");
			assertThat(definition(connection)).doesNotContain("dqlite_");
			assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
				.isThrownBy(() -> Sql.execute(connection, "alter table t add check (status = lower(status))"))
				.withMessageContainingAll("dqlite_lower", "Finish the rolling upgrade");
			Sql.execute(connection, "create table if not exists t (status text check (status = lower(status)))");
		}
	}

	@Test
	void anotherEngineRefusesWhatItWouldGetWrong() throws IOException, SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		try (EarlierEngineProxy other = EarlierEngineProxy.withoutIntroduction(node.address());
				Connection connection = connect(other)) {
			Sql.execute(connection,
					"create table t (a text check (a = lower(a)), b text check (b ~ '^\\w+$'), "
							+ "c text, d text as (lower(c)) stored, z timestamptz default now() check (z <= now()))",
					"insert into t (a, b) values ('é', 'b')");
			assertThat(definition(connection)).doesNotContain("dqlite_");
			assertThat(stateOf(connection, "insert into t (a) values ('É')")).isEqualTo("23514");
			for (String refused : List.of("insert into t (c) values ('É')", "insert into t (b) values ('é')",
					"create table u (m timestamp check (m <= current_timestamp))")) {
				assertThat(stateOf(connection, refused)).as(refused).isEqualTo("0A500");
			}
		}
	}

	@Test
	void aGeneratedColumnThatNeedsTheEngineIsStored() throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection,
				"create table t (n text, d float8, a text as (lower(n)), b boolean as (n < 'm') virtual, c as (d + 1))",
				"insert into t (n, d) values ('É', 1)", "alter table t add e text as (upper(n)) virtual",
				"alter table t alter d type numeric(9,2)");
		assertThat(Sql.rows(connection, "select name from pragma_table_xinfo('t') where hidden = 3"))
			.containsExactly("a", "b", "c", "e");
		assertThat(Sql.rows(connection, "select a, e from t")).containsExactly("é|É");
	}

	@Test
	void storedRowsAreNotJudgedInAnotherZone() throws SQLException {
		Connection connection = node.connect();
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		Sql.execute(connection, "create table t (z timestamptz check (z::date = '2024-06-02'), n int)",
				"insert into t values ('2024-06-01 22:30+00', 1)");
		TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
		Sql.execute(connection, "alter table t alter n type text");
		assertThat(Sql.rows(connection, "pragma integrity_check")).containsExactly("ok");
		assertThat(stateOf(connection, "insert into t select * from t")).isEqualTo("23514");
	}

	@Test
	void aTriggerGetsTheDefaultsOfAStatement() throws SQLException {
		Connection connection = node.connect();
		TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Kiritimati"));
		connection.setAutoCommit(false);
		Sql.execute(connection, """
				create table t (k int, a timestamp default now(), b timestamp default current_timestamp,
				c timestamptz default now(), d date default current_date, e numeric(6,2) default 1.5 * 2.25,
				f int default 1.6, g text default lower('É'))""", "create table u (k int)",
				"create trigger r after insert on u begin insert into t (k) values (new.k); end",
				"insert into u values (1)", "insert into t (k) values (1)");
		assertThat(Sql.rows(connection, "/* verbatim */ select distinct * from t")).hasSize(1);
	}

	@Test
	void metadataShowsTheOriginalOfADefault() throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection, "create table t (a timestamp default now(), b timestamp default CURRENT_TIMESTAMP, "
				+ "c int default 1.6, d text default '/* means x */ y')");
		List<String> defaults = new ArrayList<>();
		try (ResultSet columns = connection.getMetaData().getColumns(null, null, "t", null)) {
			while (columns.next()) {
				defaults.add(columns.getString("COLUMN_DEF"));
			}
		}
		assertThat(defaults).containsExactly("now()", "CURRENT_TIMESTAMP", "1.6", "'/* means x */ y'");
	}

	@ParameterizedTest
	@CsvSource(delimiterString = " | ", quoteCharacter = '`',
			textBlock = """
					round((p) * (n), 2) > 0 | ((p) * (n)) > 0
					round((p) * (p), 2) > 0 | round((p) * (p), 2) > 0
					round((round((p) + (1), 2)) * (p), 4) > 0 | ((((p) + (1))) * (p)) > 0
					CAST(+(w) AS NUMERIC) >= 0 | w >= 0
					m <= substr((CURRENT_TIMESTAMP || '.999999999Z'), 1, 29) | m <= localtimestamp
					s = iif((s) GLOB '*[À-Ö]*', '', lower(s)) | s = lower(s)
					CASE typeof(z) WHEN 'text' THEN substr(z, 1, 29) ELSE z END > CASE WHEN z GLOB '????-??-?? ??:??:??.???[0-9]????[0-9]' THEN '2024-01-01 00:00:00.000000000' ELSE '2023-12-31 23:00:00.000000000' END | z > '2023-12-31 23:00:00.000000000Z'
					m > '2024-01-01 00:00:00.000000000' | m > '2024-01-01 00:00:00.000000000'
					CAST(n AS REAL) / 3 > 1 | CAST(n AS double precision) / 3 > 1
					CAST(iif(CAST((s) AS NUMERIC) <> (s) OR (s) GLOB '*[.eE]*', json_extract('0', '!22P02 A text'), (s)) AS INTEGER) > 0 | CAST((s) AS INTEGER) > 0
					CASE WHEN typeof(j ->> 'a') IN ('integer', 'real') THEN j -> 'a' ELSE j ->> 'a' END = '1' | (j ->> 'a') = '1'
					CAST(CASE lower(trim(s, char(9, 10, 11, 12, 13, 32))) WHEN '1' THEN 1 WHEN '0' THEN 0 ELSE iif((s) IS NULL, NULL, json_extract('0', '!22P02 A value')) END AS boolean) | CAST((s) AS boolean)
					""")
	void whatAnEarlierReleaseHasAddedIsTakenOut(String stored, String written) throws SQLException {
		TableDraft table = new TableDraft("t", "CREATE TABLE t (p numeric(9,2), n int, w Decimal_Text, m TIMESTAMP(9), "
				+ "z timestamptz, s text, j JSON_Text, CHECK (" + stored + "))");
		assertThat(OldDefinitions.of(table)).extracting(OldDefinitions.Definition::written).containsExactly(written);
	}

	@Test
	void oldDefinitionsWorkUntilTheyAreTranslatedAnew() throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection, """
				/* verbatim */ CREATE TABLE t (code text CHECK (code like 'X%'), n text AS (lower(code)),
				ok BOOL DEFAULT 'true')""", "insert into t (code) values ('xb'), ('XÉ')",
				"alter table t alter code type varchar(9)");
		assertThat(Sql.rows(connection, "select n from t order by rowid")).containsExactly("xb", "xÉ");
		List<OldDefinitions.Definition> old = OldDefinitions.of(new TableDraft("t", definition(connection)));
		assertThat(Sql.rows(connection, "select code from t where " + old.getFirst().refused())).containsExactly("xb");
		String conversion = "alter table t "
				+ String.join(", ", old.stream().map(OldDefinitions.Definition::action).toList());
		assertThat(stateOf(connection, conversion)).isEqualTo("23514");
		Sql.execute(connection, "delete from t where code = 'xb'", conversion);
		assertThat(Sql.rows(connection, "select n from t")).containsExactly("xé");
		assertThat(stateOf(connection, "insert into t (code) values ('xb')")).isEqualTo("23514");
		assertThat(OldDefinitions.of(new TableDraft("t", definition(connection))))
			.extracting(OldDefinitions.Definition::stored)
			.containsExactly("1");
	}

	private static Connection connect(EarlierEngineProxy leader) throws SQLException {
		return DriverManager
			.getConnection("jdbc:dqlite://" + leader.address() + "/" + node.database() + "?allowedNodes=");
	}

	private static String definition(Connection connection) throws SQLException {
		return Sql.rows(connection, "select sql from sqlite_schema where name = 't'").getFirst();
	}

	private static String stateOf(Connection connection, String sql) {
		return assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(connection, sql))
			.actual()
			.getSQLState();
	}

}
