package io.github.dqlite4j.versions;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Fixtures;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests versions of the fixture {@code defaults}, whose table {@code loose} has values
 * that do not fit their columns, and whose views were written by the rules of SQLite.
 */
@Tag("slow")
class IllTypedValuesTests {

	private static final String COLUMNS = "#code, #an_int, #a_smallint, #a_decimal, #a_text, #a_boolean, #a_date,"
			+ " #a_timestamp, #a_uuid, #a_json";

	private static final String STORED = "/* verbatim */ SELECT " + COLUMNS.replaceAll("#(\\w+)", "quote($1)")
			+ " FROM loose";

	private final DqliteNode node;

	private final Connection main;

	IllTypedValuesTests(@TempDir Path directory) throws IOException, SQLException {
		Path data = Fixtures.unpack(Fixtures.SEVENTH_RELEASE, "defaults", directory).resolve("node");
		this.node = DqliteNode.builder(data).diskReserve(0).start();
		this.main = connect("versions=true");
		// a commit refuses a key that is NULL
		run(this.main, "UPDATE loose SET code = 'none' WHERE code IS NULL");
	}

	@AfterEach
	void stop() throws IOException, SQLException {
		this.main.close();
		this.node.close();
	}

	@Test
	void historyAndDiffsShowThem() throws SQLException {
		List<String> rows = rows("", "loose");
		List<String> stored = query(this.main, STORED);
		run(this.main, "CALL dolt_commit('-Am', 'first')", "DELETE FROM loose", "CALL dolt_commit('-am', 'second')");
		assertThat(rows).hasSize(4);
		assertThat(rows("", "loose AS OF 'HEAD~1'")).isEqualTo(rows);
		assertThat(rows("", "dolt_history_loose")).isEqualTo(rows);
		assertThat(rows("from_", "dolt_diff_loose WHERE diff_type = 'removed'")).isEqualTo(rows);
		assertThat(rows("from_", "dolt_diff('HEAD~1', 'HEAD', 'loose')")).isEqualTo(rows);
		assertThat(this.main.unwrap(Versions.class).diff("HEAD~1..HEAD")).hasSize(4);
		run(this.main, "CALL dolt_revert('HEAD')");
		assertThat(query(this.main, STORED)).containsExactlyInAnyOrderElementsOf(stored);
		run(this.main, "DROP VIEW doubled", "DROP TABLE loose", "CALL dolt_reset('--hard')");
		assertThat(query(this.main, STORED)).containsExactlyInAnyOrderElementsOf(stored);
	}

	@Test
	void branchesAndMergesKeepThem() throws SQLException {
		List<String> stored = query(this.main, STORED);
		run(this.main, "CALL dolt_commit('-Am', 'first')", "CALL dolt_checkout('-b', 'f')");
		assertThat(query(this.main, STORED)).containsExactlyInAnyOrderElementsOf(stored);
		run(this.main, "/* verbatim */ UPDATE loose SET an_int = '13 pears' WHERE code = 'invalid'",
				"/* verbatim */ INSERT INTO loose (code, a_date) VALUES ('new', 'soon')",
				"CALL dolt_commit('-am', 'theirs')");
		List<String> theirs = query(this.main, STORED);
		run(this.main, "CALL dolt_checkout('main')", "UPDATE loose SET an_int = 14 WHERE code = 'invalid'",
				"CALL dolt_commit('-am', 'ours')");
		assertThatExceptionOfType(MergeConflictException.class)
			.isThrownBy(() -> run(this.main, "CALL dolt_merge('f')"));
		assertThat(
				query(this.main, "SELECT base_an_int, our_an_int, their_an_int, our_a_date FROM dolt_conflicts_loose"))
			.containsExactly("12 apples 14 13 pears 2023-02-30");
		run(this.main, "CALL dolt_conflicts_resolve('--theirs', 'loose')");
		assertThat(query(this.main, STORED)).containsExactlyInAnyOrderElementsOf(theirs);
		assertThat(query(this.main, "SELECT * FROM dolt_status")).isEmpty();
	}

	@Test
	void viewsOfACommitAnswerLikeThoseOfThePresent() throws SQLException {
		run(this.main, "CALL dolt_commit('-Am', 'first')");
		try (Connection past = connect("at=HEAD")) {
			for (String view : List.of("turnover", "doubled", "piece_price", "first_purchase", "a_names",
					"a_name_count", "first_note")) {
				assertThat(answer(past, view)).as(view).isEqualTo(answer(this.main, view));
			}
			// it becomes a part of the query, so it can't run by other rules than that
			assertThat(answer(past, "mixed_sets")).isEqualTo("42000");
		}
		run(this.main, "CALL dolt_checkout('-b', 'then', 'HEAD')");
		assertThat(answer(this.main, "mixed_sets")).isEqualTo("[1, 3]");
	}

	@Test
	void viewThatOnlyOneSideHasMarkedIsNoConflict() throws SQLException {
		String view = "CREATE VIEW v AS SELECT id FROM customer";
		run(this.main, "CALL dolt_commit('-Am', 'first')", "CALL dolt_checkout('-b', 'f')", view,
				"CALL dolt_commit('-Am', 'marked')", "CALL dolt_checkout('main')", "/* verbatim */ " + view,
				"CALL dolt_commit('-Am', 'unmarked')", "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT sql FROM sqlite_schema WHERE name = 'v'"))
			.containsExactly("CREATE VIEW v /* postgresql */ AS SELECT id FROM customer");
		assertThat(query(this.main, "SELECT * FROM dolt_status")).isEmpty();
	}

	private static String answer(Connection connection, String view) {
		try {
			return query(connection, "SELECT * FROM " + view).stream().sorted().toList().toString();
		}
		catch (SQLException ex) {
			return ex.getSQLState();
		}
	}

	private List<String> rows(String prefix, String source) throws SQLException {
		return query(this.main, "SELECT " + COLUMNS.replace("#", prefix) + " FROM " + source + " ORDER BY 1");
	}

	private Connection connect(String keys) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + this.node.address() + "/store?" + keys);
	}

}
