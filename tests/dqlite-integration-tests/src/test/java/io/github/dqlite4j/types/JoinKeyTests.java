package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a join by an automatic index gives the rows and columns of one that compares
 * all pairs, also in old and foreign spellings. For the latter, the test in braces is
 * hidden in a call.
 */
@RestoresTimeZone
class JoinKeyTests {

	private static final String COLUMNS = """
			(id bigint primary key, made timestamp, seen timestamptz, day date, opens time, name varchar(20),
			nick text collate nocase, price numeric(9,2), wide numeric(30,2), paid boolean, kind text, code text, doc jsonb)""";

	private static final String ROWS = """
			(1, '2024-03-01 10:00:00.000000000', '2024-03-01 16:00:00.000000000Z', '2024-03-01', '10:00:00.000000000', 'Émile', 'ab', 1.5, '1.50', 1, 'day', '2024-03-01', '{"a":1,"b":2}'),
			(2, '2024-03-01T10:00', '2024-03-01T18:00:00+02:00', '2024-03-02 08:00:00', '10:00', 'éMILE', 'AB', 2, '1.50', 0, 'day', '2024-03-02', '{"b": 2.0, "a": 1}'),
			(3, '2024-03-01 10:00:00Z', '2024-03-01 16:00:00', '2024-03-02', '10:00:00', 'ab', '1', 1.5, '2.00', 1, 'word', 'none', '[]'),
			(4, '2024-03-02', '2024-03-02 06:00:00+00', '2024-03-03', '11:00', '1', '01', 3, '4.00', 0, 'word', '1', 'null'),
			(5, null, null, null, null, null, null, null, null, null, null, null, null)""";

