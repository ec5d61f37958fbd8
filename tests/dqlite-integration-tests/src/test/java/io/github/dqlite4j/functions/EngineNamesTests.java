package io.github.dqlite4j.functions;

import java.io.IOException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.EngineNames;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the refusal of definitions that a member could not run.
 */
class EngineNamesTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@Test
	void knowsEachFunctionThatTheEngineAdmitsToASchema() throws IOException {
		try (RawClient client = new RawClient(node.address()).open(node.database())) {
			List<Object> innocuous = client
				.values("SELECT name FROM pragma_function_list WHERE name GLOB 'dqlite_*' AND flags & 0x200000");
			assertThat(innocuous).contains("dqlite_lower", "dqlite_jsonb", "dqlite_sum")
				.allSatisfy((name) -> assertThat(EngineNames.firstIn(name + "()")).isEqualTo(name));
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			CREATE INDEX i ON t ("DQLITE_LOWER" /* of */ (n))                 | dqlite_lower
			CREATE TABLE IF NOT EXISTS main.t (n COLLATE 'dqlite_citext')     | dqlite_citext
			ALTER TABLE t ADD m CHECK (dqlite_is_recheck())                   | dqlite_is_recheck
			CREATE TABLE dqlite_sequence (dqlite_lower DEFAULT 'dqlite_md5()') |
			CREATE TABLE IF NOT EXISTS main.t AS SELECT dqlite_lower('A')     |
			CREATE TEMP TABLE t (n COLLATE dqlite_unicode)                    |
			CREATE TRIGGER r DELETE ON t BEGIN SELECT dqlite_hash_key(1); END |
			""")
	void findsWhatADefinitionStores(String definition, String name) {
		assertThat(EngineNames.firstStoredBy(definition)).isEqualTo(name);
	}

	@Test
	void refusalFitsTheEngine() throws IOException {
		try (EarlierEngineProxy earlier = EarlierEngineProxy.withoutForms(node.address());
				EarlierEngineProxy other = EarlierEngineProxy.withoutIntroduction(node.address())) {
			assertRefused(earlier, "Finish the rolling upgrade first");
			assertRefused(other, "not available on this engine");
		}
	}

	private static void assertRefused(EarlierEngineProxy leader, String remedy) {
		String url = "jdbc:dqlite://" + leader.address() + "/" + node.database() + "?allowedNodes=&verbatim=true";
		assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
			.isThrownBy(() -> Sql.execute(url, "CREATE TABLE t (n CHECK (n = dqlite_lower(n)))"))
			.withMessageContainingAll("dqlite_lower", remedy);
	}

}
