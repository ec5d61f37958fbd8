package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code generations}. Reads that are not the oldest may keep 8 MB of
 * the node's memory.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class LongReadTests {

	private static final int MEGABYTES = 10;

	private static final String MOMENT = "SELECT min(version), max(version), count(*) FROM sheet";

	private static PagedNodes nodes;

	private static NodeProcess node;

	private static int version;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		nodes = new PagedNodes(directory);
		node = nodes.start(1, MEGABYTES);
	}

	@AfterAll
	static void stop() {
		nodes.close();
	}

	private static void changeAllRows() throws SQLException {
		version++;
		try (Connection connection = nodes.connect("app")) {
			for (int first = 0; first < MEGABYTES * Sheets.PER_MEGABYTE; first += 64) {
				Sql.execute(connection, Sheets.write(first, 64, 1, version));
			}
		}
	}

	private static List<Object> moment() {
		return List.of((long) version, (long) version, (long) MEGABYTES * Sheets.PER_MEGABYTE);
	}

	private static RawClient beginRead() throws Exception {
		RawClient reader = new RawClient(node.address()).open("app");
		reader.exec("BEGIN");
		assertThat(reader.values(MOMENT)).isEqualTo(moment());
		return reader;
	}

	@Test
	void readsKeepTheirMomentsBesideWritesOfManyTimesTheMemory() throws Exception {
		List<Object> firstMoment = moment();
		try (RawClient first = beginRead()) {
			changeAllRows();
			List<Object> secondMoment = moment();
			try (RawClient second = beginRead()) {
				for (int i = 0; i < 5; i++) {
					changeAllRows();
				}
				assertThat(WatchedNode.status(node, "write_ahead_bytes")).isLessThan(20L << 20);
				assertThat(first.values(MOMENT)).isEqualTo(firstMoment);
				assertThat(second.values(MOMENT)).isEqualTo(secondMoment);
				assertThat(second.values("PRAGMA integrity_check")).containsExactly("ok");
				assertThat(second.exec("UPDATE sheet SET version = -1")).startsWith("failure 517");
			}
			first.exec("COMMIT");
			assertThat(first.values(MOMENT)).isEqualTo(moment());
			assertThat(first.exec("CREATE TABLE later (x)")).isEqualTo(WatchedNode.DONE);
			Awaiting.until("the old pages are free", () -> nodes.usage().pages().onDisk() < 3L * MEGABYTES << 20);
		}
	}

	@Test
	void oldestOfManyLongReadsIsEnded() throws Exception {
		List<RawClient> readers = new ArrayList<>();
		try {
			List<Object> last = List.of();
			for (int i = 0; i < 5; i++) {
				readers.add(beginRead());
				last = moment();
				changeAllRows();
			}
			node.awaitLog("the oldest of several long reads that kept more than 8 MB of memory");
			assertThat(readers.get(0).query(MOMENT)).startsWith("failure 26121");
			assertThat(readers.get(4).values(MOMENT)).isEqualTo(last);
		}
		finally {
			for (RawClient reader : readers) {
				reader.close();
			}
		}
	}

	@Test
	void deletedDatabaseStaysForItsLastReader() throws Exception {
		try (RawClient reader = new RawClient(node.address()).open("doomed")) {
			try (RawClient writer = new RawClient(node.address()).open("doomed")) {
				writer.exec("CREATE TABLE t AS SELECT 1 AS n, zeroblob(1000000) AS b");
				reader.exec("BEGIN");
				reader.values("SELECT n FROM t");
				for (int i = 0; i < 8; i++) {
					writer.exec("UPDATE t SET n = n + 1, b = randomblob(1000000)");
				}
				assertThat(writer.exec("BEGIN IMMEDIATE; PRAGMA delete_database; COMMIT")).isEqualTo(WatchedNode.DONE);
			}
			assertThat(reader.values("SELECT n, b = zeroblob(1000000) FROM t")).containsExactly(1L, 1L);
		}
		try (RawClient client = new RawClient(node.address()).open("doomed")) {
			assertThat(client.values("SELECT count(*) FROM sqlite_schema")).containsExactly(0L);
		}
	}

}
