package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.engine.WatchedNode.DONE;
import static io.github.dqlite4j.engine.WatchedNode.ROWS;
import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code awaited-index}.
 */
@Tag("slow")
class OpeningConnectionTests {

	private static final int OPEN = 3;

	private static final String OPENED = "type 4";

	private static final int ATTEMPTS = 50;

	@TempDir
	private Path directory;

	/**
	 * A new leader rebuilds the index of its write-ahead log at its first statement. Here
	 * a deletion asks for it, and a reader keeps the log so long that it takes a while.
	 */
	@RepeatedTest(5)
	void connectionsOpenWhileAnotherRebuildsTheIndexOfTheLog() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory).start();
				RawClient writer = new RawClient(node.address()).open("app");
				RawClient reader = new RawClient(node.address()).open("app")) {
			assertThat(writer.exec("CREATE TABLE t (v)")).isEqualTo(DONE);
			assertThat(reader.exec("BEGIN")).isEqualTo(DONE);
			assertThat(reader.query("SELECT count(*) FROM t")).isEqualTo(ROWS);
			assertThat(writer.exec("INSERT INTO t VALUES (zeroblob(30000000))")).isEqualTo(DONE);
			assertThat(writer.exec("BEGIN IMMEDIATE; PRAGMA delete_database; COMMIT")).isEqualTo(DONE);
			assertThat(reader.exec("ROLLBACK")).isEqualTo(DONE);
			writer.sendQuery("SELECT count(*) FROM sqlite_schema");
			long opened = IntStream.range(0, ATTEMPTS).filter((attempt) -> opens(node)).count();
			assertThat(writer.receive()).isEqualTo(ROWS);
			assertThat(writer.exec("CREATE TABLE u (v)")).isEqualTo(DONE);
			assertThat(opened).isEqualTo(ATTEMPTS);
		}
	}

	private static boolean opens(DqliteNode node) {
		try (RawClient client = new RawClient(node.address())) {
			return client.request(OPEN, text("app"), words(0), text("volatile")).equals(OPENED);
		}
		catch (IOException ex) {
			return false;
		}
	}

}
