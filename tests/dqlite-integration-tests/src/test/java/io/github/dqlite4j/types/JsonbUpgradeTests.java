package io.github.dqlite4j.types;

import java.io.IOException;
import java.sql.SQLException;

import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a {@code jsonb} column that is created while the leader can't give documents
 * their form.
 */
@Tag("slow")
class JsonbUpgradeTests {

	private static final String QUERY = "select doc, doc::text, doc -> 'o', doc #>> '{o,a}' from t where doc = '{\"o\": {\"a\": 1e1, \"b\": 1}}'";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@Test
	void columnKeepsItsTextsUntilItIsConverted() throws IOException, SQLException {
		String written = "{\"o\":{\"b\":1,\"a\":1E1}}";
		String part = "{\"a\": 10, \"b\": 1}";
		String printed = "{\"o\": " + part + "}";
		try (EarlierEngineProxy leader = EarlierEngineProxy.withoutForms(node.address())) {
			String url = "jdbc:dqlite://" + leader.address() + "/upgraded?allowedNodes=";
			Sql.execute(url, "create table t (doc jsonb)", "insert into t values ('" + written + "'::jsonb)");
			assertThat(Sql.rows(url, QUERY)).containsExactly(String.join("|", written, written, part, "1E1"));
		}
		String url = node.url("upgraded");
		assertThat(Sql.rows(url, QUERY)).containsExactly(String.join("|", written, printed, part, "10"));
		Sql.execute(url, "alter table t alter doc type jsonb");
		assertThat(Sql.rows(url, QUERY)).containsExactly(String.join("|", printed, printed, part, "10"));
	}

}
