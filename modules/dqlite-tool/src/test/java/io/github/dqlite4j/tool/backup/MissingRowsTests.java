package io.github.dqlite4j.tool.backup;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.Tmpfs;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code restore --missing-rows}.
 */
@Tag("slow")
class MissingRowsTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final String NUMBERS = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2500) ";

	@TempDir
	private Path directory;

	private String url = node.url("d" + UUID.randomUUID().toString().replace("-", ""));

	@Test
	void bringsValuesBackAsStoredWithVersions() throws Exception {
		this.url += "?versions=true";
		backUp("CREATE TYPE mood AS ENUM ('sad', 'glad')",
				"""
						CREATE TABLE "Order" (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, price NUMERIC(8,2),
							wide DECIMAL_TEXT(30,10), data BYTEA, at TIMESTAMPTZ DEFAULT now(), tags TEXT[], m mood, ratio DOUBLE PRECISION,
							note TEXT, size INT GENERATED ALWAYS AS (length(note)) STORED)""",
				"CREATE TABLE line (o BIGINT REFERENCES \"Order\" ON DELETE CASCADE, u UUID, PRIMARY KEY (o, u))", """
						INSERT INTO "Order" (price, wide, data, tags, m, ratio, note) VALUES
							(12.50, 12345678901234567890.0123456789, '\\x00ff', ARRAY['a'], 'glad', 0.1, '007'),
							(3, NULL, '', NULL, NULL, 2, 'it''s')""",
				"/* verbatim */ INSERT INTO \"Order\" (note, data) VALUES (CAST(x'6100ff' AS TEXT), randomblob(2000000))",
				"INSERT INTO line SELECT id, gen_random_uuid() FROM \"Order\"", "CALL dolt_commit('-Am', 'whole')");
		String stored = "/* verbatim */ SELECT id, quote(price), quote(wide), typeof(data), hex(substr(data, -99)), length(data),"
				+ " quote(at), quote(tags), m, quote(ratio), typeof(note), hex(note), size FROM \"Order\" ORDER BY id";
		List<String> before = rows(stored);
		Sql.execute(this.url, "DELETE FROM \"Order\"");
		undo("line").failed(ExitStatus.FAILED, "Add the tables that it refers to, [Order]");
		assertThat(counts(undo("line, order"))).containsExactly("Order 3 0", "line 3 0");
		assertThat(rows(stored)).isEqualTo(before);
		assertThat(rows("SELECT * FROM dolt_status")).isEmpty();
		assertThat(counts(undo("line,order"))).containsExactly("Order 0 0", "line 0 0");
		Sql.execute(this.url, "DELETE FROM \"Order\"", "CALL dolt_commit('-Am', 'mistake')");
		assertThat(undo("order").ok().err()).contains("'line' may have lost rows");
		assertThat(rows("SELECT table_name FROM dolt_status")).containsExactly("Order");
	}

	@Test
	void keepsLaterRowsAndChanges() throws Exception {
		backUp("CREATE TABLE t (id INT PRIMARY KEY, name TEXT COLLATE NOCASE UNIQUE ON CONFLICT REPLACE)",
				"INSERT INTO t VALUES (1, 'a'), (2, 'b')");
		Sql.execute(this.url, "DELETE FROM t WHERE id = 1", "UPDATE t SET name = 'B'", "INSERT INTO t VALUES (3, 'a')",
				"ALTER TABLE t ADD COLUMN n INT DEFAULT 7");
		undo("t").failed(ExitStatus.FAILED, "Change or delete the newer row");
		Sql.execute(this.url, "UPDATE t SET name = 'c' WHERE id = 3");
		Tool run = undo("t");
		assertThat(counts(run)).containsExactly("t 1 1");
		assertThat(run.err()).contains("1 rows of 't' have other values", "newer columns [n int");
		assertThat(rows("SELECT name || n FROM t ORDER BY id")).containsExactly("a7", "B7", "c7");
	}

	@Test
	void followsReferencesToLaterRowsAndInCircles() throws Exception {
		backUp("CREATE TABLE team (id INT PRIMARY KEY, head INT)",
				"CREATE TABLE person (id INT PRIMARY KEY, boss INT REFERENCES person (ID), team INT REFERENCES team)",
				"ALTER TABLE team ADD FOREIGN KEY (head) REFERENCES person",
				NUMBERS + "INSERT INTO person SELECT i, 2500 - (2500 - i) / 3, NULL FROM n",
				"INSERT INTO team SELECT id, 2501 - id FROM person WHERE id <= 1100",
				"UPDATE person SET team = 1 + id % 1100");
		String all = "SELECT * FROM person p JOIN team t ON t.id = p.team ORDER BY p.id";
		List<String> before = rows(all);
		Sql.execute(this.url, "UPDATE person SET team = NULL, boss = NULL", "DELETE FROM team", "DELETE FROM person");
		assertThat(counts(undo("person,team"))).containsExactlyInAnyOrder("person 2500 0", "team 1100 0");
		assertThat(rows(all)).isEqualTo(before);
	}

	@Test
	void splitsWhatIsTooLargeAndGoesOnAfterAFullDatabase(@TempDir(factory = Tmpfs.class) Path data) throws Exception {
		try (DqliteNode small = DqliteNode.builder(data)
			.diskReserve(0)
			.setting(NodeKey.MEMORY, "52MB")
			.setting(NodeKey.TRANSACTION_SIZE, "1MB")
			.start()) {
			this.url = "jdbc:dqlite://" + small.address() + "/app";
			Sql.execute(this.url, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, a BLOB)",
					"CREATE TABLE filler (a BLOB)");
			Sql.execute(this.url,
					Collections.nCopies(100, "INSERT INTO t (a) VALUES (randomblob(100000))").toArray(String[]::new));
			backUp();
			Sql.execute(this.url, "DELETE FROM t");
			Sql.execute(this.url,
					Collections.nCopies(20, "INSERT INTO filler VALUES (zeroblob(500000))").toArray(String[]::new));
			undo("t").failed(ExitStatus.FAILED, "53100");
			long partly = Sql.number(this.url, "SELECT count(*) FROM t");
			assertThat(partly).isBetween(1L, 99L);
			Sql.execute(this.url, "DELETE FROM filler");
			assertThat(counts(undo("t"))).containsExactly("t " + (100 - partly) + " 0");
		}
	}

	@Test
	void refusesBeforeItWrites() throws Exception {
		backUp("CREATE TABLE t (id INT PRIMARY KEY)", "CREATE TABLE keyless (a INT)",
				"CREATE TABLE gone (id INT PRIMARY KEY)", "CREATE TABLE altered (id INT PRIMARY KEY, a TEXT)",
				"INSERT INTO t VALUES (1)", "INSERT INTO keyless VALUES (1)");
		Sql.execute(this.url, "DELETE FROM t", "DELETE FROM keyless", "DROP TABLE gone",
				"ALTER TABLE altered RENAME a TO b");
		undo("t,keyless").failed(ExitStatus.FAILED, "has no key");
		undo("t,gone").failed(ExitStatus.FAILED, "create the table again");
		undo("t,altered").failed(ExitStatus.FAILED, "no longer has the columns [a text]");
		undo("t,typo").failed(ExitStatus.FAILED, "is not in the source");
		undo("").failed(ExitStatus.USAGE, "needs the names");
		Tool.run("restore", file(), "-u", this.url, "--missing-rows", "t", "--force")
			.failed(ExitStatus.USAGE, "--force");
		assertThat(rows("SELECT * FROM t")).isEmpty();
		Sql.execute(this.url, "CREATE UNIQUE INDEX k ON keyless (a)");
		assertThat(counts(undo("keyless"))).containsExactly("keyless 1 0");
	}

	private void backUp(String... statements) throws SQLException {
		Sql.execute(this.url, statements);
		Tool.run("backup", "-u", this.url, file()).ok();
	}

	private Tool undo(String tables) {
		return Tool.run("restore", file(), "-u", this.url, "--missing-rows", tables, "--json");
	}

	private static List<String> counts(Tool run) {
		return run.ok()
			.json()
			.valueStream()
			.map((line) -> line.get("table").asString() + " " + line.get("restored") + " " + line.get("changed"))
			.toList();
	}

	private List<String> rows(String query) throws SQLException {
		return Sql.rows(this.url, query);
	}

	private String file() {
		return this.directory.resolve("before.db").toString();
	}

}
