package io.github.dqlite4j.jdbc.internal.syntax;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SchemaNames}. The parts in braces are removed.
 */
class SchemaNamesTests {

	@ParameterizedTest
	@ValueSource(strings = { "select s.id, {s.}s.id, {s.}s.*, {s.}f(s.a)::{s.}mood, cast(s.a as {s.}mood) from {s.}s",
			"select a collate {pg_catalog.}\"C\", next value for {s.}ids from {db.s.}t, main.u",
			"select extract(day from t.made) from t join {s.}u on t.a is distinct from u.a",
			"select l.a from l window w as (order by l.a), v as (partition by l.b, l.a)",
			"create view {s.}v as select distinct on (l.a) l.b from {s.}line l",
			"create table {s.}t (a {s.}mood references {s.}u, b int check (t.b > 0))",
			"create index i on {s.}t (a) where t.a > 0", "alter sequence {s.}ids owned by {s.}t.id",
			"create trigger g after insert on {s.}t begin update {s.}u set a = new.a; end", "select 1 from t, {s.}u",
			"select {s.}f(1)", "select {s.}t.a from t", "select 1 from (select 1 where 1) t, ({s.}u)",
			"update t set a = 1 from u, {s.}v", "update {s.}t set {s.t.}a = u.a from {s.}u",
			"delete from {s.}t using {s.}u where u.a = t.a" })
	void theParserFindsSchemas(String marked) {
		assertThat(StatementParser.names(SqlParser.parse(written(marked)).get(0).sql())).isNotNull();
		assertRemoved(marked);
	}

	@ParameterizedTest
	@ValueSource(strings = { "grant select on table {s.}t to app",
			"with gone as (delete from {s.}t returning t.a) select gone.a from gone" })
	void otherStatementsAreGuessed(String marked) {
		assertThat(StatementParser.names(written(marked))).isNull();
		assertRemoved(marked);
	}

	@Test
	void aQueryOfWithDoesNotHideATableWithItsSchema() {
		assertThat(SchemaNames.parse("with t as (select 1) select * from t, s.t").get(0).sql()).endsWith("t, main.t");
	}

	private static void assertRemoved(String marked) {
		assertThat(SchemaNames.parse(written(marked)).get(0).sql()).isEqualTo(marked.replaceAll("\\{.*?}", ""));
	}

	private static String written(String marked) {
		return marked.replaceAll("[{}]", "");
	}

}
