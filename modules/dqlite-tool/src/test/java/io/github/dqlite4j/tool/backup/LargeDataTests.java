package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.DqliteTool;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with more data than the heap of the tool, or than one batch of a restore.
 */
@Tag("slow")
class LargeDataTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final String INDEX_PAGE = "SELECT rootpage FROM sqlite_schema WHERE name = 't_v'";

	private static final String ROWS = "SELECT count(*), sum(length(v)) FROM t";

	@TempDir
	private Path directory;

	@Test
	void databaseOfADumpIsLargerThanTheHeap() throws Exception {
		Path dump = Files.writeString(this.directory.resolve("dump.sql"), """
				CREATE TABLE t (id bigint, v text);
				INSERT INTO t SELECT i, repeat('x', 20000) FROM generate_series(1, 2000) AS g (i);
				""");
		runInSmallHeap("import", "-u", node.url("dump"), dump.toString());
		assertThat(Sql.rows(node.url("dump"), ROWS)).containsExactly("2000|40000000");
	}

	@Test
	void fewRowsOfAnotherDatabaseAreLargerThanTheHeap() throws Exception {
		String other = "jdbc:h2:" + this.directory.resolve("other") + ";CACHE_SIZE=1024";
		Sql.execute(other, "CREATE TABLE t (id BIGINT PRIMARY KEY, v CLOB)",
				"INSERT INTO t SELECT x, REPEAT('x', 100000) FROM SYSTEM_RANGE(1, 400)");
		Path driver = Path.of(org.h2.Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI());
		runInSmallHeap("import", "-u", node.url("copied"), "--driver", driver.toString(), other);
		assertThat(Sql.rows(node.url("copied"), ROWS)).containsExactly("400|40000000");
	}

	@Test
	void indexOfTextsIsCheckedInASmallHeap() throws Exception {
		awaitLargeTransactions(node.address());
		String url = node.url("texts");
		Sql.execute(url, "CREATE TABLE t (id bigint PRIMARY KEY, v text)",
				"INSERT INTO t SELECT i, md5(i::text) FROM generate_series(1, 50000) AS g (i)",
				"CREATE INDEX t_v ON t (v)");
		assertThat(Sql.rows(url, "SELECT coll FROM pragma_index_xinfo('t_v')")).contains("dqlite_unicode");
		runInSmallHeap("backup", "-u", url, this.directory.resolve("texts.db").toString());
	}

	@Test
	void indexOfALargeTableIsCreatedAfterItsRows() throws Exception {
		awaitLargeTransactions(node.address());
		Tool.run("restore", "-u", node.url("last"), indexedFile()).ok();
		assertThat(Sql.number(node.url("last"), INDEX_PAGE)).isGreaterThan(1000);
	}

	@Test
	void indexThatExceedsTheLimitOfATransactionIsCreatedBeforeTheRows() throws Exception {
		try (DqliteNode limited = DqliteNode.builder(this.directory.resolve("node"))
			.setting(NodeKey.TRANSACTION_SIZE, "2MB")
			.start()) {
			awaitLargeTransactions(limited.address());
			String url = "jdbc:dqlite://" + limited.address() + "/app";
			Tool restore = Tool.run("restore", "--json", "-u", url, indexedFile()).ok();
			assertThat(restore.json().get("rows").asLong()).isEqualTo(6000);
			assertThat(Sql.rows(url, ROWS + " INDEXED BY t_v")).containsExactly("6000|4800000");
		}
	}

	private String indexedFile() throws Exception {
		Path file = this.directory.resolve("indexed.db");
		Content.create(file, "CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)", "CREATE INDEX t_v ON t (v)",
				"INSERT INTO t WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 6000)"
						+ " SELECT i, hex(randomblob(400)) FROM n");
		return file.toString();
	}

	private static void awaitLargeTransactions(String address) {
		ClusterAdministration cluster = new ClusterAdministration(NodeAddress.parseList(address), Awaiting.DEADLINE);
		Awaiting.until("the log format is switched",
				() -> cluster.status(NodeAddress.parse(address)).orElseThrow().format().current() > 1);
	}

	private void runInSmallHeap(String... arguments) throws IOException {
		List<String> command = new ArrayList<>(
				List.of("-Xmx32m", "-XX:+ExitOnOutOfMemoryError", "-Djava.io.tmpdir=" + this.directory, "-cp",
						System.getProperty("java.class.path"), DqliteTool.class.getName()));
		command.addAll(List.of(arguments));
		try (JavaProcess tool = JavaProcess.start(this.directory.resolve("log"), List.of(), command)) {
			String output = tool.awaitEnd();
			assertThat(tool.exitStatus()).as(output).isZero();
		}
	}

}
