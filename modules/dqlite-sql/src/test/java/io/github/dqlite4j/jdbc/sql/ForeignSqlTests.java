package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLSyntaxErrorException;

import io.github.dqlite4j.jdbc.internal.translation.EngineErrors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ForeignSqlTests {

	@ParameterizedTest
	@ValueSource(strings = { "select 'array_agg(a)' from nowhere", "selct 1", "create table t (",
			"update t set x = 1 -- array_agg(a)", "select a.array_agg from a", "select my_array_agg(1)",
			"create table t (a text collate missing, index int, at timestamp default now())",
			"alter table t add constraint u unique (a)", "select a::text, now() from nowhere" })
	void otherSqlGetsNoAdvice(String sql) {
		SQLSyntaxErrorException ex = new SQLSyntaxErrorException("near \"x\": syntax error (1)", "42000", 1);
		assertThat((Object) EngineErrors.explain(ex, SqlParser.parse(SqlParser.verbatim(sql)).get(0))).isSameAs(ex);
	}

	@Test
	void adviceIsAppendedToTheMessage() {
		SQLSyntaxErrorException ex = new SQLSyntaxErrorException("no such function: corr (1)", "42000", 1);
		assertThat(EngineErrors.explain(ex, SqlParser.parse("select corr(a, b) from t").get(0)).getMessage()).isEqualTo(
				"no such function: corr (1). In dqlite (SQLite), calculate it from count, sum(x) and sum(x * x)");
	}

	@Test
	void errorWithAnotherCauseGetsNoAdvice() {
		SQLSyntaxErrorException ex = new SQLSyntaxErrorException("no such table: t (1)", "42000", 1);
		assertThat((Object) EngineErrors.explain(ex, SqlParser.parse("select array_agg(a) from t").get(0)))
			.isSameAs(ex);
	}

}