	private static final String KEYED = """
			select * from a join b on {a.made = b.made}
			select * from a left join b on {a.seen = b.seen}
			select b.*, a.id from a, b where({a.made = b.seen})
			select a.id, o.paid, o.price, o.name, o.day from a join main.b as o on {a.opens = o.opens}
			select a.id, b.id from a join b on {b.day = a.day + 1}
			select a.id, b.id from a join b on {a.id + 1 = b.id + 2}
			select a.id, b.id from a left join b on {b.made::date = a.day}
			select a.id, b.id from a left join b on {b.wide = a.price}
			select a.id, b.id from a join b on {lower(a.name) = lower(b.name)}
			select a.id, b.id from a join b on {lower(a.nick) = lower(b.nick)}
			select a.id, b.id from a left join b on {lower(b.name) = a.code}
			select a.id, b.id from a join b on {a.made is not distinct from b.made}
			select a.id, b.id from a join b on {(a.made, a.paid) = (b.made, b.paid)}
			select a.id, b.id from a left join b on {a.made = b.made} and b.paid and a.id > 1
			select a.id, b.id from a left join b on {a.made = b.made} and b.day + 1 > '2024-03-02'
			select a.id, b.id from a, b where {a.made = b.made} and not (a.day - 1 > '2024-03-01' or a.paid) and coalesce(b.day + 1, b.day) > '2024-03-02'
			select a.id, b.id from a left join b on a.id < b.id and {b.day - 1 = a.day}
			select a.id, b.id from a left join b on {a.made = b.made} where b.id is null
			select a.id, b.id from a left join b on {a.made = b.made} where coalesce(b.paid, true)
			select a.id, b.id from a join b on {a.made = b.made} and b.nick = 'Ab' and b.price = '1.5'
			select a.id, b.id from a join b on {a.made = b.made} where b.made >= ?[local 2024-03-01T10:00] and (b.id = ?[long 2] or b.paid)
			select a.id, b.id, c.id from a join b on {a.made = b.made} left join a c on c.id = b.id and b.paid
			select * from a join a c using (kind) join b on {a.made = b.made}
			select * from a left join v on {a.made = v.at}
			select * from odd p join odd q on {p.made = q.made}
			select a.id, count(odd.*) from a left join odd on {a.made = odd.made} group by a.id
			select a.id, n from a left join (select made as m, count(*) n from b group by made) on {made = m}
			select * from a left join (select made, count(*), sum(price) from b group by made) t on {a.made = t.made}
			select id from a where not exists (select * from b where {made = a.made} and id < a.id)
			select id, (select sum(price) from b where {b.seen = a.seen}) from a
			select a.id, l.id from a, lateral (select id from b where {b.made = a.made}) l
			select a.id, jsonb_object_keys(b.doc) from a join b on b.id < 3 and {a.made = b.made}
			select d, count(id) from generate_series(date '2024-03-01', date '2024-03-03', interval '1 day') d left join b on {made::date = d::date} group by d
			with t as (select date_trunc('day', made) d, sum(price) s from a group by 1) select * from t join t u on {t.d = u.d}
			with recursive r(d) as (select date '2024-02-29' union select b.day from b join r on {b.day = r.d + 1}) select * from r
			select a.id, b.id from a right join b on {a.made = b.made} and a.paid
			select a.id, b.id from a full join b on {a.made = b.made} and b.paid
			select * from a full outer join b on {a.seen = b.made}
			select b.*, a.id from a right outer join b on({b.name = a.code}) where b.kind <> 'day'
			select a.id, b.id from a full join b on {a.price = b.price} and {a.kind = b.kind} and a.id <> ?[long 1] and b.id <> ?[long 2]
			select a.id, b.id from a full join b on {(a.day, a.paid) = (b.day - 1, b.paid)} where a.id is null or b.id is null
			select a.id, b.id from a full join b on {coalesce(a.name, 'ab') = lower(b.name)}
			select a.id, b.id from a full join b on {a.opens = b.opens} and false
			select * from a full join v on {a.made = v.at}
			select * from odd p full join odd q on {p.made = q.made}
			select p.id, b.id from (select * from a where id > ?[long 9]) p full join b on {p.day = b.day}
			select a.id, q.id from a full join (select * from b where id > ?[long 9]) q on {a.day = q.day}
			select a.id, n from a full join (select made as m, count(*) n from b group by made limit 9) on {made = m}
			select a.id, b.id, c.id from a full join b on {a.name = b.code} full join a c on {c.name = coalesce(b.name, a.code)} and c.paid
			select a.id, b.id, c.id from a full join b on {a.name = b.code} right join a c on {c.price = b.price}
			select a.id, b.id, c.id from a full join b on {a.name = b.code} left join a c on {c.made = b.made}
			select a.id, b.id, c.id from a full join b on {a.name = b.code} join a c on c.id = coalesce(a.id, b.id)
			select a.id, b.id, c.id from a join a c using (kind) full join b on {a.made = b.made} and c.paid
			select distinct on (b.id) a.id, b.id from a full join b on {a.made = b.made} order by b.id, a.id desc
			select a.id, jsonb_object_keys(b.doc) from a right join b on {a.made = b.made} and a.id = 2 where b.price = 2
			with t as (select date_trunc('day', made) d, sum(price) s from a group by 1) select * from t full join t u on {t.d = u.d + interval '1 day'}
			select d, id from generate_series(date '2024-02-29', date '2024-03-03', interval '12 hours') d left join b on {date_trunc('day', made) = d}
			select d, id from generate_series(timestamp '2024-02-29', timestamp '2024-03-03', interval '12 hours') d left join b on {d = date_trunc('day', seen)}
			select d, id from generate_series(timestamp '2024-02-29', timestamp '2024-03-03', interval '12 hours') d left join b on {date_trunc('MONTH', made) = d}
			select d, id from generate_series(date '2023-12-31', date '2024-01-02', interval '1 day') d left join b on {date_trunc('year', seen) = d}
			select d, id from generate_series(date '2024-02-29', date '2024-03-03', interval '1 day') d left join b on {seen::date is not distinct from d}
			select d, id from (select distinct made as d from a) p left join b on {made::date = d}
			select d, id from (select distinct day as d from a) p left join b on {date_trunc('day', seen) = d}
			select a.id, b.id from a join b on {date_trunc('day', a.made) = date_trunc('day', b.seen)}
			select a.id, b.id from a join b on {a.made::date = date_trunc('month', b.seen)}
			update a set price = 9 from b where {a.made = b.made} and b.paid returning a.id
			delete from a using b where {a.made = b.made} and a.id > b.id
			delete from a where exists (select 1 from a o where {lower(o.name) = lower(a.name)} and o.id < a.id) returning id""";

