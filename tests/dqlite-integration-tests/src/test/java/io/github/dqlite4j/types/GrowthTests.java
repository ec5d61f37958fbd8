package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.development.StepCounter;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests how the steps of joins and lookups grow with ten times the rows. The tables
 * {@code a} and {@code b} have an index on {@code id} and {@code batch}, and {@code x} on
 * each value.
 */
@RestoresTimeZone
@Tag("slow")
class GrowthTests {

	private static final long SEED = Long.getLong("dqlite.test.seed", 1);

	private static final int ROWS = 30;

	private static final String COLUMNS = """
			(id bigint primary key, batch int, shop int, n int, made timestamp, seen timestamptz, day date, opens time,
			name text, code char(8), price numeric(9,2), wide numeric(30,2), ratio double precision, ref uuid,
			data bytea, tags int[], doc jsonb, paid boolean)""";

	/**
	 * What is compared, and its value in the row 7.
	 */
	private static final List<String[]> KEYS = """
			@n = 7
			@made = '2020-01-08 10:00'
			@seen = '2020-01-08 16:00+00'
			@day = '2020-01-08'
			@opens = '00:07'
			@name = 'Ém7'
			lower(@name) = 'ém7'
			upper(@name) = 'ÉM7'
			@code = 'c7'
			@price = 7.5
			@wide = 7.5
			@ratio = 7.5
			@ref = '00000000-0000-0000-0000-000000000007'
			@data = '7'::bytea""".lines().map((line) -> line.split(" = ")).toList();

	private static final String JOINS_OF_EACH_KEY = """
			a join b on <a> = <b>
			a left join b on <b> = <a>
			a, b where <a> = <b> and a.shop = b.shop
			a where <a> in (select <b> from b)
			a join x on <a> = <x>
			x left join b on <b> = <x>
			b where <b> = <value>""";

	private static final String RIGHT_JOINS_OF_EACH_KEY = """
			a full join b on <a> = <b>
			x right join b on <b> = <x>
			a full join x on <a> = <x>""";

	private static final String LOOKUPS_OF_EACH_KEY = """
			x where <x> = <value>
			a join x on <a> = <x> where a.id = 7
			a left join x on <a> = <x> where a.batch = 3
			a join b on <a> = <b> where a.batch = 3 and b.batch = 3
			a join b on <a> = <b> and b.id = a.n where a.batch = 3""";

