package io.github.dqlite4j.tool.migration;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the check of scripts for another database.
 */
class CheckCommandTests {

	@TempDir
	private Path directory;

	private void script(String name, String sql) throws IOException {
		Files.writeString(this.directory.resolve(name), sql);
	}

	/**
	 * Return each problem with its line and the start of its SQL.
	 */
	private List<String> problems() {
		Tool run = Tool.run("check", "--json", this.directory.toString());
		return run.json()
			.valueStream()
			.map((row) -> text(row, "line") + ": " + text(row, "sql").split(" ")[0] + ": " + text(row, "problem"))
			.toList();
	}

	private static String text(JsonNode row, String name) {
		return row.get(name).asString();
	}

	@Test
	void followsTheRulesOfPostgreSqlWhateverTheOptionsAre() throws IOException {
		script("V1__a.sql", "create table t (a varchar(2));\ninsert into t values ('abc');");
		String scripts = this.directory.toString();
		for (String option : List.of("--rows=1", "-ostrict=true", "-osslRootCert=ca.pem")) {
			Tool run = Tool.run("check", option, scripts).failed(ExitStatus.FAILED, "Problems found: 1");
			assertThat(run.out()).contains(":2: insert", "longer than 2");
			assertThat(run.err()).doesNotContain("strict");
		}
		Tool.run("check", "-o", "strict=false", scripts).failed(ExitStatus.USAGE, "strict=false");
	}

	@Test
	void reportsAnUnknownTypeOnceWhereAColumnGetsIt() throws IOException {
		script("V1__a.sql", """
				create table t (a varchar(9), b text, c int, d numerc(5, 2));
				alter table t alter a type varchr(20);
				alter table t add e string, add g strng;
				alter table t modify b txt;
				alter table t rename a to f;
				alter table t alter c type bigint, alter b set default 'x';
				""");
		assertThat(problems()).allMatch((problem) -> problem.contains("is unknown"))
			.map((problem) -> problem.substring(0, 1))
			.containsExactly("1", "2", "3", "4");
	}

	@Test
	void refusesUtf16AsFlywayDoes() throws IOException {
		Files.writeString(this.directory.resolve("V1__a.sql"), "create table t (a text);", StandardCharsets.UTF_16);
		Tool.run("check", this.directory.toString())
			.failed(ExitStatus.FAILED, "V1__a.sql is not a text in UTF-8")
			.failed(ExitStatus.FAILED, "spring.flyway.encoding");
		Tool.run("check", "--encoding", "UTF-16", this.directory.toString()).ok();
	}

	@Test
	void saysInWordsThatAPathIsMissing() {
		String path = this.directory.resolve("nosuch").toString();
		assertThat(Tool.run("check", path).err()).contains(path + ": there is no such file or directory");
	}

	@Test
	void runsBlocksWithVariables() throws IOException {
		script("V1__a.sql",
				"""
						create table t (id int);
						insert into t values (1);
						create collation if not exists norsk (provider = icu, locale = 'nb');
						do $$ begin create extension if not exists vector; exception when others then raise notice 'none'; end $$;
						do $$ declare r record; begin for r in select id from t loop insert into t values (r.id + 1); end loop; end $$;
						do $$ declare c int; begin select count(*) into c from t; if c <> 1 then raise exception 'found %', c; end if; end $$;
						""");
		assertThat(problems()).singleElement().asString().startsWith("6: do").contains("found 2");
	}

	@Test
	void beginsWithTheNewestBaseline() throws IOException {
		script("V1__a.sql", "create table t (a int);");
		script("B1__old.sql", "create table t (a int);");
		script("V2_0__b.sql", "alter table t add b int;");
		script("B2__all.sql", "create table t (a int, b int);");
		script("V2_1__c.sql", "alter table t add c int;");
		script("V10__d.sql", "select a, b, c from t;\nselect d from t;");
		assertThat(problems()).singleElement().asString().startsWith("2: select");
	}

