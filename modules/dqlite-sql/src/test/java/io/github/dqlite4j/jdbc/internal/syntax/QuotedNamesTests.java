package io.github.dqlite4j.jdbc.internal.syntax;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QuotedNames}. Braces stand for the quotes that are removed.
 */
class QuotedNamesTests {

	@ParameterizedTest
	@ValueSource(strings = { "select {lower}(\"a\"), {count} (*) from \"t\"", "select \"a\"::{text} from t",
			"select cast(\"a\" as {uuid}) from t", "insert into \"t\"(\"a\") values ({now}())",
			"select * from \"t\", lateral {unnest}(\"t\".\"a\") \"x\"(\"x\") where {abs}(x) > 0",
			"create table \"t\"(\"a\" {bytea}, \"b\" {text}[] default '{}'::{text}[] references \"u\"(\"b\"))",
			"alter table t alter a set default {nextval}('\"s\"'::{regclass})", "alter table t add \"a\" {jsonb}",
			"alter table t alter \"a\" type {date}", "create index \"i\" on \"t\"({lower}(\"a\"))",
			"create table t (a \"order\", b \"Mood\", c \"comment\", d \"my type\")",
			"select \"left\"(a, 1), '\"f\"(1)' from t" })
	void onlyFunctionsAndTypesLoseTheirQuotes(String marked) {
		String written = marked.replaceAll("\\{(\\w+)}", "\"$1\"");
		assertThat(SchemaNames.parse(written).get(0).sql()).isEqualTo(marked.replaceAll("\\{(\\w+)}", "$1"));
		assertThat(SchemaNames.parse(SqlParser.verbatim(written)).get(0).sql()).isEqualTo(written);
	}

	@Test
	void aNameDoesNotJoinItsNeighbours() {
		assertThat(SchemaNames.parse("create table t (a\"text\"not null)").get(0).sql())
			.isEqualTo("create table t (a text not null)");
	}

	@Test
	void aQuotedNextvalTakesAValue() {
		assertThat(SchemaNames.parse("select \"nextval\"('s')").get(0).kind()).isEqualTo(StatementKind.SEQUENCE_QUERY);
	}

}
