package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.testing.ClosedNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests the edits of SQLite that docs/project/advisories.md lists: their limits hold, and
 * the code that they change still gives the right answers. No statement here would harm
 * an engine without them.
 */
@Tag("slow")
@Timeout(120)
class AdvisoryTests {

	private static final String DATABASE = "texts";

	private static ClosedNode node;

	private static String token;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		node = ClosedNode.start(directory);
		token = node.token(ReaderId.random("ann"));
		String rows = " (body) values ('red fox'), ('red hen and red fox'), ('blue whale')";
		node.execute(DATABASE, "create virtual table five using fts5(body)", "insert into five" + rows,
				"create virtual table four using fts4(body)", "insert into four" + rows);
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@Test
	void readerCannotChainCommonTablesWithoutEnd() throws Exception {
		assertThat(read(commonTables(1000, "n"))).containsExactly("1");
		assertOnlyMembersRun(commonTables(2600, "n"), "a reader's query nests");
	}

	@Test
	void expressionsAndCompoundsCountTowardsTheDepthOfAReader() throws Exception {
		assertOnlyMembersRun(commonTables(60, "n" + " * 1".repeat(100)), "a reader's query nests");
		assertOnlyMembersRun(commonTables(60, "1 as n union select ".repeat(100) + "n"), "a reader's query nests");
		assertThat(read("select count(*) from (values (1)" + ", (1)".repeat(9999) + ") as list"))
			.containsExactly("10000");
	}

	private static String commonTables(int count, String value) {
		return "with t0 as (select 1 as n)" + IntStream.rangeClosed(1, count)
			.mapToObj((i) -> ", t%d as (select %s as n from t%d limit 1)".formatted(i, value, i - 1))
			.collect(Collectors.joining()) + " select n from t" + count;
	}

	@Test
	void collationsCountTowardsTheDepthOfAReadersExpression() throws Exception {
		assertThat(read("select count(*) from five where body collate nocase = 'RED FOX'")).containsExactly("1");
		assertOnlyMembersRun("/* verbatim */ select 1" + " collate nocase".repeat(1001),
				"Expression tree is too large");
	}

	@Test
	void readerLoadsASchemaThatIsBeyondItsOwnLimits() throws Exception {
		node.execute("deep", "/* verbatim */ create view v as select 1" + " collate nocase".repeat(1001) + " as n",
				"create table t as select 2 as n");
		try (Connection reader = node.connect("deep", token)) {
			assertThat(Sql.rows(reader, "select n from t")).containsExactly("2");
		}
	}

	private static void assertOnlyMembersRun(String query, String refusal) throws SQLException {
		try (Connection member = node.connect(DATABASE, node.secret().text())) {
			assertThat(Sql.rows(member, query)).containsExactly("1");
		}
		assertThatThrownBy(() -> read(query)).hasMessageContaining(refusal)
			.hasMessageContaining("divide it")
			.hasFieldOrPropertyWithValue("SQLState", "54001");
	}

	@Test
	void readerSearchesRanksAndHighlights() throws Exception {
		assertThat(read("select highlight(five, 0, '<', '>') from five where five match 'fox' order by rank"))
			.containsExactly("red <fox>", "red hen and red <fox>");
		assertThat(read(
				"select snippet(five, 0, '<', '>', '', 2) from five where five match 'whale' " + "order by bm25(five)"))
			.containsExactly("blue <whale>");
		assertThat(read("select body from five where five match 'red' and five match 'NEAR(hen fox)'"))
			.containsExactly("red hen and red fox");
	}

	@Test
	void auxiliaryFunctionRefusesAScanThatHasEnded() throws Exception {
		node.execute(DATABASE, "create virtual table numbers using fts5(n)",
				"insert into numbers values (1), (2), (3), (4)");
		assertThatThrownBy(() -> read("with ended as materialized (select five as id from five) "
				+ "select bm25(numbers.n) from ended cross join numbers where numbers.n = ended.id"))
			.hasMessageContaining("no such cursor");
	}

	@Test
	void snippetOfFts4MarksEachPhrase() throws Exception {
		assertThat(read("select snippet(four, '<', '>') from four where four match 'whale OR \"red fox\"'"))
			.containsExactly("<red> <fox>", "red hen and <red> <fox>", "blue <whale>");
		assertThat(read("select snippet(four, '<', '>') from four where four match 'hen NEAR fox'"))
			.containsExactly("red <hen> and red <fox>");
	}

	@Test
	void prefixFindsRowsOnBothSidesOfZero() throws Exception {
		node.execute(DATABASE, "create virtual table bare using fts5(body, detail=none)",
				"insert into bare (rowid, body) values (-2, 'ant'), (-1, 'ape'), (1, 'ant ape'), (2, 'bee'), (3, 'asp')");
		assertThat(read("select rowid from bare where bare match 'a*'")).containsExactly("-2", "-1", "1", "3");
	}

	@Test
	void pagesOfAnIndexFitTheirOffsetsOf16Bits() throws Exception {
		node.execute(DATABASE, "create virtual table wide using fts5(body)",
				"insert into wide (wide, rank) values ('pgsz', 65536)",
				"insert into wide (body) values ('" + "la ".repeat(100_000) + "end')");
		assertThat(Integer.parseInt(read("select max(length(block)) from wide_data").get(0))).isBetween(32_768, 65_535);
		assertThat(read("select count(*) from wide where wide match 'end'")).containsExactly("1");
	}

	@Test
	void jsonTreeKeepsALongPath() throws Exception {
		String key = "k".repeat(5000);
		assertThat(read("select fullkey from json_tree('{\"%s\":[7]}', '$.%s')".formatted(key, key)))
			.containsExactly("$." + key, "$." + key + "[0]");
	}

	private static List<String> read(String query) throws SQLException {
		try (Connection reader = node.connect(DATABASE, token)) {
			return Sql.rows(reader, query);
		}
	}

}
