package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.github.dqlite4j.testing.Sql;

import static io.github.dqlite4j.oracle.ThreeDatabases.column;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code real}, {@code char(n)}, addresses and the text of a double give the
 * answers of PostgreSQL. Without it, the random values must survive their text.
 */
@Tag("slow")
class StoredFormTests {

	private static final String SCHEMA = """
			create table c (id int primary key, code char(5) unique default 'X ', flag char(1), v varchar(9), t text, w char(3));
			insert into c values (1, 'AB', 'Y', 'AB ', 'AB ', 'AB'), (2, 'ABCDE', ' ', 'ABCDE', 'ABCDE', 'A'), (3, null, null, null, null, null);
			insert into c (id) values (4);
			create table r (id int primary key, x real unique, y float4 default 0.1, z real default -1.1, d float8, n numeric(12, 8));
			insert into r (id, x, d) values (1, 4.2, 4.2), (2, '0.1', 0.1), (3, 16777217, 1e23), (4, null, null);
			update r set n = x where id < 3;
			alter table r add plain real default 2.2, add typed real default '2.2'::real;
			alter table r add calculated real default 1.1 * 2;
			create table h (id int primary key, ip inet unique default '::0001', net cidr, mac macaddr, t text);
			insert into h values (1, '2001:DB8:0::1', '10.1', '08-00-2B-01-02-03', '192.168.001.1/32'),
			(2, '10.0.0.1/32', '10.0.0.1', '08002b:010203', '::FFFF:1.2.3.4'), (3, '10.1/16', '::/0', '0800.2b01.0204', 'x');
			insert into h (id) values (4);
			create table made (id int primary key, t text, d float8, code char(4) generated always as (t) stored,
			x real generated always as (d / 10) stored, ip inet generated always as (('::0' || id)::inet) stored);
			insert into made (id, t, d) values (1, 'a ', 1);
			create table copy as select code, t::char(4) cut, x * y product, ip from c join r using (id) join (select id, ip from h) h using (id)""";

	private static final int CASES = Math.min(Integer.getInteger("oracle.cases", 300), 20_000);

	@RegisterExtension
	static final ThreeDatabases databases = new ThreeDatabases("");

	private final Random random = new Random(Long.getLong("dqlite.test.seed", 1));

