package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.jdbc.internal.definitions.create.DialectTable;
import io.github.dqlite4j.jdbc.internal.definitions.create.SchemaLookup;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

class SchemaRulesTests {

	private static final int CASES = Integer.getInteger("definitions.cases", 2_000);

	private static final List<String> SAMPLES = List.of(
			"create table t (id serial, a timestamp(6) with time zone default (now() at time zone 'utc') not null, "
					+ "b varchar(9) collate \"C\" default 'x'::text comment 'b', constraint k primary key (id) using btree)",
			"create table if not exists t (a enum('x', 'y') on update now(3), b int(3) unsigned auto_increment, key k (a(2) desc), "
					+ "unique key u (b), foreign key f (b) references p (id) on delete set null deferrable) auto_increment=5",
			"create unique index concurrently if not exists i on only t using btree (lower(a) text_ops desc nulls last) "
					+ "include (b) nulls not distinct where b > 0",
			"create or replace view v (a) with (x = 1) as ((select 1)) with check option",
			"create type m as enum ('a', 'b')", "drop view if exists a, b cascade", "alter sequence s owned by t.id",
			"create trigger s before insert or update of a on t for each row when (old.a <> new.a) execute function f('a')",
			"set @a = @@b, session time_zone = 'UTC', foreign_key_checks = 0",
			"alter database d set search_path to a, b",
			"alter table if exists only t add column a int default 1 after b, alter b type text using b::text, drop constraint c cascade, "
					+ "add constraint f foreign key (a) references p not valid, alter a set start 5 restart, change a b int first");

	private static final String BODY = "begin if tg_op = 'INSERT' then new.a := coalesce(new.a, now()); elsif new.* is "
			+ "distinct from old.* then new.b = timezone('utc', now()) + interval '1 day'; else return old; end if; return new; end";

	@Test
	void mistakesGiveNothingButSqlExceptions() {
		Random random = new Random(1);
		for (int i = 0; i < CASES; i++) {
			int sample = random.nextInt(SAMPLES.size() + 1);
			String sql = (sample < SAMPLES.size()) ? damaged(SAMPLES.get(sample), random)
					: "create function f() returns trigger as $$ " + damaged(BODY, random) + " $$";
			assertThatCode(() -> plan(sql)).as(sql).doesNotThrowAnyException();
		}
	}

	private static void plan(String sql) {
		try {
			for (SqlStatement statement : SqlParser.parse(sql)) {
				SchemaRules.plan(StatementParser.read(statement.sql()).tree(), statement);
			}
		}
		catch (SQLException ex) {
			assertThat(ex.getSQLState()).matches("42...|0A500");
		}
	}

	private static String damaged(String sql, Random random) {
		List<String> words = new ArrayList<>(SqlTokens.all(sql).stream().map(SqlToken::text).toList());
		for (int changes = random.nextInt(4); changes >= 0 && words.size() > 2; changes--) {
			int index = 1 + random.nextInt(words.size() - 1);
			switch (random.nextInt(5)) {
				case 0 -> words.subList(index + 1, words.size()).clear();
				case 1, 2 -> words.remove(index);
				default -> words.add(index, words.get(random.nextInt(words.size())));
			}
		}
		return String.join(" ", words);
	}

	@ParameterizedTest
	@ValueSource(strings = { "create table t(a,b)", "create table t (key uuid primary key, comment int, charset int)",
			"create table t (a blob default 'no comment', [1] int, [] int) -- comment 'x'",
			"create table t (a int, -- first\n b double default -1.5 /* second */, c blob default x'00', [b c] [int])",

			"create table t (a int, b int generated always as (a + 1) stored, check (a > 0) unique(a, b)) strict",
			"create table t (id integer primary key autoincrement, at date default current_date)",
			"create virtual table t using fts5(a, b)", "create table t as select 1",
			"create temp table v as select (1)", "create trigger x after insert on t begin select 1; end",
			"drop trigger x" })
	void definitionsOfSqliteNeedNoSteps(String sql) throws SQLException {
		Parsed<Statement> parsed = StatementParser.read(sql);
		assertThat(parsed.doubt()).isNull();
		assertThat(SchemaRules.plan(parsed.tree(), SqlParser.parse(sql).get(0))).isNull();
	}

	@Test
	void foreignKeyOfSqliteStaysAsItIs() throws SQLException {
		String sql = "create table t (a int references p(id) on update set default deferrable initially deferred not null)";
		assertThat(
				DialectTable.of((TableDefinition) StatementParser.read(sql).tree(), new SchemaLookup.Unknown()).sql())
			.isEqualTo(sql);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			((a))           | a
			((a) + (b))     | (a) + (b)
			(a) + (b)       | (a) + (b)
			(((a)) + f((b))) | ((a)) + f((b))
			(f(a))          | f(a)
			""")
	void onlyOuterParenthesesAreRemoved(String expression, String bare) throws SQLException {
		assertThat(StatementParser.expression(expression).bare().place().text()).isEqualTo(bare);
	}

}
