package io.github.dqlite4j.tool.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Servers;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that versions give no wrong rows after {@code recover}. Each database has lost a
 * page in another place, and is named after it.
 */
@Tag("slow")
class LostHistoryTests {

	private static final String LOST = "lost with its page";

	private static NodeProcess server;

	private static String report;

	@BeforeAll
	static void losePages(@TempDir Path directory) throws Exception {
		server = Servers.start(directory.resolve("node"), "--memory", "32MB");
		String mark = "UPDATE item SET name = '" + LOST + "' WHERE id = 1";
		String unmark = "UPDATE item SET name = 'uncommitted' WHERE id = 1";
		String commit = "CALL dolt_commit('-am', 'next')";
		create("rows", mark, commit);
		create("uncommitted", mark, commit, unmark);
		create("history", mark, commit, unmark, commit);
		create("dropped", mark, commit, "DROP TABLE item", commit);
		create("commits", unmark, "CALL dolt_commit('-am', '" + LOST + "')");
		create("source", "CALL dolt_checkout('spring')", mark, commit);
		try (Connection connection = DriverManager.getConnection(url("later"))) {
			// both snapshots then have all the rest
			Sheets.create(connection, 50);
		}
		server.stop();
		assertThat(Sheets.damage(server.directory(), LOST)).isPositive();
		report = Tool.run("recover", server.directory().toString(), "--yes").ok().out();
		server.restart();
	}

	private static void create(String database, String... changes) throws SQLException {
		Sql.execute(url(database), "CREATE TABLE item (id INTEGER PRIMARY KEY, name TEXT)",
				"CREATE TABLE note (id INTEGER PRIMARY KEY, body TEXT)", "INSERT INTO item VALUES (1, 'a'), (2, 'b')",
				"INSERT INTO note VALUES (1, 'first')", "CALL dolt_commit('-Am', 'all')", "CALL dolt_tag('v1')",
				"CALL dolt_checkout('-b', 'spring')", "INSERT INTO note VALUES (2, 'of spring')",
				"UPDATE item SET name = 'c' WHERE id = 2", "CALL dolt_commit('-am', 'spring')",
				"CALL dolt_checkout('main')", "UPDATE note SET body = 'second'", "CALL dolt_commit('-am', 'note')");
		Sql.execute(url(database), changes);
	}

	@AfterAll
	static void stop() {
		server.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "rows", "uncommitted", "history" })
	void historyOfTheTableIsRefusedAndBeginsAgain(String database) throws SQLException {
		String url = url(database);
		assertThat(report).contains("In the database " + database + ", the history of item is lost");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.rows(url.replace("?versions=true", ""), "SELECT * FROM dolt_history_item"));
		assertLost(url, "SELECT * FROM item AS OF 'HEAD'", "SELECT * FROM item AS OF 'v1'",
				"SELECT * FROM dolt_diff('v1', 'HEAD', 'item')", "CALL dolt_reset('--hard')",
				"CALL dolt_branch('summer')");
		assertThat(Sql.rows(url, "SELECT body FROM note AS OF 'v1'")).containsExactly("first");
		assertThat(Sql.rows(url, "SELECT table_name, status FROM dolt_status")).containsExactly("item|modified");

		Sql.execute(url, "INSERT INTO item VALUES (3, 'new')", "CALL dolt_commit('-am', 'recovered')",
				"DELETE FROM item", "CALL dolt_reset('--hard')", "CALL dolt_branch('summer')");
		assertThat(Sql.rows(url, "SELECT name FROM item WHERE id = 3")).containsExactly("new");
		assertThat(Sql.rows(url, "SELECT name FROM sqlite_schema WHERE name GLOB 'vc_d_*'")).hasSize(2);
		assertLost(url, "SELECT * FROM item AS OF 'v1'", "CALL dolt_reset('--hard', 'v1')");
		assertLost(url + "&branch=spring", "CALL dolt_merge('main')");

		Sql.execute(url, "CALL dolt_merge('--theirs', 'spring')");
		assertThat(Sql.rows(url, "SELECT name FROM item WHERE id > 1 ORDER BY id")).containsExactly("c", "new");
		Sql.execute(url, "CALL dolt_rm('--cached', 'item')", "CALL dolt_reset('--hard', 'v1')",
				"CALL dolt_gc('2100-01-01')");
		assertThat(Sql.rows(url, "SELECT body FROM note")).containsExactly("first");
	}

	@Test
	void droppedTableIsNotBroughtBackWithoutItsRows() throws SQLException {
		assertLost(url("dropped"), "SELECT * FROM item AS OF 'v1'", "CALL dolt_reset('--hard', 'v1')",
				"CALL dolt_revert('HEAD')");
	}

	@Test
	void lossOfABranchIsNotMergedIntoAnother() throws SQLException {
		assertLost(url("source"), "CALL dolt_merge('spring')", "SELECT * FROM item AS OF 'spring'");
		assertThat(Sql.rows(url("source"), "SELECT name FROM item AS OF 'v1' ORDER BY id")).containsExactly("a", "b");
	}

	@Test
	void versionsBeginAgainIfTheirCommitsAreLost() throws SQLException {
		String url = url("commits");
		assertThat(report).contains("In the database commits, the versions have lost their own rows");
		assertThat(Sql.rows(url, "SELECT table_name, status FROM dolt_status")).containsExactly("item|new table",
				"note|new table");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(url, "CALL dolt_merge('spring')"))
			.withMessageContaining("no common commit");
		Sql.execute(url, "CALL dolt_reset('--hard')", "CALL dolt_commit('-Am', 'again')", "DELETE FROM item",
				"CALL dolt_reset('--hard')");
		assertThat(Sql.rows(url, "SELECT name FROM item ORDER BY id")).containsExactly("uncommitted", "b");
		assertThat(Sql.rows(url, "SELECT message FROM dolt_log")).hasSize(2);
	}

	private static void assertLost(String url, String... statements) {
		for (String statement : statements) {
			assertThatExceptionOfType(SQLException.class).as(statement)
				.isThrownBy(() -> Sql.execute(url, statement))
				.withMessageContaining("The history of table item is lost");
		}
	}

	private static String url(String database) {
		return "jdbc:dqlite://" + server.address() + "/" + database + "?versions=true";
	}

}
