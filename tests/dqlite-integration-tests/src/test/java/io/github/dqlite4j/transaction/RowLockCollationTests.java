package io.github.dqlite4j.transaction;

import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for row locks on the keys of unique indexes with our functions and collations.
 */
class RowLockCollationTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			dqlite_lower(n)                 | émile      | Émile   | emile
			n COLLATE dqlite_unicode        | émile      | émile   | Émile
			n COLLATE dqlite_unicode_nocase | émile      | éMILE   | Émile
			n COLLATE dqlite_citext         | иван       | ИВАН    | иваН2
			n COLLATE dqlite_citext         | \u212Aelvin | kelvin | elvin
			n COLLATE dqlite_decimal        | 10.00      | 1e1     | 1.0
			n COLLATE dqlite_decimal        | -0.0       | 0       | zero
			n COLLATE dqlite_jsonb          | [1.50, 2.0] | [1.5, 2] | [1.5, 20]
			""")
	void onlyAnEqualKeyWaits(String term, String held, String equal, String other) throws Exception {
		Sql.execute(node.url(), SqlParser.verbatim("CREATE TABLE t (id INTEGER PRIMARY KEY, n TEXT)"),
				SqlParser.verbatim("CREATE UNIQUE INDEX one ON t (" + term + ")"));
		try (SteppedClient first = new SteppedClient(node, "busyTimeout=5m");
				SteppedClient second = new SteppedClient(node, "busyTimeout=5m")) {
			first.runs(insert(1, held));
			second.runs(insert(2, other)).waitsIn(insert(3, equal));
			first.runs("commit");
			assertThat(second.answer()).contains("23505");
		}
		assertThat(Sql.rows(node.url(), "pragma integrity_check")).containsExactly("ok");
	}

	@ParameterizedTest
	@ValueSource(strings = { "n text); create unique index one on t (lower(n)",
			"n text); create unique index one on t (lower(trim(n))", "n citext unique",
			"n text, folded text generated always as (lower(n)) stored unique" })
	void twinInAnotherCaseWaitsAndFails(String definition) throws Exception {
		Sql.execute(node.url(), "create table t (id int primary key, " + definition + ")");
		try (SteppedClient first = new SteppedClient(node, "busyTimeout=5m");
				SteppedClient second = new SteppedClient(node, "busyTimeout=5m")) {
			first.runs("insert into t (id, n) values (1, 'émile')");
			second.runs("insert into t (id, n) values (2, 'emile')").waitsIn("insert into t (id, n) select 3, 'Émile'");
			first.runs("commit");
			assertThat(second.answer()).contains("23505");
		}
	}

	private static String insert(int id, String value) {
		return SqlParser.verbatim("INSERT INTO t VALUES (" + id + ", '" + value + "')");
	}

}