	@Test
	void reportsEachProblemOfAChangeLog() throws IOException {
		Path resources = Files.createDirectories(this.directory.resolve("resources/db"));
		Path log = Files.writeString(resources.resolve("master.yaml"), """
				databaseChangeLog:
				- property: {name: stamp, value: timestamp, dbms: postgresql}
				- property: {name: now, value: now(), dbms: postgresql}
				- property: {name: now, value: current_timestamp, dbms: dqlite}
				- include: {file: db/sets.sql}
				- include: {file: db/packed.sql}
				""");
		Files.writeString(resources.resolve("sets.sql"), """
				--liquibase formatted sql
				--changeset ada:fine
				create table ${name} (a int);
				--changeset ada:theirs dbms:postgresql
				create index i on t (a);
				--changeset ada:broken
				select missing from t;
				""");
		Path jar = this.directory.resolve("app.jar");
		try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
			for (String name : List.of("packed.sql", "sets.sql")) {
				zip.putNextEntry(new ZipEntry("BOOT-INF/classes/db/" + name));
				zip.write("select a from nowhere;".getBytes(StandardCharsets.UTF_8));
			}
		}
		Tool run = Tool.run("check", "--json", "--classpath", jar.toString(), "--placeholder", "name=t",
				log.toString());
		List<String> problems = run.json()
			.valueStream()
			.map((row) -> text(row, "script") + ": " + text(row, "subject") + ": " + text(row, "problem"))
			.toList();
		assertThat(problems).satisfiesExactly(
				(broken) -> assertThat(broken).contains("change set broken by ada", "missing"),
				(packed) -> assertThat(packed).contains("db/packed.sql", "nowhere"));
		assertThat(Tool.run("check", log.toString()).err()).contains("add --classpath");
	}

	@Test
	void reportsTheLineOfEachProblem() throws IOException {
		script("V1__customer.sql", """
				-- customers
				create table customer (
					id bigserial primary key,
					ref uuid not null default gen_random_uuid(),
					name varchar(100) not null,
					zip zip_code,
					tags text[][],
					created timestamptz not null default now(),
					constraint name_given check (name <> ''::text)
				);
				insert into customer (name, tags) values ('Ada', null);
				create function touch() returns trigger as $$
				begin
					new.created := now(); return new;
				end;
				$$ language plpgsql;
				create trigger touched before update on customer for each row execute function touch();
				create view names as select no_such_function(created) from customer;
				do $$ begin loop
					null;
				end $$;
				create table note (customer_id bigint references customer, topic_id int references topik);
				drop table customer;
				/* the end
				""");
		assertThat(problems()).satisfiesExactly((type) -> assertThat(type).startsWith("6: zip:").contains("TEXT"),
				(array) -> assertThat(array).startsWith("7: tags").contains("JSON"),
				(view) -> assertThat(view).startsWith("18: create").contains("no_such_function"),
				(block) -> assertThat(block).startsWith("19: do"),
				(parent) -> assertThat(parent).startsWith("22: topic_id").contains("refers to topik"),
				(drop) -> assertThat(drop).startsWith("23: drop").contains("can't be dropped"),
				(comment) -> assertThat(comment).startsWith("24: /*").contains("never closed"));
	}

	@Test
	void acceptsStatementsThatTheDriverTranslates() throws IOException {
		Files.writeString(this.directory.resolve("V1__a.sql"), """
				create type mood as enum ('sad');
				create table shop.${name} (id int primary key);
				create table ${flyway:defaultSchema}.a (id int, m mood, b int references b);
				-- a comment
				update a x set x.id = 1 where x.id in (select id from a fetch first 1 rows only);
				create view v as select cast(id::text as date) from a;
				truncate table a;
				""".replace('\n', '\r'));
		script("U1__a.sql", "drop table a");
		Tool.run("check", "--schema", "shop", "--placeholder", "name=b", this.directory.toString()).ok();
	}

	@Test
	void scriptsRunInTheOrderOfTheirVersions() throws IOException {
		script("V1__a.sql", "create table a (id int); begin; insert into a values (1); commit");
		script("V2__b.sql", "alter table a rename to b");
		script("V10__c.sql", "drop table c");
		script("V2.1__b.sql", "alter table b rename to c");
		script("R__view.sql", "create table a (id int)");
		Tool run = Tool.run("check", this.directory.toString()).ok();
		assertThat(run.out()).contains("No problems found. Scripts: 5");
		assertThat(Stream.of("R__e", "V10__d", "V2__c", "V1_1__b", "V1__a")
			.sorted((left, right) -> CheckCommand.order(left).compareTo(CheckCommand.order(right))))
			.containsExactly("V1__a", "V1_1__b", "V2__c", "V10__d", "R__e");
	}

	@Test
	void problemsFailTheCommand() throws IOException {
		script("schema.sql", "truncate table a");
		Tool.run("check", this.directory.resolve("schema.sql").toString())
			.failed(ExitStatus.FAILED, "Problems found: 1");
		Tool.run("check", Files.createDirectory(this.directory.resolve("empty")).toString())
			.failed(ExitStatus.USAGE, "no *.sql files");
	}

}
