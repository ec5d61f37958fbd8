package io.github.dqlite4j.transaction;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

	private static String insert(int id, String value) {
		return SqlParser.verbatim("INSERT INTO t VALUES (" + id + ", '" + value + "')");
	}

}
