package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class ForeignSqlTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
			create table t (id int, state enum('on', 'off') not null) | use TEXT CHECK (column IN (
			create table t (a decimal(10, 2), at timestamp default now()) | use DEFAULT CURRENT_TIMESTAMP
			create table t (at timestamp(6) not null default current_timestamp(6)) | use DEFAULT CURRENT_TIMESTAMP
			create table t (id uuid default gen_random_uuid())        | expressions need parentheses
			create table t (a varchar(5) character set utf8mb4)       | remove the character set
			create table t (at datetime on update current_timestamp)  | set the column in the application
			create table t (a int, key idx_a (a))                     | indexes need separate statements
			create table t (a int) engine=InnoDB default charset=utf8 | remove the options after the closing parenthesis
			alter table t add constraint u unique (a)                 | constraints are only supported in CREATE TABLE
			alter table t add foreign key (a) references u (id)       | constraints are only supported in CREATE TABLE
			alter table t alter column a set not null                 | create a new table
			alter table t modify a bigint                             | create a new table
			comment on column t.a is 'the a'                          | use -- comments
			create type mood as enum ('sad', 'happy')                 | CHECK (column IN
			truncate table t                                          | DELETE FROM
			insert into t values (1) on duplicate key update a = 2    | ON CONFLICT
			insert ignore into t values (1)                           | ON CONFLICT DO NOTHING
			create function f() returns int as 'x' language sql       | no stored functions
			create trigger a after update on t execute function f()   | between BEGIN and END
			create or replace view v as select 1                      | DROP VIEW IF EXISTS
			create materialized view v as select 1                    | use CREATE VIEW
			create index t_a on t using gin (a)                       | remove CONCURRENTLY and USING
			create unique index concurrently t_a on t (a)             | remove CONCURRENTLY and USING
			create index on t (a)                                     | give the index a name
			grant select on t to app                                  | remove the statement
			alter table t owner to app                                | remove the statement
			create table t (id bigint default nextval('s') not null)  | AS IDENTITY
			select date_trunc('day', a) from t                        | strftime
			create table public.t (a int)                             | remove the schema
			select now()                                              | CURRENT_TIMESTAMP
			select a::text from t                                     | CAST(value AS type)
			select now() - interval '1 day'                           | datetime('now', '-1 day')
			select substring(a from 1 for 3) from t                   | substr(text, start, length)
			select position('x' in a) from t                          | instr(text, part)
			select char_length(a) from t                              | length(text)
			select greatest(a, b) from t                              | max(a, b)
			select array_agg(a) from t                                | json_group_array
			select distinct on (a) b from t                           | row_number()
			select timestamp '2026-11-21 14:30:00'                    | write the text alone
			""")
	void foreignSqlGetsAdvice(String sql, String advice) {
		assertThat(ForeignSql.advice(sql)).contains(advice);
	}

	@ParameterizedTest
	@ValueSource(strings = { "select 'now()' from nowhere", "selct 1", "create table t (",
			"update t set x = 1 -- now()", "insert into t(comment) values (1)", "select a.now from a", "select snow(1)",
			"select trim(a, 'x'), substring(a, 1, 2), date(a) from nowhere", "create table t (a int,)" })
	void otherSqlGetsNoAdvice(String sql) {
		assertThat(ForeignSql.advice(sql)).isNull();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
			create table t (a int, b text comment 'a hint') | use -- comments
			create table t (a varchar(9) not null comment 'a', b int) | use -- comments
			alter table t add column (b text comment 'a hint') | use -- comments
			create table t (a int, tags text[]) | there are no arrays
			create table t (tags varchar(20)[3] not null) | there are no arrays
			alter table t add column tags text[] | there are no arrays
			""")
	void misinterpretedDefinitionsAreRejected(String sql, String advice) {
		assertThatExceptionOfType(SQLSyntaxErrorException.class)
			.isThrownBy(() -> ForeignSql.requireUnderstood(SqlParser.parse(sql).get(0)))
			.withMessageContaining(advice)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("42000"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "create table comment (comment text, [comment] int)",
			"create table t (a text default 'no comment', [1] int, [] text) -- comment 'x'",
			"insert into t(comment) values ('comment')", "create table t (a int, [b c] [int])" })
	void validDefinitionsAreAccepted(String sql) throws SQLException {
		ForeignSql.requireUnderstood(SqlParser.parse(sql).get(0));
	}

	@Test
	void adviceIsAppendedToTheMessage() {
		SQLSyntaxErrorException ex = new SQLSyntaxErrorException("no such function: now (1)", "42000", 1);
		assertThat(ForeignSql.explain(ex, "select now()").getMessage())
			.isEqualTo("no such function: now (1). In dqlite (SQLite) use CURRENT_TIMESTAMP, which is in UTC");
		assertThat((Object) ForeignSql.explain(ex, "select 1")).isSameAs(ex);
		SQLSyntaxErrorException other = new SQLSyntaxErrorException("not authorized (23)", "42501", 23);
		assertThat((Object) ForeignSql.explain(other, "select now()")).isSameAs(other);
	}

}