	private static final String JOINS = """
			a join b on b.day = a.day + 1
			a left join b on b.made = a.made + interval '1 day'
			a join b on a.made = b.seen
			a left join b on b.made::date = a.day
			a left join x on x.made::date = a.day
			a left join b on b.wide = a.price
			a left join b on b.price = a.wide
			a left join b on b.code = a.name
			a left join b on b.ref::text = a.name
			a join b on a.made = b.made where a.batch = 3
			a left join b on a.made = b.made where a.batch = 3
			a left join b on a.made = b.made where a.shop = 1
			a left join (select shop, made from b group by 1, 2) t on t.shop = a.shop and t.made = a.made where a.shop = 1
			a join b on a.tags = b.tags
			a join b on a.doc = b.doc
			a join b on a.paid = b.paid and lower(trim(a.name)) = lower(trim(b.name))
			a join b on a.made is not distinct from b.made
			a join b on (a.shop, a.made) = (b.shop, b.made)
			a join b on extract(year from a.made) = extract(year from b.made) and extract(doy from a.made) = extract(doy from b.made)
			a join a b on a.made = b.made and a.id < b.id
			a join b on a.made = b.made where a.shop = 1 and b.id > 3
			a join b on a.made = b.made where a.made > '2020-01-05' and a.made < now()
			a cross join b where a.made = b.made and a.shop = 1
			a left join b on a.made = b.made where b.id is null
			a left join b on a.made = b.made left join x on x.n = b.id
			a join x on x.id = a.batch join b on a.made = b.made join x y on y.id = b.batch
			((a join b on ((a.made = b.made))) join b c on ((c.seen = a.seen))) where a.shop = 1
			a left join (select x.made from b join x on x.id = b.id) j on j.made = a.made
			a join b using (made)
			a left join b using (wide)
			(select made::date as d from a) p join (select made::date as d from b) q using (d)
			(select lower(name) as k from a) p left join (select lower(name) as k from b) q on p.k = q.k
			a where exists (select * from b where b.made = a.made)
			a where not exists (select 1 from b where lower(b.name) = lower(a.name))
			a, lateral (select b.id from b where b.seen = a.seen) l
			a join (select shop, max(made) as last from b group by shop, batch) m on m.shop = a.shop and m.last = a.made
			a left join (select made, count(*) from x group by made) t on t.made = a.made
			a left join (select n, sum(price) as total from b group by n) t on t.total = a.price
			a left join (select made from a union all select made from b) u on u.made = a.made
			select *, (select count(*) from b where b.day = a.day - 1) from a
			select * from a join b on a.made = b.made order by a.n
			with m as materialized (select * from x) select a.id from a left join m on m.made = a.made
			with p as (select date_trunc('day', made) d, sum(price) s from a group by 1), q as (select date_trunc('day', made) d, sum(price) s from x group by 1) select * from p join q on p.d = q.d
			with p as (select date_trunc('day', seen) d, count(*) c from a group by 1) select * from p left join p q on q.d = p.d - interval '1 day'
			with p as (select date_trunc('day', made) d from a group by 1), q as (select date_trunc('day', made) d from b group by 1) select * from (select d from p union select d from q) k left join p on p.d = k.d left join q on q.d = k.d
			select d, count(b.*) from generate_series(timestamp '2020-01-01', (select max(made) from a), interval '1 day') d left join b on made::date = d::date group by d
			select d, count(*) from generate_series(timestamp '2020-01-01', (select max(made) from a), interval '1 day') d join b on made::date = d::date group by d
			a full join b on a.shop = b.shop and a.made = b.made
			a full join b on (a.paid, a.n) = (b.paid, b.n + 1000)
			a full join b on a.n = b.n and a.paid and b.shop = 1 where a.id is null or b.id is null
			a full join b on nullif(a.shop, 0) = nullif(b.shop, 0) and a.n = b.n
			a full join b on b.day = a.day + 1
			a right join b on a.n = b.n where b.batch > 1
			a full join b on a.n = b.n where b.batch > 1
			a full join x on x.made::date = a.day
			a join x on x.id = a.id right join b on b.n = x.n left join x y on y.id = b.id
			a full join b on a.n = b.n full join b c on c.n = coalesce(a.n, b.n)
			a full join (select * from x) y on a.n = y.n
			select * from a full join b on a.n = b.n order by a.id limit 3
			select * from a full join b using (shop, made)
			select n, count(*) from a right join b using (n) group by n order by n
			(select n, sum(price) from a group by n) p full join (select n, count(*) from b group by n) q using (n)
			with p as (select date_trunc('day', made) d, count(*) c from a group by 1), q as (select date_trunc('day', made) d, count(*) c from b group by 1) select * from p full join q on p.d = q.d
			select d, count(id) from b right join generate_series(timestamp '2020-01-01', (select max(made) from a), interval '1 day') d on date_trunc('day', made) = d group by d
			select d, id from generate_series(timestamp '2020-01-01', (select max(made) from a), interval '1 day') d full join b on made::date = d
			update a set n = b.n from b where a.made = b.made
			delete from a using b where a.made = b.made
			delete from a where exists (select 1 from a o where lower(o.name) = lower(a.name) and o.id < a.id)""";

	/**
	 * The table {@code few} does not grow.
	 */
	private static final String LOOKUPS = """
			few join b on few.made = b.made where b.id = 7
			few join b on few.made = b.made where b.batch = 3
			few join b on few.made = b.made where b.id in (select id from few)
			few left join b on few.made = b.made and b.batch = 3
			few right join b on few.n = b.n where b.batch = 3
			b full join few on few.n = b.n where b.id = 7
			(select b.id from b full join few on few.n = b.n) v where v.id = 7
			few left join b on few.made = b.made where b.batch = 3
			few left join b on few.made = b.made and b.batch = few.batch
			few left join b on few.made = b.made and b.id > few.id - 2 and b.id < few.id + 2
			few left join x on few.made::date = x.made::date and x.made < '2020-01-09'
			few join b on few.made = b.made join a on a.n = b.id where a.batch = 3
			few join b on few.made = b.made join a on a.id = b.batch where a.id = 1
			(select b.id from few join b on few.made = b.made) v where v.id = 7
			few where exists (select 1 from b where b.id = few.n and b.made = few.made)
			few where exists (select 1 from x where x.made = few.made)
			few join (select batch, max(made) m from b group by batch) t on t.batch = few.batch and t.m = few.made where few.batch = 1
			select b.id from few join b on few.made::time = b.made::time order by b.id limit 3""";

