package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that earlier states, diffs and conflicts answer like the table.
 */
@Tag("slow")
class EarlierTypesTests {

	private static final String TABLE = """
			CREATE TABLE t (id BIGINT, k mood, day DATE, m mood, at TIMESTAMPTZ, local TIMESTAMP, clock TIME,
				price NUMERIC(10,2), big DECIMAL_TEXT(30,4), tags TEXT[], sums NUMERIC(5,1)[], ok BOOLEAN, u UUID, doc JSONB,
				mail CITEXT, code VARCHAR(5), n INT, PRIMARY KEY (id, k, day))""";

	private static final String ROWS = """
			INSERT INTO t VALUES (1, 'happy', '2026-03-01', 'ok', '2026-03-01 10:00:00+02', '2026-03-01 10:00:00.5', '10:00',
				10, 12345678901234567890.5, '{a,"b c"}', '{1,2.5}', true, 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11',
				'{"a": 1}', 'Ada', '007', 0),
			(2, 'sad', '2026-03-02', 'happy', '2026-03-01 09:00:00+00', '2026-03-02', '09:30', 0.1, 9, '{}', NULL, false,
				NULL, '{}', 'bob', '7', 0),
			(3, 'ok', '2026-03-03', 'sad', NULL, NULL, NULL, 0.2, NULL, NULL, NULL, NULL, NULL, NULL, 'Cy', NULL, 0)""";

	/**
	 * {@code #} is the prefix of the columns, and {@code %s} the rows.
	 */
	private static final List<String> QUERIES = List.of(
			"SELECT #id, #k, #day, #m, #at, #local, #clock, #price, #big, #tags, #sums, #ok, #u, #doc, #code FROM %s ORDER BY 1",
			"SELECT #id FROM %s ORDER BY #m", "SELECT #id FROM %s ORDER BY #k", "SELECT #id FROM %s AND #m > 'ok'",
			"SELECT max(#m), min(#k), max(#at), sum(#price), max(#big) FROM %s",
			"SELECT #price / 4, #day + 1 FROM %s AND #at = '2026-03-01 08:00:00+00'",
			"SELECT #id FROM %s AND #day = '2026-03-02' AND #local = '2026-03-02' AND #clock < '09:45' AND #price = '0.1' AND #id = '2'",
			"SELECT cardinality(#tags), #doc ->> 'a' FROM %s AND 'b c' = ANY (#tags) AND #u = 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'",
			"SELECT #id FROM %s AND #mail = 'ADA'", "SELECT #id FROM %s ORDER BY #mail");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private final SoftAssertions softly = new SoftAssertions();

	private final Map<String, List<String>> present = new LinkedHashMap<>();

	@Test
	void labelsFollowTheQuotesOfTheTable() throws SQLException {
		try (Connection connection = node.connect(); Statement statement = connection.createStatement()) {
			statement.execute("CREATE TABLE sale (saleId INT PRIMARY KEY, \"shopId\" INT)");
			statement.execute("INSERT INTO sale VALUES (1, 2)");
			statement.execute("CALL dolt_commit('-Am', 'sale')");
			for (String source : List.of("sale AS OF 'HEAD'", "dolt_history_sale", "dolt_diff_sale",
					"dolt_diff('HEAD~', 'HEAD', 'sale')")) {
				ResultSetMetaData columns = statement.executeQuery("SELECT * FROM " + source).getMetaData();
				List<String> labels = new ArrayList<>();
				for (int i = 1; i <= columns.getColumnCount(); i++) {
					labels.add(columns.getColumnLabel(i).replace("to_", ""));
				}
				assertThat(labels).as(source).contains("saleid", "shopId");
			}
		}
	}

