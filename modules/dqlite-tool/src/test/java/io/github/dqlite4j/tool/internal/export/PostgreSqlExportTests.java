package io.github.dqlite4j.tool.internal.export;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.Driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Loads exports with psql, as an owner who is no superuser.
 */
@Tag("slow")
class PostgreSqlExportTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static int port;

	private static final List<String> PIECES = List.of("\\", "\\.", "\n\\.\n", "\\N", "\\x41", "\n\\echo obeyed\n",
			"\t", "\r", "'", "\"", "$$", ":replace", ";--", "/*", "{", "}", "[", "]", ",", " ", "NULL", "007", "1e3",
			"ß🐘", "\u0001\u001a", "\uFEFF\uFFFD\u2028", "%s", "`");

	/** Types, each with its value for a text s, a fraction r and an instant at. */
	private static final String TYPES = """
			text: s
			varchar(200): s
			char(5): left(s, 3)
			boolean: r > 0
			smallint: r * 32767
			int: r * 2147483647
			bigint: r * 9.2e18
			real: r * 10 ^ (r * 30)
			float8: r * 10 ^ (r * 300)
			numeric(12, 2): r * 1e9
			numeric(38, 10): r::numeric * 1e25 / 7
			numeric: r::numeric / 7
			uuid: md5(s)
			date: at
			time: at
			timestamp: at
			timestamp(3): at
			timestamptz: at
			timetz: at::time || '+05:30'
			interval: age(at, '2000-01-01')
			bytea: convert_to(s, 'UTF8') || '\\x00ff'
			json: json_build_object(s, r)
			jsonb: jsonb_build_array(s, null, r)
			jsonb: to_jsonb(s)
			jsonb: to_jsonb(round(r::numeric, 20))
			jsonb: to_jsonb((r * 99)::int)
			mood: (enum_range(null::mood))[1 + (r > 0)::int]
			xml: xmlelement(name a, md5(s))
			inet: '10.0.0.0'::inet + (r * 9999)::int
			cidr: '10.1.0.0/16'
			macaddr: left(md5(s), 12)
			bit(8): (r * 99)::int
			varbit: (r * 99)::int::bit(9)
			money: r::numeric * 9e9
			int4range: int4range(-200, (r * 99)::int)
			point: point(r, 1)
			tsvector: to_tsvector(s)
			int[]: array[[1, null], [r * 99, 4]]""";

	private static Process server;

	private final String name = "db" + UUID.randomUUID().toString().replace("-", "");

	private final String source = node.url(this.name);

	private final String target = url(this.name, "app");

	private Path file;

	@BeforeAll
	static void start() throws Exception {
		assumeTrue(Files.isDirectory(Path.of("/usr/lib/postgresql")), "PostgreSQL is not installed");
		port = FreePort.next();
		server = new ProcessBuilder("sh", "../../build/run-postgresql.sh", Integer.toString(port))
			.redirectErrorStream(true)
			.start();
		assertThat(server.inputReader(StandardCharsets.UTF_8).lines().anyMatch("ready"::equals)).isTrue();
		Sql.execute(url("postgres", "benchmark"), "create role app login");
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.toHandle().destroy();
			server.onExit().join();
		}
	}

	@BeforeEach
	void createDatabase(@TempDir Path directory) throws SQLException {
		this.file = directory.resolve("app.sql");
		Sql.execute(url("postgres", "benchmark"),
				"create database " + this.name + " owner app encoding 'UTF8' template template0");
	}

	@Test
	void roundTripGivesEqualRows() throws Exception {
		long seed = Long.getLong("export.seed", 1);
		fillSeeds(new Random(seed));
		List<String> columns = new ArrayList<>();
		for (String line : TYPES.lines().toList()) {
			String[] type = line.split(": ");
			String value = "(" + type[1] + ")::" + type[0];
			columns.add(value + " c" + columns.size());
			if (type[0].matches(
					"text|(var)?char.*|boolean|(small|big)?int|real|float8|numeric.*|uuid|date|time|timestamp.*|mood|inet|interval|jsonb?")) {
				columns.add("array[" + value + ", null]::" + type[0] + "[] c" + columns.size());
			}
		}
		Sql.execute(this.target, "create type mood as enum ('it''s', 'a,\\b')",
				"create table t as select id, " + String.join(", ", columns) + " from seed",
				"insert into t (id) values (-1)",
				"create table lob as select id, lo_from_bytea(0, convert_to(s, 'UTF8')) content from seed",
				"create table edge (n bigint, f float8, day date, at timestamp, instant timestamptz, clock time, tags text[], b bytea)",
				"""
						insert into edge values (-9223372036854775808, '-infinity', '0044-03-15 BC', '0001-01-01 10:00 BC', '0044-03-15 10:00Z BC', '00:00', '{}', ''),
						(9223372036854775807, 5e-324, 'infinity', '-infinity', '12000-01-01 10:00Z', '24:00', '{""}', '\\x00')""");
		List<String> queries = new ArrayList<>(
				List.of("select edge::text from edge order by n", "select lo_get(content) from lob order by id"));
		IntStream.range(0, columns.size())
			.forEach((i) -> queries
				.add("select pg_typeof(c%1$d), quote_nullable(c%1$d) from t order by id".formatted(i)));
		String all = queries.stream()
			.map((query) -> "(select q::text from (" + query + ") q (a))")
			.collect(Collectors.joining(" union all "));
		List<String> before = Sql.rows(this.target, all);
		Path driver = Path.of(Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI());
		Tool.run("restore", "-u", this.source, "--driver", driver.toString(), this.target).ok();
		Sql.execute(this.target, "select lo_unlink(content) from lob", "truncate seed, t, lob, edge");
		export();
		assertThat(psql().ok().out()).isEqualTo("Loaded 603 rows.\n");
		List<String> after = Sql.rows(this.target, all);
		assertThat(after).hasSameSizeAs(before);
		assertThat(IntStream.range(0, before.size())
			.filter((i) -> !before.get(i).equals(after.get(i)))
			.mapToObj((i) -> before.get(i) + " became " + after.get(i))).as("seed %d", seed).isEmpty();
	}

	private void fillSeeds(Random random) throws SQLException {
		Sql.execute(this.target, "create table seed (id serial primary key, s text, r float8, at timestamptz)");
		try (Connection connection = DriverManager.getConnection(this.target);
				PreparedStatement insert = connection
					.prepareStatement("insert into seed values (default, ?, ?, to_timestamp(?))")) {
			for (int i = 0; i < 200; i++) {
				insert.setString(1,
						(i < PIECES.size()) ? PIECES.get(i)
								: random.ints(random.nextInt(6), 0, PIECES.size())
									.mapToObj(PIECES::get)
									.collect(Collectors.joining()));
				insert.setDouble(2, random.nextDouble(-1, 1));
				insert.setDouble(3, random.nextDouble(-6e10, 2e11));
				insert.addBatch();
			}
			insert.executeBatch();
		}
	}

	@Test
	void goesOnAsIfItHadAlwaysRunOnPostgreSql() throws Exception {
		String odd = "\"Sales\".\"Li'ne\n\\q :replace %s \"\"Ä\"\"\"";
		String migration = """
				create schema "Sales"; create type mood as enum ('low', 'high');
				create sequence "Sales".pooled increment 50; create sequence unused start 7; create sequence down increment -1;
				create table Team (ID bigint generated always as identity primary key, "Boss" int not null, parent bigint references team);
				create table old (id serial primary key, number serial, team bigint references team on delete cascade,
					twice int generated always as (id * 2) stored, mood mood, moods mood[], flags bit(4), price numeric, wide numeric(30, 4), tags text[], doc jsonb);
				alter table old rename to person;
				alter table team add foreign key ("Boss") references person;
				create table later (id int generated by default as identity (start with 100) primary key, %s int);
				create table %s ("order" text, "a,b" timestamptz);
				insert into person (mood) values ('low'), ('low')"""
			.formatted("long".repeat(20), odd);
		String use = """
				delete from person where id = 1; insert into team ("Boss") values (2), (2), (2); delete from team where id = 3;
				update team set parent = 3 - id;
				update person set team = 1, mood = 'high', moods = '{high,NULL,low}', flags = '0011', price = 4 / 3.0, wide = 12345678901234567890.5, tags = '{a,"b c"}', doc = '{"a": 1}';
				insert into %s values ('\\.', '2026-01-02 03:04+05');
				select nextval('"Sales".pooled'); select nextval('"Sales".pooled'); select nextval('down')"""
			.formatted(odd);
		Sql.execute(this.source, migration, use);
		Sql.execute(this.target, migration);
		export();
		psql().failed(3, "These tables already have rows: person (2)");
		assertThat(psql("-vreplace=on").ok().err()).doesNotContain("WARNING");
		// the server may still be dropping the temporary sequence of psql
		String state = "select (select json_agg(t order by id) from team t), (select json_agg(p) from person p), (select json_agg(o) from "
				+ odd
				+ " o), (select json_agg(nextval(oid) order by relname) from pg_class where relkind = 'S' and relpersistence = 'p')";
		List<String> loaded = Sql.rows(this.target, state);
		Sql.execute(this.target, "drop schema public, \"Sales\" cascade; create schema public", migration, use);
		assertThat(loaded).isEqualTo(Sql.rows(this.target, state));
	}

	@Test
	void suspendsAndRestoresTheCodeOfTheTarget() throws Exception {
		Sql.execute(this.source,
				"create table t (id int, up int); create table log (id int); insert into t values (1, 9); insert into log values (1)");
		Sql.execute(this.target,
				"""
						create table t (id int primary key, up int unique initially deferred, extra int); create table other (id int references t);
						alter table t add constraint f foreign key (up) references t not valid, add check (up < 5) not valid;
						comment on constraint f on t is 'kept';
						create table log (id int references t) partition by range (id); create table log_1 partition of log default;
						create function fail() returns trigger language plpgsql as $$ begin raise 'fired'; end $$;
						create trigger a before insert on log for each row execute function fail();
						create trigger b after insert or truncate on t execute function fail(); create trigger c after insert on t execute function fail();
						create rule r as on insert to t do instead nothing;
						alter table t enable always trigger b, disable trigger c, enable row level security, force row level security""");
		String code = """
				select concat(conrelid, conname, pg_get_constraintdef(oid), obj_description(oid)) from pg_constraint where connamespace = 'public'::regnamespace
				union all select concat(tgname, tgenabled) from pg_trigger where not tgisinternal
				union all select concat(ev_enabled, relforcerowsecurity) from pg_rewrite join pg_class c on c.oid = ev_class where rulename = 'r' order by 1""";
		List<String> before = Sql.rows(this.target, code);
		export();
		assertThat(psql().ok().err()).contains("no column t.extra", "no table public.other");
		assertThat(Sql.rows(this.target, code)).isEqualTo(before);
		assertThat(Sql.rows(url(this.name, "benchmark"), "select up from t natural join log")).containsExactly("9");
	}

	@Test
	void loadsAllOrNothing() throws Exception {
		Sql.execute(this.source,
				"create sequence s start 50; create table a as select 1 n; create table t as select 'long' s, 5 n");
		Sql.execute(this.target,
				"create table a (n int primary key); insert into a values (7); create domain short as varchar(2)");
		export();
		String[][] steps = { { "The table public.t does not exist", "create table t (s short)" },
				{ "has no column n", "alter table t add n int constraint f references a" },
				{ "The sequence public.s does not exist", "create sequence s increment 2" },
				{ "another increment", "alter sequence s increment by 1" },
				{ "does not fit t.s, first at row 1: value too long", "alter table t alter s type text" },
				{ "Key (n)=(5) is not present", "alter table t drop constraint f" } };
		for (String[] step : steps) {
			psql("-vreplace=on").failed(3, step[0]);
			Sql.execute(this.target, step[1]);
		}
		String whole = Files.readString(this.file);
		Files.writeString(this.file, whole.substring(0, whole.lastIndexOf("COPY")));
		psql("-vreplace=on").failed(3, "endif");
		assertThat(psql("-vreplace=on", "--single-transaction").status()).isNotZero();
		Files.writeString(this.file, "COMMIT;", StandardOpenOption.APPEND);
		psql("-vreplace=on").failed(3, "the_file_is_cut_off");
		assertThat(Sql.rows(this.target, "select n, nextval('s') from a")).containsExactly("7|1");
		Files.writeString(this.file, whole);
		psql("-vreplace=on").ok();
		assertThat(Sql.rows(this.target, "select n, nextval('s') from a")).containsExactly("1|50");
	}

	@Test
	void comparesAndKeepsTheHistoryOfMigrations() throws Exception {
		String migration = """
				create table t (n int); create table history (installed_rank int, installed_by text, version text, success boolean);
				create table DATABASECHANGELOG (ID text, AUTHOR text, MD5SUM text, ORDEREXECUTED int);
				insert into history values (1, 'app', '1.9', true)""";
		Sql.execute(this.source, migration,
				"insert into history values (2, 'dqlite', '1.10', true); insert into databasechangelog values ('x', 'ada', '', 1)");
		Sql.execute(this.target, migration);
		export();
		psql().failed(3, "The export is of version 1.10, but history is at version 1.9");
		Sql.execute(this.target, "insert into history values (2, 'app', '1.10', true)");
		assertThat(psql().ok().err()).contains("Only on dqlite: {\"x by ada\"}");
		assertThat(Sql.rows(this.target, "select installed_by from history")).containsExactly("app", "app");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1,3   | 1,2,3  | 3 | ERROR:  The migrations in history differ: 2 only here
			1,2,3 | 01,3   | 3 | ERROR:  The migrations in history differ: 2 only on dqlite
			2,3   | 1,2,3  | 0 | WARNING:  A baseline in history is assumed to cover these migrations: 1 only here
			""")
	void comparesEveryVersionOfFlyway(String exported, String applied, int status, String message) throws Exception {
		String migration = """
				create table t (n int); create table history (installed_rank int, installed_by text, version text, success boolean);
				insert into history select 1, 'app', v, true from unnest('{%s}'::text[]) v""";
		Sql.execute(this.source, migration.formatted(exported));
		Sql.execute(this.target, migration.formatted(applied));
		export();
		Tool load = psql();
		assertThat(load.err()).contains(message);
		assertThat(load.status()).isEqualTo(status);
	}

	@Test
	void convertsWhatHibernateStoresInOtherTypes() throws Exception {
		Sql.execute(this.source,
				"create table t (a text, b blob, c blob, d blob, e interval, f text, g int, h timestamp)",
				SqlParser.verbatim(
						"""
								insert into t values ('42', x'123e4567e89b12d3a456426614174000', x'c0a80001', x'20010db8000000000000000000000001',
								90000500000000, '["a\\"",null]', 1, '2026-01-02 03:00:00.000000000Z')"""));
		Sql.execute(this.target,
				"create schema shop; create table shop.t (a oid, b uuid, c inet, d inet, e interval, f text[], g boolean, h timestamp)",
				"alter database " + this.name + " set search_path = shop");
		export();
		psql().ok();
		assertThat(Sql.rows(this.target, "select lo_get(a), b, c, d, e, f, g, h from t")).containsExactly(
				"\\x3432|123e4567-e89b-12d3-a456-426614174000|192.168.0.1|2001:db8::1|25:00:00.5|{\"a\\\"\",NULL}|t|2026-01-02 03:00:00");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			interval      | 3600                   | 3600 seconds           | as nanoseconds
			interval[]    | {3600}                 | {0,01:00:00}           | as seconds
			timestamp     | 2021-07-01 12:00Z      | 2021-07-01 12:00       | offset was dropped
			timestamp[]   | ["2021-07-01T12:00Z"]  | {2021-07-01}           | offset was dropped
			moment        | 2021-07-01 12:00-05    | 2021-07-01             | offset was dropped
			date          | 2021-07-01 23:00Z      | 2021-07-01 00:00:00    | time of day was dropped
			timestamptz   | 2021-07-01 12:00       | 2021-07-01 12:00 Z     | as UTC
			timetz        | 05:00                  | 05:00+02               | as UTC
			timetz        | 05:00:00.000000000Z    | 05:00+02               | OffsetTime
			time          | 05:00:00 Z             | 05:00                  | OffsetTime
			time          | 05:00:00 +02:00        | 05:00                  | offset was dropped
			numeric(5, 1) | 1.25                   | 1.20                   | rounded
			oid           | 16400                  | text                   | content of a large object
			""")
	void namesTheColumnOfEachAssumption(String type, String ambiguous, String clear, String assumption)
			throws Exception {
		Sql.execute(this.source, "create table t (a text, b text)",
				"insert into t values ('%s', null), ('%2$s', '%2$s')".formatted(ambiguous, clear));
		Sql.execute(this.target, "create domain moment as timestamp; create table t (a %1$s, b %1$s)".formatted(type));
		export();
		assertThat(psql().ok().err()).containsOnlyOnce("WARNING").contains("t.a (values: 1, such as ", assumption);
	}

	@Test
	void hintsGiveWhatTheApplicationMeant() throws Exception {
		String migration = "create table t (span interval, at timestamp, clock timetz, instant timestamptz)";
		Sql.execute(this.source, migration, SqlParser.verbatim(
				"insert into t values ('3600', '2021-07-01 12:00:00.000000000Z', '05:00:00.000000000Z', '2021-07-01 12:00')"),
				"update t set span = span || ' seconds'");
		Sql.execute(this.target, migration);
		export();
		Matcher hints = Pattern.compile("UPDATE t .*").matcher(psql().ok().err());
		while (hints.find()) {
			Sql.execute(this.target, hints.group().replace("<zone>", "Europe/Berlin"));
		}
		// in Berlin, Hibernate writes 05:00Z to PostgreSQL as 04:00Z
		assertThat(Sql.rows(this.target, "select span, at, clock::text, instant at time zone 'UTC' from t"))
			.containsExactly("01:00:00|2021-07-01 14:00:00|04:00:00+00|2021-07-01 10:00:00");
	}

	@Test
	void namesTheColumnAndKeyOfAValueThatDoesNotFit() throws Exception {
		Sql.execute(this.source, "create table t (a text, b text, id int primary key)",
				"insert into t values ('a', '1', 7), ('b', '99999', 8), ('c', 'x', 9)");
		Sql.execute(this.target, "create table t (a char(1), b smallint, id int primary key)");
		export();
		psql().failed(3, "does not fit t.b, first at id = 8: value \"99999\" is out of range");
		Sql.execute(this.target,
				"alter table t alter b type text, add g int generated always as (1 / (id - 9)) stored");
		psql().failed(3, "does not fit the table t: division by zero");
	}

	@Test
	void namesTheLargeObjectsOfReplacedRows() throws Exception {
		Sql.execute(this.source, "create table t as select 'text' content");
		Sql.execute(this.target, "create table t (content oid)");
		export();
		assertThat(psql().ok().err()).doesNotContain("WARNING");
		assertThat(psql("-vreplace=on").ok().err()).contains("large objects of t.content", "vacuumlo");
	}

	private void export() {
		Tool.run("export", "-u", this.source, this.file.toString()).ok();
	}

	private Tool psql(String... options) throws Exception {
		Path err = this.file.resolveSibling("err");
		ProcessBuilder command = new ProcessBuilder("psql", "-X", "-h127.0.0.1", "-p" + port, "-Uapp", "-d" + this.name,
				"-f" + this.file)
			.redirectError(err.toFile());
		command.command().addAll(List.of(options));
		// the file must not depend on any of these
		command.environment()
			.putAll(Map.of("PGCLIENTENCODING", "LATIN1", "PGTZ", "Asia/Tokyo", "PGDATESTYLE", "German", "PGOPTIONS",
					"-c standard_conforming_strings=off"));
		Process psql = command.start();
		String out = new String(psql.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		return new Tool(psql.waitFor(), out, Files.readString(err));
	}

	private static String url(String database, String user) {
		return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=" + user;
	}

}