	/**
	 * A few jobs are {@code new}, the only open state. The older ones are those that
	 * grow.
	 */
	private static final String SKEWED_LOOKUPS = """
			job where state = 'new' and made between '2000-01-01' and '2026-01-01'
			job where state = 'unseen' and made between '2000-01-01' and '2026-01-01'
			job where state in ('new', 'unseen') and made > '2000-01-01'
			job where state = 'done0' and made between '2025-12-30' and '2026-01-01'
			job where state = 'done0' and batch = 7
			job join status s on s.code = state where s.open = true
			job where state in (select code from status where open = true)
			select * from job where state = 'new' order by made desc limit 20
			select * from job join status s on s.code = state order by job.id desc limit 20""";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static List<String> schema;

	@BeforeAll
	static void createTables() throws SQLException {
		try (Connection connection = DriverManager
			.getConnection("jdbc:dqlite://" + nodes.single().address() + "/growth")) {
			for (String table : List.of("a", "b", "x", "few")) {
				Sql.execute(connection, "create table " + table + COLUMNS, "create index on " + table + " (batch)");
			}
			for (String[] key : KEYS) {
				Sql.execute(connection, "create index on x (" + key[0].replace("@", "") + ")");
			}
			schema = Sql.rows(connection,
					"select sql from sqlite_schema where sql is not null and tbl_name in ('a', 'b', 'x', 'few') order by rowid");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void joinsGrowWithTheirRowsAndLookupsDoNot(boolean analyzed) throws SQLException {
		AnswerTests.enterZone("@America/Chicago");
		try (StepCounter small = database(ROWS, analyzed); StepCounter large = database(10 * ROWS, analyzed)) {
			List<String> faults = new ArrayList<>();
			List<String> joins = new ArrayList<>(statements(JOINS_OF_EACH_KEY, JOINS));
			// long decimals are equal by a collation, and get no key
			statements(RIGHT_JOINS_OF_EACH_KEY, "").stream()
				.filter((sql) -> !sql.contains("b.wide"))
				.forEach(joins::add);
			for (String sql : Stream.concat(joins.stream(), statements(LOOKUPS_OF_EACH_KEY, LOOKUPS).stream())
				.toList()) {
				long steps = small.count(sql, Long.MAX_VALUE);
				// with statistics, the plan of a lookup may change with the size of its
				// tables
				long limit = steps * (joins.contains(sql) ? 15 : 3);
				if (large.count(sql, limit) > limit) {
					faults.add(sql + " grows from " + steps + " steps to more than " + limit);
				}
			}
			assertThat(String.join("\n", faults)).as("seed %s", SEED).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "date_trunc('day', made)", "date_trunc('month', made)" })
	void aCalendarOfInstantsCostsLittleMoreForARowThanOneOfDates(String period) throws SQLException {
		AnswerTests.enterZone("@America/Chicago");
		String join = "select count(id) from generate_series(date '2019-12-01', date '2019-12-09', interval '1 day') d left join b on ";
		try (StepCounter small = database(ROWS, false); StepCounter large = database(10 * ROWS, false)) {
			long[] steps = new long[2];
			List<String> tests = List.of("made::date = d::date", period + " = d");
			for (int i = 0; i < steps.length; i++) {
				steps[i] = large.count(join + tests.get(i), Long.MAX_VALUE)
						- small.count(join + tests.get(i), Long.MAX_VALUE);
			}
			assertThat(steps[1]).isLessThan(steps[0] * 6 / 5);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "btrim", "ltrim", "rtrim" })
	void longRunsOfBytesAreNotCutOneByOne(String function) throws SQLException {
		// each such step copies the whole value
		String sql = "select " + function + "(data, '\\x00ff'::bytea) from t where id = ";
		try (StepCounter counter = new StepCounter(List.of("create table t (id integer primary key, data bytea)",
				"insert into t select column1, unhex(replace(hex(zeroblob(column1)), '00', '00ff')) from (values (500), (5000))"))) {
			long limit = 2 * counter.count(sql + 500, Long.MAX_VALUE);
			assertThat(counter.count(sql + 5000, limit)).isLessThan(limit);
		}
	}

	@Test
	void lookupsInSkewedDataDoNotGrowWithTheLeadersStatistics() throws SQLException {
		assumeThat(InProcessNode.isDevelopment()).as("the development node measures no tables").isFalse();
		List<String> small = skewedDatabase(12_000);
		List<String> large = skewedDatabase(120_000);
		try (StepCounter few = new StepCounter(withStatistics(small));
				StepCounter many = new StepCounter(withStatistics(large))) {
			for (String sql : statements("", SKEWED_LOOKUPS)) {
				// neither reads its whole table
				long limit = Math.min(3 * few.count(sql, Long.MAX_VALUE), 24_000);
				assertThat(many.count(sql, limit)).as("%s with seed %s", sql, SEED).isLessThanOrEqualTo(limit);
			}
		}
	}

	private static List<String> skewedDatabase(int rows) {
		Random random = new Random(SEED);
		return List.of("create table status (code text primary key, open boolean)",
				"insert into status values ('new', 1), ('done0', 0), ('done1', 0), ('done2', 0), ('done3', 0)",
				"create table job (id integer primary key, state text, made timestamp, batch int)",
				"""
						insert into job with recursive n (i) as (select 1 union all select i + 1 from n limit %s)
						select i, iif(i <= %s, 'new', 'done' || (i %% %s)),
						datetime('2026-01-01', -i || ' hours') || '.000000000', i / 5 from n""".formatted(rows,
						1 + random.nextInt(20), 1 + random.nextInt(4)),
				"create index by_state on job (state" + (random.nextBoolean() ? ")" : " desc, id)"),
				"create index by_made on job (made)", "create index by_batch on job (batch)");
	}

	/**
	 * Run statements on a node, and add those that copy the statistics of its leader.
	 */
	private static List<String> withStatistics(List<String> statements) throws SQLException {
		try (Connection connection = DriverManager
			.getConnection("jdbc:dqlite://" + nodes.single().address() + "/" + UUID.randomUUID())) {
			connection.setAutoCommit(false);
			for (String statement : statements) {
				Sql.execute(connection, "/* verbatim */ " + statement);
			}
			connection.setAutoCommit(true);
			Awaiting.until("the leader has measured",
					() -> Sql.number(connection, "select count(*) from sqlite_schema where name = 'sqlite_stat1'") > 0);
			List<String> copy = new ArrayList<>(statements);
			copy.add("analyze sqlite_schema");
			copy.addAll(Sql.rows(connection,
					"""
							/* verbatim */ select format('insert into sqlite_stat1 values (%Q, %Q, %Q)', tbl, idx, stat) from sqlite_stat1
							union all select format('insert into sqlite_stat4 values (%Q, %Q, %Q, %Q, %Q, %s)', tbl, idx, neq, nlt, ndlt,
							quote(sample)) from sqlite_stat4"""));
			copy.add("analyze sqlite_schema");
			return copy;
		}
	}

	private static List<String> statements(String ofEachKey, String others) {
		Stream<String> typed = KEYS.stream()
			.flatMap((key) -> ofEachKey.replace("<value>", key[1])
				.replaceAll("<(\\w)>", key[0].replace("@", "$1."))
				.lines());
		return Stream.concat(typed, others.lines())
			.map((line) -> line.matches("(select|with|update|delete) .*") ? line : "select count(*) from " + line)
			.toList();
	}

	private static StepCounter database(int rows, boolean analyzed) throws SQLException {
		Random random = new Random(SEED);
		List<String> statements = new ArrayList<>(schema);
		for (String table : List.of("a", "b", "x", "few")) {
			List<Integer> ids = new ArrayList<>(IntStream.range(0, table.equals("few") ? 8 : rows).boxed().toList());
			Collections.shuffle(ids, random);
			statements.add(ids.stream()
				.map((id) -> row(id, random))
				.collect(Collectors.joining(", ", "insert into " + table + " values ", "")));
		}
		if (analyzed) {
			statements.add("analyze");
		}
		return new StepCounter(statements);
	}

	private static String row(int id, Random random) {
		return """
				(%1$s, %1$s / 3, %1$s %% 3, %1$s, '%2$s 10:00:00%3$s', '%2$s 16:00:00%3$sZ', '%2$s', '%4$s:00%3$s', '%5$s%1$s', 'c%1$s',
				%1$s.5, '%1$s.50', %1$s.5, '%6$s', cast('%1$s' as blob), '[%1$s]', '{"n":%1$s}', %1$s %% 2)"""
			.formatted(id, LocalDate.of(2020, 1, 1).plusDays(id), (random.nextInt(8) > 0) ? ".000000000" : "",
					LocalTime.MIDNIGHT.plusMinutes(id), (random.nextInt(8) > 0) ? "Ém" : "éM", new UUID(0, id));
	}

}
