package io.github.dqlite4j.functions;

import java.io.IOException;
import java.util.List;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edits that let SQLite's planner use indexes with our collations.
 */
class CollatedPlanTests {

	private static final Object[] TEXTS = { "'a'", "'A'", "'b'", "'B'", "'é'", "'É'", "'1'", "'1.0'", "''", "NULL" };

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final RandomValues random = new RandomValues(1);

	private RawClient client;

	@BeforeEach
	void createTables() throws IOException {
		this.client = new RawClient(node.address()).open(node.database());
		for (String table : List.of("t", "plain")) {
			this.client.exec(
					"CREATE TABLE " + table + " (b TEXT, u TEXT COLLATE dqlite_unicode, c TEXT COLLATE dqlite_citext)");
		}
		for (String terms : List.of("b", "u", "c, b", "b COLLATE dqlite_decimal",
				"dqlite_lower(b) COLLATE dqlite_unicode")) {
			this.client.exec("CREATE INDEX \"" + terms + "\" ON t (" + terms + ")");
		}
		for (int i = 0; i < 40; i++) {
			this.client.exec("INSERT INTO t VALUES (%s, %s, %s)".formatted(text(), text(), text()));
		}
		this.client.exec("INSERT INTO plain SELECT * FROM t ORDER BY rowid");
	}

	@AfterEach
	void close() throws IOException {
		this.client.close();
	}

	@Test
	void equalityUsesAnIndexOfEitherExactCollation() throws IOException {
		assertThat(plan("plain p CROSS JOIN t ON p.b = t.u")).contains("SEARCH t USING INDEX u");
		assertThat(plan("plain p CROSS JOIN t ON p.u = t.b")).contains("SEARCH t USING INDEX b");
		assertThat(plan("(SELECT u FROM t UNION SELECT u FROM t) WHERE u = 'a'")).contains("SEARCH t");
		assertThat(plan("plain p CROSS JOIN t ON p.b < t.u")).doesNotContain("SEARCH t");
	}

	@Test
	void eachAlternativeUsesItsIndex() throws IOException {
		assertThat(plan("t WHERE dqlite_lower(b) COLLATE dqlite_unicode = 'a' OR b = '1' COLLATE dqlite_decimal"))
			.contains("MULTI-INDEX OR");
	}

	@Test
	void indexesChangeNoAnswer() throws IOException {
		for (int i = 0; i < 1000; i++) {
			String query = "SELECT count(*), total(x.rowid * 41 + y.rowid) FROM %1$s x, %1$s y WHERE (" + test()
					+ " OR " + test() + this.random.oneOf("", " OR " + test(), " AND " + test()) + ") AND " + test();
			assertThat(this.client.values(query.formatted("t"))).as(query)
				.hasSize(2)
				.isEqualTo(this.client.values(query.formatted("plain")
					.replace("plain x", "plain x NOT INDEXED")
					.replace("plain y", "plain y NOT INDEXED")));
		}
	}

	private String test() {
		String left = this.random.oneOf("x.b", "x.b", "x.u", "x.c", "dqlite_lower(x.b)") + collate();
		String right = this.random.oneOf(text(), text(), text(), "y.b", "y.u", "y.c") + collate();
		String operator = this.random.oneOf(" = ", " = ", " = ", " IS ", " < ", " >= ").toString();
		return this.random
			.oneOf(left + operator + right, left + operator + right, right + operator + left,
					left + " IN (" + text() + ", " + text() + ")")
			.toString();
	}

	private String collate() {
		return (this.random.below(3) > 0) ? ""
				: " COLLATE " + this.random.oneOf("BINARY", "dqlite_unicode", "dqlite_citext", "dqlite_decimal");
	}

	private Object text() {
		return this.random.oneOf(TEXTS);
	}

	private String plan(String from) throws IOException {
		return this.client.values("EXPLAIN QUERY PLAN SELECT * FROM " + from).toString();
	}

}