	private static final String OTHERS = """
			select a.id, b.id from a join b on {a.doc = b.doc}
			select a.id, b.id from a left join b on {a.made = b.made} and 9 / (5 - b.id) > 2
			select a.id, b.id from a full join b on {a.made = b.made} and a.id < b.id
			select a.id, b.id from a full join b on {a.nick = b.name}
			select a.id, b.id from a full join b on {a.name = b.nick}
			select a.id, b.id from a full join b on {a.wide = b.price}
			select a.id, b.id from a full join b on {a.doc = b.doc}
			select a.id, b.id from a full join b on {a.made is not distinct from b.made}
			select a.id, b.id from a full join b on {a.name = b.price::text}
			select a.id, b.id from a full join b on {a.made = b.made} where a.id = 1
			select a.id, count(b.*) from a full join b on {a.made = b.made} group by a.id
			select a.rowid, b.rowid from a full join b on {a.made = b.made}
			select p.id, b.id from (select * from a order by id limit 2) p full join b on {p.made = b.made}
			select id, (select count(*) from (select made from b where b.id < a.id) p full join b on {p.made = b.made}) from a
			select * from (a join odd on odd.made = a.made) full join b on {a.made = b.made}
			select a.id, b.id, c.id from a join b on {a.made = b.made} right join a c on c.id = b.id + 1 where b.paid is null
			select a.id, b.id from a join b on {a.made = b.made} or a.id = 5
			select a.id, b.id from a left join b on {lower(b.name) = a.nick}
			select a.id, b.id from a left join b on {lower(b.name) = a.id::text}
			select a.id, b.id from a left join b on {coalesce(b.name, '1') = a.code}
			select a.id, b.id from a left join b on {b.doc ->> 'a' = a.code}
			select a.id, b.id from a left join b on {b.doc ->> 'b' = a.doc ->> 'b'}
			select b.id from (select kind, made as m from a) p natural join b where {p.m = b.seen} and b.paid
			select a.id, b.id from a join b using (kind) where {a.made = b.made}
			select a.rowid, b.ctid from a join b on {a.made = b.made}
			select main.b.id from a left join b on {a.made = b.made}
			select o.id from a left join b o not indexed on {a.made = o.made}
			select * from a left join (select id, made, id from b) t on {a.made = t.made}
			select * from a join b on {a.made = b.made}, pragma_table_info('odd')
			select a.id, c.id from a left join (b join a c on {b.seen = c.seen}) on {a.made = b.made}
			select a.id, b.id from a left join b on b.kind = a.kind and {b.code::date = a.day} where a.id < 3
			select a.id, b.id from a left join b on b.kind = a.kind and b.id < 3 and {b.day = a.code::date}
			select t.d from a left join (select name, code::date as d from b) t on {lower(t.name) = lower(a.name)} where a.id < 3
			select id, (select count(*) from a p left join (select made from b where b.id <= a.id) q on {p.made = q.made}) from a
			select id, (with q as (select made from b where b.id <= a.id) select count(*) from q where {a.made = q.made}) from a
			select id, (select count(*) from a p join b on {p.made = b.made} and b.price < a.id) from a
			select distinct on (a.id) a.id, b.id from a join b on {a.made = b.made} order by a.id, b.id desc
			update a set price = (select sum(price) from a o where {o.made = a.made}) returning price""";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void createTables() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/keys";
		for (String table : List.of("a", "b")) {
			Sql.execute(url, "create table " + table + COLUMNS,
					SqlParser.verbatim("insert into " + table + " values " + ROWS));
		}
		Sql.execute(url, "create view v (at, mail) as select made, lower(name) from b",
				"create table odd (made timestamp)", SqlParser.verbatim(
						"insert into odd values (1709287200000), (2460370.5), ('soon'), (''), ('2024-03-01 10:00'), (null)"));
	}

	@Test
	void keysChangeNoAnswer() throws SQLException {
		AnswerTests.enterZone("@America/Chicago");
		try (Connection connection = DriverManager.getConnection(url)) {
			connection.setAutoCommit(false);
			List<String> faults = new ArrayList<>();
			for (String line : (KEYED + "\n" + OTHERS).lines().toList()) {
				List<String> expected = answer(connection, line.replace("{", "coalesce(").replace("}", ", false)"));
				List<String> answer = answer(connection, line.replaceAll("[{}]", ""));
				if (!answer.equals(expected)) {
					faults.add(line + " gives " + answer + " for " + expected);
				}
			}
			assertThat(faults).isEmpty();
		}
	}

	@Test
	void theEngineBuildsAnIndexOnTheKey() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			List<String> faults = new ArrayList<>();
			for (String line : KEYED.replaceAll("[{}]", "").lines().toList()) {
				String plan = AnswerTests.run(connection, "explain query plan " + line);
				if (!plan.matches(".*AUTOMATIC [^;]*dqlite_key.*")) {
					faults.add(line + " runs by " + plan);
				}
			}
			assertThat(faults).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "a left join b on a.made = b.made where a.id = 1",
			"a join b on a.made = b.made where b.id = 1", "a join b on a.made = b.made and b.id = a.price",
			"a where id = 1 and exists (select 1 from b where b.made = a.made)", "a join b on a.name = lower(b.name)" })
	void nothingIsCopiedThatSavesNoWork(String from) throws SQLException {
		assertThat(Sql.rows(url, "explain query plan select a.id from " + from))
			.noneMatch((step) -> step.contains("MATERIALIZE") || step.contains("CO-ROUTINE"));
	}

	private static List<String> answer(Connection connection, String sql) throws SQLException {
		try (PreparedStatement statement = AnswerTests.prepare(connection, sql)) {
			if (!statement.execute()) {
				return List.of("changed " + statement.getUpdateCount());
			}
			ResultSet result = statement.getResultSet();
			ResultSetMetaData columns = result.getMetaData();
			List<String> rows = new ArrayList<>();
			while (result.next()) {
				StringBuilder row = new StringBuilder();
				for (int i = 1; i <= columns.getColumnCount(); i++) {
					// the label of a subquery may be its text
					row.append("%s %s %s, ".formatted(columns.getColumnLabel(i).split(" ")[0],
							columns.getColumnTypeName(i), result.getString(i)));
				}
				rows.add(row.toString());
			}
			assertThat(rows).as(sql).isNotEmpty();
			return rows.stream().sorted().toList();
		}
		catch (SQLException ex) {
			throw new SQLException(sql, ex);
		}
		finally {
			connection.rollback();
		}
	}

}
