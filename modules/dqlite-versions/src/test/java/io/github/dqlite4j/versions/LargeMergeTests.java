package io.github.dqlite4j.versions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.testing.IdleLimitNode;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for changes of more rows than the heap of the client holds.
 */
@Tag("slow")
class LargeMergeTests {

	private static final int ROWS = 15_000;

	private static final String TOTALS = "SELECT count(*), sum(stock), sum(length(text)) FROM item";

	@RegisterExtension
	static final TestNode node = new TestNode();

	@TempDir
	Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "PRIMARY KEY", "" })
	void mergeTakesUpdatesInsertsAndDeletesWithTheirAuthor(String key) throws Exception {
		Connection main = filled(key);
		run(main, "CALL dolt_branch('f')", "UPDATE item SET stock = 7 WHERE id = 1", "CALL dolt_commit('-Am', 'one')");
		Connection branch = node.connect("?branch=f");
		run(branch, "UPDATE item SET stock = 2 WHERE id > 1", "CALL dolt_commit('-Am', 'all')",
				"UPDATE item SET id = -id WHERE id % 2 = 0", "CALL dolt_commit('-Am', 'half')");
		assertThat(inSmallHeap(main, "CALL dolt_merge('f')")).contains("done, 0 open files");
		assertThat(query(main, TOTALS)).containsExactly(ROWS + " " + (2 * ROWS + 5) + " " + 2000 * ROWS);
		assertThat(query(main, "SELECT count(*) FROM item WHERE id < 0")).containsExactly("" + ROWS / 2);
		assertThat(query(main, "SELECT message, count(*) FROM dolt_blame_item GROUP BY 1 ORDER BY 1"))
			.containsExactly("all " + (ROWS / 2 - 1), "half " + ROWS / 2, "one 1");
	}

	@Test
	void revertBringsBackDeletedRowsOnceItsFileHasRoom() throws Exception {
		Connection main = filled("PRIMARY KEY");
		run(main, "DELETE FROM item", "CALL dolt_commit('-Am', 'oops')");
		assertThat(
				inSmallHeap(List.of("sh", "-c", "ulimit -f 4000; exec \"$@\"", "sh"), main, "CALL dolt_revert('HEAD')"))
			.contains("53100 Nothing was changed", System.getProperty("java.io.tmpdir"), "Make room there");
		assertThat(query(main, "SELECT count(*) FROM item")).containsExactly("0");
		assertThat(inSmallHeap(main, "CALL dolt_revert('HEAD')")).contains("done, 0 open files");
		assertThat(query(main, TOTALS)).containsExactly(ROWS + " " + ROWS + " " + 2000 * ROWS);
	}

	@Test
	void conversionFollowsABranchButIsNotMergedWithOtherChanges() throws Exception {
		Connection main = filled("PRIMARY KEY");
		run(main, "CALL dolt_branch('cents')", "CALL dolt_branch('other')");
		run(node.connect("?branch=cents"), "ALTER TABLE item ALTER stock TYPE BIGINT USING stock * 100",
				"CALL dolt_commit('-Am', 'cents')");
		run(node.connect("?branch=other"), "UPDATE item SET stock = 7 WHERE id = 1", "CALL dolt_commit('-Am', 'one')");
		assertThat(inSmallHeap(main, "CALL dolt_merge('cents')")).contains("done, 0 open files");
		assertThat(inSmallHeap(main, "CALL dolt_merge('other')")).contains("54000 Nothing was changed",
				"all rows of table item", "-Xmx");
		assertThat(query(main, "SELECT sum(stock) FROM item")).containsExactly("" + 100 * ROWS);
		run(main, "CALL dolt_merge('other')");
		assertThat(query(main, "SELECT sum(stock) FROM item")).containsExactly("" + 100 * (ROWS + 6));
	}

	@Test
	void mergeKeepsTheWriteLockWhileItsClientWorks() throws Exception {
		try (IdleLimitNode impatient = new IdleLimitNode(this.directory);
				Connection main = DriverManager.getConnection(impatient.url() + "?versions=true")) {
			run(main, "CREATE TABLE item (id INTEGER PRIMARY KEY, stock INTEGER)", "INSERT INTO item VALUES (1, 1)",
					"CALL dolt_commit('-Am', 'first')", "CALL dolt_checkout('-b', 'f')", "UPDATE item SET stock = 2",
					"CALL dolt_commit('-Am', 'two')", "CALL dolt_checkout('main')", "UPDATE item SET stock = 3",
					"CALL dolt_commit('-Am', 'three')");
			main.unwrap(Versions.class).merge("f", MergeOptions.DEFAULT.withResolver((conflict) -> {
				impatient.waitForTheLockInVain();
				return conflict.theirs();
			}));
			assertThat(query(main, "SELECT stock FROM item")).containsExactly("2");
		}
	}

	private static Connection filled(String key) throws SQLException {
		Connection main = node.connect();
		run(main, "CREATE TABLE item (id INTEGER " + key + ", stock INTEGER, text TEXT)",
				"WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + ROWS
						+ ") INSERT INTO item SELECT i, 1, hex(randomblob(1000)) FROM n",
				"CALL dolt_commit('-Am', 'first')");
		return main;
	}

	private String inSmallHeap(Connection connection, String sql) throws Exception {
		return inSmallHeap(List.of(), connection, sql);
	}

	private String inSmallHeap(List<String> wrapper, Connection connection, String sql) throws Exception {
		try (JavaProcess client = JavaProcess.start(Files.createTempFile(this.directory, "client", ".log"), wrapper,
				List.of("-Xmx32m", "-cp", System.getProperty("java.class.path"), StatementMain.class.getName(),
						connection.getMetaData().getURL(), sql))) {
			return client.awaitEnd();
		}
	}

}
