package io.github.dqlite4j.tool.backup;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for the copy of a running PostgreSQL.
 */
@Tag("slow")
class PostgreSqlRestoreTests {

	private static final String SCHEMA = """
			create domain amount as int check (value > 0);
			create type pair as (a int, b int);
			create table form (weight real, code char(4) unique, host inet, doc jsonb, made timestamp);
			insert into form values (4.2, 'AB', '2001:DB8::1/64', '{"b":1.50,"a":2}', '2024-06-01 10:00');
			create table kept (id int primary key, n serial, wait interval, span int4range, daily timetz, flags bit(4), cost money);
			insert into kept values (1, default, '1 day 2 hours', '[1,5)', '10:00+02', B'0101', 1234.5);
			create table counted (id serial primary key);
			insert into counted values (default), (default);
			delete from counted where id = 2;
			create table code (plain text, c text collate "C");
			insert into code values ('a', 'a'), ('B', 'B');
			create table t (id uuid primary key, "Owner" text collate "sv-x-icu", n int check (n is not null), span int4range,
				exclude using gist (span with &&));
			insert into t values (gen_random_uuid(), 'ada', 1, null);
			create index short_id on t (substring(id::text, 1, 8));
			create unique index one on t ("Owner" desc) include (n) where n > 0;
			alter table t enable row level security;
			create policy mine on t using ("Owner" = current_user);
			create materialized view total as select count(*) from t;
			create procedure tidy() language sql as 'delete from t';
			create function twice(int) returns int language sql return $1 * 2;
			create rule keep as on delete to t do instead nothing;
			create table log (day int) partition by range (day);
			create table log_1 partition of log for values from (1) to (9);
			create table post (id int generated always as identity (increment 5) primary key, tags varchar(3)[] default '{x}',
				prices numeric(5, 2)[], times timestamptz[], grid int[], doc jsonb, code int unique);
			insert into post values (default, '{"a,b",NULL}', '{1.5}', '{2026-01-02 03:00+01}', '{{1},{2}}', '{"b":1,"a":2}');
			create operator === (function = int4eq, leftarg = int, rightarg = int);
			create schema audit;
			create table audit.note (id int);
			create role reader login;
			grant select on all tables in schema public to reader""";

	@Test
	void copiesOrListsEachObject(@TempDir Path directory) throws Exception {
		assumeTrue(Files.isDirectory(Path.of("/usr/lib/postgresql")), "PostgreSQL is not installed");
		int port = FreePort.next();
		Process server = new ProcessBuilder("sh", "../../build/run-postgresql.sh", Integer.toString(port))
			.redirectErrorStream(true)
			.start();
		try (BufferedReader output = server.inputReader(StandardCharsets.UTF_8);
				DevelopmentNode node = DevelopmentNode.start(directory)) {
			assertThat(output.lines().anyMatch("ready"::equals)).isTrue();
			String source = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=";
			String target = "jdbc:dqlite://" + node.address() + "/app";
			Sql.execute(source + "benchmark", SCHEMA);
			assertThat(restore(source + "reader", target).err()).contains("row-level security");
			String report = restore(source + "benchmark", target).ok().err();
			assertThat(report).containsPattern("post.grid: .* lower bounds .* BC");
			assertThat(report.lines().map((line) -> line.split(": ")[1])).containsExactlyInAnyOrder(
					"COLLATE of t.Owner", "CONSTRAINT t_span_excl of t", "DOMAIN amount", "FUNCTION twice(integer)",
					"GRANT", "MATERIALIZED VIEW total", "PARTITIONS of log", "POLICY mine of t", "PROCEDURE tidy()",
					"ROW LEVEL SECURITY of t", "RULE keep of t", "SCHEMA audit", "TYPE pair", "TYPE of t.span",
					"TYPE of kept.wait", "TYPE of kept.span", "TYPE of kept.daily", "TYPE of kept.flags",
					"TYPE of kept.cost", "TYPE of post.grid", "GENERATED ALWAYS of post.id", "INCREMENT of post",
					"OPERATOR public.===(integer,integer)");
			String kept = "select wait, span, daily, flags from kept";
			assertThat(Sql.rows(target, kept)).isEqualTo(Sql.rows(source + "benchmark", kept));
			assertThat(Sql.rows(target, "select cost + 0.01 from kept")).containsExactly("1234.51");
			assertThat(Sql.rows(target, "insert into counted default values returning id")).containsExactly("3");
			for (String refused : List.of("select max(wait) from kept", "select id from kept where wait > '1 hour'",
					"insert into kept (id) values (3000000000)", "insert into counted values (3000000000)")) {
				assertThatExceptionOfType(SQLException.class).as(refused)
					.isThrownBy(() -> Sql.execute(target, refused));
			}
			String forms = "select weight, code, length(code), host, doc, made from form where weight = 4.2::real and code = 'AB'";
			assertThat(Sql.rows(target, forms)).hasSize(1).isEqualTo(Sql.rows(source + "benchmark", forms));
			assertThat(Tool.run("convert", target).ok().out()).isEqualTo("There is nothing to convert.\n");
			assertThat(Sql.rows(target, "select min(plain), min(c) from code")).containsExactly("a|B");
			assertThat(Sql.rows(target,
					"select tags, prices, grid from post where 'a,b' = any (tags) and times = '{2026-01-02 02:00Z}' and doc @> '{\"a\":2}'"))
				.containsExactly("{\"a,b\",NULL}|{1.50}|[[1],[2]]");
			assertThat(Sql.rows(target, "update post set doc = '19.90' returning doc")).containsExactly("19.90");
			assertThat(Sql.rows(target, "insert into post (code) values (1) returning tags")).containsExactly("{x}");
			Sql.execute(target,
					"do $$ begin if not exists (select from pg_constraint where conname = 'post_code_key') then raise 'lost'; end if; end $$");
			assertThat(Sql.rows(target, "select name from pragma_index_list('t')")).contains("short_id");
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(target, "insert into t values (gen_random_uuid(), 'ada', 2, null)"))
				.withMessageContaining("UNIQUE");
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(target, "insert into t values (gen_random_uuid(), 'bob', null, null)"))
				.withMessageContaining("t_n_check");
			copiesSeveralSchemas(source + "benchmark&currentSchema=sales,stock", target + "2");
		}
		finally {
			server.toHandle().destroy();
			server.onExit().join();
		}
	}

	private static void copiesSeveralSchemas(String source, String target) throws Exception {
		Sql.execute(source,
				"""
						create schema sales; create schema stock; create type stock.unit as enum ('kg');
						create table stock.item (id serial primary key, code text unique);
						create table sales.line (code text references stock.item (code), unit stock.unit default 'kg');
						insert into item (code) values ('a'); insert into line values ('a');
						create table sales.flyway_schema_history as select 1 n; create table stock.flyway_schema_history as select 2 n""");
		assertThat(restore(source, target).ok().err().lines()).allMatch((line) -> line.contains("SCHEMA"));
		assertThat(Sql.rows(target, "select unit || id from sales.line natural join stock.item"))
			.containsExactly("kg1");
		assertThat(Sql.rows(target, "select n from \"stock.flyway_schema_history\"")).containsExactly("2");
		Sql.execute(source, "create table stock.line (n int default 1)");
		assertThat(restore(source, target + "3").err()).contains("sales.line can't exist beside stock.line");
	}

	private static Tool restore(String source, String target) throws Exception {
		Path driver = Path.of(Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI());
		return Tool.run("restore", "--keep-history", "--url", target, "--driver", driver.toString(), source);
	}

}
