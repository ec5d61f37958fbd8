package io.github.dqlite4j.jdbc.sql;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.TextCasts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class StandardSqlTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~',
			textBlock = """
					select a from t offset ? rows fetch next ? rows only     | select a from t LIMIT ?, ?
					SELECT a FROM t OFFSET 0 ROWS FETCH FIRST :n ROWS ONLY   | SELECT a FROM t LIMIT 0, :n
					select a from t fetch first row only                     | select a from t LIMIT 1
					select a from t offset (1 + 1) row                       | select a from t LIMIT (1 + 1), -1
					select (select b from u fetch first 1 rows only) from t  | select (select b from u LIMIT 1) from t
					select a from t fetch first 2 rows only for update of t, u skip locked | select a from t LIMIT 2 for update of t, u skip locked
					explain select a from t for update of t, u skip locked | explain select a from t
					update t a set a.b = 1, c = f(a.d, 2), a.e = 3 where a.f = 4 | update t AS a set b = 1, c = f(a.d, 2), e = 3 where a.f = 4
					update main.t as a set a.b = a.c returning a.b           | update main.t as a set b = a.c returning a.b
					UPDATE OR IGNORE "t" "a" SET b = (SELECT 1 FETCH FIRST 1 ROW ONLY) | UPDATE OR IGNORE "t" AS "a" SET b = (SELECT 1 LIMIT 1)
					delete from t a where a.b = 1                            | delete from t AS a where a.b = 1
					delete from t a                                          | delete from t AS a
					insert into t (a) select ? from t where b = ? having count(*) = 0 | insert into t (a) select ifnull(?, max(NULL)) from t where b = ? having count(*) = 0
					select cast(a as date), CAST (b AS timestamp(6) with time zone) from t | select date(a), (b) from t
					update t set a = cast(? as jsonb), b = cast(? as uuid), c = 1 | update t set a = (?), b = (?), c = 1
					select cast(cast(max(a, b) as date) as text) from t      | select cast(date(max(a, b)) as text) from t
					select cast((select b from u fetch first row only) as time) from t | select strftime('%H:%M:%f000000', (select b from u LIMIT 1)) from t
					create view v as select cast(a as date) from t           | create view v as select date(a) from t
					""")
	void isTranslated(String sql, String translated) {
		assertThat(SqlParser.parse(sql)).map(SqlStatement::sql).map(TextCasts::replace).containsExactly(translated);
	}

	@ParameterizedTest
	@ValueSource(strings = { "select offset, fetch, rows from t limit 1 offset 2", "select a from t order by offset",
			"select a from t fetch", "insert into t select a from t union select b from u having count(*) = 0",
			"select 'offset 1 rows' /* fetch first 1 rows only */, \"for\" from t for_update",
			"select sum(a) over (order by a rows between 1 preceding and current row) from t",
			"select a from t fetch first 2 rows with ties", "update t set a = 1, b = 2 where c = 3",
			"update t indexed by i set a = 1", "delete from t", "delete from t where a = 1 limit 1",
			"select cast (a as decimal(10, 2)), cast(b as text) as date from t", "select cast, cast(a from t",
			"insert into t select a from u group by a having count(*) = 0",
			"insert into t (a) values (1) on conflict (a) do update set a = excluded.a",
			"create trigger x after update on t for each row begin update t set a = 1; end" })
	void anythingElseIsUntouched(String sql) {
		assertThat(SqlParser.parse(sql)).map(SqlStatement::sql).map(TextCasts::replace).containsExactly(sql);
	}

	@Test
	void neverFails() {
		Random random = new Random(1);
		List<String> words = List.of("select", "insert", "update", "delete", "from", "set", "cast", "date", "having",
				"group", "for", "offset", "fetch", "first", "rows", "only", "of", "as", "t", "a", "1", "?", "(", ")",
				",", ".", "=");
		for (int i = 0; i < 20_000; i++) {
			String sql = random.ints(1 + random.nextInt(8), 0, words.size())
				.mapToObj(words::get)
				.collect(Collectors.joining(" "));
			assertThat(SqlParser.parse(sql)).as(sql).hasSize(1);
		}
	}

}
