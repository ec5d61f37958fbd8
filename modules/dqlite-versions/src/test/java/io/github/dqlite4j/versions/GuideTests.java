package io.github.dqlite4j.versions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the SQL in the guide.
 */
class GuideTests {

	private static final Pattern BLOCK = Pattern.compile("```sql\\n(.*?)```", Pattern.DOTALL);

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void statementsOfTheGuideRunInOrder() throws IOException, SQLException {
		List<String> blocks = BLOCK.matcher(Files.readString(Path.of("..", "..", "docs", "versions.md")))
			.results()
			.map((block) -> block.group(1))
			.toList();
		assertThat(blocks).hasSize(10);
		// the starter tests the three blocks of the migration, with Flyway
		Connection main = node.connect();
		run(main, "CREATE TABLE product (id INTEGER PRIMARY KEY, name TEXT, price INTEGER)",
				"INSERT INTO product VALUES (7, 'pen', 100), (8, 'ink', 200)",
				"CALL dolt_commit('-Am', 'Winter', '--date', '2026-01-15T00:00:00Z')",
				"INSERT INTO product VALUES (9, 'paper', 300)");
		runAll(main, blocks.get(0));
		run(node.connect("?branch=spring-prices"), "UPDATE product SET price = price * 2",
				"CALL dolt_commit('-am', 'Prices')");
		run(main, "UPDATE product SET name = 'fountain pen' WHERE id = 7", "CALL dolt_commit('-am', 'Name')");
		runAll(main, blocks.get(5));
		runAll(main, blocks.get(1));
		assertThat(query(main, "SELECT * FROM product WHERE id = 7")).containsExactly("7 fountain pen 200");
		run(main, "INSERT INTO product VALUES (10, 'nib', 50)", "CALL dolt_commit('-am', 'Nibs')",
				"DELETE FROM product WHERE id = 10", "CALL dolt_commit('-am', 'No nibs')", "DROP TABLE product");
		String head = query(main, "SELECT dolt_hashof('HEAD')").get(0);
		runAll(main, blocks.get(7));
		assertThat(query(main, "SELECT name FROM product ORDER BY id")).containsExactly("fountain pen", "ink", "paper",
				"nib");
		run(main, "CALL dolt_reset('--hard', '" + head + "')");
		assertThat(query(main, "SELECT name FROM product ORDER BY id")).containsExactly("fountain pen", "ink", "paper");
		runAll(main, blocks.get(8));
		runAll(main, blocks.get(9));
		assertThat(query(main, blocks.get(9).replace(";", ""))).containsExactly("7 pen 100");
		run(main, "UPDATE product SET price = 1", "CALL dolt_commit('-am', 'Ours')");
		run(node.connect("?branch=spring-prices"), "UPDATE product SET price = 2", "CALL dolt_commit('-am', 'Theirs')");
		String[] conflict = blocks.get(6).split("(?<=;)", 2);
		assertThatExceptionOfType(MergeConflictException.class).isThrownBy(() -> runAll(main, conflict[0]));
		runAll(main, conflict[1]);
		assertThat(query(main, "SELECT id, price FROM product ORDER BY id")).containsExactly("7 2", "8 1", "9 1");
	}

	private static void runAll(Connection connection, String block) throws SQLException {
		for (String statement : block.replaceAll(" {2,}--.*", "").split(";")) {
			if (!statement.isBlank()) {
				run(connection, statement);
			}
		}
	}

}
