package io.github.dqlite4j.engine;

import java.io.IOException;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@code DISTINCT} on an index with PostgreSQL's order of NULL.
 */
class DistinctNullTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@Test
	void skippingDuplicatesLosesNeitherNullNorTheValues() throws IOException {
		try (RawClient client = new RawClient(node.address()).open(node.database())) {
			client.exec("CREATE TABLE t (shop, state)");
			client.exec("CREATE INDEX by_state ON t (state)");
			client.exec("CREATE INDEX by_shop ON t (shop, state)");
			client.exec("""
					WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 600)
					INSERT INTO t SELECT i % 2, nullif(i % 3, 0) FROM n""");
			client.exec("ANALYZE");

			for (String filter : new String[] { "", "WHERE shop = 0", "WHERE shop = 1" }) {
				String query = "SELECT group_concat(quote(state)) FROM (SELECT DISTINCT state FROM t " + filter
						+ " ORDER BY state %s LIMIT 9)";
				assertThat(client.values(query.formatted("NULLS LAST"))).as(filter).containsExactly("1,2,NULL");
				assertThat(client.values(query.formatted("DESC NULLS FIRST"))).as(filter).containsExactly("NULL,2,1");
			}
		}
	}

}