	@BeforeAll
	static void createTables() throws SQLException {
		for (Connection connection : databases.all()) {
			Sql.execute(connection, SCHEMA);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiterString = " => ", quoteCharacter = '`',
			textBlock = """
					select code from c order by id => AB___ ABCDE null X____
					select flag from c order by id => Y _ null null
					insert into c (id, code) values (9, 'AB ') => !23505
					insert into c (id, code) select 9, t from c where id = 1 => !23505
					insert into c (id, code) values (9, 'ABCDEF') => !22001
					select length(code) || ',' || octet_length(code) from c where id = 1 => 2,5
					select code || '|' || concat(code, '|') || upper(code) from c where id = 1 => AB|AB___|AB
					select code::text from c where id = 1 => AB
					select code::char(3) from c where id < 3 order by id => AB_ ABC
					select cast(12 as character(4)) => 12__
					select 'a '::bpchar => a_
					select length('a '::bpchar) => 1
					select id from c where code = 'AB  ' => 1
					select count(*) from c where code = 'AB '::text => 0
					select id from c where code in ('AB ', 'X') order by id => 1 4
					select id from c where code between 'AB  ' and 'AB' => 1
					select id from c where flag = '' => 2
					select id from c where code = v order by id => 1 2
					select id from c where code = t => 2
					select id from c where code = w => 1
					select a.id from c a join c b on a.code = b.v order by 1 => 1 2
					select id from c where code in (select v from c) order by id => 1 2
					select count(*) from c where code like 'AB' or code like '%B' or code ~ 'B$' => 0
					select id from c where code like 'AB %' => 1
					select id from c where code like 'AB%' order by id => 1 2
					select id from c where code ilike 'ab___' order by id => 1 2
					select coalesce(code, 'x') from c order by id => AB___ ABCDE x X____
					select coalesce(code, 'x ') || '|' from c order by id => AB| ABCDE| x| X|
					select case when id = 1 then code else w end from c where id < 3 order by id => AB___ A__
					select greatest(code, 'AA') from c where id in (1, 3) order by id => AB___ AA
					select x from (select coalesce(code, 'x') x from c where id = 1) u where x = 'AB ' and length(x) = 2 => AB___
					select distinct coalesce(code, 'AB') from c where id in (1, 3) order by 1 => AB___
					select count(*) from c where id in (1, 3) group by coalesce(code, 'AB') => 2
					select id from c where code = any ('{"AB  "}'::varchar[]) => 1
					select id from c where code = coalesce(v, '') and code <> v || '' => 1
					select count(*) from (select code from c union select w from c) u => 5
					select code from c where id = 1 union all select w from c where id = 1 => AB___ AB_
					select min(code) from c => AB___
					select string_agg(code, ',' order by id) from c => AB,ABCDE,X
					select to_json(code) from c where id = 1 => `"AB___"`
					select to_jsonb(h) ->> 'ip' from h where id = 2 => 10.0.0.1
					select to_jsonb(c) ->> 'code' from c where id = 1 => AB___
					select x from r order by id => 4.2 0.1 1.6777216e+07 null
					select x::text || ',' || x::float8 || ',' || x::numeric from r where id = 1 => 4.2,4.199999809265137,4.2
					select n from r where id = 1 => 4.20000000
					select concat_ws(' ', y::float8, z::float8) from r where id = 1 => 0.10000000149011612_-1.100000023841858
					select id from r where plain = '2.2' and typed = '2.2' and calculated = '2.2' and id = 1 => 1
					insert into r (id, x) values (9, 4.199999809265137) => !23505
					insert into r (id, x) select 9, d from r where id = 1 => !23505
					insert into r (id, x) values (9, 1e39) => !22003
					insert into r (id, x) values (9, 1e-46) => !22003
					insert into r (id, x) values (9, 'abc') => !22P02
					update r set x = d * 1e30 where id = 3 => !22003
					select count(*) from r where x = 4.2 or x = d or x in (4.2) => 0
					select id from r where x = '4.2' and x = 4.2::real and x = cast(4.2 as real) => 1
					select id from r where x in (4.2, 0.1) order by id => 1 2
					select x * y from r where id = 2 => 0.010000001
					select x + 1 from r where id = 1 => 5.199999809265137
					select 4::real / 3 => 1.3333333333333333
					select coalesce(x, 0.3)::text from r where id in (1, 4) order by id => 4.2 0.3
					select coalesce(x, d) from r where id = 1 => 4.199999809265137
					select sum(y)::text from r => 0.4
					select x from r where id = 1 union select y from r order by 1 => 0.1 4.2
					select d::text from r order by id => 4.2 0.1 9.999999999999999e+22 null
					select (1::float8 / 73)::text => 0.0136986301369863
					select to_json(76::float8 / 73) => 1.0410958904109588
					select ip from h order by id => 2001:db8::1 10.0.0.1 10.1.0.0/16 ::1
					select net from h order by id => 10.1.0.0/16 10.0.0.1/32 ::/0 null
					select mac from h order by id => 08:00:2b:01:02:03 08:00:2b:01:02:03 08:00:2b:01:02:04 null
					select ip::text || ',' || concat(ip) from h where id = 2 => 10.0.0.1/32,10.0.0.1
					select t::inet from h where id < 3 order by id => 192.168.1.1 ::ffff:1.2.3.4
					select t::inet from h where id = 3 => !22P02
					insert into h (id, ip) values (9, '10.0.0.01') => !23505
					insert into h (id, ip) values (9, 'not an address') => !22P02
					insert into h (id, net) values (9, '10.0.0.1/8') => !22P02
					select id from h where ip = '2001:db8::0:1' => 1
					select id from h where ip in ('10.0.0.01', cast('::0:1' as inet)) order by id => 2 4
					select id from h where ip = net and net = '10.0.0.1' => 2
					select id from h where mac = '08002B010203' order by id => 1 2
					select id from h where ip = 'x' => !22P02
					select id from made where code = 'a' and x = '0.1' and ip = '::1' => 1
							select concat(code, cut, product, ip) from copy where code = 'AB' => AB___AB__0.422001:db8::1
					""")
	void answers(String sql, String expected) throws SQLException {
		for (Connection connection : databases.all()) {
			assertThat(answer(connection, sql.startsWith("select") ? sql : sql + " returning *")).as("%s", connection)
				.isEqualTo(expected);
		}
	}

	/**
	 * Return the first column with {@code _} for each blank, or the SQLState.
	 */
	private static String answer(Connection connection, String sql, Object... parameters) {
		try {
			return column(connection, sql, parameters).stream()
				.map((value) -> value.replace(' ', '_'))
				.collect(Collectors.joining(" "));
		}
		catch (SQLException ex) {
			return "!" + ex.getSQLState();
		}
	}

	@Test
	void parametersGetTheTypeOfTheirColumn() throws SQLException {
		for (Connection connection : databases.all()) {
			assertThat(column(connection, "update c set code = ? where id = 1 returning code", "AB "))
				.containsExactly("AB   ");
			assertThat(column(connection, "select id from c where code = ?", "AB ")).containsExactly("1");
			assertThat(column(connection, "select id from c where code like ?", "AB _%")).containsExactly("1");
			assertThat(column(connection, "select id from c where code = any (?)", (Object) new String[] { "AB   " }))
				.containsExactly("1");
			assertThat(column(connection, "select id from r where x = ?", 4.2f)).containsExactly("1");
			assertThat(column(connection, "select id from r where x = ?", 4.2)).isEmpty();
			assertThat(column(connection, "select x * ? from r where id = 2", 0.1f)).containsExactly("0.010000001");
			assertThat(column(connection, "select id from h where ip = ?::inet", "0::01")).containsExactly("4");
		}
	}

	@Test
	void randomNumbersArePrintedAlike() throws SQLException {
		for (int i = 0; i < CASES; i++) {
			double number = switch (this.random.nextInt(4)) {
				case 0 -> Math.scalb(1.0, this.random.nextInt(-1074, 1024));
				case 1 -> Double.parseDouble(this.random.nextInt(1, 1000) + "e" + this.random.nextInt(-45, 40));
				case 2 -> Float.intBitsToFloat(this.random.nextInt(0x7f800000));
				default -> -Double.longBitsToDouble(this.random.nextLong(0x7ff0000000000000L));
			};
			assertThat(Double.valueOf(same("select (?::float8)::text", number))).isEqualTo(number);
			String real = same("select (?::float8::real)::text", number);
			if (!real.equals("!22003")) {
				assertThat(Float.valueOf(real)).isEqualTo((float) number);
				// the driver rounds this literal, and the engine must read it exactly
				assertThat(Double.valueOf(same("select '" + real + "'::real::float8"))).isEqualTo((float) number);
				same("select (?::float8::real)::numeric::float8", Math.abs(number) > 1e-9 ? number : 0.5);
			}
		}
	}

	@Test
	void randomAddressesAreReadAlike() throws SQLException {
		List<String> valid = new ArrayList<>();
		for (int i = 0; i < CASES; i++) {
			String written = address();
			for (String type : List.of("inet", "cidr")) {
				String sql = "select (? || '')::" + type;
				String printed = same(sql, written);
				if (!printed.equals("!22P02")) {
					valid.add(printed);
					assertThat(same(sql, printed)).isEqualTo(printed);
				}
			}
		}
		assertThat(valid).hasSizeBetween(CASES / 4, CASES * 7 / 4);
	}

	private String address() {
		boolean isV6 = this.random.nextBoolean();
		List<String> parts = isV6 ? List.of("0", "0", "0", "00", "1", "ffff", "0Db8", "a")
				: List.of("0", "0", "1", "010", "128", "192", "224", "240", "255", "256");
		int count = isV6 ? this.random.nextInt(1, 9) : Math.min(this.random.nextInt(1, 9), 4);
		List<String> groups = IntStream.range(0, count)
			.mapToObj((i) -> parts.get(this.random.nextInt(parts.size())))
			.collect(Collectors.toCollection(ArrayList::new));
		if (isV6 && this.random.nextInt(5) == 0) {
			groups.set(count - 1, "1.2.0.4");
		}
		int gap = (isV6 && count < 8) ? this.random.nextInt(count + 1) : -1;
		String text = (gap < 0) ? String.join(isV6 ? ":" : ".", groups)
				: String.join(":", groups.subList(0, gap)) + "::" + String.join(":", groups.subList(gap, count));
		return text + ((this.random.nextInt(3) == 0) ? "/" + this.random.nextInt(isV6 ? 132 : 36) : "");
	}

	/**
	 * Return the answer that all databases give.
	 */
	private static String same(String sql, Object... parameters) {
		String expected = answer(databases.reference(), sql, parameters);
		for (Connection connection : databases.ours()) {
			assertThat(answer(connection, sql, parameters)).as("%s with %s", sql, List.of(parameters))
				.isEqualTo(expected);
		}
		return expected;
	}

}