	@Test
	void pastAnswersLikeThePresent() throws SQLException {
		Connection main = node.connect();
		run(main, "CALL dolt_tag('v0')", "CALL dolt_branch('empty')", "CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy')",
				TABLE, ROWS);
		for (String query : QUERIES) {
			this.present.put(query, answer(main, query, "", "t WHERE true"));
		}
		assertThat(this.present.values()).noneMatch(List::isEmpty);
		check(main, "to_", "dolt_diff_t WHERE true");
		run(main, "CALL dolt_commit('-Am', 'one')", "CALL dolt_tag('v1')", "CALL dolt_branch('f')",
				"UPDATE t SET n = 1");
		check(main, "from_", "dolt_diff('HEAD', 'WORKING', 't') WHERE true");
		run(main, "CALL dolt_commit('-Am', 'two')");
		run(node.connect("?branch=f"), "UPDATE t SET n = 2", "CALL dolt_commit('-Am', 'theirs')");
		check(main, "", "t AS OF 'v1' WHERE true");
		check(main, "", "t AS OF 'f' WHERE true");
		check(node.connect("?at=v1"), "", "t WHERE true");
		Connection plain = node.connect("");
		check(plain, "", "dolt_history_t WHERE n = 0");
		check(plain, "to_", "dolt_diff_t WHERE to_n = 1");
		check(plain, "from_", "dolt_diff_t WHERE to_n = 1");
		check(main, "their_", "dolt_preview_merge_conflicts('main', 'f', 't') WHERE true");
		assertThatThrownBy(() -> run(main, "CALL dolt_merge('f')")).isInstanceOf(MergeConflictException.class);
		check(plain, "base_", "dolt_conflicts_t WHERE true");
		run(main, "UPDATE dolt_conflicts_t SET our_tags = '{x}', our_price = 1.005",
				"CALL dolt_conflicts_resolve('--ours', 't')");
		this.softly.assertThat(query(main, "SELECT DISTINCT tags, price FROM t")).containsExactly("{x} 1.01");
		check(main, "", "t AS OF 'HEAD^2' WHERE true");
		check(node.connect("?branch=empty"), "to_", "dolt_diff('v0', 'v1', 't') WHERE true");
		run(main, "DROP TABLE t", "DROP TYPE mood", "CALL dolt_commit('-Am', 'gone')");
		check(main, "", "t AS OF 'v1' WHERE true");
		this.softly.assertAll();
	}

	@Test
	void eachStateHasTheTypesOfItsTime() throws SQLException {
		Connection main = node.connect();
		run(main, "CREATE TYPE mood AS ENUM ('sad', 'ok')",
				"CREATE TABLE t (id INT PRIMARY KEY, price NUMERIC(10,2), m mood, n INT, w NUMERIC(6,3))",
				"INSERT INTO t VALUES (1, 1.5, 'ok', 2, 5.678), (2, 10, 'sad', 0, 1)", "CALL dolt_commit('-Am', 'one')",
				"CALL dolt_tag('v1')", "ALTER TABLE t ALTER price TYPE BIGINT USING price * 100",
				"ALTER TABLE t RENAME price TO cents", "ALTER TABLE t ALTER n TYPE BOOLEAN USING n <> 0",
				"ALTER TABLE t ALTER w TYPE NUMERIC(6,1)", "ALTER TYPE mood ADD VALUE 'calm' BEFORE 'ok'",
				"UPDATE t SET m = 'calm'", "CALL dolt_commit('-Am', 'two')");
		assertThat(query(main, "SELECT price, n FROM t AS OF 'v1' WHERE m > 'calm'")).containsExactly("1.50 2");
		assertThat(query(main, "SELECT from_cents, to_cents FROM dolt_diff('v1', 'HEAD', 't') WHERE from_m < to_m"))
			.containsExactly("10.00 1000");
		assertThat(query(node.connect("?at=v1"), "SELECT cents FROM t ORDER BY m")).containsExactly("10.00", "1.50");
		assertThat(query(main, "SELECT cents * 2, w, w * 2 FROM dolt_history_t WHERE id = 1 ORDER BY m"))
			.containsExactly("300 5.7 11.4", "3.0 5.678 11.356");
		run(main, "ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'", "CALL dolt_commit('-Am', 'three')");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> query(main, "SELECT id FROM dolt_history_t ORDER BY m"))
			.withMessageContaining("no longer has");
		assertThat(query(main, "SELECT m FROM t AS OF 'v1' ORDER BY m")).containsExactly("sad", "ok");
		assertThat(query(main, "SELECT id FROM dolt_history_t WHERE m::text = 'sad'")).containsExactly("2");
	}

	private void check(Connection connection, String prefix, String rows) {
		this.present.forEach((query, expected) -> {
			try {
				this.softly.assertThat(answer(connection, query, prefix, rows).toString())
					.as(rows)
					.isEqualTo(expected.toString());
			}
			catch (SQLException ex) {
				this.softly.fail(query.formatted(rows) + ": " + ex.getMessage());
			}
		});
	}

	private static List<String> answer(Connection connection, String query, String prefix, String rows)
			throws SQLException {
		List<String> cells = new ArrayList<>();
		try (Statement statement = connection.createStatement();
				ResultSet result = statement.executeQuery(query.replace("#", prefix).formatted(rows))) {
			while (result.next()) {
				for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
					Object value = result.getObject(i);
					cells.add((value != null) ? value.getClass().getSimpleName() + " " + result.getString(i) : "null");
				}
			}
		}
		return cells;
	}

}
