package io.github.dqlite4j.alter;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests which changes of a table copy no row. {@link RandomTableEditTests} compares their
 * results with those of a rebuild.
 */
class TableEditTests {

	private static final String TABLES = """
			create type mood as enum ('sad', 'ok');
			create table p (id int primary key);
			create table t (id bigserial primary key, name varchar(10) unique, code int unique, n smallint default 1,
			price numeric(8, 2), wide numeric(20, 2), m mood, p_id int references p, other int check (other > 0), note text);
			create index by_mood on t (m);
			create unique index by_note on t (note);
			insert into p values (1);
			insert into t (name, code, price, wide, m, p_id, other, note)
			select 'n' || i, i, i, i, 'ok', 1, 1, repeat('x', 200) || i from generate_series(1, 500) i""";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	@BeforeEach
	void createTables() throws SQLException {
		this.connection = node.connect();
		Sql.execute(this.connection, TABLES);
	}

	@ParameterizedTest
	@ValueSource(strings = { "alter table t alter n set default 2", "alter table t alter n drop default",
			"alter table t alter name type varchar(20)", "alter table t alter name type text using name::text",
			"alter table t alter n type bigint", "alter table t alter code type integer",
			"alter table t alter price type numeric(12, 2)", "alter table t alter wide type numeric(30, 2)",
			"alter table t modify name varchar(30) not null", "alter table t add foreign key (other) references p",
			"alter table t add q int, add foreign key (q) references p", "alter table t drop constraint t_p_id_fkey",
			"alter table t alter constraint t_p_id_fkey deferrable initially deferred",
			"alter table t add check (nullif(code, 1) > 0)", "alter table t drop constraint t_other_check",
			"alter table t drop constraint t_name_key", "alter table t rename constraint t_code_key to one_code",
			"alter table t rename code to number", "alter table t rename to u", "alter index by_note rename to of_note",
			"alter type mood add value 'glad'", "alter type mood rename to humour", "alter table t alter m type text" })
	void definitionWhoseValuesStayIsEdited(String statement) throws SQLException {
		assertThat(copiesRows(statement)).isFalse();
		assertThat(Sql.rows(this.connection, "pragma integrity_check")).containsExactly("ok");
	}

	@ParameterizedTest
	@ValueSource(strings = { "alter table t alter name type varchar(9)", "alter table t alter name type char(20)",
			"alter table t alter name type citext", "alter table t alter price type numeric(12, 3)",
			"alter table t alter price type numeric(30, 2)", "alter table t alter n type text",
			"alter table t alter n type bigint using n * 2",
			"alter table t alter name type text using name::varchar(9)",
			"alter table t alter name type varchar(10) using name::varchar(10)", "alter table t drop constraint t_pkey",
			"alter type mood rename value 'ok' to 'fine'", "alter type mood add value 'bad' before 'sad'" })
	void otherValuesOrKeysAreCopied(String statement) throws SQLException {
		assertThat(copiesRows(statement)).isTrue();
	}

	@Test
	void anotherOrderOnlyBuildsIndexesAgain() throws SQLException {
		Sql.execute(this.connection, "create table s (id int primary key, a text unique, b text, c text)",
				"create index on s (b, id)", "create index on s (id) where c < 'b'",
				"insert into s select i, x, x, x from (select i, chr(65 + i % 58) || i as x from generate_series(1, 500) i) g");
		for (String collation : List.of("\"C\"", "\"default\"")) {
			List<String> steps = new ArrayList<>();
			this.connection.unwrap(HookableConnection.class).watch((step) -> steps.add(step.sql()));
			Sql.execute(this.connection,
					"alter table s alter a type text collate %1$s, alter b type text collate %1$s, alter c type text collate %1$s"
						.formatted(collation));
			assertThat(steps).noneMatch((step) -> step.contains("OR ABORT INTO"));
			assertThat(Sql.rows(this.connection, "pragma integrity_check")).containsExactly("ok");
			assertThat(Sql.rows(this.connection, "select a from s where a > 'Y' order by a limit 1"))
				.containsExactly(collation.contains("C") ? "Y140" : "y114");
		}
	}

