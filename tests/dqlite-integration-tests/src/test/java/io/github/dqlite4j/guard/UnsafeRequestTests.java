package io.github.dqlite4j.guard;

import java.io.IOException;
import java.net.SocketTimeoutException;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Request that the driver never sends, because they crash the node or block other
 * clients. If one of these tests fails with a new engine, the driver need no longer
 * prevent the request.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class UnsafeRequestTests {

	/**
	 * Longer than a writer waits in the queue of the engine.
	 */
	private static final int SHORT_MILLIS = 3_000;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
			exec INSERT INTO t VALUES (1) RETURNING a             | exec INSERT INTO t VALUES (2)
			exec PRAGMA count_changes=1                           | exec INSERT INTO t VALUES (2)
			""")
	void statementCrashesTheNodeOrBlocksWriters(String first, String second) throws IOException {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address()).timeout(SHORT_MILLIS).open("db")) {
			client.exec("CREATE TABLE t (a)");
			client.exec("CREATE INDEX i ON t (a)");
			send(client, first);
			send(client, second);
		}
		catch (IOException ex) {
			// the node has crashed
		}
		assertThat(writes(node)).as("other clients can write").isFalse();
	}

	private static void send(RawClient client, String request) throws IOException {
		String sql = request.substring(request.indexOf(' ') + 1);
		if (request.startsWith("query")) {
			client.query(sql);
		}
		else {
			client.exec(sql);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { ":memory:", "" })
	void databaseNameCrashesTheNode(String name) throws IOException {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address()).open(name)) {
			assertCrashes(node, () -> client.exec("CREATE TABLE t (a)"));
		}
	}

	@Test
	void unknownFormatCrashesTheNode() throws IOException {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address())) {
			assertCrashes(node, () -> client.request(18, words(1)));
		}
	}

	@Test
	void longColumnNamesAreSentEndlessly() throws IOException {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address()).open("db")) {
			assertThat(client.query(SafeRequestTests.wideSelect(1900, 150))).isEqualTo("endless batches");
		}
	}

	@Test
	void damagedSchemaBlocksTheDatabase() throws IOException {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address()).open("db")) {
			client.exec("CREATE TABLE t (a)");
			client.query("PRAGMA writable_schema=1");
			client.exec("UPDATE sqlite_schema SET sql = 'oops'");
			assertThat(writes(node)).isFalse();
		}
	}

	@Test
	void fullDatabaseEndsTheTransactionSilently() throws IOException {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address()).open("db")) {
			client.exec("CREATE TABLE t (a)");
			client.query("PRAGMA max_page_count=4");
			client.exec("BEGIN IMMEDIATE");
			assertThat(client.exec("INSERT INTO t VALUES (zeroblob(100000))")).startsWith("failure 13 ");
			assertThat(client.exec("INSERT INTO t VALUES (1)")).isEqualTo("type 6");
			assertThat(client.exec("ROLLBACK")).contains("no transaction is active");
		}
	}

	@Test
	void nulCharacterTruncatesAText() throws IOException {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address()).open("db")) {
			client.exec("CREATE TABLE t (a UNIQUE)");
			assertThat(client.exec("INSERT INTO t VALUES (?)", 3, text("a\u0000bcdefghijklmnop"))).isEqualTo("type 6");
			assertThat(client.exec("INSERT INTO t VALUES ('a')")).startsWith("failure 2067 ");
		}
	}

	private static boolean writes(NodeProcess node) {
		try (RawClient other = new RawClient(node.address()).timeout(SHORT_MILLIS).open("db")) {
			return other.exec("INSERT INTO t VALUES (3)").equals("type 6");
		}
		catch (IOException ex) {
			return false;
		}
	}

	private static void assertCrashes(NodeProcess node, Request request) throws IOException {
		try {
			request.send();
		}
		catch (SocketTimeoutException ex) {
			throw new AssertionError("The node neither responds nor crashes", ex);
		}
		catch (IOException ex) {
			// the node has crashed
		}
		node.awaitEnd();
	}

	@FunctionalInterface
	private interface Request {

		void send() throws IOException;

	}

}