	/**
	 * The steps of a copy insert rows, or create an index.
	 */
	private boolean copiesRows(String statement) throws SQLException {
		List<String> steps = new ArrayList<>();
		this.connection.unwrap(HookableConnection.class).watch((step) -> steps.add(step.sql()));
		Sql.execute(this.connection, statement);
		return steps.stream()
			.anyMatch((step) -> step.matches("(?s)(INSERT.* OR ABORT INTO|CREATE (UNIQUE )?INDEX|UPDATE main.\"t).*"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " without rowid" })
	void rowsThatAreOlderThanAColumnKeepItsFirstDefault(String kind) throws SQLException {
		Sql.execute(this.connection, "create table s (id int primary key, a text)" + kind, "create table log (id int)",
				"create trigger note after update on s begin insert into log values (new.id); end",
				"insert into s values (1, 'a')", "alter table s add b int default 5", "alter table s add c text",
				"create index on s (b, c)", "insert into s values (2, 'b', 6, 'x')",
				"alter table s alter b set default 7, alter c set default 'new'", "insert into s (id) values (3)");
		assertThat(Sql.rows(this.connection, "select * from s order by id")).containsExactly("1|a|5|null", "2|b|6|x",
				"3|null|7|new");
		assertThat(Sql.rows(this.connection, "pragma integrity_check")).containsExactly("ok");
		Sql.execute(this.connection, "update s set a = 'c' where id = 3");
		assertThat(Sql.rows(this.connection, "select * from log")).containsExactly("3");
	}

	@Test
	void newDefaultWritesNoRowOnceTheOldOnesAreUpdatedInPortions() throws SQLException {
		Sql.execute(this.connection, "alter table t add early boolean");
		assertThat(copiesRows("alter table t alter early set default false")).isTrue();
		Sql.execute(this.connection, "alter table t add flag boolean", "update t set flag = flag where id <= 250",
				"update t set flag = flag where id > 250");
		assertThat(copiesRows("alter table t alter flag set default false")).isFalse();
		assertThat(copiesRows("alter table t add late boolean default false")).isFalse();
		assertThat(Sql.rows(this.connection, "select count(flag), count(late) from t")).containsExactly("0|500");
	}

	@Test
	void otherConnectionsSeeAnEditWithItsCommit() throws SQLException {
		try (Connection other = DriverManager.getConnection(this.connection.getMetaData().getURL())) {
			String insert = "/* verbatim */ insert into t (name) values ('n1') returning n";
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.rows(other, insert));
			Sql.execute(this.connection, "alter table t alter n set default 2, drop constraint t_name_key");
			assertThat(Sql.rows(other, insert)).containsExactly("2");
		}
	}

	@Test
	void rollbackLeavesTheOldDefinitionAlsoIfAnotherConnectionMakesAsManyChanges() throws SQLException {
		String version = "select schema_version from pragma_schema_version";
		this.connection.setAutoCommit(false);
		Sql.execute(this.connection, "alter table t alter n set default 2, drop constraint t_name_key");
		long reached = Sql.number(this.connection, version);
		this.connection.rollback();
		try (Connection other = DriverManager.getConnection(this.connection.getMetaData().getURL())) {
			for (int i = 0; Sql.number(other, version) < reached; i++) {
				Sql.execute(other, "create view v" + i + " as select 1");
			}
		}
		assertThat(Sql.rows(this.connection, "insert into t (name) values ('new') returning n")).containsExactly("1");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.connection, "insert into t (name) values ('new')"))
			.withMessageContaining("t_name_key");
	}

	@ParameterizedTest
	@ValueSource(strings = { "alter table t alter n set default 2, add check (nothing(n))",
			"alter table t alter n set default 2, add check (n in (select 1))",
			"alter table t alter n set default (code)",
			"alter table t alter n set default 2, add check (missing > 0)" })
	void definitionThatSqliteRefusesIsNotStored(String statement) throws SQLException {
		List<String> before = Sql.rows(this.connection, "select * from sqlite_schema");
		this.connection = node.connect("?abortOnError=false");
		this.connection.setAutoCommit(false);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(this.connection, statement));
		this.connection.commit();
		assertThat(Sql.rows(this.connection, "select * from sqlite_schema")).isEqualTo(before);
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.connection, "/* verbatim */ delete from sqlite_schema"))
			.withMessageContaining("may not be modified");
	}

}
